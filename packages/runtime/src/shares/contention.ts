/**
 * Finds out whether a light payer suffers from much heavier ones. Only then is a rest of the machine worth its price.
 *
 * Every payer has a stock of patience. The time in which its bundle waits behind much heavier work uses the stock up,
 * and all other time refills it. It therefore runs out only for a payer that loses more than half of its time. Payers
 * of like weight never count against each other, so a cluster that is merely busy never rests.
 */
import type { Account } from "./debts.ts";

/** Work is much heavier than a payer's own if it takes this many times as long, rounded down to a power of two. */
const HEAVIER_FACTOR = 8;
/** Level i sums the charges of at least 2^(i + 1) ms. */
const LEVELS = 7;
/** A bundle that is read this soon after heavy work has probably waited in its socket. */
const UNREAD_MS = 10;
/** These three are in request timeouts. A rest must end well before a backup suspects the primary. */
const PATIENCE_MAX = 1.5;
const PATIENCE_MIN = -2;
const LASTS = 0.5;
/** Under contention a payer loses half of its time at most. It must regain its patience only if it loses far less. */
const CONTENDED_LOSS_FACTOR = 3;

/** The sum of heavier work at the moment when a bundle began to wait. */
export interface Mark {
  readonly level: number;
  readonly heavierMs: number;
}

export class Contention {
  readonly #timeoutMs: number;
  #heavierMs: readonly number[] = Array.from({ length: LEVELS }, () => 0);
  /** The sums before the last slot with heavy work, and the end of that slot. */
  #earlierMs: readonly number[] = this.#heavierMs;
  #heavyAtMs = -Infinity;
  #untilFreeMs = -Infinity;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** `freeMs` is a clock that stands still during execution, because no payer can come back in that time. */
  holdsAt(freeMs: number): boolean {
    return freeMs < this.#untilFreeMs;
  }

  /** Call this when a light bundle arrives. `ownMs` is what its payer takes of a block. */
  mark(ownMs: number, nowMs: number): Mark {
    const level = Math.min(LEVELS - 1, Math.max(0, Math.floor(Math.log2(HEAVIER_FACTOR * ownMs)) - 1));
    const sums = nowMs - this.#heavyAtMs < UNREAD_MS ? this.#earlierMs : this.#heavierMs;
    return { level, heavierMs: sums[level] ?? 0 };
  }

  /** Records what the debtors have taken of a slot that has just ended, one charge for each. */
  worked(charges: readonly number[], nowMs: number): void {
    if (!charges.some((ms) => ms >= 2)) return;
    this.#earlierMs = this.#heavierMs;
    this.#heavierMs = this.#heavierMs.map((sumMs, level) =>
      charges.reduce((total, ms) => (ms >= 2 << level ? total + ms : total), sumMs),
    );
    this.#heavyAtMs = nowMs;
  }

  /** Call this when a marked bundle has executed. */
  served(account: Account, { level, heavierMs }: Mark, nowMs: number, freeMs: number): void {
    const elapsedMs = nowMs - account.patientAtMs;
    // Several bundles of one payer lose the same time only once.
    const lostMs = Math.min(elapsedMs, (this.#heavierMs[level] ?? 0) - heavierMs);
    const refilledMs = Math.min(account.patienceMs + elapsedMs - lostMs, PATIENCE_MAX * this.#timeoutMs);
    const usedMs = this.holdsAt(freeMs) ? CONTENDED_LOSS_FACTOR * lostMs : lostMs;
    account.patienceMs = Math.max(refilledMs - usedMs, PATIENCE_MIN * this.#timeoutMs);
    account.patientAtMs = nowMs;
    if (account.patienceMs < 0) this.#untilFreeMs = freeMs + LASTS * this.#timeoutMs;
  }
}
