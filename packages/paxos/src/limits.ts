/** The fixed limits of Paxos. The other limits are parameters of the cluster. */

/** The most times that a refused proposer doubles its pause. The longest pause is 64 times an uncontended ballot. */
export const PAUSE_EXPONENT_MAX = 6;
/** The most messages with proposals in flight to one replica. Further slots wait for an answer. */
export const PROPOSALS_IN_FLIGHT_MAX = 64;
/** The most slots above a gap that one answer acknowledges, lowest first. The others are proposed again. */
export const BEYOND_MAX = 256;
/** The most unanswered heartbeats that a leader remembers for one replica. The oldest is forgotten. */
export const MARKS_MAX = 64;
