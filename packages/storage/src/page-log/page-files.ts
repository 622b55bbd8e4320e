/**
 * Appends pages to numbered files, and reads them back. A file holds nothing but pages, because the leaf hashes already
 * check them. A process appends only to files that it has created, so nothing ever follows a torn write.
 */
import { piece } from "@narses/core";
import {
  attempt,
  diskFailed,
  errnoOf,
  isUnreadable,
  joinPath,
  type File,
  type FileSystem,
} from "../files/file-system.ts";
import type { Place } from "./places.ts";

/** A page file takes no further page once it has this size. */
const FILE_BYTES_MAX = 32 << 20;

export const isPageFile = (name: string): boolean => /^\d{8,10}\.pages$/.test(name);

export interface PageFilesOptions {
  readonly files: FileSystem;
  readonly directory: string;
  /** The most files that stay open for reading. */
  readonly openFilesMax: number;
}

/** The file that takes new pages. */
interface Tail {
  readonly id: number;
  readonly file: File;
  unwritten: Uint8Array[];
  writtenBytes: number;
  syncedBytes: number;
}

/** Every method fails with DISK_FAILED. After a failure, only `read` and `close` may be called. */
export class PageFiles {
  readonly #options: PageFilesOptions;
  readonly #sizes = new Map<number, number>();
  readonly #readers = new Map<number, File>();
  #lastId = 0;
  #tail: Tail | undefined;

  constructor(options: PageFilesOptions) {
    this.#options = options;
  }

  /** Finds the existing files. */
  load(): void {
    const { files, directory } = this.#options;
    for (const name of attempt("listing", directory, () => files.list(directory)).filter(isPageFile)) {
      const id = Number.parseInt(name, 10);
      const size = attempt("opening", this.pathOf(id), () => this.#reader(id).size());
      this.#sizes.set(id, size);
      this.reserve(id);
    }
  }

  /** The size of each file, by its number. */
  get sizes(): ReadonlyMap<number, number> {
    return this.#sizes;
  }

  /** Every page that is appended from now on goes to this file or to a later one. */
  get nextId(): number {
    return this.#tail?.id ?? this.#lastId + 1;
  }

  /** Keeps new files from taking the number of a lost file, to which pointers may remain. */
  reserve(id: number): void {
    this.#lastId = Math.max(this.#lastId, id);
  }

  pathOf(id: number): string {
    return joinPath(this.#options.directory, `${String(id).padStart(8, "0")}.pages`);
  }

  covers({ file, offset, length }: Place): boolean {
    return offset + length <= (this.#sizes.get(file) ?? 0);
  }

  /** Makes reads fail if somebody has deleted the file. They would otherwise succeed for as long as it is open. */
  checkName(id: number): void {
    if (!this.#options.files.exists(this.pathOf(id))) this.#closeReader(id);
  }

  /** Returns the unverified bytes, or undefined if the file is missing, too short or unreadable there. */
  read(place: Place): Uint8Array | undefined {
    if (!this.covers(place)) return undefined;
    const page = piece(place.length);
    try {
      return this.#reader(place.file).read(page, place.offset) === page.length ? page : undefined;
    } catch (error) {
      if (errnoOf(error) === "ENOENT" || isUnreadable(error)) return undefined;
      throw diskFailed("reading", this.pathOf(place.file), error);
    }
  }

  /** The page is durable after the next `sync`. */
  append(page: Uint8Array): Place {
    this.#tail ??= this.#create();
    const { id, unwritten } = this.#tail;
    const offset = this.#sizes.get(id) ?? 0;
    unwritten.push(page);
    this.#sizes.set(id, offset + page.length);
    return { file: id, offset, length: page.length };
  }

  /** Hands the appended pages to the operating system, and ends the file if it is full. */
  async flush(): Promise<void> {
    if (this.#tail === undefined) return;
    this.#write(this.#tail);
    if (this.#tail.writtenBytes < FILE_BYTES_MAX) return;
    await this.sync();
    this.endFileAt(FILE_BYTES_MAX);
  }

  async sync(): Promise<void> {
    const tail = this.#tail;
    if (tail === undefined) return;
    this.#write(tail);
    if (tail.syncedBytes === tail.writtenBytes) return;
    try {
      if (tail.file.syncInBackground === undefined) tail.file.sync();
      else await tail.file.syncInBackground();
      if (tail.syncedBytes === 0) this.#options.files.syncDirectory(this.#options.directory);
    } catch (error) {
      throw diskFailed("syncing", this.pathOf(tail.id), error);
    }
    tail.syncedBytes = tail.writtenBytes;
  }

  /** Ends the newest file if it has reached this size. It must be synced. */
  endFileAt(bytes: number): void {
    const tail = this.#tail;
    if (tail === undefined || tail.syncedBytes < Math.min(bytes, FILE_BYTES_MAX)) return;
    this.#tail = undefined;
    attempt("closing", this.pathOf(tail.id), () => tail.file.close());
  }

  /** The removal need not be durable, because the next start removes a file again if nothing points into it. */
  remove(id: number): void {
    const { files } = this.#options;
    const path = this.pathOf(id);
    this.#closeReader(id);
    this.#sizes.delete(id);
    if (files.exists(path)) attempt("removal", path, () => files.unlink(path));
  }

  close(): void {
    for (const id of this.#readers.keys()) this.#closeReader(id);
    this.endFileAt(0);
  }

  #create(): Tail {
    const id = ++this.#lastId;
    const path = this.pathOf(id);
    const file = attempt("creation", path, () => this.#options.files.open(path, "create"));
    return { id, file, unwritten: [], writtenBytes: 0, syncedBytes: 0 };
  }

  #write(tail: Tail): void {
    if (tail.unwritten.length === 0) return;
    attempt("writing", this.pathOf(tail.id), () => tail.file.write(tail.unwritten, tail.writtenBytes));
    tail.unwritten = [];
    tail.writtenBytes = this.#sizes.get(tail.id) ?? 0;
  }

  #reader(id: number): File {
    const known = this.#readers.get(id);
    if (known !== undefined) return known;
    const [oldest] = this.#readers.keys();
    if (oldest !== undefined && this.#readers.size >= this.#options.openFilesMax) this.#closeReader(oldest);
    const file = this.#options.files.open(this.pathOf(id), "existing");
    this.#readers.set(id, file);
    return file;
  }

  #closeReader(id: number): void {
    this.#readers.get(id)?.close();
    this.#readers.delete(id);
  }
}
