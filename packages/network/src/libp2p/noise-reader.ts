/**
 * Splits a socket's bytes into noise messages, each a 2-byte length followed by that many bytes. Memory use depends on
 * the bytes received, not on the announced length.
 */
const LENGTH_BYTES = 2;

export class NoiseReader {
  /** The pieces of the unfinished message, including its length prefix. */
  #parts: Uint8Array[] = [];
  #received = 0;

  /** Calls `onMessage` for each complete, non-empty message in order. The callback may overwrite the message. */
  push(bytes: Uint8Array, onMessage: (message: Uint8Array) => void): void {
    if (bytes.length === 0) return; // Empty websocket messages would otherwise pile up in `#parts`.
    let rest = bytes;
    if (this.#received > 0) {
      this.#parts.push(bytes);
      this.#received += bytes.length;
      const extra = this.#received - this.#needed();
      if (extra < 0) return;
      const whole = joined(this.#parts, this.#needed());
      if (whole.length > LENGTH_BYTES) onMessage(whole.subarray(LENGTH_BYTES));
      rest = bytes.subarray(bytes.length - extra);
    }
    let at = 0;
    while (rest.length - at >= LENGTH_BYTES) {
      const end = at + LENGTH_BYTES + lengthAt(rest, at);
      if (end > rest.length) break;
      if (end > at + LENGTH_BYTES) onMessage(rest.subarray(at + LENGTH_BYTES, end));
      at = end;
    }
    this.#parts = at === rest.length ? [] : [rest.subarray(at)];
    this.#received = rest.length - at;
  }

  /** Returns the total size of the unfinished message, including its length prefix. */
  #needed(): number {
    const [first = NOTHING, second = NOTHING] = this.#parts;
    const [high, low] = first.length > 1 ? [first[0], first[1]] : [first[0], second[0]];
    return LENGTH_BYTES + (((high ?? 0) << 8) | (low ?? 0));
  }
}

const NOTHING = new Uint8Array(0);

const lengthAt = (bytes: Uint8Array, at: number): number => ((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0);

/** Returns the first `length` bytes of the parts, which end within the last part. */
function joined(parts: readonly Uint8Array[], length: number): Uint8Array {
  const whole = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    whole.set(part.subarray(0, length - at), at);
    at += part.length;
  }
  return whole;
}
