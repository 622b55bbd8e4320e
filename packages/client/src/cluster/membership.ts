/** Describes one epoch of a cluster for clients and verifiers: its quorums, its codec and its replicas' keys. */
import {
  checkCluster,
  fromHex,
  quorums as quorumsOf,
  replicaId,
  seqNum,
  view,
  type ClusterConfig,
  type Digest,
  type Quorums,
  type ReplicaId,
  type VerifyingKey,
} from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";
import { clusterId, createCodec, type Codec } from "@narses/wire";
import type { EpochStart } from "@narses/membership";

/** The replicas of one epoch, with everything that is needed to verify their signatures. */
export interface Membership {
  /** The configuration of this epoch. */
  readonly cluster: ClusterConfig;
  /** The cluster id. It comes from the first epoch and never changes. */
  readonly clusterId: Digest;
  /** The block after which this epoch starts. */
  readonly start: EpochStart;
  /** The start of the next epoch, which is the last block of this one. It is undefined until a link is known. */
  readonly end?: EpochStart | undefined;
  /** The epoch before this one. */
  readonly previous: Membership | undefined;
  /** The quorum sizes of this epoch. */
  readonly quorums: Quorums;
  /**
   * The number of matching replies that the client needs to accept a result. Normally f + 1 are enough. With fast reads
   * the client needs a quorum, so that every later quorum includes a correct replica that has executed the operation.
   */
  readonly replyQuorum: number;
  /** The replica ids, in ascending order. */
  readonly replicas: readonly ReplicaId[];
  /** Encodes and decodes the messages of this epoch. */
  readonly codec: Codec;
  /**
   * Returns the key that verifies a replica's signatures.
   * @throws NarsesError KEY_INVALID if the signature suite refuses the key in the cluster file.
   */
  readonly keyOf: (replica: ReplicaId) => VerifyingKey;
}

const GENESIS: EpochStart = Object.freeze({ seq: seqNum(0), root: undefined, firstView: view(0) });

/** The place of an epoch in its chain. */
interface Place {
  readonly first: { readonly clusterId: Digest; readonly cluster: Pick<ClusterConfig, "epoch"> };
  readonly start: EpochStart;
  readonly end?: EpochStart | undefined;
  readonly previous?: (() => Membership | undefined) | undefined;
}

/**
 * Creates the membership of an epoch. Pass `later` for every epoch but the first, with a configuration that has been
 * checked. Keys are checked on first use.
 * @throws NarsesError CONFIG_INVALID if the first configuration is invalid.
 */
export function createMembership(cluster: ClusterConfig, later?: Place): Membership {
  const quorums = later === undefined ? checkCluster(cluster) : quorumsOf(cluster.replicas.length, cluster.f);
  const id = later?.first.clusterId ?? clusterId(hasher, cluster);
  const start = later?.start ?? GENESIS;
  // A codec has buffers of its own, and most epochs of an old cluster never need one.
  let codec: Codec | undefined;
  return {
    cluster,
    clusterId: id,
    start,
    end: later?.end,
    get previous() {
      return later?.previous?.();
    },
    quorums,
    replyQuorum: cluster.parameters.fastReads ? quorums.strong : quorums.weak,
    replicas: cluster.replicas.map((replica) => replicaId(replica.id)),
    get codec() {
      codec ??= createCodec({
        hasher,
        clusterId: id,
        epoch: cluster.epoch,
        replicas: quorums.n,
        parameters: cluster.parameters,
        clientEpoch: later?.first.cluster.epoch,
        baseSeq: start.seq,
      });
      return codec;
    },
    keyOf: (replica) => {
      const info = cluster.replicas[replica];
      if (info === undefined) throw new RangeError(`replica must be from 0 to ${quorums.n - 1}, got ${replica}`);
      return verifyingKey(fromHex(info.publicKey));
    },
  };
}

/** Returns whether `key` signed the envelope. It never throws for an envelope that the codec has decoded. */
export function isSignedBy(codec: Codec, key: VerifyingKey, envelope: Uint8Array): boolean {
  const { message, signature } = codec.signedParts(envelope);
  return key.verify(message, signature);
}
