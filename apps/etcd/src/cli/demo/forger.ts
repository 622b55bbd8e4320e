/** Makes one replica of the demo Byzantine: it changes a value in the blocks that it sends to gateways. */
import type { ClientConnection } from "@narses/core";
import type { TransportContext } from "@narses/host";
import { createTransport } from "@narses/network";
import type { ReplicaTransport } from "@narses/runtime";

export class Forger {
  /** The first replica that sends the value becomes the liar, because a gateway takes its blocks from only one. */
  liar: number | undefined;
  readonly #truth: Buffer;
  readonly #lie: Buffer;

  /** The two texts have the same length, so that a forged block still decodes. */
  constructor(truth: string, lie: string) {
    this.#truth = Buffer.from(truth);
    this.#lie = Buffer.from(lie);
  }

  transport(context: TransportContext): ReplicaTransport {
    const inner = createTransport(context);
    // The replica compares connections by identity, so each has one wrapper.
    const wrappers = new WeakMap<ClientConnection, ClientConnection>();
    const wrap = (connection: ClientConnection): ClientConnection => {
      const wrapper = wrappers.get(connection) ?? {
        label: connection.label,
        send: (frame) => connection.send(this.#forge(context.self, frame)),
      };
      wrappers.set(connection, wrapper);
      return wrapper;
    };
    return {
      start: (handlers) =>
        inner.start({
          ...handlers,
          onClientFrame: (connection, frame) => handlers.onClientFrame(wrap(connection), frame),
          onClientGone: (connection) => handlers.onClientGone(wrap(connection)),
        }),
      send: (to, frame, bulk) => inner.send(to, frame, bulk),
      stop: () => inner.stop(),
      addresses: () => inner.addresses(),
      peers: () => inner.peers(),
    };
  }

  #forge(replica: number, frame: Uint8Array): Uint8Array {
    const copy = Buffer.from(frame);
    const at = copy.indexOf(this.#truth);
    if (at < 0) return frame;
    this.liar ??= replica;
    if (replica !== this.liar) return frame;
    copy.set(this.#lie, at);
    return copy;
  }
}
