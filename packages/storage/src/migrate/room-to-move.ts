/**
 * Works out the free space that the move into the page log needs. Each stretch frees its space in the database before
 * the next one moves, so the state is never there twice. But LevelDB compresses pages, and the page log does not.
 */
import { NarsesError } from "@narses/core";
import { stretchesOf, type Move } from "./stretches.ts";

const MIB = 1 << 20;
/** A compaction writes its new tables before it removes the old ones, and takes about this much of them at a time. */
const COMPACTION_BYTES = 64 * MIB;
/** Afterwards the page log needs this share of its size for garbage and for cleaning. */
const CLEANING_SHARE = 1 / 8;

async function unmovedBytesIn(move: Move, area: "undo" | "staged"): Promise<number> {
  let bytes = 0;
  for await (const { unmovedBytes } of stretchesOf(move, area)) bytes += unmovedBytes;
  return bytes;
}

async function bytesToMove(move: Move): Promise<number> {
  const { database, log } = move;
  // Reading the state copies its undo pages and finishes an install, before anything is compacted.
  let copiedBytes = await unmovedBytesIn(move, "undo");
  if ((await log.record("install")) !== undefined) copiedBytes += await unmovedBytesIn(move, "staged");
  let movedBytes = 0;
  let freedBytes = 0;
  let peakBytes = 0;
  for (const area of ["staged", "live"] as const) {
    for await (const { range, unmovedBytes, stayingBytes } of stretchesOf(move, area)) {
      movedBytes += unmovedBytes;
      peakBytes = Math.max(peakBytes, movedBytes - freedBytes);
      freedBytes += Math.max(0, (await database.diskBytesOf(range)) - stayingBytes);
    }
  }
  const compactionBytes = Math.min(COMPACTION_BYTES, database.sizes?.().bytes ?? 0);
  return copiedBytes + peakBytes + compactionBytes + Math.ceil(CLEANING_SHARE * movedBytes);
}

/**
 * Reads all pages, and writes nothing. The reserve must stay free too, or the replica would freeze at once.
 * @throws NarsesError DISK_FAILED with `neededBytes` and `freeBytes` if the disk is too small, or DATA_CORRUPT.
 */
export async function requireRoomToMove(move: Move): Promise<void> {
  const { name: path } = move.log;
  const neededBytes = (await bytesToMove(move)) + move.reserveBytes;
  const freeBytes = move.spareBytes() + move.reserveBytes;
  if (freeBytes >= neededBytes) return;
  const message =
    `state ${path} must move into the page log, which needs ${neededBytes} free bytes, but its disk has ${freeBytes}. ` +
    `The state is intact: free or add ${Math.ceil((neededBytes - freeBytes) / MIB)} MiB on that disk, then start again`;
  throw new NarsesError("DISK_FAILED", message, { errno: "ENOSPC", path, neededBytes, freeBytes });
}
