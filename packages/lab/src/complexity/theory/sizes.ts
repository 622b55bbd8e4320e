/** The sizes of messages on the wire. The files of `@narses/wire` describe the layouts. */

export const HEADER = 6;
export const REPLICA_HEADER = 8;
export const SIGNATURE = 64;
export const DIGEST = 32;

/** The size of a signed envelope that holds a view (u64), a sequence number (u64) and a digest. */
export const PRE_PREPARE_BYTES: number = REPLICA_HEADER + 16 + DIGEST + SIGNATURE;
export const CHECKPOINT_BYTES: number = REPLICA_HEADER + 8 + DIGEST + SIGNATURE;
export const VOTE_BYTES = 49;
export const VOTE_FRAME_OVERHEAD_BYTES: number = REPLICA_HEADER + 1 + SIGNATURE;
const OUTCOME_BYTES = CHECKPOINT_BYTES;
export const BLOCK_HEADER_BYTES: number = 16 + 5 * DIGEST;

/** Returns the size of a vote frame with `votes` votes under one signature. */
export const voteFrameBytes = (votes: number): number => VOTE_FRAME_OVERHEAD_BYTES + votes * VOTE_BYTES;

/** Returns the size of a client's bundle with `operations` operations of `payloadBytes` each. */
export const bundleBytes = (operations: number, payloadBytes: number): number =>
  HEADER + 32 + 24 + 2 + operations * (5 + payloadBytes) + SIGNATURE;

/** The contents of a batch. */
export interface BatchShape {
  /** The number of operations in each bundle. */
  readonly bundles: readonly number[];
  /** The size of an encoded operation. */
  readonly payloadBytes: number;
  /** The size of an operation's encoded result. */
  readonly resultBytes: number;
}

/** Splits `operations` operations into bundles of `bundle`. The last bundle may be smaller. */
export function shapeOf(
  operations: number,
  bundle: number,
  { payloadBytes, resultBytes }: Pick<BatchShape, "payloadBytes" | "resultBytes">,
): BatchShape {
  const full = Math.floor(operations / bundle);
  const rest = operations % bundle;
  return {
    bundles: [...Array.from({ length: full }, () => bundle), ...(rest > 0 ? [rest] : [])],
    payloadBytes,
    resultBytes,
  };
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, value) => total + value, 0);

export const batchBytes = ({ bundles, payloadBytes }: BatchShape): number =>
  HEADER + 10 + sum(bundles.map((operations) => 4 + bundleBytes(operations, payloadBytes)));

/** Returns the number of hashes in the audit path of one leaf of an RFC 6962 tree. */
export function pathHashes(leaf: number, leaves: number): number {
  if (leaves <= 1) return 0;
  const left = 2 ** Math.ceil(Math.log2(leaves) - 1);
  return 1 + (leaf < left ? pathHashes(leaf, left) : pathHashes(leaf - left, leaves - left));
}

/** The size of an answer without results, which holds only a replica's signed outcome. */
export const BARE_ANSWER_BYTES: number = HEADER + 8 + OUTCOME_BYTES + 4 + 2;

/** Returns what the results of each bundle add to an answer. */
export const replyBytes = ({ bundles, resultBytes }: BatchShape): readonly number[] =>
  bundles.map(
    (operations, leaf) =>
      BLOCK_HEADER_BYTES + DIGEST + 9 + pathHashes(leaf, bundles.length) * DIGEST + 2 + operations * (4 + resultBytes),
  );
