/**
 * Guesses the current primary, and decides whether the client relies on it for results. Both only choose where a bundle
 * goes first, and safety never depends on them.
 */
import { primaryOf, view, type ReplicaId, type View } from "@narses/core";
import type { Membership } from "../cluster/membership.ts";
import type { ResolvedOptions } from "../options.ts";
import type { InFlight } from "./flight.ts";

/** Results that follow their block by less than this share of `retransmitMs` are never late. That is 15 ms by default. */
const LATE_SHARE = 0.03;
/**
 * Late results end the trust for this many times their delay, so a primary can waste only a fiftieth of the time. If
 * they have cost a retransmission, they end it for the view.
 */
const DISTRUST_FACTOR = 50;

export class PresumedPrimary {
  readonly #membership: Membership;
  readonly #options: Pick<ResolvedOptions, "timers" | "timeouts">;
  /** The highest view that each replica has reported. */
  readonly #reported: number[] = [];
  #distrust: { readonly view: View; readonly untilMs: number } | undefined;

  constructor(membership: Membership, options: Pick<ResolvedOptions, "timers" | "timeouts">) {
    this.#membership = membership;
    this.#options = options;
  }

  /** The (f + 1)-th highest reported view. A correct replica has reached it, so Byzantine replicas cannot inflate it. */
  get view(): View {
    const sorted = this.#membership.replicas.map((replica) => this.#reported[replica] ?? 0).sort((a, b) => b - a);
    return view(sorted[this.#membership.quorums.weak - 1] ?? 0);
  }

  get replica(): ReplicaId {
    return primaryOf(this.view, this.#membership.quorums.n);
  }

  /** False if the primary has lately held back results. Bundles then go to all replicas, so that all send results. */
  get isTrusted(): boolean {
    const distrust = this.#distrust;
    return distrust === undefined || distrust.view !== this.view || this.#options.timers.now() >= distrust.untilMs;
  }

  /** Returns whether the replica has reported no such high view before. */
  report(from: ReplicaId, reported: View): boolean {
    if (reported <= (this.#reported[from] ?? 0)) return false;
    this.#reported[from] = reported;
    return true;
  }

  /**
   * Call this when a bundle is answered. No backup notices a primary that orders promptly and holds back the results.
   * The client does, because they then take longer to follow the block than the block took to be decided.
   */
  judge(
    { view: sentIn, sentAtMs, attempt }: Pick<InFlight, "view" | "sentAtMs" | "attempt">,
    certifiedAtMs: number,
  ): void {
    const { timers, timeouts } = this.#options;
    const nowMs = timers.now();
    const delayMs = nowMs - certifiedAtMs;
    if (delayMs <= Math.max(certifiedAtMs - sentAtMs, LATE_SHARE * timeouts.retransmitMs)) return;
    if (sentIn !== this.view) return;
    const untilMs = attempt > 0 ? Infinity : nowMs + DISTRUST_FACTOR * delayMs;
    const before = this.#distrust?.view === sentIn ? this.#distrust.untilMs : 0;
    this.#distrust = { view: sentIn, untilMs: Math.max(before, untilMs) };
  }
}
