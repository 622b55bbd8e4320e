/** Keeps a service's revision from going back when a cluster is restored from a backup. */

/** No cluster makes this many revisions in a millisecond. All replicas must use the same value. */
const REVISIONS_PER_MS_MAX = 100;
/** The least by which a restore raises a revision. It matters if imported data is already beyond the time's value. */
const RESTORE_STEP_MIN: number = 2 ** 32;

/**
 * Returns the revision at which a restored store continues. Clients may have seen revisions that the backup lacks. The
 * result follows from the time, so no earlier cluster can have reached it, not even one from the same backup.
 */
export const counterAfterRestore = (revision: number, time: number): number =>
  Math.max(revision + RESTORE_STEP_MIN, time * REVISIONS_PER_MS_MAX);
