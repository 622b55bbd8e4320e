/**
 * libp2p's websocket listener does not listen for a websocket's `error`. Node ends a process in which such an event has
 * no listener, and any visitor can cause one with a frame that the websocket protocol forbids.
 */
import type { Listener, Transport } from "@libp2p/interface";

interface InboundSocket {
  on(event: "error", listener: () => void): void;
  terminate(): void;
}

/** The listener has no option for this, so this code wraps one of its methods. A test detects its removal. */
type WebSocketListener = Listener & { onWsServerConnection(socket: InboundSocket, request: unknown): void };

/** Ends an inbound connection whose websocket reports an error, and nothing else. */
export function withErrorsHandled<C>(create: (components: C) => Transport): (components: C) => Transport {
  return (components) => {
    const transport = create(components);
    const createListener = transport.createListener.bind(transport);
    transport.createListener = (options) => {
      const listener = createListener(options) as WebSocketListener;
      const accept = listener.onWsServerConnection.bind(listener);
      listener.onWsServerConnection = (socket, request) => {
        socket.on("error", () => socket.terminate());
        accept(socket, request);
      };
      return listener;
    };
    return transport;
  };
}
