/**
 * Decides when a gateway must renew a session, may still send to its client, and must close its connection.
 *
 * A client believes that it has its session until it has heard nothing for two thirds of the timeout. A session lives
 * at least its timeout and one second after a confirmed renewal was sent. So the gateway sends nothing later than a
 * third of the timeout and one second after that. Then the client gives up before its session can expire, even if the
 * gateway is frozen and closes nothing. Two clients therefore never both believe that they hold a lock.
 */
import { SESSION_GRACE_MS } from "../state-machine/sessions.ts";

/** The part of a session's grace that the gateway may use. The rest is left to the error of the agreed time. */
const SLACK_MS: number = SESSION_GRACE_MS / 2;

export class Liveness {
  readonly #timeoutMs: number;
  /** When the last confirmed renewal was sent, on the monotonic clock. */
  #renewedAtMs: number;

  constructor(timeoutMs: number, openedAtMs: number) {
    this.#timeoutMs = timeoutMs;
    this.#renewedAtMs = openedAtMs;
  }

  confirm(sentAtMs: number): void {
    this.#renewedAtMs = Math.max(this.#renewedAtMs, sentAtMs);
  }

  needsRenewal(nowMs: number): boolean {
    return nowMs - this.#renewedAtMs >= Math.min(SLACK_MS, this.#timeoutMs / 4);
  }

  maySend(nowMs: number): boolean {
    return nowMs - this.#renewedAtMs < this.#timeoutMs / 3 + SLACK_MS;
  }

  /** Either the client is silent or the cluster is. In both cases the session may soon expire. */
  mustClose(nowMs: number): boolean {
    return nowMs - this.#renewedAtMs >= this.#timeoutMs;
  }
}
