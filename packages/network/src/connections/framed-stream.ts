/**
 * A framed stream is the only stream on a connection to one peer. It handles framing, the bounded queue, batched
 * writes, heartbeats and deadlines. It does not know who the peer is.
 */
import type { Connection, Stream, StreamMessageEvent } from "@libp2p/interface";
import { describe, ignore, reset, shielded } from "./describe.ts";
import { FrameReader } from "../framing/frame-reader.ts";
import { FAST_PATH_HEAD_BYTES, FAST_PATH_TAIL_BYTES, openFastPath, type FastPath } from "../libp2p/fast-path.ts";
import { isHeartbeat } from "../framing/heartbeat.ts";
import type { Budget, NetworkLimits } from "../limits.ts";
import { deferWindowUpdates } from "../libp2p/window.ts";
import type { Clock, Turn } from "./turn.ts";
import { WriteQueue } from "../framing/write-queue.ts";

/** A stream yields to the rest of the process after this many bytes and goes on in the next turn. */
export const TURN_BYTES_MAX: number = 256 << 10;
/** A graceful close may take this long before the connection is reset. */
const FINISH_MS = 300;
export const PING: Uint8Array = new Uint8Array(0);

/**
 * Totals over all streams to one peer. Frame counts exclude handshakes and heartbeats. Byte counts include them, and
 * the 4-byte length prefixes.
 */
export interface Counters {
  framesSent: number;
  framesReceived: number;
  bytesSent: number;
  bytesReceived: number;
  /**
   * The number of writes to the stream. There is at most one per turn, unless more than `WRITE_BYTES_MAX` are queued.
   */
  writes: number;
  /** The number of frames dropped because the queue was full, the frame was too large, or the connection broke. */
  dropped: number;
}

export const newCounters = (): Counters => ({
  framesSent: 0,
  framesReceived: 0,
  bytesSent: 0,
  bytesReceived: 0,
  writes: 0,
  dropped: 0,
});

/** The state that all streams of one transport share. */
export interface StreamContext {
  readonly limits: NetworkLimits;
  readonly clock: Clock;
  readonly turn: Turn;
  /** Every open stream: the transport's tick walks over it. */
  readonly framedStreams: Set<FramedStream>;
}

interface StreamOptions {
  readonly connection: Connection;
  readonly stream: Stream;
  readonly counters: Counters;
  readonly queueBytesMax: number;
  readonly queueBudget?: Budget | undefined;
  readonly partialBudget?: Budget | undefined;
  /** The largest frame that the stream may send. */
  readonly sendBytesMax: number;
  /** Builds the keep-alive frame. The default is an empty frame. */
  readonly heartbeat?: () => Uint8Array;
  /**
   * Called once, with a reason for the log. `byPeer` is true when the other side or the network ended the connection.
   */
  readonly onClose: (reason: string, byPeer: boolean) => void;
}

export class FramedStream {
  readonly connection: Connection;
  readonly counters: Counters;
  /** Called for each frame except heartbeats. */
  onFrame: (frame: Uint8Array) => void = ignore;
  onHeartbeat: (frame: Uint8Array) => void = ignore;
  readonly #context: StreamContext;
  readonly #stream: Stream;
  readonly #options: StreamOptions;
  readonly #queue: WriteQueue;
  readonly #reader: FrameReader;
  readonly #accept: (frame: Uint8Array) => void;
  #open = false;
  #fastPath: FastPath | undefined;
  #writable = true;
  /** True while queued bytes wait for the end of the turn, so that other streams can write first. */
  #yielded = false;
  #closed = false;
  #heardMs: number;
  #wroteMs: number;
  /**
   * The time of the last write by the host's clock. A hidden browser tab throttles timers, which slows `Clock` down.
   */
  #wroteAtMs: number = performance.now();
  readonly #handshakeDeadlineMs: number;

  /** A stream begins in its handshake: frames are capped at `helloBytesMax` until {@link open} is called. */
  constructor(context: StreamContext, options: StreamOptions, helloBytesMax: number) {
    this.connection = options.connection;
    this.counters = options.counters;
    this.#context = context;
    this.#stream = options.stream;
    this.#options = options;
    this.#queue = new WriteQueue(options.queueBytesMax, options.queueBudget);
    this.#reader = new FrameReader(helloBytesMax, options.partialBudget);
    this.#accept = (frame) => this.#deliver(frame);
    this.#heardMs = this.#wroteMs = context.clock.ms;
    this.#handshakeDeadlineMs = context.clock.ms + context.limits.handshakeMs;
    context.framedStreams.add(this);
    this.#listen();
  }

  get closed(): boolean {
    return this.#closed;
  }

  get queuedBytes(): number {
    return this.#queue.bytes + this.#stream.writeBufferLength + (this.#fastPath?.queuedBytes ?? 0);
  }

  /** Ends the handshake. From now on, incoming frames may have up to `frameBytesMax` bytes. */
  open(frameBytesMax: number): void {
    this.#open = true;
    this.#reader.frameBytesMax = frameBytesMax;
    const acknowledge = deferWindowUpdates(this.#stream);
    this.#fastPath = openFastPath(this.#stream, (payload) => {
      this.#read(payload);
      acknowledge(payload.length);
    });
  }

  /**
   * Queues a frame, to be written after the current callback. Returns false and drops the frame if the stream is
   * closed, the frame is too large or the queue is full.
   */
  send(frame: Uint8Array, bulk = false): boolean {
    if (this.#closed) return false;
    if (frame.length > this.#options.sendBytesMax || !this.#queue.push(frame, bulk)) {
      this.counters.dropped += 1;
      return false;
    }
    if (this.#open && frame.length > 0 && !isHeartbeat(frame)) this.counters.framesSent += 1;
    // A stream that has yielded is already scheduled.
    if (!this.#yielded) this.#context.turn.soon(this);
    return true;
  }

  /** Ensures that no later frame overtakes a bulk frame that is queued now. */
  barrier(): void {
    this.#queue.barrier();
  }

  /** Writes queued bytes until the stream is full or this turn's share is used up. */
  run(): void {
    this.#yielded = false;
    // The stream emits "drain" as soon as it has any room, and it buffers without limit. Keep the backlog in our
    // bounded queue instead.
    if (this.#stream.writableNeedsDrain) this.#writable = false;
    let share = TURN_BYTES_MAX;
    while (this.#writable && !this.#closed && share > 0) {
      const buffer = this.#queue.take(FAST_PATH_HEAD_BYTES, FAST_PATH_TAIL_BYTES);
      if (buffer === undefined) return;
      const bytes = buffer.length - FAST_PATH_HEAD_BYTES - FAST_PATH_TAIL_BYTES;
      share -= bytes;
      this.counters.writes += 1;
      this.counters.bytesSent += bytes;
      this.#wroteMs = this.#context.clock.ms;
      this.#wroteAtMs = performance.now();
      try {
        this.#writable =
          this.#fastPath?.send(buffer) === true
            ? this.#fastPath.writable
            : this.#stream.send(buffer.subarray(FAST_PATH_HEAD_BYTES, FAST_PATH_HEAD_BYTES + bytes));
      } catch (problem) {
        this.close(`cannot write: ${describe(problem)}`);
      }
    }
    if (this.#writable && this.#queue.bytes > 0) this.#yield();
  }

  /** Checks the deadlines and sends a heartbeat when one is due. Called on each tick of the clock. */
  tick(): void {
    const { clock, limits } = this.#context;
    const now = clock.ms;
    if (!this.#open && now >= this.#handshakeDeadlineMs)
      return this.close(`no complete handshake within ${limits.handshakeMs} ms`);
    if (now >= this.#reader.deadlineMs(limits.frameMs))
      return this.close(`a frame was still incomplete after ${limits.frameMs} ms`);
    if (now - this.#heardMs >= limits.silenceMs) return this.close(`silent for ${limits.silenceMs / 1_000} s`);
    if (!this.#writable && now - this.#wroteMs >= limits.silenceMs)
      return this.close(`the peer read no data for ${limits.silenceMs} ms`);
    if (this.#open && this.#queue.bytes === 0 && now - this.#wroteMs >= limits.pingMs) this.beat();
  }

  /** Sends a heartbeat. */
  beat(): void {
    if (this.#open) this.send(this.#options.heartbeat?.() ?? PING);
  }

  /** Drops the connection. */
  close(reason: string, byPeer = false): void {
    if (!this.#end()) return;
    // The reset must not run inside a libp2p event, because the muxer still writes after it reports a closed stream.
    queueMicrotask(() => reset(this.connection, reason));
    this.#options.onClose(reason, byPeer);
  }

  /** Writes queued frames, then closes gracefully. Never rejects. `onClose` is called before this method returns. */
  async finish(reason: string): Promise<void> {
    if (this.#closed) return;
    this.run();
    if (!this.#end()) return;
    this.#options.onClose(reason, false);
    try {
      await this.connection.close({ signal: AbortSignal.timeout(FINISH_MS) });
    } catch (problem) {
      reset(this.connection, describe(problem));
    }
  }

  #yield(): void {
    this.#yielded = true;
    this.#context.turn.add(this);
  }

  #end(): boolean {
    if (this.#closed) return false;
    this.#closed = true;
    this.#context.framedStreams.delete(this);
    this.#reader.stop();
    this.counters.dropped += this.#queue.length;
    this.#queue.clear();
    return true;
  }

  #listen(): void {
    const stream = this.#stream;
    stream.addEventListener("message", (event: StreamMessageEvent) => this.#read(event.data));
    stream.addEventListener("drain", () => {
      this.#writable = true;
      // Yield instead of writing now. A fast socket drains on the next tick, and would starve the other peers.
      if (this.#queue.bytes > 0) this.#yield();
    });
    stream.addEventListener("remoteCloseWrite", () => this.close("closed by the peer", true));
    stream.addEventListener("close", ({ error }) => {
      this.close(error === undefined ? "connection closed" : `connection lost: ${describe(error)}`, true);
    });
    // It may have closed while the protocol was negotiated, before there was a listener.
    if (stream.status !== "open") queueMicrotask(() => this.close("connection closed", true));
  }

  #read(data: StreamMessageEvent["data"]): void {
    if (this.#closed) return;
    const now = this.#context.clock.ms;
    this.#heardMs = now;
    this.counters.bytesReceived += data.byteLength;
    for (const chunk of data instanceof Uint8Array ? [data] : data) {
      const problem = this.#reader.push(chunk, now, this.#accept);
      if (problem !== undefined) return this.close(problem);
      if (this.#closed) return;
    }
    if (this.#open && this.#queue.bytes === 0 && performance.now() - this.#wroteAtMs >= this.#context.limits.pingMs)
      this.beat();
  }

  #deliver(frame: Uint8Array): void {
    if (frame.length === 0) return;
    if (this.#open && isHeartbeat(frame)) return shielded(() => this.onHeartbeat(frame));
    if (this.#open) this.counters.framesReceived += 1;
    shielded(() => this.onFrame(frame));
  }
}
