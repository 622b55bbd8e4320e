/**
 * The preflight check of a reconfiguration. Before it is ordered, the replicas of the next epoch are checked for
 * addresses, clocks, program versions, state, and the state machine's `upgrade`.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { ConnectedClient, readerKeyOf, type AppClient } from "@narses/client";
import { untried, type Rehearsal } from "@narses/host";
import { AdminError, behavioursOf, toHex } from "@narses/core";
import * as z from "zod";
import { plural, seconds } from "../text.ts";
import { openAsker, displayText, type Asker, type ReadyAnswer } from "./ask-ready.ts";
import { refuseFailingTimers, timersText } from "./failing-timers.ts";
import { versionInForce, objections, dryRunObjections } from "./objections.ts";
import type { PlanStep } from "./plan-file.ts";
import type { Task } from "../options.ts";

export interface PreflightOptions extends Task {
  readonly client: AppClient;
  /** The replicas that stay and count towards the quorum. */
  readonly members: readonly number[];
  /**
   * The replicas that are skipped, even if their address changes. A joining replica that replaces one is still checked.
   */
  readonly without: readonly number[];
}

const POLL_MS = 200;
/** The preflight check names this many of the keys that would lose reading, and counts the others. */
const LOST_READERS_NAMED_MAX = 50;
/** The extra time for a preflight answer, because a replica dials its peers before it answers. */
const DIALLING_MS = 10_000;

const timed = z.object({ seq: z.int().optional(), ms: z.number() });
export const dryRunOutcome: z.ZodType<Rehearsal | null> = z.union([
  z.null(),
  timed.extend({
    digest: displayText,
    writes: z.int(),
    refusedTimers: z.object({ count: z.int(), first: displayText }).optional(),
    lockedOut: z.enum(["all", "applier"]).optional(),
    mayReadError: displayText.optional(),
    lostReaders: z.array(z.string().regex(/^[0-9a-f]{64}$/)).optional(),
  }),
  timed.extend({ failure: displayText }),
]);

function refuse(found: readonly string[]): void {
  if (found.length === 0) return;
  const advice = "This step has changed nothing. Fix these problems and apply the same plan again";
  throw new AdminError(
    "NOT_READY",
    "preflight",
    ["the cluster is not ready for this change:", ...found.map((line) => `  ${line}`), advice].join("\n"),
    { objections: found },
  );
}

/**
 * Runs the preflight check and returns its findings as lines for the operator.
 * @throws AdminError NOT_READY, naming each replica that is not ready and the reason.
 */
export async function runPreflight(
  { next, change, preflight }: PlanStep,
  options: PreflightOptions,
): Promise<readonly string[]> {
  const { client, members, without, timeoutMs, signal } = options;
  const { epochs } = client;
  const { cluster } = epochs.current;
  const unchecked = untried(cluster, next).filter(
    (id) => !without.includes(id) || next.replicas[id]?.publicKey !== cluster.replicas[id]?.publicKey,
  );
  const asker = await openAsker(epochs, next, signal, readerKeyOf(ConnectedClient.partsOf(client).key));
  let answers: readonly ReadyAnswer[];
  try {
    const all = [...new Set([...members, ...unchecked])].sort((a, b) => a - b);
    for (const replica of all.filter((id) => !members.includes(id)))
      options.report(
        "note",
        `waiting up to ${timeoutMs / 1_000} s for replica ${replica} to answer, and then until it has the state`,
      );
    answers = await Promise.all(all.map((replica) => askUntilFetched(asker, replica, options)));
    refuse(objections(next, answers));
    const timeouts = { connectMs: timeoutMs, answerMs: timeoutMs + DIALLING_MS };
    const dialling = unchecked.length === 0 ? [] : all;
    const tried = await Promise.all(dialling.map((replica) => asker.ask(replica, timeouts, preflight)));
    refuse(objections(next, tried.map(withoutLearning)));
    if (unchecked.length > 0 && cluster.reads !== undefined) {
      // The joining replicas may fetch the state only now that the preflight check has authorised them.
      answers = await Promise.all(all.map((replica) => askUntilFetched(asker, replica, options)));
      refuse(objections(next, answers));
    }
  } finally {
    await asker.close();
  }
  // A replica cannot tell in advance whether a rules file has a `mayRead`.
  const beginsToDecide = next.appHash !== undefined && next.reads === "application" && cluster.reads !== next.reads;
  const switchesParties =
    next.reads === "application" && cluster.parameters.admitsByParty !== next.parameters.admitsByParty;
  const beginsToAskMayRead =
    next.parameters.admitsByParty === true &&
    behavioursOf(next.parameters).asksMayReadAmongParties &&
    !behavioursOf(cluster.parameters).asksMayReadAmongParties;
  return [
    `that the clocks and versions of replicas ${answers.map(({ replica }) => replica).join(", ")} are compatible`,
    ...answers
      .filter(({ replica }) => unchecked.includes(replica))
      .map(
        ({ replica, ready }) =>
          `replica ${replica} is reachable by the others` +
          (ready?.learning === undefined ? "" : `, and can reach them; ${ready.learning.detail}`),
      ),
    ...((next.appVersion ?? 1) > versionInForce(answers) || beginsToDecide || switchesParties || beginsToAskMayRead
      ? [await dryRunUpgrade({ next, change, preflight }, options)]
      : []),
  ];
}

/** The preflight check can make a joining replica fetch the state again, which is not an objection. */
function withoutLearning(answer: ReadyAnswer): ReadyAnswer {
  return answer.ready === undefined ? answer : { ...answer, ready: { ...answer.ready, learning: undefined } };
}

/** Asks a replica whether it is ready. Waits for a joining replica as long as its state transfer makes progress. */
async function askUntilFetched(
  asker: Asker,
  replica: number,
  { report, timeoutMs, members }: PreflightOptions,
): Promise<ReadyAnswer> {
  const seenDetails = new Set<string>();
  for (let progressedMs = Date.now(); ; await delay(POLL_MS)) {
    const answer = await asker.ask(replica, { connectMs: timeoutMs, answerMs: timeoutMs });
    const learning = answer.ready?.learning;
    if (learning?.phase !== "fetching" || members.includes(replica) || Date.now() - progressedMs > timeoutMs)
      return answer;
    if (!seenDetails.has(learning.detail)) progressedMs = Date.now();
    seenDetails.add(learning.detail);
    report("working", `replica ${replica}: ${learning.detail}`);
  }
}

/**
 * Refuses new rules that seem to admit nobody. The state may name readers that no replica knows, so whoever reads with
 * the key of a replica may go on. That key can also apply the next plan.
 */
function checkReaders(
  outcomes: ReadonlyMap<number, Rehearsal | string>,
  byParty: boolean,
  { client, report }: Pick<PreflightOptions, "client" | "report">,
): void {
  const { cluster, quorums } = client.epochs.current;
  const found = [...outcomes.values()].flatMap((one) =>
    typeof one === "object" && "digest" in one && one.lockedOut !== undefined ? [one] : [],
  );
  if (found.length === 0) return;
  const isAll = found.filter(({ lockedOut }) => lockedOut === "all").length >= quorums.weak;
  const thrown = found.find(({ mayReadError }) => mayReadError !== undefined)?.mayReadError;
  const judge = byParty ? "partyOf" : "mayRead";
  const problem =
    `after this plan, ${judge} would lock out the key that applies it${isAll ? ", and all keys of the cluster file" : ""}` +
    (thrown === undefined ? "" : `, because it throws ${thrown}`);
  const reader = toHex(readerKeyOf(ConnectedClient.partsOf(client).key).publicKey);
  const keepsAccess = cluster.replicas.some(({ publicKey }) => publicKey === reader);
  if (isAll && cluster.reads === "application" && !keepsAccess)
    throw new AdminError(
      "NOT_READY",
      "preflight",
      `${problem}.\nNothing was changed. Correct ${judge}, build the rules, and make a new plan. ` +
        "If other keys stay admitted, apply this plan with one of them, or with --home",
      { objections: [problem], runbook: "operate/access.md" },
    );
  report("warning", byParty ? `${problem}. Apply later plans with --home, or as an administrator` : problem);
}

function lostReadersText(keys: readonly string[]): string {
  const unnamed = keys.length - LOST_READERS_NAMED_MAX;
  return [
    `after this plan, ${plural(keys.length, "known key")} can no longer read blocks, state, events or others' receipts:`,
    ...keys.slice(0, LOST_READERS_NAMED_MAX).map((key) => `  ${key}`),
    ...(unnamed > 0 ? [`  and ${unnamed} more`] : []),
    "A gateway, a mirror or a backup job stops working with such a key, so mayRead must admit those",
  ].join("\n");
}

/** Has every member run `upgrade` after the same block without keeping its writes, and compares the outcomes. */
async function dryRunUpgrade(
  { next, change, preflight }: Pick<PlanStep, "next" | "change" | "preflight">,
  { client, members, timeoutMs, signal, report }: PreflightOptions,
): Promise<string> {
  const cue = `rehearsal ${randomUUID()}`;
  const outcomes = new Map<number, Rehearsal | string>();
  const askAll = (): Promise<unknown> =>
    Promise.all(
      members
        .filter((replica) => !outcomes.has(replica))
        .map(async (replica) => {
          const outcome = await client
            .call(replica, "rehearse", { trial: preflight, cue }, { timeoutMs, signal })
            .then((answer) => dryRunOutcome.parse(answer))
            .catch((error: unknown) => displayText.parse(error instanceof Error ? error.message : String(error)));
          signal.throwIfAborted();
          if (outcome !== null) outcomes.set(replica, outcome);
        }),
    );
  await askAll();
  refuse(dryRunObjections(outcomes));
  await client.change({ config: cue, signatures: [] }, { signal }).catch((error: unknown) => {
    // A refused cue was still ordered, which is its only purpose.
    if (client.refusalOf(error) === undefined) throw error;
  });
  for (
    const untilMs = Date.now() + timeoutMs;
    outcomes.size < members.length && Date.now() < untilMs;
    await delay(POLL_MS)
  )
    await askAll();
  refuse(
    dryRunObjections(
      new Map(members.map((replica) => [replica, outcomes.get(replica) ?? "it is behind, or was restarted"])),
    ),
  );
  const done = [...outcomes.values()].filter((outcome) => typeof outcome !== "string" && "digest" in outcome);
  checkReaders(outcomes, next.parameters.admitsByParty === true, { client, report });
  const lost = new Set(done.flatMap(({ lostReaders = [] }) => lostReaders));
  if (lost.size > 0) report("warning", lostReadersText([...lost]));
  const [refused, ...others] = done.flatMap(({ refusedTimers }) => refusedTimers ?? []);
  if (refused !== undefined) {
    if (others.length >= client.epochs.current.cluster.f) refuseFailingTimers({ change }, refused);
    report("warning", timersText(refused));
  }
  const took =
    `${plural(done[0]?.writes ?? 0, "key")} written in ${seconds(Math.max(...done.map(({ ms }) => ms)))}; ` +
    "the cluster will pause for that long";
  const ran = `replicas ${members.join(", ")} did a dry run of the upgrade after block ${done[0]?.seq}`;
  return `${ran}, with identical results: ${took}`;
}
