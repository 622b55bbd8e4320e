/**
 * Writes state checkpoints in the background, one at a time, while execution continues. The last two stay readable, so
 * a replica that is serving a state transfer can keep serving it across the next checkpoint.
 */
import { NarsesError, bytesEqual, type Digest, type Hasher, type SeqNum } from "@narses/core";
import { FETCH_STATE, dataCorrupt } from "../errors.ts";
import type { BackendSnapshot, PageBackend, StateWrite } from "./backend.ts";
import { makeProof, type StateProof } from "./proof.ts";
import { bucketOf } from "./state-key.ts";
import { leafHash, type HashTree, type PageTree } from "./tree.ts";

export const CHECKPOINTS_KEPT = 2;
/**
 * The most checkpoints that are frozen but not yet durable. Beyond it the disk is too slow, and the store throws
 * OVERLOADED.
 */
export const CHECKPOINTS_IN_FLIGHT_MAX = 8;

/** The durable state as of one slot. State transfer reads its nodes and pages, and verified reads use its proofs. */
export interface StateCheckpoint {
  readonly seq: SeqNum;
  readonly root: Digest;
  readonly nodes: PageTree;
  /**
   * Returns the encoded page of a bucket, verified against its leaf hash. An empty page has no bytes.
   * @throws NarsesError CLOSED once two newer checkpoints exist and this one is not held, or DATA_CORRUPT.
   */
  page(bucket: number): Promise<Uint8Array>;
  prove(key: string): Promise<StateProof>;
  /**
   * Keeps the pages readable across later checkpoints, until the returned function is called or the store closes.
   * Meanwhile the disk keeps the old versions of changed pages.
   * @throws NarsesError CLOSED if the checkpoint is no longer kept.
   */
  hold(): () => Promise<void>;
}

export interface FrozenState {
  readonly seq: SeqNum;
  readonly root: Digest;
  readonly tree: HashTree;
}

export type PageWrite = StateWrite & Required<Pick<StateWrite, "pages">>;

/**
 * Returns the page that has the hash `leaf`. That is `found`, unless the backend has returned an outdated version.
 * @throws NarsesError DATA_CORRUPT if no stored version matches. The backend is notified of it first.
 */
export function verifiedPage(
  { hasher, backend }: { readonly hasher: Hasher; readonly backend: PageBackend },
  bucket: number,
  leaf: Uint8Array,
  found: Uint8Array = new Uint8Array(0),
): Uint8Array {
  const matches = (page: Uint8Array): boolean => bytesEqual(leafHash(hasher, page), leaf);
  if (matches(found)) return found;
  for (const version of backend.versions?.(bucket) ?? []) if (matches(version)) return version;
  const { name: path } = backend;
  const error = dataCorrupt(`page ${bucket} of state ${path} does not match its hash`, FETCH_STATE, { path, bucket });
  backend.damaged?.(error);
  throw error;
}

class KeptCheckpoint implements StateCheckpoint {
  readonly seq: SeqNum;
  readonly root: Digest;
  readonly nodes: HashTree;
  readonly #hasher: Hasher;
  readonly #backend: PageBackend;
  #snapshot: BackendSnapshot | undefined;
  #holders = 0;
  #dropped = false;

  constructor(frozen: FrozenState, hasher: Hasher, backend: PageBackend) {
    this.seq = frozen.seq;
    this.root = frozen.root;
    this.nodes = frozen.tree;
    this.#hasher = hasher;
    this.#backend = backend;
    this.#snapshot = backend.snapshot();
  }

  async page(bucket: number): Promise<Uint8Array> {
    const leaf = this.nodes.node(0, bucket);
    const found = await this.#open().page(bucket);
    return verifiedPage({ hasher: this.#hasher, backend: this.#backend }, bucket, leaf, found);
  }

  async prove(key: string): Promise<StateProof> {
    const bucket = bucketOf(this.#hasher, key, this.nodes.bits);
    return makeProof(this.nodes, bucket, await this.page(bucket));
  }

  hold(): () => Promise<void> {
    this.#open();
    this.#holders++;
    let held = true;
    return async () => {
      if (!held) return;
      held = false;
      this.#holders--;
      if (this.#dropped) await this.drop();
    };
  }

  #open(): BackendSnapshot {
    if (this.#snapshot !== undefined) return this.#snapshot;
    throw new NarsesError("CLOSED", `checkpoint ${this.seq} is no longer kept: ask for a newer one`, { seq: this.seq });
  }

  /** Releases the backend's snapshot, either now or when the last holder lets go. */
  async drop(): Promise<void> {
    this.#dropped = true;
    if (this.#holders > 0) return;
    const snapshot = this.#snapshot;
    this.#snapshot = undefined;
    await snapshot?.close();
  }
}

/** Writes frozen states in order and keeps the last ones readable. */
export class CheckpointWriter {
  readonly #hasher: Hasher;
  readonly #backend: PageBackend;
  /** The writes that are not yet durable, oldest first. */
  #queue: PageWrite[] = [];
  #kept: KeptCheckpoint[] = [];
  #last: Promise<void> = Promise.resolve();
  #failed: unknown;

  constructor(hasher: Hasher, backend: PageBackend) {
    this.#hasher = hasher;
    this.#backend = backend;
  }

  /** The readable checkpoints, oldest first. */
  get kept(): readonly StateCheckpoint[] {
    return this.#kept;
  }

  /**
   * Checks that another checkpoint may begin.
   * @throws NarsesError OVERLOADED if too many are in flight, or the error of an earlier checkpoint that failed.
   */
  check(): void {
    if (this.#failed !== undefined) throw this.#failed;
    if (this.#queue.length >= CHECKPOINTS_IN_FLIGHT_MAX) {
      const { name } = this.#backend;
      const message = `${this.#queue.length} checkpoints of ${name} wait for the disk: execute no further until one is durable`;
      throw new NarsesError("OVERLOADED", message, { path: name });
    }
  }

  /** Returns the newest version of a page among the writes in flight, which the backend may not have yet. */
  page(bucket: number): Uint8Array | undefined {
    return this.#queue.findLast(({ pages }) => pages.has(bucket))?.pages.get(bucket);
  }

  /** Returns the buckets of all pages in the writes in flight. */
  buckets(): readonly number[] {
    return this.#queue.flatMap(({ pages }) => [...pages.keys()]);
  }

  /** Makes the backend's current state readable as a checkpoint. */
  keep(frozen: FrozenState): void {
    this.#kept.push(new KeptCheckpoint(frozen, this.#hasher, this.#backend));
  }

  /** True while a write is in flight. */
  get isBusy(): boolean {
    return this.#queue.length > 0;
  }

  /**
   * Writes once `after` has resolved. Resolves when this write and all earlier ones are durable. `frozen` is the
   * checkpoint that the write completes, if any.
   */
  write(write: PageWrite, frozen?: FrozenState, after?: Promise<void>): Promise<void> {
    this.#queue.push(write);
    const done = Promise.all([this.#last, after]).then(() => this.#writeOne(write, frozen));
    this.#last = done.catch((error: unknown) => {
      this.#failed ??= error;
    });
    return done;
  }

  async #writeOne(write: PageWrite, frozen: FrozenState | undefined): Promise<void> {
    if (this.#failed !== undefined) throw this.#failed;
    await this.#backend.write(write);
    this.#queue.shift();
    if (frozen === undefined) return;
    this.keep(frozen);
    while (this.#kept.length > CHECKPOINTS_KEPT) await this.#kept.shift()?.drop();
  }

  /**
   * Resolves when no write is in flight.
   * @throws the error of a write that failed.
   */
  async idle(): Promise<void> {
    await this.#last;
    if (this.#failed !== undefined) throw this.#failed;
  }

  /** Releases every checkpoint, for example because the state has been replaced. No write may be in flight. */
  async drop(): Promise<void> {
    const kept = this.#kept;
    this.#kept = [];
    for (const checkpoint of kept) await checkpoint.drop();
  }

  /** Waits for the writes in flight, and then releases the snapshots. */
  async close(): Promise<void> {
    await this.#last;
    await this.drop();
  }
}
