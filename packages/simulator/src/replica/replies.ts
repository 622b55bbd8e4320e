/** Checks the replies that whole replicas send to the scripted clients, and falsifies those of Byzantine replicas. */
import { fromHex, seqNum, toHex, type Answers, type Bundle, type Digest, type Reply } from "@narses/core";
import { hasher, merkleRoot, merkleVerify } from "@narses/crypto";
import { blockHash, decodePayload, encodeResult, itemised, resultLeaf, type Codec } from "@narses/wire";
import type { Random } from "../base/random.ts";
import { FORGED_REPLY, SWAPPED_BODY } from "../coverage/catalogue.ts";
import type { Coverage } from "../coverage/coverage.ts";
import type { SignedAnswer } from "../engine/minimal-runtime.ts";
import type { NodeIdentity } from "../node.ts";
import { resultLine } from "./executed-block.ts";

const FALSE_RESULT: Uint8Array = encodeResult({ status: "ok", value: "a lie" });

/** Returns the error code in the result of a failed call, or "" if it has none. */
export function errorCodeOf(value: Uint8Array): string {
  const decoded = decodePayload(value);
  const code =
    decoded.ok && typeof decoded.value === "object" && decoded.value !== null && "code" in decoded.value
      ? decoded.value.code
      : undefined;
  return typeof code === "string" ? code : "";
}

/**
 * Returns the answer in a reply, or undefined if the reply is inconsistent. The results must be under the header's
 * Merkle root, and the header must hash to the signed block.
 * @param bundle the submitted bundle that the reply names, or undefined if no client submitted it.
 */
export function answerOf(
  { header, outcome, view, bundleDigest, leafIndex, leafCount, path, results }: Reply,
  bundle: Bundle | undefined,
): SignedAnswer | undefined {
  const block = blockHash(hasher, header);
  if (
    bundle === undefined ||
    outcome.body.block !== block ||
    outcome.body.seq !== header.seq ||
    results.length !== bundle.operationCount
  )
    return undefined;
  const isInBlock = (leaf: Uint8Array | undefined): boolean =>
    leaf !== undefined && merkleVerify(leaf, leafIndex, leafCount, path, fromHex(header.resultRoot));
  // Both kinds of leaf cover all results.
  if (
    !isInBlock(resultLeaf(hasher, bundleDigest, results)) &&
    !isInBlock(itemised(hasher, bundle, results, true)?.leaf)
  )
    return undefined;
  const ridLast = bundle.ridFirst + bundle.operationCount - 1;
  return {
    answer: { bundle: bundleDigest, ridLast, seq: header.seq, block, result: resultLine(bundle.ridFirst, results) },
    outcome,
    view,
  };
}

/** What a Byzantine replica needs to falsify a reply. */
export interface ReplyForger {
  readonly codec: Codec;
  readonly signer: NodeIdentity["signer"];
  readonly random: Random;
  readonly coverage: Coverage;
}

/**
 * Falsifies a Byzantine replica's answers to a client. It withholds the results, replaces only the results, or also builds
 * and signs a matching block that was never executed. It always attests its block.
 */
export function falsifyAnswers(frame: Uint8Array, { codec, signer, random, coverage }: ReplyForger): Uint8Array {
  const decoded = codec.decodeToClient(frame);
  if (!decoded.ok || decoded.value.type !== "answers") return frame;
  const truth = decoded.value.answers;
  const [reply] = truth.replies;
  const sent = (lie: Partial<Answers>): Uint8Array =>
    codec.encodeToClient({ type: "answers", answers: { ...truth, attestedLeaves: reply?.leafCount ?? 1, ...lie } });
  if (reply === undefined) {
    const { body } = truth.outcome;
    return sent({ outcome: signer.sign({ ...body, seq: seqNum(body.seq + 1) }), attestedLeaves: truth.attestedLeaves });
  }
  if (random.chance(0.2)) return sent({ replies: [] });
  const results = reply.results.map(() => FALSE_RESULT);
  if (random.chance(0.3)) {
    coverage.sometimes(SWAPPED_BODY);
    return sent({ replies: [{ ...reply, results }] });
  }
  coverage.sometimes(FORGED_REPLY);
  const leaf = resultLeaf(hasher, reply.bundleDigest, results);
  const header = { ...reply.header, resultRoot: toHex(merkleRoot([leaf])) as Digest };
  const outcome = signer.sign({ ...reply.outcome.body, block: blockHash(hasher, header) });
  const replies = [{ ...reply, header, outcome, results, leafIndex: 0, leafCount: 1, path: [] }];
  return sent({ outcome, attestedLeaves: 1, replies });
}
