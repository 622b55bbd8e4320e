import {
  closeSync,
  existsSync,
  fdatasync,
  fdatasyncSync,
  fstatSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  unlinkSync,
  writeSync,
  writevSync,
} from "node:fs";
import { dirname, resolve } from "node:path";
import { promisify } from "node:util";
import type { File, FileSystem } from "./file-system.ts";

class NodeFile implements File {
  readonly #fd: number;

  constructor(fd: number) {
    this.#fd = fd;
  }

  write(buffers: readonly Uint8Array[], position: number): void {
    const only = buffers.length === 1 ? buffers[0] : undefined;
    const total = buffers.reduce((sum, buffer) => sum + buffer.length, 0);
    const written =
      only === undefined
        ? writevSync(this.#fd, buffers, position)
        : writeSync(this.#fd, only, 0, only.length, position);
    if (written === total) return;
    this.#writeRest(buffers, position, written);
  }

  /** Finishes a short write, which a signal or a nearly full disk can cause. */
  #writeRest(buffers: readonly Uint8Array[], position: number, written: number): void {
    let skip = written;
    let at = position + written;
    for (const buffer of buffers) {
      let from = Math.min(skip, buffer.length);
      skip -= from;
      while (from < buffer.length) {
        const more = writeSync(this.#fd, buffer, from, buffer.length - from, at);
        from += more;
        at += more;
      }
    }
  }

  read(target: Uint8Array, position: number): number {
    let done = 0;
    while (done < target.length) {
      const more = readSync(this.#fd, target, done, target.length - done, position + done);
      if (more === 0) break;
      done += more;
    }
    return done;
  }

  sync(): void {
    fdatasyncSync(this.#fd);
  }

  syncInBackground(): Promise<void> {
    return promisify(fdatasync)(this.#fd);
  }

  size(): number {
    return fstatSync(this.#fd).size;
  }

  close(): void {
    closeSync(this.#fd);
  }
}

function syncDirectory(path: string): void {
  if (process.platform === "win32") return; // Windows cannot open directories, and NTFS journals names anyway.
  const fd = openSync(path, "r");
  try {
    fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
}

/** Creates a directory and its missing parents. The new names are durable on return. */
export function makeDirectory(path: string, mode: number): void {
  const first = mkdirSync(resolve(path), { recursive: true, mode });
  if (first === undefined) return;
  for (let made = resolve(path); made.length >= first.length; made = dirname(made)) syncDirectory(dirname(made));
}

export const nodeFileSystem: FileSystem = {
  open: (path, mode) => new NodeFile(openSync(path, mode === "create" ? "wx+" : "r+", 0o600)),
  rename: (from, to) => renameSync(from, to),
  unlink: (path) => unlinkSync(path),
  exists: (path) => existsSync(path),
  list: (directory) => readdirSync(directory),
  makeDirectory: (path) => makeDirectory(path, 0o700),
  syncDirectory,
};
