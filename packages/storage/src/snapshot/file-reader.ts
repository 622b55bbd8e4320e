/** Reads a snapshot file sequentially and verifies it. It holds one page and two chunks at a time. */
import { open, type FileHandle } from "node:fs/promises";
import { crc32 } from "node:zlib";
import { STATE_PAGE_BYTES_MAX, type Digest } from "@narses/core";
import { getU32 } from "../bytes.ts";
import { diskFailed } from "../files/file-system.ts";
import { bucketOfId } from "../split/names.ts";
import { PageOrder, type SnapshotPage } from "../split/page-order.ts";
import type { HashTree } from "../state/tree.ts";
import { decodePrelude, ENTRY_BYTES, invalidSnapshot, PRELUDE_BYTES, treeOf, type CertifiedRoot } from "./layout.ts";

const CHUNK_BYTES = 1 << 20;

export interface SnapshotFile {
  readonly file: string;
  /** The cluster id that the file claims. Only the signatures in the head can confirm it. */
  readonly clusterId: Digest;
  /** The encoded head. Pass it to `verifySnapshotHead` to get the state root that the rest is checked against. */
  readonly head: Uint8Array;
  /** The size of the file in bytes. `position` is the number of bytes read so far. */
  readonly size: number;
  readonly position: number;
  /**
   * Reads the page table and returns its hash tree. Call this before `pages`.
   * @throws NarsesError SNAPSHOT_INVALID unless the tree has the certified root.
   */
  tree(certified: CertifiedRoot): Promise<HashTree>;
  /**
   * Yields the pages in ascending order of bucket, each followed by its subpages. It verifies each one.
   * @throws NarsesError SNAPSHOT_INVALID with the `bucket` of a damaged page.
   */
  pages(certified: CertifiedRoot, tree: HashTree): AsyncGenerator<SnapshotPage>;
  close(): Promise<void>;
}

class Reading implements SnapshotFile {
  readonly file: string;
  readonly size: number;
  clusterId!: Digest;
  head!: Uint8Array;
  readonly #handle: FileHandle;
  #chunk: Uint8Array = new Uint8Array(0);
  #at = 0;
  /** The file offset at which the current chunk ends. */
  #read = 0;
  /** The chunk after the current one, which is read while that is verified. */
  #coming: Promise<Uint8Array> | undefined;

  constructor(file: string, size: number, handle: FileHandle) {
    this.file = file;
    this.size = size;
    this.#handle = handle;
  }

  get position(): number {
    return this.#read - (this.#chunk.length - this.#at);
  }

  async begin(): Promise<void> {
    const { clusterId, headBytes } = decodePrelude(await this.#take(PRELUDE_BYTES, "beginning"), this.file);
    this.clusterId = clusterId;
    this.head = await this.#take(headBytes, "head");
    if (getU32(await this.#take(4, "head"), 0) !== crc32(this.head))
      throw invalidSnapshot(this.file, "head", "its head (block header and certificate) is damaged");
  }

  async tree(certified: CertifiedRoot): Promise<HashTree> {
    const count = getU32(await this.#take(4, "table"), 0);
    if (count > 2 ** certified.bits)
      throw invalidSnapshot(this.file, "table", `its table of pages claims ${count} entries, which is too many`);
    return treeOf(await this.#take(count * ENTRY_BYTES, "table"), certified, this.file);
  }

  async *pages({ hasher }: CertifiedRoot, tree: HashTree): AsyncGenerator<SnapshotPage> {
    const order = new PageOrder(hasher, tree);
    for (let id = order.next; id !== undefined; id = order.next) {
      const bucket = bucketOfId(id);
      const part = `page ${bucket}`;
      const size = getU32(this.#view(4) ?? (await this.#take(4, part)), 0);
      const bytes = size > STATE_PAGE_BYTES_MAX ? undefined : (this.#view(size) ?? (await this.#take(size, part)));
      const page = bytes && order.accept(bytes);
      if (page === undefined) {
        throw invalidSnapshot(
          this.file,
          part,
          `${part}, before byte ${this.position}, is damaged: it does not match the certified hash`,
          { bucket },
        );
      }
      yield page;
    }
    if (this.position < this.size)
      throw invalidSnapshot(this.file, "end", `${this.size - this.position} bytes follow its last page`);
  }

  /** Returns the next `length` bytes without a copy, if the current chunk has them all. No chunk is ever reused. */
  #view(length: number): Uint8Array | undefined {
    if (this.#at + length > this.#chunk.length) return undefined;
    this.#at += length;
    return this.#chunk.subarray(this.#at - length, this.#at);
  }

  /** Reads the next `length` bytes into a new array. */
  async #take(length: number, part: string): Promise<Uint8Array> {
    if (this.position + length > this.size) {
      throw invalidSnapshot(
        this.file,
        part,
        `it ends in its ${part}, at byte ${this.size}: the file is truncated, or damaged there`,
      );
    }
    const taken = new Uint8Array(length);
    for (let done = 0; done < length;) {
      if (this.#at === this.#chunk.length) await this.#next();
      const some = this.#chunk.subarray(this.#at, this.#at + length - done);
      taken.set(some, done);
      done += some.length;
      this.#at += some.length;
    }
    return taken;
  }

  async #next(): Promise<void> {
    this.#chunk = await (this.#coming ?? this.#readChunk());
    this.#at = 0;
    this.#read += this.#chunk.length;
    this.#coming = this.#read < this.size ? this.#readChunk() : undefined;
    this.#coming?.catch(() => undefined); // The next call reports the failure.
  }

  async #readChunk(): Promise<Uint8Array> {
    const chunk = new Uint8Array(Math.min(CHUNK_BYTES, this.size - this.#read));
    const { bytesRead } = await this.#handle.read(chunk, 0, chunk.length, this.#read).catch((error: unknown) => {
      throw diskFailed("reading", this.file, error);
    });
    if (bytesRead === 0) throw invalidSnapshot(this.file, "end", "it was cut short while it was read");
    return chunk.subarray(0, bytesRead);
  }

  close(): Promise<void> {
    return this.#handle.close();
  }
}

/**
 * Opens a snapshot file and reads its head.
 * @throws NarsesError SNAPSHOT_INVALID (with `part` in its data), DATA_VERSION or DISK_FAILED.
 * @throws the file system's error, with a `code` such as ENOENT or EACCES, if the file cannot be opened.
 */
export async function openSnapshotFile(file: string): Promise<SnapshotFile> {
  const handle = await open(file, "r");
  try {
    const reading = new Reading(file, (await handle.stat()).size, handle);
    await reading.begin();
    return reading;
  } catch (error) {
    await handle.close();
    throw error;
  }
}
