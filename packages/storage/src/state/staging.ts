/**
 * The staging area, where a fetched state is assembled page by page beside the live state. Staged pages survive a crash
 * and a change of target, because only a page's hash decides whether it can be used.
 */
import { bytesEqual, type BlockHeader, type Hasher, type SeqNum } from "@narses/core";
import { encodeAnchor } from "./anchor.ts";
import type { PageBackend } from "./backend.ts";
import { dropStaged, finishInstall, firstMissing } from "./install.ts";
import { leafHash, type HashTree, type TreeNodes } from "./tree.ts";

export interface StateStaging {
  /** The tree of this replica's durable state. Pages that match it need not be fetched. */
  readonly live: TreeNodes;
  /** The hash of each staged page, by bucket. */
  readonly staged: ReadonlyMap<number, Uint8Array>;
  /** Stages verified pages, which are durable when the promise resolves. A page without bytes empties its bucket. */
  put(pages: ReadonlyMap<number, Uint8Array>): Promise<void>;
  /**
   * Makes the staged pages, together with the matching live pages, the state as of `header`. This is atomic, even
   * across a crash. All writes since the last checkpoint are discarded. Nothing else may use the state meanwhile.
   * @throws RangeError if a page of `tree` is missing, or if the tree does not match `header`.
   * @throws NarsesError DISK_FAILED or DATA_CORRUPT.
   */
  install(tree: HashTree, header: BlockHeader, blocksKept: SeqNum): Promise<void>;
}

export interface StagingOptions {
  readonly hasher: Hasher;
  readonly backend: PageBackend;
  /** The tree of the durable state. */
  readonly live: HashTree;
  /** Called just before the live pages start to be replaced, so that readers and writers can be locked out. */
  readonly onSwitch: () => Promise<void>;
  readonly onInstalled: (tree: HashTree, header: BlockHeader, blocksKept: SeqNum) => Promise<void>;
}

/** Opens the staging area, including the pages that an earlier attempt left. */
export async function openStaging(options: StagingOptions): Promise<StateStaging> {
  const staged = new Map<number, Uint8Array>();
  for await (const [bucket, page] of options.backend.staged()) {
    if (bucket < 2 ** options.live.bits) staged.set(bucket, leafHash(options.hasher, page));
  }
  return new Staging(options, staged);
}

class Staging implements StateStaging {
  readonly #options: StagingOptions;
  readonly #staged: Map<number, Uint8Array>;

  constructor(options: StagingOptions, staged: Map<number, Uint8Array>) {
    this.#options = options;
    this.#staged = staged;
  }

  get live(): TreeNodes {
    return this.#options.live;
  }

  get staged(): ReadonlyMap<number, Uint8Array> {
    return this.#staged;
  }

  async put(pages: ReadonlyMap<number, Uint8Array>): Promise<void> {
    const { backend, hasher } = this.#options;
    await backend.write({ staged: pages });
    for (const [bucket, page] of pages) this.#staged.set(bucket, leafHash(hasher, page));
  }

  async install(tree: HashTree, header: BlockHeader, blocksKept: SeqNum): Promise<void> {
    const { backend, hasher, live } = this.#options;
    if (tree.bits !== live.bits || tree.root() !== header.stateRoot)
      throw new RangeError(`this is not the tree of block ${header.seq}`);
    // Drop the pages that are left over from an earlier target, or that equal the live page.
    const useless = [...this.#staged].flatMap(([bucket, hash]) => {
      const wanted = tree.node(0, bucket);
      return bytesEqual(hash, wanted) && !bytesEqual(live.node(0, bucket), wanted) ? [] : [bucket];
    });
    await dropStaged(backend, useless);
    for (const bucket of useless) this.#staged.delete(bucket);
    const missing = firstMissing(tree, live, this.#staged);
    if (missing !== undefined) throw new RangeError(`page ${missing} of block ${header.seq} is not here`);
    const record = encodeAnchor({ header, blocksKept }, tree.bits);
    await backend.write({ records: new Map([["install", record]]) });
    await this.#options.onSwitch();
    const installed = await finishInstall(hasher, backend, record);
    this.#staged.clear();
    await this.#options.onInstalled(installed, header, blocksKept);
  }
}
