/**
 * The behaviours that depend on the version of a service's rules. No table reads the state, because a further read would
 * change the work of old operations, and with it which of them an old block has deferred.
 */

/** The version of a service's rules from which it knows grants. */
export const GRANTS_VERSION = 2;
/** The version of a service's rules from which it has a backlog. */
export const BACKLOG_VERSION = 3;

export type BehavioursOf<Name extends string> = (rules: {
  readonly version?: number;
}) => Readonly<Record<Name, boolean>>;

/**
 * Takes the version with which each behaviour begins, and returns a function that gives the behaviours of a version.
 * @example
 * const behavioursOf = defineBehaviours({ limitsSessions: 2 });
 * if (behavioursOf(context).limitsSessions) checkRoom();
 */
export function defineBehaviours<Name extends string>(
  firstVersions: Readonly<Record<Name, number>>,
): BehavioursOf<Name> {
  const entries = Object.entries<number>(firstVersions);
  const rowAt = (version: number): ReturnType<BehavioursOf<Name>> => {
    const row = Object.fromEntries(entries.map(([name, first]) => [name, version >= first]));
    return Object.freeze(row) as Record<Name, boolean>;
  };
  // Every operation asks, so the rows are built once.
  const rows = Array.from({ length: BACKLOG_VERSION + 1 }, (_, version) => rowAt(version));
  return ({ version = 1 }) => rows[version] ?? rowAt(version);
}

/** The behaviours that all services share. */
const FIRST_VERSIONS = {
  /** The grants bind each key, replicas approve their changes, and a lease records its owner. */
  knowsGrants: 2,
  /** A timer that has failed runs again. */
  hasLastingTimers: 2,
  /** A queue keeps the jobs that a running job adds. */
  keepsAddedJobs: 2,
  /** A lease gets the whole lag of the agreed time, or is refused. */
  addsWholeLag: 2,
  /** A restore is noticed even if no gateway has served the backup, and the counter keeps to 14 digits. */
  noticesEveryRestore: 2,
  /** Long work runs in the backlog, and writes are paced. */
  hasBacklog: 3,
  /** The jobs and leases of each party wait in a lane of their own. */
  hasLanes: 3,
  /** The grants may name prefixes under which a lease locks nothing. */
  knowsLifetimes: 3,
  /** Operations must fit the service's `operation`, instead of its `earlierOperation`. */
  hasWiderSchema: 3,
} as const;

export const behavioursOf: BehavioursOf<keyof typeof FIRST_VERSIONS> = defineBehaviours(FIRST_VERSIONS);
