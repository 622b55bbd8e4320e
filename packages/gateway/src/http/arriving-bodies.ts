/** Bounds the memory of the large bodies and WebSocket messages that have not arrived whole. */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import type { WebSocket } from "ws";
import { FairShare, type Caller } from "./fair-share.ts";
import { HttpError } from "./http-error.ts";

/** The large bodies that are still arriving take at most this much. The caller who has most then loses a connection. */
const GATEWAY_ARRIVING_BYTES_MAX = 512 << 20;
/** A connection has one body at a time, so the number of connections bounds the bodies up to this size. */
const FREE_BYTES = 96 << 10;

/** No token has been checked at this point, so anybody could invent many. */
const addressOf = ([, address = ""]: Caller): Caller => [address];

export class ArrivingBodies {
  readonly #room: FairShare;

  constructor(capacity: number = GATEWAY_ARRIVING_BYTES_MAX) {
    this.#room = new FairShare(capacity);
  }

  /** @throws HttpError OVERLOADED if the caller has its share already. */
  admit(incoming: IncomingMessage, bytes: number, callerOf: () => Caller): void {
    if (bytes <= FREE_BYTES || incoming.complete) return;
    const release = this.#room.take(addressOf(callerOf()), bytes, () => incoming.socket.destroy());
    if (release === undefined)
      throw new HttpError(503, "OVERLOADED", "too many large bodies are arriving; send this request again later");
    incoming.once("close", release);
  }

  /** `ws` does not tell the length of a message before its end, so a long one counts as the longest that is allowed. */
  watch(socket: WebSocket, stream: Duplex, bytesMax: number, caller: Caller): void {
    let arrived = 0;
    let release: (() => void) | undefined;
    const end = (): void => {
      release?.();
      [arrived, release] = [0, undefined];
    };
    stream.prependListener("data", ({ length }: Buffer) => {
      arrived += length;
      if (arrived <= FREE_BYTES) return;
      release ??= this.#room.take(addressOf(caller), bytesMax, () => socket.terminate());
      if (release === undefined) socket.terminate();
    });
    socket.on("message", end).on("close", end);
  }
}
