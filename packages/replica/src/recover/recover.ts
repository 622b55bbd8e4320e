/**
 * Recovery when more replicas are gone than the cluster tolerates: offline, from whatever is left. The newest proven state is copied, what was decided after it is
 * executed on the copy, and a new cluster begins with the outcome.
 */
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rename, rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { Epochs } from "@narses/client";
import { assert, NarsesError, originOf, seqNum, type Origin, type StateMachine } from "@narses/core";
import { hasher } from "@narses/crypto";
import { createSnapshotFile, memoryBlockStore, openSnapshotFile, openStateStore, type AuthenticatedState } from "@narses/storage";
import { blockHash } from "@narses/wire";
import { nextEpochOf } from "../execution/change.ts";
import type { Head } from "../execution/executor.ts";
import type { CreatedCluster } from "../home/create-cluster.ts";
import { followFile } from "../home/epochs-file.ts";
import { openHeads } from "../home/genesis.ts";
import { loadHomeFiles } from "../home/home.ts";
import { assertStopped } from "../operations/holder.ts";
import { checkReason, createSuccessor, type NewClusterOptions } from "../snapshot/new-cluster.ts";
import { learnFrom, stagePages } from "../snapshot/restore.ts";
import { restoreGenesis } from "../snapshot/restored-genesis.ts";
import { openSnapshot } from "../snapshot/verify.ts";
import { silentLogger } from "../telemetry/log.ts";
import { executeOn, type History } from "./history.ts";
import { heldState, ofArchive, ofEpochs, ofSnapshot, ofSurvivor, type BlockArchive, type HeldState, type Remains, type Salvage } from "./remains.ts";

export interface RecoverOptions extends NewClusterOptions {
  readonly app: StateMachine;
  /** Homes of stopped replicas. */
  readonly survivors?: readonly string[] | undefined;
  readonly snapshot?: string | undefined;
  readonly archive?: BlockArchive | undefined;
  /** Gives up what comes after this block. */
  readonly until?: number | undefined;
  /** Begins with the newest state of a survivor, also when no quorum has signed for it. */
  readonly trustState?: boolean | undefined;
  /** After each one that was executed; what it throws ends the recovery. */
  readonly onBlock?: (seq: number) => void;
}

export interface RecoveredCluster extends CreatedCluster {
  readonly origin: Origin;
  /** The first state, for `restoreHome`: a snapshot that no replica has signed. The new cluster's id binds its root. */
  readonly file: string;
  readonly findings: {
    /** The state that execution began with; `proven` by a quorum, or made from the cluster file. */
    readonly base: { readonly source: string; readonly seq: number; readonly proven: boolean };
    /** The last slot of which there is any trace, ≥ origin.seq. Those who are gone may have known later ones. */
    readonly lastSeen: number;
    /** A change of the old cluster was decided and had not begun: the new one is without it. */
    readonly changeDropped: boolean;
    /** The first thing that could not be used, by source. */
    readonly damage: Readonly<Record<string, string>>;
  };
}

interface Base {
  readonly source: string;
  readonly proven: boolean;
  readonly state: AuthenticatedState;
  readonly head: Head;
}

const MORE = "give more survivors, a snapshot or an archive, or believe a survivor's state that no quorum has signed (--trust-state)";

/** Opens a state and fills it; when that fails, nothing is left of it. */
async function filled(directory: string, bucketBits: number | undefined, fill: (state: AuthenticatedState) => Promise<Head>): Promise<Pick<Base, "state" | "head">> {
  const state = await openStateStore({ directory, hasher, ...(bucketBits !== undefined && { bucketBits }) });
  try {
    return { state, head: await fill(state) };
  } catch (error) {
    await state.close();
    await rm(directory, { recursive: true });
    throw error;
  }
}

/** A copy in `directory` of the newest state that is believed and whole; else genesis, which for a cluster that was restored itself is in `firstState`. */
async function openBase(directory: string, { epochs, remains, app, until, salvage }: History, trusted: boolean, firstState: string | undefined): Promise<Base> {
  const { cluster, clusterId } = epochs.first;
  const held = remains.flatMap(({ name, state }) => (state === undefined || state.header.seq > until ? [] : [{ source: name, from: state }]));
  for (const { source, from } of held.sort((a, b) => b.from.header.seq - a.from.header.seq)) {
    const head = { header: from.header, hash: blockHash(hasher, from.header) };
    const proven = remains.some(({ certified }) => certified === head.hash);
    if (!proven && !trusted) continue;
    const copy = await salvage(source, () => filled(directory, from.tree.bits, async (state) => {
      const staging = await state.stage();
      await stagePages(staging, from.pages());
      await staging.install(from.tree, from.header, seqNum(0));
      return head;
    }));
    if (copy !== undefined) return { source, proven, ...copy };
  }
  const origin = originOf(cluster);
  if (origin !== undefined) {
    if (firstState === undefined) throw new NarsesError("CONFIG_INVALID", `no proven state is left: ${MORE}. The snapshot that this cluster began with will do`);
    await restoreGenesis({ state: directory, clusterId }, firstState, origin, {});
  }
  const parts = { cluster, clusterId, app, hasher, blocks: memoryBlockStore(), mustExist: false, logger: silentLogger };
  return { source: "genesis", proven: true, ...(await filled(directory, undefined, async (state) => (await openHeads({ ...parts, state })).genesis)) };
}

async function isFirstState(file: string, { first }: Epochs): Promise<boolean> {
  const snapshot = await openSnapshotFile(file);
  await snapshot.close();
  return snapshot.clusterId === originOf(first.cluster)?.cluster;
}

/** Nothing that somebody holds is given up unasked. */
function requireWhole({ remains, until }: History, reached: number, damage: ReadonlyMap<string, string>): void {
  const ahead = remains.find(({ last }) => Math.min(last, until) > reached);
  if (ahead === undefined) return;
  const what = `${ahead.name} goes up to block ${ahead.last}, but block ${reached + 1} is nowhere: ${MORE}; or give up what comes after (--until ${reached})`;
  throw new NarsesError("DATA_CORRUPT", [what, ...damage.values()].join("\n  "), { missing: reached + 1, last: ahead.last });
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

const salvaging = (damage: Map<string, string>): Salvage => async (name, read) => {
  try {
    return await read();
  } catch (error) {
    // No damage: it runs, or is of a later program.
    if (!(error instanceof Error) || (error instanceof NarsesError && ["DATA_DIR_LOCKED", "DATA_VERSION"].includes(error.code))) throw error;
    if (!damage.has(name)) damage.set(name, error.message);
    return undefined;
  }
};

/**
 * Makes a new cluster in `directory`, which is new, from what is left of `cluster`; its homes are still empty: `restoreHome` each.
 * @throws NarsesError RECEIPT_INVALID for contradictions, DATA_CORRUPT for a gap, DATA_DIR_LOCKED while a survivor runs, APP_VERSION; as `restoreCluster`.
 */
export async function recoverCluster(directory: string, options: RecoverOptions): Promise<RecoveredCluster> {
  const { cluster, app, survivors = [], snapshot, archive, until = Infinity, trustState = false, onBlock = () => undefined, ...wanted } = options;
  checkReason(wanted.reason);
  if (existsSync(directory)) throw new NarsesError("CONFIG_INVALID", `${directory} exists, and nothing in it is replaced; give a new directory`, { directory });
  const epochs = new Epochs(cluster);
  const homes = await Promise.all([...new Map(survivors.map((home) => [resolve(home), home])).values()].map(loadHomeFiles));
  for (const { home, dataDirectory, epochs: own } of homes) {
    assertStopped(dataDirectory);
    followFile(epochs, own.file, home);
  }
  if (archive !== undefined) followFile(epochs, archive.cluster, archive.name);
  if (snapshot !== undefined) await learnFrom(`${snapshot}.cluster.json`, epochs);
  const firstState = snapshot !== undefined && (await isFirstState(snapshot, epochs)) ? snapshot : undefined;
  const damage = new Map<string, string>();
  const remains: Remains[] = [];
  const history: History = { epochs, remains, app, until, onBlock, salvage: salvaging(damage) };
  await mkdir(dirname(resolve(directory)), { recursive: true });
  const scratch = await mkdtemp(`${resolve(directory)}.part-`);
  let base: Base | undefined;
  try {
    for (const home of homes) remains.push(await ofSurvivor(home, epochs, history.salvage));
    if (snapshot !== undefined && firstState === undefined) remains.push(ofSnapshot(await openSnapshot(snapshot, epochs.file)));
    if (archive !== undefined) remains.push(ofArchive(archive, epochs));
    remains.push(ofEpochs(epochs));
    // Where replicas only crash, none lies.
    base = await openBase(join(scratch, "state"), history, trustState || cluster.engine !== undefined, firstState);
    const { source, proven, state, head } = base;
    const { header } = await executeOn(state, head, history);
    requireWhole(history, header.seq, damage);
    const checkpoint = state.checkpoints.at(-1);
    assert(checkpoint !== undefined, "the state of the last block is durable");
    await writeState(join(scratch, "snapshot"), epochs, heldState(checkpoint, header, scratch));
    const made = await createSuccessor(directory, epochs, { header, bits: state.bucketBits }, wanted);
    const file = join(directory, "first.snapshot");
    await rename(join(scratch, "snapshot"), file);
    const lastSeen = Math.max(header.seq, ...remains.flatMap(({ last, horizon = 0 }) => [last, horizon]));
    const changeDropped = nextEpochOf(state, epochs.current) !== undefined;
    return { ...made, file, findings: { base: { source, seq: head.header.seq, proven }, lastSeen, changeDropped, damage: Object.fromEntries(damage) } };
  } finally {
    await Promise.allSettled([base?.state, ...remains].map(async (one) => one?.close?.()));
    await rm(scratch, { recursive: true, force: true });
  }
}
