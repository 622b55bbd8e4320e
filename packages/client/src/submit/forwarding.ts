/**
 * Forwards bundles that another client signed, for example as a gateway for keys that never leave a browser. This
 * client checks the answers as it does for its own bundles, and the signer verifies the receipts. Neither has to trust
 * the other.
 */
import { NarsesError, type Bundle, type BundleReceipt, type Digest, type ReplicaId } from "@narses/core";
import { Dispatcher, type DispatcherParts } from "./dispatcher.ts";
import { answerMissing } from "./flight.ts";
import { checkClientSignature, describe } from "../verify/invalid.ts";
import { checkTimeoutMs } from "../options.ts";
import { afterTurn } from "../support/timers.ts";
import { Subscriptions, type SubscriptionsParts } from "./subscriptions.ts";
import { Unit, type Submission, type Submitted } from "./unit.ts";
import type { SubmitOptions } from "./submit-options.ts";

export interface Forwarded {
  readonly outcomes: readonly PromiseSettledResult<Submitted>[];
  /** Shows all operations of the bundle, so it is only for their signer. It is absent if no block has answered. */
  readonly receipt: BundleReceipt | undefined;
}

interface Carried {
  readonly bundle: Bundle;
  readonly unit: Unit;
  receipt?: BundleReceipt;
}

export class Forwarding {
  readonly dispatcher: Dispatcher;
  readonly #parts: DispatcherParts;
  readonly #subscriptions: Subscriptions;
  /** The unanswered bundles, by digest. A repeated bundle shares the pending answer. */
  readonly #carried = new Map<Digest, Carried>();
  /** The bundles of this turn of the event loop. They leave together, and so share one write to the socket. */
  readonly #leaving: Carried[] = [];
  #closed: Error | undefined;

  constructor(parts: DispatcherParts, call: SubscriptionsParts["call"]) {
    const { links, options, primary } = parts;
    this.#parts = parts;
    const onView: SubscriptionsParts["onView"] = (from, view) => primary.report(from, view);
    this.#subscriptions = new Subscriptions({ links, timers: options.timers, call, onView });
    this.dispatcher = new Dispatcher({
      ...parts,
      subscriptions: this.#subscriptions,
      onCompleted: () => undefined,
      onProven: ({ digest }, proof) => {
        const carried = this.#carried.get(digest);
        if (carried !== undefined) carried.receipt = { ...proof, operation: 0 };
      },
    });
  }

  async carry(bytes: Uint8Array, { signal, timeoutMs: wanted }: SubmitOptions): Promise<Forwarded> {
    const timeoutMs = checkTimeoutMs("timeoutMs", wanted ?? this.#parts.options.timeouts.operationMs);
    signal?.throwIfAborted();
    if (this.#closed !== undefined) throw this.#closed;
    const bundle = this.#read(bytes);
    const same = this.#carried.get(bundle.digest);
    if (same !== undefined) return { outcomes: await same.unit.settled, receipt: same.receipt };
    const carried = this.#take(bundle, timeoutMs, signal);
    const outcomes = await carried.unit.settled;
    this.#carried.delete(bundle.digest);
    // The signer can send the bundle again, so the forwarder need not make sure that its request ids are used.
    this.dispatcher.abandon(bundle.digest);
    return { outcomes, receipt: carried.receipt };
  }

  onDisconnected(replica: ReplicaId): void {
    this.#subscriptions.onDisconnected(replica);
    this.dispatcher.onDisconnected(replica);
  }

  close(reason: Error): void {
    this.#closed ??= reason;
    for (const { unit } of this.#leaving.splice(0))
      for (const submission of unit.submissions) submission.reject(reason);
    this.dispatcher.close(reason);
  }

  #take(bundle: Bundle, timeoutMs: number, signal: AbortSignal | undefined): Carried {
    const { timers, limits } = this.#parts.options;
    if (this.#carried.size >= limits.calls) {
      const message = `${limits.calls} forwarded bundles are still unanswered; send this one again later`;
      throw new NarsesError("OVERLOADED", message, { max: limits.calls });
    }
    const unit = new Unit({
      operations: bundle.operations,
      timers,
      timeoutMs,
      signal,
      timeoutError: (submission) => this.#timeoutError(bundle, submission, timeoutMs),
      onGivenUp: () => undefined,
    });
    const carried = { bundle, unit };
    this.#carried.set(bundle.digest, carried);
    if (this.#leaving.push(carried) === 1) afterTurn(timers, () => this.#send());
    return carried;
  }

  #send(): void {
    if (this.#closed !== undefined) return;
    this.#subscriptions.renew();
    for (const { bundle, unit } of this.#leaving.splice(0))
      if (unit.submissions.some(({ settled }) => !settled)) this.dispatcher.send(bundle, unit.submissions);
  }

  /** Decodes the bundle and checks its signature, so that an invalid bundle is never sent. */
  #read(bytes: Uint8Array): Bundle {
    const { membership } = this.#parts;
    const decoded = membership.codec.decodeBundle(bytes);
    if (!decoded.ok)
      throw new NarsesError(
        "FRAME_INVALID",
        `these are not the bytes of a signed bundle of this cluster: ${describe(decoded.rejection)}`,
      );
    checkClientSignature("the signed bundle", membership, decoded.value);
    return decoded.value;
  }

  #timeoutError(bundle: Bundle, submission: Submission, timeoutMs: number): Error {
    const { links, membership } = this.#parts;
    const flight = this.dispatcher.flightOf(bundle.digest);
    if (flight !== undefined)
      return answerMissing(flight, submission, {
        timeoutMs,
        needed: membership.replyQuorum,
        connected: links.connected,
      });
    return new NarsesError("TIMEOUT", `no answer within ${timeoutMs} ms`, { timeoutMs, sent: true });
  }
}
