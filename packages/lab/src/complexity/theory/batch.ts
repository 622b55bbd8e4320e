/** The closed forms for one batch, also while some backups have crashed. Below, m replicas run, and Q is a quorum. */
import { quorums } from "@narses/core";
import type { Cluster, Costs } from "../costs.ts";
import { ACCEPTED_BYTES, APPENDED_BYTES, multiPaxosCase, raftCase } from "./crash.ts";
import { normalCase } from "./pbft.ts";
import { DIGEST, HEADER, PRE_PREPARE_BYTES, voteFrameBytes, type BatchShape } from "./sizes.ts";

/** A certificate holds a table of k vote frames, and then a reference of five bytes to each vote. */
const certificateBytes = (k: number): number => 4 + k * voteFrameBytes(1) + 2 + 5 * k;

/** Each backup that runs sends two votes to all others, and the primary sends its proposal and its COMMIT. */
function pbft({ n, crashed }: Cluster, shape: BatchShape): Costs {
  const m = n - crashed;
  const votes = (2 * m - 1) * (n - 1);
  return {
    messages: n - 1 + votes,
    bytes: normalCase(n, shape).prePrepare.bytes + votes * voteFrameBytes(1),
    signaturesMade: 2 * m,
    signaturesChecked: m * (2 * quorums(n).strong - 2),
    diskWaits: 2 * m,
    delays: 5,
  };
}

/** Each backup that runs sends two votes to the primary, and the primary sends its proposal and two certificates. */
function linear({ n, crashed }: Cluster, shape: BatchShape): Costs {
  const m = n - crashed;
  const { strong } = quorums(n);
  const prepared = HEADER + PRE_PREPARE_BYTES + certificateBytes(strong - 1);
  const committed = HEADER + 16 + DIGEST + certificateBytes(strong);
  return {
    messages: 3 * (n - 1) + 2 * (m - 1),
    bytes: normalCase(n, shape).prePrepare.bytes + (n - 1) * (prepared + committed) + 2 * (m - 1) * voteFrameBytes(1),
    signaturesMade: 2 * m,
    // A backup checks the proposal and 2Q − 1 votes. The primary checks the very votes that their senders skip.
    signaturesChecked: 2 * strong * (m - 1),
    diskWaits: 2 * m,
    delays: 7,
  };
}

/** A follower that has crashed neither writes nor acknowledges. */
function crashTolerant({ protocol, n, crashed }: Cluster, shape: BatchShape): Costs {
  const { batch } = protocol === "raft" ? raftCase(n, shape) : multiPaxosCase(n, shape, 0);
  return {
    messages: batch.messages - crashed,
    bytes: (batch.bytes ?? 0) - crashed * (protocol === "raft" ? APPENDED_BYTES : ACCEPTED_BYTES),
    signaturesMade: 0,
    signaturesChecked: 0,
    diskWaits: batch.fsyncs - crashed,
    delays: batch.delays,
  };
}

export function closedFormOf(cluster: Cluster, shape: BatchShape): Costs {
  if (cluster.protocol === "pbft" || cluster.protocol === "classic") return pbft(cluster, shape);
  return cluster.protocol === "linear" ? linear(cluster, shape) : crashTolerant(cluster, shape);
}
