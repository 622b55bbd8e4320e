/** Keeps a service's revision from going back when a cluster is restored from a backup. */
import type { OperationContext } from "@narses/core";
import { behavioursOf } from "./behaviours.ts";

/** No cluster makes this many revisions in a millisecond. All replicas must use the same value. */
const REVISIONS_PER_MS_MAX = 100;
/** The least by which a restore raises a revision. It matters if imported data is already beyond the time's value. */
const RESTORE_STEP_MIN: number = 2 ** 32;
/** The start of 2025. Counted from here, a revision has at most 14 digits for 31 years. */
const FIRST_MS = 1_735_689_600_000;
/** Imported data can be ahead of the time's value. Its lead is rounded up to this, so that its backups agree on it. */
const LEAD_STEP = 1e13;

/**
 * Returns the revision at which a restored store continues under version 1 of the rules. It has 15 digits.
 */
export const counterAfterRestore = (revision: number, time: number): number =>
  Math.max(revision + RESTORE_STEP_MIN, time * REVISIONS_PER_MS_MAX);

/**
 * Notes the cluster that serves a state. Once after a restore, it returns the value at which `counter` must continue.
 * That value follows from the time, so no earlier cluster can have reached it, not even one from the same backup.
 * @example meta.index = adoptState(context, meta, operation.cluster, meta.index) ?? meta.index;
 */
export function adoptState(
  { version, time, membership }: Pick<OperationContext, "version" | "time" | "membership">,
  meta: { cluster: string | null },
  cluster: string,
  counter: number,
): number | undefined {
  const before = meta.cluster;
  meta.cluster = cluster;
  if (before === cluster) return undefined;
  if (!behavioursOf({ version }).noticesEveryRestore)
    return before === null ? undefined : counterAfterRestore(counter, time);
  // A backup from before the first gateway names no cluster, so only the cluster file shows that restore.
  const backupTime = membership?.cluster?.backupTime;
  if (before === null && backupTime === undefined) return undefined;
  const valueAt = (ms: number): number => (ms - FIRST_MS) * REVISIONS_PER_MS_MAX;
  const lead = Math.max(0, counter - valueAt(backupTime ?? time));
  return Math.max(counter + 1, valueAt(time) + Math.ceil(lead / LEAD_STEP) * LEAD_STEP);
}
