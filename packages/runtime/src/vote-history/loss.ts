/** Determines whether a replica has lost votes, by comparing its vote log with the superblock and the vote marker. */
import { highest, type Logger, type Memory } from "@narses/core";
import type { LogRecord } from "../base/port.ts";
import { viewNoted } from "../loop/noted-view.ts";
import { isAhead, viewIn, type CurrentEpoch, type Mark, type VoteRecord } from "./noted.ts";

export interface Traces {
  readonly current: CurrentEpoch;
  readonly superblock: Pick<VoteRecord, "initialized" | "instance" | "votesLost" | "view" | "epoch">;
  readonly mark: Mark | undefined;
  /** The number of replicas in the cluster. A single replica has no peers to recover from. */
  readonly replicas: number;
  readonly logger: Logger;
}

/** Returns the view that a record mentions: a view that was left or entered, or the bound of an amnesia record. */
function viewOf(record: LogRecord): number {
  if (record.type === "amnesia") return Math.max(record.view ?? 0, record.floor?.view ?? 0);
  return viewNoted(record) ?? 0;
}

/** Returns the highest view that the log mentions, or else the first view of its epoch. */
export const lastViewIn = (records: readonly LogRecord[], { firstView }: CurrentEpoch): number =>
  highest(records.map(viewOf), firstView);

/**
 * Once a view's log record is durable, the view is written to the superblock and then to the marker. A log behind the
 * superblock has therefore lost records, and a data directory behind the marker is an old copy. The marker may be an old
 * copy too, so its view is only a lower bound.
 */
export function lostOf(traces: Traces, records: readonly LogRecord[]): Memory["lost"] {
  const { current, superblock, mark, replicas, logger } = traces;
  const { initialized, votesLost, instance } = superblock;
  // Such a view bounds nothing here, because this epoch may have had higher ones.
  if (replicas > 1 && (isAhead(current, superblock) || isAhead(current, mark)))
    return { view: undefined, why: `it has voted in an epoch after ${current.epoch}, but has lost the link to it` };
  const noted = viewIn(current, superblock);
  const marked = viewIn(current, mark);
  const lastView = lastViewIn(records, current);
  const lastLossRecord = records.findLast(
    (record) => record.type === "amnesia" || record.type === "lost" || record.type === "whole",
  );
  const here = Math.max(lastView, noted ?? 0);
  const started = mark?.starts !== undefined && instance <= mark.starts;
  const copied =
    started || (marked !== undefined && (marked > here || (noted !== undefined && noted < current.firstView)));
  // The flag is set before the log is replaced, and a log record takes over from it later. A crash at any point leaves
  // at least one of the two.
  if (votesLost && lastLossRecord === undefined) return { view: initialized && !copied ? noted : undefined };
  if (replicas === 1) return undefined;
  if (copied) {
    // After a loss that has no bound yet, the data directory knows no view. That does not indicate an old copy, and the
    // log already records the loss.
    if (
      lastLossRecord?.type === "lost" ||
      (lastLossRecord?.type === "amnesia" && lastLossRecord.view === undefined && lastLossRecord.floor === undefined)
    )
      return undefined;
    const [has, recorded] = started
      ? [`was started ${instance - 1} times`, `${mark.starts} starts`]
      : [`ends in view ${here}`, `view ${marked}`];
    const why = `its data directory is an old copy: it ${has}, but ${mark?.path} records ${recorded}`;
    logger.error({ view: marked, lastView: here }, `${why}; this replica rejoins without its vote history`);
    return { view: undefined, why };
  }
  if (noted === undefined || noted <= lastView) return undefined;
  logger.error(
    { view: noted, lastView },
    `the vote log ends in view ${lastView}, but this replica was in view ` +
      `${noted}; it rejoins without its vote history`,
  );
  return { view: noted };
}
