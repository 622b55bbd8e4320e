/** Keeps a running client working across reconfigurations. */
import { NarsesError, type ClientTransport, type Logger, type ReplicaId } from "@narses/core";
import type { Membership } from "../cluster/membership.ts";
import type { Timers } from "../support/timers.ts";
import type { Epochs } from "./epochs.ts";
import { isFullPage } from "./link-pages.ts";
import { EPOCHS_CALL, linksOf } from "./poll-epochs.ts";

/** Returns a membership that always reflects the latest known epoch. */
export function liveMembership(epochs: Epochs): Membership {
  return {
    get cluster() {
      return epochs.current.cluster;
    },
    clusterId: epochs.clusterId,
    get start() {
      return epochs.current.start;
    },
    get previous() {
      return epochs.current.previous;
    },
    get quorums() {
      return epochs.current.quorums;
    },
    get replyQuorum() {
      return epochs.current.replyQuorum;
    },
    get replicas() {
      return epochs.current.replicas;
    },
    get codec() {
      return epochs.current.codec;
    },
    keyOf: (replica) => epochs.current.keyOf(replica),
  };
}

export interface FollowerOptions {
  readonly epochs: Epochs;
  readonly transport: Pick<ClientTransport, "follow">;
  readonly timers: Timers;
  /** A replica that has given no link is asked again after this many milliseconds. */
  readonly retryMs: number;
  readonly isConnected: (replica: ReplicaId) => boolean;
  /** Makes a control call. */
  readonly ask: (replica: ReplicaId, method: string, params: unknown) => Promise<unknown>;
  /** Called when a later epoch is known, so that work in progress goes on with its members. */
  readonly followed: () => void;
  /** Called when a quorum has signed an epoch that this release cannot read. No single replica can cause that. */
  readonly onUnreadable: (error: NarsesError) => void;
  readonly logger: Logger;
}

/** Fetches the links when a replica claims to be in a later epoch. The claim itself is never trusted. */
export class Follower {
  readonly #options: FollowerOptions;
  /** Each replica has at most one open call, so a Byzantine replica cannot multiply the client's work. */
  readonly #asking = new Map<ReplicaId, Promise<void>>();
  readonly #retries = new Map<ReplicaId, unknown>();
  #closed = false;

  constructor(options: FollowerOptions) {
    this.#options = options;
  }

  /** The replica claims to be in `epoch`. It is asked until the client knows that epoch, or the connection is lost. */
  onAhead(replica: ReplicaId, epoch: number): void {
    const { epochs, isConnected, timers, retryMs } = this.#options;
    const isDue = (): boolean => !this.#closed && epoch > epochs.current.cluster.epoch && isConnected(replica);
    if (!isDue()) return;
    this.#ask(replica, () => {
      if (this.#retries.has(replica)) timers.clear(this.#retries.get(replica));
      if (isDue())
        this.#retries.set(
          replica,
          timers.set(retryMs, () => this.onAhead(replica, epoch)),
        );
    });
  }

  /** The replica has sent something from another epoch, which may be an earlier one. It is asked once. */
  suspects(replica: ReplicaId): void {
    this.#ask(replica, () => undefined);
  }

  /** Resolves when every replica that has claimed a later epoch so far has been asked once. */
  async settled(): Promise<void> {
    await Promise.all(this.#asking.values());
  }

  close(): void {
    this.#closed = true;
    for (const retry of this.#retries.values()) this.#options.timers.clear(retry);
  }

  #ask(replica: ReplicaId, then: () => void): void {
    if (this.#asking.has(replica)) return;
    const { logger } = this.#options;
    const asking = this.#follow(replica)
      .catch((error: unknown) =>
        logger.debug({ replica, error: String(error) }, "a replica sent no valid link to the next epoch"),
      )
      .finally(() => {
        this.#asking.delete(replica);
        then();
      });
    this.#asking.set(replica, asking);
  }

  async #follow(replica: ReplicaId): Promise<void> {
    const { epochs, ask } = this.#options;
    const after = epochs.current.cluster.epoch;
    const links = linksOf(await ask(replica, EPOCHS_CALL, { after }));
    const before = epochs.current;
    try {
      epochs.follow(links, after);
    } catch (error) {
      if (!(error instanceof NarsesError) || error.code !== "CONFIG_INVALID") throw error;
      const epoch = epochs.current.cluster.epoch + 1;
      const message =
        `this client has stopped, because it is too old for epoch ${epoch} of the cluster (${error.message}). ` +
        "An operation that it had already sent may have executed";
      this.#options.onUnreadable(
        new NarsesError("CONFIG_INVALID", message, { ...error.data, epoch }, { cause: error }),
      );
    } finally {
      // A forged link may come after valid ones, and those have been added.
      if (epochs.current !== before && !this.#closed) this.#enter();
    }
    // Only a new, verified link earns another call, so a Byzantine replica cannot keep the client fetching.
    if (epochs.current !== before && isFullPage(links) && !this.#closed) await this.#follow(replica);
  }

  #enter(): void {
    const { epochs, logger, transport, followed } = this.#options;
    const { cluster } = epochs.current;
    const { epoch } = cluster;
    logger.info({ epoch, replicas: cluster.replicas.length }, `the cluster is in epoch ${epoch}`);
    transport.follow?.(cluster);
    followed();
  }
}
