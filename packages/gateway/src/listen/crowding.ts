/** Chooses the connection that an HTTP server closes when it has too many. */
import type { Server } from "node:http";
import type { Socket } from "node:net";
import { networkOf } from "./address.ts";
import { whenAnswered } from "./http.ts";

/** A TLS connection has two socket objects, which only their addresses connect. */
const nameOf = ({ remoteAddress, remotePort }: Socket): string => `${remoteAddress} ${remotePort}`;

export class Crowding {
  /** The number of requests under way on each connection that has had one. */
  readonly #requests = new Map<string, { count: number }>();

  constructor(server: Server) {
    server.on("upgrade", ({ socket }) => this.#requestsOf(socket).count++);
    server.prependListener("request", ({ socket }, response) => {
      const requests = this.#requestsOf(socket);
      requests.count++;
      whenAnswered(response, () => requests.count--);
    });
  }

  /**
   * Prefers the oldest connection that is only kept alive. Otherwise the network with the most connections loses one:
   * the oldest that has never sent a request, or else the newest. `sockets` ends with the newcomer.
   */
  victimAmong(sockets: readonly Socket[]): Socket | undefined {
    const idle = sockets.find((socket) => this.#requests.get(nameOf(socket))?.count === 0);
    if (idle !== undefined) return idle;
    const networks = new Map<string, Socket[]>();
    for (const socket of sockets) {
      const network = networkOf(socket.remoteAddress ?? "");
      networks
        .set(network, networks.get(network) ?? [])
        .get(network)
        ?.push(socket);
    }
    const most = [...networks.values()].reduce((a, b) => (b.length > a.length ? b : a), []);
    return most.find((socket) => !this.#requests.has(nameOf(socket))) ?? most.at(-1);
  }

  #requestsOf(socket: Socket): { count: number } {
    const name = nameOf(socket);
    const known = this.#requests.get(name);
    if (known !== undefined) return known;
    const requests = { count: 0 };
    if (!socket.destroyed) this.#requests.set(name, requests);
    socket.once("close", () => this.#requests.get(name) === requests && this.#requests.delete(name));
    return requests;
  }
}
