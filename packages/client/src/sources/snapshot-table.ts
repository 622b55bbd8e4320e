/** Fetches the page table of a snapshot in parts. Only the whole table can be checked against the state root. */
import { bytesEqual, NarsesError } from "@narses/core";
import { tableIn } from "./snapshot-call.ts";

/** A page table has a bucket and a hash for each page. */
const ENTRY_BYTES = 36;
/** Every release puts this many entries in each part but the last. */
const PART_ENTRIES = 16_384;

export interface TablePart {
  readonly source: number;
  readonly entries: Uint8Array;
  /** The bucket with which the next part begins, unless this part is the last. */
  readonly next: number | undefined;
}

export const wrongTable = (): NarsesError => new NarsesError("SNAPSHOT_INVALID", "it sent a wrong page table");

/** @throws NarsesError unless the part is full and moves on, or is the last. A donor thus cannot drag the table out. */
export function partIn(answer: unknown, source: number, from: number, bits: number): TablePart {
  const { entries, isLast } = tableIn(answer);
  const count = entries.length / ENTRY_BYTES;
  if (!Number.isInteger(count) || (!isLast && count < PART_ENTRIES)) throw wrongTable();
  if (isLast) return { source, entries, next: undefined };
  const next = new DataView(entries.buffer, entries.byteOffset).getUint32(entries.length - ENTRY_BYTES) + 1;
  if (next < from + count || next >= 2 ** bits) throw wrongTable();
  return { source, entries, next };
}

export async function allParts(partFrom: (bucket: number) => Promise<TablePart>): Promise<readonly TablePart[]> {
  const parts: TablePart[] = [];
  for (let from: number | undefined = 0; from !== undefined; from = parts.at(-1)?.next)
    parts.push(await partFrom(from));
  return parts;
}

export function joined(parts: readonly TablePart[]): Uint8Array {
  const table = new Uint8Array(parts.reduce((sum, { entries }) => sum + entries.length, 0));
  let at = 0;
  for (const { entries } of parts) {
    table.set(entries, at);
    at += entries.length;
  }
  return table;
}

/** Returns the sender of the first wrong part. Later parts may be true answers to questions that it has falsified. */
export function forgerOf(parts: readonly TablePart[], truth: Uint8Array): number | undefined {
  let at = 0;
  for (const { source, entries, next } of parts) {
    if (!bytesEqual(entries, truth.subarray(at, next === undefined ? undefined : at + entries.length))) return source;
    at += entries.length;
  }
  return undefined;
}
