/**
 * The state and block stores of one process. They keep their data in memory and simulate a database's latency. A write
 * that is in progress when the process dies is applied completely or not at all, like a synced LevelDB batch.
 */
import { bytesEqual, NarsesError, type Block, type BlockGap, type BlockStore, type SeqNum } from "@narses/core";
import {
  compareIds,
  MemoryFileSystem,
  openPageLog,
  type BackendSnapshot,
  type MemoryBackend,
  type MemoryBlockStore,
  type PageBackend,
  type PageId,
  type StateWrite,
} from "@narses/storage/portable";
import type { Codec } from "@narses/wire";
import type { Random } from "../base/random.ts";
import type { ReplicaDisk } from "./replica-disk.ts";

/** The timing and failures of the simulated database. */
export interface Latency {
  /** Calls `done` in the process after a delay, unless the process has died. */
  later(us: number, done: () => void): void;
  readUs(): number;
  writeUs(): number;
  readonly alive: () => boolean;
  /** Returns the error with which a write fails, or undefined if it succeeds. */
  readonly failure: () => NarsesError | undefined;
}

/** Returns a copy with one bit flipped. The reader must detect the damage. */
function rotted(bytes: Uint8Array): Uint8Array {
  const copy = bytes.slice();
  if (copy.length > 0) copy[copy.length >> 1] = (copy[copy.length >> 1] ?? 0) ^ 1;
  return copy;
}

export class ProcessBackend implements PageBackend<PageId> {
  readonly name = "state";
  private readonly inner: MemoryBackend<PageId>;
  private readonly disk: Pick<ReplicaDisk, "rottenPages" | "misreadPages" | "health" | "pageFiles">;
  private readonly latency: Latency;
  private readonly onSubpage: () => void;
  private readonly underWay: StateWrite<PageId>[] = [];

  constructor(
    disk: Pick<ReplicaDisk, "state" | "rottenPages" | "misreadPages" | "health" | "pageFiles">,
    latency: Latency,
    onSubpage: () => void,
  ) {
    this.onSubpage = onSubpage;
    this.inner = disk.state;
    this.disk = disk;
    this.latency = latency;
  }

  page(id: PageId): Uint8Array | undefined {
    return this.read(id, this.inner.page(id));
  }

  /** Returns the bytes that a read of the page really yields, given the disk's damage. */
  private read(id: PageId, bytes: Uint8Array | undefined): Uint8Array | undefined {
    if (bytes === undefined) return undefined;
    const { misreadPages, rottenPages, health } = this.disk;
    const other = misreadPages.get(id);
    if (other !== undefined && !bytesEqual(other, bytes)) {
      health.met.misread++;
      return other;
    }
    return rottenPages.has(id) ? rotted(bytes) : bytes;
  }

  record: PageBackend<PageId>["record"] = (kind) => this.inner.record(kind);
  leaves: PageBackend<PageId>["leaves"] = () => this.inner.leaves();
  staged: PageBackend<PageId>["staged"] = () => this.inner.staged();

  write(write: StateWrite<PageId>): Promise<void> {
    this.underWay.push(write);
    return new Promise((resolve, reject) => {
      this.latency.later(this.latency.writeUs(), () => {
        this.underWay.shift();
        const failure = this.latency.failure();
        if (failure !== undefined) return reject(failure);
        const ids = [...(write.pages?.keys() ?? [])];
        for (const id of ids) this.disk.rottenPages.delete(id);
        if (ids.some((id) => typeof id === "string")) this.onSubpage();
        resolve(this.inner.write(write));
      });
    });
  }

  snapshot(): BackendSnapshot<PageId> {
    const snapshot = this.inner.snapshot();
    const { latency } = this;
    return {
      page: (id) =>
        new Promise((resolve, reject) => {
          latency.later(
            latency.readUs(),
            () => void snapshot.page(id).then((bytes) => resolve(this.read(id, bytes)), reject),
          );
        }),
      close: () => snapshot.close(),
    };
  }

  /** Returns the backend of the state store. */
  async withPageLog(): Promise<PageBackend<PageId>> {
    if (!this.latency.alive()) return this;
    // Each instance gets its own copy, so the unfinished work of an earlier one cannot reach the disk.
    const files = new MemoryFileSystem({}, this.disk.pageFiles?.contents());
    this.disk.pageFiles = files;
    const sizes = { inlineBytes: 32, fileBytes: 512, stepBytes: 256 };
    return openPageLog(this, {
      files,
      directory: "/state",
      openFilesMax: 2,
      sizes,
      takesSpills: false,
      yieldToEventLoop: () => Promise.resolve(),
    });
  }

  async *pagesFrom(first: PageId): AsyncGenerator<readonly [PageId, Uint8Array][]> {
    for (const id of this.inner.ids().filter((each) => compareIds(each, first) >= 0)) {
      const value = this.inner.page(id);
      if (value !== undefined) yield [[id, value]];
    }
  }

  /** Handles the death of the process. A random prefix of the pending writes takes effect. */
  abandon(random: Random): void {
    for (const write of this.underWay.splice(0)) {
      if (random.chance(0.5)) return;
      void this.inner.write(write);
    }
  }

  close(): Promise<void> {
    return Promise.resolve();
  }
}

export class ProcessBlocks implements BlockStore {
  private readonly inner: MemoryBlockStore;
  private readonly rotten: ReadonlySet<number>;
  private readonly codec: Pick<Codec, "encodeBlock" | "decodeBlock">;
  private readonly latency: Latency;
  private readonly onRemoval: ((first: number, last: number) => void) | undefined;

  constructor(
    disk: Pick<ReplicaDisk, "blocks" | "rottenBlocks">,
    codec: Pick<Codec, "encodeBlock" | "decodeBlock">,
    latency: Latency,
    onRemoval?: (first: number, last: number) => void,
  ) {
    this.onRemoval = onRemoval;
    this.inner = disk.blocks;
    this.rotten = disk.rottenBlocks;
    this.codec = codec;
    this.latency = latency;
  }

  get head(): SeqNum | undefined {
    return this.inner.head;
  }

  get gaps(): readonly BlockGap[] {
    return this.inner.gaps;
  }

  put(block: Block): void {
    if (this.latency.alive()) this.inner.put(block);
  }

  get(seq: SeqNum): Promise<Block | undefined> {
    return this.delayed(this.latency.readUs(), async () => {
      const block = await this.inner.get(seq);
      if (this.rotten.has(seq)) throw new NarsesError("DATA_CORRUPT", `block ${seq} does not validate`, { seq });
      return block === undefined ? undefined : this.codec.decodeBlock(this.codec.encodeBlock(block));
    });
  }

  skip(kept: SeqNum, head: SeqNum): Promise<void> {
    // The blocks from `head` on are fetched or executed again.
    this.onRemoval?.(kept + 1, head - 1);
    return this.written(() => this.inner.skip(kept, head));
  }

  fill(blocks: readonly Block[]): Promise<void> {
    return this.written(() => this.inner.fill(blocks));
  }

  restore(blocks: readonly Block[]): Promise<void> {
    return this.written(async () => this.inner.restore?.(blocks));
  }

  discard(seq: SeqNum): Promise<void> {
    this.onRemoval?.(seq, seq);
    return this.written(async () => this.inner.discard?.(seq));
  }

  get pruned(): SeqNum | undefined {
    return this.inner.pruned;
  }

  prune(last: SeqNum, needed: ReadonlySet<SeqNum>): Promise<void> {
    this.onRemoval?.(1, last);
    return this.written(() => this.inner.prune(last, needed));
  }

  sync(): Promise<void> {
    return this.written(() => this.inner.sync());
  }

  close(): Promise<void> {
    return this.sync();
  }

  private written(work: () => Promise<void>): Promise<void> {
    return this.delayed(this.latency.writeUs(), () => {
      const failure = this.latency.failure();
      return failure === undefined ? work() : Promise.reject(failure);
    });
  }

  private delayed<T>(us: number, work: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.latency.later(us, () => void work().then(resolve, reject));
    });
  }
}
