/** Describes where an epoch starts, and how the replicated state records the next one. */
import { seqNum, view, type BlockHeader, type ClusterConfig, type Digest, type SeqNum, type View } from "@narses/core";
import { canonicalJson } from "@narses/wire";
import { configTextOf } from "./change.ts";
import { parseClusterFile } from "./cluster-file.ts";

/** The distance between the first views of two epochs. An epoch may use more views, so compare views only within one. */
export const VIEWS_PER_EPOCH: number = 2 ** 20;

/** The record of the next epoch in the replicated state. It is stored as canonical JSON. */
export interface NextEpoch {
  /** The last slot of the epoch before. */
  readonly from: SeqNum;
  /** The first view of the next epoch. */
  readonly firstView: View;
  /** The next configuration, without the fields that `changeTo` omits. */
  readonly config: ClusterConfig;
}

/** Encodes the record of the next epoch as it is stored in the replicated state. */
export const encodeNextEpoch = ({ from, firstView, config }: NextEpoch): Uint8Array =>
  new TextEncoder().encode(canonicalJson({ from, firstView, config: configTextOf(config) }));

/** Decodes the record of the next epoch. The bytes must be trusted: written by this program, or signed by a quorum. */
export function decodeNextEpoch(bytes: Uint8Array): NextEpoch {
  const { from, firstView, config } = JSON.parse(new TextDecoder().decode(bytes)) as {
    readonly from: number;
    readonly firstView: number;
    readonly config: string;
  };
  return { from: seqNum(from), firstView: view(firstView), config: parseClusterFile(config, "the next epoch") };
}

/** The block after which an epoch starts. */
export interface EpochStart {
  /** The slot of that block. */
  readonly seq: SeqNum;
  /** The hash of that block. It is undefined for genesis, which the first replicas compute themselves. */
  readonly root: Digest | undefined;
  /** The first view of the epoch. An earlier epoch that lasted long may have had higher ones. */
  readonly firstView: View;
  /** The header of that block, from the epoch link. It is absent for genesis. */
  readonly header?: BlockHeader;
}
