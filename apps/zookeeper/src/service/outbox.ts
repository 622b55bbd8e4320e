/** The frames on their way to one client. They are written together, and only while the session is known to live. */
import type { Socket } from "node:net";
import { Chunks } from "../protocol/chunks.ts";

/** A connection with this many unsent bytes has no further requests answered until its client reads. */
const UNSENT_BYTES_PAUSE: number = 1 << 20;
/** A connection whose events make it exceed this many unsent bytes is closed. */
const UNSENT_BYTES_MAX: number = 32 << 20;

export class Outbox {
  readonly #socket: Socket;
  readonly #frames = new Chunks();
  /** A blocked socket would keep several objects for each write, so flushed frames wait here until it drains. */
  readonly #flushed = new Chunks();
  /** The events that must follow the answer to a long read, because that shows the state before them. */
  #later: Chunks | undefined;

  constructor(socket: Socket) {
    this.#socket = socket;
    socket.on("drain", () => this.handOver());
  }

  get #unsentBytes(): number {
    return this.#frames.bytes + this.#flushed.bytes + this.#socket.writableLength;
  }

  get isCongested(): boolean {
    return this.#unsentBytes >= UNSENT_BYTES_PAUSE;
  }

  get isOverflowing(): boolean {
    return this.#unsentBytes + (this.#later?.bytes ?? 0) >= UNSENT_BYTES_MAX;
  }

  /** Keeps events back until the next answer has been added. */
  holdEvents(): void {
    this.#later = new Chunks();
  }

  addEvent(frame: Buffer): void {
    (this.#later ?? this.#frames).push(frame);
  }

  add(frame: Buffer): void {
    this.#frames.push(frame);
    if (this.#later !== undefined) this.#frames.push(this.#later.take());
    this.#later = undefined;
  }

  flush(): void {
    if (this.#frames.bytes === 0) return;
    this.#flushed.push(this.#frames.take());
    if (!this.#socket.writableNeedDrain) this.handOver();
  }

  /** Gives the flushed frames to the socket, even if it is blocked. Call it before the socket ends. */
  handOver(): void {
    if (this.#flushed.bytes > 0 && this.#socket.writable) this.#socket.write(this.#flushed.take());
  }
}
