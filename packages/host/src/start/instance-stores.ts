/** Opens everything that one replica instance keeps on disk. */
import { join } from "node:path";
import { traitsOf, view, type NarsesError, type StateMachine } from "@narses/core";
import { lockDataDirectory, openVoteLog, type DataDirectory } from "@narses/storage";
import { freeBytesOf } from "@narses/storage/internal";
import type { Codec, runReplica } from "@narses/runtime";
import { keepLinks } from "../home/epochs-file.ts";
import { archiveReportFile } from "../home/hint-files.ts";
import { removeOldVoteLogs } from "../home/old-vote-logs.ts";
import { openRecentBlocks } from "../home/recent-blocks.ts";
import { openSupervision } from "../home/supervision.ts";
import { openFilesLimit, shareOpenFiles } from "../home/open-files.ts";
import { evidenceDirectory } from "../telemetry/evidence-directory.ts";
import { isNewEpoch, openVoteMemory, type VoteMemory } from "../home/vote-memory.ts";
import { markVoted, readMark, refuseLostData, viewMarker, type Voter } from "../home/voted-marker.ts";
import { openRepairedStores } from "../repair/open-stores.ts";
import type { ReplicaOptions } from "./replica-options.ts";
import type { ResourceStack } from "./resource-stack.ts";
import type { Surroundings } from "./surroundings.ts";

interface Opening extends Surroundings {
  /** Receives everything that must be closed. */
  readonly resources: ResourceStack;
  readonly codec: Codec;
  readonly app: StateMachine;
  readonly awaited: number | undefined;
  readonly onDamage: (error: NarsesError) => void;
}

type OnDisk = "recent" | "supervision" | "archiveReport" | "disk" | "evidence" | "mustExist" | "noteView" | "onOpened";
type InstanceStores = VoteMemory &
  Pick<Parameters<typeof runReplica>[0], OnDisk> &
  Pick<Awaited<ReturnType<typeof openRepairedStores>>, "state" | "blocks"> & { readonly directory: DataDirectory };

export async function openInstanceStores(options: ReplicaOptions, around: Opening): Promise<InstanceStores> {
  const { home, epochs, logger, damage, admin, resources, codec, awaited } = around;
  const { self, dataDirectory, markerDirectory } = home;
  const { cluster, clusterId, start } = epochs.current;
  const { countsStarts } = traitsOf(cluster);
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
    (firstView !== undefined && !directory.initialized) || isNewEpoch({ directory, mark, firstView: start.firstView });
  const { log, memory } = await openVoteMemory({
    directory,
    decode: (bytes) => codec.decodeRecord(bytes),
    openLog: options.voteLog ?? openVoteLog,
    replicas: cluster.replicas.length,
    firstView: start.firstView,
    isNewMember: awaited === cluster.epoch,
    rejoin,
    // The operator has confirmed this for the loss that was known at the start, and not for a later one.
    trustSurvivors: options.trustSurvivors === true && !damage.isPending,
    mark,
    logger,
    onDamage: (error) => damage.report(error),
  });
  resources.add(log, (store) => store.close());
  if (countsStarts && memory.lost !== undefined) {
    // The loss is recorded now, without waiting for the engine. This start is already counted, so if it failed, the
    // next start could no longer detect that the data directory is an old copy.
    log.append(codec.encodeRecord({ type: "lost" }), undefined);
    log.sync();
  }
  const mustExist = directory.initialized && !rejoin;
  const sizes = {
    openFilesMax: shareOpenFiles(openFilesLimit()).tables,
    cacheBytes: options.cacheBytes ?? home.cacheBytes,
    spareBytes: () => (freeBytesOf(directory.state) ?? Infinity) - home.diskReserveBytes,
    reserveBytes: home.diskReserveBytes,
  };
  const { state, blocks } = resources.add(
    await openRepairedStores({ ...around, ...sizes, directory, mustExist }),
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
  const starts = countsStarts ? directory.instance : undefined;
  const markView = viewMarker(voter, mark?.view ?? lastView, starts);
  return {
    directory,
    log,
    memory,
    state,
    blocks,
    recent,
    supervision,
    archiveReport: archiveReportFile(dataDirectory, logger),
    disk: {
      directory: dataDirectory,
      reserveBytes: home.diskReserveBytes,
      freeBytes() {
        state.clean?.(); // An idle or frozen replica makes no write that would begin the cleaning.
        return freeBytesOf(dataDirectory);
      },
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
  };
}
