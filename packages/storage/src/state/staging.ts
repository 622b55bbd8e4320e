/**
 * The staging area, where a fetched state is assembled page by page beside the live state. Staged pages survive a crash
 * and a change of target, because only a page's hash decides whether it can be used.
 */
import { bytesEqual, toHex, type BlockHeader, type Hasher, type SeqNum } from "@narses/core";
import type { PageId, Reference, SubpageName } from "../split/names.ts";
import { NO_PAGE } from "../split/plain-page.ts";
import { referencesIn } from "../split/references.ts";
import { SubpageSearch, type LiveSubpages } from "../split/subpage-search.ts";
import { encodeAnchor } from "./anchor.ts";
import type { PageBackend } from "./backend.ts";
import { BucketHashes } from "./bucket-hashes.ts";
import { dropStaged, finishInstall, firstMissing, stageAs } from "./install.ts";
import { leafHash, type HashTree, type TreeNodes } from "./tree.ts";

export interface StateStaging {
  /** The tree of this replica's durable state. Pages that match it need not be fetched. */
  readonly live: TreeNodes;
  /** The hash of each staged page, by bucket. */
  readonly staged: ReadonlyMap<number, Uint8Array>;
  /**
   * Stages verified pages by bucket, and subpages by name. They are durable when the promise resolves. A page without
   * bytes empties its bucket. `hashes` has those that the caller has computed to verify the pages.
   */
  put(pages: ReadonlyMap<PageId, Uint8Array>, hashes?: ReadonlyMap<PageId, Uint8Array | undefined>): Promise<void>;
  /**
   * Returns subpages of the state of `tree` that are neither staged nor live. Call it when all pages of that tree are
   * here, and again after staging what it returned, until it returns nothing.
   */
  missingSubpages?(tree: HashTree): Promise<readonly { readonly name: string; readonly hash: Uint8Array }[]>;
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
  readonly backend: PageBackend<PageId>;
  /** The tree of the durable state. */
  readonly live: HashTree;
  /** Returns undefined if the durable state has no subpages. */
  readonly liveSubpages: () => LiveSubpages | undefined;
  /** Called just before the live pages start to be replaced, so that readers and writers can be locked out. */
  readonly onSwitch: () => Promise<void>;
  readonly onInstalled: (tree: HashTree, header: BlockHeader, blocksKept: SeqNum) => Promise<void>;
}

/** Opens the staging area, including the pages that an earlier attempt left. */
export async function openStaging(options: StagingOptions): Promise<StateStaging> {
  const staging = new Staging(options);
  for await (const [id, page] of options.backend.staged()) staging.note(id, page);
  return staging;
}

class Staging implements StateStaging {
  readonly #options: StagingOptions;
  readonly #staged: BucketHashes;
  /** The references of those staged pages that have any. */
  readonly #references = new Map<PageId, readonly Reference[]>();
  /** The hexadecimal hash of each staged subpage. */
  readonly #subpages = new Map<SubpageName, string>();
  /** The search for the tree that was last asked about. It is void once the page of a bucket is staged. */
  #search: { readonly tree: HashTree; readonly subpages: SubpageSearch } | undefined;

  constructor(options: StagingOptions) {
    this.#options = options;
    this.#staged = new BucketHashes(2 ** options.live.bits);
  }

  /** Takes note of a page that the backend has staged. */
  note(id: PageId, page: Uint8Array, known?: Uint8Array): void {
    const { hasher, live } = this.#options;
    if (typeof id === "number" && id >= 2 ** live.bits) return;
    const hash = known ?? leafHash(hasher, page);
    if (typeof id === "string") {
      if (this.#search?.subpages.used.has(id) === true) this.#search = undefined;
      this.#subpages.set(id, toHex(hash));
    } else {
      this.#search = undefined;
      this.#staged.set(id, hash);
    }
    const references = referencesIn(hasher, id, page).map((each) => ({ ...each, hash: new Uint8Array(each.hash) }));
    if (references.length > 0) this.#references.set(id, references);
    else this.#references.delete(id);
  }

  get live(): TreeNodes {
    return this.#options.live;
  }

  get staged(): ReadonlyMap<number, Uint8Array> {
    return this.#staged;
  }

  async put(
    pages: ReadonlyMap<PageId, Uint8Array>,
    hashes?: ReadonlyMap<PageId, Uint8Array | undefined>,
  ): Promise<void> {
    await this.#options.backend.write({ staged: pages });
    for (const [id, page] of pages) this.note(id, page, hashes?.get(id));
  }

  async missingSubpages(tree: HashTree): Promise<readonly Reference[]> {
    return this.#searchFor(tree).missing();
  }

  async install(tree: HashTree, header: BlockHeader, blocksKept: SeqNum): Promise<void> {
    const { backend, hasher, live } = this.#options;
    if (tree.bits !== live.bits || tree.root() !== header.stateRoot)
      throw new RangeError(`this is not the tree of block ${header.seq}`);
    // Drop the pages that are left over from an earlier target, or that equal the live page.
    const useless = [...this.#staged.keys()].filter((bucket) => !this.#replaces(tree, bucket));
    await dropStaged(backend, useless);
    for (const bucket of useless) this.#staged.delete(bucket);
    const missing = firstMissing(tree, live, this.#staged);
    if (missing !== undefined) throw new RangeError(`page ${missing} of block ${header.seq} is not here`);
    await this.#settleSubpages(tree, header);
    const record = encodeAnchor({ header, blocksKept }, tree.bits);
    await backend.write({ records: new Map([["install", record]]) });
    await this.#options.onSwitch();
    const installed = await finishInstall(hasher, backend, record);
    this.#staged.clear();
    this.#references.clear();
    await this.#options.onInstalled(installed, header, blocksKept);
  }

  /** Returns whether the staged page of a bucket belongs to `tree`, and differs from the live one. */
  #replaces(tree: HashTree, bucket: number): boolean {
    const staged = this.#staged.get(bucket);
    if (staged === undefined || tree.hasSameLeaf(this.#options.live, bucket)) return false;
    return bytesEqual(staged, tree.node(0, bucket));
  }

  #searchFor(tree: HashTree): SubpageSearch {
    if (this.#search?.tree === tree) return this.#search.subpages;
    const references = [...this.#references].flatMap(([id, own]) =>
      typeof id === "number" && this.#replaces(tree, id) ? own : [],
    );
    const staged = { hashes: this.#subpages, references: this.#references };
    this.#search = { tree, subpages: new SubpageSearch(references, staged, this.#options.liveSubpages()) };
    return this.#search.subpages;
  }

  /** Leaves exactly the new subpages of `tree` staged, and an empty page for each live one that must go. */
  async #settleSubpages(tree: HashTree, { seq }: BlockHeader): Promise<void> {
    const { backend } = this.#options;
    const search = this.#searchFor(tree);
    const [missing] = await search.missing();
    if (missing !== undefined) throw new RangeError(`subpage ${missing.name} of block ${seq} is not here`);
    const obsolete: SubpageName[] = [];
    for (const bucket of this.#staged.keys())
      for await (const name of search.obsoleteBelow(bucket)) obsolete.push(name);
    await dropStaged(
      backend,
      [...this.#subpages.keys()].filter((name) => !search.used.has(name)),
    );
    await stageAs(backend, obsolete, NO_PAGE);
    this.#subpages.clear();
    this.#search = undefined;
  }
}
