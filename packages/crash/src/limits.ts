/** The fixed limits that Raft and Multi-Paxos share. The other limits are parameters of the cluster. */

/** The most bundles that a follower forwards to the leader in one step. The rest follow in later steps. */
export const RELAYED_AT_ONCE_MAX = 64;
/**
 * The bytes of forwarded bundles that may be on their way to the leader. Further bundles wait until these are executed
 * or overdue, because the follower's acknowledgements queue behind them.
 */
export const RELAYED_BYTES_MAX: number = 64 << 10;
/**
 * The bounds on the bytes of entries in flight to one follower. The window begins at the minimum and follows the speed
 * of the link. Further entries wait for an answer.
 */
export const IN_FLIGHT_BYTES_MIN: number = 64 << 10;
export const IN_FLIGHT_BYTES_MAX: number = 8 << 20;
/**
 * The most linearizable reads that may wait for a heartbeat to be answered. Further reads are refused and must be
 * retried.
 */
export const READS_WAITING_MAX = 4_096;
/**
 * The most slots, and the most bytes of batches, that a leader keeps for a follower that catches up after a state
 * transfer. Beyond either bound the leader truncates its log, and the follower fetches a later state.
 */
export const CATCH_UP_SLOTS_MAX = 65_536;
export const CATCH_UP_BYTES_MAX: number = 128 << 20;
/** A leader stops keeping its log for a follower that has been silent for this many ticks. */
export const CATCH_UP_SILENT_TICKS_MAX = 3_000;
/** The most undecided slots that a status describes, lowest first. */
export const SLOTS_SHOWN_MAX = 16;
