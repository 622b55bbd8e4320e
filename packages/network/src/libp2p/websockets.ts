/**
 * Bounds libp2p's websocket transport. By itself, its listener accepts any number of connections, buffers messages of
 * 100 MiB, and leaves errors without a listener, which ends the process.
 */
import type { Server, Socket } from "node:net";
import { transportSymbol, type AbortOptions, type Listener, type Transport } from "@libp2p/interface";
import type { WebSocketsComponents } from "@libp2p/websockets";
import { ignore } from "../connections/describe.ts";
import { WEBSOCKET_MESSAGE_BYTES_MAX, type NetworkLimits } from "../limits.ts";

export interface AnyWebSocket {
  addEventListener(event: "close" | "error", listener: () => void): void;
  close(): void;
  /** Only `ws` has this. A standard WebSocket can only begin a close, which its platform completes. */
  terminate?(): void;
}

export function endWebSocket(websocket: AnyWebSocket): void {
  if (websocket.terminate === undefined) websocket.close();
  else websocket.terminate();
}

interface InboundWebSocket {
  on(event: "error", listener: () => void): void;
  terminate(): void;
}

/** The listener has no options for these bounds, so this code uses its private parts. Tests detect their removal. */
interface WebSocketListener extends Listener {
  readonly server: Server;
  readonly wsServer: { readonly options: { maxPayload: number } };
  onWsServerConnection(websocket: InboundWebSocket, request: { readonly socket: Socket }): void;
}

function boundListener(listener: WebSocketListener, { pendingConnectionsMax }: NetworkLimits): Listener {
  /** The connections that are no websockets yet, oldest first. libp2p counts only the others. */
  const waiting = new Set<Socket>();
  listener.wsServer.options.maxPayload = WEBSOCKET_MESSAGE_BYTES_MAX;
  // A failure to accept one connection leaves the port open. `listen` reports its own errors.
  listener.server.on("error", ignore);
  listener.server.on("connection", (socket) => {
    const [oldest] = waiting;
    if (oldest !== undefined && waiting.size >= pendingConnectionsMax) waiting.delete(oldest.destroy());
    waiting.add(socket);
    socket.once("close", () => waiting.delete(socket));
  });
  const accept = listener.onWsServerConnection.bind(listener);
  listener.onWsServerConnection = (websocket, request) => {
    waiting.delete(request.socket);
    // Any visitor can cause an error, with a frame that the websocket protocol forbids.
    websocket.on("error", () => websocket.terminate());
    accept(websocket, request);
  };
  const close = listener.close.bind(listener);
  listener.close = () => {
    for (const socket of waiting) socket.destroy();
    return close();
  };
  return listener;
}

/** The private method with which the websocket transport opens a websocket. A test detects its removal. */
const CONNECT = "_connect";
type Connect = (address: unknown, options: AbortOptions) => Promise<AnyWebSocket>;

/** The transport forgets a websocket whose dial is aborted. This closes it if it opens after all. */
function closeLateWebSockets(transport: Transport & { [CONNECT]?: Connect }): void {
  const connect = transport[CONNECT]?.bind(transport);
  if (connect === undefined) return;
  transport[CONNECT] = (address, { signal, ...options }) =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const abort = (): void => reject(new Error(`could not connect to ${String(address)}`));
      signal?.addEventListener("abort", abort);
      connect(address, options)
        .then((websocket) => {
          websocket.addEventListener("error", ignore);
          if (signal?.aborted === true) endWebSocket(websocket);
          else resolve(websocket);
        }, reject)
        .finally(() => signal?.removeEventListener("abort", abort));
    });
}

function bounded<C>(create: (components: C) => Transport, limits: NetworkLimits): (components: C) => Transport {
  return (components) => {
    const transport = create(components);
    closeLateWebSockets(transport);
    const createListener = transport.createListener.bind(transport);
    transport.createListener = (options) => boundListener(createListener(options) as WebSocketListener, limits);
    return transport;
  };
}

type Create = (components: WebSocketsComponents) => Transport;

const isWebSocket = (address: { toString(): string }): boolean =>
  /\/tcp\/\d+\/(?:tls\/(?:sni\/[^/]+\/)?)?wss?(?:\/|$)/.test(address.toString());

async function load(limits: NetworkLimits): Promise<Create> {
  const { webSockets } = await import("@libp2p/websockets");
  return bounded(webSockets({ inboundHandshakeTimeout: limits.dialMs }), limits);
}

/**
 * Returns the bounded websocket transport. Most processes never use it, so one that does not listen for websockets
 * loads it only when it dials the first.
 */
export async function webSocketTransport(listen: readonly string[], limits: NetworkLimits): Promise<Create> {
  if (listen.some(isWebSocket)) return load(limits);
  return (components) => {
    let loaded: Promise<Transport> | undefined;
    return {
      [transportSymbol]: true,
      [Symbol.toStringTag]: "@libp2p/websockets",
      dialFilter: (addresses) => addresses.filter(isWebSocket),
      listenFilter: () => [],
      createListener() {
        throw new TypeError("this node was not created to listen for websockets");
      },
      async dial(address, options) {
        loaded ??= load(limits).then((create) => create(components));
        return (await loaded).dial(address, options);
      },
    };
  };
}
