/**
 * Names the subpages of a bucket. A name is the hexadecimal form of these bytes:
 *
 *     a part of a split page   u32 bucket, then the cell of each branch on the way to it (see `branch.ts`)
 *     a large value            u32 bucket, u8 0, SHA-256 of its key
 *
 * A name depends only on the content of the state, so all replicas use the same ones.
 */
import { toHex } from "@narses/core";

export type SubpageName = string;
/** A number is the page of that bucket. */
export type PageId = number | SubpageName;

/** What a page holds in place of one of its subpages. */
export interface Reference {
  readonly name: SubpageName;
  readonly hash: Uint8Array;
}

const BUCKET_DIGITS = 8;
const VALUE_MARK = "00";
const DIGITS = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

/** Returns the text with which the names of all subpages below a page begin. */
export const prefixOf = (id: PageId): string =>
  typeof id === "string" ? id : id.toString(16).padStart(BUCKET_DIGITS, "0");

export const bucketOfId = (id: PageId): number =>
  typeof id === "number" ? id : Number.parseInt(id.slice(0, BUCKET_DIGITS), 16);

export const childName = (parent: PageId, cell: number): SubpageName => prefixOf(parent) + (DIGITS[cell] ?? "");

export const valueName = (bucket: number, keyHash: Uint8Array): SubpageName =>
  prefixOf(bucket) + VALUE_MARK + toHex(keyHash);

export const isValueName = (id: PageId): boolean => typeof id === "string" && id.startsWith(VALUE_MARK, BUCKET_DIGITS);

/** Returns the hexadecimal hash of the key whose value has this name. */
export const keyHashIn = (name: SubpageName): string => name.slice(BUCKET_DIGITS + VALUE_MARK.length);

/** Returns the number of branches above a page that is not a value. */
export const depthOf = (id: PageId): number => (typeof id === "number" ? 0 : (id.length - BUCKET_DIGITS) / 2);

/** Orders pages as the database does: by bucket, and each page before its subpages. */
export function compareIds(a: PageId, b: PageId): number {
  if (typeof a === "number" && typeof b === "number") return a - b;
  const [left, right] = [prefixOf(a), prefixOf(b)];
  if (left === right) return 0;
  return left < right ? -1 : 1;
}
