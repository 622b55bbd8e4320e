/** Observes the sockets of a server in the test's own process, and visits it as a client that never closes by itself. */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { expect, onTestFinished } from "vitest";
import { eventually, until } from "./wait.ts";

export const ignore = (): void => undefined;

/** The ways in which a client gives up. An abandoned connection stays open and silent. */
export const ENDINGS = ["reset", "half-close", "abandon"] as const;
export type Ending = (typeof ENDINGS)[number];

export function giveUp(socket: Socket, ending: Ending): void {
  if (socket.destroyed) return;
  if (ending === "reset") socket.resetAndDestroy();
  if (ending === "half-close") socket.end();
}

export interface Visit {
  readonly client: Socket;
  /** The server's end of the connection. */
  readonly server: Socket;
}

/** A port on loopback. Create it before the connections that it should see. */
export class WatchedPort {
  readonly port: number;
  /** The server's sockets, by the ports of their clients. */
  readonly accepted: Map<number | undefined, Socket> = new Map();
  readonly #visits = new Map<Visit, string>();
  readonly #clients: Socket[] = [];

  constructor(port: number) {
    this.port = port;
    const note = (message: unknown): void => {
      const { socket } = message as { socket: Socket };
      if (socket.localPort === port) this.accepted.set(socket.remotePort, socket);
    };
    subscribe("net.server.socket", note);
    onTestFinished(() => {
      unsubscribe("net.server.socket", note);
      for (const client of this.#clients) client.destroy();
    });
  }

  /** Connects a client that reads nothing, and keeps its side open when the server closes. */
  async visit(label: string = "a visitor"): Promise<Visit> {
    const client = connect({ host: "127.0.0.1", port: this.port, allowHalfOpen: true, noDelay: true });
    this.#clients.push(client.on("error", ignore));
    await once(client, "connect");
    const { localPort } = client;
    const server = await until(() => this.accepted.get(localPort), { pollMs: 1 });
    // The system may give the same port to a later client.
    this.accepted.delete(localPort);
    const visit = { client, server };
    this.#visits.set(visit, label);
    return visit;
  }

  /** Waits until the server has closed its socket of every visit. A failure lists the labels of the open ones. */
  async untilAllClosed(): Promise<void> {
    const open = (): string[] => [...this.#visits].filter(([{ server }]) => !server.closed).map(([, label]) => label);
    await eventually(() => expect(open()).toEqual([]));
  }
}
