/** Reads and writes the unsigned LEB128 integers of session records. */

/** Writes `value` at `at`, and returns the offset after it. The target must have room for up to eight bytes. */
export function putVarint(target: Uint8Array, at: number, value: number): number {
  let rest = value;
  let end = at;
  while (rest >= 128) {
    target[end++] = (rest % 128) | 128;
    rest = Math.floor(rest / 128);
  }
  target[end++] = rest;
  return end;
}

export interface Varints {
  /**
   * Reads the next integer.
   * @throws the error from `corrupt` if the bytes run out or the integer exceeds 2^53 − 1.
   */
  next(): number;
  /** Offset of the first byte not read. */
  at(): number;
}

export function varints(bytes: Uint8Array, start: number, corrupt: () => Error): Varints {
  let at = start;
  return {
    at: () => at,
    next() {
      let value = 0;
      for (let factor = 1; ; factor *= 128) {
        const byte = bytes[at++];
        if (byte === undefined) throw corrupt();
        value += (byte & 127) * factor;
        if (byte < 128) break;
      }
      if (!Number.isSafeInteger(value)) throw corrupt();
      return value;
    },
  };
}

/** Encodes integers of up to 64 bits, such as session numbers. A smaller one gets the same bytes as above. */
export function encodeWideVarints(values: readonly (number | bigint)[]): Uint8Array {
  const out: number[] = [];
  for (const value of values) {
    let rest = BigInt(value);
    for (; rest >= 128n; rest >>= 7n) out.push(Number(rest & 127n) | 128);
    out.push(Number(rest));
  }
  return Uint8Array.from(out);
}

/** Returns a function that reads the next integer. It throws if the bytes run out or the integer exceeds 64 bits. */
export function wideVarints(bytes: Uint8Array, start: number, corrupt: () => Error): () => bigint {
  let at = start;
  return () => {
    let value = 0n;
    for (let shift = 0n; ; shift += 7n) {
      const byte = bytes[at++];
      if (byte === undefined || shift > 63n) throw corrupt();
      value += BigInt(byte & 127) << shift;
      if (byte < 128) return value;
    }
  };
}
