/**
 * Creates the genesis state and block 0, once per data directory, and finds where execution resumes after a restart.
 * Every replica must compute the same block 0.
 */
import {
  fromHex,
  InvariantViolation,
  NarsesError,
  NULL_DIGEST,
  oldestVersionOf,
  originOf,
  rulesAt,
  rulesFolderOf,
  seqNum,
  START_OVER,
  toHex,
  type BlockHeader,
  type BlockStore,
  type ClusterConfig,
  type Digest,
  type Hasher,
  type Logger,
  type Origin,
  type SeqNum,
  type StateMachine,
  type StateStore,
} from "@narses/core";
import type { Epochs } from "@narses/client";
import { merkleRoot } from "@narses/crypto";
import type { AuthenticatedState } from "@narses/storage";
import { blockHash } from "@narses/wire";
import {
  appVersionIn,
  checkAppVersion,
  CONFIG_KEY,
  digestOf,
  endLease,
  leaseStore,
  noteAppVersion,
  type Head,
} from "@narses/execution";
import { reconcileBlocks } from "../transfer/transfer.ts";

export interface GenesisOptions {
  readonly cluster: ClusterConfig;
  readonly clusterId: Digest;
  /** The chain of epochs. If it is absent, `cluster` describes the first epoch. */
  readonly epochs?: Pick<Epochs, "first">;
  readonly app: StateMachine;
  /** True if `app` only stands in for an application that was not given, so that its rules are not checked. */
  readonly isStandIn?: boolean;
  readonly state: StateStore & Pick<AuthenticatedState, "anchor">;
  readonly blocks: BlockStore;
  readonly hasher: Hasher;
  /** True if the data directory was used before. A missing genesis then means that the state was lost. */
  readonly mustExist: boolean;
  /** True after a repair. A cluster that began with a snapshot then gets a placeholder for a missing genesis state. */
  readonly mayUsePlaceholder?: boolean;
  readonly logger: Logger;
}

export interface Heads {
  /** Block 0. Its hash is the root of the stable checkpoint at slot 0. */
  readonly genesis: Head;
  /** The block of the durable state. Execution resumes after it. */
  readonly durable: Head;
  /** True if the state is only a placeholder. Nothing may execute on it or read it until a transfer has replaced it. */
  readonly isPlaceholder?: boolean;
}

/**
 * Creates the genesis state and block if the data directory has none, and reads where execution stopped. The state is
 * written before the block and both steps are deterministic, so the next start completes an interrupted genesis.
 * @throws NarsesError DATA_DIR_FOREIGN, DATA_CORRUPT or APP_VERSION, and CONFIG_INVALID if the application refuses the
 * cluster's genesis.
 */
export async function openHeads(options: GenesisOptions): Promise<Heads> {
  const { state, blocks, clusterId, mustExist } = options;
  const config = state.get(CONFIG_KEY);
  if (mustExist && (config === undefined || blocks.head === undefined)) {
    const store = config === undefined ? "state" : "block store";
    const remedy = `if it is lost, ${START_OVER}`;
    throw new NarsesError("DATA_CORRUPT", `this replica has run before, but its ${store} is empty; ${remedy}`);
  }
  if (config === undefined) await runGenesis(options);
  else if (toHex(config) !== clusterId) {
    const whose = `the state on disk belongs to cluster ${toHex(config)}, but the cluster file is for ${clusterId}`;
    throw new NarsesError("DATA_DIR_FOREIGN", `${whose}; use another data directory or the right cluster file`);
  }
  if (options.isStandIn !== true) checkAppVersion(state, options.app, options.cluster);
  if (blocks.head === undefined) await putGenesisBlock(options);
  await reconcileBlocks(state, blocks, options.hasher);
  const genesis = await readHead(options, seqNum(0));
  const durable = state.durableSeq === 0 ? genesis : await readHead(options, state.durableSeq);
  const root = state.root();
  if (durable.header.stateRoot !== root) {
    // A genesis state that came from a snapshot has an anchor.
    const isPlaceholder =
      originOf(options.cluster) !== undefined && state.durableSeq === 0 && state.anchor === undefined;
    if (isPlaceholder) return { genesis, durable, isPlaceholder };
    const { seq, stateRoot } = durable.header;
    throw corrupt(`the state on disk has root ${root}, but block ${seq} records ${stateRoot}`, { seq });
  }
  return { genesis, durable };
}

function lacksRules(app: StateMachine, { appVersion = Infinity, appHash }: ClusterConfig): boolean {
  const folder = rulesFolderOf(app);
  if (folder === undefined || appHash === undefined) return appVersion < oldestVersionOf(app);
  return folder.named(appVersion, appHash)?.hash !== appHash;
}

async function runGenesis(options: GenesisOptions): Promise<void> {
  const { app, cluster, clusterId, epochs, state, blocks, logger } = options;
  if (state.durableSeq !== 0) {
    throw corrupt(`the state on disk is at slot ${state.durableSeq} but lacks ${CONFIG_KEY}`);
  }
  const origin = originOf(cluster);
  const mayUsePlaceholder = options.mayUsePlaceholder === true && blocks.head !== undefined;
  if (origin !== undefined && !mayUsePlaceholder) throw needsSnapshot(origin);
  state.put(CONFIG_KEY, fromHex(clusterId));
  // A replica that joins later computes the same block 0 as the founders, if its program still has their rules.
  const founded = epochs?.first.cluster ?? cluster;
  const first = lacksRules(app, founded) ? cluster : founded;
  noteAppVersion(state, app, first);
  // Wrong rules must leave no genesis behind, which the right ones would then find.
  if (options.isStandIn !== true) checkAppVersion(state, app, first);
  if (origin !== undefined) {
    await state.checkpoint(seqNum(0));
    return;
  }
  const store = leaseStore(state, cluster.parameters.orderedKeys === true);
  let made: unknown;
  try {
    made = rulesAt(app, appVersionIn(state)).genesis?.(structuredClone(cluster.genesis), store);
  } catch (error) {
    throw refused(error);
  }
  endLease(store);
  // An async `genesis` fails if its promise rejects. The lease has ended, so it cannot write after its first await.
  await Promise.resolve(made).catch((error: unknown) => {
    throw refused(error);
  });
  await state.checkpoint(seqNum(0));
  logger.info({ stateRoot: state.root(), cluster: cluster.name }, "created the genesis state");
}

function needsSnapshot({ name, cluster, seq }: Origin): NarsesError {
  const what =
    `this cluster begins with the state after block ${seq} of cluster ${name} (${cluster}), ` +
    "and the data directory does not have it";
  const which =
    "FILE must be the snapshot that the cluster was made from (first.snapshot after `recover plan`), not a later one";
  return new NarsesError(
    "CONFIG_INVALID",
    `${what}: put it there first, with \`snapshot restore FILE --home DIR\`; ${which}`,
    { field: "genesis" },
  );
}

function refused(error: unknown): NarsesError {
  const reason = error instanceof Error ? error.message : String(error);
  return new NarsesError(
    "CONFIG_INVALID",
    `the application refuses the genesis of the cluster file: ${reason}`,
    { field: "genesis" },
    { cause: error },
  );
}

async function putGenesisBlock({ state, blocks }: GenesisOptions): Promise<void> {
  if (state.durableSeq !== 0) {
    throw corrupt(`the state on disk is at slot ${state.durableSeq} but there are no blocks`);
  }
  blocks.put({ header: genesisHeader(state.root()), batch: undefined, results: [], certificate: undefined });
  await blocks.sync();
}

/** Returns the header of block 0, which has no parent and no batch. */
export function genesisHeader(stateRoot: Digest): BlockHeader {
  const empty = digestOf(merkleRoot([]));
  return {
    seq: seqNum(0),
    parent: NULL_DIGEST,
    timestampMs: 0,
    batchDigest: NULL_DIGEST,
    bundleRoot: empty,
    resultRoot: empty,
    stateRoot,
  };
}

async function readHead({ state, blocks, hasher }: GenesisOptions, seq: SeqNum): Promise<Head> {
  const anchor = state.anchor?.header;
  if (anchor?.seq === seq) return { header: anchor, hash: blockHash(hasher, anchor) };
  const block = await blocks.get(seq);
  if (block === undefined) {
    throw corrupt(`block ${seq} is missing (the last one is ${String(blocks.head)})`, { seq });
  }
  if (block.header.seq !== seq)
    throw new InvariantViolation(`the block store gave block ${block.header.seq} for ${seq}`);
  return { header: block.header, hash: blockHash(hasher, block.header) };
}

function corrupt(problem: string, data: Readonly<Record<string, unknown>> = {}): NarsesError {
  return new NarsesError("DATA_CORRUPT", `${problem}; ${START_OVER}`, { ...data, damage: problem });
}
