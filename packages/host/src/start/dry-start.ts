/** Calls the checks of a start for `doctor`. It does not count as a start, repairs nothing and sends nothing. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { NarsesError, originOf, type Application, type StateMachine } from "@narses/core";
import { hasher } from "@narses/crypto";
import { createTransport } from "@narses/network";
import { codecOf, openHeads, silentLogger as logger, viewIn } from "@narses/runtime";
import {
  memoryBlockStore,
  memoryStateStore,
  openBlockStore,
  openStateAsStored,
  peekAtDataDirectory,
  requireRoomToOpen,
} from "@narses/storage";
import { checkFileAccess, userOf } from "../home/file-access.ts";
import { isMember, type ReplicaHome } from "../home/home.ts";
import { readMark, refuseLostData } from "../home/voted-marker.ts";
import { holderOf } from "../offline/holder.ts";
import { inspectVoteLog } from "../offline/log-inspection.ts";
import { callsForRepair } from "../repair/open-stores.ts";
import { closeAll } from "./close-all.ts";

/** Stands in for an application that was not given. It has every version. */
const ANY_APP: Application = { apply: () => null, oldestVersion: 1, version: Number.MAX_SAFE_INTEGER };

/** A store that is missing is replaced by one in memory, so that no genesis reaches the disk. */
async function checkStores(
  { dataDirectory, epochs }: ReplicaHome,
  app: StateMachine,
  mustExist: boolean,
): Promise<void> {
  const { cluster, clusterId } = epochs.current;
  const [statePath, blocksPath] = [join(dataDirectory, "state"), join(dataDirectory, "blocks")];
  const shape = { hasher, bucketBits: cluster.parameters.stateBits };
  const resources = new AsyncDisposableStack();
  try {
    const stored = existsSync(statePath)
      ? resources.adopt(await openStateAsStored({ ...shape, directory: statePath }), (store) => store.close())
      : undefined;
    const state = stored?.fresh === false ? stored : await memoryStateStore(shape);
    const blocks =
      mustExist && existsSync(blocksPath)
        ? resources.adopt(await openBlockStore({ directory: blocksPath, codec: codecOf(epochs) }), (store) =>
            store.close(),
          )
        : memoryBlockStore();
    const isStandIn = app === ANY_APP;
    await openHeads({ cluster, clusterId, epochs, app, isStandIn, state, blocks, hasher, logger, mustExist });
  } finally {
    await closeAll(resources, logger);
  }
}

async function checkRoom({ dataDirectory, diskReserveBytes }: ReplicaHome): Promise<void> {
  const directory = join(dataDirectory, "state");
  if (existsSync(directory)) await requireRoomToOpen({ directory, hasher, reserveBytes: diskReserveBytes });
}

async function checkVotes({ dataDirectory, epochs }: ReplicaHome): Promise<void> {
  const log = await inspectVoteLog({ dataDirectory, codec: codecOf(epochs), epoch: epochs.count - 1 });
  const problem = log.segments.length === 0 ? `the vote log in ${log.directory} is missing` : log.damage?.message;
  if (problem !== undefined) throw new NarsesError("DATA_CORRUPT", problem, { path: log.directory });
}

/**
 * Returns the damage that a start would repair, if any. The stores of a running replica are left alone.
 * @throws the error with which a start without `--rejoin` would refuse the home.
 */
export async function dryStart(home: ReplicaHome, app: StateMachine = ANY_APP): Promise<NarsesError | undefined> {
  const { self, epochs, dataDirectory, markerDirectory, networkSeed, listen, tunnels } = home;
  const { cluster, clusterId, start } = epochs.current;
  const isRunning = holderOf(dataDirectory) !== undefined;
  checkFileAccess(home, isRunning ? undefined : userOf(home));
  if (!existsSync(markerDirectory) && !`${dataDirectory}/`.startsWith(`${markerDirectory}/`)) {
    const message = `the marker's directory ${markerDirectory} is missing; mount or create it`;
    throw new NarsesError("DISK_FAILED", message, { path: markerDirectory });
  }
  // A transport checks its addresses when it is created, and opens nothing until it is started.
  createTransport({ self, cluster, clusterId, networkSeed, listen, tunnels, standby: !isMember(home) });
  const voter = { home: markerDirectory, self, clusterId };
  const mark = await readMark(voter);
  const superblock = peekAtDataDirectory(dataDirectory, { clusterId, replica: self });
  const initialized = superblock?.initialized ?? false;
  const view = viewIn({ epoch: cluster.epoch, firstView: start.firstView }, superblock) ?? 0;
  refuseLostData(voter, mark, { directory: dataDirectory, initialized });
  if (isRunning || (initialized && !isMember(home))) return mark?.damage;
  try {
    await checkStores(home, app, initialized);
    await checkRoom(home);
    if (initialized && view >= start.firstView) await checkVotes(home);
  } catch (error) {
    // The replica runs in a container, whose processes this one cannot see.
    if (error instanceof NarsesError && error.code === "DATA_DIR_LOCKED") return mark?.damage;
    if (!callsForRepair(error) || cluster.replicas.length === 1) throw error;
    // No peer can replace the first block of a cluster that began with a snapshot.
    if (originOf(cluster) !== undefined && error.data["path"] === join(dataDirectory, "blocks")) throw error;
    return error;
  }
  return mark?.damage;
}
