/**
 * Verifies a fetched block against a known hash. It checks the header, then everything that the header commits to, and
 * then a quorum of COMMIT votes.
 *
 * Client signatures are not checked again. The header commits to them as part of the bundles, and the replicas that
 * decided the block verified them.
 */
import {
  fromHex,
  quorums,
  traitsOf,
  type Block,
  type ClusterConfig,
  type CommitCertificate,
  type Digest,
  type Hasher,
  type Quorums,
  type Rejection,
  type SeqNum,
  type VerifyingKey,
} from "@narses/core";
import { isSignedBy, type Membership } from "@narses/client";
import { merkleRoot, merkleTree } from "@narses/crypto";
import { blockHash, hasResultsOf, resultTreeOf } from "@narses/wire";
import { digestOf } from "@narses/execution";
import type { Codec } from "../base/port.ts";

export interface BlockCheckOptions {
  readonly codec: Pick<Codec, "decodeBlock">;
  readonly hasher: Hasher;
  readonly cluster: ClusterConfig;
  /** Returns the epoch that ordered a slot, unless it is the current epoch. That epoch's replicas and keys apply. */
  readonly earlier: (seq: SeqNum) => Membership | undefined;
  readonly verifyingKey: (publicKey: Uint8Array) => VerifyingKey;
  /** Checks the signatures of a certificate from the current epoch. Returns undefined if all are valid. */
  readonly signatures: (certificate: CommitCertificate) => Rejection | undefined;
}

/** Returns the decoded block, or a description of what is wrong with the bytes. */
export type BlockCheck = (bytes: Uint8Array, hash: Digest) => Block | string;

export function createBlockCheck(options: BlockCheckOptions): BlockCheck {
  const { codec, hasher, cluster, earlier, signatures, verifyingKey } = options;
  // In a crash-fault cluster, replicas do not sign their votes, so no COMMITs are required.
  const neededIn = ({ strong }: Quorums): number => (traitsOf(cluster).certifiesBlocks ? strong : 0);
  return (bytes, hash) => {
    let block: Block;
    try {
      block = codec.decodeBlock(bytes);
    } catch (error) {
      return `it cannot be decoded: ${error instanceof Error ? error.message : String(error)}`;
    }
    if (blockHash(hasher, block.header) !== hash) return `its header does not have hash ${hash}`;
    const before = earlier(block.header.seq);
    const problem =
      contentProblem(hasher, block) ??
      certificateProblem(block, neededIn(before?.quorums ?? quorums(cluster.replicas.length, cluster.f)));
    if (problem !== undefined || block.certificate === undefined) return problem ?? block;
    if (before === undefined) return signatures(block.certificate)?.detail ?? block;
    return forgedVote(before, block.certificate, verifyingKey) ?? block;
  };
}

/** Checks the votes in a certificate of an earlier epoch against the keys of that epoch. */
function forgedVote(
  { codec, cluster }: Membership,
  { commits }: CommitCertificate,
  verifyingKey: BlockCheckOptions["verifyingKey"],
): string | undefined {
  const forged = commits.find(({ frame }) => {
    const sender = cluster.replicas[frame.body.sender];
    return sender === undefined || !isSignedBy(codec, verifyingKey(fromHex(sender.publicKey)), frame.bytes);
  });
  return forged && `its commit certificate holds votes that replica ${forged.frame.body.sender} did not sign`;
}

/** Checks the bundles and the results. The codec has already checked the batch against the header's digest. */
function contentProblem(hasher: Hasher, { header, batch, results }: Block): string | undefined {
  const bundles = batch?.bundles ?? [];
  if (!hasResultsOf(batch, results)) return "it does not have exactly one result for each operation";
  if (digestOf(merkleRoot(bundles.map(({ digest }) => fromHex(digest)))) !== header.bundleRoot)
    return "its bundles do not match its header";
  if (resultTreeOf(hasher, { header, batch, results }, merkleTree) === undefined)
    return "its results do not match its header";
  return undefined;
}

function certificateProblem({ header, certificate }: Block, strong: number): string | undefined {
  if (certificate === undefined) return "it has no commit certificate";
  const { view, seq, digest, commits } = certificate;
  if (seq !== header.seq || digest !== header.batchDigest) return "its commit certificate is for another batch";
  const senders = new Set<number>();
  for (const { frame, index } of commits) {
    const vote = frame.body.votes[index];
    if (vote?.phase !== "commit" || vote.view !== view || vote.seq !== seq || vote.digest !== digest)
      return "its commit certificate holds a vote that is not a COMMIT for it";
    senders.add(frame.body.sender);
  }
  return senders.size < strong ? `${senders.size} replicas committed it, ${strong} are needed` : undefined;
}
