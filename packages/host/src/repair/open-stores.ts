/**
 * Opens the state and the blocks, and repairs whatever is damaged in them. All repairs happen here, so a running
 * replica that finds damage closes its stores and opens them again. The vote log is never touched.
 *
 * A repair leaves the stores as those of a replica that has fallen behind. Lost blocks become gaps, which backfill
 * fetches. A state with a lost page goes back to genesis, and state transfer then fetches the pages that differ.
 */
import { NarsesError, originOf, seqNum, START_OVER, type BlockStore, type StateMachine } from "@narses/core";
import { hasher } from "@narses/crypto";
import { codecOf, openHeads, silentLogger } from "@narses/runtime";
import {
  memoryBlockStore,
  memoryStateStore,
  openAfterCrash,
  openBlockStore,
  openStateAsStored,
  openStateStore,
  salvageBlocks,
  salvageFiles,
  scrubPages,
  stageAllPages,
  type AuthenticatedState,
  type DataDirectory,
} from "@narses/storage";
import { closeAll } from "../start/close-all.ts";
import type { Surroundings } from "../start/surroundings.ts";
import { damageText, isDamage, NO_PEER } from "./damage-record.ts";

/** Each store may need a repair, and then they may not fit each other. A further one would not help. */
const REPAIRS_MAX = 3;

export interface StoresOptions extends Pick<Surroundings, "epochs" | "logger" | "damage"> {
  readonly directory: Pick<DataDirectory, "state" | "blocks">;
  readonly app: StateMachine;
  /** True if an empty store means that it was lost. The operator must confirm that. */
  readonly mustExist: boolean;
  /** True if the stores may be from a later epoch than `epochs` knows, so that their content cannot be checked. */
  readonly mayBeAhead?: boolean;
  /** The most open files for each database. */
  readonly openFilesMax?: number;
  readonly cacheBytes?: number;
  /** Returns the free bytes beyond the reserve of the disk. */
  readonly spareBytes?: () => number;
  readonly reserveBytes?: number;
  /** Called when a store finds damage after this function has returned it. */
  readonly onDamage?: (error: NarsesError) => void;
}

export interface OpenStores {
  readonly state: AuthenticatedState;
  readonly blocks: BlockStore;
  close(): Promise<void>;
}

/** An error that names neither a store nor a slot is about an empty store, whose loss the operator must confirm. */
export const callsForRepair = (error: unknown): error is NarsesError =>
  isDamage(error) && (error.data["path"] ?? error.data["seq"]) !== undefined;

/** @throws NarsesError DATA_CORRUPT if the replica cannot run with the damage, and the errors of `openHeads`. */
export async function openRepairedStores(options: StoresOptions): Promise<OpenStores> {
  let cause = options.damage.takePending();
  for (let repairs = 0; ;) {
    if (cause !== undefined) {
      await repair(options, cause);
      repairs++;
    }
    try {
      return await open(options, repairs > 0);
    } catch (error) {
      if (!callsForRepair(error)) throw error;
      const obstacle = options.damage.status.damage?.obstacle;
      const isSameStore = cause !== undefined && cause.data["path"] === error.data["path"];
      if (obstacle !== undefined && isSameStore) throw unrepairable(error, obstacle);
      if (repairs === REPAIRS_MAX) throw unrepairable(error, `it is still damaged after a repair; ${START_OVER}`);
      // Stores that no longer fit each other are a consequence of the damage that was just reported.
      if (cause === undefined || error.data["path"] !== undefined) options.damage.report(error);
      cause = error;
    }
  }
}

const NEEDS_SNAPSHOT =
  "this cluster began with a snapshot, which a repair needs. Move the data directory away, " +
  "run `snapshot restore FILE --home DIR` with that snapshot, and start once with --rejoin";

const unrepairable = (error: NarsesError, obstacle: string): NarsesError =>
  new NarsesError("DATA_CORRUPT", `${damageText(error)}; ${obstacle}`, error.data, { cause: error });

async function open(options: StoresOptions, isRepaired: boolean): Promise<OpenStores> {
  const { directory, epochs, app, logger, openFilesMax, cacheBytes } = options;
  const whenEmpty = { mustExist: options.mustExist && !isRepaired, mayUsePlaceholder: isRepaired };
  const { cluster, clusterId } = epochs.current;
  const resources = new AsyncDisposableStack();
  let isOpen = false;
  const shared = {
    ...(openFilesMax !== undefined && { openFilesMax }),
    onDamage(error: NarsesError): void {
      if (isOpen) options.onDamage?.(error);
    },
  };
  // A torn write was never reported as durable, so the vote log or the peers still have its content.
  const onTorn = ({ data: { path } }: NarsesError): void =>
    logger.warn({}, `the last write to ${String(path)} is incomplete, as after a power cut, and was dropped`);
  try {
    const stateOptions = {
      ...shared,
      directory: directory.state,
      hasher,
      bucketBits: cluster.parameters.stateBits,
      cacheBytes,
      spareBytes: options.spareBytes,
      reserveBytes: options.reserveBytes,
      onMigration: (text: string) => logger.info({}, text),
    };
    const state = await openAfterCrash(directory.state, () => openStateStore(stateOptions), onTorn);
    resources.defer(() => state.close());
    const blockOptions = { ...shared, directory: directory.blocks, codec: codecOf(epochs) };
    const blocks = await openAfterCrash(directory.blocks, () => openBlockStore(blockOptions), onTorn);
    resources.defer(() => blocks.close());
    if (options.mayBeAhead !== true)
      await openHeads({ cluster, clusterId, epochs, app, state, blocks, hasher, logger, ...whenEmpty });
    // A single replica skips no blocks, so its gap is left from an earlier repair.
    const gap = cluster.replicas.length === 1 ? blocks.gaps.at(-1) : undefined;
    if (gap !== undefined && options.damage.status.damage === undefined)
      options.damage.report(new NarsesError("DATA_CORRUPT", `blocks ${gap.first} to ${gap.last} are lost`));
    isOpen = true;
    return { state, blocks, close: () => closeAll(resources, logger) };
  } catch (error) {
    await closeAll(resources, logger);
    throw error;
  }
}

async function repair(options: StoresOptions, cause: NarsesError): Promise<void> {
  const { directory } = options;
  const { path } = cause.data;
  if (path === directory.blocks) return repairBlocks(options, cause);
  if (path === directory.state) {
    await salvageFiles(directory.state);
    if (await isWhole(directory.state)) return;
  }
  await resetState(options);
}

async function repairBlocks(options: StoresOptions, cause: NarsesError): Promise<void> {
  const { directory, epochs, logger } = options;
  const { gaps, hasGenesis } = await salvageBlocks(directory.blocks);
  const missing = gaps.reduce((sum, { first, last }) => sum + last - first + 1, 0);
  logger.info({ missing }, `the intact blocks in ${directory.blocks} are kept, and ${missing} among them are missing`);
  if (hasGenesis) return;
  if (originOf(epochs.current.cluster) !== undefined)
    throw unrepairable(cause, `block 0 is lost, and ${NEEDS_SNAPSHOT}`);
  await storeGenesisBlock(options);
}

async function isWhole(directory: string): Promise<boolean> {
  let state: AuthenticatedState | undefined;
  try {
    state = await openStateAsStored({ directory, hasher });
    for await (const _bytes of scrubPages(state));
    return !state.fresh;
  } catch (error) {
    if (isDamage(error)) return false;
    throw error;
  } finally {
    await state?.close();
  }
}

/** Gives up the state, unless nothing could replace it. Its pages are kept for the state transfer. */
async function resetState(options: StoresOptions): Promise<void> {
  const { directory, epochs, damage, logger } = options;
  const { cluster } = epochs.current;
  if (cluster.replicas.length === 1) return damage.giveUp(directory.state, NO_PEER);
  await stageAllPages(directory.state);
  // After an upgrade, the program may compute another genesis than the one that the replica began with.
  if (epochs.count > 1 && originOf(cluster) === undefined) await storeGenesisBlock(options);
  logger.info({}, `the intact pages in ${directory.state} are kept, and the others are fetched from the peers`);
}

async function storeGenesisBlock({ directory, epochs, app }: StoresOptions): Promise<void> {
  const { cluster, clusterId } = epochs.current;
  const state = await memoryStateStore({ hasher, bucketBits: cluster.parameters.stateBits });
  const scratch = { state, blocks: memoryBlockStore(), logger: silentLogger };
  await openHeads({ ...scratch, cluster, clusterId, epochs, app, hasher, mustExist: false });
  const genesis = await scratch.blocks.get(seqNum(0));
  const blocks = await openBlockStore({ directory: directory.blocks, codec: codecOf(epochs) });
  try {
    if (genesis !== undefined) blocks.put(genesis);
  } finally {
    await blocks.close();
  }
}
