import type { Hasher } from "@narses/core";
import { sha256 as native, shake256 } from "#native";

/** Returns the 32-byte SHA-256 hash of the concatenated parts. A small message takes about 1 µs in Node. */
export const sha256: (...parts: readonly Uint8Array[]) => Uint8Array = native;

export const hasher: Hasher = { sha256, shake256 };
