/** The behaviours of the etcd service that depend on the version of its rules. */
import { defineBehaviours, type BehavioursOf } from "@narses/coordination/machine";

/** The version with which each behaviour begins. */
const FIRST_VERSIONS = {
  /** A put with a lease, and a revocation, check the caller's permissions for all keys of the lease by range. */
  checksAllLeaseKeys: 2,
  /** An import may fill twice the quota at most. */
  limitsImports: 2,
  /** The revision of a long deletion is visible before its job has finished. */
  showsDeletionsAtOnce: 2,
  /** A lease that expires with many keys leaves all of them to its job. */
  leavesLargeLeasesToJobs: 2,
  /** A long deletion marks its keys, and the backlog writes its records. */
  deletesInBacklog: 3,
  /** The backlog removes what a compaction makes needless, instead of a timer. */
  sweepsInBacklog: 3,
  /** A write that the grants deny is first refused for a missing lease, key or revision. */
  checksStepsBeforeDenial: 3,
} as const;

export const behavioursOf: BehavioursOf<keyof typeof FIRST_VERSIONS> = defineBehaviours(FIRST_VERSIONS);
