/** Collects buffers. A small one takes far more memory than its bytes, so they are joined in groups. */

const GROUP_CHUNKS = 256;

export class Chunks {
  #groups: Buffer[] = [];
  #newest: Buffer[] = [];
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  push(chunk: Buffer): void {
    if (chunk.length === 0) return;
    this.#newest.push(chunk);
    this.#bytes += chunk.length;
    if (this.#newest.length < GROUP_CHUNKS) return;
    // `concat` may return a part of Node's pool, which would keep the whole pool alive.
    const joined = Buffer.concat(this.#newest);
    this.#groups.push(Buffer.alloc(joined.length, joined));
    this.#newest = [];
  }

  /** Removes all bytes and returns them. */
  take(): Buffer {
    const all = [...this.#groups, ...this.#newest];
    this.#groups = [];
    this.#newest = [];
    this.#bytes = 0;
    return all.length === 1 ? (all[0] as Buffer) : Buffer.concat(all);
  }
}
