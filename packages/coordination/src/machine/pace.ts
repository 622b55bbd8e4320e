/** The pace of long work from version 3 of a service's rules on. Efforts are the weights of `effort.ts`. */

/** An operation handles this many entries itself, and leaves the rest to a job. All replicas must use the same value. */
export const ENTRIES_AT_ONCE = 128;
/** The jobs' share of a block grows by this for each job, and for each block that they have needed so far. */
export const SHARE_STEP = 10_000;
/** The largest share of a block. Further work waits for the next block. All replicas must use the same value. */
export const SHARE_MAX = 50_000;
/** A queue is behind if it gets a further job after it has had work for this many blocks. */
export const BEHIND_AFTER_BLOCKS = 8;
/** Slowed writers get the jobs' share divided by this, because removing data can take more effort than writing it. */
export const SLOWDOWN = 3;
/** A slowed party may write this far ahead of the jobs. A further write waits. All replicas must use the same value. */
export const DEBT_MAX = 50_000;
