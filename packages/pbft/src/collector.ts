/**
 * Implements linear mode, in which the primary collects the votes.
 *
 * Each replica sends its votes only to the primary (see `receiversOfVotes`), which relays the prepared certificate and
 * the commit certificate to everybody. Only the route changes: the same signed votes prepare and decide a slot.
 *
 * A primary may hold certificates back. The slot then still completes, because peers answer each STATUS with their own
 * votes. A backup that completes a phase in this way is owed the certificate. If too many never come, it suspects the
 * primary.
 *
 * The slots that a NEW-VIEW carries over are the exception: their votes go to everybody. One frame holds the votes for
 * many of them, and a certificate for each slot would repeat those frames each time.
 *
 * While slots are slow, the backups also vote directly on a few of them. That shows how fast the cluster is without
 * its primary (see turnaround.ts).
 */
import type { CommitCertificate, PreparedCertificate, SeqNum, Signed, Vote, Votes } from "@narses/core";
import { isLoaded } from "./load.ts";
import type { Slot, Suspicion } from "./records.ts";
import { emit, isPrimary, n, primary, type Replica } from "./state.ts";
import { scaled } from "./synchroniser.ts";

/** A backup judges the primary by this many of the latest certificates that were due. */
const CERTIFICATES_JUDGED = 16;
/** A backup suspects the primary if this many of them never came. A broken connection may lose a few. */
const CERTIFICATES_MISSING = 4;
/** The missing certificates are forgiven after this many request timeouts without another one. */
const FORGIVE_TIMEOUTS = 4;
/** The direct slots become rarer while slots stay slow, down to one in this many. */
const DIRECT_INTERVAL_MAX = 256;

type Phase = Vote["phase"];

export const isLinear = (r: Replica): boolean => r.config.parameters.linear === true;

const isCollected = (r: Replica, { seq }: Slot): boolean => isLinear(r) && n(r) > 1 && seq > r.newViewMaxSeq;

/** The intervals are powers of two, so backups whose counts differ still choose some of the same slots. */
function choosesDirect(r: Replica, seq: SeqNum): boolean {
  const { slowSlots, needsDirect } = r.watch.turnaround;
  let interval = 2;
  while (2 * interval <= Math.min(slowSlots, DIRECT_INTERVAL_MAX)) interval *= 2;
  return needsDirect && seq % interval === 0 && !isPrimary(r) && r.config.parameters.proposalDelayTicksMax > 0;
}

function goesToAll(r: Replica, { view, seq }: Vote): boolean {
  if (view !== r.view) return false;
  if (seq <= r.newViewMaxSeq) return true;
  const proposal = r.slots.get(seq)?.proposal;
  if (proposal !== undefined) proposal.isDirect ??= choosesDirect(r, seq);
  return proposal?.isDirect === true;
}

/** Call this with each of this replica's own vote frames, which the runtime has sent only to the primary. */
export function spreadVotes(r: Replica, signed: Signed<Votes>): void {
  if (isLinear(r) && signed.body.votes.filter((vote) => goesToAll(r, vote)).length > 0)
    emit(r, { type: "send", to: "all", message: { type: "votes", signed } });
}

const nameOf = (phase: Phase, seq: SeqNum): string => `${phase} ${seq}`;

/** Returns whether this replica has completed a phase of the current view, and still expects its certificate. */
export const isOwed = (r: Replica, phase: Phase, seq: SeqNum): boolean => r.watch.relays.owed.has(nameOf(phase, seq));

function judge({ watch: { relays } }: Replica, isMissing: boolean): void {
  relays.missing = [...relays.missing, isMissing].slice(-CERTIFICATES_JUDGED);
}

/** Records that a valid certificate of the current view has arrived. */
export function noteRelayed(r: Replica, phase: Phase, seq: SeqNum): void {
  r.watch.relays.owed.delete(nameOf(phase, seq));
  judge(r, false);
}

/** A replica that was far behind may have missed the certificate through its own fault. */
function expectRelay(r: Replica, phase: Phase, { seq, proposal }: Slot): void {
  const { owed } = r.watch.relays;
  if (proposal === undefined || proposal.sinceTick <= r.behindTick || owed.size >= CERTIFICATES_JUDGED) return;
  owed.set(nameOf(phase, seq), r.tick);
}

/** Call this when a slot has become prepared in the current view. */
export function afterPrepared(r: Replica, slot: Slot, certificate: PreparedCertificate): void {
  if (!isCollected(r, slot)) return;
  if (isPrimary(r)) emit(r, { type: "send", to: "all", message: { type: "prepared", certificate } });
  else if (certificate.prepares !== slot.relayed?.prepares) expectRelay(r, "prepare", slot);
}

/**
 * Call this when a slot has been decided. The primary relays the certificate even if a backup relayed it first, because
 * the other backups still expect it.
 */
export function afterDecided(r: Replica, slot: Slot, certificate: CommitCertificate, wasRelayed: boolean): void {
  if (!isCollected(r, slot) || certificate.view !== r.view || slot.proposal?.view !== r.view) return;
  if (isPrimary(r)) emit(r, { type: "send", to: "all", message: { type: "committed", certificate } });
  else if (!wasRelayed) expectRelay(r, "commit", slot);
}

/**
 * Counts the owed certificates whose time is over. The primary may delay them as long as it may delay a proposal. Under
 * load they also queue behind its window of proposals, which takes less than a request timeout.
 */
export function collectorTick(r: Replica): void {
  const { relays, lenience } = r.watch;
  const { proposalDelayTicksMax, requestTimeoutTicks } = r.config.parameters;
  const queueTicks = isLoaded(r) ? requestTimeoutTicks : 0;
  const allowed = scaled(r, queueTicks + (proposalDelayTicksMax || requestTimeoutTicks)) * 2 ** lenience;
  for (const [name, sinceTick] of relays.owed) {
    if (r.tick - sinceTick <= allowed) continue;
    relays.owed.delete(name);
    relays.missedTick = r.tick;
    judge(r, true);
  }
  if (r.tick - relays.missedTick > FORGIVE_TIMEOUTS * scaled(r, requestTimeoutTicks)) relays.missing = [];
}

export function withholding(r: Replica): Suspicion | undefined {
  const { missing } = r.watch.relays;
  const count = missing.filter(Boolean).length;
  if (count < CERTIFICATES_MISSING) return undefined;
  const reason = `primary ${primary(r)} did not relay ${count} of the last ${missing.length} certificates`;
  return { code: "PRIMARY_WITHHOLDING", reason, wasted: false, slow: true };
}
