/**
 * Marks a database that holds pointers into the page log. A marked database always has the record "install", with
 * format 2. That record is otherwise blank unless an install is in progress.
 */
import { crc32 } from "node:zlib";
import { bytesEqual } from "@narses/core";
import { getU32, putU32 } from "../bytes.ts";
import { ANCHOR_BYTES, ANCHOR_VERSION, isIntactAnchor } from "../state/anchor.ts";

const MARKED_VERSION = 2;

function withVersion(record: Uint8Array, version: number): Uint8Array {
  const bytes = record.slice();
  putU32(bytes, 0, version);
  putU32(bytes, ANCHOR_BYTES - 4, crc32(bytes.subarray(0, ANCHOR_BYTES - 4)));
  return bytes;
}

export const marked = (install: Uint8Array = new Uint8Array(ANCHOR_BYTES)): Uint8Array =>
  withVersion(install, MARKED_VERSION);

export const isMarked = (stored: Uint8Array | undefined): boolean =>
  stored !== undefined && isIntactAnchor(stored) && getU32(stored, 0) === MARKED_VERSION;

/** Returns the record as the state store wrote it. A damaged record stays damaged. */
export function unmarked(stored: Uint8Array | undefined): Uint8Array | undefined {
  if (stored === undefined || !isMarked(stored)) return stored;
  return bytesEqual(stored, marked()) ? undefined : withVersion(stored, ANCHOR_VERSION);
}
