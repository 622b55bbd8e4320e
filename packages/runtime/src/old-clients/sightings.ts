/**
 * Remembers the clients, gateways and mirrors of releases up to 0.5, so that operators can find them before an upgrade.
 * Anybody can claim a client id, so this is only advice. A stranger never displaces a key that the cluster lists.
 */
import { fromHex, toHex, type ClientConnection, type ClientId, type ClusterConfig, type Hasher } from "@narses/core";
import { clientIdOf } from "@narses/wire";

/** A replica's status names at most this many old clients. Those that have proved a listed key come first. */
export const OLD_CLIENTS_MAX = 32;
const REMEMBERED_MS = 24 * 3_600_000;

export interface OldClient {
  readonly client: ClientId;
  /** The public key in hex, if the cluster lists it or the client has signed a bundle. */
  readonly key?: string;
  /** False if a connection has only claimed to be this client. */
  readonly isProven: boolean;
  /** True if the client has not read the current epoch. */
  readonly isBehind: boolean;
  /** This is 0 while the client is connected. */
  readonly agoMs: number;
}

interface Sighting {
  key: string | undefined;
  isProven: boolean;
  readonly connections: Set<ClientConnection>;
  left: { readonly atMs: number; readonly wasBehind: boolean };
}

interface Options {
  readonly cluster: Pick<ClusterConfig, "clientKeys" | "admins">;
  readonly hasher: Hasher;
  readonly nowMs: () => number;
  readonly isBehind: (connection: ClientConnection) => boolean;
}

export class Sightings {
  readonly #options: Options;
  readonly #seen = new Map<ClientId, Sighting>();
  /** A connection counts as the first client that it names. The bundles that a gateway forwards are not its own. */
  readonly #named = new WeakMap<ClientConnection, ClientId>();
  #listed: ReadonlyMap<ClientId, string> | undefined;

  constructor(options: Options) {
    this.#options = options;
  }

  named(connection: ClientConnection, client: ClientId, isProven: boolean): void {
    if (connection.release !== null || this.#named.has(connection)) return;
    this.#named.set(connection, client);
    this.#note(connection, client, isProven);
  }

  /** The connection has delivered a new bundle with a valid signature. */
  signed(connection: ClientConnection, client: ClientId, publicKey: Uint8Array): void {
    if (connection.release !== null || this.#named.get(connection) !== client) return;
    this.#note(connection, client, true).key ??= toHex(publicKey);
  }

  forget(connection: ClientConnection): void {
    const client = this.#named.get(connection);
    const sighting = client && this.#seen.get(client);
    if (sighting?.connections.delete(connection) !== true) return;
    sighting.left = { atMs: this.#options.nowMs(), wasBehind: this.#options.isBehind(connection) };
  }

  report(): readonly OldClient[] {
    return this.#ranked().map(([client, sighting]) => {
      const { key, isProven, connections, left } = sighting;
      const isBehind = connections.size === 0 ? left.wasBehind : [...connections].some(this.#options.isBehind);
      return { client, ...(key !== undefined && { key }), isProven, isBehind, agoMs: this.#agoMs(sighting) };
    });
  }

  #note(connection: ClientConnection, client: ClientId, isProven: boolean): Sighting {
    const sighting = this.#seen.get(client) ?? {
      key: this.#listedKey(client),
      isProven,
      connections: new Set(),
      left: { atMs: 0, wasBehind: false },
    };
    sighting.isProven ||= isProven;
    sighting.connections.add(connection);
    this.#seen.set(client, sighting);
    // The table is cut back only now and then, so that many clients cost little.
    if (this.#seen.size > 4 * OLD_CLIENTS_MAX) {
      const kept = new Map(this.#ranked());
      for (const other of this.#seen.keys()) if (!kept.has(other)) this.#seen.delete(other);
    }
    return sighting;
  }

  /** Among equals, the client that came first stays. */
  #ranked(): readonly [ClientId, Sighting][] {
    const rank = ([client, { isProven }]: [ClientId, Sighting]): number =>
      2 * Number(this.#listedKey(client) !== undefined) + Number(isProven);
    return [...this.#seen]
      .filter(([, sighting]) => this.#agoMs(sighting) < REMEMBERED_MS)
      .sort((a, b) => rank(b) - rank(a) || this.#agoMs(a[1]) - this.#agoMs(b[1]))
      .slice(0, OLD_CLIENTS_MAX);
  }

  #agoMs({ connections, left }: Sighting): number {
    return connections.size > 0 ? 0 : Math.max(1, Math.round(this.#options.nowMs() - left.atMs));
  }

  #listedKey(client: ClientId): string | undefined {
    const { cluster, hasher } = this.#options;
    this.#listed ??= new Map(
      [...cluster.clientKeys, ...(cluster.admins?.keys ?? [])].map((key) => [clientIdOf(hasher, fromHex(key)), key]),
    );
    return this.#listed.get(client);
  }
}
