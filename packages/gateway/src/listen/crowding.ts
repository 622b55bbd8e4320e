/** Chooses the connection that an HTTP server closes when it has too many. */
import type { Server } from "node:http";
import type { Socket } from "node:net";
import { networkOf } from "./address.ts";
import { whenAnswered } from "./http.ts";

/** A TLS connection has two socket objects, which only their addresses connect. */
const nameOf = ({ remoteAddress, remotePort }: Socket): string => `${remoteAddress} ${remotePort}`;

/** The connections from one network, oldest first. */
interface Network {
  readonly all: Set<Connection>;
  /** Those that have never sent a request. */
  readonly silent: Set<Connection>;
}

interface Connection {
  readonly socket: Socket;
  readonly name: string;
  readonly network: string;
  /** The number of requests under way. */
  requests: number;
}

export class Crowding {
  readonly #byName = new Map<string, Connection>();
  readonly #networks = new Map<string, Network>();
  /** The connections that are only kept alive, in the order in which they became idle. */
  readonly #idle = new Set<Connection>();

  constructor(server: Server) {
    server.on("upgrade", ({ socket }) => this.#begin(socket));
    server.prependListener("request", ({ socket }, response) => {
      const connection = this.#begin(socket);
      whenAnswered(response, () => connection && this.#end(connection));
    });
  }

  add(socket: Socket): void {
    const connection = { socket, name: nameOf(socket), network: networkOf(socket.remoteAddress ?? ""), requests: 0 };
    const network = this.#networks.getOrInsertComputed(connection.network, () => ({
      all: new Set(),
      silent: new Set(),
    }));
    network.all.add(connection);
    network.silent.add(connection);
    this.#byName.set(connection.name, connection);
    socket.once("close", () => this.#forget(connection));
  }

  /**
   * Prefers the connection that has been idle longest. Otherwise the network with the most connections loses one: the
   * oldest that has never sent a request, or else the newest.
   */
  takeVictim(): Socket | undefined {
    let [victim] = this.#idle;
    if (victim === undefined) {
      const most = this.#networks.values().reduce((a, b) => (b.all.size > a.all.size ? b : a));
      [victim = [...most.all].at(-1)] = most.silent;
    }
    if (victim !== undefined) this.#forget(victim);
    return victim?.socket;
  }

  #begin(socket: Socket): Connection | undefined {
    const connection = this.#byName.get(nameOf(socket));
    if (connection === undefined) return undefined;
    connection.requests++;
    this.#idle.delete(connection);
    this.#networks.get(connection.network)?.silent.delete(connection);
    return connection;
  }

  #end(connection: Connection): void {
    connection.requests--;
    if (connection.requests === 0 && this.#byName.get(connection.name) === connection) this.#idle.add(connection);
  }

  #forget(connection: Connection): void {
    if (this.#byName.get(connection.name) === connection) this.#byName.delete(connection.name);
    this.#idle.delete(connection);
    const network = this.#networks.get(connection.network);
    network?.all.delete(connection);
    network?.silent.delete(connection);
    if (network?.all.size === 0) this.#networks.delete(connection.network);
  }
}
