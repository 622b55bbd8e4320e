/**
 * Finds out whether a replica's refusal to let this client read is the word of the cluster. The client stays open either
 * way, because its key may still submit and ask.
 */
import type { ReplicaId } from "@narses/core";
import { refusalCodeOf } from "../blocks/follow-call.ts";
import type { Membership } from "../cluster/membership.ts";
import { READ_DENIED } from "./access-proof.ts";

/** Only a reader may make this call, and it costs a replica nothing. */
export const READ_PROBE_CALL = "head";

export interface ReadRefusalsOptions {
  readonly membership: Pick<Membership, "quorums" | "replicas">;
  /** Makes the call `READ_PROBE_CALL`, and rejects with the replica's own refusal. */
  readonly probe: (replica: ReplicaId) => Promise<unknown>;
}

export class ReadRefusals {
  readonly #options: ReadRefusalsOptions;
  /** The refusals that arrive during a round of probes share it. */
  #round: Promise<boolean> | undefined;

  constructor(options: ReadRefusalsOptions) {
    this.#options = options;
  }

  /** Resolves with true if a quorum refuses too. One refusal proves nothing: its replica may be Byzantine or behind. */
  isConfirmed(): Promise<boolean> {
    this.#round ??= this.#askAll().finally(() => {
      this.#round = undefined;
    });
    return this.#round;
  }

  #askAll(): Promise<boolean> {
    const { membership, probe } = this.#options;
    const { n, strong } = membership.quorums;
    const { promise, resolve } = Promise.withResolvers<boolean>();
    let refusals = 0;
    let others = 0;
    for (const replica of membership.replicas) {
      void probe(replica)
        .then(() => undefined, refusalCodeOf)
        .then((code) => {
          if (code === READ_DENIED) refusals++;
          else others++;
          if (refusals >= strong) resolve(true);
          if (others > n - strong) resolve(false);
        });
    }
    return promise;
  }
}
