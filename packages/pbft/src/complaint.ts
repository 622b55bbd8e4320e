/**
 * Lets a replica ask for a view change before it leaves the view.
 *
 * A replica that has sent VIEW-CHANGE never votes in the old view again, because a NEW-VIEW may rest on what it
 * reported. If it left while the others stayed, they would lose its votes until they moved too. So a suspicion first
 * becomes a complaint: a few bits in STATUS that promise nothing and are not evidence. A complaining replica keeps
 * voting. It leaves when f + 1 replicas, itself included, complain or have left, because one of them is correct. A
 * replica leaves without complaining first only on proof against the primary, by the join rule, when a new view does
 * not begin, or for rotation. Concord asks in the same way.
 *
 * A lone complaint takes effect too, but later. A replica may be unable to take part in this view because it cannot
 * reach the primary, has left alone, or has amnesia and may vote only in a later view. After two request timeouts the
 * others complain on its behalf. They all notice at about the same time, so the view change is orderly and nobody waits
 * for a timer. `mayHelp` keeps a Byzantine replica from forcing view changes without end in this way.
 *
 * A primary that is about to stop complains about itself, and the backups join it at once.
 */
import type { ReplicaId, Status, View } from "@narses/core";
import { primaryOf, replicaId, view as toView } from "@narses/core";
import type { Complaint, Peer, Suspicion, ViewRequest } from "./records.ts";
import { n, primary, type Replica, strong, weak } from "./state.ts";
import { onSuspected, suspicion } from "./suspicion.ts";
import { leaveView } from "./view-change.ts";

/** A peer's complaint expires when it has not been repeated for this many status intervals. */
const EXPIRY_INTERVALS = 4;
/** The request timeouts after which the others complain on behalf of a replica that cannot take part in this view. */
const HELP_TIMEOUTS = 2;
/**
 * The request timeouts after which a peer earns one more view change on its behalf. Each replica ends at most f + 3
 * views in a row for one peer, since a peer with amnesia may need f + 2. A Byzantine peer can ask the replicas one
 * after another, and gets this allowance from each.
 */
const HELP_AGAIN_TIMEOUTS = 60;
/** For this many request timeouts, a primary that was replaced as slow is not helped back into office. */
const DEPOSED_TIMEOUTS = 600;

// ── in STATUS ────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Returns the complaint bitmap for the STATUS of an active view. Bit i mod 8 of byte ⌊i/8⌋ is set when this replica
 * asks for another view because of replica i. The bitmap is empty when there is no complaint. A complaint
 * that needs no help sets the bits of all other backups, which earlier releases also count without helping.
 */
export function complaintBits(r: Replica): Uint8Array {
  const about =
    r.silence?.cause === "amnesia" ? r.self : r.silence === undefined ? r.watch.complaint?.about : undefined;
  if (about === undefined) return new Uint8Array(0);
  const bits = new Uint8Array(Math.ceil(n(r) / 8));
  const needsNoHelp = r.silence === undefined && r.watch.complaint?.needsNoHelp === true;
  for (const id of needsNoHelp ? [...r.peers.keys()].filter((peer) => peer !== about) : [about])
    bits[id >> 3] = (bits[id >> 3] ?? 0) | (1 << (id & 7));
  return bits;
}

function kindOf(r: Replica, from: ReplicaId, { view, active, viewChanges }: Status): ViewRequest["kind"] | undefined {
  const names = (id: ReplicaId): boolean => ((viewChanges[id >> 3] ?? 0) & (1 << (id & 7))) !== 0;
  // In an inactive view the bitmap lists the VIEW-CHANGEs held. A peer that has left lists its own, unless it is silent
  // and cannot sign one.
  if (!active) return view <= r.view ? undefined : names(from) ? "left" : "amnesia";
  if (names(from)) return "amnesia";
  if (view !== r.view || viewChanges.every((bits) => bits === 0)) return undefined;
  if (names(primary(r))) return "primary";
  return [r.self, ...r.peers.keys()].filter(names).length > 1 ? "replace" : "other";
}

/** Records whether a peer's STATUS asks for another view, and leaves the view if enough replicas now do. */
export function noteViewRequest(r: Replica, from: ReplicaId, peer: Peer, status: Status): void {
  const kind = kindOf(r, from, status);
  const { viewRequest } = peer;
  if (kind === "amnesia") peer.amnesiaView ??= r.view;
  else if (status.active) peer.amnesiaView = undefined;
  const isSame = viewRequest?.view === r.view && viewRequest.kind === kind && isUnexpired(r, viewRequest);
  const continues = isSame && !lacksOnlyState(r, peer, status);
  peer.viewRequest = kind && {
    view: r.view,
    kind,
    sinceTick: continues ? viewRequest.sinceTick : r.tick,
    receivedTick: r.tick,
  };
  considerLeaving(r);
}

const isUnexpired = (r: Replica, { receivedTick }: ViewRequest): boolean =>
  r.tick - receivedTick <= EXPIRY_INTERVALS * r.config.parameters.statusIntervalTicks;

/**
 * Returns whether a peer with amnesia has had the f + 2 views that it needs, and is still fetching the state. That can
 * take hours, and further view changes would not help. Its request counts again from when it has caught up.
 */
const lacksOnlyState = (r: Replica, { amnesiaView }: Peer, { stableSeq }: Status): boolean =>
  r.view >= (amnesiaView ?? Infinity) + r.config.quorums.f + 2 &&
  stableSeq + r.config.parameters.logWindow < r.stable.seq;

/** Returns the peer's request for another view, if it concerns the current view and has not expired. */
export const viewRequestOf = (r: Replica, { viewRequest }: Peer): ViewRequest | undefined =>
  viewRequest?.view === r.view && isUnexpired(r, viewRequest) ? viewRequest : undefined;

export function isFoundSlow(r: Replica): boolean {
  for (const peer of r.peers.values()) if (viewRequestOf(r, peer)?.kind === "replace") return true;
  return false;
}

/** Returns whether the primary, which may be this replica, asks to be replaced. */
export function hasResigned(r: Replica): boolean {
  const peer = r.peers.get(primary(r));
  if (peer !== undefined) return viewRequestOf(r, peer)?.kind === "replace";
  return r.tick - (r.watch.resignedTick ?? -Infinity) <= r.config.parameters.requestTimeoutTicks;
}

// ── complaining ──────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Updates this replica's complaint on every tick of an active view. Returns whether there is a new complaint, which
 * should be sent at once. A complaint stands for one request timeout after its reason last held, because the complaints
 * of different replicas must overlap in time.
 */
export function complaintTick(r: Replica): boolean {
  const { watch } = r;
  const held = watch.complaint;
  const suspected = resignation(r) ?? suspicion(r);
  if (suspected !== undefined) watch.complaint = { ...suspected, about: primary(r), tick: r.tick };
  else
    watch.complaint =
      complaintForPeer(r) ??
      (held !== undefined && r.tick - held.tick <= r.config.parameters.requestTimeoutTicks ? held : undefined);
  considerLeaving(r);
  return r.active && watch.complaint !== undefined && watch.complaint.about !== held?.about;
}

function resignation(r: Replica): Suspicion | undefined {
  if (!hasResigned(r)) return undefined;
  const reason = `primary ${primary(r)} hands over before it stops`;
  return { code: "ROTATION", reason, wasted: false, slow: false, needsNoHelp: true };
}

/**
 * Returns a complaint on behalf of a peer that cannot take part in this view, provided that a quorum of replicas is
 * able to form a new view.
 */
function complaintForPeer(r: Replica): Complaint | undefined {
  if (
    r.transfer !== undefined ||
    r.peers.size + 1 - [...r.peers.values()].filter((peer) => viewRequestOf(r, peer)?.kind === "amnesia").length <
      strong(r)
  )
    return undefined;
  const dueTick = r.tick - HELP_TIMEOUTS * r.config.parameters.requestTimeoutTicks;
  for (const [id, peer] of r.peers) {
    const viewRequest = viewRequestOf(r, peer);
    if (viewRequest === undefined || viewRequest.kind === "other" || viewRequest.sinceTick > dueTick) continue;
    if (viewRequest.kind === "replace" || (viewRequest.kind === "primary" && wasDeposed(r, peer))) continue;
    if (r.watch.complaint?.about !== id && !mayHelp(r, peer)) continue;
    return {
      code: "PEERS_CANNOT_VOTE",
      reason: `replica ${id} cannot vote in view ${r.view}`,
      wasted: false,
      slow: false,
      about: id,
      tick: r.tick,
    };
  }
  return undefined;
}

const wasDeposed = (r: Replica, { deposedTick }: Peer): boolean =>
  r.tick - deposedTick < DEPOSED_TIMEOUTS * r.config.parameters.requestTimeoutTicks;

/** Uses up one view change of the peer's allowance. Returns false if none is left. */
function mayHelp(r: Replica, peer: Peer): boolean {
  const pace = HELP_AGAIN_TIMEOUTS * r.config.parameters.requestTimeoutTicks;
  if (peer.helpedTick > r.tick + (r.config.quorums.f + 2) * pace) return false;
  peer.helpedTick = Math.max(peer.helpedTick, r.tick) + pace;
  return true;
}

// ── leaving ──────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Returns, in ascending order, the replicas that ask for another view and can sign a VIEW-CHANGE, or have already sent
 * one.
 */
export function complainers(r: Replica): readonly ReplicaId[] {
  const found = r.watch.complaint === undefined ? [] : [r.self];
  for (const [id, peer] of r.peers) {
    const viewRequest = viewRequestOf(r, peer);
    if (
      viewRequest?.kind === "primary" ||
      viewRequest?.kind === "replace" ||
      viewRequest?.kind === "other" ||
      (r.viewChanges.get(id)?.body.view ?? 0) > r.view
    )
      found.push(id);
  }
  return found.sort((a, b) => a - b);
}

export function considerLeaving(r: Replica): void {
  if (!r.active || r.silence !== undefined) return;
  const who = complainers(r);
  if (who.length < weak(r)) return;
  const complaint = resignation(r) ?? r.watch.complaint;
  if (complaint !== undefined) onSuspected(r, complaint);
  const reason = complaint?.reason ?? `replicas ${who.join(", ")} ask to leave view ${r.view}`;
  leaveView(r, nextView(r), complaint?.code ?? "PEERS_COMPLAINED", reason);
}

/**
 * Returns the next view whose primary has not reported amnesia, since such a primary cannot begin a view. A view
 * change on behalf of a peer also skips a primary that was deposed as slow. At most f views are skipped.
 */
function nextView(r: Replica): View {
  const isForPeer =
    r.watch.complaint?.code === "PEERS_CANNOT_VOTE" ||
    [...r.peers.values()].some((peer) => viewRequestOf(r, peer)?.kind === "other");
  for (let next = r.view + 1; next <= r.view + 1 + r.config.quorums.f; next++) {
    const peer = r.peers.get(replicaId(primaryOf(toView(next), n(r))));
    if (isForPeer && peer !== undefined && wasDeposed(r, peer)) continue;
    if (peer === undefined || viewRequestOf(r, peer)?.kind !== "amnesia") return toView(next);
  }
  return toView(r.view + 1);
}
