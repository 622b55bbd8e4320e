/** Builds the links between epochs in the same way as replicas do. */
import { encodeNextEpoch, Epochs, VIEWS_PER_EPOCH, type Membership } from "@narses/client";
import {
  epoch,
  NULL_DIGEST,
  replicaId,
  seqNum,
  view,
  type BlockHeader,
  type Checkpoint,
  type ClusterConfig,
  type Signed,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { MemoryBackend, openStateOver } from "@narses/storage/portable";
import { blockHash, epochKey } from "@narses/wire";
import { keyOf } from "./members.ts";

export type Signer = readonly [replica: number, key: string];

/** In these tests, one block follows another every second. */
export const timeOf = (seq: number): number => seq * 1_000;

/**
 * Builds a link which proves that an epoch ends with slot `from` and that `next` follows it. Each signer is a replica
 * id and the name of the key that signs for it. `falseFields` replace those of the record in the state.
 */
export async function linkOf(
  { cluster, codec }: Pick<Membership, "cluster" | "codec">,
  from: number,
  next: ClusterConfig,
  signers: readonly Signer[],
  falseFields: object = {},
): Promise<Uint8Array> {
  const state = await openStateOver({ hasher, bucketBits: 6 }, new MemoryBackend());
  state.put(
    epochKey(next.epoch),
    encodeNextEpoch({
      from: seqNum(from),
      firstView: view(next.epoch * VIEWS_PER_EPOCH),
      config: next,
      ...falseFields,
    }),
  );
  await state.checkpoint(seqNum(from));
  const header: BlockHeader = {
    seq: seqNum(from),
    parent: NULL_DIGEST,
    timestampMs: timeOf(from),
    batchDigest: NULL_DIGEST,
    bundleRoot: NULL_DIGEST,
    resultRoot: NULL_DIGEST,
    stateRoot: state.root(),
  };
  const checkpoints = signers.map(([place, key]): Signed<Checkpoint> => {
    const body: Checkpoint = {
      type: "checkpoint",
      epoch: cluster.epoch,
      sender: replicaId(place),
      seq: header.seq,
      root: blockHash(hasher, header),
    };
    const unsigned = codec.unsigned(body);
    return codec.seal(body, unsigned, keyOf(key).sign(codec.signingInput(unsigned)));
  });
  const proof = await state.checkpoints[0]?.prove(epochKey(next.epoch));
  if (proof === undefined) throw new RangeError("there is no checkpoint");
  return codec.encodeEpochLink({ header, checkpoints, proof });
}

export const own = (...places: readonly number[]): readonly Signer[] =>
  places.map((place) => [place, `replica ${place}`]);

/** Returns the epochs of a cluster of four after this many plans that change nothing. Each epoch has eight slots. */
export async function chainOf(founded: ClusterConfig, plans: number, signers = own(0, 1, 2)): Promise<Epochs> {
  const epochs = new Epochs(founded);
  while (epochs.count <= plans)
    epochs.add(await linkOf(epochs.current, 8 * epochs.count, { ...founded, epoch: epoch(epochs.count) }, signers));
  return epochs;
}
