/**
 * Holds frames in order, in about as much memory as they take on the wire. An array costs some 200 bytes beyond its
 * content, so the small frames of a long list are packed together. A short list copies nothing.
 */
import { ownBytes } from "@narses/core";

const GROUP_FRAMES = 256;
/** A frame of this size is not packed, so that the queues of several peers can share it. */
const LARGE_BYTES = 4_096;

interface Group {
  /** The length of each frame, up to `LARGE_BYTES`. */
  readonly lengths: Uint16Array;
  readonly small: Uint8Array;
  readonly large: Uint8Array[];
}

function pack(frames: readonly Uint8Array[]): Group {
  const lengths = new Uint16Array(frames.map(({ length }) => Math.min(length, LARGE_BYTES)));
  const small = new Uint8Array(lengths.reduce((sum, length) => (length < LARGE_BYTES ? sum + length : sum), 0));
  const large: Uint8Array[] = [];
  let at = 0;
  for (const frame of frames) {
    if (frame.length >= LARGE_BYTES) {
      large.push(ownBytes(frame));
    } else {
      small.set(frame, at);
      at += frame.length;
    }
  }
  return { lengths, small, large };
}

function unpack({ lengths, small, large }: Group): Uint8Array[] {
  let end = 0;
  return Array.from(lengths, (length) => {
    if (length === LARGE_BYTES) return large.shift() as Uint8Array; // Each such length stands for one large frame.
    end += length;
    return small.subarray(end - length, end);
  });
}

export class FrameList {
  /** The next frames, in reverse order. */
  #oldest: Uint8Array[] = [];
  readonly #groups: Group[] = [];
  #newest: Uint8Array[] = [];

  get length(): number {
    return this.#oldest.length + GROUP_FRAMES * this.#groups.length + this.#newest.length;
  }

  push(frame: Uint8Array): void {
    this.#newest.push(frame);
    if (this.#newest.length === GROUP_FRAMES) this.#groups.push(pack(this.#takeNewest()));
  }

  first(): Uint8Array | undefined {
    if (this.#oldest.length === 0) {
      const group = this.#groups.shift();
      this.#oldest = (group === undefined ? this.#takeNewest() : unpack(group)).reverse();
    }
    return this.#oldest.at(-1);
  }

  dropFirst(): void {
    if (this.first() !== undefined) this.#oldest.pop();
  }

  #takeNewest(): Uint8Array[] {
    const frames = this.#newest;
    this.#newest = [];
    return frames;
  }
}
