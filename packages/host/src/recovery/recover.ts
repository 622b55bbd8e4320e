/**
 * Recovers offline from the loss of more replicas than the cluster tolerates. It copies the newest proven state,
 * executes the later decisions on the copy, and creates a new cluster that begins with the result.
 */
import { existsSync } from "node:fs";
import { mkdtemp, rename, rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { Epochs, verifyUnconfirmedReceipt } from "@narses/client";
import { assert, NarsesError, originOf, seqNum, traitsOf, type Origin, type StateMachine } from "@narses/core";
import { hasher } from "@narses/crypto";
import {
  createSnapshotFile,
  makeSyncedDirectory,
  memoryBlockStore,
  nodeFileSystem,
  openSnapshotFile,
  openStateStore,
  type AuthenticatedState,
} from "@narses/storage";
import { blockHash } from "@narses/wire";
import { nextEpochOf, type Head } from "@narses/execution";
import { openHeads, silentLogger } from "@narses/runtime";
import type { CreatedCluster } from "../home/create-cluster.ts";
import { followFile } from "../home/epochs-file.ts";
import { loadHomeFiles } from "../home/home.ts";
import { assertStopped } from "../offline/holder.ts";
import { checkReason, createSuccessor, type NewClusterOptions } from "../backup/new-cluster.ts";
import { stagePages } from "../backup/restore.ts";
import { restoreGenesis } from "../backup/restored-genesis.ts";
import { learnFrom, openSnapshot } from "../backup/verify.ts";
import { executeOn, type History, type Reached } from "./history.ts";
import {
  heldState,
  ofArchive,
  ofEpochs,
  ofReceipt,
  ofSnapshot,
  ofSurvivor,
  type BlockArchive,
  type HeldState,
  type Remains,
  type Salvage,
} from "./remains.ts";

export interface RecoverOptions extends NewClusterOptions {
  readonly app: StateMachine;
  /** The home directories of the surviving replicas, which must be stopped. */
  readonly survivors?: readonly string[] | undefined;
  readonly snapshots?: readonly string[] | undefined;
  readonly archives?: readonly BlockArchive[] | undefined;
  /** Encoded receipts. Recovery must reach their blocks, and must compute the same block hashes. */
  readonly receipts?: readonly Uint8Array[] | undefined;
  /** The last block to keep. Later blocks are discarded. */
  readonly until?: number | undefined;
  /** Starts from the newest state of a survivor, even if no quorum has signed that state. */
  readonly trustState?: boolean | undefined;
  /** For Raft and Multi-Paxos: also executes the tails of the survivors' logs, which may hold undecided entries. */
  readonly trustLog?: boolean | undefined;
  /** Called after each executed block. If it throws, the recovery ends. */
  readonly onBlock?: (seq: number) => void;
}

export interface RecoveredCluster extends CreatedCluster {
  readonly origin: Origin;
  /**
   * The path of the genesis snapshot, for `restoreHome`. No replica has signed it, but the new cluster's id covers its
   * root.
   */
  readonly file: string;
  readonly findings: Pick<Reached, "compared" | "trustedFrom"> & {
    /** The state that execution started from. `proven` is true if a quorum signed it, or if it is the genesis state. */
    readonly base: { readonly source: string; readonly seq: number; readonly proven: boolean };
    /**
     * The last slot that any source has a trace of, at least `origin.seq`. Lost replicas may have known later slots.
     */
    readonly lastSeen: number;
    /** True if the old cluster had decided a reconfiguration that had not begun. The new cluster does not apply it. */
    readonly changeDropped: boolean;
    /** The first problem found in each source, by the source's name. */
    readonly damage: Readonly<Record<string, string>>;
  };
}

interface Base {
  readonly source: string;
  readonly proven: boolean;
  readonly state: AuthenticatedState;
  readonly head: Head;
}

const MORE =
  "pass more survivors, a snapshot or an archive, or trust a survivor's " +
  "state that no quorum has signed (--trust-state)";

/** Opens a state store and fills it. If that fails, the store's directory is removed. */
async function filled(
  directory: string,
  bucketBits: number | undefined,
  fill: (state: AuthenticatedState) => Promise<Head>,
): Promise<Pick<Base, "state" | "head">> {
  const state = await openStateStore({ directory, hasher, bucketBits });
  try {
    return { state, head: await fill(state) };
  } catch (error) {
    await state.close();
    await rm(directory, { recursive: true });
    throw error;
  }
}

/**
 * Copies the newest trusted and intact state into `directory`, or falls back to genesis. If the lost cluster was itself
 * restored from a snapshot, its genesis comes from the file `firstState`.
 */
async function openBase(
  directory: string,
  { epochs, remains, app, until, salvage }: History,
  trusted: boolean,
  firstState: string | undefined,
): Promise<Base> {
  const { cluster, clusterId } = epochs.first;
  const held = remains.flatMap(({ name, state }) =>
    state === undefined || state.header.seq > until ? [] : [{ source: name, from: state }],
  );
  for (const { source, from } of held.sort((a, b) => b.from.header.seq - a.from.header.seq)) {
    const head = { header: from.header, hash: blockHash(hasher, from.header) };
    const proven = remains.some(({ certified }) => certified === head.hash);
    if (!proven && !trusted) continue;
    const copy = await salvage(source, () =>
      filled(directory, from.tree.bits, async (state) => {
        const staging = await state.stage();
        await stagePages(staging, from.pages());
        await staging.install(from.tree, from.header, seqNum(0));
        return head;
      }),
    );
    if (copy !== undefined) return { source, proven, ...copy };
  }
  const origin = originOf(cluster);
  if (origin !== undefined) {
    if (firstState === undefined)
      throw new NarsesError(
        "CONFIG_INVALID",
        `no proven state is left: ${MORE}. The snapshot that this cluster began with is enough`,
      );
    await restoreGenesis({ state: directory, clusterId }, firstState, origin, {});
  }
  const parts = { cluster, clusterId, app, hasher, blocks: memoryBlockStore(), mustExist: false, logger: silentLogger };
  return {
    source: "genesis",
    proven: true,
    ...(await filled(
      directory,
      cluster.parameters.stateBits,
      async (state) => (await openHeads({ ...parts, state })).genesis,
    )),
  };
}

async function isFirstState(file: string, { first }: Epochs): Promise<boolean> {
  const snapshot = await openSnapshotFile(file);
  await snapshot.close();
  return snapshot.clusterId === originOf(first.cluster)?.cluster;
}

/**
 * Verifies the receipts, and returns the last one and the last one at or before `until`. These two are enough, because
 * a block hash covers all earlier blocks.
 */
function remainsOfReceipts(receipts: readonly Uint8Array[], { file }: Epochs, until: number): readonly Remains[] {
  const verified = receipts.map((bytes) => verifyUnconfirmedReceipt(bytes, file)).sort((a, b) => b.seq - a.seq);
  return [...new Set([verified[0], verified.find(({ seq }) => seq <= until)])].flatMap((receipt) =>
    receipt === undefined ? [] : [ofReceipt(receipt)],
  );
}

/** Throws if a source knows of blocks after `reached`, unless `until` explicitly discards them. */
function requireWhole({ epochs, remains, until }: History, reached: number, damage: ReadonlyMap<string, string>): void {
  const ahead = remains.find(({ last }) => Math.min(last, until) > reached);
  if (ahead === undefined) return;
  const logs = traitsOf(epochs.first.cluster).certifiesBlocks ? "" : ", or its log (--trust-log)";
  const more =
    (ahead.state?.header.seq ?? 0) > until
      ? `its state is later than block ${until}, so pass an archive, or a snapshot of that block or an earlier one`
      : MORE + logs;
  const what =
    `${ahead.name} goes up to block ${ahead.last}, but no source has block ` +
    `${reached + 1}: ${more}; or discard the later blocks (--until ${reached})`;
  throw new NarsesError("DATA_CORRUPT", [what, ...damage.values()].join("\n  "), {
    missing: reached + 1,
    last: ahead.last,
  });
}

async function writeState(file: string, epochs: Epochs, state: HeldState): Promise<void> {
  const { header, tree } = state;
  const head = epochs.at(header.seq).codec.encodeSnapshotHead({ header, checkpoints: [], bits: tree.bits });
  const writer = await createSnapshotFile(file, { hasher, clusterId: epochs.clusterId, head, tree });
  try {
    for await (const { bucket, bytes } of state.pages()) await writer.add(bucket, bytes);
    await writer.finish();
  } finally {
    await writer.discard();
  }
}

const salvaging =
  (damage: Map<string, string>): Salvage =>
  async (name, read) => {
    try {
      return await read();
    } catch (error) {
      // These errors do not indicate damage: the replica is running, or a newer release wrote its data.
      if (
        !(error instanceof Error) ||
        (error instanceof NarsesError && ["DATA_DIR_LOCKED", "DATA_VERSION"].includes(error.code))
      )
        throw error;
      if (!damage.has(name)) damage.set(name, error.message);
      return undefined;
    }
  };

/**
 * Creates a new cluster from the remains of `cluster`, in a `directory` that must not exist yet. The new homes have no
 * data, so call `restoreHome` for each.
 * @throws NarsesError RECEIPT_INVALID if the sources contradict each other, DATA_CORRUPT if a block is missing,
 * DATA_DIR_LOCKED while a survivor runs, APP_VERSION, and the errors of `restoreCluster`.
 */
export async function recoverCluster(directory: string, options: RecoverOptions): Promise<RecoveredCluster> {
  const { cluster, app, survivors = [], snapshots = [], archives = [], receipts = [], ...rest } = options;
  const { until = Infinity, trustState = false, trustLog = false, onBlock = () => undefined, ...wanted } = rest;
  checkReason(wanted.reason);
  if (existsSync(directory))
    throw new NarsesError(
      "CONFIG_INVALID",
      `${directory} already exists and is never overwritten; choose a new directory`,
      { directory },
    );
  const epochs = new Epochs(cluster);
  const homes = await Promise.all(
    [...new Map(survivors.map((home) => [resolve(home), home])).values()].map(loadHomeFiles),
  );
  for (const { home, dataDirectory, epochs: own } of homes) {
    assertStopped(dataDirectory);
    followFile(epochs, own.file, home);
  }
  for (const archive of archives) followFile(epochs, archive.cluster, archive.name);
  const firstStates: string[] = [];
  for (const snapshot of snapshots) {
    await learnFrom(`${snapshot}.cluster.json`, epochs);
    if (await isFirstState(snapshot, epochs)) firstStates.push(snapshot);
  }
  const damage = new Map(
    archives.flatMap((archive) => (archive.damage === undefined ? [] : [[archive.name, archive.damage] as const])),
  );
  const remains: Remains[] = [];
  const history: History = { epochs, remains, app, until, trustLog, onBlock, salvage: salvaging(damage) };
  makeSyncedDirectory(dirname(resolve(directory)));
  const scratch = await mkdtemp(`${resolve(directory)}.part-`);
  let base: Base | undefined;
  try {
    for (const home of homes) remains.push(await ofSurvivor(home, epochs, history.salvage));
    for (const snapshot of snapshots)
      if (!firstStates.includes(snapshot)) remains.push(ofSnapshot(await openSnapshot(snapshot, epochs.file)));
    remains.push(
      ...archives.map((archive) => ofArchive(archive, epochs)),
      ...remainsOfReceipts(receipts, epochs, until),
      ofEpochs(epochs),
    );
    // A crash-fault cluster has no Byzantine replicas, so a survivor's state is always trusted.
    base = await openBase(
      join(scratch, "state"),
      history,
      trustState || traitsOf(cluster).faults === "crash",
      firstStates[0],
    );
    const { source, proven, state, head } = base;
    const { header, compared, trustedFrom } = await executeOn(state, head, history);
    requireWhole(history, header.seq, damage);
    const checkpoint = state.checkpoints.at(-1);
    assert(checkpoint !== undefined, "the state of the last block is durable");
    // With `checkpointRoots`, the last header may repeat an older root. The new cluster begins with the computed one.
    const stateRoot = checkpoint.root;
    const computed = heldState(checkpoint, { ...header, stateRoot }, scratch);
    await writeState(join(scratch, "snapshot"), epochs, { ...computed, header });
    const made = await createSuccessor(directory, epochs, { header, stateRoot, bits: state.bucketBits }, wanted);
    const file = join(directory, "first.snapshot");
    await rename(join(scratch, "snapshot"), file);
    nodeFileSystem.syncDirectory(directory);
    const lastSeen = Math.max(header.seq, ...remains.flatMap(({ last, horizon = 0 }) => [last, horizon]));
    const changeDropped = nextEpochOf(state, epochs.current) !== undefined;
    return {
      ...made,
      file,
      findings: {
        base: { source, seq: head.header.seq, proven },
        compared,
        trustedFrom,
        lastSeen,
        changeDropped,
        damage: Object.fromEntries(damage),
      },
    };
  } finally {
    await Promise.allSettled([base?.state, ...remains].map(async (one) => one?.close?.()));
    await rm(scratch, { recursive: true, force: true });
  }
}
