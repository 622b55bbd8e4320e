/** One stream of a WebSocket. A write ends when the consumer has confirmed it, because a browser queues without limit. */
import { untilAborted } from "@narses/client";
import type { WebSocket } from "ws";
import { invalidRequest } from "./http-error.ts";
import type { ChangeSource } from "./live-streams.ts";
import { consumerGone, GATEWAY_STALL_MS_MAX, type Outlet } from "./outlet.ts";

/** A browser sees a message only when it is whole. With pieces of this size, a slow link still shows signs of life. */
const PIECE_BYTES = 8 << 10;

type ChangeListener = Parameters<ChangeSource>[0];

export class SocketOutlet implements Outlet {
  readonly #socket: WebSocket;
  readonly #id: Buffer = Buffer.alloc(4);
  readonly #onWrite: () => void;
  readonly #gone = new AbortController();
  /** A function for each piece that is not confirmed yet, in order. */
  readonly #unread: (() => void)[] = [];
  #sending: Promise<unknown> = Promise.resolve();
  #stalled: NodeJS.Timeout | undefined;
  #changeListener: ChangeListener | undefined;
  /** Why a change has ended the stream, if one has. */
  mistake: unknown;

  constructor(socket: WebSocket, id: number, onWrite: () => void) {
    this.#socket = socket;
    this.#id.writeUInt32BE(id);
    this.#onWrite = onWrite;
  }

  get signal(): AbortSignal {
    return this.#gone.signal;
  }

  readonly changes: ChangeSource = (listener) => void (this.#changeListener = listener);

  readonly drop = (): void => {
    this.#gone.abort(consumerGone());
    clearTimeout(this.#stalled);
    for (const confirm of this.#unread.splice(0)) confirm();
  };

  async write(text: string): Promise<void> {
    this.#onWrite();
    const sent = this.#sending.then(() => this.#send(Buffer.from(text)));
    this.#sending = sent;
    await (await sent).confirmed;
  }

  onRead(): void {
    const confirm = this.#unread.shift();
    confirm?.();
    if (this.#unread.length > 0) this.#stalled?.refresh();
    else clearTimeout(this.#stalled);
    this.#onWrite();
  }

  /** A wrong change ends the stream. */
  onChange(change: Parameters<ChangeListener>[0]): void {
    try {
      if (this.#changeListener === undefined)
        throw invalidRequest("only live questions with answers can change", "type");
      if (!this.signal.aborted) this.#changeListener(change);
    } catch (error) {
      this.mistake ??= error;
      this.drop();
    }
  }

  /** Hands the system one piece at a time, so the streams of a socket take turns, and an ended one leaves no queue. */
  async #send(bytes: Buffer): Promise<{ readonly confirmed: Promise<void> }> {
    let confirmed = Promise.resolve();
    for (let at = 0; at < bytes.length && !this.signal.aborted; at += PIECE_BYTES) {
      if (this.#unread.length === 0) this.#stalled = setTimeout(this.drop, GATEWAY_STALL_MS_MAX).unref();
      confirmed = new Promise((confirm) => this.#unread.push(confirm));
      const piece = Buffer.concat([this.#id, bytes.subarray(at, at + PIECE_BYTES)]);
      await untilAborted(new Promise((resolve) => this.#socket.send(piece, resolve)), this.signal).catch(this.drop);
    }
    return { confirmed };
  }
}
