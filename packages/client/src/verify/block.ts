/**
 * Verifies blocks and chains offline, with only the cluster file.
 *
 * The commit certificate proves that a quorum decided the batch for its slot. The parent hash ties each block to all
 * blocks before it. Neither proves the results or the state root, which are only checked against the header. To trust
 * those, compare the hash of the chain's last block with the `block` of a verified receipt.
 */
import {
  NULL_DIGEST,
  assert,
  behavioursOf,
  digest,
  fromHex,
  toHex,
  traitsOf,
  type Batch,
  type Block,
  type BlockHeader,
  type ClusterConfig,
  type CommitCertificate,
  type Digest,
  type ReplicaId,
} from "@narses/core";
import { hasher, merkleRoot } from "@narses/crypto";
import { blockHash, hasResultsOf, resultLeaves } from "@narses/wire";
import { checkEpoch, fromEpoch, type FromEpoch } from "../epochs/bounds.ts";
import { Epochs, membershipOf } from "../epochs/epochs.ts";
import { checkClientSignature, invalid } from "./invalid.ts";
import { isSignedBy, type Membership } from "../cluster/membership.ts";

/** A block that has passed verification. */
export interface VerifiedBlock extends FromEpoch {
  /** The block's header. */
  readonly header: BlockHeader;
  /** The hash of the header, which the next block names as its parent. */
  readonly hash: Digest;
  /**
   * The replicas whose COMMIT votes prove the batch, in ascending order. It is empty for genesis, and with Raft or
   * Paxos, whose blocks carry no signed votes.
   */
  readonly signers: readonly ReplicaId[];
}

/** The known facts about the previous block. Genesis has no previous block. */
export interface ParentBlock {
  /** The hash that the block must name as its parent. */
  readonly hash: Digest;
  /** If the header is given, the slot number and the execution time are checked against it too. */
  readonly header?: BlockHeader;
}

const name = (header: Pick<BlockHeader, "seq">): string => `block ${header.seq}`;

/**
 * Verifies one encoded block against its parent and the membership of its epoch. It is the low-level form of
 * `verifyBlockBytes`. Pass no parent for genesis.
 * @throws NarsesError RECEIPT_INVALID if the block does not verify. `data.check` names the failed check.
 */
export function checkBlockBytes(
  bytes: Uint8Array,
  parent: ParentBlock | undefined,
  membership: Membership,
): VerifiedBlock {
  let block: Block;
  try {
    block = membership.codec.decodeBlock(bytes);
  } catch (error) {
    throw invalid("the block", "encoding", error instanceof Error ? error.message : String(error));
  }
  const { header } = block;
  const hash = blockHash(hasher, header);
  checkEpoch(name(header), membership, "vote", { ...header, hash });
  checkParent(header, parent);
  if (block.certificate === undefined) {
    checkGenesis(block);
    return { header, hash, signers: [] };
  }
  if (header.seq === 0)
    throw invalid(
      name(header),
      "genesis",
      "slot 0 is genesis, which is not decided by a vote, yet it has a commit certificate",
    );
  checkTime(header, block.batch, parent?.header);
  checkContent(block, membership);
  if (!traitsOf(membership.cluster).certifiesBlocks) return { header, hash, signers: [] };
  const signers = checkCertificate(header, block.certificate, membership);
  return { header, hash, signers, ...fromEpoch(membership, hash, membership.quorums.strong) };
}

export function checkBlock(block: Block, parent: ParentBlock | undefined, membership: Membership): VerifiedBlock {
  let bytes: Uint8Array;
  try {
    bytes = membership.codec.encodeBlock(block);
  } catch (error) {
    throw invalid(
      "the block",
      "encoding",
      `it cannot be encoded: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
  return checkBlockBytes(bytes, parent, membership);
}

function checkParent(header: BlockHeader, parent: ParentBlock | undefined): void {
  const expected = parent?.hash ?? NULL_DIGEST;
  if (header.parent !== expected)
    throw invalid(name(header), "parent", `its parent is ${header.parent}, expected ${expected}`, {
      parent: header.parent,
      expected,
    });
  const before = parent?.header;
  if ((parent === undefined) !== (header.seq === 0) || (before !== undefined && header.seq !== before.seq + 1)) {
    const after = before === undefined ? (parent === undefined ? "no block" : "another block") : name(before);
    throw invalid(name(header), "sequence", `it cannot follow ${after}`);
  }
}

function checkGenesis({ header, batch, results }: Block): void {
  if (header.seq !== 0) throw invalid(name(header), "commit-certificate", "it has no commit certificate");
  const empty = digest(toHex(merkleRoot([])));
  if (
    header.timestampMs !== 0 ||
    batch !== undefined ||
    results.length > 0 ||
    header.batchDigest !== NULL_DIGEST ||
    header.bundleRoot !== empty ||
    header.resultRoot !== empty
  ) {
    throw invalid(name(header), "genesis", "a genesis block must have time 0, no batch and no results");
  }
}

function checkContent({ header, batch, results }: Block, membership: Membership): void {
  assert((batch?.digest ?? NULL_DIGEST) === header.batchDigest, "a decoded block holds the batch its header names");
  const bundles = batch?.bundles ?? [];
  for (const bundle of bundles) checkClientSignature(name(header), membership, bundle);
  const wrong = bundles.findIndex(({ operationCount }, i) => results[i]?.length !== operationCount);
  if (wrong >= 0) {
    const problem = `bundle ${wrong} has ${results[wrong]?.length ?? 0} results for ${bundles[wrong]?.operationCount ?? 0} operations`;
    throw invalid(name(header), "result-count", problem, { bundle: wrong });
  }
  if (!hasResultsOf(batch, results))
    throw invalid(name(header), "result-count", `results of ${results.length} bundles for ${bundles.length} bundles`);
  const bundleRoot = toHex(merkleRoot(bundles.map((bundle) => fromHex(bundle.digest))));
  if (bundleRoot !== header.bundleRoot)
    throw invalid(
      name(header),
      "bundle-root",
      `its bundles hash to ${bundleRoot}, the header says ${header.bundleRoot}`,
    );
  const { itemisesResults } = behavioursOf(membership.cluster.parameters);
  const resultRoot = toHex(merkleRoot(resultLeaves(hasher, { batch, results }, itemisesResults)));
  if (resultRoot !== header.resultRoot)
    throw invalid(
      name(header),
      "result-root",
      `its results hash to ${resultRoot}, the header says ${header.resultRoot}`,
    );
}

/** The execution time is the batch's timestamp, raised to the parent's if that is later. */
function checkTime(header: BlockHeader, batch: Batch | undefined, before: BlockHeader | undefined): void {
  const proposed = batch?.timestampMs ?? 0;
  const earliest = Math.max(proposed, before?.timestampMs ?? 0);
  if (header.timestampMs === earliest || (before === undefined && header.timestampMs > earliest)) return;
  const known = before === undefined ? "" : `, and its parent's is ${before.timestampMs}`;
  throw invalid(name(header), "timestamp", `its time is ${header.timestampMs}, but its batch's is ${proposed}${known}`);
}

/**
 * Verifies that a quorum committed this batch in this slot, and returns the signers in ascending order.
 * @throws NarsesError RECEIPT_INVALID if the certificate does not verify.
 */
export function checkCertificate(
  header: Pick<BlockHeader, "seq" | "batchDigest">,
  certificate: CommitCertificate,
  membership: Membership,
): readonly ReplicaId[] {
  const { strong } = membership.quorums;
  const { view, seq, digest: decided } = certificate;
  if (seq !== header.seq || decided !== header.batchDigest) {
    throw invalid(
      name(header),
      "commit-certificate",
      `its certificate decides ${decided} at slot ${seq}, not ${header.batchDigest} at slot ${header.seq}`,
    );
  }
  checkEpoch(name(header), membership, "vote", header);
  const signers = new Set<ReplicaId>();
  for (const { frame, index } of certificate.commits) {
    const replica = frame.body.sender;
    const vote = frame.body.votes[index];
    if (vote?.phase !== "commit" || vote.view !== view || vote.seq !== seq || vote.digest !== decided) {
      throw invalid(
        name(header),
        "commit-vote",
        `vote ${index} in the frame of replica ${replica} is not a COMMIT for this batch in view ${view}`,
        { replica },
      );
    }
    if (frame.body.epoch !== membership.cluster.epoch) {
      const epochs = `epoch ${frame.body.epoch}, not in epoch ${membership.cluster.epoch}`;
      throw invalid(name(header), "epoch", `replica ${replica} signed its COMMIT in ${epochs}`, { replica });
    }
    if (signers.has(replica))
      throw invalid(name(header), "commit-replica", `replica ${replica} is counted twice`, { replica });
    if (!isSignedBy(membership.codec, membership.keyOf(replica), frame.bytes)) {
      throw invalid(
        name(header),
        "commit-signature",
        `the COMMIT of replica ${replica} is not signed with its key in the cluster file`,
        { replica },
      );
    }
    signers.add(replica);
  }
  if (signers.size < strong) {
    throw invalid(
      name(header),
      "commit-count",
      `${signers.size} replicas committed it, but a quorum of ${strong} is needed`,
      {
        needed: strong,
      },
    );
  }
  return [...signers].sort((a, b) => a - b);
}

const parentOf = (parentHash: Digest): ParentBlock | undefined =>
  parentHash === NULL_DIGEST ? undefined : { hash: parentHash };

/**
 * Verifies one block offline, and returns its header, hash and signers. It checks the parent hash, the bundle and
 * result roots, the batch digest and the client signatures. With PBFT it also checks the COMMIT votes of a quorum.
 *
 * `parentHash` is the hash of the verified block before this one. For genesis it is 64 zeros.
 *
 * @throws NarsesError RECEIPT_INVALID if the block does not verify. `data.check` names the failed check.
 * @throws NarsesError CONFIG_INVALID if the cluster file is invalid.
 * @example
 * const { hash } = verifyBlock(block, previous.hash, cluster);
 */
export const verifyBlock = (block: Block, parentHash: Digest, cluster: ClusterConfig): VerifiedBlock =>
  checkBlock(block, parentOf(parentHash), new Epochs(cluster).at(block.header.seq));

/**
 * Verifies one encoded block offline. It makes the same checks and throws the same errors as `verifyBlock`.
 *
 * @example
 * const { header, hash, signers } = verifyBlockBytes(bytes, previous.hash, cluster);
 */
export const verifyBlockBytes = (bytes: Uint8Array, parentHash: Digest, cluster: ClusterConfig): VerifiedBlock =>
  checkBlockBytes(bytes, parentOf(parentHash), membershipOf(cluster, bytes));

/** The result of `verifyBlockChain`. */
export interface VerifiedChain {
  /** The number of blocks that were verified. */
  readonly blocks: number;
  /** The last block. */
  readonly head: VerifiedBlock;
}

/**
 * Verifies a sequence of consecutive encoded blocks in constant memory, and returns their count and the last block. The
 * sequence must start at genesis, or directly after `parent`.
 *
 * A commit certificate does not cover the results or the state root. To trust those, compare the hash of the last block
 * with the `block` of a verified receipt.
 *
 * @throws NarsesError RECEIPT_INVALID at the first block that does not verify.
 * @throws RangeError if the sequence is empty.
 * @example
 * const { head } = await verifyBlockChain(encodedBlocks, cluster);
 * const isConfirmed = head.hash === verifyReceipt(receipt, cluster).block;
 */
export async function verifyBlockChain(
  blocks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  cluster: ClusterConfig,
  parent?: ParentBlock,
): Promise<VerifiedChain> {
  const epochs = new Epochs(cluster);
  let head: VerifiedBlock | undefined;
  let count = 0;
  for await (const bytes of blocks) {
    head = checkBlockBytes(bytes, head ?? parent, epochs.in(bytes));
    count++;
  }
  if (head === undefined) throw new RangeError("verifyBlockChain needs at least one block");
  return { blocks: count, head };
}
