/** Signs bundles for the client keys of a faulty party, and hands them to replicas without a client in between. */
import { requestId, type Bundle, type ClientConnection, type Operation, type SigningKey } from "@narses/core";
import { encodePayload } from "@narses/wire";
import { keyProver, PROOF_CALL_ID } from "../clients/key-prover.ts";
import type { Job } from "./jobs.ts";
import type { CostReplica } from "./replica.ts";
import type { CostWorld } from "./world.ts";

export const jobOf = (job: Job): Operation => ({ kind: "apply", payload: encodePayload(job) });

export class HostileKeys {
  readonly #world: CostWorld;
  readonly #signers = new Map<string, { readonly key: SigningKey; readonly session: number; used: number }>();
  readonly #connections = new Map<string, ClientConnection>();

  constructor(world: CostWorld) {
    this.#world = world;
  }

  /** Returns the next bundle of the key with this name. It acknowledges all earlier ones, as after a deferral. */
  sign(name: string, operation: Operation, claimsTurn: boolean = false): Bundle {
    const { cluster, codec, cryptography } = this.#world;
    // Where sessions are evicted, a new one needs a higher number.
    const session = cluster.parameters.admitsByParty === true ? this.#signers.size : 0;
    const signer = this.#signers.get(name) ?? { key: cryptography.signingKey(`hostile ${name}`), session, used: 0 };
    this.#signers.set(name, signer);
    const ackLow = signer.used++;
    const ids = { session: signer.session, ridFirst: requestId(ackLow + 1), ackLow };
    return codec.makeBundle({ ...ids, key: signer.key, claimsTurn, operations: [operation] });
  }

  /** Each key has a connection of its own, and reads no answers. */
  deliver(replica: CostReplica, bundle: Bundle): void {
    const frame = this.#world.codec.encodeClient({ type: "request", bundle });
    const label = `${bundle.client} at ${replica.name}`;
    const connection = this.#connections.get(label) ?? this.#connect(replica, label, frame);
    this.#connections.set(label, connection);
    replica.receive("client", frame, (handlers) => handlers.onClientFrame(connection, frame));
  }

  /** If the cluster restricts reading, the connection proves a key, and then repeats the bundle that was refused. */
  #connect(replica: CostReplica, label: string, first: Uint8Array): ClientConnection {
    const { cluster, clusterId, codec, cryptography } = this.#world;
    if (cluster.reads === undefined) return { label, send: () => true };
    const send = (frame: Uint8Array): void =>
      replica.receive("client", frame, (handlers) => handlers.onClientFrame(connection, frame));
    const prove = keyProver({
      key: cryptography.signingKey(`hostile ${label}`),
      clusterId,
      networkKey: cluster.replicas[replica.id]?.networkKey ?? "",
      call: (id, method, params) =>
        send(codec.encodeClient({ type: "call", id, method, params: encodePayload(params) })),
    });
    const connection: ClientConnection = {
      label,
      send: (frame) => {
        const decoded = codec.decodeToClient(frame.slice());
        prove(decoded);
        const isProven = decoded.ok && decoded.value.type === "call-result" && decoded.value.id === PROOF_CALL_ID;
        if (isProven) send(first);
        return true;
      },
    };
    return connection;
  }
}
