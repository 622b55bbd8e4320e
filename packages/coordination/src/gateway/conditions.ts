/** Lets calls wait until the mirror's state meets a condition, such as a lock being free. */
import { atOnce, NarsesError, type QueryContext } from "@narses/core";
import type { Mirror } from "@narses/mirror";

/** The most calls that may wait for a condition. A further one fails with OVERLOADED. */
const CONDITIONS_MAX = 65_536;

export interface WaitOptions {
  readonly signal?: AbortSignal;
  readonly timeoutMs?: number;
}

interface Waiter {
  readonly isMet: (context: QueryContext) => boolean;
  readonly settle: (error?: unknown) => void;
}

type Source = Pick<Mirror, "read" | "onBlock" | "onReset">;

export class Conditions {
  readonly #mirror: Source;
  readonly #waiters = new Set<Waiter>();
  readonly #removals: readonly (() => void)[];

  constructor(mirror: Source) {
    this.#mirror = mirror;
    const checkAll = (): void => {
      for (const waiter of this.#waiters) this.#check(waiter);
    };
    this.#removals = [mirror.onBlock(checkAll), mirror.onReset(checkAll)];
  }

  /**
   * Resolves once `isMet` returns true. It is called now and after every block, so it must be cheap.
   * @throws NarsesError TIMEOUT, OVERLOADED or CLOSED, the signal's reason, and whatever `isMet` throws.
   */
  until(isMet: Waiter["isMet"], { signal, timeoutMs }: WaitOptions): Promise<void> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      if (this.#waiters.size >= CONDITIONS_MAX)
        throw new NarsesError("OVERLOADED", `${CONDITIONS_MAX} calls are waiting in the gateway; try again later`);
      const onTimeout = (): void => settle(new NarsesError("TIMEOUT", `the call has waited for ${timeoutMs} ms`));
      const timer = timeoutMs === undefined ? undefined : setTimeout(onTimeout, timeoutMs);
      const onAbort = (): void => settle(signal?.reason);
      const settle = (error?: unknown): void => {
        clearTimeout(timer);
        signal?.removeEventListener("abort", onAbort);
        this.#waiters.delete(waiter);
        if (error === undefined) resolve();
        else reject(error);
      };
      const waiter: Waiter = { isMet, settle };
      signal?.addEventListener("abort", onAbort);
      this.#waiters.add(waiter);
      this.#check(waiter);
    });
  }

  close(): void {
    for (const remove of this.#removals) remove();
    for (const { settle } of this.#waiters) settle(new NarsesError("CLOSED", "the gateway is stopping"));
  }

  #check({ isMet, settle }: Waiter): void {
    try {
      if (atOnce(this.#mirror.read(isMet), "a condition must be synchronous")) settle();
    } catch (error) {
      // While the mirror installs a snapshot, the waiter stays. The reset checks it again.
      if (!(error instanceof NarsesError && error.code === "UNAVAILABLE")) settle(error);
    }
  }
}
