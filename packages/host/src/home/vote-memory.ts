/**
 * Opens the vote log and determines whether any vote history was lost.
 *
 * A damaged or missing log is set aside, and the replica starts with amnesia. It then follows its peers and serves
 * clients, but does not vote until it cannot conflict with a forgotten vote. If the whole data directory is missing, a
 * volume may simply not be mounted, so the operator must confirm that loss.
 */
import { randomBytes } from "node:crypto";
import { rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { digest, NarsesError, toHex, view, type Logger, type Memory, type View, type VoteLog } from "@narses/core";
import { highest } from "@narses/core/internal";
import type { DataDirectory, VoteLogOptions } from "@narses/storage";
import { viewNoted, type LogRecord } from "@narses/runtime";
import type { Mark } from "./voted-marker.ts";

export interface VoteMemoryOptions {
  readonly directory: Pick<
    DataDirectory,
    "path" | "votes" | "initialized" | "instance" | "votesLost" | "view" | "markVotesLost" | "beginEpoch"
  >;
  readonly openLog: (options: VoteLogOptions) => Promise<VoteLog>;
  readonly decode: (bytes: Uint8Array) => LogRecord;
  /** The first view of the epoch. Votes from earlier views no longer apply. */
  readonly firstView?: View;
  /** The number of replicas in the cluster. A single replica has no peers to recover from. */
  readonly replicas: number;
  /**
   * True if this process was already waiting before the epoch was decided, so that its key cannot have voted. A new key
   * alone does not prove that, because the home may be a disk image that is started a second time.
   */
  readonly isNewMember?: boolean;
  /** True if the operator has confirmed that the data directory is lost. */
  readonly rejoin: boolean;
  /** True if the operator trusts all replicas whose vote history is intact. */
  readonly trustSurvivors?: boolean;
  /** The contents of the vote marker, which is stored outside the data directory. */
  readonly mark: Mark | undefined;
  readonly logger: Logger;
  /** Called if the log is damaged or missing, before it is replaced. */
  readonly onDamage?: (error: NarsesError) => void;
}

export interface VoteMemory {
  readonly log: VoteLog;
  readonly memory: Memory;
}

/**
 * Opens the vote log, replacing it if it is damaged, and reports what the engine must know about lost votes.
 * @throws NarsesError DATA_CORRUPT if the log is lost and the cluster has no other replica, DATA_VERSION or
 * DISK_FAILED.
 */
export async function openVoteMemory(options: VoteMemoryOptions): Promise<VoteMemory> {
  const { directory, decode, rejoin } = options;
  if (rejoin && !directory.initialized) directory.markVotesLost();
  const fresh = isNewEpoch(options);
  const log = await openOrReplace(options, fresh);
  const records = log.recovered.map(decode);
  const lastLossRecord = records.findLast(
    (record) => record.type === "amnesia" || record.type === "lost" || record.type === "whole",
  );
  const nonce = digest(toHex(randomBytes(32)));
  const memory: Memory = {
    nonce,
    ...(options.mark?.view !== undefined && { viewAtLeast: options.mark.view }),
    ...(options.trustSurvivors === true && { trustSurvivors: true }),
    ...(records.length === 0 && options.isNewMember !== true && { blank: true }),
  };
  if (fresh) {
    directory.beginEpoch(options.firstView ?? view(0));
    return { log, memory };
  }
  const lost = lostOf(options, { lastLossRecord, lastView: highest(records.map(viewOf), options.firstView ?? 0) });
  return { log, memory: lost === undefined ? memory : { ...memory, lost } };
}

/**
 * Returns whether this key has sent nothing in the current epoch. That is so if the superblock and the marker record
 * only views of earlier epochs, whose lost votes no longer matter. The marker alone suffices if a loss has left the
 * superblock without a view.
 */
export function isNewEpoch({
  directory,
  mark,
  firstView = view(0),
}: Pick<VoteMemoryOptions, "directory" | "mark" | "firstView">): boolean {
  return (
    Math.max(directory.view ?? 0, mark?.view ?? 0) < firstView &&
    (directory.view !== undefined || mark?.view !== undefined)
  );
}

interface Logged {
  /** The log's latest record about an earlier loss. */
  readonly lastLossRecord: Extract<LogRecord, { type: "amnesia" | "lost" | "whole" }> | undefined;
  readonly lastView: number;
}

/**
 * Determines whether votes were lost. Once a view's log record is durable, the view is written to the superblock and
 * then to the marker. A log behind the superblock has therefore lost records, and a data directory behind the marker is
 * an old copy. The marker may be an old copy too, so its view is only a lower bound.
 */
function lostOf(
  { directory, mark, replicas, logger, firstView = view(0) }: VoteMemoryOptions,
  { lastLossRecord, lastView }: Logged,
): Memory["lost"] {
  const { view: noted, initialized, votesLost } = directory;
  const here = Math.max(lastView, noted ?? 0);
  const { instance } = directory;
  const started = mark?.starts !== undefined && instance <= mark.starts;
  const copied =
    started || (mark?.view !== undefined && (mark.view > here || (noted !== undefined && noted < firstView)));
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
      : [`ends in view ${here}`, `view ${mark?.view}`];
    const why = `its data directory is an old copy: it ${has}, but ${mark?.path} records ${recorded}`;
    logger.error({ view: mark?.view, lastView: here }, `${why}; this replica rejoins without its vote history`);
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

/** Returns the view that a record mentions: a view that was left or entered, or the bound of an amnesia record. */
function viewOf(record: LogRecord): number {
  if (record.type === "amnesia") return Math.max(record.view ?? 0, record.floor?.view ?? 0);
  return viewNoted(record) ?? 0;
}

async function openOrReplace(
  { directory, openLog, replicas, logger, onDamage }: VoteMemoryOptions,
  fresh: boolean,
): Promise<VoteLog> {
  // The log may be missing if it was set aside and a crash came before the new log was created.
  const mustExist = directory.initialized && !directory.votesLost && !fresh;
  try {
    return await openLog({ directory: directory.votes, mustExist });
  } catch (error) {
    if (!(error instanceof NarsesError) || error.code !== "DATA_CORRUPT" || replicas === 1) throw error;
    onDamage?.(error);
    const aside = join(directory.path, `votes.damaged-${directory.instance}`);
    directory.markVotesLost();
    await rm(aside, { recursive: true, force: true });
    await rename(directory.votes, aside).catch((failure: unknown) => {
      if ((failure as { code?: unknown }).code === "ENOENT") return;
      throw new NarsesError(
        "DISK_FAILED",
        `cannot move the damaged vote log ${directory.votes} aside`,
        { path: directory.votes },
        { cause: failure },
      );
    });
    logger.error(
      { code: error.code, ...error.data, aside },
      `the vote log cannot be trusted: ${error.message}. It was moved to ` +
        `${aside}; this replica rejoins without its vote history`,
    );
    return openLog({ directory: directory.votes, mustExist: false });
  }
}
