/** The jobs of the etcd service from version 3 of the rules on. */
import { defineBacklog, type Backlog, type NameRange } from "@narses/coordination/machine";
import type { Operation } from "./operations.ts";

/** Records the deletion of a lease's keys, or of those in the rest of a marked range. */
export type DeletionJob = { readonly revision: number } & ({ readonly lease: string } | { readonly rest: NameRange });

/** Removes the history that a compaction at this revision has made needless. */
export interface SweepJob {
  readonly sweepTo: number;
}

export const backlog: Backlog<DeletionJob | SweepJob, Operation> = defineBacklog<DeletionJob | SweepJob, Operation>(
  { type: "continue-deletion" },
  ["write"],
);
