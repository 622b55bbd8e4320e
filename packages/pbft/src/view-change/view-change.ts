/** Leaves a view that has failed, and collects the other replicas' VIEW-CHANGEs (PBFT §4.4). */
import {
  assert,
  bytesEqual,
  claimsOf,
  reportOf,
  seqNum,
  view as toView,
  type PreparedCertificate,
  type ReplicaId,
  type Report,
  type Signed,
  type View,
  type ViewChange,
  type ViewChangeCode,
} from "@narses/core";
import { checkAttachment, lacksCertificates, withCertificates } from "./backing.ts";
import { checkPrepared, checkStable } from "../state/certificate.ts";
import { onStableProof } from "../checkpoints/checkpoint.ts";
import type { Leaving } from "../state/types.ts";
import { handOverQueue } from "../batching/relay.ts";
import { slotsAscending } from "../state/slots.ts";
import { emit, firstView, isCompact, isPrimary, pair, primary, reject, type Replica } from "../state/state.ts";
import { ask, lengthen, viewToJoin } from "../state/synchroniser.ts";

/** The highest `done` that a report may claim. The slots above it must still be exact numbers. */
const DONE_MAX = 2 ** 52;

/** Returns what this replica's VIEW-CHANGE would be made from now. Decided slots above a gap are listed too. */
function leavingNow(r: Replica): Leaving {
  const { stable } = r;
  const done = isCompact(r) ? seqNum(Math.max(r.executed, stable.seq, r.rejoinedBase)) : stable.seq;
  const prepared: PreparedCertificate[] = [];
  for (const slot of slotsAscending(r)) {
    if (slot.seq <= done) continue;
    if (slot.seq <= r.stable.seq + r.config.parameters.logWindow && slot.prepared !== undefined)
      prepared.push(slot.prepared);
  }
  return { stable, prepared, ...(isCompact(r) && { done }) };
}

export function nextReport(r: Replica): Report | undefined {
  if (r.silence !== undefined) return undefined;
  const { stable, prepared, done = stable.seq } = leavingNow(r);
  return { done, claims: claimsOf(prepared) };
}

/**
 * Leaves every view below `target`. The replica casts no vote until a NEW-VIEW for `target` or later is installed. The
 * departure and the prepared certificates are made durable before the VIEW-CHANGE is sent.
 */
export function leaveView(r: Replica, target: View, code: ViewChangeCode, reason: string): void {
  const wasPrimary = isPrimary(r);
  if (r.silence !== undefined || !ask(r, target)) return;
  r.rotation = code === "ROTATION" ? { view: target, tick: r.tick, wasPrimary, hasSkipped: false } : undefined;
  r.newView = undefined;
  r.newViewPending = undefined;
  r.leaving = leavingNow(r);
  emit(r, { type: "view-left", view: target, code, reason });
  emit(r, { type: "persist", record: { type: "view-left", view: target, ...r.leaving }, lazy: false });
  emit(r, { type: "view-change", view: target, ...r.leaving });
}

/** Handles a VIEW-CHANGE from a peer, or this replica's own once it is durable and signed. */
export function onViewChange(
  r: Replica,
  from: ReplicaId,
  signed: Signed<ViewChange>,
  certificates?: readonly PreparedCertificate[],
): void {
  hold(r, from, signed);
  // The report may have come earlier without its certificates, from its sender or from a peer that relayed it.
  if (certificates === undefined || !awaitsCertificates(r, signed)) return;
  const refusal = checkAttachment(r, signed.body, certificates);
  if (refusal !== undefined) return reject(r, from, "view-change", refusal.code, refusal.detail);
  r.attachments.set(signed.body.sender, certificates);
}

/** Returns whether this replica holds exactly this report, and needs its certificates. */
export function awaitsCertificates(r: Replica, { body, bytes }: Signed<ViewChange>): boolean {
  const held = r.viewChanges.get(body.sender);
  return held !== undefined && bytesEqual(held.bytes, bytes) && lacksCertificates(r, held.body);
}

function hold(r: Replica, from: ReplicaId, signed: Signed<ViewChange>): void {
  const { sender, view, epoch } = signed.body;
  if (epoch !== r.config.epoch)
    return reject(r, from, "view-change", "EPOCH_FOREIGN", `epoch ${epoch} is not epoch ${r.config.epoch}`);
  const held = r.viewChanges.get(sender);
  if (held !== undefined && held.body.view >= view) {
    if (held.body.view === view && sender !== r.self && !bytesEqual(held.bytes, signed.bytes)) {
      r.equivocators.add(sender);
      reject(
        r,
        from,
        "view-change",
        "EQUIVOCATION",
        `replica ${sender} signed two view-changes for view ${view}`,
        pair(held, signed),
      );
    }
    return;
  }
  if (view < r.view || (view === r.view && r.active))
    return reject(r, from, "view-change", "VIEW_OLD", `view ${view} is older than view ${r.view}`);
  const problem = checkViewChange(r, signed.body);
  if (problem !== undefined) {
    const evidence =
      isCompact(r) || signed.body.report !== undefined ? undefined : ({ type: "forged", signed } as const);
    return reject(r, from, "view-change", "VIEW_CHANGE_INVALID", `of replica ${sender}: ${problem}`, evidence);
  }
  r.viewChanges.set(sender, signed);
  r.attachments.delete(sender);
  onStableProof(r, from, signed.body.stable);
}

/**
 * Returns what is wrong with a VIEW-CHANGE, if anything, and changes nothing. An invalid one is discarded whole and
 * does not affect the others.
 */
export function checkViewChange(r: Replica, body: ViewChange): string | undefined {
  if (body.epoch !== r.config.epoch) return `epoch ${body.epoch}`;
  if (body.view <= firstView(r.config)) return `names view ${body.view}, the first one is ${firstView(r.config)}`;
  if ((body.report !== undefined) !== isCompact(r)) return "does not have the form that this epoch uses";
  const problem = isCompact(r) ? undefined : checkStable(r.config, body.stable);
  if (problem !== undefined) return problem;
  const { done, claims } = reportOf(body);
  if (done > DONE_MAX) return `claims to have executed seq ${done}`;
  let previous = done;
  for (const { seq, view } of claims) {
    if (seq <= previous) return `prepared certificates are not ascending above seq ${done}`;
    if (seq > done + r.config.parameters.logWindow)
      return `prepared certificate for seq ${seq} is beyond the window of seq ${done}`;
    if (view >= body.view) return `prepared certificate of view ${view} in a change to view ${body.view}`;
    previous = seq;
  }
  for (const certificate of body.prepared) {
    const inner = checkPrepared(r.config, certificate);
    if (inner !== undefined) return inner;
  }
  return undefined;
}

/**
 * Follows f + 1 other replicas to a later view. VIEW-CHANGEs that arrive during a silence are kept, and take effect
 * when it ends.
 */
export function joinHigher(r: Replica): void {
  const others = [...r.viewChanges].filter(([sender]) => sender !== r.self).map(([, vc]) => vc.body.view);
  const target = viewToJoin(r, r.config, others);
  if (target === undefined || (target === r.view + 1 && skipsLaggingSuccessor(r))) return;
  leaveView(r, target, "PEERS_AHEAD", `${r.config.quorums.weak} other replicas moved to view ${target} or later`);
}

/** Handles this replica's own VIEW-CHANGE once it is signed. */
export function onOwnViewChange(r: Replica, signed: Signed<ViewChange>): void {
  assert(signed.body.sender === r.self, "own view-change names another sender");
  if (signed.body.view < r.view || r.active) return; // The replica has moved on in the meantime.
  onViewChange(r, r.self, signed);
  const message = withCertificates(r, signed);
  if ("certificates" in message && !isPrimary(r)) emit(r, { type: "send", to: primary(r), message });
  handOverQueue(r);
}

/**
 * Passes a rotation on if the successor's own VIEW-CHANGE shows that it must first execute further slots. A slower machine
 * falls behind in a busy term, which is no failure. This happens once in a row at most, so the timeouts still grow.
 */
function skipsLaggingSuccessor(r: Replica): boolean {
  const done = r.viewChanges.get(primary(r))?.body.report?.done ?? Infinity;
  if (r.active || r.rotation?.view !== r.view || r.rotation.hasSkipped || done >= r.handed) return false;
  leaveView(
    r,
    toView(r.view + 1),
    "ROTATION",
    `replica ${primary(r)} is still executing earlier slots, and cannot lead`,
  );
  r.rotation = { ...r.rotation, hasSkipped: true };
  return true;
}

/** Tries the next view, with doubled timeouts, because the NEW-VIEW did not arrive in time. */
export function onNewViewTimeout(r: Replica): void {
  if (skipsLaggingSuccessor(r)) return;
  lengthen(r, r.config);
  leaveView(r, toView(r.view + 1), "NEW_VIEW_LATE", `the new-view for view ${r.view} did not arrive in time`);
}
