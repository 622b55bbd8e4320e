/**
 * The one rule for outages. Every call and every stream is a series of attempts, each at one gateway. An attempt fails
 * with NOT_CONNECTED if it meets silence, a cut, or anything that a proxy may have invented. The client then moves to
 * the next gateway. Only a refusal that has the gateway's own form is final.
 */
import { NarsesError } from "@narses/core";
import { untilAborted } from "../support/abort.ts";
import { deadline, type Deadline } from "../support/deadline.ts";
import { systemTimers } from "../support/timers.ts";
import type { Gateways } from "./gateways.ts";

/** A gateway writes to each stream at least this often. */
export const ALIVE_MS = 5_000;
/** Two signs of life are missing after this time. It leaves three seconds of the fifteen that the manual promises. */
export const SILENCE_MS = 12_000;

/** Returns whether the same request may succeed later. */
export const isTransient = (error: unknown): boolean => error instanceof NarsesError && error.code === "NOT_CONNECTED";

export const isTimeout = (error: unknown): boolean =>
  error instanceof NarsesError ? error.code === "TIMEOUT" : (error as Error | undefined)?.name === "TimeoutError";

export class Attempt {
  readonly url: string;
  readonly #gateways: Gateways;
  readonly #ending = new AbortController();
  readonly #deadline: Deadline;
  readonly #mayProve: boolean;
  #hasProved = false;
  hasMetSilence = false;

  /** The ledger's gateway cannot judge a key, and refuses its proof. A second attempt then sends the token. */
  static async withProofOrToken<T>(
    gateways: Gateways,
    signal: AbortSignal,
    run: (attempt: Attempt) => Promise<T>,
  ): Promise<T> {
    const first = new Attempt(gateways, signal);
    try {
      return await run(first);
    } catch (error) {
      const wantsToken = error instanceof NarsesError && error.data["code"] === "TOKEN_NEEDED";
      if (!wantsToken || !first.#hasProved || gateways.token === undefined) throw error;
      return run(new Attempt(gateways, signal, { mayProve: false }));
    }
  }

  constructor(gateways: Gateways, signal: AbortSignal, { mayProve = true }: { readonly mayProve?: boolean } = {}) {
    this.url = gateways.url;
    this.#gateways = gateways;
    this.#mayProve = mayProve;
    this.#deadline = deadline(Infinity, [signal, this.#ending.signal]);
  }

  /** Is aborted when the attempt ends, for whatever reason. */
  get signal(): AbortSignal {
    return this.#deadline.signal;
  }

  /** Events and receipts have no signed body, so a proof of the key may take the token's place. */
  async tokenFor(path: string): Promise<string | undefined> {
    const gateways = this.#gateways;
    if (!this.#mayProve || !/^\/(events|receipts)/.test(path)) return gateways.token;
    const isStale = gateways.wasAskedForKey;
    gateways.wasAskedForKey = false;
    const proof = await gateways.prove?.(this.signal, isStale);
    this.#hasProved = proof !== undefined;
    return proof ?? gateways.token;
  }

  /** Moves on to the next gateway, and returns the error to throw. */
  lost(problem: string, data: object = {}, cause?: unknown): NarsesError {
    this.#gateways.leave(this.url);
    return new NarsesError(
      "NOT_CONNECTED",
      `the gateway at ${this.url} ${problem}`,
      { url: this.url, ...data },
      { cause },
    );
  }

  /** Waits for the gateway's next sign of life. The time in which the caller does not wait is no silence. */
  async hear<T>(sign: Promise<T>, patienceMs: number): Promise<T> {
    const timer = systemTimers.set(patienceMs, () => {
      this.hasMetSilence = true;
      this.end(this.lost(`has been silent for ${Math.round(patienceMs)} ms`));
    });
    try {
      return await untilAborted(sign, this.signal);
    } catch (error) {
      if (isTimeout(this.signal.reason)) this.#gateways.leave(this.url);
      this.signal.throwIfAborted();
      throw error;
    } finally {
      systemTimers.clear(timer);
    }
  }

  /** Returns the error for a status other than 200, and its body if that was JSON. */
  refused(path: string, status: number, body: unknown): NarsesError {
    const { code, message, field } = (body as { error?: Record<string, unknown> } | undefined)?.error ?? {};
    const isOwn = typeof code === "string" && /^[A-Z][A-Z\d_]*$/.test(code) && typeof message === "string";
    const answered = `answered ${path} with ${status}`;
    if (!isOwn) return this.lost(`${answered}, which a proxy may have sent; check the address`, { status });
    // The cluster has begun to restrict reading.
    this.#gateways.wasAskedForKey ||= code === "KEY_NEEDED";
    if (status > 500 || status === 429 || code === "KEY_NEEDED")
      return this.lost(`${answered}: ${message}`, { status, code });
    const text = `the gateway at ${this.url} ${answered}: ${message}`;
    if ((code === "ACCESS_DENIED" || code === "READ_DENIED") && field === "key")
      return new NarsesError(code, text, { status, code });
    return new NarsesError(code === "POSITION_INVALID" ? code : "CALL_FAILED", text, { status, code });
  }

  /** Closes whatever the attempt holds. */
  end(reason?: unknown): void {
    this.#ending.abort(reason);
  }
}
