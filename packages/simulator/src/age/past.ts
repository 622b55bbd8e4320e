/** Invents the past of an aged run. The simulator owns every key, so it can sign the end of an epoch that never ran. */
import { encodeNextEpoch, Epochs } from "@narses/client";
import { epoch, NULL_DIGEST, seqNum, view, type StateMachine } from "@narses/core";
import { hasher } from "@narses/crypto";
import { openHeads, silentLogger } from "@narses/runtime";
import {
  MemoryBackend,
  memoryBlockStore,
  openStateOver,
  type MemoryBlockStore,
  type PageId,
} from "@narses/storage/portable";
import { blockHash, epochKey, restrictedEpochKey } from "@narses/wire";
import { firstKey } from "../epochs/changes.ts";
import type { ClusterSetup } from "../replica/cluster-setup.ts";
import type { Age } from "./age.ts";

/** What the disk of each founding replica holds when the run begins. */
export interface Past {
  readonly state: MemoryBackend<PageId>;
  readonly blocks: MemoryBlockStore;
  /** The founding epoch and the one in which the run begins. Both have the same configuration. */
  readonly epochs: Epochs;
}

export async function inventPast(age: Age, setup: ClusterSetup, app: StateMachine, bucketBits: number): Promise<Past> {
  const { cluster, clusterId, cryptography } = setup;
  const backend = new MemoryBackend<PageId>();
  const state = await openStateOver({ hasher, bucketBits }, backend);
  const blocks = memoryBlockStore();
  const stores = { state, blocks, hasher, logger: silentLogger, mustExist: false };
  const { genesis } = await openHeads({ cluster, clusterId, app, ...stores });

  const seq = seqNum(age.slot);
  const record = encodeNextEpoch({
    from: seq,
    firstView: view(age.firstView),
    config: { ...cluster, epoch: epoch(1) },
  });
  const provenKey = cluster.reads === undefined ? epochKey(1) : restrictedEpochKey(1);
  for (const key of [epochKey(1), provenKey]) state.put(key, record);
  await state.checkpoint(seq);
  const header = { ...genesis.header, seq, parent: NULL_DIGEST, stateRoot: state.root() };
  await blocks.skip(seqNum(0), seqNum(seq - 1));
  blocks.put({ header, batch: undefined, results: [], certificate: undefined });
  await blocks.prune(seqNum(seq - 1), new Set());

  const epochs = new Epochs(cluster);
  const { codec, quorums } = epochs.first;
  const checkpoints = epochs.first.replicas.slice(0, quorums.strong).map((sender) => {
    const body = { type: "checkpoint", epoch: cluster.epoch, sender, seq, root: blockHash(hasher, header) } as const;
    const unsigned = codec.unsigned(body);
    return codec.seal(body, unsigned, cryptography.replicaKey(firstKey(sender)).sign(codec.signingInput(unsigned)));
  });
  epochs.add(codec.encodeEpochLink({ header, checkpoints, proof: state.prove(provenKey) }));
  return { state: backend, blocks, epochs };
}
