/**
 * Stores blocks in LevelDB. `keys.ts` has the keys.
 *
 * A batch starts by itself when enough data is waiting, so that `sync` has little left to do.
 */
import { bytesEqual, NarsesError, seqNum, type Block, type BlockGap, type BlockStore, type SeqNum } from "@narses/core";
import { getU64 } from "../bytes.ts";
import { ALL_KEYS, openDatabase, type Change, type Database, type Entry } from "../level/database.ts";
import type { DamageOptions } from "../level/guard.ts";
import { levelFailed } from "../level/open.ts";
import { blockCorrupt, checkNext, isIntact, packBlock, unpackBlock, type BlockCodec } from "./block-value.ts";
import { checkPrunable, decodeGaps, encodeGaps, gapsAbove, inGap, withBelow, withGap, withoutLast } from "./gaps.ts";
import { GAPS, keyOf, PRUNED } from "./keys.ts";

/** A batch starts once this many bytes are waiting. */
const BATCH_BYTES = 1 << 20;
/**
 * The most bytes of blocks that are stored but not yet durable. Beyond it the disk is too slow, and `put` throws
 * OVERLOADED.
 */
export const BLOCKS_WAITING_BYTES_MAX: number = 512 << 20;
const WRITE_BUFFER_BYTES = 4 << 20;
/** The read cache is small, because a peer that catches up reads each block only once. */
const CACHE_BYTES = 1 << 20;
/** Few reads reach old blocks, so a table is verified again for almost each of them. */
const CHECKED_BYTES_PER_SECOND = 1 << 30;
/** The most blocks whose checksums one read verifies. */
const RUN_BLOCKS_MAX = 1_000;

/** Consecutive blocks whose checksums are right. */
export interface IntactRun {
  readonly count: number;
  readonly bytes: number;
}

export interface BlockStoreOptions extends DamageOptions {
  /** The store's directory, which is created if missing. It must contain nothing else. */
  readonly directory: string;
  readonly codec: BlockCodec;
  /**
   * If true, a missing database is DATA_CORRUPT. Set it for a replica that has run before, and in tools that must not
   * create a database.
   */
  readonly mustExist?: boolean;
  /** If true, all tables are verified before opening, and not only the newest. */
  readonly scrub?: boolean;
  /** The approximate number of files that the database keeps open. The default is 1,000. */
  readonly openFilesMax?: number;
}

interface Found {
  readonly head: SeqNum | undefined;
  readonly gaps: readonly BlockGap[];
  readonly pruned: SeqNum | undefined;
}

const deletion = (key: Uint8Array): Change => [key, undefined];

class LevelBlocks implements BlockStore {
  readonly #db: Database;
  readonly #directory: string;
  readonly #codec: BlockCodec;
  #head: SeqNum | undefined;
  #gaps: readonly BlockGap[];
  #pruned: SeqNum | undefined;
  /** The blocks that wait for the next batch. `#writing` holds the batch in flight. `get` reads from both. */
  #waiting: Map<SeqNum, Uint8Array> = new Map();
  #writing: ReadonlyMap<SeqNum, Uint8Array> = new Map();
  #waitingBytes = 0;
  #writingBytes = 0;
  /** The batch in flight. There is at most one. */
  #batch: Promise<void> | undefined;
  /** A promise chain that serializes changes to the gaps. */
  #gapChange: Promise<void> = Promise.resolve();
  #failed: NarsesError | undefined;
  #closing: Promise<void> | undefined;

  constructor(db: Database, options: BlockStoreOptions, found: Found) {
    this.#db = db;
    this.#directory = options.directory;
    this.#codec = options.codec;
    this.#head = found.head;
    this.#gaps = found.gaps;
    this.#pruned = found.pruned;
  }

  get pruned(): SeqNum | undefined {
    return this.#pruned;
  }

  storedBytes(): number {
    return this.#db.storedBytes();
  }

  get gaps(): readonly BlockGap[] {
    return this.#gaps;
  }

  get head(): SeqNum | undefined {
    return this.#head;
  }

  put(block: Block): void {
    this.#check();
    const { seq } = block.header;
    checkNext(seq, this.#head);
    const value = packBlock(this.#codec, block);
    const bytes = this.#waitingBytes + this.#writingBytes + value.length;
    if (bytes > BLOCKS_WAITING_BYTES_MAX) {
      const message =
        `${bytes} bytes of blocks are waiting to be written to ` +
        `${this.#directory}: pause execution until they are durable`;
      throw new NarsesError("OVERLOADED", message, { path: this.#directory });
    }
    this.#waitingBytes += value.length - (this.#waiting.get(seq)?.length ?? 0);
    this.#waiting.set(seq, value);
    if (this.#head === undefined || seq > this.#head) this.#head = seq;
    // A failure is stored in `#failed`, and the next call throws it.
    if (this.#waitingBytes >= BATCH_BYTES) this.#write().catch(() => undefined);
  }

  async get(seq: SeqNum): Promise<Block | undefined> {
    try {
      return await this.#get(seq);
    } catch (error) {
      throw this.#db.failed("reading blocks", error);
    }
  }

  async #get(seq: SeqNum): Promise<Block | undefined> {
    if (this.#head === undefined || seq > this.#head || inGap(this.#gaps, seq)) return undefined;
    const change = this.#gapChange;
    const gaps = this.#gaps;
    const pruned = this.#pruned;
    const value = this.#waiting.get(seq) ?? this.#writing.get(seq) ?? (await this.#db.getMany([keyOf(seq)]))[0];
    if (value !== undefined) return unpackBlock(this.#codec, seq, value, this.#directory);
    if (seq > 0 && seq <= Math.max(pruned ?? 0, this.#pruned ?? 0)) return undefined;
    // A concurrent `skip` may have removed the block, which is not damage.
    await change;
    if (change !== this.#gapChange || gaps !== this.#gaps) return this.#get(seq);
    throw blockCorrupt(this.#directory, seq, `is missing although the head is ${this.#head}`);
  }

  /** Verifies blocks from `first` on in one read, without decoding them. `get` knows why the run ends where it does. */
  async intactRun(first: SeqNum): Promise<IntactRun> {
    const range = { gte: keyOf(first), lte: keyOf(seqNum(first + RUN_BLOCKS_MAX - 1)) };
    const { value: entries = [] } = (await this.#db.batches(range).next()) as { value?: readonly Entry[] };
    let count = 0;
    let bytes = 0;
    for (const [key, value] of entries) {
      const seq = seqNum(first + count);
      if (!bytesEqual(key, keyOf(seq)) || !isIntact(seq, value)) break;
      count++;
      bytes += value.length;
    }
    return { count, bytes };
  }

  skip(kept: SeqNum, head: SeqNum): Promise<void> {
    return this.#changeGaps(() => this.#skip(kept, head));
  }

  fill(blocks: readonly Block[]): Promise<void> {
    return this.#changeGaps(() => this.#fill(blocks));
  }

  restore(blocks: readonly Block[]): Promise<void> {
    return this.#changeGaps(() => this.#restore(blocks));
  }

  discard(seq: SeqNum): Promise<void> {
    return this.#changeGaps(() => this.#discard(seq));
  }

  prune(last: SeqNum, needed: ReadonlySet<SeqNum>): Promise<void> {
    return this.#changeGaps(() => this.#prune(last, needed));
  }

  async bytesOf(first: SeqNum, last: SeqNum): Promise<number> {
    this.#check();
    return this.#db.bytesBetween(keyOf(first), keyOf(seqNum(last + 1)));
  }

  async #prune(last: SeqNum, needed: ReadonlySet<SeqNum>): Promise<void> {
    this.#check();
    checkPrunable(last, this.#head);
    await this.#drain();
    const before = this.#pruned ?? seqNum(0);
    const pruned = seqNum(Math.max(before, last));
    const gaps = gapsAbove(this.#gaps, pruned);
    try {
      const removed = await this.#keysOf(seqNum(1), keyOf(before));
      for (let seq = before + 1; seq <= pruned; seq++) removed.push(keyOf(seqNum(seq)));
      const changes = removed.filter((key) => !needed.has(seqNum(getU64(key, 0)))).map(deletion);
      this.#pruned = pruned; // Set this first, so that a concurrent read does not mistake a pruned block for damage.
      await this.#db.write([...changes, [GAPS, encodeGaps(gaps)], [PRUNED, keyOf(pruned)]]);
      this.#gaps = gaps;
      // LevelDB frees space only when it compacts a key range, and no future write would trigger that for this range.
      await this.#db.compact({ gte: keyOf(seqNum(1)), lte: keyOf(pruned) });
    } catch (error) {
      this.#failed = this.#db.failed("removing blocks", error);
      throw this.#failed;
    }
  }

  #changeGaps(change: () => Promise<void>): Promise<void> {
    const done = this.#gapChange.then(change);
    this.#gapChange = done.catch(() => undefined); // The caller gets the error, and `#failed` keeps a disk failure.
    return done;
  }

  async #fill(blocks: readonly Block[]): Promise<void> {
    this.#check();
    let gaps = this.#gaps;
    const changes: Change[] = [];
    for (const block of blocks) {
      const { seq } = block.header;
      const without = withoutLast(gaps, seq);
      if (without === undefined) continue;
      gaps = without;
      changes.push([keyOf(seq), packBlock(this.#codec, block)]);
    }
    await this.#commit([...changes, [GAPS, encodeGaps(gaps)]]);
    this.#gaps = gaps;
  }

  async #restore(blocks: readonly Block[]): Promise<void> {
    this.#check();
    let pruned = this.#pruned;
    const changes: Change[] = [];
    for (const block of blocks) {
      const { seq } = block.header;
      if (seq !== pruned) continue;
      pruned = seq > 1 ? seqNum(seq - 1) : undefined;
      changes.push([keyOf(seq), packBlock(this.#codec, block)]);
    }
    await this.#commit([...changes, [PRUNED, pruned === undefined ? undefined : keyOf(pruned)]]);
    this.#pruned = pruned;
  }

  async #discard(seq: SeqNum): Promise<void> {
    this.#check();
    const gaps = gapsAbove(withBelow(this.#gaps, seq), this.#pruned);
    if (!inGap(gaps, seq)) return;
    await this.#commit([deletion(keyOf(seq)), [GAPS, encodeGaps(gaps)]]);
    this.#gaps = gaps;
  }

  async #commit(changes: readonly Change[]): Promise<void> {
    try {
      await this.#db.write(changes);
    } catch (error) {
      this.#failed = this.#db.failed("writing blocks", error);
      throw this.#failed;
    }
  }

  async #skip(kept: SeqNum, head: SeqNum): Promise<void> {
    this.#check();
    await this.#drain();
    const gaps = gapsAbove(withGap(this.#gaps, kept, head), this.#pruned);
    const last = keyOf(this.#head ?? kept);
    try {
      const removed = await this.#keysOf(seqNum(kept + 1), ALL_KEYS.lte);
      await this.#db.write([...removed.map(deletion), [GAPS, encodeGaps(gaps)]]);
      // The removed blocks may be wrong. If they stayed in a table, the loss of this write would bring them back.
      if (removed.length > 0) await this.#db.compact({ gte: keyOf(kept), lte: last });
    } catch (error) {
      this.#failed = this.#db.failed("removing blocks", error);
      throw this.#failed;
    }
    this.#gaps = gaps;
    this.#head = head;
  }

  async sync(): Promise<void> {
    this.#check();
    await this.#drain();
  }

  close(): Promise<void> {
    this.#closing ??= this.#finish();
    return this.#closing;
  }

  async #finish(): Promise<void> {
    await this.#gapChange;
    try {
      if (this.#failed === undefined) await this.#drain();
    } finally {
      await this.#db.close();
    }
  }

  /** Waits for the batch in flight, and then for a batch with the blocks that were stored after it began. */
  async #drain(): Promise<void> {
    await this.#batch;
    await (this.#waiting.size > 0 ? this.#write() : this.#batch);
  }

  #write(): Promise<void> {
    this.#batch ??= this.#writeBatch().finally(() => {
      this.#batch = undefined;
    });
    return this.#batch;
  }

  async #writeBatch(): Promise<void> {
    if (this.#failed !== undefined) throw this.#failed;
    this.#writing = this.#waiting;
    this.#writingBytes = this.#waitingBytes;
    this.#waiting = new Map();
    this.#waitingBytes = 0;
    await this.#commit([...this.#writing].map(([seq, value]) => [keyOf(seq), value]));
    this.#writing = new Map();
    this.#writingBytes = 0;
  }

  async #keysOf(first: SeqNum, lte: Uint8Array): Promise<Uint8Array[]> {
    const keys: Uint8Array[] = [];
    for await (const [key] of this.#db.entries({ gte: keyOf(first), lte, values: false })) keys.push(key);
    return keys;
  }

  #check(): void {
    if (this.#failed !== undefined) throw this.#failed;
    if (this.#closing === undefined) return;
    throw new NarsesError("CLOSED", `block store ${this.#directory} was closed`, { path: this.#directory });
  }
}

/**
 * Opens or creates a block store. For a lost or damaged block, `get` rejects with DATA_CORRUPT and the block's `seq`.
 * @throws NarsesError DATA_CORRUPT, DATA_DIR_LOCKED or DISK_FAILED.
 */
export async function openBlockStore(options: BlockStoreOptions): Promise<BlockStore> {
  const { directory, mustExist = false, openFilesMax: maxOpenFiles = 1_000 } = options;
  const db = await openDatabase(directory, {
    mustExist,
    onDamage: options.onDamage,
    verifyAll: options.scrub,
    bytesPerSecond: CHECKED_BYTES_PER_SECOND,
    settings: { writeBufferSize: WRITE_BUFFER_BYTES, cacheSize: CACHE_BYTES, maxOpenFiles },
  });
  try {
    const record = db.get(GAPS);
    const last = await db.lastKey();
    const gaps = record === undefined ? [] : decodeGaps(record);
    const removed = db.get(PRUNED);
    const pruned = removed === undefined ? undefined : seqNum(getU64(removed, 0));
    const end = gaps.at(-1)?.last;
    const top = last === undefined || last.length !== 8 ? undefined : seqNum(getU64(last, 0));
    const head = top === undefined || (end !== undefined && end > top) ? end : top;
    return new LevelBlocks(db, options, { head, gaps, pruned });
  } catch (error) {
    await db.close();
    throw levelFailed("reading blocks", directory, error);
  }
}
