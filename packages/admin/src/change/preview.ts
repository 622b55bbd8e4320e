/**
 * Runs the part of the preflight check that one approver can have before it signs. The rest needs a quorum's
 * signatures, and runs before the plan is applied.
 */
import { signChange } from "@narses/client";
import { AdminError, toHex } from "@narses/core";
import { previewOf } from "@narses/host";
import { plural, seconds } from "../text.ts";
import { openAsker, type Asker } from "./ask-ready.ts";
import { refuseFailingTimers, timersText } from "./failing-timers.ts";
import type { Asking } from "./mailboxes.ts";
import { dryRunObjections, objections } from "./objections.ts";
import type { OpenStep } from "./open-steps.ts";
import { dryRunOutcome } from "./preflight.ts";

/** A replica that is down must not hold an approver up. */
const CONNECT_MS = 2_000;

type Previewing = Asking & { readonly without?: readonly number[] | undefined };

/** A replica's operator asks its own replica. An administrator has none, and needs f + 1 replicas to agree. */
async function rulesLines(
  step: OpenStep,
  reached: readonly number[],
  asker: Asker,
  { epochs, key, timeoutMs }: Previewing,
): Promise<readonly string[]> {
  const { cluster, clusterId, quorums } = epochs.current;
  const own = cluster.replicas.filter(({ publicKey }) => publicKey === toHex(key.publicKey));
  const asked = (own.length > 0 ? own : cluster.replicas).filter(({ id }) => reached.includes(id));
  const answers = await Promise.all(
    asked.map(async ({ id, networkKey }) => {
      const trial = await signChange(clusterId, previewOf(step.next, networkKey), key);
      const answer = await asker.rehearse(id, { connectMs: CONNECT_MS, answerMs: timeoutMs }, trial);
      const outcome = dryRunOutcome.safeParse(answer).data ?? undefined;
      return outcome === undefined ? [] : [[Number(id), outcome] as const];
    }),
  );
  const outcomes = new Map(answers.flat());
  const needed = own.length > 0 ? 1 : quorums.weak;
  const done = [...outcomes.values()].filter((outcome) => "digest" in outcome);
  const failures = dryRunObjections(new Map([...outcomes].filter(([, outcome]) => "failure" in outcome)));
  if (own.length > 0 && failures.length > 0)
    throw new AdminError("NOT_READY", "invalid", `nothing was signed, because ${failures.join()}`, {
      objections: failures,
      runbook: "operate/upgrades.md",
    });
  const [first] = done;
  if (first === undefined || done.length < needed)
    return [
      "warning: no replica has tried the new rules for you, so `upgrade` and the timers are checked only at the end",
    ];
  const refusals = done.flatMap(({ refusedTimers }) => refusedTimers ?? []);
  const refused = refusals.length >= needed ? refusals[0] : undefined;
  if (refused !== undefined) refuseFailingTimers(step, refused);
  const upgrade = `\`upgrade\` on your replica: ${plural(first.writes, "key")} written in ${seconds(first.ms)}`;
  return [
    ...(own.length > 0 ? [`  checked ${upgrade}`] : []),
    refused === undefined
      ? "  checked that the new rules accept the pending timers"
      : `warning: ${timersText(refused)}`,
  ];
}

/**
 * Returns the findings as lines. What an operator can still correct is only a warning here.
 * @throws AdminError NOT_READY if the new rules fail.
 */
export async function previewSteps(steps: readonly OpenStep[], job: Previewing): Promise<readonly string[]> {
  const { epochs, key, signal, timeoutMs, without = [] } = job;
  const { cluster } = epochs.current;
  const goal = steps.at(-1)?.next ?? cluster;
  const staying = cluster.replicas.filter(
    ({ id, publicKey }) => goal.replicas[id]?.publicKey === publicKey && !without.includes(id),
  );
  const asker = await openAsker(epochs, cluster, signal, key);
  try {
    const timeouts = { connectMs: Math.min(timeoutMs, CONNECT_MS), answerMs: Math.min(timeoutMs, 2 * CONNECT_MS) };
    const answers = await Promise.all(staying.map(({ id }) => asker.ask(id, timeouts)));
    // The key of a joining replica or of a new administrator may not ask yet.
    const heard = answers.filter((answer) => answer.ready !== undefined || answer.isDenied !== true);
    const reached = heard.filter(({ ready }) => ready !== undefined).map(({ replica }) => replica);
    if (reached.length === 0) return ["warning: no replica has answered this key, so nothing was checked in advance"];
    const found = objections({ ...goal, replicas: cluster.replicas }, heard);
    const compatible = `  checked that the clocks and versions of replicas ${reached.join(", ")} are compatible`;
    const rules = steps.find(({ current, next }) => (next.appVersion ?? 1) > (current.appVersion ?? 1));
    const { appVersion = 1, appHash } = goal;
    const withRules = heard.flatMap(({ replica, ready }) => {
      const { latest = 0, hashes } = ready?.versions ?? {};
      return latest >= appVersion && (appHash === undefined || hashes?.[appVersion] === appHash) ? [replica] : [];
    });
    return [
      ...(found.length === 0 ? [compatible] : found.map((line) => `warning: ${line}`)),
      ...(rules === undefined ? [] : await rulesLines(rules, withRules, asker, job)),
    ];
  } finally {
    await asker.close();
  }
}
