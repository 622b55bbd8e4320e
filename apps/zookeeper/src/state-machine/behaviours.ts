/** The behaviours of the ZooKeeper service that depend on the version of its rules. */
import { defineBehaviours, type BehavioursOf } from "@narses/coordination/machine";

/** The version with which each behaviour begins. */
const FIRST_VERSIONS = {
  /** The number of sessions and the length of their password hashes are limited. */
  limitsSessions: 2,
  /** The quota also stops the import of a node that exists already. */
  countsReimportedNodes: 2,
  /** An imported node keeps a sequence counter that clients see as negative. */
  importsLargeCounters: 2,
  /** All ephemeral nodes of a session vanish in one step, and the backlog removes them. */
  endsSessionsAtOnce: 3,
  /** Large data is stored apart from its node. */
  keepsDataApart: 3,
  /** No party may jump the queue of a shared lock. */
  guardsQueues: 3,
  /** A container above a granted path becomes a persistent node. */
  makesAncestorsLast: 3,
} as const;

export type Behaviours = Readonly<Record<keyof typeof FIRST_VERSIONS, boolean>>;

export const behavioursOf: BehavioursOf<keyof typeof FIRST_VERSIONS> = defineBehaviours(FIRST_VERSIONS);
