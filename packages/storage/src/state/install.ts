/**
 * Replaces the live state with a fetched one. The commit point is one synced record, "install". Before it, a restart
 * finds the old state. After it, a restart finds the new state, because opening the store finishes the move. The staged
 * pages are moved in small atomic batches, so only one batch is in memory at a time.
 */
import { bytesEqual, type Hasher } from "@narses/core";
import { FETCH_STATE, dataCorrupt } from "../errors.ts";
import { bucketOfId, type PageId } from "../split/names.ts";
import { isWellFormed } from "../split/references.ts";
import { decodeAnchor } from "./anchor.ts";
import type { PageBackend } from "./backend.ts";
import { encodeMeta } from "./meta.ts";
import { FAN_OUT_BITS, HashTree, leafHash } from "./tree.ts";
import { undoEarlyWrites } from "../migrate/undo-pages.ts";

/** The approximate size of one batch of moved pages. */
const BATCH_BYTES = 4 << 20;
const BATCH_PAGES = 1_024;

class Batch {
  readonly pages: Map<PageId, Uint8Array> = new Map();
  readonly staged: Map<PageId, undefined> = new Map();
  bytes = 0;

  get full(): boolean {
    return this.bytes >= BATCH_BYTES || this.pages.size >= BATCH_PAGES;
  }
}

/**
 * Finishes the move that the "install" record describes, and returns the tree of the new state. It can be repeated
 * after an interruption at any point.
 * @throws NarsesError DATA_CORRUPT if the staged pages are no longer the ones that were verified, or DISK_FAILED.
 */
export async function finishInstall(
  hasher: Hasher,
  backend: PageBackend<PageId>,
  record: Uint8Array,
): Promise<HashTree> {
  const { bits, anchor } = decodeAnchor(record, backend.name);
  const { header } = anchor;
  const tree = new HashTree(hasher, bits);
  for await (const [parent, hashes] of backend.leaves()) tree.setLeaves(parent, hashes);
  await undoEarlyWrites(hasher, backend, tree);
  let batch = new Batch();
  const flush = async (): Promise<void> => {
    if (batch.pages.size === 0) return;
    const parents = new Set(
      [...batch.pages.keys()].flatMap((id) => (typeof id === "number" ? [id >>> FAN_OUT_BITS] : [])),
    );
    await backend.write({
      ...batch,
      leaves: new Map([...parents].map((parent) => [parent, tree.children(1, parent).slice()])),
    });
    batch = new Batch();
  };
  for await (const [id, page] of backend.staged()) {
    if (!isWellFormed(id, page)) {
      throw dataCorrupt(`staged page ${id} of state ${backend.name} is damaged`, FETCH_STATE, {
        path: backend.name,
        bucket: bucketOfId(id),
      });
    }
    if (typeof id === "number") tree.setLeaf(id, leafHash(hasher, page));
    batch.pages.set(id, page);
    batch.staged.set(id, undefined);
    batch.bytes += page.length;
    if (batch.full) await flush();
  }
  await flush();
  const root = tree.root();
  if (root !== header.stateRoot) {
    const what = `the state that was fetched for slot ${header.seq} into ${backend.name} has root ${root} instead of ${header.stateRoot}`;
    throw dataCorrupt(what, FETCH_STATE, { path: backend.name, seq: header.seq });
  }
  const meta = encodeMeta({ bits, seq: header.seq, root });
  await backend.write({
    records: new Map([
      ["meta", meta],
      ["anchor", record],
      ["install", undefined],
    ]),
  });
  return tree;
}

/** Removes staged pages, in batches. */
export async function dropStaged(backend: PageBackend<PageId>, ids: readonly PageId[]): Promise<void> {
  await stageAs(backend, ids, undefined);
}

/** Stages the same page under all of these ids, in batches. */
export async function stageAs(backend: PageBackend<PageId>, ids: readonly PageId[], page?: Uint8Array): Promise<void> {
  for (let i = 0; i < ids.length; i += BATCH_PAGES) {
    await backend.write({ staged: new Map(ids.slice(i, i + BATCH_PAGES).map((id) => [id, page])) });
  }
}

/** Returns the first bucket whose page in `target` is neither staged nor live, or undefined if none is missing. */
export function firstMissing(
  target: HashTree,
  live: HashTree,
  staged: ReadonlyMap<number, Uint8Array>,
): number | undefined {
  for (let bucket = 0; bucket < 2 ** target.bits; bucket++) {
    const hash = staged.get(bucket);
    const isHere = hash === undefined ? target.hasSameLeaf(live, bucket) : bytesEqual(target.node(0, bucket), hash);
    if (!isHere) return bucket;
  }
  return undefined;
}
