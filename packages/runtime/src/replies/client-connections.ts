/**
 * Tracks which connections receive a client's replies. A client sends a bundle only to the primary but needs answers
 * from f + 1 replicas, so every replica remembers the connections that a client has used. A client names itself to
 * every replica in the control call `session` when it connects. That is how a backup knows where to send its answer.
 * A gateway names none of its users, and subscribes to the outcome of every block instead.
 *
 * Anybody can name a client, and anybody can repeat a bundle from a block. Each kind of evidence therefore has places of
 * its own, so that a connection can be displaced or kept out only by others that have the same evidence.
 */
import type { ClientConnection, ClientId } from "@narses/core";
import {
  CLIENT_OFFENCES_MAX,
  CLIENTS_PER_CONNECTION_MAX,
  CLIENTS_PER_GATEWAY_MAX,
  CONNECTIONS_PER_CLIENT_MAX,
  OUTCOME_SUBSCRIBERS_MAX,
} from "../limits.ts";

/**
 * - "named": the connection has named the client.
 * - "repeated": it has delivered a bundle of the client that this replica knew already.
 * - "first": it has delivered a new bundle with a valid signature. A faulty replica can do that too.
 * - "proven": it has proved the client's key.
 */
export type Evidence = "named" | "repeated" | "first" | "proven";

/** A connection has one place for each kind of evidence that it has given, and gets replies while it has any. */
interface Place {
  readonly connection: ClientConnection;
  readonly evidence: Evidence;
}

interface State {
  /** In the order in which they were last heard. */
  readonly clients: Set<ClientId>;
  offences: number;
}

export class ClientConnections {
  readonly #onOffence: (connection: ClientConnection) => void;
  /** Each client's places, in the order in which they were last used. */
  readonly #byClient = new Map<ClientId, Place[]>();
  readonly #byConnection = new Map<ClientConnection, State>();
  readonly #gateways = new Set<ClientConnection>();

  constructor(onOffence: (connection: ClientConnection) => void = () => undefined) {
    this.#onOffence = onOffence;
  }

  get size(): number {
    return this.#byConnection.size;
  }

  of(client: ClientId): readonly ClientConnection[] {
    const places = this.#byClient.get(client);
    return places === undefined ? [] : [...new Set(places.map(({ connection }) => connection))];
  }

  /** The connections that have subscribed to the outcome of every block. */
  get gateways(): ReadonlySet<ClientConnection> {
    return this.#gateways;
  }

  /** Returns false if too many connections have subscribed. */
  subscribe(connection: ClientConnection): boolean {
    if (this.#gateways.size < OUTCOME_SUBSCRIBERS_MAX) this.#gateways.add(connection);
    return this.#gateways.has(connection);
  }

  /** If the places for this evidence are taken, the one that was used longest ago is freed. A name frees none. */
  attach(connection: ClientConnection, client: ClientId, evidence: Evidence): void {
    const places = this.#byClient.get(client) ?? [];
    const last = places.at(-1);
    if (last?.connection === connection && last.evidence === evidence) return this.#heard(connection, client);
    const rivals = places.filter((place) => place.evidence === evidence);
    const own = rivals.find((place) => place.connection === connection);
    const freed = own ?? (rivals.length < CONNECTIONS_PER_CLIENT_MAX ? undefined : rivals[0]);
    if (freed !== undefined && evidence === "named") return;
    const kept = [...places.filter((place) => place !== freed), { connection, evidence }];
    this.#byClient.set(client, kept);
    if (freed !== undefined && !kept.some((place) => place.connection === freed.connection))
      this.#byConnection.get(freed.connection)?.clients.delete(client);
    this.#heard(connection, client);
  }

  /** Forgets a closed connection. */
  forget(connection: ClientConnection): void {
    for (const client of this.#byConnection.get(connection)?.clients ?? []) this.#detach(connection, client);
    this.#byConnection.delete(connection);
    this.#gateways.delete(connection);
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

  #heard(connection: ClientConnection, client: ClientId): void {
    const { clients } = this.#state(connection);
    clients.delete(client);
    clients.add(client);
    const max = this.#gateways.has(connection) ? CLIENTS_PER_GATEWAY_MAX : CLIENTS_PER_CONNECTION_MAX;
    if (clients.size > max) for (const first of clients) return this.#detach(connection, first);
  }

  #state(connection: ClientConnection): State {
    let state = this.#byConnection.get(connection);
    if (state === undefined) this.#byConnection.set(connection, (state = { clients: new Set(), offences: 0 }));
    return state;
  }

  #detach(connection: ClientConnection, client: ClientId): void {
    const kept = this.#byClient.get(client)?.filter((place) => place.connection !== connection) ?? [];
    if (kept.length === 0) this.#byClient.delete(client);
    else this.#byClient.set(client, kept);
    this.#byConnection.get(connection)?.clients.delete(client);
  }
}
