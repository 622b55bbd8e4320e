/**
 * Encodes which buckets are split when they overflow. This record is an entry of the state, so the root, a snapshot and
 * a transfer carry it, and the shape of the state follows from its entries alone:
 *
 *     u32 bytesMax, u32 below, then u32 for each bucket of `ahead`
 */
import { getU32, putU32 } from "../bytes.ts";

export const SPLIT_RULE_KEY = "c/split-pages";

export interface SplitRule {
  /** The weight above which a page is split. It never changes. */
  readonly bytesMax: number;
  /** The rule holds for all buckets below this one. */
  readonly below: number;
  /** The rule also holds for these higher buckets, which could not wait for their turn. */
  readonly ahead: readonly number[];
}

export const holdsFor = ({ below, ahead }: SplitRule, bucket: number): boolean =>
  bucket < below || ahead.includes(bucket);

export function encodeSplitRule({ bytesMax, below, ahead }: SplitRule): Uint8Array {
  const words = [bytesMax, below, ...ahead];
  const bytes = new Uint8Array(4 * words.length);
  for (const [i, word] of words.entries()) putU32(bytes, 4 * i, word);
  return bytes;
}

export function decodeSplitRule(bytes: Uint8Array): SplitRule {
  const [bytesMax = 0, below = 0, ...ahead] = Array.from({ length: bytes.length / 4 }, (_, i) => getU32(bytes, 4 * i));
  return { bytesMax, below, ahead };
}
