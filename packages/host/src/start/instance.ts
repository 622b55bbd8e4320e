/**
 * Runs one replica instance for one epoch: opens the stores and starts the runtime on them. The next epoch's instance
 * finds the stores closed and durable, just as after a restart.
 */
import { join } from "node:path";
import {
  quorums,
  traitsOf,
  VERSION,
  view,
  type ClusterConfig,
  type Logger,
  type NarsesError,
  type StateMachine,
  type View,
  type VoteLog,
} from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";
import { lockDataDirectory, openVoteLog, type DataDirectory, type VoteLogOptions } from "@narses/storage";
import {
  codecOf,
  engineOf,
  OperationSpans,
  runReplica,
  Trace,
  type Codec,
  type InstanceEvents,
  type RunningCore,
} from "@narses/runtime";
import { guardDeterminism, type GuardOptions } from "@narses/execution";
import { Guests } from "../reconfiguration/guests.ts";
import type { Network } from "./shared-transport.ts";
import { createReadiness } from "../reconfiguration/readiness.ts";
import { createUpgradeDryRuns } from "../reconfiguration/upgrade-dry-run.ts";
import { replicaKeysOf } from "../home/cluster-file.ts";
import { keepLinks } from "../home/epochs-file.ts";
import { freeBytesOf } from "../home/free-bytes.ts";
import { archiveReportFile, movedAddressesFile } from "../home/hint-files.ts";
import { removeOldVoteLogs } from "../home/old-vote-logs.ts";
import { openRecentBlocks } from "../home/recent-blocks.ts";
import { openSupervision } from "../home/supervision.ts";
import { openFilesLimit, shareOpenFiles } from "../home/open-files.ts";
import { evidenceDirectory } from "../telemetry/evidence-directory.ts";
import { isNewEpoch, openVoteMemory, type VoteMemory } from "../home/vote-memory.ts";
import { markVoted, readMark, refuseLostData, viewMarker, type Mark, type Voter } from "../home/voted-marker.ts";
import { openRepairedStores } from "../repair/open-stores.ts";
import { startScrubber } from "../repair/scrubber.ts";
import type { ReplicaOptions } from "./replica-options.ts";
import { ResourceStack } from "./resource-stack.ts";
import type { Surroundings } from "./surroundings.ts";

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
  const { home, epochs, clock, logger, incidents, damage, admin, network, signal, onEpochEnd, onAhead } = around;
  const { self, signingKey, networkSeed, dataDirectory, markerDirectory, localQueries } = home;
  const { cluster, clusterId, start } = epochs.current;
  const clientEpoch = epochs.first.cluster.epoch;
  const listen = home.ownListen ?? cluster.moved?.[self] ?? cluster.replicas[self]?.addresses ?? [];
  const codec = codecOf(epochs);
  const resources = new ResourceStack(logger);
  const files = shareOpenFiles(openFilesLimit());
  try {
    const directory = resources.add(
      await lockDataDirectory(dataDirectory, { clusterId, replica: self }, epochs.count - 1),
      (held) => held.release(),
    );
    admin.replica = "starting";
    await admin.open();
    const voter: Voter = { home: markerDirectory, self, clusterId };
    const rejoin = options.rejoin === true && cluster.replicas.length > 1; // A single replica has no peers to rejoin.
    const mark = await readMark(voter);
    if (!rejoin) refuseLostData(voter, mark, { directory: dataDirectory, initialized: directory.initialized });
    if (mark?.damage !== undefined) damage.report(mark.damage);
    keepLinks(home);
    // Without a marker this key has never sent anything, so it cannot have been in a view after the first.
    const firstView = rejoin || mark !== undefined ? undefined : start.firstView;
    const isNew =
      (firstView !== undefined && !directory.initialized) ||
      isNewEpoch({ directory, mark, firstView: start.firstView });
    const votes = await openVotes(directory, {
      codec,
      resources,
      openLog: options.voteLog ?? openVoteLog,
      replicas: cluster.replicas.length,
      firstView: start.firstView,
      countsStarts: traitsOf(cluster).countsStarts,
      isNewMember: awaited === cluster.epoch,
      rejoin,
      // The operator has confirmed this for the loss that was known at the start, and not for a later one.
      trustSurvivors: options.trustSurvivors === true && !damage.isPending,
      mark,
      logger,
      onDamage: (error) => damage.report(error),
    });
    const app = guarded(options.app as StateMachine, options.guard);
    const mustExist = directory.initialized && !rejoin;
    let running: RunningCore | undefined = undefined;
    let failure: NarsesError | undefined;
    const onDamage = (error: NarsesError): void => {
      failure ??= damage.foundInUse(error);
      if (failure !== undefined) running?.fail(failure);
    };
    const sizes = { openFilesMax: files.tables, cacheBytes: options.cacheBytes ?? home.cacheBytes };
    const { state, blocks } = resources.add(
      await openRepairedStores({ ...around, ...sizes, directory, app, mustExist, onDamage }),
      (stores) => stores.close(),
    );
    await removeOldVoteLogs(dataDirectory, { epochs, durableSeq: state.durableSeq, logger });
    const recent = resources.add(
      openRecentBlocks(dataDirectory, 2 * cluster.parameters.logWindow, logger),
      async (file) => file.close(),
    );
    // An interruption would leave the traps of the determinism guard in place, so a guarded replica has no time limit.
    const limitMs = (options.guard ?? false) === false ? home.operationTimeoutMs : 0;
    const supervision = resources.add(
      openSupervision(dataDirectory, { markerDirectory, isNew, limitMs, retry: options.retryOperation === true }),
      async (files) => files.close(),
    );
    const lastView = view(Math.max(mark?.view ?? directory.view ?? 0, start.firstView));
    const starts = traitsOf(cluster).countsStarts ? directory.instance : undefined;
    const markView = viewMarker(voter, mark?.view ?? lastView, starts);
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
    // The replica's own clock is not used, because whole milliseconds are too coarse to order the messages.
    const trace =
      options.trace === true
        ? new Trace({ self, codec, nowMs: () => performance.timeOrigin + performance.now() })
        : undefined;
    const dryRuns = createUpgradeDryRuns({
      epochs,
      app,
      hasher,
      state,
      ordered: cluster.parameters.orderedKeys === true,
      nowMs: () => clock.monotonicMs(),
    });
    const guests = new Guests(clock);
    const onPreflight = (next: ClusterConfig): void => guests.invite(next);
    const ready = createReadiness({
      self,
      epochs,
      app,
      clock,
      signal,
      state,
      tunnels: home.tunnels,
      onPreflight,
    });
    const core = await runReplica({
      calls: { ready, rehearse: (params) => dryRuns.answer(params) },
      onExecuted: (block) => dryRuns.executed(block),
      onEpochEnd,
      guests,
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
      keepBlocks:
        home.keepBlocks ?? (options.keepBlocksByDefault ? { blocks: options.keepBlocksByDefault } : undefined),
      archiveReport: archiveReportFile(dataDirectory, logger),
      logger,
      incidents,
      clock,
      recent,
      ...votes,
      state,
      blocks,
      integrity: () => damage.status,
      supervision,
      ...(options.tracer && { probe: new OperationSpans(self, options.tracer, logger) }),
      app,
      engine: options.engine ?? engineOf(cluster),
      replicaKeys: replicaKeysOf(cluster),
      disk: {
        directory: dataDirectory,
        reserveBytes: home.diskReserveBytes,
        freeBytes: () => freeBytesOf(dataDirectory),
      },
      evidence: evidenceDirectory(join(dataDirectory, "evidence")),
      mustExist,
      noteView: (last) => {
        directory.noteView(last);
        return markView(last);
      },
      onOpened: async () => {
        directory.markInitialized(directory.votesLost ? undefined : firstView);
        await markVoted(voter, lastView, starts);
        markView(lastView);
      },
    });
    running = resources.add(core, () => core.stop());
    if (failure !== undefined) core.fail(failure);
    const scrubber = startScrubber({ directory, state, blocks, damage, onDamage, logger, status: () => core.status() });
    resources.add(scrubber, () => scrubber.stop());
    logger.info(
      { cluster: cluster.name, clusterId, home: options.home, epoch: cluster.epoch, release: VERSION },
      `replica ${self} of ${cluster.replicas.length} runs, ${survives(cluster)}`,
    );
    admin.replica = resources.add(core, async () => void (admin.replica = "starting"));
    return { core, scrub: () => scrubber.scrub(), close: () => resources.close() };
  } catch (error) {
    await resources.close();
    throw error;
  }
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

interface Opening {
  readonly codec: Codec;
  readonly resources: ResourceStack;
  readonly openLog: (options: VoteLogOptions) => Promise<VoteLog>;
  readonly replicas: number;
  readonly firstView: View;
  /** True if the marker counts the replica's starts, as in crash-fault clusters. See `markVoted`. */
  readonly countsStarts: boolean;
  readonly isNewMember: boolean;
  readonly rejoin: boolean;
  readonly trustSurvivors: boolean;
  readonly mark: Mark | undefined;
  readonly logger: Logger;
  readonly onDamage: (error: NarsesError) => void;
}

async function openVotes(
  directory: DataDirectory,
  { resources, codec, countsStarts, ...opening }: Opening,
): Promise<VoteMemory> {
  const { log, memory } = await openVoteMemory({ directory, decode: (bytes) => codec.decodeRecord(bytes), ...opening });
  resources.add(log, (store) => store.close());
  if (countsStarts && memory.lost !== undefined) {
    // The loss is recorded now, without waiting for the engine. This start is already counted, so if it failed, the
    // next start could no longer detect that the data directory is an old copy.
    log.append(codec.encodeRecord({ type: "lost" }), undefined);
    log.sync();
  }
  return { log, memory };
}
