/** libp2p's websocket listener waits for ever for a connection's request, and cannot close while it waits. */
import type { Server } from "node:http";
import type { Duplex } from "node:stream";
import type { Listener, Transport } from "@libp2p/interface";

/** The listener has no option for a deadline, so this code uses two of its private fields. */
type WebSocketListener = Listener & { readonly server: Server; readonly http?: Server };

function addDeadline(listener: WebSocketListener, deadlineMs: number): Listener {
  const waiting = new Map<Duplex, NodeJS.Timeout>();
  const forget = (socket: Duplex): void => {
    clearTimeout(waiting.get(socket));
    waiting.delete(socket);
  };
  listener.server.once("listening", () => listener.http?.on("upgrade", (_request, socket) => forget(socket)));
  listener.server.on("connection", (socket) => {
    const timer = setTimeout(() => socket.destroy(), deadlineMs);
    waiting.set(socket, timer);
    socket.once("close", () => forget(socket));
  });
  const close = listener.close.bind(listener);
  listener.close = () => {
    for (const socket of waiting.keys()) socket.destroy();
    return close();
  };
  return listener;
}

/** Closes each inbound connection that has not asked for a websocket within `deadlineMs`. */
export function withDeadline<C>(
  create: (components: C) => Transport,
  deadlineMs: number,
): (components: C) => Transport {
  return (components) => {
    const transport = create(components);
    const createListener = transport.createListener.bind(transport);
    transport.createListener = (options) => addDeadline(createListener(options) as WebSocketListener, deadlineMs);
    return transport;
  };
}
