/**
 * Writes log lines to a file or a descriptor that may be full, closed or unread. Writing never throws, blocks or keeps
 * the process alive. Lines wait in a bounded queue, and lines that do not fit are dropped. Once writing works again, an
 * extra line reports how many were dropped. A file that is rotated is opened again.
 */
import { closeSync, constants, fstatSync, mkdirSync, openSync, statSync, write, writeSync } from "node:fs";
import { dirname } from "node:path";
import { isMainThread } from "node:worker_threads";
import { NarsesError } from "@narses/core";
import { LOG_END_MS, LOG_QUEUE_BYTES_MAX, LOG_READER_MS, LOG_RETRY_MS } from "../limits.ts";

/** A stream that pino can write to. */
export interface LogDestination {
  write(line: string): void;
  /** Flushes the queued lines, waiting a limited time for a slow reader, and closes the file. */
  end(): void;
}

/** The error codes of a full disk. They do not prevent a start, and lines wait or are dropped until there is space. */
const FULL = new Set(["ENOSPC", "EDQUOT"]);
/** The path may name a pipe, so it is opened as non-blocking. */
const APPEND = constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | (constants.O_NONBLOCK ?? 0);

/**
 * Opens a log destination. `target` is a descriptor, or a path whose missing directories are created.
 * @throws NarsesError CONFIG_INVALID if the file cannot be opened for any reason other than a full disk.
 */
export function openLogDestination(target: string | number): LogDestination {
  return new Lines(target);
}

/** All open destinations, which are flushed when the process exits. */
const open = new Set<Lines>();
let isWatched = false;

function flushAtExit(lines: Lines): void {
  open.add(lines);
  if (isWatched) return;
  isWatched = true;
  process.once("exit", () => {
    for (const each of open) each.flush();
  });
}

/**
 * Returns whether a write to the descriptor returns at once, however slow the reader is. Node makes stdout and stderr
 * non-blocking when it opens them, unless they are terminals.
 */
function returnsAtOnce(fd: number): boolean {
  try {
    // Without `bigint`, Node stores the result in a buffer that `realpathSync` reads next. After the result for a pipe,
    // `realpathSync` follows no symlinks. `require` then misses packages that pnpm installed, and signatures run
    // without libsodium.
    const kind = fstatSync(fd, { bigint: true });
    if (kind.isFile()) return true;
    if (!isMainThread || process.platform === "win32" || !(kind.isFIFO() || kind.isSocket())) return false;
    return (fd === 1 && process.stdout.writable) || (fd === 2 && process.stderr.writable);
  } catch {
    return true; // The descriptor is closed, so a write fails at once.
  }
}

class Lines implements LogDestination {
  readonly #path: string | undefined;
  #fd: number | undefined;
  /** True if a synchronous write to the target cannot block. */
  readonly #atOnce: boolean;
  #waiting: Buffer[] = [];
  #bytes = 0;
  /** True while an asynchronous write is in flight. */
  #writing = false;
  #leftOut = 0;
  #pause: NodeJS.Timeout | undefined;
  #ended = false;

  constructor(target: string | number) {
    if (typeof target === "number") {
      this.#fd = target;
      this.#atOnce = returnsAtOnce(target);
    } else {
      this.#path = target;
      this.#atOnce = true;
      try {
        this.#open(target);
      } catch (error) {
        const text = `the log cannot be written to ${target}: ${String((error as Error).message)}`;
        if (!FULL.has(codeOf(error))) throw new NarsesError("CONFIG_INVALID", text, { path: target }, { cause: error });
      }
    }
    flushAtExit(this);
  }

  #open(path: string): number {
    mkdirSync(dirname(path), { recursive: true });
    return (this.#fd = openSync(path, APPEND, 0o666));
  }

  /** Opens the path again if its file was renamed or removed. This needs no signal, so it works in any program. */
  #followRotation(): void {
    const old = this.#fd;
    if (this.#path === undefined || old === undefined) return;
    try {
      const named = statSync(this.#path, { bigint: true, throwIfNoEntry: false });
      if (named?.ino === fstatSync(old, { bigint: true }).ino) return;
      this.#fd = openSync(this.#path, APPEND, 0o666);
      closeSync(old);
    } catch {
      // The lines go to the old file until the new one can be opened.
    }
  }

  write(line: string): void {
    if (this.#ended) return;
    const bytes = Buffer.from(line);
    if (this.#bytes + bytes.length > LOG_QUEUE_BYTES_MAX) this.#leftOut++;
    else this.#push(bytes);
    if (!this.#writing && this.#pause === undefined) this.#next();
  }

  #push(bytes: Buffer): void {
    this.#waiting.push(bytes);
    this.#bytes += bytes.length;
  }

  /** Empties the queue and returns its contents. */
  #take(): Buffer {
    const all = Buffer.concat(this.#waiting);
    this.#waiting = [];
    this.#bytes = 0;
    return all;
  }

  #next(): void {
    if (this.#atOnce) return this.#goOn(this.#writeNow());
    const all = this.#take();
    this.#writing = true;
    write(this.#fd ?? -1, all, 0, all.length, null, (error, written) => {
      this.#writing = false;
      this.#goOn(this.#wrote(all, error === null ? written : 0, error));
    });
  }

  /** Writes the queue synchronously. Returns the error code if the write failed. */
  #writeNow(): string | undefined {
    const all = this.#take();
    let written = 0;
    this.#followRotation();
    try {
      const fd = this.#fd ?? this.#open(this.#path ?? "");
      while (written < all.length) written += writeSync(fd, all, written);
      return this.#wrote(all, written, null);
    } catch (error) {
      return this.#wrote(all, written, error);
    }
  }

  #wrote(all: Buffer, written: number, error: unknown): string | undefined {
    if (written < all.length) {
      this.#waiting.unshift(all.subarray(written));
      this.#bytes += all.length - written;
    }
    if (error !== null) return codeOf(error);
    if (this.#leftOut > 0) {
      const line = {
        level: 40,
        time: new Date().toISOString(),
        leftOut: this.#leftOut,
        msg: "log lines were dropped because they could not be written",
      };
      this.#leftOut = 0;
      this.#push(Buffer.from(`${JSON.stringify(line)}\n`));
    }
    return undefined;
  }

  #goOn(problem: string | undefined): void {
    if (this.#waiting.length === 0 || this.#ended) return;
    if (problem === undefined) return this.#next();
    this.#pause = setTimeout(
      () => {
        this.#pause = undefined;
        this.#next();
      },
      problem === SLOW ? LOG_READER_MS : LOG_RETRY_MS,
    ).unref();
  }

  /**
   * Writes the queue synchronously, because the process is about to end. It waits up to `LOG_END_MS` for a slow reader.
   */
  flush(): void {
    const untilMs = Date.now() + LOG_END_MS;
    while (this.#waiting.length > 0) {
      const problem = this.#writeNow();
      if (problem === undefined) continue;
      if (problem !== SLOW || Date.now() >= untilMs) return;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LOG_READER_MS);
    }
  }

  end(): void {
    if (this.#ended) return;
    this.#ended = true;
    open.delete(this);
    clearTimeout(this.#pause);
    this.flush();
    if (this.#path === undefined || this.#fd === undefined || this.#writing) return;
    try {
      closeSync(this.#fd);
    } catch {
      // Nothing more can be done about the last lines.
    }
  }
}

/** The error code of a full pipe. */
const SLOW = "EAGAIN";

const codeOf = (error: unknown): string => String((error as NodeJS.ErrnoException).code);
