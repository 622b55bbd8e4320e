/** Connects the epoch manager to a real process: the home directory, libp2p and the system's timers. */
import { createClientTransport } from "@narses/network";
import { EpochManager, systemScheduler } from "@narses/runtime";
import { Network } from "./shared-transport.ts";
import { untilAdmitted } from "../reconfiguration/joining-replica.ts";
import { keepLinks } from "../home/epochs-file.ts";
import { isMember } from "../home/home.ts";
import { isDamage } from "../repair/damage-record.ts";
import { startInstance, type HostedInstance } from "./instance.ts";
import type { ReplicaOptions } from "./replica-options.ts";
import type { Surroundings } from "./surroundings.ts";

/** One replica across all epochs of its cluster. Each epoch runs its own replica instance. */
export interface EpochHost {
  /** The latest replica instance, even if it has ended. */
  readonly current: HostedInstance;
  /** Resolves when everything is closed, with the error that ended the replica or with undefined. */
  readonly ended: Promise<Error | undefined>;
  stop(): Promise<void>;
}

/**
 * Starts the epoch manager, and resolves once the replica runs. Its first instance then gets `withheldLink`.
 * @throws the error that prevents the start. Nothing is left running in that case.
 */
export async function startEpochHost(
  options: ReplicaOptions,
  surroundings: Surroundings,
  withheldLink: Uint8Array | undefined,
): Promise<EpochHost> {
  const { home, epochs, logger, damage, admin } = surroundings;
  const network = new Network();
  /** The epoch whose preflight check this replica took part in while it was joining. */
  let awaited: number | undefined;
  /** The epoch of the previous instance. */
  let previous: number | undefined;
  const manager = new EpochManager<HostedInstance>({
    epochs,
    logger,
    scheduler: systemScheduler,
    isMember: () => isMember(home),
    async join(untilNextEpoch, signal) {
      awaited = await untilAdmitted(options, surroundings, untilNextEpoch, options.signal ?? signal);
    },
    async open(events) {
      const { epoch } = epochs.current.cluster;
      // Peers and clients must see a repair or an interruption as a restart, and not as a replica that hangs.
      if (epoch === previous || damage.isPending) await network.close();
      const isFirst = previous === undefined;
      const own = isFirst ? options : { ...options, retryOperation: false };
      previous = epoch;
      for (;;) {
        try {
          const instance = await startInstance(own, { ...surroundings, ...events, network }, awaited);
          if (isFirst && withheldLink !== undefined) events.onEpochEnd(withheldLink);
          return instance;
        } catch (error) {
          // The stores had opened, but one of the first reads has met damage.
          if (!isDamage(error) || !damage.isPending) throw error;
          await network.close();
        }
      }
    },
    mayRepair: () => damage.isPending,
    storeLinks: () => keepLinks(home),
    dial() {
      const { cluster, clusterId } = epochs.current;
      const clientEpoch = epochs.first.cluster.epoch;
      return createClientTransport({ cluster, clusterId, clientEpoch, logger, tunnels: home.tunnels });
    },
  });
  const close = (): Promise<void> => network.close().finally(() => admin.close());
  try {
    await manager.start();
  } catch (error) {
    await close();
    throw error;
  }
  const ended = manager.ended.finally(close);
  return {
    get current() {
      return manager.current;
    },
    ended,
    async stop() {
      await manager.stop();
      await ended;
    },
  };
}
