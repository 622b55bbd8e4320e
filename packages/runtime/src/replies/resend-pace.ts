/**
 * Paces the repetition of large replies. A live connection loses nothing, so a reply that a client asks for again is
 * usually on its way. Its copies would delay all other answers, whose clients would then ask again too.
 */
import type { ClientConnection, Digest, SeqNum } from "@narses/core";
import { LARGE_REPLIES_REMEMBERED_MAX, RESEND_FREE_BYTES_MAX } from "../limits.ts";

/** A reply counts as on its way for as long as a link of 2 Mbit/s would need for it. */
const SENT_BYTES_PER_MS = 250;
/** One connection can make the replica read and hash large blocks at this rate. */
const READ_BYTES_PER_MS = 8 << 10;

interface Link {
  readonly sent: Map<string, number>;
  readsFromMs: number;
}

export class ResendPace {
  readonly #nowMs: () => number;
  readonly #links = new WeakMap<ClientConnection, Link>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  sent(connection: ClientConnection, bundle: Digest, seq: SeqNum, bytes: number): void {
    if (bytes <= RESEND_FREE_BYTES_MAX) return;
    const { sent } = this.#linkOf(connection);
    sent.set(`${bundle} ${seq}`, this.#nowMs() + bytes / SENT_BYTES_PER_MS);
    const [oldest = ""] = sent.keys();
    if (sent.size > LARGE_REPLIES_REMEMBERED_MAX) sent.delete(oldest);
  }

  isOnItsWay(connection: ClientConnection, bundle: Digest, seq: SeqNum): boolean {
    const untilMs = this.#links.get(connection)?.sent.get(`${bundle} ${seq}`);
    return untilMs !== undefined && this.#nowMs() < untilMs;
  }

  /** Notes that a block with this many bytes of results was read for the connection. */
  read(connection: ClientConnection, bytes: number): void {
    if (bytes <= RESEND_FREE_BYTES_MAX) return;
    const link = this.#linkOf(connection);
    link.readsFromMs = Math.max(link.readsFromMs, this.#nowMs()) + bytes / READ_BYTES_PER_MS;
  }

  mayRead(connection: ClientConnection): boolean {
    const link = this.#links.get(connection);
    return link === undefined || this.#nowMs() >= link.readsFromMs;
  }

  #linkOf(connection: ClientConnection): Link {
    const link = this.#links.get(connection) ?? { sent: new Map(), readsFromMs: -Infinity };
    this.#links.set(connection, link);
    return link;
  }
}
