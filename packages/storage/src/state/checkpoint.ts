/**
 * Writes state checkpoints in the background, one at a time, while execution continues. The last two stay readable, so
 * a replica that is serving a state transfer can keep serving it across the next checkpoint.
 */
import { bytesEqual, NarsesError, PAGE_SPLIT_BYTES_MAX, type Digest, type Hasher, type SeqNum } from "@narses/core";
import { isZero } from "../bytes.ts";
import { FETCH_STATE, dataCorrupt } from "../errors.ts";
import { bucketOfId, isValueName, valueName, type PageId, type Reference, type SubpageName } from "../split/names.ts";
import { NO_PAGE } from "../split/plain-page.ts";
import { referencesIn, stepTowards } from "../split/references.ts";
import type { LiveSubpages } from "../split/subpage-search.ts";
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
/** A checkpoint remembers this many pages on the ways to subpages, because neighbours are read one after another. */
const WAYPOINTS_KEPT = 64;
/** The rule to split does not hold for a larger page, so it has no subpages and is remembered as empty. */
const WAYPOINT_BYTES_MAX = 2 * PAGE_SPLIT_BYTES_MAX;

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
  /** Like `page`, for a subpage of a page that was split. It has no bytes if the state has none of this name. */
  subpage?(name: string): Promise<Uint8Array>;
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

export type PageWrite = StateWrite<PageId> & Required<Pick<StateWrite<PageId>, "pages">>;

/**
 * Returns the page `found` if it has the hash `leaf`.
 * @throws NarsesError DATA_CORRUPT if it has another hash. The backend is notified of it first.
 */
export function verifiedPage(
  { hasher, backend }: { readonly hasher: Hasher; readonly backend: PageBackend<PageId> },
  id: PageId,
  leaf: Uint8Array,
  found: Uint8Array = new Uint8Array(0),
): Uint8Array {
  if (bytesEqual(leafHash(hasher, found), leaf)) return found;
  const { name: path } = backend;
  const bucket = bucketOfId(id);
  const error = dataCorrupt(`page ${id} of state ${path} does not match its hash`, FETCH_STATE, { path, bucket });
  backend.damaged?.(error);
  throw error;
}

export class KeptCheckpoint implements StateCheckpoint, LiveSubpages {
  readonly seq: SeqNum;
  readonly root: Digest;
  readonly nodes: HashTree;
  readonly #hasher: Hasher;
  readonly #backend: PageBackend<PageId>;
  #snapshot: BackendSnapshot<PageId> | undefined;
  readonly #waypoints = new Map<PageId, Uint8Array>();
  #holders = 0;
  #dropped = false;

  constructor(frozen: FrozenState, hasher: Hasher, backend: PageBackend<PageId>) {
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

  async subpage(name: SubpageName): Promise<Uint8Array> {
    const hash = await this.hashOf(name);
    return hash === undefined ? NO_PAGE : this.#read(name, hash);
  }

  /** The hash comes from the verified pages above, so whoever names a subpage cannot make it look damaged. */
  async hashOf(name: SubpageName): Promise<Uint8Array | undefined> {
    let id: PageId = bucketOfId(name);
    if (id >= 2 ** this.nodes.bits || !this.nodes.hasPage(id)) return undefined;
    let hash = this.nodes.node(0, id);
    while (id !== name) {
      const next = stepTowards(this.#hasher, id, await this.#waypoint(id, hash), name);
      if (next === undefined) return undefined;
      ({ name: id, hash } = next);
    }
    return hash;
  }

  async referencesOf(id: PageId): Promise<readonly Reference[]> {
    if (isValueName(id)) return [];
    const hash = typeof id === "number" ? this.nodes.node(0, id) : await this.hashOf(id);
    return hash === undefined || isZero(hash) ? [] : referencesIn(this.#hasher, id, await this.#waypoint(id, hash));
  }

  async prove(key: string): Promise<StateProof> {
    const bucket = bucketOf(this.#hasher, key, this.nodes.bits);
    const target = valueName(bucket, this.#hasher.sha256(new TextEncoder().encode(key)));
    const page = await this.page(bucket);
    const subpages: Uint8Array[] = [];
    for (let next = stepTowards(this.#hasher, bucket, page, target); next !== undefined;) {
      const subpage = await this.#read(next.name, next.hash);
      subpages.push(subpage);
      next = stepTowards(this.#hasher, next.name, subpage, target);
    }
    return makeProof(this.nodes, bucket, page, ...subpages);
  }

  async #read(id: PageId, hash: Uint8Array): Promise<Uint8Array> {
    return verifiedPage({ hasher: this.#hasher, backend: this.#backend }, id, hash, await this.#open().page(id));
  }

  async #waypoint(id: PageId, hash: Uint8Array): Promise<Uint8Array> {
    const page = this.#waypoints.get(id) ?? (await this.#read(id, hash));
    if (this.#waypoints.size >= WAYPOINTS_KEPT) this.#waypoints.clear();
    this.#waypoints.set(id, page.length <= WAYPOINT_BYTES_MAX ? page : NO_PAGE);
    return page;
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

  #open(): BackendSnapshot<PageId> {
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
  readonly #backend: PageBackend<PageId>;
  /** The writes that are not yet durable, oldest first. */
  #queue: PageWrite[] = [];
  #kept: KeptCheckpoint[] = [];
  #last: Promise<void> = Promise.resolve();
  #failed: unknown;

  constructor(hasher: Hasher, backend: PageBackend<PageId>) {
    this.#hasher = hasher;
    this.#backend = backend;
  }

  /** The readable checkpoints, oldest first. */
  get kept(): readonly KeptCheckpoint[] {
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
  page(id: PageId): Uint8Array | undefined {
    return this.#queue.findLast(({ pages }) => pages.has(id))?.pages.get(id);
  }

  /** Returns the ids of all pages in the writes in flight. */
  ids(): readonly PageId[] {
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
