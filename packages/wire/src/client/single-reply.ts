/**
 * The frame with which a replica of the oldest supported release answers one bundle, and the only one that its clients
 * read. It can go once `OLDEST_PEER` reads ANSWERS.
 *
 *   REPLY  header, client 32, bundle digest 32, view u64, block header, OUTCOME envelope, leaf proof, results
 */
import { isAfter, type ClientConnection, type ClientId, type ReplicaToClientMessage, type Reply } from "@narses/core";
import { writeHeader, type Context } from "../binary/context.ts";
import type { Reader } from "../binary/reader.ts";
import { TAG } from "../binary/tags.ts";
import { DIGEST_BYTES } from "../limits.ts";
import { readOutcome } from "../pbft/votes.ts";
import { readProvenResults, writeProvenResults } from "./answers.ts";

export const needsSingleReplies = ({ release }: ClientConnection): boolean =>
  release !== undefined && !isAfter(release, "0.7");

export function encodeSingleReply(c: Context, client: ClientId, reply: Reply): Uint8Array {
  const w = c.writer.begin();
  writeHeader(w, TAG.REPLY, c.clientEpoch);
  w.digest(client);
  w.digest(reply.bundleDigest);
  w.u64(reply.view);
  c.headers.write(w, reply.header);
  w.raw(reply.outcome.bytes);
  writeProvenResults(w, reply);
  return w.finish();
}

/** The digest of the bundle covers its client, so that field is skipped. */
export function readSingleReply(r: Reader, c: Context): ReplicaToClientMessage {
  r.skip("reply client", DIGEST_BYTES);
  const bundleDigest = r.digest("reply bundle digest");
  const view = r.view64("reply view", 0);
  const header = c.headers.read(r);
  const outcome = readOutcome(r, c);
  const replies = [readProvenResults(r, bundleDigest, { view, header, outcome })];
  return { type: "answers", answers: { view, outcome, attestedLeaves: undefined, replies } };
}
