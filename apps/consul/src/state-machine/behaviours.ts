/** The behaviours of the Consul service that depend on the version of its rules. */
import { defineBehaviours, type BehavioursOf } from "@narses/coordination/machine";

/** The version with which each behaviour begins. */
const FIRST_VERSIONS = {
  /** A node, service, check, session or query has a limited size. */
  limitsSpecs: 2,
  /** The writes that pass a full quota may exceed it only by a reserve. */
  limitsReserve: 2,
  limitsManagers: 2,
  /** The deleted prefixes that are still being removed have a limited length. */
  limitsSweptPrefixes: 2,
  /** A change of a node with very many services wakes the queries of all services. */
  limitsServiceTopics: 2,
  /** A missed heartbeat does not list its check again if that was removed. */
  marksOnlyListedChecks: 2,
  /** A step may accept a missing key. */
  knowsOrEmpty: 2,
  recordsRestoredIndex: 2,
  /** All keys of a session are freed in one step, and the backlog does the work. */
  endsSessionsAtOnce: 3,
  /** The backlog removes the entries of a deleted prefix, instead of a timer. */
  sweepsInBacklog: 3,
  /** A write that meets too many entries of unfinished jobs is told to try again. */
  waitsForLeftovers: 3,
  /** A lease expires in its party's turn. */
  recordsLeaseOwners: 3,
  /** A client that has lost the race for a key hears that its index is stale, even if another party holds the key. */
  reportsStaleBeforeDenial: 3,
} as const;

export const behavioursOf: BehavioursOf<keyof typeof FIRST_VERSIONS> = defineBehaviours(FIRST_VERSIONS);
