/** The data of one replica that outlives its process: the files of the vote log, the state and the blocks. */
import type { Epochs } from "@narses/client";
import type { Supervision } from "@narses/runtime";
import {
  bucketOfId,
  MemoryBackend,
  memoryBlockStore,
  MemoryFileSystem,
  type MemoryBlockStore,
  type PageId,
} from "@narses/storage/portable";
import type { CrashKind } from "../engine/disk.ts";
import type { Random } from "../base/random.ts";
import { DiskHealth, rot } from "./disk-health.ts";

interface Backup {
  readonly files: ReadonlyMap<string, Uint8Array>;
  readonly state: MemoryBackend<PageId>;
  readonly pageFiles: ReadonlyMap<string, Uint8Array> | undefined;
  readonly blocks: MemoryBlockStore;
  readonly initialized: boolean;
  readonly openedIn: number;
  readonly links: readonly Uint8Array[];
}

/** The number of state pages that damage can hit. It equals `2 ** BUCKET_BITS` of `replica/replica-world.ts`. */
const PAGES = 64;

/** Returns the used length of a segment. Segments are preallocated, so trailing zeroes are free space. */
function usedOf(bytes: Uint8Array): number {
  let used = bytes.length;
  while (used > 0 && bytes[used - 1] === 0) used--;
  return used;
}

export class ReplicaDisk {
  readonly health: DiskHealth;
  files: MemoryFileSystem = new MemoryFileSystem();
  state: MemoryBackend<PageId> = new MemoryBackend();
  /** The files of the page log, once this disk has used it. */
  pageFiles: MemoryFileSystem | undefined;
  blocks: MemoryBlockStore = memoryBlockStore();
  /** True if the stores have been opened before, so an empty store means lost data. Setting it is durable. */
  initialized = false;
  /** The last epoch whose vote log was opened here. */
  openedIn = -1;
  /** The links that lead from the first epoch to the latest known one. */
  readonly links: Uint8Array[] = [];
  /** The state pages and blocks that have bit rot. Reading them does not return what was written. */
  readonly rottenPages: Set<PageId> = new Set<PageId>();
  readonly rottenBlocks: Set<number> = new Set<number>();
  /** The bytes that a read of a page returns regardless of later writes: an old version, or another page. */
  readonly misreadPages: Map<PageId, Uint8Array> = new Map<PageId, Uint8Array>();
  /** The file `executing`, which is not synced. */
  executing: { attempt?: Supervision["earlier"]; finished?: number } = { finished: 0 };
  /** The files that lie beside the vote marker, and so survive a wipe. */
  besideMarker: { pledge?: Supervision["pledge"]; decisions: Supervision["decisions"] } = { decisions: [] };
  /** The block after which the run begins. */
  private base = 0;
  private backup: Backup | undefined;
  private readonly random: Random;

  constructor(random: Random) {
    this.random = random;
    this.health = new DiskHealth(random.split("health"));
  }

  /** Fills the disk with the past of an aged run. */
  inherit({ state, blocks, epochs }: { state: MemoryBackend<PageId>; blocks: MemoryBlockStore; epochs: Epochs }): void {
    this.state = state.fork();
    this.blocks = blocks.reopen();
    this.base = epochs.current.start.seq;
    this.links.push(...epochs.linksAfter(0));
  }

  /** Erases the disk. */
  wipe(): void {
    this.executing = {};
    this.files = new MemoryFileSystem();
    this.state = new MemoryBackend();
    this.pageFiles = undefined;
    this.blocks = memoryBlockStore();
    this.initialized = false;
    this.openedIn = -1;
    this.links.length = 0;
    this.rottenPages.clear();
    this.misreadPages.clear();
    this.rottenBlocks.clear();
  }

  /** Syncs and closes the block store after an orderly shutdown. */
  close(): void {
    void this.blocks.sync();
    this.blocks = this.blocks.reopen();
  }

  /** Returns the directory of an epoch's vote log. */
  static votesOf(epoch: number): string {
    return epoch === 0 ? "/votes" : `/votes-${epoch}`;
  }

  /**
   * Discards the data that does not survive a crash. After `kill`, all file writes survive. After `power`, each
   * unsynced sector may be lost. The same holds after a device `error`, because the kernel may drop the data that it
   * could not write.
   */
  crash(kind: CrashKind | "error"): void {
    const { random } = this;
    this.executing = kind === "kill" ? { ...this.executing } : {};
    this.besideMarker = { ...this.besideMarker };
    if (kind !== "kill") {
      const survival = random.pick([0, 0.5, 0.9]);
      this.files = this.files.crash(() => random.chance(survival));
      this.pageFiles = this.pageFiles?.crash(() => random.chance(survival));
    }
    // The block store sometimes flushes in the background.
    if (random.chance(0.3)) void this.blocks.sync();
    this.blocks = this.blocks.reopen();
  }

  /** Damages the vote log, a state page or a block. Returns a description for the trace. */
  damage(): string {
    const { random } = this;
    const kind = random.pick(["log", "log", "segment", "page", "stale page", "wrong page", "block"] as const);
    if (kind === "page") {
      const bucket = random.int(0, PAGES - 1);
      const ids = this.state.ids().filter((id) => bucketOfId(id) === bucket);
      const id = ids.length > 1 ? random.pick(ids) : bucket;
      this.rottenPages.add(id);
      return `page ${id} of the state`;
    }
    if (kind === "stale page" || kind === "wrong page")
      return this.misreadPage(random.int(0, PAGES - 1), kind === "stale page" ? 0 : random.int(1, PAGES - 1));
    if (kind === "block") {
      const seq = random.int(this.base, Math.max(this.base, this.blocks.head ?? 0));
      this.rottenBlocks.add(seq);
      return `block ${seq}`;
    }
    const segments = this.segments();
    if (segments.length === 0) return "nothing: there is no vote log yet";
    const [path, bytes] = random.pick(segments);
    if (kind === "segment") {
      this.files.unlink(path);
      this.files.syncDirectory(ReplicaDisk.votesOf(this.openedIn));
      return `${path} is gone`;
    }
    const part = bytes.subarray(0, Math.max(1, usedOf(bytes)));
    const at = rot(part, random);
    const file = this.files.open(path, "existing");
    file.write([part], 0);
    file.sync();
    return `${path} at byte ${at}`;
  }

  /**
   * Makes all future reads of a page return the current bytes of the page `away` positions further on. With 0, the page
   * itself is frozen.
   */
  private misreadPage(bucket: number, away: number): string {
    const bytes = this.state.page((bucket + away) % PAGES);
    if (bytes === undefined) return "nothing: there is no such page yet";
    this.misreadPages.set(bucket, bytes.slice());
    return `page ${bucket} of the state is read as ${away === 0 ? "it is now, for ever" : `page ${(bucket + away) % PAGES}`}`;
  }

  /** Cuts up to `bytesMax` bytes, even synced ones, from the newest log segment. Returns the number of bytes cut. */
  truncate(bytesMax: number): number {
    const newest = this.segments().at(-1);
    if (newest === undefined) return 0;
    const [path, bytes] = newest;
    const used = usedOf(bytes);
    const cut = Math.min(used, bytesMax);
    const contents = this.files.contents();
    contents.set(path, bytes.slice(0, used - cut));
    this.files = new MemoryFileSystem({}, contents);
    return cut;
  }

  private segments(): readonly (readonly [string, Uint8Array])[] {
    return [...this.files.contents()]
      .filter(([path, bytes]) => path.startsWith(`${ReplicaDisk.votesOf(this.openedIn)}/`) && bytes.length > 0)
      .sort(([a], [b]) => (a < b ? -1 : 1));
  }

  /** Takes a snapshot of the whole disk, as a careless operator might. */
  backUp(): void {
    const { initialized, openedIn, links } = this;
    this.backup = {
      files: this.files.contents(),
      state: this.state.fork(),
      pageFiles: this.pageFiles?.contents(),
      blocks: this.blocks.reopen(),
      initialized,
      openedIn,
      links: [...links],
    };
  }

  /** Restores the last snapshot. Returns false if there is none. */
  restore(): boolean {
    const { backup } = this;
    if (backup === undefined) return false;
    this.files = new MemoryFileSystem({}, backup.files);
    this.state = backup.state.fork();
    this.pageFiles = backup.pageFiles && new MemoryFileSystem({}, backup.pageFiles);
    this.blocks = backup.blocks.reopen();
    this.initialized = backup.initialized;
    this.openedIn = backup.openedIn;
    this.links.splice(0, Infinity, ...backup.links);
    return true;
  }
}
