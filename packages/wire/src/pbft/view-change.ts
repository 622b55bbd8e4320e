/**
 * Encodes VIEW-CHANGE and NEW-VIEW. A NEW-VIEW embeds its view changes and pre-prepares as unchanged envelopes, so a
 * receiver can verify each signature. Both messages have a compact form with a tag of its own. The engine checks that
 * the form is the one that its epoch uses.
 */
import {
  compactContents,
  type NewView,
  type PrePrepare,
  type ReplicaId,
  type Report,
  type Signed,
  type ViewChange,
} from "@narses/core";
import { readPreparedList, readStable, writePreparedList, writeStable } from "./certificate.ts";
import type { Context } from "../binary/context.ts";
import { readEnvelope, writeReplicaHeader } from "../binary/envelope.ts";
import { CLAIM_BYTES, PRE_PREPARE_BYTES, reportBytes } from "../limits.ts";
import type { Reader } from "../binary/reader.ts";
import { TAG } from "../binary/tags.ts";
import { readPrePrepare } from "./votes.ts";
import type { Writer } from "../binary/writer.ts";

const nextTag = (r: Reader): number | undefined => r.bytes[r.position + 1];

/** view u64, done u64, count u32, then per claim: seq u64, view u64. */
function writeReport(w: Writer, m: ViewChange, { done, claims }: Report): void {
  writeReplicaHeader(w, TAG.COMPACT_VIEW_CHANGE, m);
  w.u64(m.view);
  w.u64(done);
  w.u32(claims.length);
  for (const { seq, view } of claims) {
    w.u64(seq);
    w.u64(view);
  }
}

function reportBody(r: Reader, c: Context, sender: ReplicaId): ViewChange {
  const view = r.view64("view-change view", 1);
  const done = r.seq64("view-change done", 0);
  const length = r.count("claims count", r.u32("claims count"), c.parameters.logWindow, CLAIM_BYTES);
  const claims = Array.from({ length }, () => ({ seq: r.seq64("claim seq", 1), view: r.view64("claim view", 0) }));
  return { type: "view-change", epoch: c.epoch, sender, view, ...compactContents({ done, claims }) };
}

/** view u64, stable checkpoint, prepared certificates with their frame table. */
export function writeViewChange(w: Writer, m: ViewChange): void {
  if (m.report !== undefined) return writeReport(w, m, m.report);
  writeReplicaHeader(w, TAG.VIEW_CHANGE, m);
  w.u64(m.view);
  writeStable(w, m.stable);
  writePreparedList(w, m.prepared);
}

function viewChangeBody(r: Reader, c: Context, sender: ReplicaId): ViewChange {
  const view = r.view64("view-change view", 1);
  const stable = readStable(r, c);
  return { type: "view-change", epoch: c.epoch, sender, view, stable, prepared: readPreparedList(r, c) };
}

export const readViewChange = (r: Reader, c: Context): Signed<ViewChange> =>
  nextTag(r) === TAG.COMPACT_VIEW_CHANGE
    ? readEnvelope(r, c, TAG.COMPACT_VIEW_CHANGE, "view-change", reportBody)
    : readEnvelope(r, c, TAG.VIEW_CHANGE, "view-change", viewChangeBody);

/** count u16, VIEW-CHANGE envelopes. */
export function writeViewChangeList(w: Writer, list: readonly Signed<ViewChange>[]): void {
  w.u16(list.length);
  for (const signed of list) w.raw(signed.bytes);
}

/** Reads at most n view changes, in strictly ascending order of sender. */
export function readViewChangeList(r: Reader, c: Context): Signed<ViewChange>[] {
  const count = r.count("view changes count", r.u16("view changes count"), c.replicas, reportBytes(0));
  const list: Signed<ViewChange>[] = [];
  let last = -1;
  for (let i = 0; i < count; i++) {
    const signed = readViewChange(r, c);
    if (signed.body.sender <= last) r.fail("view changes", `sender ${signed.body.sender} after ${last}, must ascend`);
    last = signed.body.sender;
    list.push(signed);
  }
  return list;
}

/** view u64, view changes, count u32, PRE-PREPARE envelopes. The compact form adds its prepared certificates. */
export function writeNewView(w: Writer, m: NewView): void {
  writeReplicaHeader(w, m.certificates === undefined ? TAG.NEW_VIEW : TAG.COMPACT_NEW_VIEW, m);
  w.u64(m.view);
  writeViewChangeList(w, m.viewChanges);
  w.u32(m.prePrepares.length);
  for (const signed of m.prePrepares) w.raw(signed.bytes);
  if (m.certificates !== undefined) writePreparedList(w, m.certificates);
}

function newViewBody(r: Reader, c: Context, sender: ReplicaId): NewView {
  const view = r.view64("new-view view", 1);
  const viewChanges = readViewChangeList(r, c);
  const count = r.count(
    "new-view pre-prepares count",
    r.u32("new-view pre-prepares count"),
    c.parameters.logWindow,
    PRE_PREPARE_BYTES,
  );
  const prePrepares: Signed<PrePrepare>[] = [];
  let last = 0;
  for (let i = 0; i < count; i++) {
    const signed = readPrePrepare(r, c);
    const seq = signed.body.seq;
    if (seq <= last) r.fail("new-view pre-prepares", `seq ${seq} after ${last}, must ascend`);
    last = seq;
    prePrepares.push(signed);
  }
  return { type: "new-view", epoch: c.epoch, sender, view, viewChanges, prePrepares };
}

const compactNewViewBody = (r: Reader, c: Context, sender: ReplicaId): NewView => ({
  ...newViewBody(r, c, sender),
  certificates: readPreparedList(r, c),
});

export const readNewView = (r: Reader, c: Context): Signed<NewView> =>
  nextTag(r) === TAG.COMPACT_NEW_VIEW
    ? readEnvelope(r, c, TAG.COMPACT_NEW_VIEW, "new-view", compactNewViewBody)
    : readEnvelope(r, c, TAG.NEW_VIEW, "new-view", newViewBody);
