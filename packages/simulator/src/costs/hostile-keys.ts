/** Signs bundles for the client keys of a faulty party, and hands them to replicas without a client in between. */
import { requestId, type Bundle, type ClientConnection, type Operation, type SigningKey } from "@narses/core";
import { encodePayload } from "@narses/wire";
import type { Job } from "./jobs.ts";
import type { CostReplica } from "./replica.ts";
import type { CostWorld } from "./world.ts";

export const jobOf = (job: Job): Operation => ({ kind: "apply", payload: encodePayload(job) });

export class HostileKeys {
  readonly #world: CostWorld;
  readonly #signers = new Map<string, { readonly key: SigningKey; used: number }>();
  readonly #connections = new Map<string, ClientConnection>();

  constructor(world: CostWorld) {
    this.#world = world;
  }

  /** Returns the next bundle of the key with this name. It acknowledges all earlier ones, as after a deferral. */
  sign(name: string, operation: Operation, claimsTurn: boolean = false): Bundle {
    const { codec, cryptography } = this.#world;
    const signer = this.#signers.get(name) ?? { key: cryptography.signingKey(`hostile ${name}`), used: 0 };
    this.#signers.set(name, signer);
    const ackLow = signer.used++;
    const ids = { session: 0, ridFirst: requestId(ackLow + 1), ackLow };
    return codec.makeBundle({ ...ids, key: signer.key, claimsTurn, operations: [operation] });
  }

  /** Each key has a connection of its own, and reads no answers. */
  deliver(replica: CostReplica, bundle: Bundle): void {
    const label = `${bundle.client} at ${replica.name}`;
    const connection = this.#connections.get(label) ?? { label, send: () => true };
    this.#connections.set(label, connection);
    const frame = this.#world.codec.encodeClient({ type: "request", bundle });
    replica.receive("client", frame, (handlers) => handlers.onClientFrame(connection, frame));
  }
}
