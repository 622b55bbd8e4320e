/**
 * Writes a snapshot file sequentially. The file has a temporary name until it is complete and durable, so a file with
 * the final name is always complete.
 */
import { existsSync } from "node:fs";
import { open, rename, rm, type FileHandle } from "node:fs/promises";
import { dirname } from "node:path";
import { crc32 } from "node:zlib";
import { NarsesError, type Digest, type Hasher } from "@narses/core";
import { putU32 } from "../bytes.ts";
import { errnoOf } from "../files/file-system.ts";
import { nodeFileSystem } from "../files/node-file-system.ts";
import type { PageId } from "../split/names.ts";
import { PageOrder } from "../split/page-order.ts";
import type { HashTree } from "../state/tree.ts";
import { encodePrelude, ENTRY_BYTES, invalidSnapshot, tableEntries } from "./layout.ts";

/** Buffered data is written once it reaches this size. */
const WRITE_BYTES = 1 << 20;

export interface SnapshotContent {
  readonly hasher: Hasher;
  readonly clusterId: Digest;
  /** The head, as encoded by `encodeSnapshotHead`. */
  readonly head: Uint8Array;
  /** The hash tree of the whole state. */
  readonly tree: HashTree;
}

export interface SnapshotWriter {
  /** The page or subpage that must be added next. It is undefined after the last one. */
  readonly next: PageId | undefined;
  /**
   * Adds the next non-empty page. Pages must come in ascending order of bucket, each followed by its subpages. A
   * caller that has hashed the page passes that `hash`.
   * @throws NarsesError SNAPSHOT_INVALID if the page does not match the tree, or DISK_FAILED.
   */
  add(bucket: number, page: Uint8Array, hash?: Uint8Array): Promise<void>;
  /** Makes the file durable under its final name, and returns its size in bytes. Call it after adding all pages. */
  finish(): Promise<number>;
  /** Deletes the unfinished file. It has no effect after `finish`. */
  discard(): Promise<void>;
}

function u32(value: number): Uint8Array {
  const bytes = new Uint8Array(4);
  putU32(bytes, 0, value);
  return bytes;
}

class Writing implements SnapshotWriter {
  readonly #file: string;
  readonly #content: SnapshotContent;
  readonly #order: PageOrder;
  #hasSubpages = false;
  #handle: FileHandle | undefined;
  #waiting: Uint8Array[] = [];
  #waitingBytes = 0;
  #size = 0;

  constructor(file: string, content: SnapshotContent, handle: FileHandle) {
    this.#file = file;
    this.#content = content;
    this.#order = new PageOrder(content.hasher, content.tree);
    this.#handle = handle;
  }

  get next(): PageId | undefined {
    return this.#order.next;
  }

  async begin(): Promise<void> {
    const { clusterId, head, tree } = this.#content;
    const { entries } = tableEntries(tree);
    await this.#write(
      encodePrelude({ clusterId, headBytes: head.length }),
      head,
      u32(crc32(head)),
      u32(entries.length / ENTRY_BYTES),
      entries,
    );
  }

  async add(bucket: number, page: Uint8Array, hash?: Uint8Array): Promise<void> {
    const accepted = this.#order.accept(page, hash);
    if (accepted?.bucket !== bucket) {
      throw invalidSnapshot(
        this.#file,
        `page ${bucket}`,
        `the received page ${bucket} does not match the certified hash`,
        { bucket },
      );
    }
    if (accepted.subpage !== undefined) this.#hasSubpages = true;
    await this.#write(u32(page.length), page);
  }

  async finish(): Promise<number> {
    const handle = this.#handle;
    if (handle === undefined) throw new TypeError("this snapshot was already finished or discarded");
    await this.#flush();
    const { clusterId, head } = this.#content;
    if (this.#hasSubpages) await this.#writeAt(0, encodePrelude({ clusterId, headBytes: head.length }, true));
    await this.#disk(() => handle.sync());
    await handle.close();
    this.#handle = undefined;
    await this.#disk(() => rename(partial(this.#file), this.#file));
    nodeFileSystem.syncDirectory(dirname(this.#file));
    return this.#size;
  }

  async discard(): Promise<void> {
    if (this.#handle === undefined) return;
    await this.#handle.close();
    this.#handle = undefined;
    await rm(partial(this.#file), { force: true });
  }

  async #write(...parts: readonly Uint8Array[]): Promise<void> {
    for (const part of parts) this.#waitingBytes += part.length;
    this.#waiting.push(...parts);
    if (this.#waitingBytes >= WRITE_BYTES) await this.#flush();
  }

  async #flush(): Promise<void> {
    const bytes = Buffer.concat(this.#waiting);
    this.#waiting = [];
    this.#waitingBytes = 0;
    await this.#writeAt(this.#size, bytes);
    this.#size += bytes.length;
  }

  async #writeAt(offset: number, bytes: Uint8Array): Promise<void> {
    await this.#disk(async () => {
      for (let at = 0; at < bytes.length;)
        at += (await this.#handle?.write(bytes, at, bytes.length - at, offset + at))?.bytesWritten ?? 0;
    });
  }

  async #disk<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      throw unwritable(this.#file, error);
    }
  }
}

const partial = (file: string): string => `${file}.part`;

function unwritable(file: string, cause: unknown): NarsesError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  return new NarsesError(
    "DISK_FAILED",
    `cannot write ${partial(file)} (${reason}): free some disk space, or choose another path`,
    { errno: errnoOf(cause), path: partial(file) },
    { cause },
  );
}

/**
 * Starts a snapshot file, replacing any FILE.part that an interrupted attempt left. Only the owner may read the file,
 * because it holds the whole state.
 * @throws NarsesError CONFIG_INVALID if the file already exists or its directory does not, or DISK_FAILED.
 */
export async function createSnapshotFile(file: string, content: SnapshotContent): Promise<SnapshotWriter> {
  if (existsSync(file))
    throw new NarsesError("CONFIG_INVALID", `${file} exists and is not overwritten; give another name`, {
      field: "FILE",
      file,
    });
  await rm(partial(file), { force: true });
  const handle = await open(partial(file), "wx", 0o600).catch((error: unknown) => {
    if (errnoOf(error) !== "ENOENT") throw unwritable(file, error);
    throw new NarsesError("CONFIG_INVALID", `there is no directory ${dirname(file)}; make it first`, {
      field: "FILE",
      file,
    });
  });
  const writing = new Writing(file, content, handle);
  try {
    await writing.begin();
  } catch (error) {
    await writing.discard();
    throw error;
  }
  return writing;
}
