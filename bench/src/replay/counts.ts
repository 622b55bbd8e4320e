/**
 * Counts the calls that leave JavaScript, so that a benchmark needs no hook in the product and works with every release.
 * This module must be loaded before the product.
 */
import crypto from "node:crypto";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { isMainThread } from "node:worker_threads";
import { sampleProcess, writtenBytes, type Sample } from "../load/sample.ts";

export interface Counts {
  readonly hashes: number;
  /** The pages of the state that were looked up on disk, by operations or by the scrub. */
  readonly reads: number;
  /** The syncs of files, including the vote log, and LevelDB's batches, each of which is synced. */
  readonly syncs: number;
  /** What all threads wrote to files and sockets. It is NaN on systems other than Linux. */
  readonly writtenBytes: number;
}

const counts = { hashes: 0, reads: 0, syncs: 0 };

function count(what: keyof typeof counts, owner: object, names: readonly string[]): void {
  const functions = owner as Record<string, ((...args: unknown[]) => unknown) | undefined>;
  for (const name of names) {
    const original = functions[name];
    if (original === undefined) continue;
    functions[name] = function (this: unknown, ...args: unknown[]): unknown {
      counts[what]++;
      return original.apply(this, args);
    };
  }
}

async function countCalls(): Promise<void> {
  count("hashes", crypto, ["hash", "createHash"]);
  count("reads", fs, ["readSync"]);
  count("syncs", fs, ["fsync", "fsyncSync", "fdatasync", "fdatasyncSync"]);
  const file = await fs.promises.open(process.execPath);
  count("syncs", Object.getPrototypeOf(file) as object, ["sync", "datasync"]);
  await file.close();
  syncBuiltinESMExports();
  const dlopen = process.dlopen.bind(process);
  process.dlopen = (...args): void => {
    dlopen(...args);
    const { exports } = args[0] as { readonly exports: object };
    count("reads", exports, ["db_get_sync"]);
    count("syncs", exports, ["batch_do", "batch_write"]);
  };
}

if (isMainThread) await countCalls();

/** Returns what this process has used since it started. */
export const sampleCounts = (): Sample & Counts => ({ ...sampleProcess(), ...counts, writtenBytes: writtenBytes() });
