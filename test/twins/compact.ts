/**
 * Reduces a disk to the records that a restart reads. All nodes restart between rounds, so two disks that a restart
 * reads alike are the same state, however their logs arose. These are the rules, each with the code in the engine's
 * `recover.ts` that justifies it:
 * - Keep the highest `stable` record, as `restore` does.
 * - Take the highest `view-left` and the highest `new-view`, preferring a signed NEW-VIEW to an unsigned one, as
 *   `restore` does. Keep only the one that `restoreView` follows. It ignores a `view-left` below the view entered, and
 *   a NEW-VIEW below the view left.
 * - Drop the records of slots at or below the stable checkpoint, which `restoreSlot` skips.
 * - For each slot, keep the `prepared` record of the highest view and one `committed` record. All of the latter have
 *   the same digest unless agreement is lost.
 * - Keep all `pre-prepared` records of the highest view. From lower views keep one per digest, with its payload,
 *   because the engine remembers only the payload and that it voted for the digest.
 *
 * A superseded record stays superseded, so dropping it changes nothing even after further records are added.
 */
import type { Digest, LogRecord } from "@narses/core";
import { recordSeq } from "@narses/core";
import type { Disk } from "../../packages/simulator/src/engine/disk.ts";

type Of<T extends LogRecord["type"]> = Extract<LogRecord, { type: T }>;
type PrePrepared = Of<"pre-prepared">;

/** The records of one slot that matter to a restart, in a canonical order. */
export interface SlotRecords {
  readonly seq: number;
  /** The proposals of the highest view. */
  readonly proposals: readonly PrePrepared[];
  /** The proposals of lower views, one for each digest that is not in `proposals`. */
  readonly voted: readonly PrePrepared[];
  readonly prepared: Of<"prepared"> | undefined;
  readonly committed: Of<"committed"> | undefined;
  readonly vouched: readonly Of<"vouched">[];
}

/** The records of a log that matter to a restart. */
export interface RecoveredLog {
  readonly stable: Of<"stable"> | undefined;
  readonly left: Of<"view-left"> | undefined;
  readonly entered: Of<"new-view"> | undefined;
  /** The slots above the stable checkpoint, in ascending order. */
  readonly slots: readonly SlotRecords[];
}

const only = <T extends LogRecord["type"]>(records: readonly LogRecord[], type: T): readonly Of<T>[] =>
  records.filter((record): record is Of<T> => record.type === type);

/** Returns the element with the greatest value. The last one wins a tie. */
function greatest<T>(list: readonly T[], by: (one: T) => number): T | undefined {
  let best: T | undefined;
  for (const one of list) if (best === undefined || by(one) >= by(best)) best = one;
  return best;
}

/** Restores a record's payload. A replica omits it when an earlier record with the same digest holds it. */
function withPayload(record: PrePrepared, all: readonly PrePrepared[]): PrePrepared {
  const batch = record.batch ?? all.find((other) => other.digest === record.digest && other.batch !== undefined)?.batch;
  return batch === undefined ? record : { ...record, batch };
}

function slotRecords(seq: number, records: readonly LogRecord[]): SlotRecords {
  const all = only(records, "pre-prepared");
  const top = Math.max(-1, ...all.map(({ view }) => view));
  const proposals = all.filter(({ view }) => view === top).map((record) => withPayload(record, all));
  const seen = new Set<Digest>(proposals.map(({ digest }) => digest));
  const voted: PrePrepared[] = [];
  for (const record of all) {
    if (seen.has(record.digest)) continue;
    seen.add(record.digest);
    voted.push(withPayload(record, all));
  }
  return {
    seq,
    proposals,
    voted,
    prepared: greatest(only(records, "prepared"), ({ certificate }) => certificate.prePrepare.body.view),
    committed: only(records, "committed").at(-1),
    vouched: only(records, "vouched"),
  };
}

export function recoveredLogOf(records: readonly LogRecord[]): RecoveredLog {
  const stable = greatest(only(records, "stable"), (record) => record.stable.seq);
  const left = greatest(only(records, "view-left"), ({ view }) => view);
  const entered = greatest(only(records, "new-view"), ({ view, signed }) => 2 * view + (signed === undefined ? 0 : 1));
  const enteredLast = entered !== undefined && entered.view >= (left?.view ?? 0);
  const bySlot = new Map<number, LogRecord[]>();
  for (const record of records) {
    const seq = recordSeq(record);
    if (seq === undefined || seq <= (stable?.stable.seq ?? 0)) continue;
    const held = bySlot.get(seq);
    if (held === undefined) bySlot.set(seq, [record]);
    else held.push(record);
  }
  return {
    stable,
    left: enteredLast ? undefined : left,
    entered: enteredLast ? entered : undefined,
    slots: [...bySlot].sort(([a], [b]) => a - b).map(([seq, list]) => slotRecords(seq, list)),
  };
}

/** Returns a copy of the disk whose log holds only the records that matter to a restart. */
export function compact(disk: Disk): Disk {
  const copy = disk.copy();
  const { stable, left, entered, slots } = recoveredLogOf(disk.records);
  const records: (LogRecord | undefined)[] = [stable, left, entered];
  for (const slot of slots)
    records.push(...slot.voted, ...slot.proposals, slot.prepared, slot.committed, ...slot.vouched);
  return copy.withLog(records.filter((record) => record !== undefined));
}
