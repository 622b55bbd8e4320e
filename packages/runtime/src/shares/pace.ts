/**
 * Decides when the engine may get more heavy work. Two limits apply:
 * - The engine holds only a short window of it, because a light request waits for everything that is ordered first.
 * - Under contention, all heavy work together gets half of the clock. The machine rests in the other half.
 */
import type { Digest } from "@narses/core";

/** These four are in request timeouts. The window comes on top of two rounds of the protocol. */
const WINDOW = 0.25;
const OVERDRAFT_MAX = 4;
const IDLE_OVERDRAFT_MAX = 0.25;
/** A bundle that nobody orders leaves the window after this time, so that it cannot keep it closed. */
const LOST = 2;
const ROUND_GAIN = 1 / 8;

interface Open {
  readonly predictedMs: number;
  readonly sinceFreeMs: number;
}

export class Pace {
  readonly #timeoutMs: number;
  /** The heavy bundles that the engine has, oldest first. */
  readonly #open = new Map<Digest, Open>();
  #openMs = 0;
  /** How far heavy work is ahead of half of the clock. */
  #overdraftMs = 0;
  #roundMs = 0;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** The predicted time of the heavy bundles that the engine has. */
  get openMs(): number {
    return this.#openMs;
  }

  /** True if heavy work is further ahead of its half than the window explains, because some has passed as light. */
  get isOverdrawn(): boolean {
    return this.#overdraftMs > 2 * WINDOW * this.#timeoutMs;
  }

  hasRoom(isContended: boolean): boolean {
    return this.#openMs < WINDOW * this.#timeoutMs + 2 * this.#roundMs && (!isContended || this.#overdraftMs <= 0);
  }

  /** Lets time pass. Work that was done without contention is not made up for later. */
  advance(elapsedMs: number, freeMs: number, isContended: boolean): void {
    const overdraftMsMax = this.#openMs + (isContended ? OVERDRAFT_MAX : IDLE_OVERDRAFT_MAX) * this.#timeoutMs;
    this.#overdraftMs = Math.min(overdraftMsMax, Math.max(0, this.#overdraftMs - elapsedMs / 2));
    for (const [digest, { sinceFreeMs }] of this.#open) {
      if (freeMs - sinceFreeMs < LOST * this.#timeoutMs) return;
      this.close(digest);
    }
  }

  open(digest: Digest, predictedMs: number, freeMs: number): void {
    this.#open.set(digest, { predictedMs, sinceFreeMs: freeMs });
    this.#openMs += predictedMs;
    this.#overdraftMs += predictedMs;
  }

  /** Only a leader may call this, because the wait at a backup includes the leader's rests. */
  timeRound(digest: Digest, freeMs: number): void {
    const open = this.#open.get(digest);
    if (open === undefined) return;
    this.#roundMs += ROUND_GAIN * (Math.min(freeMs - open.sinceFreeMs, this.#timeoutMs) - this.#roundMs);
  }

  /** Takes a bundle and its prediction back. `use` then adds the time that it really took. */
  close(digest: Digest): void {
    const open = this.#open.get(digest);
    if (open === undefined) return;
    this.#open.delete(digest);
    this.#openMs = this.#open.size === 0 ? 0 : this.#openMs - open.predictedMs;
    this.#overdraftMs -= open.predictedMs;
  }

  use(ms: number): void {
    this.#overdraftMs += ms;
  }
}
