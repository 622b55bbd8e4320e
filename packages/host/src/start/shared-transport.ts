/**
 * Shares one transport among all instances of a replica. Each instance sees a transport of its own, but connections to
 * peers that stay in the cluster survive the change of epoch.
 */
import { createTransport, type LastingTransport, type TransportOptions } from "@narses/network";
import type { ReplicaTransport } from "@narses/runtime";

export class Network {
  #open: LastingTransport | undefined;

  /** Returns the transport for the next instance. The previous instance must have stopped its transport first. */
  transport(options: TransportOptions): ReplicaTransport {
    let own: LastingTransport | undefined;
    return {
      start: async (handlers) => {
        own = this.#open;
        if (own?.enter(options, handlers) === true) return;
        own = createTransport(options);
        await this.close();
        this.#open = own;
        await own?.start(handlers);
      },
      send: (to, frame, bulk) => own?.send(to, frame, bulk) ?? false,
      flush: () => own?.flush?.(),
      addresses: () => own?.addresses() ?? [],
      peers: () => own?.peers() ?? [],
      stop: async () => {
        own?.leave();
        own = undefined;
      },
    };
  }

  /** Stops the underlying transport. Call this after the last instance has ended. */
  async close(): Promise<void> {
    await this.#open?.stop();
  }
}
