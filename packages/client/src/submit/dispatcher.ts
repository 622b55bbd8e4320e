/**
 * Sends each bundle to the presumed primary, and retransmits it to all replicas until enough of them support an answer.
 *
 * The dispatcher retransmits the same bytes until the bundle is settled or the client is closed, even if every caller
 * has given up. The bundle's request ids must be used, or they would leave a gap in the replicas' session window.
 */
import {
  traitsOf,
  verdict,
  type Bundle,
  type BundleReceipt,
  type Digest,
  type Rejection,
  type ReplicaId,
  type Reply,
  type SeqNum,
} from "@narses/core";
import { LatencyEstimate, retransmitDelayMs, seededRandom, sendingMs } from "./backoff.ts";
import { fitsOneBundle } from "./bundle-size.ts";
import { OversizedBundles, oversizedError } from "./oversized.ts";
import { recordCertifiedBlock, type BlockRegistry } from "./block-registry.ts";
import { setBounded } from "../support/bounded.ts";
import {
  behindRefused,
  EVICTED,
  finalRefusal,
  leavesIdsUnused,
  OUT_OF_ORDER,
  refusedForGood,
  waitsFor,
  WORK_DEFERRED,
  type InFlight,
} from "./flight.ts";
import { beginSpan } from "./flight-span.ts";
import type { Links } from "../connection/links.ts";
import type { ResolvedOptions } from "../options.ts";
import type { Submission } from "./unit.ts";
import { refusalOfBundle, checkReply, type CheckedReply } from "./reply.ts";
import { settleWithResult } from "./result.ts";
import { createTally, findQuorum, supersedes, type Counting, type Quorum } from "./tally.ts";
import { clip } from "../support/text.ts";
import type { Heard, HeardOutcomes } from "./heard-outcomes.ts";
import type { PresumedPrimary } from "./presumed-primary.ts";
import type { Subscriptions } from "./subscriptions.ts";
import { receiptsOf } from "../verify/excerpts.ts";
import { BackupCopies } from "./backup-copies.ts";

/**
 * The maximum number of settled bundles that the client remembers, to distinguish late replies from unsolicited ones.
 */
export const COMPLETED_BUNDLES_MAX = 1_024;

/** What the dispatchers of one client share. */
export interface DispatcherParts extends Counting {
  readonly links: Links;
  readonly options: ResolvedOptions;
  readonly primary: PresumedPrimary;
  readonly outcomes: HeardOutcomes;
  readonly blocks: BlockRegistry;
}

export interface DispatcherOptions extends DispatcherParts {
  /** Present if the bundles belong to other clients, whose connection the replicas do not know. */
  readonly subscriptions?: Pick<Subscriptions, "has">;
  /** Called with what the receipts of a bundle share, before its operations are settled. */
  readonly onProven?: (bundle: Bundle, proof: Omit<BundleReceipt, "operation">) => void;
  /** Called when a bundle is settled. `evicted` is true if the cluster has evicted its session. */
  readonly onCompleted: (bundle: Bundle, evicted: boolean) => void;
  /** Takes over the operations that a block has deferred. Without it, they fail with NOT_EXECUTED. */
  readonly onDeferred?: (bundle: Bundle, submissions: readonly Submission[]) => void;
}

/** Builds what the receipts of a bundle share, from the replies that agree on its results. */
function proofOf({ accepted, outcomes }: Quorum, bundle: Bundle): Omit<BundleReceipt, "operation"> {
  const { header, leafIndex, leafCount, path, results } = accepted.reply;
  return { version: 1, header, outcomes, leafIndex, leafCount, path, bundle: bundle.bytes, results };
}

export class Dispatcher {
  readonly #parts: DispatcherOptions;
  readonly #membership: Counting["membership"];
  readonly #links: Links;
  readonly #options: ResolvedOptions;
  readonly #random: () => number;
  readonly #inFlight = new Map<Digest, InFlight>();
  readonly #completed = new Map<Digest, true>();
  readonly #oversized = new OversizedBundles();
  readonly #latency = new LatencyEstimate();
  readonly #backupCopies: BackupCopies;
  /** The replica that was sent the bundles which have not gone to everybody. */
  #addressee: ReplicaId | undefined;
  #retransmissions = 0;
  #clockLagMs = 0;

  constructor(parts: DispatcherOptions) {
    this.#parts = parts;
    this.#membership = parts.membership;
    this.#links = parts.links;
    this.#options = parts.options;
    this.#random = seededRandom(parts.options.jitterSeed);
    this.#backupCopies = new BackupCopies(parts.options, {
      flights: this.#inFlight,
      copy: (flight) => this.#copyToBackups(flight),
    });
  }

  /** The bundles in flight, in the order in which they were sent. */
  get flights(): readonly InFlight[] {
    return [...this.#inFlight.values()];
  }

  get size(): number {
    return this.#inFlight.size;
  }

  /** The time within which most answers have lately arrived. */
  get answerMs(): number {
    return this.#latency.delayMs(0);
  }

  /** How far the client's clock was behind the time of the last block that answered. */
  get clockLagMs(): number {
    return this.#clockLagMs;
  }

  get retransmissions(): number {
    return this.#retransmissions;
  }

  /** True while the oldest bundle in flight is a priority request. */
  get awaitsPriority(): boolean {
    return this.#inFlight.values().next().value?.bundle.claimsTurn === true;
  }

  flightOf(bundleDigest: Digest): InFlight | undefined {
    return this.#inFlight.get(bundleDigest);
  }

  hasSettled(bundleDigest: Digest): boolean {
    return this.#completed.has(bundleDigest);
  }

  /** Sends a bundle. Submission i receives the result of operation i. */
  send(bundle: Bundle, submissions: readonly Submission[]): void {
    const flight: InFlight = {
      bundle,
      frame: this.#membership.codec.encodeClient({ type: "request", bundle }),
      submissions,
      tally: createTally(),
      refusals: new Map(),
      sentAtMs: this.#options.timers.now(),
      view: this.#parts.primary.view,
      span: beginSpan(this.#options.tracer, bundle, submissions),
      broadcast: false,
      attempt: 0,
      timer: undefined,
      heldBack: false,
      retransmittedEarly: false,
    };
    const primary = this.followPrimary();
    this.#inFlight.set(bundle.digest, flight);
    // A proposal names a large bundle only by its digest, so every replica needs its own copy.
    const large = bundle.bytes.length > this.#membership.cluster.parameters.largeBundleBytes;
    // A priority request must enter the line of every replica now, because the backups time it only at the front.
    const isForAll = large || bundle.claimsTurn === true || !this.#parts.primary.isTrusted;
    if (isForAll || !this.#links.send(primary, flight.frame)) this.#broadcast(flight);
    else this.#copyToUnsubscribed(flight);
    this.#arm(flight);
    if (!traitsOf(this.#membership.cluster).leaderAnswers) this.#backupCopies.watch(flight);
  }

  /** Returns the presumed primary. If it has changed, it is sent the bundles that only its predecessor has. */
  followPrimary(): ReplicaId {
    const primary = this.#parts.primary.replica;
    if (primary === this.#addressee) return primary;
    this.#addressee = primary;
    for (const { broadcast, frame } of this.#inFlight.values()) if (!broadcast) this.#links.send(primary, frame);
    return primary;
  }

  /** Returns the bytes that were sent. */
  #copyToBackups(flight: InFlight): number {
    const backups = this.#links.connected.filter((replica) => replica !== this.#addressee);
    flight.broadcast = true;
    for (const replica of backups) this.#links.send(replica, flight.frame);
    return backups.length * flight.frame.length;
  }

  #copyToUnsubscribed(flight: InFlight): void {
    const { subscriptions } = this.#parts;
    if (subscriptions === undefined) return;
    const backups = this.#links.connected.filter((replica) => replica !== this.#addressee);
    const unsubscribed = backups.filter((replica) => !subscriptions.has(replica));
    for (const replica of unsubscribed) this.#links.send(replica, flight.frame);
    flight.broadcast = unsubscribed.length === backups.length;
  }

  /**
   * Counts a reply to a bundle in flight. Returns the reason if the reply is rejected.
   * @throws InvariantViolation if certified answers contradict each other.
   */
  onReply(from: ReplicaId, reply: Reply, heard: Heard): Rejection | undefined {
    const flight = this.#inFlight.get(reply.bundleDigest);
    if (flight === undefined || flight.tally.excluded.has(from)) return undefined;
    const { tally, bundle } = flight;
    const checked = checkReply(reply, { bundle, membership: this.#membership }, tally.votes.values());
    if (!checked.ok) {
      if (verdict(checked.rejection) === "misbehaviour") tally.excluded.add(from);
      return checked.rejection;
    }
    if (!supersedes(checked.value, tally.votes.get(from))) return undefined;
    const vote = { ...checked.value, heard };
    tally.votes.set(from, vote);
    if (this.#count(flight, vote)) return undefined;
    heard.proven.add(bundle.digest);
    // The outcomes of the backups cannot support this answer, and they do not know who waits for their replies.
    const { subscriptions } = this.#parts;
    if (subscriptions === undefined || flight.broadcast) return undefined;
    if (!vote.isExecution || (heard.attestedLeaves === undefined && subscriptions.has(from))) {
      tally.votes.clear();
      this.#broadcast(flight);
    }
    return undefined;
  }

  /**
   * Counts the votes for a bundle again, because a further replica has reported its block.
   * @throws InvariantViolation if certified answers contradict each other.
   */
  countAgain(bundleDigest: Digest): void {
    const flight = this.#inFlight.get(bundleDigest);
    if (flight === undefined) return;
    for (const vote of flight.tally.votes.values()) if (this.#count(flight, vote)) return;
  }

  /** Counts a replica's report that its state includes the bundle. After a state transfer it has no block to show. */
  onExecuted(from: ReplicaId, bundleDigest: Digest, seq: SeqNum, leafIndex: number): void {
    this.#inFlight.get(bundleDigest)?.tally.executed.set(from, { seq, leafIndex });
    this.countAgain(bundleDigest);
  }

  onRefused(from: ReplicaId, bundleDigest: Digest, code: string, detail: string): void {
    const flight = this.#inFlight.get(bundleDigest);
    if (flight === undefined) return;
    flight.refusals.set(from, { code: clip(code), detail: clip(detail) });
    const final = finalRefusal(flight, this.#membership);
    if (final === undefined) {
      // A refusal counts only once f + 1 replicas have given it.
      if (this.#parts.subscriptions !== undefined && !flight.broadcast) this.#copyToBackups(flight);
      return;
    }
    const reason = refusedForGood(flight, final);
    for (const submission of flight.submissions) submission.reject(reason);
    flight.span?.end({ error: final });
    this.#complete(flight, final);
  }

  /** Sends a replica the bundles that it missed, or refused before this client had proved its key. */
  onConnected(replica: ReplicaId): void {
    for (const flight of this.#inFlight.values()) {
      if (flight.broadcast || flight.refusals.has(replica)) this.#links.send(replica, flight.frame);
    }
  }

  /** Restarts every tally in the new epoch, because replies from different epochs must not be counted together. */
  onEpoch(): void {
    const { cluster, start } = this.#membership;
    for (const flight of this.flights) {
      flight.tally = createTally();
      flight.refusals.clear();
      flight.isNewlyValid = undefined;
      if (fitsOneBundle(flight.bundle.operations, cluster.parameters)) {
        this.#retransmit(flight);
        continue;
      }
      const reason = oversizedError(flight, cluster.parameters);
      for (const submission of flight.submissions) submission.reject(reason);
      this.#stopSending(flight);
      this.#oversized.add(flight, start.seq);
    }
    this.#releaseOversized();
  }

  /**
   * If the primary disconnects, its bundles may be lost. The client sends them to all other replicas at once, so that
   * they relay the bundles and start their timers.
   */
  onDisconnected(replica: ReplicaId): void {
    if (replica !== this.#parts.primary.replica && replica !== this.#addressee) return;
    const { leaderAnswers } = traitsOf(this.#membership.cluster);
    for (const flight of this.#inFlight.values()) if (leaderAnswers || !flight.broadcast) this.#retransmit(flight);
  }

  /** Stops retransmitting a bundle, whatever its outcome. */
  abandon(bundleDigest: Digest): void {
    const flight = this.#inFlight.get(bundleDigest);
    if (flight !== undefined) this.#forget(flight, false);
  }

  close(reason: Error): void {
    for (const flight of this.#inFlight.values()) {
      this.#options.timers.clear(flight.timer);
      flight.span?.end({ error: "CLOSED" });
      for (const submission of flight.submissions) submission.reject(reason);
    }
    this.#inFlight.clear();
    this.#backupCopies.stop();
  }

  /** Returns whether the vote has enough supporters, and so was accepted. */
  #count(flight: InFlight, vote: CheckedReply): boolean {
    const quorum = findQuorum(flight.tally, vote, this.#parts);
    if (quorum !== undefined) this.#accept(flight, quorum);
    return quorum !== undefined;
  }

  #broadcast(flight: InFlight): void {
    flight.broadcast = true;
    this.#links.sendToAll(flight.frame);
  }

  #retransmit(flight: InFlight): void {
    this.#retransmissions++;
    this.#broadcast(flight);
    this.#arm(flight);
  }

  #arm(flight: InFlight): void {
    const { timers, timeouts } = this.#options;
    if (flight.timer !== undefined) timers.clear(flight.timer);
    const delayMs = retransmitDelayMs(
      flight.attempt,
      { firstMs: this.#latency.delayMs(timeouts.retransmitMs), maxMs: timeouts.retransmitMaxMs },
      this.#random,
    );
    flight.timer = timers.set(delayMs + sendingMs(flight.frame.length), () => {
      flight.attempt++;
      this.#retransmit(flight);
    });
  }

  #accept(flight: InFlight, quorum: Quorum): void {
    const { reply } = quorum.accepted;
    const { header, leafCount, results } = reply;
    const block = reply.outcome.body.block;
    const { blocks, outcomes, primary, onDeferred, onProven } = this.#parts;
    recordCertifiedBlock(blocks, header, block);
    const certifiedAtMs = outcomes.allOf(block)[this.#membership.replyQuorum - 1]?.atMs;
    if (certifiedAtMs !== undefined) primary.judge(flight, certifiedAtMs);
    if (flight.bundle.claimsTurn !== true) this.#latency.answered(this.#options.timers.now() - flight.sentAtMs);
    this.#backupCopies.answered(leafCount);
    this.#clockLagMs = Math.max(0, header.timestampMs - this.#options.timers.now());
    const refusal = refusalOfBundle(results[0]);
    if (refusal === OUT_OF_ORDER) {
      const lost = this.#oversized.lostBefore(flight, header.seq);
      return lost === undefined ? this.#holdBack(flight) : this.#rejectFollowers(lost, "REQUEST_TOO_LARGE");
    }
    flight.span?.end({
      attributes: { "narses.slot": header.seq, "narses.view": reply.view, "narses.retransmissions": flight.attempt },
      ...(refusal !== undefined && { error: refusal }),
    });
    this.#complete(flight, refusal);
    // Deferred operations are always the last ones of their bundle.
    let answered = results.length;
    if (onDeferred !== undefined) {
      while (refusalOfBundle(results[answered - 1]) === WORK_DEFERRED) answered--;
      if (answered < results.length) onDeferred(flight.bundle, flight.submissions.slice(answered));
    }
    const proof = proofOf(quorum, flight.bundle);
    onProven?.(flight.bundle, proof);
    const receiptOf = receiptsOf(proof, quorum.accepted.tree);
    for (const [operation, submission] of flight.submissions.slice(0, answered).entries()) {
      const bytes = results[operation];
      if (bytes === undefined) return; // Unreachable, because `checkReply` requires one result per operation.
      const receipt = receiptOf(operation);
      settleWithResult(submission, bytes, { seq: header.seq, block, receipt }, flight.bundle.session);
    }
  }

  /**
   * Handles a FIFO bundle that was ordered before its predecessor. The bundle is sent again once the predecessor is
   * answered, which may already be the case. Its replies so far are discarded, so that later ones count instead.
   */
  #holdBack(flight: InFlight): void {
    flight.heldBack = true;
    flight.tally.votes.clear();
    const before = this.flights.some(
      ({ bundle }) => bundle.session === flight.bundle.session && bundle.ridFirst < flight.bundle.ridFirst,
    );
    if (!before) this.#retransmitOnce(flight);
  }

  /**
   * Retransmits a held-back bundle immediately, but only once. The predecessor may have failed, and then only a later
   * acknowledgement lets this bundle execute.
   */
  #retransmitOnce(flight: InFlight): void {
    flight.heldBack = false;
    if (flight.retransmittedEarly) return;
    flight.retransmittedEarly = true;
    this.#retransmit(flight);
  }

  /**
   * Settles a bundle. `code` is the refusal code, if it was refused. If the refusal leaves its request ids unused, the
   * FIFO bundles that follow it can never execute, so they are rejected too. Otherwise the first bundle that was held
   * back is sent again.
   */
  #complete(flight: InFlight, code: string | undefined): void {
    this.#forget(flight, code === EVICTED);
    if (code !== undefined && leavesIdsUnused(code)) this.#rejectFollowers(flight, code);
    for (const next of this.#inFlight.values()) if (next.heldBack) return this.#retransmitOnce(next);
  }

  /** Rejects the FIFO bundles that wait for `flight`, which will never execute. */
  #rejectFollowers(flight: InFlight, code: string): void {
    for (const later of this.flights.filter((other) => waitsFor(other, flight))) {
      const reason = behindRefused(later, flight, code);
      for (const submission of later.submissions) submission.reject(reason);
      this.#forget(later, false);
    }
  }

  #forget(flight: InFlight, evicted: boolean): void {
    this.#stopSending(flight);
    this.#parts.onCompleted(flight.bundle, evicted);
    this.#releaseOversized();
  }

  #releaseOversized(): void {
    for (const { bundle } of this.#oversized.release(this.#inFlight)) this.#parts.onCompleted(bundle, false);
  }

  #stopSending({ bundle, timer, span }: InFlight): void {
    span?.end({ error: "no answer" });
    this.#options.timers.clear(timer);
    this.#inFlight.delete(bundle.digest);
    this.#backupCopies.settled(bundle.digest);
    setBounded(this.#completed, bundle.digest, true, COMPLETED_BUNDLES_MAX);
  }
}
