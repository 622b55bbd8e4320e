/** Notices when a gateway is cut off from its cluster, even if no client asks anything. */
import { unawaited, unawaitedLogger, type Logger } from "@narses/core";
import type { Mirror } from "@narses/mirror";

/** The pause between two linearizable reads with which a gateway checks that it reaches a quorum. */
const PROBE_INTERVAL_MS = 1_000;
/** A gateway whose linearizable read takes this long counts as cut off. A change of primary is faster. */
const PROBE_TIMEOUT_MS = 5_000;

export class QuorumMonitor {
  readonly #mirror: Pick<Mirror, "sync">;
  readonly #logger: Logger;
  readonly #listeners = new Set<() => void>();
  readonly #closed = new AbortController();
  #timer: NodeJS.Timeout | undefined;
  #hasQuorum = true;
  #contactAtMs = performance.now();

  constructor(mirror: Pick<Mirror, "sync">, logger: Logger) {
    this.#mirror = mirror;
    this.#logger = unawaitedLogger(logger);
    this.#probeLater();
  }

  get hasQuorum(): boolean {
    return this.#hasQuorum;
  }

  /** The milliseconds since the mirror was last known to be up to date. */
  get lastContactMs(): number {
    return Math.round(performance.now() - this.#contactAtMs);
  }

  /** Calls the listener whenever a check fails, until `signal` aborts. */
  onLost(listener: () => void, signal: AbortSignal): void {
    if (signal.aborted) return;
    this.#listeners.add(listener);
    signal.addEventListener("abort", () => this.#listeners.delete(listener));
  }

  close(): void {
    this.#closed.abort();
    clearTimeout(this.#timer);
  }

  #probeLater(): void {
    // After a failure the next read starts at once, so that the quorum's return is seen without delay.
    this.#timer = setTimeout(() => void this.#probe(), this.#hasQuorum ? PROBE_INTERVAL_MS : 10);
  }

  async #probe(): Promise<void> {
    const { signal } = this.#closed;
    const askedAtMs = performance.now();
    try {
      await this.#mirror.sync({ timeoutMs: PROBE_TIMEOUT_MS, signal });
      this.#contactAtMs = askedAtMs;
      if (!this.#hasQuorum) this.#logger.info({}, "the gateway reaches a quorum again");
      this.#hasQuorum = true;
    } catch (error) {
      if (signal.aborted) return;
      if (this.#hasQuorum) this.#logger.warn({}, `the gateway has no quorum: ${(error as Error).message}`);
      this.#hasQuorum = false;
      for (const listener of this.#listeners) unawaited(listener());
    }
    if (!signal.aborted) this.#probeLater();
  }
}
