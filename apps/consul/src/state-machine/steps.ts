/** The verbs on keys. A request of its own has one step, and a transaction has several. */
import { lengthOf } from "@narses/coordination/machine";
import { AppRejection } from "narses";
import { leftoverCounter } from "./backlog.ts";
import { behavioursOf } from "./behaviours.ts";
import { settleKey } from "./endings.ts";
import { deleteEntry, entriesUnder, entryOf, nameOfKey, putEntry, valueOf, type Entry } from "./entries.ts";
import { isGranted } from "./grants.ts";
import { isLockDelayed } from "./lock-delays.ts";
import type { Step } from "./operations.ts";
import { sessionOf } from "./session-records.ts";
import { deleteTree } from "./sweeps.ts";
import { checkQuota, checkReserve, denial, refusal, type View, type Work } from "./work.ts";

/** Why a step failed. The gateway makes Consul's sentence from it, because that repeats the whole key. */
export type Failure =
  | { readonly reason: "missing" | "exists" | "stale" | "held" | "not-held" | "delayed" | "no-session" | "denied" }
  | { readonly reason: "other-index"; readonly index: number }
  | { readonly reason: "other-session"; readonly session: string };

export type StepFailure = Failure & { readonly step: number };

/** The largest answer to a transaction. A larger one gets status 500, which says whether the writes took effect. */
export const RESULTS_BYTES_MAX: number = 16 << 20;
const RESULT_OVERHEAD_BYTES = 256;

export type StepResult = readonly [entry: Entry, value: Uint8Array | undefined];

/** Receives the entries that a transaction answers with, or undefined if there are too many. It must not throw. */
export type Collector = (result: StepResult | undefined) => void;

function lock(work: Work, { key, value, flags, session }: Step, old: Entry | undefined): Failure | undefined {
  if (isLockDelayed(work, key)) return { reason: "delayed" };
  const lease = sessionOf(work, session)?.lease;
  if (lease === undefined) return { reason: "no-session" };
  const holder = old?.holder?.session;
  if (holder !== undefined && holder !== session) return { reason: "held" };
  const lockIndex = (old?.lockIndex ?? 0) + (holder === undefined ? 1 : 0);
  // A holder may write into the reserve, so that it can keep its lock when the quota is used up.
  if (holder === undefined) checkQuota(work);
  checkReserve(work, value.length - lengthOf(old?.value ?? 0));
  putEntry(work, key, value, { flags, lockIndex, holder: { session, lease } });
  return undefined;
}

export function check({ verb, index, session, orEmpty }: Step, entry: Entry | undefined): Failure | undefined {
  if (verb === "get-tree" || (verb === "get" && orEmpty === true)) return undefined;
  if (verb === "check-not-exists") return entry === undefined ? undefined : { reason: "exists" };
  if (entry === undefined) return { reason: "missing" };
  if (verb === "check-index" && entry.modifyIndex !== index) return { reason: "other-index", index: entry.modifyIndex };
  const holder = entry.holder?.session ?? "";
  return verb === "check-session" && holder !== session ? { reason: "other-session", session: holder } : undefined;
}

function execute(work: Work, step: Step, countLeftover: () => void): Failure | undefined {
  const { verb, key, value, flags, index, session } = step;
  if (settleKey(work, nameOfKey(key))) countLeftover();
  const old = entryOf(work, key);
  if (!isGranted(work, step, old, countLeftover)) return { reason: "denied" };
  switch (verb) {
    case "set":
    case "cas":
      if (verb === "cas" && (old?.modifyIndex ?? 0) !== index) return { reason: "stale" };
      checkQuota(work);
      // As in Consul, a plain write keeps the holder but resets the count of holders.
      putEntry(work, key, value, { flags, lockIndex: 0, holder: old?.holder ?? null });
      return undefined;
    case "lock":
      return lock(work, step, old);
    case "unlock":
      if (old?.holder?.session !== session) return { reason: "not-held" };
      checkReserve(work, value.length - lengthOf(old.value));
      putEntry(work, key, value, { flags, lockIndex: old.lockIndex, holder: null });
      return undefined;
    case "delete":
    case "delete-cas":
      if (old === undefined) return undefined;
      if (verb === "delete-cas" && old.modifyIndex !== index) return { reason: "stale" };
      deleteEntry(work, old);
      return undefined;
    case "delete-tree":
      deleteTree(work, key);
      return undefined;
    default:
      return check(behavioursOf(work.context).knowsOrEmpty ? step : { ...step, orEmpty: false }, old);
  }
}

/** Returns whether the step took effect. */
export function write(work: Work, step: Step): boolean {
  const failure = execute(work, step, leftoverCounter(work));
  if (failure?.reason === "denied")
    throw denial("this party has no grant for the key, or the session or lock is another party's; see `grants show`");
  if (failure?.reason === "no-session") throw refusal("FAILED", `invalid session ${JSON.stringify(step.session)}`);
  return failure === undefined;
}

/** As in Consul, the result for a missing key repeats the fields of its step. */
function emptyEntry({ key, flags, index, session }: Step): Entry {
  const holder = session === "" ? null : { session, lease: "" };
  return { key, value: new Uint8Array(), flags, lockIndex: 0, holder, createIndex: 0, modifyIndex: index, era: 0 };
}

/** Each entry that is read but left out gives undefined. */
export function* resultsOf(view: View, step: Step): Generator<StepResult | undefined> {
  const { verb, key } = step;
  if (verb.startsWith("delete")) return;
  const ifMissing = verb === "get" ? emptyEntry(step) : undefined;
  for (const entry of verb === "get-tree" ? entriesUnder(view, key) : [entryOf(view, key) ?? ifMissing])
    yield entry && [entry, verb.startsWith("get") ? valueOf(view, entry) : undefined];
}

/** @throws AppRejection ROLLED_BACK with the failures, which undoes all steps. */
export function transact(work: Work, steps: readonly Step[], collect: Collector | undefined): void {
  const failures: StepFailure[] = [];
  const countLeftover = leftoverCounter(work);
  let room = RESULTS_BYTES_MAX;
  // As in Consul, the steps after a failed one still run, so that all failures are reported.
  for (const [position, step] of steps.entries()) {
    const failure = execute(work, step, countLeftover);
    if (failure !== undefined) failures.push({ ...failure, step: position });
    if (failures.length > 0 || room < 0) continue;
    // Reads count against the budget of work. A mirror would diverge if it read more than the replicas do.
    for (const result of resultsOf(work, step)) {
      if (result === undefined && step.verb === "get-tree") countLeftover();
      room -= RESULT_OVERHEAD_BYTES + (result?.[0].key.length ?? 0) + (result?.[1]?.length ?? 0);
      if (room < 0) break;
      if (result !== undefined) collect?.(result);
    }
  }
  if (room < 0) collect?.(undefined);
  if (failures.length > 0) throw new AppRejection("ROLLED_BACK", "a step of the transaction failed", { failures });
}
