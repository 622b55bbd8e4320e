/** Tracks the connections to the replicas, as the transport reports them. */
import type { ClientTransport, ReplicaId } from "@narses/core";
import type { Membership } from "../cluster/membership.ts";

export class Links {
  readonly #transport: ClientTransport;
  readonly #membership: Pick<Membership, "replicas">;
  readonly #connected = new Set<ReplicaId>();
  /** The replicas that left a call unanswered and have sent nothing since. */
  readonly #quiet = new Set<ReplicaId>();

  constructor(transport: ClientTransport, membership: Pick<Membership, "replicas">) {
    this.#transport = transport;
    this.#membership = membership;
  }

  /** Records a connection or disconnection. Returns false if the state was already known. */
  change(replica: ReplicaId, connected: boolean): boolean {
    this.#quiet.delete(replica);
    if (this.#connected.has(replica) === connected) return false;
    if (connected) this.#connected.add(replica);
    else this.#connected.delete(replica);
    return true;
  }

  isMember(replica: ReplicaId): boolean {
    return this.#membership.replicas[replica] === replica;
  }

  isConnected(replica: ReplicaId): boolean {
    return this.#connected.has(replica);
  }

  /** The connected replicas, in ascending order. */
  get connected(): readonly ReplicaId[] {
    return this.#membership.replicas.filter((replica) => this.#connected.has(replica));
  }

  /** Returns the connected replicas, rotated by `rotation` to spread the load. Unresponsive replicas come last. */
  rotated(rotation: number): readonly ReplicaId[] {
    const { connected } = this;
    const first = rotation % Math.max(1, connected.length);
    const all = [...connected.slice(first), ...connected.slice(0, first)];
    return [
      ...all.filter((replica) => !this.#quiet.has(replica)),
      ...all.filter((replica) => this.#quiet.has(replica)),
    ];
  }

  /** Marks a replica as unresponsive. */
  quiet(replica: ReplicaId): void {
    this.#quiet.add(replica);
  }

  /** Records that a frame arrived from the replica, so it counts as responsive again. */
  heard(replica: ReplicaId): void {
    this.#quiet.delete(replica);
  }

  /** The replicas that are not connected, in ascending order. */
  get missing(): readonly ReplicaId[] {
    return this.#membership.replicas.filter((replica) => !this.#connected.has(replica));
  }

  /** Sends a frame. Returns false if the replica is not connected or the transport dropped the frame. */
  send(to: ReplicaId, frame: Uint8Array): boolean {
    return this.#connected.has(to) && this.#transport.send(to, frame);
  }

  sendToAll(frame: Uint8Array): void {
    for (const replica of this.connected) this.#transport.send(replica, frame);
  }
}
