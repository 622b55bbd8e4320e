/**
 * The frame in which a replica answers one connection about one block:
 *
 *   ANSWERS  header, view u64, OUTCOME envelope, attested leaves u32 (0 for none), count u16,
 *            and unless the count is 0: block header, (bundle digest 32, leaf proof, results) × count
 */
import type { Answers, Digest, ReplicaToClientMessage, Reply } from "@narses/core";
import type { Context } from "../binary/context.ts";
import { readLeafProof, writeLeafProof } from "../binary/merkle-path.ts";
import type { Reader } from "../binary/reader.ts";
import type { Writer } from "../binary/writer.ts";
import { BATCH_BUNDLES_MAX, BUNDLE_OPERATIONS_MAX, DIGEST_BYTES } from "../limits.ts";
import { readOutcome } from "../pbft/votes.ts";
import { resultsOf, skipResults, writeResults } from "./results.ts";

/** Up to this size, creating the views of the results at once is cheaper than a lazy getter. */
const FEW_RESULT_BYTES = 256;

const decodedResults = new WeakMap<Uint8Array, readonly Uint8Array[]>();
/** All replies share this getter. One in the literal would keep the results alive until a full collection. */
const RESULTS: PropertyDescriptor = {
  enumerable: true,
  configurable: true,
  get(this: { readonly resultsBytes: Uint8Array }) {
    const results = decodedResults.get(this.resultsBytes) ?? resultsOf(this.resultsBytes);
    decodedResults.set(this.resultsBytes, results);
    return results;
  },
};

export function writeProvenResults(w: Writer, reply: Reply): void {
  writeLeafProof(w, reply);
  writeResults(w, reply.results);
}

export function readProvenResults(
  r: Reader,
  bundleDigest: Digest,
  { view, header, outcome }: Pick<Reply, "view" | "header" | "outcome">,
): Reply {
  const { leafIndex, leafCount, path } = readLeafProof(r);
  // The bundle may have been executed in an earlier epoch, so this epoch's limits do not apply to it.
  const resultsBytes = skipResults(r, BUNDLE_OPERATIONS_MAX);
  if (resultsBytes.length <= FEW_RESULT_BYTES) {
    const results = resultsOf(resultsBytes);
    return { bundleDigest, view, header, outcome, leafIndex, leafCount, path, resultsBytes, results };
  }
  const reply = { bundleDigest, view, header, outcome, leafIndex, leafCount, path, resultsBytes };
  return Object.defineProperty<Omit<Reply, "results">>(reply, "results", RESULTS) as Reply;
}

export function writeAnswers(w: Writer, c: Context, { view, outcome, attestedLeaves, replies }: Answers): void {
  w.u64(view);
  w.raw(outcome.bytes);
  w.u32(attestedLeaves ?? 0);
  w.u16(replies.length);
  if (replies[0] !== undefined) c.headers.write(w, replies[0].header);
  for (const reply of replies) {
    w.digest(reply.bundleDigest);
    writeProvenResults(w, reply);
  }
}

export function readAnswers(r: Reader, c: Context): ReplicaToClientMessage {
  const view = r.view64("answers view", 0);
  const outcome = readOutcome(r, c);
  const attestedLeaves = r.u32("answers leaves") || undefined;
  const count = r.count("answers count", r.u16("answers count"), BATCH_BUNDLES_MAX, DIGEST_BYTES);
  const replies: Reply[] = [];
  if (count > 0) {
    const shared = { view, outcome, header: c.headers.read(r) };
    for (let i = 0; i < count; i++) replies.push(readProvenResults(r, r.digest("answers bundle digest"), shared));
  }
  return { type: "answers", answers: { view, outcome, attestedLeaves, replies } };
}
