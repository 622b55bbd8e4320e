/** The fixed limits of the Raft engine. The other limits are parameters of the cluster. */

/** The most appends in flight to one follower. Further entries wait for an answer. */
export const APPENDS_IN_FLIGHT_MAX = 64;
