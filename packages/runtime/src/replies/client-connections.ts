/**
 * Tracks which connections receive a client's replies. A client sends a bundle only to the primary but needs replies
 * from f + 1 replicas, so every replica remembers the connections that a client has used. A client names itself to
 * every replica in the control call `session` when it connects. That is how a backup knows where to send its reply.
 *
 * Anybody can name a client, and anybody can repeat a bundle from a block. Each kind of evidence therefore has places of
 * its own, so that connections with weaker evidence can neither displace nor keep out those with stronger evidence.
 */
import type { ClientConnection, ClientId } from "@narses/core";
import { CLIENT_OFFENCES_MAX, CLIENTS_PER_CONNECTION_MAX, CONNECTIONS_PER_CLIENT_MAX } from "../limits.ts";

/**
 * - "named": the connection has named the client.
 * - "repeated": it has delivered a bundle of the client that this replica knew already.
 * - "proven": it has delivered a new bundle with a valid signature, or has proved the client's key.
 */
export type Evidence = "named" | "repeated" | "proven";
const STRENGTH: Readonly<Record<Evidence, number>> = { named: 0, repeated: 1, proven: 2 };

interface State {
  readonly clients: Set<ClientId>;
  offences: number;
}

export class ClientConnections {
  readonly #onOffence: (connection: ClientConnection) => void;
  readonly #byClient = new Map<ClientId, Map<ClientConnection, Evidence>>();
  readonly #byConnection = new Map<ClientConnection, State>();

  constructor(onOffence: (connection: ClientConnection) => void = () => undefined) {
    this.#onOffence = onOffence;
  }

  get size(): number {
    return this.#byConnection.size;
  }

  of(client: ClientId): readonly ClientConnection[] {
    return [...(this.#byClient.get(client)?.keys() ?? [])];
  }

  /** If the places for this evidence are taken, the one that was used longest ago is freed. A name frees none. */
  attach(connection: ClientConnection, client: ClientId, evidence: Evidence): void {
    const connections = this.#byClient.get(client) ?? new Map<ClientConnection, Evidence>();
    const before = connections.get(connection);
    if (before !== undefined && STRENGTH[before] > STRENGTH[evidence]) return;
    if (before !== evidence) {
      const rivals = [...connections].filter(([, other]) => other === evidence).map(([rival]) => rival);
      const oldest = rivals.length < CONNECTIONS_PER_CLIENT_MAX ? undefined : rivals[0];
      if (oldest !== undefined && evidence === "named") return;
      if (oldest !== undefined) this.#detach(oldest, client);
    }
    // The map stays ordered by each connection's last evidence.
    connections.delete(connection);
    connections.set(connection, evidence);
    if (before !== undefined) return;
    this.#byClient.set(client, connections);
    const { clients } = this.#state(connection);
    clients.add(client);
    if (clients.size > CLIENTS_PER_CONNECTION_MAX) for (const first of clients) return this.#detach(connection, first);
  }

  /** Forgets a closed connection. */
  forget(connection: ClientConnection): void {
    for (const client of this.#byConnection.get(connection)?.clients ?? []) this.#detach(connection, client);
    this.#byConnection.delete(connection);
  }

  /** Records that the connection sent something no correct client sends. */
  offence(connection: ClientConnection): void {
    this.#state(connection).offences++;
    this.#onOffence(connection);
  }

  /** Returns true if the connection has committed so many offences that its frames are ignored. */
  isMuted(connection: ClientConnection): boolean {
    return (this.#byConnection.get(connection)?.offences ?? 0) >= CLIENT_OFFENCES_MAX;
  }

  #state(connection: ClientConnection): State {
    let state = this.#byConnection.get(connection);
    if (state === undefined) this.#byConnection.set(connection, (state = { clients: new Set(), offences: 0 }));
    return state;
  }

  #detach(connection: ClientConnection, client: ClientId): void {
    const connections = this.#byClient.get(client);
    connections?.delete(connection);
    if (connections?.size === 0) this.#byClient.delete(client);
    this.#byConnection.get(connection)?.clients.delete(client);
  }
}
