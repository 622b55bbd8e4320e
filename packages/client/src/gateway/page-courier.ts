/** Takes a page's signed bundles to its gateways, one at a time, and settles their operations from verified receipts. */
import { KEY_CONFLICT, KEY_REPEATED, KEYS_FULL, NarsesError, type Bundle } from "@narses/core";
import type { Epochs } from "../epochs/epochs.ts";
import type { Courier, CourierEvents } from "../sessions/bundler.ts";
import { WORK_DEFERRED } from "../submit/flight.ts";
import { refusalOfBundle } from "../submit/reply.ts";
import { settleWithResult } from "../submit/result.ts";
import type { Submission } from "../submit/unit.ts";
import { Signal } from "../support/signal.ts";
import { systemTimers } from "../support/timers.ts";
import { receiptsOf } from "../verify/excerpts.ts";
import { acceptAnswer, type BundleAnswer } from "../verify/verifier.ts";
import { isTimeout, isTransient } from "./attempt.ts";
import { SOCKET_BUNDLE_BYTES_MAX } from "./bundle-message.ts";
import type { Gateways } from "./gateways.ts";
import { request } from "./requests.ts";
import type { Streams } from "./streams.ts";

const RETRY_MS = 500;
/** A correct gateway can answer in an epoch that has just ended. The client then asks again, at most this often. */
const LATE_ANSWERS_MAX = 2;
/** An operation that was not executed for one of these reasons has used up its request id. */
const FINAL_CODES: readonly string[] = ["STATE_FULL", KEY_REPEATED, KEY_CONFLICT, KEYS_FULL];
/** With these outcomes a gateway says only that it could not carry the bundle. Another one may. */
const UNCARRIED_CODES: readonly string[] = ["TIMEOUT", "CLOSED", "NOT_CONNECTED", "OVERLOADED"];

export const pause = (): Promise<void> => new Signal(systemTimers).wait(RETRY_MS);

export interface PageCourierParts extends CourierEvents {
  readonly epochs: Epochs;
  readonly gateways: Gateways;
  readonly streams: Streams;
  readonly fetchLinks: (signal: AbortSignal) => Promise<void>;
}

interface Forwarded {
  readonly outcomes: readonly { readonly code?: string; readonly message?: string; readonly receipt?: string }[];
}

interface Flight {
  readonly bundle: Bundle;
  readonly submissions: readonly Submission[];
  /** How long one gateway may stay silent. */
  readonly patienceMs: number;
  /** Is aborted when nobody waits for the bundle any more. */
  readonly ending: AbortController;
  /** Ends the wait on the WebSocket. A listener of the signal would cost more than the rest of that wait. */
  stopWaiting?: (() => void) | undefined;
}

export class PageCourier implements Courier {
  /** A page keeps the order of its calls, so it never passes over an operation that is nearly out of time. */
  readonly answerMs = 0;
  readonly awaitsPriority = false;
  clockLagMs = 0;
  /** Why the last attempt has failed, unless a later one has succeeded. */
  problem: string | undefined;
  readonly #parts: PageCourierParts;
  #flight: Flight | undefined;
  #hasSent = false;

  constructor(parts: PageCourierParts) {
    this.#parts = parts;
  }

  get size(): number {
    return this.#flight === undefined ? 0 : 1;
  }

  send(bundle: Bundle, submissions: readonly Submission[]): void {
    const patienceMs = this.#parts.gateways.patienceFor(Math.min(...submissions.map(({ timeoutMs }) => timeoutMs)));
    const flight = { bundle, submissions, patienceMs, ending: new AbortController() };
    this.#flight = flight;
    const fail = (error: unknown): boolean => {
      for (const submission of submissions) submission.reject(error);
      return error instanceof NarsesError && error.code === "IN_DOUBT";
    };
    void this.#answerTo(flight)
      .then((answer) => this.#settle(flight, answer))
      .catch(fail)
      .then((endsSession) => {
        this.#flight = undefined;
        this.#parts.onCompleted(bundle, endsSession);
      });
  }

  /** The next bundle acknowledges this one, so its request ids need not be used. */
  onGivenUp(reason: unknown): void {
    if (this.#flight?.submissions.every(({ settled }) => settled) === true) this.#end(this.#flight, reason);
  }

  close(reason: Error): void {
    if (this.#flight === undefined) return;
    for (const submission of this.#flight.submissions) submission.reject(reason);
    this.#end(this.#flight, reason);
  }

  #end({ ending, stopWaiting }: Flight, reason: unknown): void {
    ending.abort(reason);
    stopWaiting?.();
  }

  /** Only the first attempt uses the WebSocket. Every failure is thus explained by the answer to an HTTP request. */
  async #answerTo(flight: Flight): Promise<BundleAnswer> {
    const { epochs, fetchLinks } = this.#parts;
    const { bundle, ending } = flight;
    let bytes = await this.#overSocket(flight);
    for (let lateAnswers = 0; ; bytes = undefined) {
      ending.signal.throwIfAborted();
      try {
        bytes ??= await this.#overHttp(flight);
        if (epochs.isAhead(bytes)) await fetchLinks(ending.signal);
        return acceptAnswer(epochs, bytes, bundle);
      } catch (error) {
        const isLate = error instanceof NarsesError && error.data["check"] === "epoch";
        if (isLate ? ++lateAnswers > LATE_ANSWERS_MAX : !isTransient(error)) throw error;
        this.problem = (error as Error).message;
      }
      await pause();
    }
  }

  #overSocket(flight: Flight): Promise<Uint8Array | undefined> | undefined {
    const { epochs, gateways, streams } = this.#parts;
    const { url, token = "" } = gateways;
    const { bytes: bundle } = flight.bundle;
    // A handshake costs as much as a request, so only a second bundle opens the socket.
    const socket = streams.socketForBundles(url, this.#hasSent);
    this.#hasSent = true;
    if (socket === undefined || bundle.length > SOCKET_BUNDLE_BYTES_MAX) return undefined;
    return new Promise((resolve) => {
      const end = (receipt?: Uint8Array): void => {
        systemTimers.clear(timer);
        flight.stopWaiting = undefined;
        resolve(receipt);
      };
      const forget = socket.forward({ epoch: epochs.current.cluster.epoch, token, bundle }, end);
      const giveUp = (isSilent: boolean): void => {
        if (isSilent) gateways.leave(url);
        forget();
        end();
      };
      const timer = systemTimers.set(flight.patienceMs, () => giveUp(true));
      flight.stopWaiting = () => giveUp(isTimeout(flight.ending.signal.reason));
    });
  }

  /** A gateway forwards nothing for a client that has not read its epoch, because it might not read the receipt. */
  async #overHttp({ bundle: { bytes }, patienceMs, ending: { signal } }: Flight): Promise<Uint8Array> {
    const { epochs, gateways, fetchLinks } = this.#parts;
    for (;;) {
      signal.throwIfAborted();
      const { url } = gateways;
      const { epoch } = epochs.current.cluster;
      try {
        const body = { bundle: bytes.toBase64(), epoch, oneReceipt: true };
        const sending = { body, signal, patienceMs, field: "outcomes" };
        return this.#receiptIn((await request(gateways, "/forward", sending)).value as Forwarded, url);
      } catch (error) {
        if (!(error instanceof NarsesError) || error.data["code"] !== "EPOCH_STALE") throw error;
        await fetchLinks(signal);
        // Behind one address, another gateway may not know that epoch yet.
        if (epochs.current.cluster.epoch === epoch) await pause();
      }
    }
  }

  #receiptIn({ outcomes }: Forwarded, url: string): Uint8Array {
    const [{ code, message, receipt } = {}] = outcomes;
    if (receipt !== undefined) return Uint8Array.fromBase64(receipt);
    // Without a receipt, nothing proves that the operations did not execute.
    if (!UNCARRIED_CODES.includes(String(code))) {
      const problem = `the gateway has no receipt, and reports ${code}: ${message}`;
      throw new NarsesError("IN_DOUBT", `${problem}; it holds the signed operation, which may yet execute`);
    }
    this.#parts.gateways.leave(url);
    throw new NarsesError("NOT_CONNECTED", String(message));
  }

  /** Returns whether the session must end. */
  #settle({ bundle, submissions }: Flight, { receipt: whole, block, tree }: BundleAnswer): boolean {
    const { header, results } = whole;
    const { seq } = header;
    this.problem = undefined;
    this.clockLagMs = Math.max(0, header.timestampMs - systemTimers.now());
    const receiptOf = receiptsOf(whole, tree);
    const deferred: Submission[] = [];
    let isInDoubt = false;
    for (const [index, submission] of submissions.entries()) {
      const result = results[index] as Uint8Array;
      const code = refusalOfBundle(result);
      const certified = { seq, block, receipt: receiptOf(index) };
      if (code === WORK_DEFERRED) deferred.push(submission);
      else if (code === undefined || FINAL_CODES.includes(code))
        settleWithResult(submission, result, certified, bundle.session);
      else {
        // The gateway holds the signed bundle. This block has not used up the request id, so another may execute it.
        isInDoubt = true;
        const message = `block ${seq} did not execute the operation (${code}), but another block may have or may yet`;
        const data = { code, session: bundle.session, ...certified };
        submission.reject(new NarsesError("IN_DOUBT", `${message}; submit it again only if it is idempotent`, data));
      }
    }
    if (deferred.length > 0) this.#parts.onDeferred(bundle, deferred);
    return isInDoubt;
  }
}
