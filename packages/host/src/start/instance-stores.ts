/** Opens everything that one replica instance keeps on disk. */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { VIEWS_PER_EPOCH } from "@narses/client";
import { digest, toHex, traitsOf, type NarsesError, type StateMachine } from "@narses/core";
import { freeBytesOf, lockDataDirectory, openVoteLog, type DataDirectory } from "@narses/storage";
import { openVoteHistory, type Codec, type runReplica, type VoteHistory } from "@narses/runtime";
import { keepLinks } from "../home/epochs-file.ts";
import { archiveReportFile } from "../home/hint-files.ts";
import { removeOldVoteLogs } from "../home/old-vote-logs.ts";
import { openRecentBlocks } from "../home/recent-blocks.ts";
import { openSupervision } from "../home/supervision.ts";
import { openFilesLimit, shareOpenFiles } from "../home/open-files.ts";
import { evidenceDirectory } from "../telemetry/evidence-directory.ts";
import { correctOldNotes } from "../migrate/views-of-0.6.ts";
import { setVoteLogAside } from "../home/vote-log-aside.ts";
import { readMark, refuseLostData, syncMarker, writeMark, type Voter } from "../home/voted-marker.ts";
import { openRepairedStores } from "../repair/open-stores.ts";
import type { ReplicaOptions } from "./replica-options.ts";
import type { Surroundings } from "./surroundings.ts";

interface Opening extends Surroundings {
  /** Receives everything that must be closed. */
  readonly resources: AsyncDisposableStack;
  readonly codec: Codec;
  readonly app: StateMachine;
  readonly awaited: number | undefined;
  readonly onDamage: (error: NarsesError) => void;
}

type OnDisk = "recent" | "supervision" | "archiveReport" | "disk" | "evidence" | "mustExist" | "noteView" | "onOpened";
type InstanceStores = Pick<VoteHistory, "log" | "memory"> &
  Pick<Parameters<typeof runReplica>[0], OnDisk> &
  Pick<Awaited<ReturnType<typeof openRepairedStores>>, "state" | "blocks"> & { readonly directory: DataDirectory };

export async function openInstanceStores(options: ReplicaOptions, around: Opening): Promise<InstanceStores> {
  const { home, epochs, logger, damage, admin, resources, codec, awaited } = around;
  const { self, dataDirectory, markerDirectory } = home;
  const { cluster, clusterId, start } = epochs.current;
  const directory = resources.adopt(
    await lockDataDirectory(dataDirectory, { clusterId, replica: self }, epochs.count - 1),
    (held) => held.release(),
  );
  admin.replica = "starting";
  await admin.open();
  const voter: Voter = { home: markerDirectory, self, clusterId };
  const rejoin = options.rejoin === true && cluster.replicas.length > 1; // A single replica has no peers to rejoin.
  const found = await readMark(voter);
  if (!rejoin) refuseLostData(voter, found, { directory: dataDirectory, initialized: directory.initialized });
  if (found?.damage !== undefined) damage.report(found.damage);
  keepLinks(home);
  // The operator has confirmed this for the loss that was known at the start, and not for a later one.
  const trustSurvivors = options.trustSurvivors === true && !damage.isPending;
  const { log, memory, isNew, noteView, onOpened } = await openVoteHistory({
    current: { epoch: cluster.epoch, firstView: start.firstView, sharedFrom: start.firstView + VIEWS_PER_EPOCH },
    mark: await correctOldNotes({ directory, voter, mark: found, epochs, trustSurvivors, logger }),
    superblock: directory,
    writeMark: (marking) => writeMark(voter, marking),
    openLog: (mustExist) => (options.voteLog ?? openVoteLog)({ directory: directory.votes, mustExist }),
    setLogAside: () => setVoteLogAside(directory),
    codec,
    nonce: digest(toHex(randomBytes(32))),
    replicas: cluster.replicas.length,
    countsStarts: traitsOf(cluster).countsStarts,
    isNewMember: awaited === cluster.epoch,
    rejoin,
    trustSurvivors,
    logger,
    onDamage: (error) => damage.report(error),
  });
  resources.defer(() => log.close());
  const mustExist = directory.initialized && !rejoin;
  const sizes = {
    openFilesMax: shareOpenFiles(openFilesLimit()).tables,
    cacheBytes: options.cacheBytes ?? home.cacheBytes,
    spareBytes: () => (freeBytesOf(directory.state) ?? Infinity) - home.diskReserveBytes,
    reserveBytes: home.diskReserveBytes,
  };
  const { state, blocks } = resources.adopt(
    await openRepairedStores({ ...around, ...sizes, directory, mustExist }),
    (stores) => stores.close(),
  );
  await removeOldVoteLogs(dataDirectory, { epochs, durableSeq: state.durableSeq, logger });
  const recent = resources.adopt(openRecentBlocks(dataDirectory, 2 * cluster.parameters.logWindow, logger), (file) =>
    file.close(),
  );
  // An interruption would leave the traps of the determinism guard in place, so a guarded replica has no time limit.
  const limitMs = (options.guard ?? false) === false ? home.operationTimeoutMs : 0;
  const supervision = resources.adopt(
    openSupervision(dataDirectory, { markerDirectory, isNew, limitMs, retry: options.retryOperation === true }),
    (files) => files.close(),
  );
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
    noteView,
    onOpened: () => {
      onOpened();
      syncMarker(voter);
    },
  };
}
