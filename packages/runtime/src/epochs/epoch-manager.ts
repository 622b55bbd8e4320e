/**
 * Leads one replica through the epochs of its cluster, with one replica instance for each epoch. It touches the world
 * only through its host, so that the simulator runs the same code as a real process.
 */
import type { ClientTransport, Logger } from "@narses/core";
import { followByAsking, type Epochs, type Timers } from "@narses/client";
import type { Scheduler, Timer } from "../base/scheduler.ts";
import { Interrupted } from "../base/supervision.ts";
import { dependsOnLeavers, untilCaughtUp, type StateStatus } from "./catch-up.ts";
import type { BlockOffer } from "./block-offer.ts";
import { handOverBlocks } from "./hand-over-blocks.ts";
import { untilHandedOver } from "./hand-over.ts";
import { NextEpochWatch } from "./next-epoch-watch.ts";

/** A replica that runs in one epoch. */
export interface ReplicaInstance {
  readonly core: {
    readonly ended: Promise<Error | undefined>;
    resign(): Promise<void>;
    stop(): Promise<void>;
    status?(): StateStatus;
    readonly offer?: BlockOffer;
  };
  /** Closes its stores. The instance of the next epoch opens them again, as after a restart. */
  close(): Promise<void>;
}

/** The callbacks through which an instance reports to the manager. */
export interface InstanceEvents {
  /** A quorum has signed the end of the instance's epoch, and `link` leads to the next one. */
  readonly onEpochEnd: (link: Uint8Array) => void;
  /** Other replicas may be in a later epoch. This may be called often. */
  readonly onAhead: () => void;
  /** Aborted when the replica stops. */
  readonly signal: AbortSignal;
}

/** Resolves when a later epoch is known and its link is stored, or when the signal is aborted. */
export type UntilNextEpoch = (signal: AbortSignal) => Promise<void>;

export interface EpochHost<Instance extends ReplicaInstance> {
  /** The epochs that this replica knows. The manager adds to them. */
  readonly epochs: Epochs;
  readonly scheduler: Pick<Scheduler, "after">;
  readonly logger: Logger;
  /** Whether the last known epoch has this replica's key. */
  isMember(): boolean;
  /** Runs a joining replica until it is a member. The signal is aborted when the replica stops. */
  join(untilNextEpoch: UntilNextEpoch, signal: AbortSignal): Promise<void>;
  /** Starts an instance in the last known epoch. */
  open(events: InstanceEvents): Promise<Instance>;
  /** Returns true if the instance that has just failed should be opened again, because that repairs its stores. */
  mayRepair?(): boolean;
  /** Makes all known links durable. */
  storeLinks(): void;
  /** Returns a new client transport to the members of the last known epoch. */
  dial(): ClientTransport;
}

const asError = (error: unknown): Error => (error instanceof Error ? error : new Error(String(error)));

export class EpochManager<Instance extends ReplicaInstance> {
  /** Resolves when the last instance is closed: with the error that ended it, or else with undefined. */
  readonly ended: Promise<Error | undefined>;
  readonly #host: EpochHost<Instance>;
  readonly #timers: Pick<Timers, "set" | "clear">;
  readonly #stopping = new AbortController();
  readonly #end = Promise.withResolvers<Error | undefined>();
  #instance: Instance | undefined;
  #watch: NextEpochWatch | undefined;

  constructor(host: EpochHost<Instance>) {
    this.#host = host;
    this.#timers = {
      set: (ms, callback) => host.scheduler.after(ms, callback),
      clear: (timer) => (timer as Timer | undefined)?.stop(),
    };
    this.ended = this.#end.promise;
  }

  /** The latest instance, also when it has ended. */
  get current(): Instance {
    if (this.#instance === undefined) throw new TypeError("the replica has not started");
    return this.#instance;
  }

  /** Resolves when the first instance runs. @throws what keeps it from starting. */
  async start(): Promise<void> {
    try {
      if (!this.#host.isMember()) {
        await this.#host.join((signal) => this.#untilNextEpoch(signal), this.#stopping.signal);
      }
      const first = await this.#open();
      void this.#runEpochs(first).then(this.#end.resolve, (error: unknown) => this.#end.resolve(asError(error)));
    } catch (error) {
      this.#stopping.abort();
      throw error;
    }
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#instance?.core.resign();
    await this.#instance?.core.stop();
    await this.ended;
  }

  async #untilNextEpoch(signal: AbortSignal): Promise<void> {
    const { epochs } = this.#host;
    const options = { timers: this.#timers, untilLater: true };
    if (await followByAsking(epochs, this.#host.dial(), signal, options)) this.#host.storeLinks();
  }

  async #open(): Promise<OpenEpoch> {
    const { epochs } = this.#host;
    const watch = new NextEpochWatch({ epochs, timers: this.#timers, dial: () => this.#host.dial() });
    this.#watch = watch;
    try {
      this.#instance = await this.#host.open({
        onEpochEnd: (link) => watch.onEpochEnd(link),
        // The transport outlives an instance, and keeps calling the callback that it was created with.
        onAhead: () => this.#watch?.onAhead(),
        signal: this.#stopping.signal,
      });
    } catch (error) {
      watch.stop();
      throw error;
    }
    return { instance: this.#instance, watch };
  }

  /** @returns the error that stopped an instance. @throws what keeps the replica from entering the next epoch. */
  async #runEpochs(first: OpenEpoch): Promise<Error | undefined> {
    const { epochs, logger } = this.#host;
    for (let open = first; ; open = await this.#open()) {
      const ended = await this.#runEpoch(open);
      if (ended?.error instanceof Interrupted || (ended?.error !== undefined && this.#host.mayRepair?.() === true)) {
        if (this.#stopping.signal.aborted) return undefined;
        // The instance may have ended while it was catching up, and the next one opens in the last known epoch.
        if (epochs.current.cluster.epoch > open.watch.epoch && this.#host.isMember()) this.#host.storeLinks();
        continue;
      }
      if (ended !== undefined || this.#stopping.signal.aborted) return ended?.error;
      const { cluster, start } = epochs.current;
      const { epoch } = cluster;
      if (!this.#host.isMember()) {
        logger.info(
          { epoch },
          "this replica was removed from the cluster: it stops. Blocks that no member keeps remain only in its home",
        );
        return undefined;
      }
      logger.info({ epoch, replicas: cluster.replicas.length }, `epoch ${epoch} begins after slot ${start.seq}`);
    }
  }

  /** Runs an instance and closes it. @returns undefined if it gave way to a later epoch, or else why it ended. */
  async #runEpoch({ instance, watch }: OpenEpoch): Promise<{ readonly error: Error | undefined } | undefined> {
    try {
      // `stop` may have been called while this instance was opening. It then stopped only the previous instance.
      if (this.#stopping.signal.aborted) return { error: undefined };
      const ended = instance.core.ended.then((error) => ({ error }));
      return await Promise.race([ended, this.#untilLeft(instance, watch)]);
    } finally {
      watch.stop();
      await instance.core.stop().catch(() => undefined); // The core has logged the failure.
      await instance.close();
    }
  }

  /** Resolves when a later epoch is known and stored, and the running instance is not needed any more. */
  async #untilLeft(instance: ReplicaInstance, { epoch, later, signal }: NextEpochWatch): Promise<undefined> {
    const { epochs, logger } = this.#host;
    const status = instance.core.status?.bind(instance.core);
    await later;
    if (!this.#host.isMember()) {
      const message =
        "this replica was removed from the cluster: it stops when enough others have the new epoch and its blocks";
      logger.info({ epoch: epochs.current.cluster.epoch }, message);
      await this.#handOver(epoch, instance.core.offer, signal);
    } else if (status !== undefined && dependsOnLeavers(epochs, epoch, status().replica)) {
      await this.#catchUp(epoch, status, signal);
    }
    // A leaving replica cannot start again once the link is stored. So it stores the link only after the handover.
    if (!signal.aborted) this.#host.storeLinks();
    return undefined;
  }

  /** The members may change again meanwhile. The handover then begins anew with the later ones. */
  async #handOver(epoch: number, offer: BlockOffer | undefined, signal: AbortSignal): Promise<void> {
    const { epochs, logger } = this.#host;
    for (let known = 0; known < epochs.count && !signal.aborted;) {
      known = epochs.count;
      const round = new AbortController();
      const end = (): void => round.abort();
      const shared = { epochs, epoch, timers: this.#timers, signal: round.signal };
      const sendBlocks = async (): Promise<void> => {
        if (offer !== undefined) await handOverBlocks({ ...shared, transport: this.#host.dial(), offer, logger });
        if (known < epochs.count) end();
      };
      signal.addEventListener("abort", end);
      try {
        await Promise.all([untilHandedOver({ ...shared, transport: this.#host.dial() }), sendBlocks()]);
      } finally {
        signal.removeEventListener("abort", end);
        end();
      }
    }
  }

  async #catchUp(epoch: number, status: () => StateStatus, signal: AbortSignal): Promise<void> {
    const { epochs, logger } = this.#host;
    logger.info({ epoch }, "few replicas stay, so this one first fetches the state: keep the leaving replicas running");
    const dial = (): ClientTransport => this.#host.dial();
    if ((await untilCaughtUp({ epochs, epoch, status, dial, timers: this.#timers, signal })) || signal.aborted) return;
    logger.warn(
      { epoch },
      "this replica goes on without data that the leaving replicas did not send: keep their disks",
    );
  }
}

interface OpenEpoch {
  readonly instance: ReplicaInstance;
  readonly watch: NextEpochWatch;
}
