/** Holds values until it is closed. Few of them stay in memory, and more go to a file that has no name. */
import { rmSync } from "node:fs";
import { getU32, putU32 } from "../bytes.ts";
import { attempt, type File } from "./file-system.ts";
import { nodeFileSystem } from "./node-file-system.ts";

const BUFFER_BYTES = 256 << 10;
const LENGTH_BYTES = 4;

/** Every method fails with DISK_FAILED. */
export class ScratchFile {
  readonly #path: string;
  #file: File | undefined;
  #writtenBytes = 0;
  #buffer: Uint8Array | undefined;
  #bufferedBytes = 0;

  /** The file has this path only for a moment, so several can share one. */
  constructor(path: string) {
    this.#path = path;
  }

  /** Returns the offset for `read`. */
  append(value: Uint8Array): number {
    this.#buffer ??= Buffer.allocUnsafeSlow(BUFFER_BYTES + LENGTH_BYTES);
    const offset = this.#writtenBytes + this.#bufferedBytes;
    putU32(this.#buffer, this.#bufferedBytes, value.length);
    const start = this.#bufferedBytes + LENGTH_BYTES;
    if (start + value.length <= BUFFER_BYTES) {
      this.#buffer.set(value, start);
      this.#bufferedBytes = start + value.length;
      return offset;
    }
    const parts = [this.#buffer.subarray(0, start), value];
    attempt("writing", this.#path, () => this.#opened().write(parts, this.#writtenBytes));
    this.#writtenBytes += start + value.length;
    this.#bufferedBytes = 0;
    return offset;
  }

  /** Returns an unverified copy of a value. */
  read(offset: number): Uint8Array {
    const length = getU32(this.#bytesAt(offset, LENGTH_BYTES), 0);
    return this.#bytesAt(offset + LENGTH_BYTES, Math.min(length, this.#writtenBytes + this.#bufferedBytes - offset));
  }

  close(): void {
    this.#file?.close();
    this.#file = undefined;
    this.#buffer = undefined;
  }

  #bytesAt(offset: number, length: number): Uint8Array {
    const bytes = new Uint8Array(length);
    const start = offset - this.#writtenBytes;
    if (start >= 0) bytes.set(this.#buffer?.subarray(start, start + length) ?? []);
    else attempt("reading", this.#path, () => this.#file?.read(bytes, offset));
    return bytes;
  }

  #opened(): File {
    if (this.#file !== undefined) return this.#file;
    rmSync(this.#path, { force: true });
    this.#file = nodeFileSystem.open(this.#path, "create");
    nodeFileSystem.unlink(this.#path);
    return this.#file;
  }
}
