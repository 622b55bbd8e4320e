/** Asks the mailboxes of all replicas, and keeps only what can be verified or what more than f of them say. */
import { setTimeout as delay } from "node:timers/promises";
import { AdminError, toHex } from "@narses/core";
import { withSignature, type AnySigningKey, type Epochs } from "@narses/client";
import {
  mailboxAnswer,
  PLAN_BYTES_MAX,
  planIdOf,
  plansSigningInput,
  readSteps,
  trialOf,
  withSignatures,
  type MailboxAnswer,
  type PostedStep,
  type ReadStep,
} from "@narses/host";
import { encodePayload } from "@narses/wire";
import { openCaller, type Called } from "../cluster/caller.ts";
import type { Task } from "../options.ts";
import type { Plan, PlanStep } from "./plan-file.ts";

/** Once a quorum has answered, the other replicas get this long. */
const STRAGGLERS_MS = 1_500;
const POLL_MS = 20;
const RETRY_MS = 200;
/** An answer holds one plan, and the IDs of the others. */
const ANSWER_BYTES_MAX = 1 << 20;
/** These refusals pass by themselves. A replica also drops its connections when its epoch ends. */
const PASSING: readonly (string | undefined)[] = ["UNAVAILABLE", "OVERLOADED", undefined];

export interface Asking extends Task {
  readonly epochs: Epochs;
  readonly key: AnySigningKey;
}

type Failed = Extract<Called, { readonly problem: string }> & { readonly replica: number };

export interface Mailboxes {
  readonly answers: readonly MailboxAnswer[];
  readonly failures: readonly Failed[];
}

const postedSteps = (plan: Plan): readonly PostedStep[] =>
  plan.map(({ change, preflight }) => ({ ...change, trial: preflight.signatures }));

export const idOf = (plan: Plan): string => planIdOf(plan[0].clusterId, postedSteps(plan));

async function askAll(asking: Asking, question: object): Promise<Mailboxes> {
  const { epochs, key, timeoutMs, signal } = asking;
  const { cluster, clusterId, quorums } = epochs.current;
  const results = new Map<number, MailboxAnswer | Failed>();
  const pending = new Set<number>(cluster.replicas.map(({ id }) => id));
  const answers = (): MailboxAnswer[] => [...results.values()].filter((result) => "waiting" in result);
  const proofs: object[] = [];
  for (const { networkKey } of cluster.replicas) {
    const input = plansSigningInput(clusterId, networkKey);
    const signature = await withSignature(key, (own) => own.sign(input), { signal });
    proofs.push({ key: toHex(key.publicKey), signature });
  }
  const caller = await openCaller(epochs, ANSWER_BYTES_MAX);
  const done = new AbortController();
  const ask = async (replica: number): Promise<void> => {
    for (; !done.signal.aborted; await delay(RETRY_MS)) {
      const called = await caller.call(replica, "plans", { ...proofs[replica], ...question }, timeoutMs, done.signal);
      const unreadable = { problem: "its answer cannot be read", code: "" };
      const result = called.problem === undefined ? (mailboxAnswer.safeParse(called.value).data ?? unreadable) : called;
      results.set(replica, "waiting" in result ? result : { ...result, replica });
      if ("waiting" in result || !PASSING.includes(result.code)) return void pending.delete(replica);
    }
  };
  const asked = Promise.all([...pending].map(ask));
  try {
    for (let untilMs = Date.now() + timeoutMs; Date.now() < untilMs && pending.size > 0; await delay(POLL_MS)) {
      signal.throwIfAborted();
      const isSettled = answers().length >= quorums.strong || answers().length + pending.size < quorums.strong;
      if (isSettled && [...pending].every((replica) => caller.isDown(replica))) break;
      if (isSettled) untilMs = Math.min(untilMs, Date.now() + STRAGGLERS_MS);
    }
  } finally {
    done.abort();
    await asked.finally(() => caller.close());
  }
  const failures = [...results.values()].filter((result) => "problem" in result);
  return { answers: answers(), failures: failures.sort((a, b) => a.replica - b.replica) };
}

export const fetchFromAll = (asking: Asking, id: string): Promise<Mailboxes> => askAll(asking, { id });

/** @throws AdminError REQUEST_TOO_LARGE if no mailbox would take the plan. */
export function postToAll(asking: Asking, plan: Plan): Promise<Mailboxes> {
  const steps = postedSteps(plan);
  const { length } = encodePayload(steps);
  // A call must also fit into the frame of a bundle, beside the proof of its key.
  const bytesMax = Math.min(PLAN_BYTES_MAX, asking.epochs.current.cluster.parameters.bundleBytesMax - 256);
  if (length <= bytesMax) return askAll(asking, { steps });
  const problem = `the plan has ${length} bytes with its signatures, and a replica's mailbox takes only ${bytesMax}`;
  const advice = "pass the plan's file from party to party with `cluster sign`, and then run `cluster apply`";
  throw new AdminError("REQUEST_TOO_LARGE", "invalid", `${problem}; ${advice}`);
}

/** Any two quorums share a correct replica, so a plan that one has stored is found by every other. @throws AdminError */
export function requireQuorumOf(
  { answers, failures }: Mailboxes,
  { current: { quorums } }: Epochs,
  effect = "Nothing was changed",
): void {
  if (answers.length >= quorums.strong) return;
  const lines = failures.map(({ replica, problem }) => `\n  replica ${replica}: ${problem}`);
  const problem = `the mailboxes of ${quorums.strong} replicas are needed, but only ${answers.length} could be used. ${effect}`;
  const message = `${problem}. Correct this, and run the command again${lines.join("")}`;
  throw new AdminError("NOT_CONNECTED", "unreachable", message, { replicas: failures.map(({ replica }) => replica) });
}

/** Returns the texts that more than f mailboxes list. */
export function confirmed(
  { answers }: Mailboxes,
  { current }: Epochs,
  listOf: (answer: MailboxAnswer) => readonly string[],
): readonly string[] {
  const counts = new Map<string, number>();
  for (const answer of answers)
    for (const text of new Set(listOf(answer))) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts].flatMap(([text, count]) => (count > current.cluster.f ? [text] : []));
}

function parsed(epochs: Epochs, steps: readonly PostedStep[]): readonly ReadStep[] | undefined {
  try {
    return readSteps(epochs, steps);
  } catch {
    return undefined; // No correct replica has stored such a text.
  }
}

/**
 * Returns the plan with this ID, with the valid signatures of all mailboxes and of the caller's `own` copy. Returns
 * undefined if there is no copy.
 */
export function planIn({ answers }: Mailboxes, epochs: Epochs, id: string, own?: Plan): Plan | undefined {
  const { clusterId } = epochs;
  const posted = answers.flatMap(({ steps }) => (steps && planIdOf(clusterId, steps) === id ? [steps] : []));
  const copies = own === undefined ? posted : [postedSteps(own), ...posted];
  const steps = copies[0] && parsed(epochs, copies[0]);
  if (steps === undefined) return own;
  const merged = steps.map((unsigned, index): PlanStep => {
    const step = copies.reduce((sum, copy) => withSignatures(clusterId, sum, copy[index]), unsigned);
    const { config, signatures, trial, next } = step;
    const file = own?.[index]?.file ?? `plan ${id}`;
    return { clusterId, next, change: { config, signatures }, preflight: trialOf(next, trial), file };
  });
  return merged as [PlanStep, ...PlanStep[]];
}
