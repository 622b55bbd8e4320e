/** Recognises the result of a payment that was submitted again. The verification page runs this code too. */

/** Returns the block of the first payment if this result only repeats it, so that no further money has moved. */
export function replayedFrom(result: unknown): number | undefined {
  const { replayed, seq } = (result ?? {}) as { readonly replayed?: unknown; readonly seq?: unknown };
  return replayed === true && typeof seq === "number" ? seq : undefined;
}
