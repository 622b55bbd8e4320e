/** The fixed limits that Raft and Multi-Paxos share. The other limits are parameters of the cluster. */

/** The most bundles that a follower forwards to the leader in one step. The rest follow in later steps. */
export const RELAYED_AT_ONCE_MAX = 64;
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
