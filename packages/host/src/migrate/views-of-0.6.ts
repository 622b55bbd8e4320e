/**
 * Finds the epoch of a view that release 0.6, or an earlier one, has noted without its epoch.
 *
 * Those releases take every view from an epoch's first view on for one of that epoch. A replica whose previous epoch
 * had used such views therefore began the next one with amnesia, and would vote again only above its old view. This
 * file runs before the vote history is opened, and corrects the notes as far as there is proof. Each correction ends
 * with the superblock, so the next start repeats one that a crash has interrupted.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { Epochs, Membership } from "@narses/client";
import { highest, NarsesError, traitsOf, view as toView, type BlockStore, type Logger, type View } from "@narses/core";
import { codecOf, viewNoted, type LogRecord, type Mark } from "@narses/runtime";
import { openBlockStore, openVoteLog, voteLogName, type DataDirectory } from "@narses/storage";
import { setVoteLogAside } from "../home/vote-log-aside.ts";
import { writeMark, type Voter } from "../home/voted-marker.ts";

export interface OldNotes {
  readonly directory: DataDirectory;
  readonly voter: Voter;
  readonly mark: Mark | undefined;
  /** The links to the current epoch must be durable. */
  readonly epochs: Epochs;
  /** True if the operator accepts the votes of a quorum in the place of this replica's own. */
  readonly trustSurvivors: boolean;
  readonly logger: Logger;
}

/** What the blocks show about the views of earlier epochs. */
interface History {
  /** True if the replica has stored a block of the current epoch. */
  readonly hasFollowed: boolean;
  /** True if the last block of an earlier epoch was decided in a view that the current epoch has too. */
  readonly hasOverrun: boolean;
  /** True if the last block of an earlier epoch is not there. */
  readonly hasGaps: boolean;
  /** True if this key's signature shows that it reached the noted view in the previous epoch. */
  readonly hasOwnProof: boolean;
}

/**
 * Returns the marker as it is afterwards.
 * @throws NarsesError DISK_FAILED
 */
export async function correctOldNotes(notes: OldNotes): Promise<Mark | undefined> {
  const { directory, mark, epochs } = notes;
  widenView(notes);
  const doubted = doubtedView(notes);
  const isAccepting = notes.trustSurvivors && directory.inheritedAmnesia;
  if (doubted === undefined && !isAccepting) return mark;
  const records = await recordsOf(epochs, epochs.current, directory.votes);
  // A replica that has really entered or left that view in this epoch needs no correction.
  if (doubted !== undefined && lastNoted(records) >= doubted) return mark;
  const history = await readHistory(notes, doubted);
  const isUnused = !history.hasFollowed && records.every((record) => !mayEndAmnesia(record));
  if (doubted === undefined) return isUnused ? beginAfresh(notes, epochs.current.start.firstView) : mark;
  const isOldSuperblock = directory.epoch === undefined;
  // A marker that is ahead of the superblock shows an old copy, which proves nothing about later votes.
  const mayBeginAfresh = isUnused && isOldSuperblock && (directory.view ?? doubted) === doubted;
  if (mayBeginAfresh) {
    const isProven = history.hasOwnProof || (await isInOldLog(notes, doubted));
    if (isProven || (notes.trustSurvivors && history.hasOverrun)) return beginAfresh(notes, doubted);
  }
  const mayBeEarlier = history.hasOverrun || (history.hasGaps && isOldSuperblock);
  return mayBeEarlier ? dropBound(notes, doubted, mayBeginAfresh && history.hasOverrun) : mark;
}

/** Release 0.6 keeps only 32 bits of a view in the superblock, and all of them in the marker. */
function widenView({ directory, mark }: OldNotes): void {
  const { epoch, view } = directory;
  if (epoch !== undefined || view === undefined || mark?.view === undefined) return;
  if (mark.view > view && (mark.view - view) % 2 ** 32 === 0) directory.noteView(mark.view);
}

/** Returns the noted view if it makes the replica start with amnesia, and may belong to an earlier epoch. */
function doubtedView({ directory, mark, epochs }: OldNotes): View | undefined {
  const { cluster, start } = epochs.current;
  if (epochs.count === 1 || !directory.initialized || (mark?.epoch ?? -1) >= cluster.epoch) return undefined;
  if (!directory.votesLost && hasLog(directory.votes)) return undefined;
  // After a lost disk, only the marker has a view.
  if (directory.epoch !== undefined && directory.view !== undefined) return undefined;
  const marked = mark?.epoch === undefined || directory.epoch === undefined ? mark?.view : undefined;
  const view = Math.max(directory.view ?? 0, marked ?? 0);
  return view >= start.firstView ? toView(view) : undefined;
}

const lastNoted = (records: readonly LogRecord[]): number =>
  highest(
    records.flatMap((record) => viewNoted(record) ?? []),
    -1,
  );

/** A replica with amnesia writes such a record before it votes again. */
const mayEndAmnesia = (record: LogRecord): boolean =>
  record.type === "whole" || (record.type === "amnesia" && record.floor !== undefined);

/** The replica has never voted in this epoch. Its notes move to the previous one, so that it begins as at any switch. */
async function beginAfresh(notes: OldNotes, view: View): Promise<Mark> {
  const { directory, voter, mark, epochs, logger } = notes;
  const epoch = epochs.current.cluster.epoch - 1;
  await setVoteLogAside(directory);
  const corrected = writeMark(voter, { view, epoch, starts: mark?.starts });
  directory.noteEpoch(epoch, view);
  logger.warn({ view }, `view ${view} belongs to an earlier epoch, so this replica has lost no vote of this one`);
  return corrected;
}

/** The replica keeps its amnesia, but not the view as its bound. Its peers give it a floor, as after a lost disk. */
async function dropBound(notes: OldNotes, view: View, mayBeginAfresh: boolean): Promise<Mark> {
  const { directory, voter, mark, epochs, logger } = notes;
  const { cluster, start } = epochs.current;
  directory.markVotesLost();
  const loss: LogRecord =
    traitsOf(cluster).faults === "byzantine"
      ? { type: "amnesia", view: undefined, floor: undefined }
      : { type: "lost" };
  const log = await openVoteLog({ directory: directory.votes, mustExist: false }).catch(async (error: unknown) => {
    if (!isCorrupt(error)) throw error;
    await setVoteLogAside(directory);
    return openVoteLog({ directory: directory.votes, mustExist: false });
  });
  try {
    log.append(codecOf(epochs).encodeRecord(loss), undefined);
    log.sync();
  } finally {
    await log.close();
  }
  if (mayBeginAfresh) directory.markAmnesiaInherited();
  // The marker is left without an epoch here, so that a start after a crash still doubts the superblock's view.
  writeMark(voter, { view: start.firstView, starts: mark?.starts });
  directory.noteEpoch(cluster.epoch, undefined);
  const advice = mayBeginAfresh ? "; if too few of them vote, start this replica once with --trust-survivors" : "";
  logger.warn(
    { view },
    `view ${view} may belong to an earlier epoch, so the peers tell this replica when to vote${advice}`,
  );
  return writeMark(voter, { view: start.firstView, epoch: cluster.epoch, starts: mark?.starts });
}

/** A start that misses its log leaves an empty directory behind. */
const hasLog = (directory: string): boolean => existsSync(directory) && readdirSync(directory).length > 0;

const isCorrupt = (error: unknown): boolean => error instanceof NarsesError && error.code === "DATA_CORRUPT";

/** Returns the records of a vote log. A damaged one may have held anything, and so counts as a log that was in use. */
async function recordsOf(epochs: Epochs, epoch: Membership, directory: string): Promise<readonly LogRecord[]> {
  if (!hasLog(directory)) return [];
  try {
    const log = await openVoteLog({ directory, mustExist: true });
    const codec = codecOf(epochs, epoch);
    await log.close();
    return log.recovered.map((bytes) => codec.decodeRecord(bytes));
  } catch (error) {
    if (!isCorrupt(error)) throw error;
    return [{ type: "whole" }];
  }
}

/** An old log is still there if the replica has not yet run in the current epoch. */
async function isInOldLog({ directory, epochs }: OldNotes, view: View): Promise<boolean> {
  for (let epoch = epochs.current.previous; epoch !== undefined; epoch = epoch.previous) {
    const path = join(directory.path, voteLogName(epoch.cluster.epoch - epochs.first.cluster.epoch));
    if (lastNoted(await recordsOf(epochs, epoch, path)) >= view) return true;
  }
  return false;
}

async function readHistory(notes: OldNotes, doubted: View | undefined): Promise<History> {
  const { directory, epochs } = notes;
  const { start } = epochs.current;
  let blocks: BlockStore | undefined;
  try {
    blocks = await openBlockStore({ directory: directory.blocks, codec: codecOf(epochs), mustExist: true });
    const lastViews: (number | undefined)[] = [];
    for (let epoch = epochs.current; epoch.previous !== undefined; epoch = epoch.previous)
      lastViews.push((await blocks.get(epoch.start.seq))?.certificate?.view);
    // A block of Raft has the term, and the notes have twice the term, plus one after a vote.
    const notedPerView = epochs.current.cluster.engine === "raft" ? 2 : 1;
    const view = Math.floor((doubted ?? -1) / notedPerView);
    return {
      hasFollowed: (blocks.head ?? 0) > start.seq,
      hasOverrun: lastViews.some((last) => last !== undefined && (last + 1) * notedPerView > start.firstView),
      hasGaps: lastViews.includes(undefined),
      hasOwnProof: lastViews[0] === view && (await hasSignedEnd(notes, view, blocks)),
    };
  } catch (error) {
    if (!isCorrupt(error)) throw error;
    return { hasFollowed: true, hasOverrun: false, hasGaps: true, hasOwnProof: false };
  } finally {
    await blocks?.close();
  }
}

/** Returns whether this key took part in the previous epoch's last view, which is `view`. */
async function hasSignedEnd({ voter, epochs }: OldNotes, view: number, blocks: BlockStore): Promise<boolean> {
  const { cluster, start, previous } = epochs.current;
  if (previous?.cluster.replicas[voter.self]?.publicKey !== cluster.replicas[voter.self]?.publicKey) return false;
  if (previous === undefined) return false;
  if (traitsOf(cluster).faults !== "byzantine") {
    // These engines sign no votes. A replica signs the link once it has followed the last leader to the last slot.
    const [link = new Uint8Array()] = epochs.linksAfter(previous.cluster.epoch);
    const decoded = previous.codec.decodeEpochLink(link);
    return decoded.ok && decoded.value.checkpoints.some(({ body }) => body.sender === voter.self);
  }
  // A certificate has only a quorum of the votes, so this replica's may be in an earlier one.
  const first = Math.max(previous.start.seq, start.seq - 2 * previous.cluster.parameters.logWindow);
  for (let seq = start.seq; seq > first; seq--) {
    const certificate = (await blocks.get(seq))?.certificate;
    if (certificate?.view !== view) continue;
    if (certificate.commits.some(({ frame }) => frame.body.sender === voter.self)) return true;
  }
  return false;
}
