/**
 * PBFT frames between replicas. Votes, checkpoints, view changes, new views, bundles and batches are sent without a
 * wrapper. The other frames are:
 *
 *   PROPOSAL     header, PRE-PREPARE envelope, batch        (batch digest = signed digest)
 *   STATUS       header, view u64, active u8, stableSeq u64, executedSeq u64,
 *                count u16, slots, count u8, view changes
 *   FETCH_BATCH  header, digest 32
 *   DECISION     header, commit certificate, batch          (batch digest = certified digest; none for NULL_DIGEST)
 *   PREPARED     header, prepared certificate
 *   COMMITTED    header, commit certificate
 *   STABLE       header, stable checkpoint
 *   BACKED_VIEW_CHANGE  header, compact VIEW-CHANGE envelope, prepared certificates
 *
 * See `compact.ts` for compact proposals, `memory.ts` for RECALL and RECALLED, and `../peers/state-transfer.ts` for
 * state transfer.
 */
import {
  assertNever,
  FRAME_BYTES_MAX,
  NULL_DIGEST,
  STATUS_SLOTS_MAX,
  type PeerMessage,
  type PrePrepare,
  type Signed,
  type Status,
} from "@narses/core";
import { readBatch, readBatchOf } from "../stored/batch.ts";
import {
  readCommitCertificate,
  readPrepared,
  readPreparedList,
  readStable,
  writeCommitCertificate,
  writePrepared,
  writePreparedList,
  writeStable,
} from "./certificate.ts";
import { encodeCompact, readCompact, readFetchBundles, writeFetchBundles } from "./compact.ts";
import { concat, writeHeader, type Context } from "../binary/context.ts";
import { readForward, wrapped, type FrameRow } from "../peers/frame-table.ts";
import { HEADER_BYTES, PRE_PREPARE_BYTES, reportBytes } from "../limits.ts";
import { readRecall, readRecalled, writeRecall, writeRecalled } from "./memory.ts";
import type { Reader } from "../binary/reader.ts";
import { TAG } from "../binary/tags.ts";
import { readNewView, readViewChange } from "./view-change.ts";
import { readCheckpoint, readPrePrepare, readVotes } from "./votes.ts";
import type { Writer } from "../binary/writer.ts";

// ── the unsigned frames ──────────────────────────────────────────────────────────────────────────────────────────

function writeStatus(w: Writer, status: Status): void {
  w.u64(status.view);
  w.flag(status.active);
  w.u64(status.stableSeq);
  w.u64(status.executedSeq);
  w.u16(status.slots.length);
  w.raw(status.slots);
  w.u8(status.viewChanges.length);
  w.raw(status.viewChanges);
}

/** The view-change bitmap is empty or covers all n replicas, with no bit beyond the last. */
function readViewChangeBits(r: Reader, c: Context): Uint8Array {
  const length = r.u8("status view changes count");
  const full = Math.ceil(c.replicas / 8);
  if (length !== 0 && length !== full) r.fail("status view changes count", `${length} bytes, must be 0 or ${full}`);
  const bits = r.take("status view changes", length);
  const last = bits[full - 1] ?? 0;
  if (last >>> (c.replicas - 8 * (full - 1)) !== 0)
    r.fail("status view changes", `has a bit above replica ${c.replicas - 1}`);
  return bits;
}

function readStatus(r: Reader, c: Context): Status {
  const view = r.view64("status view", 0);
  const active = r.flag("status active");
  const stableSeq = r.seq64("status stableSeq", 0);
  const executedSeq = r.seq64("status executedSeq", 0);
  const count = r.count("status slots count", r.u16("status slots count"), STATUS_SLOTS_MAX, 1);
  const slots = r.take("status slots", count);
  for (const bits of slots) if (bits > 7) r.fail("status slots", `${bits}, at most 7`);
  return { view, active, stableSeq, executedSeq, slots, viewChanges: readViewChangeBits(r, c) };
}

const readFetchBatch = (r: Reader): PeerMessage => ({ type: "fetch-batch", digest: r.digest("fetch-batch digest") });

function readProposal(r: Reader, c: Context): PeerMessage {
  const { body, bytes } = readPrePrepare(r, c);
  // Copy the envelope, because certificates keep it long after the batch is needed.
  const signed: Signed<PrePrepare> = { body, bytes: bytes.slice() };
  return { type: "pre-prepare", signed, batch: readBatchOf(r, c, body.digest) };
}

function readDecision(r: Reader, c: Context): PeerMessage {
  const certificate = readCommitCertificate(r, c);
  const { digest } = certificate;
  return { type: "decision", certificate, batch: digest === NULL_DIGEST ? undefined : readBatchOf(r, c, digest) };
}

function readBackedViewChange(r: Reader, c: Context): PeerMessage {
  const signed = readViewChange(r, c);
  if (signed.body.report === undefined) r.fail("view-change", "only a compact one has attached certificates");
  return { type: "view-change", signed, certificates: readPreparedList(r, c) };
}

// ── encoding ─────────────────────────────────────────────────────────────────────────────────────────────────────

type WrappedMessage = Extract<
  PeerMessage,
  {
    type:
      | "pre-prepare"
      | "status"
      | "fetch-batch"
      | "fetch-bundles"
      | "decision"
      | "prepared"
      | "committed"
      | "stable"
      | "recall"
      | "recalled";
  }
>;

/** Writes a message without its trailing batch, which the caller appends. */
function writeWrapped(w: Writer, c: Context, m: WrappedMessage): void {
  switch (m.type) {
    case "pre-prepare":
      writeHeader(w, TAG.PROPOSAL, c.epoch);
      return w.fixed("a pre-prepare", m.signed.bytes, PRE_PREPARE_BYTES);
    case "status":
      writeHeader(w, TAG.STATUS, c.epoch);
      return writeStatus(w, m.status);
    case "fetch-batch":
      writeHeader(w, TAG.FETCH_BATCH, c.epoch);
      return w.digest(m.digest);
    case "fetch-bundles":
      writeHeader(w, TAG.FETCH_BUNDLES, c.epoch);
      return writeFetchBundles(w, m);
    case "decision":
      writeHeader(w, TAG.DECISION, c.epoch);
      return writeCommitCertificate(w, m.certificate);
    case "prepared":
      writeHeader(w, TAG.PREPARED, c.epoch);
      return writePrepared(w, m.certificate);
    case "committed":
      writeHeader(w, TAG.COMMITTED, c.epoch);
      return writeCommitCertificate(w, m.certificate);
    case "stable":
      writeHeader(w, TAG.STABLE, c.epoch);
      return writeStable(w, m.stable);
    case "recall":
      writeHeader(w, TAG.RECALL, c.epoch);
      return writeRecall(w, m);
    case "recalled":
      writeHeader(w, TAG.RECALLED, c.epoch);
      return writeRecalled(w, m.recalled);
    default:
      return assertNever(m);
  }
}

/**
 * Encodes a message as a frame. A message that needs no wrapper returns its own `bytes`, which must not be modified.
 */
export function encodePbft(c: Context, m: PeerMessage): Uint8Array {
  switch (m.type) {
    case "votes":
    case "checkpoint":
    case "new-view":
      return m.signed.bytes;
    case "view-change": {
      if (m.certificates === undefined) return m.signed.bytes;
      const w = c.writer.begin();
      writeHeader(w, TAG.BACKED_VIEW_CHANGE, c.epoch);
      w.raw(m.signed.bytes);
      writePreparedList(w, m.certificates);
      return w.finish();
    }
    case "forward":
      return m.bundle.bytes;
    case "batch":
      return m.batch.bytes;
    case "compact-pre-prepare":
      return encodeCompact(c, m);
    default: {
      const w = c.writer.begin();
      writeWrapped(w, c, m);
      const head = w.finish();
      return "batch" in m && m.batch !== undefined ? concat([head, m.batch.bytes]) : head;
    }
  }
}

// ── decoding ─────────────────────────────────────────────────────────────────────────────────────────────────────

const readViewChangeFrame = (r: Reader, c: Context): PeerMessage => ({
  type: "view-change",
  signed: readViewChange(r, c),
});
const readNewViewFrame = (r: Reader, c: Context): PeerMessage => ({ type: "new-view", signed: readNewView(r, c) });

/** The limit of a VIEW-CHANGE with certificates bounds one list of certificates, and an envelope around it. */
function compactViewFrames({ limits, replicas, parameters: { logWindow } }: Context): readonly FrameRow<PeerMessage>[] {
  const report = reportBytes(logWindow);
  const withCertificates = (bytes: number): number => Math.min(FRAME_BYTES_MAX, limits.viewChange + bytes);
  const readBacked = wrapped(TAG.BACKED_VIEW_CHANGE, "view-change", readBackedViewChange);
  return [
    [TAG.COMPACT_VIEW_CHANGE, "view-change", report, readViewChangeFrame],
    [TAG.BACKED_VIEW_CHANGE, "view-change", withCertificates(HEADER_BYTES + report), readBacked],
    [
      TAG.COMPACT_NEW_VIEW,
      "new-view",
      withCertificates(replicas * report + logWindow * PRE_PREPARE_BYTES),
      readNewViewFrame,
    ],
  ];
}

/** Returns the PBFT frames that a replica accepts. `framesOf` adds those of state transfer. */
export const pbftFrames = (c: Context): readonly FrameRow<PeerMessage>[] => [
  ...commonFrames(c),
  ...compactViewFrames(c),
];

const commonFrames = ({ limits }: Context): readonly FrameRow<PeerMessage>[] => [
  [TAG.PROPOSAL, "pre-prepare", limits.prePrepare, wrapped(TAG.PROPOSAL, "pre-prepare", readProposal)],
  [
    TAG.COMPACT_PROPOSAL,
    "compact pre-prepare",
    limits.prePrepare,
    wrapped(TAG.COMPACT_PROPOSAL, "compact pre-prepare", readCompact),
  ],
  [TAG.VOTES, "votes", limits.votes, (r, c) => ({ type: "votes", signed: readVotes(r, c) })],
  [TAG.CHECKPOINT, "checkpoint", limits.checkpoint, (r, c) => ({ type: "checkpoint", signed: readCheckpoint(r, c) })],
  [TAG.VIEW_CHANGE, "view-change", limits.viewChange, readViewChangeFrame],
  [TAG.NEW_VIEW, "new-view", limits.newView, readNewViewFrame],
  [
    TAG.STATUS,
    "status",
    limits.status,
    wrapped(TAG.STATUS, "status", (r, c) => ({ type: "status", status: readStatus(r, c) })),
  ],
  [TAG.BUNDLE, "forward", limits.bundle, readForward],
  [TAG.FETCH_BATCH, "fetch-batch", limits.fetchBatch, wrapped(TAG.FETCH_BATCH, "fetch-batch", readFetchBatch)],
  [
    TAG.FETCH_BUNDLES,
    "fetch-bundles",
    limits.fetchBundles,
    wrapped(TAG.FETCH_BUNDLES, "fetch-bundles", readFetchBundles),
  ],
  [TAG.BATCH, "batch", limits.batch, (r, c) => ({ type: "batch", batch: readBatch(r, c) })],
  [TAG.DECISION, "decision", limits.decision, wrapped(TAG.DECISION, "decision", readDecision)],
  [
    TAG.PREPARED,
    "prepared",
    limits.certificate,
    wrapped(TAG.PREPARED, "prepared", (r, c) => ({ type: "prepared", certificate: readPrepared(r, c) })),
  ],
  [
    TAG.COMMITTED,
    "committed",
    limits.certificate,
    wrapped(TAG.COMMITTED, "committed", (r, c) => ({ type: "committed", certificate: readCommitCertificate(r, c) })),
  ],
  [
    TAG.STABLE,
    "stable",
    limits.stable,
    wrapped(TAG.STABLE, "stable", (r, c) => ({ type: "stable", stable: readStable(r, c) })),
  ],
  [TAG.RECALL, "recall", limits.recall, wrapped(TAG.RECALL, "recall", readRecall)],
  [TAG.RECALLED, "recalled", limits.recalled, wrapped(TAG.RECALLED, "recalled", readRecalled)],
];
