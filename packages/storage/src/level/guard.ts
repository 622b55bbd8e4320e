/**
 * Verifies a database's files before LevelDB reads them. The binding cannot make LevelDB verify its tables, so a
 * flipped bit can hide keys or abort the process. LevelDB does verify its logs, but silently drops damaged records.
 */
import { rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import type { NarsesError } from "@narses/core";
import { dataCorrupt, FETCH_STATE } from "../errors.ts";
import { attempt, joinPath } from "../files/file-system.ts";
import { checkFile, isLog, keyText, namesIn } from "./files.ts";
import { isHalfCreated, Manifest, type Table } from "./manifest.ts";
import { levelFailed } from "./open.ts";
import { refuseHalfRebuilt } from "./salvage.ts";
import { TableSet } from "./table-set.ts";

/** Opening verifies this much of the newest tables. Older tables are verified when they are read. */
export const CHECKED_AT_OPEN_BYTES: number = 64 << 20;
/** A verified table is trusted for at least this long. LevelDB meanwhile reads it from the page cache. */
export const TABLE_TRUSTED_MS = 60_000;
/** Reads may verify at once as many bytes as the rate allows in this time. */
const BURST_MS = 1_000;
/** If a process ended this soon after opening a database, a table may have aborted it, so more tables are verified. */
const EARLY_END_MS = 600_000;
/** Each early end in a row multiplies what is verified. One power cut thus does not make a replica read all history. */
const EARLY_END_FACTOR = 16;
/** This file exists while a database is open whose tables were not all verified. It has a byte for each early end. */
const UNCHECKED = "UNCHECKED";
/** LevelDB appends to its file LOG for as long as it is open. Nothing reads that file, so it is emptied at this size. */
const INFO_LOG_BYTES_MAX = 16 << 20;
const SECTOR_BYTES = 512;

export interface DamageOptions {
  /** Called with each DATA_CORRUPT error of the open store, before that error is thrown. */
  readonly onDamage?: ((error: NarsesError) => void) | undefined;
}

export interface GuardOptions extends DamageOptions {
  /** Reads cause at most this many bytes to be verified per second. A large database trusts its tables for longer. */
  readonly bytesPerSecond: number;
}

export class LevelGuard {
  readonly #directory: string;
  readonly #options: GuardOptions;
  readonly #manifest: Manifest;
  /** The tables that were not verified in the current period. */
  #due = new TableSet([]);
  #periodEndMs = 0;
  #tableBytes = 0;
  /** The tables that `beforeOpen` has left out, and that no read has verified since. */
  readonly #unverified = new Set<string>();
  /** The time until which the tables that were verified again have used up the rate. */
  #paidMs = 0;
  /** An error may pass through several layers, and is reported only once. */
  #reported: NarsesError | undefined;

  constructor(directory: string, options: GuardOptions) {
    this.#directory = directory;
    this.#options = options;
    this.#manifest = new Manifest(directory);
  }

  /**
   * Verifies the manifest, the logs and the newest tables, or all tables. It leaves a damaged database untouched.
   * @throws NarsesError DATA_CORRUPT or DISK_FAILED.
   */
  beforeOpen(all: boolean): void {
    const directory = this.#directory;
    const names = namesIn(directory);
    refuseHalfRebuilt(directory, names);
    // `openLevel` decides whether such a database is new or lost.
    if (!names.includes("CURRENT") || isHalfCreated(directory)) return;
    for (const log of names.filter(isLog)) checkFile(directory, log);
    const marker = joinPath(directory, UNCHECKED);
    const earlier = names.includes(UNCHECKED) ? statSync(marker) : undefined;
    const earlyEnds = earlier !== undefined && Date.now() - earlier.mtimeMs < EARLY_END_MS ? earlier.size + 1 : 0;
    let left = all ? Infinity : CHECKED_AT_OPEN_BYTES * EARLY_END_FACTOR ** earlyEnds;
    const older: Table[] = [];
    for (const table of this.#beginPeriod()) {
      if (left > 0) left -= checkFile(directory, table.name);
      else older.push(table);
    }
    // LevelDB notices a missing table, but would go on without the writes of a missing log.
    const { log } = this.#manifest;
    if (log !== undefined && !names.includes(log)) {
      const file = joinPath(directory, log);
      throw dataCorrupt(`${file} is missing`, FETCH_STATE, { path: directory, file });
    }
    this.#due = new TableSet(older);
    for (const { name } of older) this.#unverified.add(name);
    if (older.length > 0) attempt("writing", marker, () => writeFileSync(marker, "x".repeat(earlyEnds)));
  }

  afterClose(): void {
    rmSync(joinPath(this.#directory, UNCHECKED), { force: true });
  }

  /**
   * Verifies the tables that may hold the keys from `from` to `to`, unless they are still trusted.
   * @throws NarsesError DATA_CORRUPT or DISK_FAILED. Pass it to {@link failed}.
   */
  beforeRead(from: Uint8Array, to: Uint8Array = from): void {
    if (performance.now() >= this.#periodEndMs) this.#due = new TableSet(this.#beginPeriod());
    if (this.#due.size === 0 || (this.#unverified.size === 0 && !this.#mayVerifyAgain())) return;
    for (const table of this.#due.overlapping(keyText(from), keyText(to))) {
      const isAgain = !this.#unverified.has(table.name);
      if (isAgain && !this.#mayVerifyAgain()) continue;
      const bytes = checkFile(this.#directory, table.name);
      if (isAgain) this.#paidMs = Math.max(this.#paidMs, performance.now()) + this.#msFor(bytes);
      this.#unverified.delete(table.name);
      this.#due.delete(table);
    }
  }

  /** All tables fall due at once. Without this check, one slot would verify a whole large state. */
  #mayVerifyAgain(): boolean {
    return this.#paidMs <= performance.now() + BURST_MS;
  }

  #msFor(bytes: number): number {
    return (1_000 * bytes) / this.#options.bytesPerSecond;
  }

  /** The size of the tables, as of the last time that they were listed. */
  get tableBytes(): number {
    return this.#tableBytes;
  }

  /** Returns the size of the database on the disk. If the manifest is damaged, that is its last known size. */
  storedBytes(): number {
    try {
      this.#manifest.readOn();
    } catch {
      // The next read or the scrub reports the damage.
    }
    return this.#manifest.bytes;
  }

  /** Translates an error of the open database, and reports it if it means damage. */
  failed(operation: string, error: unknown): NarsesError {
    const failure = levelFailed(operation, this.#directory, error);
    if (failure.code !== "DATA_CORRUPT" || failure === this.#reported) return failure;
    this.#reported = failure;
    this.#options.onDamage?.(failure);
    return failure;
  }

  /** Returns all tables, newest first. */
  #beginPeriod(): readonly Table[] {
    const { tables } = this.#manifest.readOn();
    this.#tableBytes = tables.reduce((sum, table) => sum + table.bytes, 0);
    this.#periodEndMs = performance.now() + Math.max(TABLE_TRUSTED_MS, this.#msFor(this.#tableBytes));
    return tables;
  }
}

/** LevelDB goes on writing at its old offset, so the file keeps its length, and only its space is freed. */
function emptyInfoLog(directory: string): void {
  const path = joinPath(directory, "LOG");
  try {
    if (statSync(path).blocks * SECTOR_BYTES > INFO_LOG_BYTES_MAX) truncateSync(path);
  } catch {
    // The file only helps with debugging LevelDB itself.
  }
}

/**
 * Verifies all files of a database, which may be open. It yields the size of each file, so the caller sets the pace.
 * It goes through the tables in ascending order of their numbers, from `place.at` on, and keeps `place` up to date.
 * It also empties the file LOG, if that has grown large.
 * @throws NarsesError DATA_CORRUPT with `file` and `offset`, or DISK_FAILED.
 */
export function* scrubFiles(directory: string, place: { at: number } = { at: 0 }): Generator<number> {
  const manifest = new Manifest(directory);
  yield* manifest.steps();
  emptyInfoLog(directory);
  for (const name of namesIn(directory).filter(isLog)) yield checkFile(directory, name);
  for (const { name } of manifest.tables.toReversed()) {
    const number = Number.parseInt(name, 10);
    if (number < place.at) continue;
    place.at = number;
    yield checkFile(directory, name);
  }
}
