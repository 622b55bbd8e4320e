/** The jobs of the Consul service from version 3 of the rules on. */
import { defineBacklog, type Backlog } from "@narses/coordination/machine";
import { behavioursOf } from "./behaviours.ts";
import type { Operation } from "./operations.ts";
import { refusal, type Work } from "./work.ts";

export type SessionJob =
  /** Frees the keys of an ended session. */
  | { readonly type: "release"; readonly lease: string }
  /** Forgets which keys a lock delay covered. */
  | { readonly type: "undelay"; readonly delay: string }
  /** Removes the sessions that were tied to a node or a check, if their lease ids are below `before`. */
  | { readonly type: "end"; readonly ties: string; readonly before: string };

/** A sweep removes the entries of a deleted prefix. */
type Job = SessionJob | { readonly type: "sweep"; readonly era: number };

export const backlog: Backlog<Job, Operation> = defineBacklog<Job, Operation>({ type: "clean-up" }, [
  "write",
  "txn",
  "create-session",
]);

/**
 * Returns a function that a write calls for each entry that it handles only because a job is unfinished. That function
 * refuses the write with BUSY after too many, so that it waits instead of exceeding a limit.
 */
export function leftoverCounter({ context, meta }: Work): () => void {
  if (!behavioursOf(context).waitsForLeftovers) return () => undefined;
  const spend = backlog.allowance(context);
  const hasJobs = meta.sweeps.length > 0 || Boolean(meta.endings) || Boolean(meta.cuts);
  return () => {
    if (hasJobs && !spend())
      throw refusal("BUSY", "old entries of these keys are still being removed; try again later");
  };
}
