/** The costs of PBFT with signatures: the normal case, checkpoints and view changes. */
import { DEFAULT_PARAMETERS, logWindowMax, quorums, REPLICAS_MAX, votesPerFrameMax } from "@narses/core";
import {
  BARE_ANSWER_BYTES,
  batchBytes,
  type BatchShape,
  bundleBytes,
  CHECKPOINT_BYTES,
  DIGEST,
  HEADER,
  PRE_PREPARE_BYTES,
  REPLICA_HEADER,
  replyBytes,
  SIGNATURE,
  sum,
  VOTE_BYTES,
  VOTE_FRAME_OVERHEAD_BYTES,
  voteFrameBytes,
} from "./sizes.ts";

export interface Cost {
  readonly messages: number;
  readonly bytes: number;
  /** Signatures made. */
  readonly made: number;
  /** Signatures checked when every received message is checked. */
  readonly checked: number;
}

/**
 * The cost per decided batch, by phase. `depth` slots travel together and their votes share frames. With a depth of 1,
 * every vote has its own frame.
 */
export interface NormalCase {
  readonly prePrepare: Cost;
  readonly prepare: Cost;
  readonly commit: Cost;
  /** The sum of the three phases. */
  readonly replicas: Cost;
  /**
   * The signature checks needed if each replica stops at its quorums and does not check its own vote. Valid for n ≥ 4.
   */
  readonly checkedMin: number;
  /** The waits for the disk. Each replica waits before PRE-PREPARE or PREPARE, and again before COMMIT. */
  readonly fsyncs: number;
  readonly requests: Cost;
  readonly replies: Cost;
  /** The message delays from the request to the (f + 1)-th reply. */
  readonly delays: number;
}

const add = (...costs: readonly Cost[]): Cost => ({
  messages: sum(costs.map((c) => c.messages)),
  bytes: sum(costs.map((c) => c.bytes)),
  made: sum(costs.map((c) => c.made)),
  checked: sum(costs.map((c) => c.checked)),
});

/** A client sends a large bundle to every replica, and the proposal names it by its digest. */
const isLarge = (bytes: number): boolean => bytes > DEFAULT_PARAMETERS.largeBundleBytes;

export function normalCase(n: number, shape: BatchShape, depth = 1): NormalCase {
  const { strong } = quorums(n);
  const votes = (made: number, messages: number): Cost => ({
    messages: messages / depth,
    bytes: (messages * voteFrameBytes(depth)) / depth,
    made: made / depth,
    checked: messages / depth,
  });
  const sizes = shape.bundles.map((operations) => bundleBytes(operations, shape.payloadBytes));
  const compact = 10 + sum(sizes.map((bytes) => 4 + (isLarge(bytes) ? DIGEST : bytes)));
  const prePrepare = {
    messages: n - 1,
    bytes: (n - 1) * (HEADER + PRE_PREPARE_BYTES + (sizes.some(isLarge) ? compact : batchBytes(shape))),
    made: 1,
    checked: n - 1,
  };
  const prepare = votes(n - 1, (n - 1) ** 2);
  const commit = votes(n, n * (n - 1));
  const bundles = shape.bundles.length;
  return {
    prePrepare,
    prepare,
    commit,
    replicas: add(prePrepare, prepare, commit),
    checkedMin: n * (2 * strong - 2),
    fsyncs: (2 * n) / depth,
    requests: {
      messages: sum(sizes.map((bytes) => (isLarge(bytes) ? n : 1))),
      bytes: sum(sizes.map((bytes) => (isLarge(bytes) ? n : 1) * bytes)),
      made: bundles,
      checked: n * bundles,
    },
    // Every replica sends its outcome, and those that were sent a bundle add its results.
    replies: {
      messages: n * bundles,
      bytes:
        n * bundles * BARE_ANSWER_BYTES +
        sum(replyBytes(shape).map((bytes, i) => (isLarge(sizes[i] ?? 0) ? n : 1) * bytes)),
      made: n,
      checked: 0,
    },
    // A single replica only executes. With Q = 2, a backup's own PREPARE completes its certificate, which saves a
    // delay.
    delays: n === 1 ? 2 : strong === 2 ? 4 : 5,
  };
}

/**
 * Returns the cost of one checkpoint. Every replica sends CHECKPOINT to every other, and waits for the disk three
 * times: for the root that it signs, for the proof and for the truncation.
 */
export const checkpointCost = (
  n: number,
): Cost & { readonly checkedMin: number; readonly fsyncs: number; readonly delays: number } => ({
  delays: n === 1 ? 0 : 1,

  messages: n * (n - 1),
  bytes: n * (n - 1) * CHECKPOINT_BYTES,
  made: n,
  checked: n * (n - 1),
  checkedMin: n * (quorums(n).strong - 1),
  fsyncs: 3 * n,
});

export interface ViewChangeCase {
  readonly viewChange: Cost;
  readonly newView: Cost;
  /** PREPAREs and COMMITs for the slots carried over. */
  readonly votes: Cost;
  readonly total: Cost;
  /**
   * The message delays from the suspicion until every replica is in the new view. `delaysDecided` runs until the
   * carried-over slots are decided.
   */
  readonly delays: number;
  readonly delaysDecided: number;
  readonly fsyncs: number;
}

/**
 * Returns the size of a VIEW-CHANGE that reports `open` prepared slots above genesis. Each slot has Q − 1 PREPAREs, and
 * `frames` describes the distinct frames that hold them.
 */
export function viewChangeBytes(
  n: number,
  open: number,
  frames: { readonly count: number; readonly bytes: number },
): number {
  const { strong } = quorums(n);
  const genesis = 8 + DIGEST + 2;
  return (
    REPLICA_HEADER +
    8 +
    genesis +
    4 +
    frames.count * frames.bytes +
    4 +
    open * (PRE_PREPARE_BYTES + 2 + 5 * (strong - 1)) +
    SIGNATURE
  );
}

export const newViewBytes = (n: number, open: number, viewChange: number): number =>
  REPLICA_HEADER + 8 + 2 + quorums(n).strong * viewChange + 4 + open * PRE_PREPARE_BYTES + SIGNATURE;

/**
 * Returns the cost of a view change in which all n replicas take part and agree on `open` prepared slots. With
 * `merged`, votes share frames.
 */
export function viewChangeCase(n: number, open: number, merged: boolean): ViewChangeCase {
  const { strong } = quorums(n);
  const vc = viewChangeBytes(n, open, { count: open * (strong - 1), bytes: voteFrameBytes(1) });
  const viewChange = { messages: n * (n - 1), bytes: n * (n - 1) * vc, made: n, checked: n * (n - 1) };
  const newView = {
    messages: n - 1,
    bytes: (n - 1) * newViewBytes(n, open, vc),
    made: 1 + open,
    checked: (n - 1) * (1 + open),
  };
  const frames = merged ? Math.ceil(open / votesPerFrameMax(n)) : open;
  const pairs = (n - 1) * (2 * n - 1);
  const votes = {
    messages: pairs * frames,
    bytes: pairs * (frames * VOTE_FRAME_OVERHEAD_BYTES + open * VOTE_BYTES),
    made: (2 * n - 1) * frames,
    checked: pairs * frames,
  };
  return {
    viewChange,
    newView,
    votes,
    total: add(viewChange, newView, votes),
    // VIEW-CHANGE and NEW-VIEW take two delays. PREPARE and COMMIT take two more.
    delays: 2,
    delaysDecided: open === 0 ? 2 : 4,
    // Every replica waits before VIEW-CHANGE, and the primary before NEW-VIEW. Every replica waits again on entering
    // the view, which covers its PREPAREs, and before COMMIT.
    fsyncs: n + 1 + n + (open === 0 ? 0 : n),
  };
}

/**
 * Returns the largest n that may use a log window of `window` slots. The cluster file of a larger cluster is refused.
 */
export function replicasForWindow(window: number): number {
  let n = 1;
  while (n < REPLICAS_MAX && logWindowMax(quorums(n + 1)) >= window) n++;
  return n;
}
