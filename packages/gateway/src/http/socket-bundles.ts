/**
 * Forwards the bundles that arrive on one WebSocket. It answers with the receipt, or else with the bare id. The page then
 * asks over HTTP, so that errors are explained in one place.
 */
import { encodeReceipt, type BundleMessage } from "@narses/client";
import type { WebSocket } from "ws";
import type { Caller } from "./fair-share.ts";
import { forwardForReceipt, type Forwards } from "./forward.ts";
import { ORDERED_COST, type Asked, type Guard } from "./guard.ts";
import type { KeyGate } from "./key-gate.ts";

/** The unanswered bundles of one WebSocket. A further one is refused unread. A page has one at a time. */
export const SOCKET_BUNDLES_MAX = 4;
/** A browser sees a message only when it is whole, so a larger receipt would look like silence on a slow link. */
const SOCKET_RECEIPT_BYTES_MAX = 128 << 10;
/** After a bundle has failed, the socket's next ones are refused unread for this long, so that forged ones cost little. */
const REST_MS = 100;

export interface SocketBundlesParts {
  readonly guard: Guard;
  readonly gate: KeyGate;
  readonly forwards: Forwards;
}

interface Link {
  /** Returns the HTTP request that a bundle with this token stands for. */
  readonly askedWith: (token: string) => Asked;
  readonly onAnswered: () => void;
}

export class SocketBundles {
  readonly #socket: WebSocket;
  readonly #parts: SocketBundlesParts;
  readonly #link: Link;
  /** A request costs more to build than a bundle to forward. Its token is still checked for each bundle. */
  #last: { readonly token: string; readonly asked: Asked; readonly caller: Caller } | undefined;
  #unanswered = 0;
  #restsUntilMs = 0;

  constructor(socket: WebSocket, parts: SocketBundlesParts, link: Link) {
    this.#socket = socket;
    this.#parts = parts;
    this.#link = link;
  }

  receive(message: BundleMessage): void {
    const { id } = message;
    if (this.#unanswered >= SOCKET_BUNDLES_MAX || performance.now() < this.#restsUntilMs) return this.#refuse(id);
    this.#unanswered++;
    void this.#receiptOf(message)
      .then((receipt) => this.#answer(id, receipt))
      .catch(() => {
        this.#restsUntilMs = performance.now() + REST_MS;
        this.#refuse(id);
      })
      .finally(() => this.#unanswered--);
  }

  async #receiptOf({ token, epoch, bundle }: BundleMessage): Promise<Uint8Array> {
    const { guard, gate, forwards } = this.#parts;
    if (this.#last?.token !== token) {
      const asked = this.#link.askedWith(token);
      this.#last = { token, asked, caller: guard.callerOf(asked) };
    }
    const { asked, caller } = this.#last;
    await gate.allowSigned(asked, "writer", ORDERED_COST);
    // The bundle is a view of whatever the socket has read with it.
    return forwards.run({ asked, caller, bundle: new Uint8Array(bundle), epoch }, async (connection, ...rest) =>
      encodeReceipt(await forwardForReceipt(connection, ...rest), connection.epochs.file),
    );
  }

  #answer(id: number, receipt: Uint8Array): void {
    this.#link.onAnswered();
    if (this.#socket.bufferedAmount + receipt.length > SOCKET_RECEIPT_BYTES_MAX) return this.#refuse(id);
    const message = Buffer.allocUnsafe(4 + receipt.length);
    message.writeUInt32BE(id);
    message.set(receipt, 4);
    this.#socket.send(message);
  }

  #refuse(id: number): void {
    this.#socket.send(`{"id":${id}}`);
  }
}
