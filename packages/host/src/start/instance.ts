/**
 * Runs one replica instance for one epoch: opens the stores and starts the runtime on them. The next epoch's instance
 * finds the stores closed and durable, just as after a restart.
 */
import {
  atOnce,
  quorums,
  traitsOf,
  VERSION,
  type ClusterConfig,
  type NarsesError,
  type StateMachine,
} from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";
import {
  codecOf,
  engineOf,
  OperationSpans,
  RecentReaders,
  runReplica,
  Trace,
  type InstanceEvents,
  type RunningCore,
} from "@narses/runtime";
import { guardDeterminism, hasWithdrawn, isVoid, nextEpochOf, type GuardOptions } from "@narses/execution";
import { Guests } from "../reconfiguration/guests.ts";
import { planFilesIn } from "../reconfiguration/mailbox-files.ts";
import { Mailbox } from "../reconfiguration/mailbox.ts";
import { createPlansCall } from "../reconfiguration/plans-call.ts";
import type { Network } from "./shared-transport.ts";
import { createReadiness } from "../reconfiguration/readiness.ts";
import { createUpgradeDryRuns } from "../reconfiguration/upgrade-dry-run.ts";
import { replicaKeysOf } from "../home/cluster-file.ts";
import { movedAddressesFile } from "../home/hint-files.ts";
import { openFilesLimit, shareOpenFiles } from "../home/open-files.ts";
import { storedSizes } from "../telemetry/stored-sizes.ts";
import { startScrubber } from "../repair/scrubber.ts";
import type { ReplicaOptions } from "./replica-options.ts";
import { closeAll } from "./close-all.ts";
import type { Surroundings } from "./surroundings.ts";
import { openInstanceStores } from "./instance-stores.ts";
import { pruningOf } from "../home/keep-blocks.ts";

/** The inputs of one replica instance. */
export interface InstanceContext extends Surroundings, InstanceEvents {
  readonly network: Network;
}

export interface HostedInstance {
  readonly core: RunningCore;
  scrub(): Promise<void>;
  /** Stops the instance and closes everything that it opened. */
  close(): Promise<void>;
}

/**
 * Starts a replica instance in the latest known epoch. `awaited` is the epoch that `untilAdmitted` returned, if any.
 * @throws the same errors as `startReplica`. Nothing is left running or locked in that case.
 */
export async function startInstance(
  options: ReplicaOptions,
  around: InstanceContext,
  awaited?: number,
): Promise<HostedInstance> {
  const { home, epochs, clock, logger, incidents, damage, admin, signal, onEpochEnd, onAhead } = around;
  const { self, signingKey, localQueries } = home;
  const { cluster, clusterId } = epochs.current;
  const codec = codecOf(epochs);
  const resources = new AsyncDisposableStack();
  try {
    const app = guarded(options.app as StateMachine, options.guard);
    let running: RunningCore | undefined = undefined;
    let failure: NarsesError | undefined;
    const onDamage = (error: NarsesError): void => {
      failure ??= damage.foundInUse(error);
      if (failure !== undefined) running?.fail(failure);
    };
    const { directory, ...stores } = await openInstanceStores(options, {
      ...around,
      resources,
      codec,
      app,
      awaited,
      onDamage,
    });
    const { state, blocks } = stores;
    const transport = createTransport(options, around);
    // The replica's own clock is not used, because whole milliseconds are too coarse to order the messages.
    const trace =
      options.trace === true
        ? new Trace({ self, codec, nowMs: () => performance.timeOrigin + performance.now() })
        : undefined;
    const recentReaders = new RecentReaders();
    const dryRuns = createUpgradeDryRuns({
      recentReaders,
      epochs,
      self,
      app,
      hasher,
      state,
      ordered: cluster.parameters.orderedKeys === true,
      nowMs: () => clock.monotonicMs(),
      wallMs: () => clock.wallMs(),
    });
    const guests = new Guests(clock);
    const onPreflight = (next: ClusterConfig): void => guests.invite(next);
    const ready = createReadiness({ self, epochs, app, clock, signal, state, tunnels: home.tunnels, onPreflight });
    const mailbox = new Mailbox({
      epochs,
      files: planFilesIn(home.dataDirectory, logger),
      wallMs: () => clock.wallMs(),
      isEnding: () => nextEpochOf(state, { cluster }) !== undefined,
      hasWithdrawn: (key, change) => hasWithdrawn(state, key, change),
      isVoid: (change) => isVoid(state, change),
    });
    const plans = createPlansCall(mailbox, clusterId, cluster.replicas[self]?.networkKey ?? "");
    const core = await runReplica({
      calls: { ready, rehearse: (params) => dryRuns.answer(params), plans },
      plans: () => mailbox.waiting(),
      onExecuted: (block) => dryRuns.executed(block),
      onEpochEnd,
      guests,
      recentReaders,
      self,
      cluster,
      clusterId,
      epochs,
      onAhead,
      codec,
      hasher,
      signingKey,
      verifyingKey,
      transport: trace?.tap(transport) ?? transport,
      trace,
      localQueries,
      keepBlocks: pruningOf(home.keepBlocks, options.keepBlocksByDefault),
      logger,
      incidents,
      clock,
      ...stores,
      integrity: () => ({ ...damage.status, ...storedSizes(stores) }),
      ...(options.tracer && { probe: new OperationSpans(self, options.tracer, logger) }),
      app,
      engine: options.engine ?? engineOf(cluster),
      replicaKeys: replicaKeysOf(cluster),
    });
    running = resources.adopt(core, () => core.stop());
    if (failure !== undefined) core.fail(failure);
    const scrubber = startScrubber({ directory, state, blocks, damage, onDamage, logger, status: () => core.status() });
    resources.defer(() => scrubber.stop());
    logger.info(
      { cluster: cluster.name, clusterId, home: options.home, epoch: cluster.epoch, release: VERSION },
      `replica ${self} of ${cluster.replicas.length} runs, ${survives(cluster)}`,
    );
    admin.replica = resources.adopt(core, async () => void (admin.replica = "starting"));
    return { core, scrub: () => scrubber.scrub(), close: () => closeAll(resources, logger) };
  } catch (error) {
    await closeAll(resources, logger);
    throw error;
  }
}

function createTransport(options: ReplicaOptions, around: InstanceContext): ReturnType<Network["transport"]> {
  const { home, epochs, clock, logger, network, onAhead } = around;
  const { self, networkSeed, dataDirectory } = home;
  const { cluster, clusterId } = epochs.current;
  const clientEpoch = epochs.first.cluster.epoch;
  const listen = home.ownListen ?? cluster.moved?.[self] ?? cluster.replicas[self]?.addresses ?? [];
  const files = shareOpenFiles(openFilesLimit());
  const transport = (options.transport ?? network.transport.bind(network))({
    self,
    cluster,
    clusterId,
    networkSeed,
    listen,
    logger,
    wallMs: () => clock.wallMs(),
    places: movedAddressesFile(dataDirectory, logger),
    clientEpoch,
    onAhead,
    limits: { clientConnectionsMax: files.clients, pendingConnectionsMax: files.pending },
    tunnels: home.tunnels,
  });
  return atOnce(transport, "startReplica: `transport` must be synchronous");
}

/** Describes the cluster's fault tolerance for the log. In a crash-fault cluster it follows from the quorum size. */
function survives({ engine, f, replicas: { length: n } }: ClusterConfig): string {
  return traitsOf({ engine }).faults === "byzantine"
    ? `${f} faults tolerated`
    : `the cluster stays available while ${quorums(n, f).strong} replicas run`;
}

function guarded(app: StateMachine, guard: boolean | GuardOptions | undefined): StateMachine {
  if (guard === undefined || guard === false) return app;
  return guardDeterminism(app, guard === true ? {} : guard);
}
