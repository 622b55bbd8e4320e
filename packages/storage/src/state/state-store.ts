/**
 * The authenticated state store. Keys are spread over 2^bits pages by their hash, and a hash tree over the pages gives
 * the root. Changes since the last checkpoint live in memory, and a checkpoint writes them in one batch. If they grow
 * too large, some are written early (see `undo.ts`). After a crash, the state is that of the last durable checkpoint.
 */
import {
  NarsesError,
  bytesEqual,
  type BlockHeader,
  type Digest,
  type Hasher,
  type SeqNum,
  type StateStore,
} from "@narses/core";
import type { StateAnchor } from "./anchor.ts";
import type { PageBackend, StoredSizes } from "./backend.ts";
import { CheckpointWriter, verifiedPage, type PageWrite, type StateCheckpoint } from "./checkpoint.ts";
import { dropStaged } from "./install.ts";
import { KeyList } from "./list-keys.ts";
import { MemoryBackend } from "./memory-backend.ts";
import { encodeMeta } from "./meta.ts";
import { STATE_VALUE_BYTES_MAX } from "./page.ts";
import { PageCache } from "./page-cache.ts";
import type { EntryOffset } from "./pages.ts";
import { makeProof, type StateProof } from "./proof.ts";
import { readState, type Opened } from "./read-state.ts";
import { openStaging, type StateStaging } from "./staging.ts";
import { checkWellFormed, StateKey } from "./state-key.ts";
import { FAN_OUT_BITS, leafHash, type HashTree } from "./tree.ts";
import type { StateOptions } from "./options.ts";

/**
 * The approximate size of the unchanged pages that are kept in memory. Beyond it, pages that were not used recently are
 * evicted, and are read again when needed.
 */
export const CACHE_BYTES_DEFAULT: number = 64 << 20;
/** The smallest cache that a replica or a mirror accepts. It catches a size that was given in megabytes. */
export const CACHE_BYTES_MIN: number = 1 << 20;
/**
 * Changed pages are written early once they take this share of a cache that is full. In a cache with room, an early
 * write would free no memory, and the pages would only be hashed and written more often.
 */
const CHANGED_SHARE = 1 / 4;
/** The most keys that one call of `keys` returns. */
export const KEYS_LIMIT_MAX = 65_536;
/** A checkpoint copies its pages into shared buffers of this size. */
const COPIES_BYTES = 1 << 20;

export interface AuthenticatedState extends StateStore {
  readonly bucketBits: number;
  /** True if no checkpoint was ever made. `durableSeq` is then 0, but not even genesis is durable. */
  readonly fresh: boolean;
  /** The last two durable checkpoints, oldest first. */
  readonly checkpoints: readonly StateCheckpoint[];
  /** Returns the space that the state takes, or undefined if it has no disk. */
  sizes?(): StoredSizes | undefined;
  /** Returns a proof of the value or the absence of `key` under `root()`. */
  prove(key: string): StateProof;
  /**
   * The block header that the durable state was fetched with. It is undefined once the replica makes its own
   * checkpoint.
   */
  readonly anchor: StateAnchor | undefined;
  /**
   * Opens the staging area for a state that will replace this one. No checkpoint may begin until that state is
   * installed.
   */
  stage(): Promise<StateStaging>;
  /** Deletes the pages that an abandoned transfer staged. No staging may be in progress. */
  unstage(): Promise<void>;
}

interface Undo {
  readonly key: string;
  readonly value: Uint8Array | undefined;
}

class State implements AuthenticatedState {
  readonly bucketBits: number;
  readonly #hasher: Hasher;
  readonly #backend: PageBackend;
  readonly #cacheBytes: number;
  #tree: HashTree;
  #cache: PageCache;
  readonly #writer: CheckpointWriter;
  /** The key of the last {@link #find}. `#bucket` is its bucket. */
  readonly #key = new StateKey();
  #bucket = 0;
  /**
   * The buckets in which keys were last found, indexed by the keys' cheap hash. A hit saves a SHA-256. A wrong hint is
   * harmless: it is used only if the page holds the key, and no key is ever in a page other than its own.
   */
  readonly #hints: Int32Array;
  #undo: Undo[] | undefined;
  #root: Digest;
  #durableSeq: SeqNum;
  #fresh: boolean;
  /** The slot of the newest checkpoint that has begun, or −1 before the first. */
  #frozenSeq: number;
  #anchor: StateAnchor | undefined;
  /** The tree of the newest checkpoint that has begun. */
  #frozenTree: HashTree;
  /** The tree of the durable state, shared with the newest readable checkpoint. */
  #durableTree: HashTree;
  /** The buckets that were written early since the newest checkpoint began. */
  #early = new Set<number>();
  /** The bytes by which the state has grown since the last write began. */
  #growth = 0;
  /** True while a fetched state is replacing this one. */
  #switching = false;
  #closed = false;

  constructor(options: StateOptions, backend: PageBackend, opened: Opened) {
    this.#hasher = options.hasher;
    this.#backend = backend;
    this.#tree = opened.tree;
    this.bucketBits = opened.tree.bits;
    this.#cacheBytes = options.cacheBytes ?? CACHE_BYTES_DEFAULT;
    this.#cache = new PageCache(2 ** this.bucketBits, this.#cacheBytes);
    this.#hints = new Int32Array(2 ** this.bucketBits);
    this.#writer = new CheckpointWriter(options.hasher, backend);
    this.#root = opened.root;
    this.#durableSeq = opened.durableSeq;
    this.#fresh = opened.fresh;
    this.#frozenSeq = opened.fresh ? -1 : opened.durableSeq;
    this.#anchor = opened.anchor;
    this.#durableTree = opened.tree.copy();
    this.#frozenTree = this.#durableTree;
    if (!opened.fresh) this.#writer.keep({ seq: opened.durableSeq, root: opened.root, tree: this.#durableTree });
  }

  get anchor(): StateAnchor | undefined {
    return this.#anchor;
  }

  get durableSeq(): SeqNum {
    return this.#durableSeq;
  }

  get fresh(): boolean {
    return this.#fresh;
  }

  sizes(): StoredSizes | undefined {
    return this.#backend.sizes?.();
  }

  get checkpoints(): readonly StateCheckpoint[] {
    return this.#writer.kept;
  }

  /**
   * Returns a copy of the value. The copy may share a larger buffer, so a caller that keeps it should copy it again.
   */
  get(key: string): Uint8Array | undefined {
    const position = this.#find(key);
    return this.#cache.pages.value(this.#bucket, position);
  }

  put(key: string, value: Uint8Array): void {
    if (value.length > STATE_VALUE_BYTES_MAX) {
      throw new RangeError(`a state value has at most ${STATE_VALUE_BYTES_MAX} bytes, got ${value.length}`);
    }
    this.#set(key, value);
  }

  delete(key: string): void {
    this.#set(key, undefined);
  }

  begin(): void {
    this.#checkNoTransaction("begin");
    this.#undo = [];
  }

  commit(): void {
    this.#takeUndo("commit");
  }

  rollback(): void {
    const undo = this.#takeUndo("rollback");
    for (const { key, value } of undo.reverse()) this.#set(key, value);
  }

  root(): Digest {
    this.#checkNoTransaction("root");
    const changed = this.#cache.takeUnhashed();
    if (changed.length === 0) return this.#root;
    for (const bucket of changed)
      this.#tree.setLeaf(bucket, leafHash(this.#hasher, this.#cache.pages.encoding(bucket)));
    this.#root = this.#tree.root();
    return this.#root;
  }

  async checkpoint(seq: SeqNum, after?: Promise<void>): Promise<Digest> {
    if (seq <= this.#frozenSeq)
      throw new RangeError(`checkpoint ${seq} must be above the last one, ${this.#frozenSeq}`);
    this.#writer.check();
    const root = this.root();
    const tree = this.#tree.copy();
    const changes = this.#takeChanges();
    const leaves = new Map<number, Uint8Array>();
    for (const bucket of [...changes.pages.keys(), ...this.#early]) {
      const parent = bucket >>> FAN_OUT_BITS;
      if (!leaves.has(parent)) leaves.set(parent, tree.children(1, parent));
    }
    const write = {
      records: new Map([["meta" as const, encodeMeta({ bits: this.bucketBits, seq, root })]]),
      ...changes,
      leaves,
      undo: new Map([...this.#early].map((bucket) => [bucket, undefined])),
    };
    this.#early = new Set();
    this.#frozenSeq = seq;
    this.#frozenTree = tree;
    await this.#writer.write(write, { seq, root, tree }, after);
    this.#durableSeq = seq;
    this.#durableTree = tree;
    this.#anchor = undefined;
    this.#fresh = false;
    return root;
  }

  writeEarly(): Promise<void> | undefined {
    if (this.#backend.undoPages === undefined || this.#switching) return undefined;
    if (!this.#cache.isFull || this.#cache.dirtyBytes <= CHANGED_SHARE * this.#cacheBytes) return undefined;
    if (this.#writer.isBusy) return this.#writer.idle();
    this.root();
    const changes = this.#takeChanges();
    const durable = this.#frozenTree; // No write is in flight, so the newest checkpoint is durable.
    const undo = new Map<number, () => Uint8Array>();
    for (const bucket of changes.pages.keys()) {
      if (!this.#early.has(bucket)) undo.set(bucket, () => this.#read(bucket, durable));
      this.#early.add(bucket);
    }
    this.#writer.write({ ...changes, undo }).catch(() => undefined); // The writer reports this to its next caller.
    return undefined;
  }

  async keys(prefix: string, limit: number): Promise<readonly string[]> {
    if (!Number.isSafeInteger(limit) || limit < 1 || limit > KEYS_LIMIT_MAX) {
      throw new RangeError(`limit must be an integer from 1 to ${KEYS_LIMIT_MAX}, got ${limit}`);
    }
    checkWellFormed(prefix);
    if (this.#closed)
      throw new NarsesError("CLOSED", `state ${this.#backend.name} was closed`, { path: this.#backend.name });
    this.#checkInPlace();
    const list = new KeyList(prefix, limit);
    // Pages newer than the durable checkpoint are read now, and the others from that checkpoint. Together they are the
    // state as of this call.
    const newer = new Set([...this.#cache.dirty, ...this.#early, ...this.#writer.buckets()]);
    for (const bucket of newer) {
      this.#hold(bucket);
      list.add(bucket, this.#cache.pages.encoding(bucket));
    }
    const durable = this.#writer.kept.at(-1);
    if (durable === undefined) return list.sorted();
    const release = durable.hold();
    try {
      const { nodes } = durable;
      for (let bucket = nodes.nextPage(0); bucket < 2 ** nodes.bits; bucket = nodes.nextPage(bucket + 1)) {
        if (!newer.has(bucket)) list.add(bucket, await durable.page(bucket));
      }
    } finally {
      await release();
    }
    return list.sorted();
  }

  prove(key: string): StateProof {
    this.root();
    this.#find(key);
    return makeProof(this.#tree, this.#bucket, this.#cache.pages.encoding(this.#bucket).slice());
  }

  async stage(): Promise<StateStaging> {
    await this.#writer.idle();
    return openStaging({
      hasher: this.#hasher,
      backend: this.#backend,
      live: this.#durableTree,
      onSwitch: () => {
        this.#switching = true;
        return this.#writer.idle();
      },
      onInstalled: (tree, header, blocksKept) => this.#switchTo(tree, { header, blocksKept }),
    });
  }

  async unstage(): Promise<void> {
    const buckets: number[] = [];
    for await (const [bucket] of this.#backend.staged()) buckets.push(bucket);
    await dropStaged(this.#backend, buckets);
  }

  async #switchTo(tree: HashTree, anchor: StateAnchor): Promise<void> {
    const { seq, stateRoot }: BlockHeader = anchor.header;
    await this.#writer.drop();
    this.#tree = tree;
    this.#durableTree = tree.copy();
    this.#frozenTree = this.#durableTree;
    this.#cache = new PageCache(2 ** this.bucketBits, this.#cacheBytes);
    this.#undo = undefined;
    this.#early = new Set();
    this.#growth = 0;
    this.#root = stateRoot;
    this.#durableSeq = seq;
    this.#frozenSeq = seq;
    this.#fresh = false;
    this.#anchor = anchor;
    this.#writer.keep({ seq, root: stateRoot, tree: this.#durableTree });
    this.#switching = false;
  }

  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    await this.#writer.close();
    await this.#backend.close();
  }

  /** Returns the offset at which the key is, or belongs, in its page. It loads that page and sets `#bucket`. */
  #find(text: string): EntryOffset {
    this.#checkInPlace();
    const key = this.#key.set(text);
    const { pages } = this.#cache;
    const hint = key.mix >>> (32 - this.bucketBits);
    this.#bucket = this.#hints[hint] ?? 0;
    const hinted = pages.find(this.#bucket, key);
    if (hinted > 0 && this.#cache.use(this.#bucket)) return hinted;
    this.#bucket = key.bucket(this.#hasher, this.bucketBits);
    this.#hold(this.#bucket);
    const position = pages.find(this.#bucket, key);
    if (position > 0) this.#hints[hint] = this.#bucket;
    return position;
  }

  /**
   * Loads a page if necessary. A page that is not in memory is unchanged since it was hashed, so it must match its
   * leaf.
   */
  #hold(bucket: number): void {
    if (this.#cache.use(bucket)) return;
    if (!this.#tree.hasPage(bucket)) return this.#cache.add(bucket);
    this.#cache.add(bucket, this.#read(bucket, this.#tree, this.#writer.page(bucket)));
  }

  /** Returns the page that `tree` has in a bucket. `unwritten` is its content, if the backend may not have it yet. */
  #read(bucket: number, tree: HashTree, unwritten?: Uint8Array): Uint8Array {
    if (!tree.hasPage(bucket)) return new Uint8Array(0);
    const found = unwritten ?? this.#backend.page(bucket);
    return verifiedPage({ hasher: this.#hasher, backend: this.#backend }, bucket, tree.node(0, bucket), found);
  }

  #set(key: string, value: Uint8Array | undefined): void {
    const position = this.#find(key);
    const { pages } = this.#cache;
    const before = pages.value(this.#bucket, position);
    if (before === value || (before !== undefined && value !== undefined && bytesEqual(before, value))) return;
    const length = pages.length(this.#bucket);
    pages.set(this.#bucket, position, this.#key, value);
    this.#growth += pages.length(this.#bucket) - length;
    this.#undo?.push({ key, value: before });
    this.#cache.changed(this.#bucket);
  }

  /** Returns what the next write must store, and lets the cache evict those pages. The root must be up to date. */
  #takeChanges(): PageWrite {
    const changes = { pages: this.#changedPages(), growth: this.#growth };
    this.#growth = 0;
    this.#cache.freeze();
    return changes;
  }

  /**
   * Returns copies of the pages that may differ from the stored ones. A dirty page may be unchanged, because most
   * kept replies are acknowledged and deleted before they are ever written.
   */
  #changedPages(): Map<number, Uint8Array> {
    const { pages, dirty } = this.#cache;
    const buckets = dirty.filter(
      (bucket) => this.#early.has(bucket) || !bytesEqual(this.#tree.node(0, bucket), this.#frozenTree.node(0, bucket)),
    );
    let left = buckets.reduce((sum, bucket) => sum + pages.encoding(bucket).length, 0);
    let spare = new Uint8Array(0);
    const changed = new Map<number, Uint8Array>();
    for (const bucket of buckets) {
      const page = pages.encoding(bucket);
      if (page.length > spare.length) spare = new Uint8Array(Math.max(page.length, Math.min(left, COPIES_BYTES)));
      spare.set(page);
      changed.set(bucket, spare.subarray(0, page.length));
      spare = spare.subarray(page.length);
      left -= page.length;
    }
    return changed;
  }

  #checkInPlace(): void {
    if (this.#switching) throw new NarsesError("UNAVAILABLE", "another state is being put in place: ask again later");
  }

  #checkNoTransaction(what: string): void {
    if (this.#undo !== undefined) throw new TypeError(`${what}: a transaction is open, commit or roll it back first`);
  }

  #takeUndo(what: string): Undo[] {
    const undo = this.#undo;
    if (undo === undefined) throw new TypeError(`${what}: no transaction is open`);
    this.#undo = undefined;
    return undo;
  }
}

/**
 * Opens or creates the state on any page backend.
 * @throws NarsesError DATA_CORRUPT, DATA_VERSION, or CONFIG_INVALID if `bucketBits` differs from the stored state.
 */
export async function openStateOver(options: StateOptions, backend: PageBackend): Promise<AuthenticatedState> {
  try {
    return new State(options, backend, await readState(options, backend));
  } catch (error) {
    await backend.close();
    throw error;
  }
}

export interface MemoryState extends AuthenticatedState {
  /** Returns the state as a restart after a crash would find it, which is that of the last durable checkpoint. */
  reopen(): Promise<MemoryState>;
}

/** Creates a state store on an in-memory backend. */
export async function memoryStateStore(options: StateOptions): Promise<MemoryState> {
  return reopenable(options, new MemoryBackend());
}

async function reopenable(options: StateOptions, backend: MemoryBackend): Promise<MemoryState> {
  return Object.assign(await openStateOver(options, backend), { reopen: () => reopenable(options, backend.fork()) });
}
