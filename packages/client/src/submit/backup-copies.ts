/**
 * Copies a sample of unanswered bundles to the backups, which can judge the primary only by bundles that they know.
 *
 * The waits are fixed. If they followed the measured latency, a slow primary could stretch them.
 */
import type { Digest } from "@narses/core";
import type { ResolvedOptions } from "../options.ts";
import { seededRandom, sendingMs } from "./backoff.ts";
import type { InFlight } from "./flight.ts";

/** A sampled bundle is copied after this share of `retransmitMs`, which is 30 ms by default. */
const WAIT_SHARE = 0.06;
/** The sample aims at this many copies for each block, from all clients together. */
const COPIES_PER_BLOCK = 4;
/** The primary chooses the size of a block, so a client also copies a bundle once in this many `retransmitMs`. */
const PAUSE_FACTOR_MAX = 2;

/**
 * A client that has to copy bundles copies one at once, every this many `retransmitMs`. That copy is new to the
 * backups, and so proves the connection. Strangers who name the client can then no longer keep its replies away.
 */
const PROOF_FACTOR = 20;

interface Watched {
  readonly flights: ReadonlyMap<Digest, InFlight>;
  /** Sends the bundle to the backups, and returns the bytes sent. */
  readonly copy: (flight: InFlight) => number;
}

export class BackupCopies {
  readonly #options: ResolvedOptions;
  readonly #watched: Watched;
  readonly #random: () => number;
  /** One bundle is watched at a time, until it is settled. */
  #current: { readonly digest: Digest; readonly timer: unknown } | undefined;
  #lastCopy = { atMs: -Infinity, bytes: 0 };
  #bundlesPerBlock = 1;
  #provedAtMs = -Infinity;

  constructor(options: ResolvedOptions, watched: Watched) {
    this.#options = options;
    this.#watched = watched;
    this.#random = seededRandom(options.jitterSeed + 1);
  }

  watch(flight: InFlight): void {
    if (!flight.broadcast && this.#isProofDue(flight)) {
      this.#provedAtMs = this.#options.timers.now();
      this.#copy(flight);
    }
    if (this.#current !== undefined || flight.broadcast) return;
    const { timers, timeouts } = this.#options;
    const isSampled = this.#random() * this.#bundlesPerBlock < COPIES_PER_BLOCK;
    const pauseMs = Math.max(sendingMs(this.#lastCopy.bytes), isSampled ? 0 : PAUSE_FACTOR_MAX * timeouts.retransmitMs);
    const since = (atMs: number): number => Math.max(0, timers.now() - atMs);
    const waitMs = WAIT_SHARE * timeouts.retransmitMs - since(flight.sentAtMs);
    const delayMs = Math.min(timeouts.retransmitMaxMs, Math.max(waitMs, pauseMs - since(this.#lastCopy.atMs)));
    const timer = timers.set(Math.max(1, Math.round(delayMs)), () => {
      if (!flight.broadcast) this.#copy(flight);
    });
    this.#current = { digest: flight.bundle.digest, timer };
  }

  answered(bundlesInBlock: number): void {
    this.#bundlesPerBlock = bundlesInBlock;
  }

  /** Moves on to the oldest bundle that the backups lack, so that the primary cannot serve only the watched ones. */
  settled(digest: Digest): void {
    if (this.#current?.digest !== digest) return;
    this.stop();
    for (const flight of this.#watched.flights.values()) this.watch(flight);
  }

  stop(): void {
    if (this.#current !== undefined) this.#options.timers.clear(this.#current.timer);
    this.#current = undefined;
  }

  #isProofDue({ sentAtMs }: InFlight): boolean {
    const { timers, timeouts } = this.#options;
    const { atMs, bytes } = this.#lastCopy;
    if (atMs - this.#provedAtMs >= PROOF_FACTOR * timeouts.retransmitMs) {
      const nowMs = timers.now();
      return nowMs - sentAtMs <= 1 && nowMs - atMs >= sendingMs(bytes);
    }
    return false;
  }

  #copy(flight: InFlight): void {
    this.#lastCopy = { atMs: this.#options.timers.now(), bytes: this.#watched.copy(flight) };
  }
}
