/**
 * Carries frames between two nodes as a byte stream. Frames pass through the production write queue and frame reader,
 * and the bytes are split at arbitrary points. A reset loses the bytes in transit, even in the middle of a frame.
 */
import { FrameReader, WriteQueue } from "@narses/network/frames";
import type { Random } from "../base/random.ts";
import type { Network } from "./network.ts";

export interface StreamOptions {
  readonly network: Network;
  readonly random: Random;
  readonly from: number;
  readonly to: number;
  /** The maximum number of queued bytes, beyond which frames are dropped. It must hold the largest frame. */
  readonly queueBytesMax: number;
  readonly frameBytesMax: number;
  /** Returns the time for the reader's deadlines, in milliseconds. */
  readonly nowMs: () => number;
  readonly onFrame: (frame: Uint8Array) => void;
  /** Called when the reader rejects the bytes or when bytes were lost. */
  readonly onBroken: (problem: string) => void;
}

/** The possible maximum sizes of a piece. Small pieces split frames, and large ones hold several. */
const PIECE_BYTES_MAX: readonly number[] = [64, 1_460, 65_536];

/** One direction of a connection. */
export class Stream {
  private readonly options: StreamOptions;
  private readonly queue: WriteQueue;
  private readonly reader: FrameReader;
  private closed = false;

  constructor(options: StreamOptions) {
    this.options = options;
    this.queue = new WriteQueue(options.queueBytesMax);
    this.reader = new FrameReader(options.frameBytesMax);
  }

  /** Queues a frame. Returns false if the frame is dropped. */
  send(frame: Uint8Array): boolean {
    return !this.closed && frame.length <= this.options.frameBytesMax && this.queue.push(frame);
  }

  /** Sends everything in the queue. */
  flush(): void {
    for (let chunk = this.queue.take(); chunk !== undefined; chunk = this.queue.take()) this.write(chunk);
  }

  /** Sends raw bytes, whether or not they form frames. */
  write(bytes: Uint8Array): void {
    const { network, random, from, to, nowMs, onFrame, onBroken } = this.options;
    const whole = random.chance(0.8);
    for (let at = 0; at < bytes.length && !this.closed;) {
      const length = whole ? bytes.length : random.int(1, random.pick(PIECE_BYTES_MAX));
      const piece = bytes.subarray(at, at + length);
      at += piece.length;
      network.stream(
        from,
        to,
        piece.length,
        () => {
          if (this.closed) return;
          const problem = this.reader.push(piece, nowMs(), onFrame);
          if (problem !== undefined) onBroken(problem);
        },
        () => {
          if (!this.closed) onBroken("bytes were lost");
        },
      );
    }
  }

  /** Closes the stream. Queued bytes and bytes in transit are lost. */
  close(): void {
    this.closed = true;
    this.queue.clear();
    this.reader.stop();
  }
}
