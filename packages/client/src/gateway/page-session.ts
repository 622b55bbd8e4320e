/** Bundles a page's operations as a direct client does. One bundle is under way at a time, so they execute in order. */
import { behavioursOf, NarsesError, seqNum, sessionNumber, type Operation } from "@narses/core";
import { liveMembership } from "../epochs/live.ts";
import { Bundler, type CourierEvents } from "../sessions/bundler.ts";
import { randomPart } from "../sessions/session-choice.ts";
import { BUNDLE_OVERHEAD_BYTES, splitIntoUnits } from "../submit/bundle-size.ts";
import type { SubmitOptions } from "../submit/submit-options.ts";
import type { Submitted } from "../submit/unit.ts";
import { bundleBytesFor, type AnySigningKey } from "../support/signing.ts";
import { systemTimers } from "../support/timers.ts";
import { isTransient } from "./attempt.ts";
import { SOCKET_BUNDLE_BYTES_MAX } from "./bundle-message.ts";
import { PageCourier, pause, type PageCourierParts } from "./page-courier.ts";
import { request } from "./requests.ts";

/** A client of a gateway waits this long for a receipt, unless the call has a `timeoutMs`. It then fails with TIMEOUT. */
export const TIMEOUT_MS_DEFAULT = 30_000;
/** A session that was idle for this long may be evicted, so the client takes a new one. */
const SESSION_IDLE_MS = 60_000;

interface Parts extends Omit<PageCourierParts, keyof CourierEvents> {
  readonly key: AnySigningKey;
}

export class PageSession {
  readonly #parts: Parts;
  readonly #bundler: Bundler<PageCourier>;
  /** The shortest timeout among the operations that have not left yet. */
  #shortestMs = TIMEOUT_MS_DEFAULT;

  constructor(parts: Parts) {
    const { epochs, key } = parts;
    this.#parts = parts;
    this.#bundler = new Bundler({
      membership: liveMembership(epochs),
      options: {
        key,
        fifo: false,
        timers: systemTimers,
        tracer: undefined,
        timeouts: { operationMs: TIMEOUT_MS_DEFAULT, sessionIdleMs: SESSION_IDLE_MS },
        limits: { bundlesInFlight: 1, outstanding: Infinity, queuedOperations: Infinity, queuedBytes: Infinity },
      },
      session: undefined,
      courier: (events) => new PageCourier({ ...parts, ...events }),
      chooseSession: (_, signal) => this.#newSession(signal),
      // Without excerpts, each receipt would show the other operations of its bundle.
      sharedBytesMax: () =>
        behavioursOf(epochs.current.cluster.parameters).itemisesResults
          ? SOCKET_BUNDLE_BYTES_MAX - BUNDLE_OVERHEAD_BYTES
          : 0,
      timeoutError: (_, timeoutMs) => this.#timeoutError(timeoutMs),
    });
  }

  /** Resolves with a list of one outcome. @throws NarsesError REQUEST_TOO_LARGE if the operation fits no bundle. */
  enqueue(operation: Operation, options: SubmitOptions): Promise<readonly PromiseSettledResult<Submitted>[]> {
    const { epochs, key } = this.#parts;
    const bundleBytesMax = bundleBytesFor(key, epochs.current.cluster.parameters);
    const [unit = []] = splitIntoUnits([operation], { operationsMax: 1, bundleBytesMax });
    const timeoutMs = options.timeoutMs ?? TIMEOUT_MS_DEFAULT;
    this.#shortestMs = this.#bundler.outbox.operations === 0 ? timeoutMs : Math.min(timeoutMs, this.#shortestMs);
    return this.#bundler.enqueue(unit, options);
  }

  onEpoch(): void {
    this.#bundler.onEpoch();
  }

  close(reason: Error): void {
    this.#bundler.close(reason);
  }

  /** A false head can only keep the session from opening, which the courier reports as IN_DOUBT. */
  async #newSession(signal: AbortSignal): Promise<number> {
    const { courier } = this.#bundler;
    const { gateways } = this.#parts;
    for (;;) {
      signal.throwIfAborted();
      try {
        const sending = { signal, patienceMs: gateways.patienceFor(this.#shortestMs), field: "head" };
        const { value } = await request(gateways, "/status", sending);
        return sessionNumber(seqNum((value as { head: number }).head), randomPart());
      } catch (error) {
        if (!isTransient(error)) throw error;
        courier.problem = (error as Error).message;
      }
      await pause();
    }
  }

  #timeoutError(timeoutMs: number): NarsesError {
    const { courier } = this.#bundler;
    const cause = courier.problem === undefined ? "" : ` (${courier.problem})`;
    const message = `the gateway gave no receipt within ${timeoutMs} ms${cause}; the operation may still execute`;
    return new NarsesError("TIMEOUT", message, { timeoutMs });
  }
}
