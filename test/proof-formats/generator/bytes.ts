/** The notation of the specification. The generator uses no codec of Narses for layouts, so it checks the text too. */
import { createHash } from "node:crypto";

/** A text stands for its UTF-8 bytes. */
export type Piece = Uint8Array | string;

export const cat = (...pieces: readonly Piece[]): Buffer =>
  Buffer.concat(pieces.map((piece) => (typeof piece === "string" ? Buffer.from(piece) : piece)));
export const fromHex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex");
export const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");
export const H = (...pieces: readonly Piece[]): Buffer =>
  createHash("sha256")
    .update(cat(...pieces))
    .digest();
export const ZERO: Buffer = Buffer.alloc(32);
export const NOTHING: Buffer = Buffer.alloc(0);

const unsigned =
  (size: number) =>
  (value: number | bigint): Buffer =>
    fromHex(value.toString(16).padStart(2 * size, "0"));
export const u8 = unsigned(1);
export const u16 = unsigned(2);
export const u32 = unsigned(4);
export const u48 = unsigned(6);
export const u64 = unsigned(8);

/** Returns the piece after its length. */
export const sized = (size: (value: number) => Buffer, piece: Piece): Buffer => cat(size(cat(piece).length), piece);

/** Returns a copy with another byte at `at`, which counts from the end if it is negative. */
export function withByte(bytes: Uint8Array, at: number, value: number): Buffer {
  const copy = Buffer.from(bytes);
  copy[at < 0 ? copy.length + at : at] = value;
  return copy;
}

const leftCount = (leaves: readonly Piece[]): number => 2 ** Math.ceil(Math.log2(leaves.length) - 1);

export function merkleRoot(leaves: readonly Piece[]): Buffer {
  if (leaves.length === 0) return H();
  if (leaves.length === 1) return H(u8(0), ...leaves);
  return H(u8(1), merkleRoot(leaves.slice(0, leftCount(leaves))), merkleRoot(leaves.slice(leftCount(leaves))));
}

export function merklePath(leaves: readonly Piece[], index: number): readonly Buffer[] {
  if (leaves.length === 1) return [];
  const left = leaves.slice(0, leftCount(leaves));
  const right = leaves.slice(left.length);
  if (index < left.length) return [...merklePath(left, index), merkleRoot(right)];
  return [...merklePath(right, index - left.length), merkleRoot(left)];
}
