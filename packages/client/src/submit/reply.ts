/** Checks everything about one reply except its signature. */
import {
  bytesEqual,
  fromHex,
  rejection,
  toHex,
  type BlockHeader,
  type Bundle,
  type Digest,
  type RejectionCode,
  type Reply,
} from "@narses/core";
import { hasher, merkleVerify } from "@narses/crypto";
import {
  decodeResult,
  blockHash,
  encodedResultLeaf,
  isNotExecuted,
  itemised,
  resultLeaf,
  type Decoded,
  type OperationTree,
} from "@narses/wire";
import type { Membership } from "../cluster/membership.ts";
import { isItemised } from "../verify/excerpts.ts";

/**
 * A reply whose header, Merkle path and results match each other and the bundle. Replies with the same `replyKey`
 * report the same results at the same position of the same block.
 *
 * The block hash alone would not be enough. A block may hold a bundle twice, executed at the first position and refused
 * as a duplicate at the second.
 */
export interface CheckedReply {
  readonly reply: Reply;
  readonly replyKey: string;
  /** True if no result is a refusal of the framework. Only one block can execute a bundle in that way. */
  readonly isExecution: boolean;
  /** The tree over the bundle's operations, unless the bundle has a plain leaf. */
  readonly tree?: OperationTree | undefined;
}

const bad = (code: RejectionCode, detail: string): Decoded<never> => ({
  ok: false,
  rejection: rejection(code, detail),
});

/**
 * Caches the last block hash. Replies from one block share a header, and the codec returns equal headers as one object.
 */
const last: { header: BlockHeader | undefined; hash: Digest | undefined } = { header: undefined, hash: undefined };

function hashOf(header: BlockHeader): Digest {
  if (last.header === header && last.hash !== undefined) return last.hash;
  last.header = header;
  last.hash = blockHash(hasher, header);
  return last.hash;
}

function sameBytes(a: readonly Uint8Array[], b: readonly Uint8Array[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!bytesEqual(a[i] ?? NOTHING, b[i] ?? NOTHING)) return false;
  return true;
}
const NOTHING = new Uint8Array(0);

/** Returns whether two replies have the same header, Merkle path and results. */
const hasSameContent = (a: Reply, b: Reply): boolean =>
  a.header === b.header &&
  a.leafIndex === b.leafIndex &&
  a.leafCount === b.leafCount &&
  sameBytes(a.path, b.path) &&
  sameResults(a, b);

const sameResults = (a: Reply, b: Reply): boolean =>
  a.resultsBytes !== undefined && b.resultsBytes !== undefined
    ? bytesEqual(a.resultsBytes, b.resultsBytes)
    : sameBytes(a.results, b.results);

/**
 * Returns the reply with its `replyKey`, or the reason why no correct replica would send this reply. `checked`
 * holds valid replies to the same bundle, so that an identical reply needs no second Merkle check.
 */
export function checkReply(
  reply: Reply,
  { bundle, membership }: { readonly bundle: Bundle; readonly membership: Membership },
  checked: Iterable<CheckedReply>,
): Decoded<CheckedReply> {
  const { header, resultsBytes, leafIndex, leafCount } = reply;
  const outcome = reply.outcome.body;
  if (header.seq !== outcome.seq)
    return bad("CERTIFICATE_INVALID", `header of slot ${header.seq}, outcome of slot ${outcome.seq}`);
  const block = hashOf(header);
  if (block !== outcome.block)
    return bad("DIGEST_MISMATCH", `header hashes to ${block}, outcome names ${outcome.block}`);
  for (const other of checked) if (hasSameContent(other.reply, reply)) return { ok: true, value: { ...other, reply } };
  const { results } = reply;
  if (results.length !== bundle.operationCount)
    return bad("CERTIFICATE_INVALID", `${results.length} results for ${bundle.operationCount} operations`);
  const tree = itemised(hasher, bundle, results, isItemised(membership, header.seq));
  const leaf =
    tree?.leaf ??
    (resultsBytes === undefined
      ? resultLeaf(hasher, bundle.digest, results)
      : encodedResultLeaf(hasher, bundle.digest, resultsBytes));
  if (!merkleVerify(leaf, leafIndex, leafCount, reply.path, fromHex(header.resultRoot))) {
    return bad("CERTIFICATE_INVALID", `results do not lead to the result root of block ${header.seq}`);
  }
  const isExecution = !results.some(isNotExecuted);
  return { ok: true, value: { reply, replyKey: `${block} ${leafIndex} ${toHex(leaf)}`, isExecution, tree } };
}

/**
 * Returns the code if the given result says "not executed". Eviction and FIFO order apply to a whole bundle, so its
 * first result is enough to detect them.
 */
export function refusalOfBundle(bytes: Uint8Array | undefined): string | undefined {
  const decoded = bytes !== undefined && isNotExecuted(bytes) ? decodeResult(bytes) : undefined;
  return decoded?.ok === true && decoded.value.status === "not-executed" ? decoded.value.code : undefined;
}
