/** The verbs on keys. A request of its own has one step, and a transaction has several. */
import { AppRejection } from "narses";
import { deleteEntry, deleteTree, entriesUnder, entryOf, putEntry, valueOf, type Entry } from "./entries.ts";
import { isGranted } from "./grants.ts";
import type { Step } from "./operations.ts";
import { isLockDelayed, sessionOf } from "./sessions.ts";
import { checkQuota, denial, refusal, type View, type Work } from "./work.ts";

/** Why a step failed. The gateway makes Consul's sentence from it, because that repeats the whole key. */
export type Failure =
  | { readonly reason: "missing" | "exists" | "stale" | "held" | "not-held" | "delayed" | "no-session" | "denied" }
  | { readonly reason: "other-index"; readonly index: number }
  | { readonly reason: "other-session"; readonly session: string };

export type StepFailure = Failure & { readonly step: number };

/** Receives the entries that a transaction answers with, and returns false once it wants no more. It must not throw. */
export type Collector = (entry: Entry, value: Uint8Array | undefined) => boolean;

function lock(work: Work, { key, value, flags, session }: Step, old: Entry | undefined): Failure | undefined {
  if (isLockDelayed(work, key)) return { reason: "delayed" };
  const lease = sessionOf(work.store, session)?.lease;
  if (lease === undefined) return { reason: "no-session" };
  const holder = old?.holder?.session;
  if (holder !== undefined && holder !== session) return { reason: "held" };
  const lockIndex = (old?.lockIndex ?? 0) + (holder === undefined ? 1 : 0);
  // A holder may always write its key, so that it can keep its lock when the quota is used up.
  if (holder === undefined) checkQuota(work);
  putEntry(work, key, value, { flags, lockIndex, holder: { session, lease } });
  return undefined;
}

function check({ verb, index, session }: Step, entry: Entry | undefined): Failure | undefined {
  if (verb === "get-tree") return undefined;
  if (verb === "check-not-exists") return entry === undefined ? undefined : { reason: "exists" };
  if (entry === undefined) return { reason: "missing" };
  if (verb === "check-index" && entry.modifyIndex !== index) return { reason: "other-index", index: entry.modifyIndex };
  const holder = entry.holder?.session ?? "";
  return verb === "check-session" && holder !== session ? { reason: "other-session", session: holder } : undefined;
}

function execute(work: Work, step: Step): Failure | undefined {
  const { verb, key, value, flags, index, session } = step;
  const old = entryOf(work, key);
  if (!isGranted(work, step, old)) return { reason: "denied" };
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
      return check(step, old);
  }
}

/** Returns whether the step took effect. */
export function write(work: Work, step: Step): boolean {
  const failure = execute(work, step);
  if (failure?.reason === "denied")
    throw denial("this party has no grant for the key, or the session or lock is another party's; see `grants show`");
  if (failure?.reason === "no-session") throw refusal("FAILED", `invalid session ${JSON.stringify(step.session)}`);
  return failure === undefined;
}

function collectResults(view: View, { verb, key }: Step, collect: Collector): void {
  if (verb === "get-tree") {
    for (const entry of entriesUnder(view, key)) if (!collect(entry, valueOf(view, entry))) return;
    return;
  }
  const entry = verb.startsWith("delete") ? undefined : entryOf(view, key);
  if (entry !== undefined) collect(entry, verb === "get" ? valueOf(view, entry) : undefined);
}

/** As in Consul, the steps after a failed one still run, so that all failures are reported. */
function runAll(
  view: View,
  steps: readonly Step[],
  run: (step: Step) => Failure | undefined,
  collect: Collector | undefined,
): StepFailure[] {
  return steps.flatMap((step, position) => {
    const failure = run(step);
    if (failure !== undefined) return { ...failure, step: position };
    if (collect !== undefined) collectResults(view, step, collect);
    return [];
  });
}

/** Runs a transaction without writes. */
export const readTransaction = (view: View, steps: readonly Step[], collect: Collector): StepFailure[] =>
  runAll(view, steps, (step) => check(step, entryOf(view, step.key)), collect);

/** @throws AppRejection ROLLED_BACK with the failures, which undoes all steps. */
export function transact(work: Work, steps: readonly Step[], collect: Collector | undefined): void {
  const failures = runAll(work, steps, (step) => execute(work, step), collect);
  if (failures.length > 0) throw new AppRejection("ROLLED_BACK", "a step of the transaction failed", { failures });
}
