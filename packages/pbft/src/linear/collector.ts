/**
 * Implements linear mode, in which the primary collects the votes.
 *
 * Each replica sends its votes only to the primary (see `receiversOfVotes`), which relays the prepared certificate and
 * the commit certificate to everybody. Only the route changes: the same signed votes prepare and decide a slot.
 *
 * A primary may hold certificates back. The slot then still completes, because peers answer each STATUS with their own
 * votes.
 *
 * The slots that a NEW-VIEW carries over are the exception: their votes go to everybody. One frame holds the votes for
 * many of them, and a certificate for each slot would repeat those frames each time.
 */
import type { CommitCertificate, PreparedCertificate, Signed, Vote, Votes } from "@narses/core";
import type { Slot } from "../state/types.ts";
import { emit, isPrimary, n, type Replica } from "../state/state.ts";

export const isLinear = (r: Replica): boolean => r.config.parameters.linear === true;

const isCollected = (r: Replica, { seq }: Slot): boolean => isLinear(r) && n(r) > 1 && seq > r.newViewMaxSeq;

const goesToAll = (r: Replica, { view, seq }: Vote): boolean => view === r.view && seq <= r.newViewMaxSeq;

/** Call this with each of this replica's own vote frames, which the runtime has sent only to the primary. */
export function spreadVotes(r: Replica, signed: Signed<Votes>): void {
  if (isLinear(r) && signed.body.votes.filter((vote) => goesToAll(r, vote)).length > 0)
    emit(r, { type: "send", to: "all", message: { type: "votes", signed } });
}

export function afterPrepared(r: Replica, slot: Slot, certificate: PreparedCertificate): void {
  if (!isCollected(r, slot)) return;
  if (isPrimary(r)) emit(r, { type: "send", to: "all", message: { type: "prepared", certificate } });
}

/**
 * Call this when a slot has been decided. The primary relays the certificate even if a backup relayed it first, because
 * the other backups still expect it.
 */
export function afterDecided(r: Replica, slot: Slot, certificate: CommitCertificate): void {
  if (!isCollected(r, slot) || certificate.view !== r.view || slot.proposal?.view !== r.view) return;
  if (isPrimary(r)) emit(r, { type: "send", to: "all", message: { type: "committed", certificate } });
}
