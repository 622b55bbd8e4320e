/**
 * Reads and writes archives. An archive holds consecutive blocks in segment files, each named after its first block,
 * and a `cluster.json` with their epochs. Every file is written under a temporary name and then renamed. The last
 * segment is replaced by longer versions until it is full. Full segments never change.
 *
 *     prelude    "NARSES ARCHIVE\n", u8 format, u48 first block of the archive, CRC-32 of these fields
 *     per block  u32 size, CRC-32 of its number in decimal and its bytes, the bytes (wire: `encodeBlock`)
 */
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { checkBlockBytes, Epochs, type VerifiedBlock } from "@narses/client";
import { AdminError, NarsesError, type ClusterConfig } from "@narses/core";
import { followFile, loadCluster, type BlockArchive } from "@narses/host";
import { nodeFileSystem } from "@narses/storage";
import { CALL_RESULT_BYTES_MAX } from "@narses/wire";

const MAGIC = "NARSES ARCHIVE\n";
const FORMAT = 1;
const PRELUDE_BYTES = 26;
const FRAME_BYTES = 8;
/** A segment is full once a block brings it to at least this size. */
const SEGMENT_BYTES = 4 << 20;
const SEGMENT_BYTES_MAX = SEGMENT_BYTES + FRAME_BYTES + CALL_RESULT_BYTES_MAX;

export const clusterFileIn = (directory: string): string => join(directory, "cluster.json");
const pathOf = (directory: string, first: number): string =>
  join(directory, `${String(first).padStart(15, "0")}.blocks`);
const segmentsAmong = (names: readonly string[]): readonly number[] =>
  names
    .filter((name) => /^\d{15}\.blocks$/.test(name))
    .sort()
    .map((name) => parseInt(name, 10));
const checksum = (seq: number, block: Uint8Array): number => crc32(block, crc32(String(seq)));

/** Returns how many of the ascending numbers are at most `seq`. */
function countUpTo(firsts: readonly number[], seq: number): number {
  let low = 0;
  for (let high = firsts.length; low < high;) {
    const middle = (low + high) >>> 1;
    if ((firsts[middle] ?? Infinity) <= seq) low = middle + 1;
    else high = middle;
  }
  return low;
}

function invalid(file: string, seq: number, what: string): AdminError {
  const remedy =
    "restore the file from a copy, or move it and all later files away and run `archive` to fetch the blocks " +
    "that replicas still have";
  return new AdminError("ARCHIVE_INVALID", "invalid", `${file}: ${what}; ${remedy}`, { file, seq });
}

interface Segment {
  /** `from` is the first block of the archive, and `first` is the first block of this file. */
  readonly from: number;
  readonly first: number;
  readonly blocks: Uint8Array[];
  size: number;
}

function encodeSegment({ from, first, blocks, size }: Segment): Uint8Array {
  const bytes = Buffer.alloc(size);
  let at = bytes.writeUIntBE(from, bytes.writeUInt8(FORMAT, bytes.write(MAGIC)), 6);
  at = bytes.writeUInt32BE(crc32(bytes.subarray(0, at)), at);
  blocks.forEach((block, i) => {
    at = bytes.writeUInt32BE(checksum(first + i, block), bytes.writeUInt32BE(block.length, at));
    bytes.set(block, at);
    at += block.length;
  });
  return bytes;
}

/** Reads a segment. With `onDamage`, a damaged block is reported and ends the segment instead of causing an error. */
function readSegment(directory: string, first: number, onDamage?: (problem: string) => void): Segment {
  const file = pathOf(directory, first);
  const { size } = statSync(file);
  if (size <= PRELUDE_BYTES || size > SEGMENT_BYTES_MAX)
    throw invalid(file, first, `${size} bytes is not a valid size for a segment`);
  const bytes = readFileSync(file);
  if (bytes.readUInt32BE(PRELUDE_BYTES - 4) !== crc32(bytes.subarray(0, PRELUDE_BYTES - 4)))
    throw invalid(file, first, `its first ${PRELUDE_BYTES} bytes are damaged`);
  if (bytes.toString("latin1", 0, MAGIC.length) !== MAGIC)
    throw invalid(file, first, "it is not a segment of an archive");
  const format = bytes.readUInt8(MAGIC.length);
  if (format !== FORMAT)
    throw new NarsesError(
      "DATA_VERSION",
      `${file} has format ${format}, but this program reads only format ${FORMAT}; use the release that wrote the file`,
      { file },
    );
  const blocks: Uint8Array[] = [];
  for (let at = PRELUDE_BYTES; at < bytes.length;) {
    const seq = first + blocks.length;
    const end = at + FRAME_BYTES + (at + FRAME_BYTES > bytes.length ? 0 : bytes.readUInt32BE(at));
    const block = new Uint8Array(bytes.subarray(at + FRAME_BYTES, end));
    if (end > bytes.length || bytes.readUInt32BE(at + 4) !== checksum(seq, block)) {
      const what = `block ${seq}, which starts at byte ${at}, is damaged or truncated`;
      if (onDamage === undefined) throw invalid(file, seq, what);
      onDamage(`${file}: ${what}`);
      break;
    }
    blocks.push(block);
    at = end;
  }
  return { from: bytes.readUIntBE(MAGIC.length + 1, 6), first, blocks, size: bytes.length };
}

/** Returns the epochs of the cluster file, extended by the later ones that the archive proves. */
export async function epochsOf(directory: string, cluster: ClusterConfig): Promise<Epochs> {
  const epochs = new Epochs(cluster);
  if (existsSync(clusterFileIn(directory))) followFile(epochs, await loadCluster(clusterFileIn(directory)), directory);
  return epochs;
}

/**
 * Opens an archive for reading, with one segment in memory at a time. The archive may grow meanwhile. With `salvage`,
 * the blocks that precede a damaged block in its segment are still returned. Only their checksums are checked, so
 * verify the blocks before you rely on them, for example with `verifyChain`.
 * @throws AdminError DATA_MISSING, or ARCHIVE_INVALID, which `get` may also throw.
 * @example
 * const archive = await readArchive("history", cluster);
 * const unverified = archive.get(archive.last);
 */
export async function readArchive(
  directory: string,
  cluster: ClusterConfig,
  { salvage = false }: { readonly salvage?: boolean } = {},
): Promise<BlockArchive> {
  const firsts = segmentsAmong(readdirSync(directory));
  const newest = firsts.at(-1);
  if (newest === undefined)
    throw new AdminError(
      "DATA_MISSING",
      "invalid",
      `there are no blocks in ${directory}; pass the directory that \`archive\` writes to`,
      { directory },
    );
  let damage: string | undefined;
  const onDamage = salvage ? (problem: string): void => void (damage = problem) : undefined;
  let loaded = readSegment(directory, newest, onDamage);
  const get = (seq: number): Uint8Array => {
    if (loaded.blocks[seq - loaded.first] === undefined)
      loaded = readSegment(directory, firsts[countUpTo(firsts, seq) - 1] ?? newest, onDamage);
    const block = loaded.blocks[seq - loaded.first];
    if (block !== undefined) return block;
    throw invalid(
      pathOf(directory, seq),
      seq,
      `blocks ${seq} to ${(firsts[countUpTo(firsts, seq)] ?? seq + 1) - 1} are missing`,
    );
  };
  return {
    name: directory,
    cluster: (await epochsOf(directory, cluster)).file,
    first: loaded.from,
    last: newest + loaded.blocks.length - 1,
    damage,
    get,
  };
}

/** Lists the folder, removes what a crash has left in it, and returns the newest segment. */
function findNewest(directory: string): Segment | undefined {
  const names = readdirSync(directory);
  for (const name of names) if (name.endsWith(".blocks.part")) rmSync(join(directory, name));
  const newest = segmentsAmong(names).at(-1);
  return newest === undefined ? undefined : readSegment(directory, newest);
}

/**
 * Appends to an archive, or starts a new one at block `from`. The next writer discards blocks that were added but not
 * committed. Only one writer may be in use at a time.
 */
export class ArchiveWriter {
  readonly #directory: string;
  readonly #epochs: Epochs;
  /** The first blocks of the segments that are written under temporary names and not yet published, in order. */
  readonly #written: number[] = [];
  /** The first block of the newest segment that is published. */
  #published: number | undefined;
  #segment: Segment;
  #head: VerifiedBlock | undefined;

  /** A writer that takes over from a `previous` one need not list the folder, which grows for ever. */
  constructor(directory: string, epochs: Epochs, from = 0, previous?: ArchiveWriter) {
    this.#directory = directory;
    this.#epochs = epochs;
    const newest = (previous && previous.#handOver()) ?? findNewest(directory);
    this.#published = newest?.first;
    this.#segment = newest ?? { from, first: from, blocks: [], size: PRELUDE_BYTES };
    const last = this.#segment.blocks.at(-1);
    this.#head = last && this.#verify(this.next - 1, last);
  }

  get first(): number {
    return this.#segment.from;
  }

  get next(): number {
    return this.#segment.first + this.#segment.blocks.length;
  }

  get isFull(): boolean {
    return this.#segment.size >= SEGMENT_BYTES;
  }

  /** @throws NarsesError unless the block is the next one and verifies. */
  add(block: Uint8Array): VerifiedBlock {
    this.#head = this.#verify(this.next, block);
    if (this.isFull) this.#segment = { from: this.first, first: this.next, blocks: [], size: PRELUDE_BYTES };
    this.#segment.blocks.push(block);
    this.#segment.size += FRAME_BYTES + block.length;
    if (this.isFull) this.#writeSegment();
    return this.#head;
  }

  /** Makes the added blocks a durable part of the archive. Files are published in order, so a crash leaves no gap. */
  commit(): void {
    if (!this.isFull) this.#writeSegment();
    for (const first of this.#written.splice(0)) {
      publish(this.#directory, pathOf(this.#directory, first));
      this.#published = first;
    }
  }

  /** Discards what is not committed, and returns the newest segment, unless somebody has moved files meanwhile. */
  #handOver(): Segment | undefined {
    const directory = this.#directory;
    for (const first of this.#written.splice(0)) rmSync(`${pathOf(directory, first)}.part`, { force: true });
    if (this.#published === undefined || !existsSync(pathOf(directory, this.#published))) return undefined;
    const newest = readSegment(directory, this.#published);
    return existsSync(pathOf(directory, newest.first + newest.blocks.length)) ? undefined : newest;
  }

  #verify(seq: number, block: Uint8Array): VerifiedBlock {
    const epoch = this.#epochs.at(seq);
    const verified = checkBlockBytes(
      block,
      this.#head ?? (seq === 0 ? undefined : { hash: epoch.codec.decodeBlock(block).header.parent }),
      epoch,
    );
    if (verified.header.seq === seq) return verified;
    throw new NarsesError(
      "RECEIPT_INVALID",
      `block ${seq} was expected, but block ${verified.header.seq} was found; do not rely on it`,
      { check: "sequence", seq },
    );
  }

  #writeSegment(): void {
    const file = pathOf(this.#directory, this.#segment.first);
    prepare(file, encodeSegment(this.#segment));
    this.#written.push(this.#segment.first);
  }
}

/** Returns a function that opens a writer after the last committed block. Each call ends the writer before it. */
export function archiveOpener(directory: string, epochs: Epochs, from?: number): () => ArchiveWriter {
  let writer: ArchiveWriter | undefined;
  return () => {
    writer = new ArchiveWriter(directory, epochs, from, writer);
    return writer;
  };
}

/** Saves the archive's cluster file. Call this before archiving any block of the latest epoch. */
export function saveEpochs(directory: string, { file }: Epochs): void {
  prepare(clusterFileIn(directory), `${JSON.stringify(file, undefined, 2)}\n`);
  publish(directory, clusterFileIn(directory));
}

const prepare = (file: string, content: string | Uint8Array): void =>
  onDisk(file, () => writeFileSync(`${file}.part`, content, { mode: 0o600, flush: true }));
const publish = (directory: string, file: string): void =>
  onDisk(file, () => {
    renameSync(`${file}.part`, file);
    return nodeFileSystem.syncDirectory(directory);
  });

function onDisk(path: string, work: () => void): void {
  try {
    work();
  } catch (cause) {
    throw new NarsesError(
      "DISK_FAILED",
      `cannot write ${path} (${String(cause)}): free some space or repair the disk, and run the command again; ` +
        "the blocks archived so far are kept",
      { path },
      { cause },
    );
  }
}
