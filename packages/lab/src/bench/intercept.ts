/** Puts a benchmark between a replica and its transport, to delay, hold or count frames. */
import type { ClientConnection } from "@narses/core";
import type { ReplicaTransport } from "@narses/runtime";

export interface Interceptor {
  /** Decides when the replica gets a frame. Without a frame, the event is the start or the end of a connection. */
  arrive(from: "peer" | "client", frame: Uint8Array | undefined, deliver: () => void): void;
  /** Decides when a frame leaves for a client. */
  reply(frame: Uint8Array, send: () => void): void;
  sent?(frame: Uint8Array): void;
}

export function intercept(transport: ReplicaTransport, between: Interceptor): ReplicaTransport {
  const start = transport.start.bind(transport);
  const send = transport.send.bind(transport);
  const wrappers = new WeakMap<ClientConnection, ClientConnection>();
  const wrapped = (connection: ClientConnection): ClientConnection => {
    const wrapper = wrappers.get(connection) ?? {
      label: connection.label,
      close: (reason: string) => connection.close?.(reason),
      send: (frame: Uint8Array) => {
        between.reply(frame, () => connection.send(frame));
        return true;
      },
    };
    wrappers.set(connection, wrapper);
    return wrapper;
  };
  transport.start = (handlers) =>
    start({
      onPeer: (replica, connected) => between.arrive("peer", undefined, () => handlers.onPeer(replica, connected)),
      onPeerFrame: (from, frame) => between.arrive("peer", frame, () => handlers.onPeerFrame(from, frame)),
      onClientFrame: (from, frame) =>
        between.arrive("client", frame, () => handlers.onClientFrame(wrapped(from), frame)),
      onClientGone: (from) => between.arrive("client", undefined, () => handlers.onClientGone(wrapped(from))),
    });
  transport.send = (to, frame, bulk) => {
    const taken = send(to, frame, bulk);
    if (taken) between.sent?.(frame);
    return taken;
  };
  return transport;
}

/** Delays every frame once on its way. Timers of one length fire in order, so the frames keep theirs. */
export const delaying = (delayMs: number): Interceptor => ({
  arrive: (_from, _frame, deliver) => void setTimeout(deliver, delayMs),
  reply: (_frame, send) => void setTimeout(send, delayMs),
});
