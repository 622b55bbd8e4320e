/**
 * Ages a stopped cluster. A test owns the replicas' keys, so it can sign history: this file writes the records of later
 * epochs and a last block into every home, and signs the links that lead there.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodeNextEpoch, Epochs, VIEWS_PER_EPOCH, type Membership } from "@narses/client";
import { epoch, NULL_DIGEST, replicaId, seqNum, view, type BlockHeader, type ClusterConfig } from "@narses/core";
import { hasher } from "@narses/crypto";
import { loadHome, type ReplicaHome } from "@narses/host";
import { codecOf, genesisHeader } from "@narses/runtime";
import { memoryStateStore, openBlockStore, openStateStore, type AuthenticatedState } from "@narses/storage";
import { blockHash, epochKey, restrictedEpochKey } from "@narses/wire";

export interface Age {
  /** The number of plans that the cluster has applied meanwhile. The default is 1, which is also the least. */
  readonly plans?: number;
  /** The slot after which the last epoch begins. It must be a multiple of the checkpoint interval. */
  readonly slot?: number;
  /** The first view of the last epoch. */
  readonly firstView?: number;
  /** The number that the application's key index gives to its next node. The index must have a key. */
  readonly indexNext?: number;
  /** Returns what each plan changes in the configuration before it. The replicas must stay. */
  readonly change?: (cluster: ClusterConfig) => Partial<ClusterConfig>;
}

const INDEX_ROOT = "i/a/0";
/** The root node holds the index's counter at this offset. */
const INDEX_COUNTER_AT = 1;

function setIndexCounter(state: AuthenticatedState, next: number): void {
  const stored = state.get(INDEX_ROOT);
  if (stored === undefined) throw new RangeError("the key index is empty; store a key before you age the cluster");
  const root = Uint8Array.from(stored);
  new DataView(root.buffer).setUint32(INDEX_COUNTER_AT, next);
  state.put(INDEX_ROOT, root);
}

/** Returns the link with which a quorum of the homes ends the epoch `ending` at `header`. */
function signLink(
  { cluster, codec, quorums }: Membership,
  homes: readonly ReplicaHome[],
  header: BlockHeader,
  proof: ReturnType<AuthenticatedState["prove"]>,
): Uint8Array {
  const root = blockHash(hasher, header);
  const checkpoints = homes.slice(0, quorums.strong).map(({ self, signingKey }) => {
    const body = { type: "checkpoint", epoch: cluster.epoch, sender: replicaId(self), seq: header.seq, root } as const;
    const unsigned = codec.unsigned(body);
    return codec.seal(body, unsigned, signingKey.sign(codec.signingInput(unsigned)));
  });
  return codec.encodeEpochLink({ header, checkpoints, proof });
}

/** Adds the epochs to `epochs` and to every state, and returns the block with which the last one begins. */
async function addEpochs(
  epochs: Epochs,
  homes: readonly ReplicaHome[],
  states: readonly AuthenticatedState[],
  { plans = 1, change, ...age }: Age,
): Promise<BlockHeader> {
  const [prover] = states;
  if (prover === undefined || plans < 1) throw new RangeError("ageing needs a home and at least one plan");
  const { cluster: young, start } = epochs.current;
  const { checkpointInterval, logWindow } = young.parameters;
  // A replica may have executed a whole log window beyond its durable state.
  const usedSlots = Math.max(...states.map(({ durableSeq }) => durableSeq)) + logWindow;
  const slot = age.slot ?? usedSlots + plans * checkpointInterval;
  const firstView = age.firstView ?? start.firstView + plans * VIEWS_PER_EPOCH;
  const viewsPerPlan = Math.min(VIEWS_PER_EPOCH, Math.floor((firstView - start.firstView) / plans));
  let header = genesisHeader(NULL_DIGEST);
  for (let left = plans - 1; left >= 0; left--) {
    const { cluster } = epochs.current;
    const config = { ...cluster, ...change?.(cluster), epoch: epoch(cluster.epoch + 1) };
    const from = seqNum(slot - left * checkpointInterval);
    const record = encodeNextEpoch({ from, firstView: view(firstView - left * viewsPerPlan), config });
    const provenKey = config.reads === undefined ? epochKey(config.epoch) : restrictedEpochKey(config.epoch);
    for (const state of states) {
      state.put(epochKey(config.epoch), record);
      state.put(provenKey, record);
      if (left === 0) await state.checkpoint(from);
    }
    header = { ...header, seq: from, timestampMs: Date.now(), stateRoot: prover.root() };
    epochs.add(signLink(epochs.current, homes, header, prover.prove(provenKey)));
  }
  return header;
}

/** Replaces the blocks of a home with the one at `header`, as a state transfer does. */
async function storeLastBlock({ dataDirectory }: ReplicaHome, epochs: Epochs, header: BlockHeader): Promise<void> {
  const blocks = await openBlockStore({ directory: join(dataDirectory, "blocks"), codec: codecOf(epochs) });
  try {
    await blocks.skip(seqNum(0), seqNum(header.seq - 1));
    blocks.put({ header, batch: undefined, results: [], certificate: undefined });
    await blocks.sync();
  } finally {
    await blocks.close();
  }
}

/**
 * Ages the cluster that `createCluster` or `init` made in `directory`, with any engine. Every replica must have started
 * once, and none may run. The state is the one of the last checkpoint, so later operations are lost. All cluster files
 * get the new links. Returns the epochs of the aged cluster.
 */
export async function ageCluster(directory: string, age: Age = {}): Promise<Epochs> {
  const names = readdirSync(directory).filter((name) => /^replica-\d+$/.test(name));
  const homes = await Promise.all(names.map((_, id) => loadHome(join(directory, `replica-${id}`))));
  const [first] = homes;
  if (first === undefined) throw new RangeError(`${directory} holds no home of a replica`);
  const epochs = new Epochs(first.epochs.file);
  const { stateBits: bucketBits } = epochs.current.cluster.parameters;
  const states = await Promise.all(
    homes.map((home) => openStateStore({ directory: join(home.dataDirectory, "state"), hasher, bucketBits })),
  );
  let header: BlockHeader;
  try {
    if (new Set(states.map((state) => state.root())).size > 1)
      throw new RangeError("the replicas stopped at different checkpoints; let them all catch up before they stop");
    if (age.indexNext !== undefined) for (const state of states) setIndexCounter(state, age.indexNext);
    header = await addEpochs(epochs, homes, states, age);
  } finally {
    for (const state of states) await state.close();
  }
  for (const home of homes) await storeLastBlock(home, epochs, header);

  const founded = JSON.parse(readFileSync(join(directory, "cluster.json"), "utf8")) as object;
  const text = JSON.stringify({ ...founded, links: epochs.file.links }, undefined, 2);
  for (const folder of [directory, ...homes.map(({ home }) => home)]) writeFileSync(join(folder, "cluster.json"), text);
  return epochs;
}

/** Returns the epochs after this many plans, and changes no file. The homes need not have run, and must be a quorum. */
export async function longChainOf(homes: readonly ReplicaHome[], plans: number): Promise<Epochs> {
  const [first] = homes;
  if (first === undefined) throw new RangeError("a chain needs the keys of a quorum");
  const epochs = new Epochs(first.epochs.file);
  const state = await memoryStateStore({ hasher, bucketBits: epochs.current.cluster.parameters.stateBits });
  await addEpochs(epochs, homes, [state], { plans });
  return epochs;
}
