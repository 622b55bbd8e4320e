/**
 * Keeps one rule for TCP and websockets: when libp2p calls a connection closed, its socket is closed.
 *
 * libp2p stops counting a connection at that moment, but it can leave the socket to the peer's mercy. It resets a
 * websocket with a close code that every implementation refuses to send. It does not wait for the end of a polite
 * close. After a peer's half-close, it keeps a TCP socket until the peer has read everything.
 */
import type { AbortOptions, MultiaddrConnection, Transport, Upgrader } from "@libp2p/interface";
import { describe, reset } from "../connections/describe.ts";
import { limitNegotiation } from "./guard.ts";
import { endWebSocket, type AnyWebSocket } from "./websockets.ts";

/** The private parts of libp2p's two kinds of connection. Tests detect their removal. */
interface RawConnection extends MultiaddrConnection {
  readonly socket?: { destroy(): void };
  readonly websocket?: AnyWebSocket;
  sendClose?(options?: AbortOptions): Promise<void>;
}

/** Resolves when the socket is closed. The peer may take until the signal to receive the last bytes and to answer. */
function closePolitely(websocket: AnyWebSocket, { signal }: AbortOptions = {}): Promise<void> {
  return new Promise((resolve) => {
    websocket.addEventListener("close", () => resolve());
    signal?.addEventListener("abort", () => resolve());
    websocket.close();
    if (signal?.aborted === true) resolve();
  });
}

function tieToSocket(connection: RawConnection): void {
  const { socket, websocket } = connection;
  if (websocket?.terminate !== undefined) connection.sendClose = (options) => closePolitely(websocket, options);
  connection.addEventListener("close", () => {
    socket?.destroy();
    if (websocket !== undefined) endWebSocket(websocket);
  });
}

async function upgrade<T>(connection: MultiaddrConnection, run: () => Promise<T>): Promise<T> {
  tieToSocket(connection);
  try {
    return await run();
  } catch (problem) {
    // The websocket transport would leave a dialled connection open. It would close an accepted one without catching
    // the error of that close, which ends the process.
    reset(connection, describe(problem));
    throw problem;
  }
}

function closing(inner: Upgrader, report: (reason: string) => void): Upgrader {
  const own: Pick<Upgrader, "upgradeInbound" | "upgradeOutbound"> = {
    upgradeOutbound: (connection, options) => upgrade(connection, () => inner.upgradeOutbound(connection, options)),
    async upgradeInbound(connection, options) {
      let isUpgraded = false;
      const drop = (problem: string): void => {
        report(problem);
        reset(connection, problem);
      };
      limitNegotiation(connection, () => isUpgraded, drop);
      await upgrade(connection, () => inner.upgradeInbound(connection, options));
      isUpgraded = true;
    },
  };
  return Object.assign(Object.create(inner) as Upgrader, own);
}

/** Wraps a transport. `report` is called when a peer is disconnected because it negotiates without end. */
export function withSocketsClosed<C>(
  create: (components: C) => Transport,
  report: (reason: string) => void,
): (components: C) => Transport {
  return (components) => {
    const transport = create(components);
    const createListener = transport.createListener.bind(transport);
    const dial = transport.dial.bind(transport);
    transport.createListener = (options) => createListener({ ...options, upgrader: closing(options.upgrader, report) });
    transport.dial = (address, options) => dial(address, { ...options, upgrader: closing(options.upgrader, report) });
    return transport;
  };
}
