/** Executes a batch in the harness. The block header and the replies are real, but the application does nothing. */
import {
  digest,
  fromHex,
  NULL_DIGEST,
  toHex,
  type Batch,
  type BlockHeader,
  type Bundle,
  type Digest,
  type Outcome,
  type SeqNum,
  type Signed,
  type View,
} from "@narses/core";
import { hasher, merkleRoot, merkleTree } from "@narses/crypto";
import { blockHash, encodeResult, resultLeaf, type Codec } from "@narses/wire";

/** The result of every operation. */
export const RESULT: Uint8Array = encodeResult({ status: "ok", value: null });

export interface Executed {
  readonly header: BlockHeader;
  readonly hash: Digest;
  /** Returns one frame for the client of each bundle. It has the results only if this replica `isAsked` for them. */
  replies(
    codec: Pick<Codec, "encodeToClient">,
    outcome: Signed<Outcome>,
    view: View,
    isAsked: (bundle: Bundle) => boolean,
  ): readonly Uint8Array[];
}

const hex = (bytes: Uint8Array): Digest => digest(toHex(bytes));

/** Executes a batch. As in a real replica, the outcome depends only on the parent block and the batch. */
export function executeBatch(seq: SeqNum, batch: Batch | undefined, parent: Digest): Executed {
  const bundles = batch?.bundles ?? [];
  const results = bundles.map(({ operations }) => operations.map(() => RESULT));
  const tree = merkleTree(bundles.map((bundle, i) => resultLeaf(hasher, bundle.digest, results[i] ?? [])));
  const header: BlockHeader = {
    seq,
    parent,
    timestampMs: batch?.timestampMs ?? 0,
    batchDigest: batch?.digest ?? NULL_DIGEST,
    bundleRoot: hex(merkleRoot(bundles.map((bundle) => fromHex(bundle.digest)))),
    resultRoot: hex(tree.root),
    stateRoot: NULL_DIGEST,
  };
  return {
    header,
    hash: blockHash(hasher, header),
    replies: (codec, outcome, view, isAsked) =>
      bundles.map((bundle, leafIndex) => {
        const position = { leafIndex, leafCount: bundles.length, path: tree.path(leafIndex) };
        const reply = {
          bundleDigest: bundle.digest,
          view,
          header,
          outcome,
          ...position,
          results: results[leafIndex] ?? [],
        };
        const answers = { view, outcome, attestedLeaves: bundles.length, replies: isAsked(bundle) ? [reply] : [] };
        return codec.encodeToClient({ type: "answers", answers });
      }),
  };
}
