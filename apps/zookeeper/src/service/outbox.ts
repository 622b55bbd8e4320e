/** The frames on their way to one client. They are written together, and only while the session is known to live. */
import type { Socket } from "node:net";

/** A connection with this many unsent bytes has no further requests answered until its client reads. */
const UNSENT_BYTES_PAUSE: number = 1 << 20;
/** A connection whose events make it exceed this many unsent bytes is closed. */
const UNSENT_BYTES_MAX: number = 32 << 20;

export class Outbox {
  readonly #socket: Socket;
  #frames: Buffer[] = [];
  #bytes = 0;
  /** The events that must follow the answer to a long read, because that shows the state before them. */
  #later: Buffer[] | undefined;
  #laterBytes = 0;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  get isCongested(): boolean {
    return this.#bytes + this.#socket.writableLength >= UNSENT_BYTES_PAUSE;
  }

  get isOverflowing(): boolean {
    return this.#bytes + this.#laterBytes + this.#socket.writableLength >= UNSENT_BYTES_MAX;
  }

  /** Keeps events back until the next answer has been added. */
  holdEvents(): void {
    this.#later = [];
  }

  addEvent(frame: Buffer): void {
    if (this.#later === undefined) return this.add(frame);
    this.#later.push(frame);
    this.#laterBytes += frame.length;
  }

  add(frame: Buffer): void {
    this.#frames.push(frame);
    for (const event of this.#later ?? []) this.#frames.push(event);
    this.#bytes += frame.length + this.#laterBytes;
    this.#later = undefined;
    this.#laterBytes = 0;
  }

  flush(): void {
    const [first] = this.#frames;
    if (first === undefined) return;
    this.#socket.write(this.#frames.length === 1 ? first : Buffer.concat(this.#frames, this.#bytes));
    this.#frames = [];
    this.#bytes = 0;
  }
}
