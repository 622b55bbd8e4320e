/**
 * Writes the records of a turn to the vote log before the messages that depend on them are sent. The records are
 * written together, with one fdatasync if any of them needs it.
 *
 * Records about views and checkpoints are pinned. Truncation replaces them with the latest record of each kind.
 */
import { highest, recordSeq, view as toView, type SeqNum, type View, type VoteLog } from "@narses/core";
import type { Codec, Effect, LogRecord } from "../base/port.ts";
import { count, type Counters } from "../telemetry/counters.ts";
import { viewNoted } from "./noted-view.ts";
import type { Measures } from "../telemetry/distribution.ts";

export interface Journal {
  /**
   * Writes every record among the effects. On return, every record that is not marked `lazy` is durable.
   * @throws NarsesError DISK_FAILED
   */
  persist(effects: readonly Effect[]): void;
  /** Lets the log discard the slots up to and including `seq`. The truncation is durable on return. */
  truncate(seq: SeqNum): void;
}

type PinnedType =
  | "stable"
  | "view-left"
  | "new-view"
  | "amnesia"
  | "term"
  | "promised"
  | "decided"
  | "base"
  | "target"
  | "lost"
  | "whole";

interface Pinned {
  readonly rank: number;
  readonly bytes: Uint8Array;
}

/**
 * Tracks the pinned records that must survive truncation. For each kind it keeps the record with the highest view or
 * slot. A later record of equal rank replaces an earlier one, for example when a new-view gains its signature.
 */
class PinnedRecords {
  readonly #latest = new Map<PinnedType, Pinned>();

  note(record: LogRecord, bytes: Uint8Array): void {
    if (!isPinned(record)) return;
    const rank = rankOf(record);
    const held = this.#latest.get(record.type);
    if (held !== undefined && held.rank > rank) return;
    this.#latest.delete(record.type);
    this.#latest.set(record.type, { rank, bytes });
  }

  /** Returns the records in the order in which they were written. */
  base(): readonly Uint8Array[] {
    return [...this.#latest.values()].map(({ bytes }) => bytes);
  }
}

const isPinned = (record: LogRecord): record is Extract<LogRecord, { type: PinnedType }> =>
  recordSeq(record) === undefined;

function rankOf(record: Extract<LogRecord, { type: PinnedType }>): number {
  switch (record.type) {
    case "stable":
      return record.stable.seq;
    case "view-left":
    case "new-view":
      return record.view;
    case "term":
    case "promised":
      return viewNoted(record) ?? 0;
    case "decided":
      return record.seq;
    case "base":
    case "target":
      return record.target.seq;
    case "amnesia":
    case "lost":
    case "whole":
      return 0; // These kinds have no rank, so the latest record wins.
  }
}

export interface JournalOptions {
  readonly log: VoteLog;
  readonly codec: Pick<Codec, "encodeRecord">;
  readonly counters: Counters;
  readonly measures: Measures;
  /** The decoded records that the log returned when it was opened. */
  readonly recovered: readonly LogRecord[];
  /**
   * Called when the replica leaves or enters a view, after the record is durable and before the messages that depend on
   * it are sent. Also called at start-up with the highest view in the log.
   */
  readonly noteView?: ((view: View) => void) | undefined;
}

export function createJournal({ log, codec, counters, measures, recovered, noteView }: JournalOptions): Journal {
  const pinned = new PinnedRecords();
  const timed = (wait: () => void): void => {
    const startedMs = measures.nowMs();
    wait();
    measures.fsyncSeconds.observe((measures.nowMs() - startedMs) / 1_000);
    counters.fsyncs++;
  };
  recovered.forEach((record, i) => {
    const bytes = log.recovered[i];
    if (bytes !== undefined) pinned.note(record, bytes);
  });
  // A crash or a disk failure may have come between writing the record and noting the view. Recovered messages are
  // resent without a new record, so the view must be noted now.
  const held = recovered.flatMap((record) => viewNoted(record) ?? []);
  if (held.length > 0) noteView?.(toView(highest(held, 0)));
  return {
    persist(effects) {
      let written = false;
      let urgent = false;
      let last: View | undefined;
      for (const effect of effects) {
        if (effect.type === "view-left" && effect.code !== undefined) count(measures.viewsLeft, effect.code);
        if (effect.type !== "persist") continue;
        const bytes = codec.encodeRecord(effect.record);
        log.append(bytes, recordSeq(effect.record));
        pinned.note(effect.record, bytes);
        counters.records++;
        written = true;
        urgent ||= !effect.lazy;
        last = viewNoted(effect.record) ?? last;
      }
      if (urgent) timed(() => log.sync());
      else if (written) log.flush();
      if (last !== undefined) noteView?.(last);
    },
    truncate(seq) {
      timed(() => log.truncate(seq, pinned.base()));
    },
  };
}
