/** Makes control calls. One replica answers each call, so an answer is only as trustworthy as that replica. */
import { NarsesError, type ReplicaId } from "@narses/core";
import { CALL_RESULT_BYTES_MAX, PAYLOAD_LIMITS, decodePayload, encodePayload } from "@narses/wire";
import { refusalCodeOf } from "../blocks/follow-call.ts";
import { challengeOf, READ_DENIED } from "./access-proof.ts";
import { explainReadDenial, type Access } from "./access.ts";
import type { Links } from "./links.ts";
import { READ_PROBE_CALL, ReadRefusals } from "./read-refusals.ts";
import type { Membership } from "../cluster/membership.ts";
import { checkTimeoutMs } from "../options.ts";
import { untilAborted } from "../support/abort.ts";
import { createTimed, type Timed } from "../support/pending.ts";
import { clip } from "../support/text.ts";
import { TIMER_MS_MAX, type Timers } from "../support/timers.ts";

/** The options of `Client.call`. */
export interface CallOptions {
  /** Aborts the call, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /**
   * The timeout in milliseconds, or `Infinity` for none. The default is `timeouts.callMs`. A block or a part of a
   * snapshot gets twice that time, counted from the arrival of the one before it.
   */
  readonly timeoutMs?: number;
}

/** Answers may carry whole blocks, so only the frame size limits them. */
const ANSWER_LIMITS = { ...PAYLOAD_LIMITS, bytesMax: CALL_RESULT_BYTES_MAX };

function hasLargeAnswer(method: string, params: unknown): boolean {
  if (method !== "snapshot") return method === "block";
  const { part } = (params ?? {}) as { readonly part?: unknown };
  return part !== "head" && part !== "end";
}

interface Call {
  readonly replica: ReplicaId;
  readonly method: string;
  readonly pending: Timed<unknown>;
  /** True if the answer may be large and the caller has set no timeout. */
  readonly isDownload: boolean;
  /** The frame is kept until it has been repeated once, after a proof of the key. */
  frame: Uint8Array | undefined;
}

export interface CallsOptions {
  readonly membership: Membership;
  readonly links: Links;
  readonly access: Pick<Access, "prove" | "onRefused">;
  /** The client's key in hex. */
  readonly publicKey: string;
  readonly timers: Timers;
  readonly timeoutMs: number;
  /** The maximum number of unanswered calls. */
  readonly max: number;
}

export class Calls {
  readonly #options: CallsOptions;
  readonly #readRefusals: ReadRefusals;
  readonly #waiting = new Map<number, Call>();
  /** The number of unanswered calls that count towards `max`. */
  #open = 0;
  #lastId = 0;

  constructor(options: CallsOptions) {
    this.#options = options;
    const probe = (replica: ReplicaId): Promise<unknown> => this.#send(replica, READ_PROBE_CALL, {}, {});
    this.#readRefusals = new ReadRefusals({ membership: options.membership, probe });
  }

  get size(): number {
    return this.#waiting.size;
  }

  /**
   * Makes a call on behalf of the application. It counts towards the limit.
   * @throws NarsesError OVERLOADED if the limit is reached, and the errors of `ask`.
   */
  async call(replica: ReplicaId, method: string, params: unknown, options: CallOptions): Promise<unknown> {
    const { max } = this.#options;
    if (this.#open >= max) {
      throw new NarsesError(
        "OVERLOADED",
        `${max} control calls are still unanswered; wait for one before calling "${method}"`,
        { method, max },
      );
    }
    this.#open++;
    try {
      return await this.ask(replica, method, params, options);
    } finally {
      this.#open--;
    }
  }

  /**
   * Makes a call that does not count towards the limit. The client uses it for its own calls, which are bounded
   * elsewhere.
   * @throws NarsesError TIMEOUT, NOT_CONNECTED, CALL_FAILED, READ_DENIED or CLOSED.
   */
  async ask(replica: ReplicaId, method: string, params: unknown, options: CallOptions): Promise<unknown> {
    try {
      return await this.#send(replica, method, params, options);
    } catch (error) {
      if (refusalCodeOf(error) !== READ_DENIED) throw error;
      const confirming = this.#readRefusals.isConfirmed();
      if (!(await (options.signal === undefined ? confirming : untilAborted(confirming, options.signal)))) throw error;
      const { membership, publicKey } = this.#options;
      const data = { ...(error as NarsesError).data, publicKey };
      throw new NarsesError(READ_DENIED, explainReadDenial(membership.cluster, publicKey), data);
    }
  }

  async #send(replica: ReplicaId, method: string, params: unknown, options: CallOptions): Promise<unknown> {
    const { links, membership, timers } = this.#options;
    const usualMs = checkTimeoutMs("timeoutMs", options.timeoutMs ?? this.#options.timeoutMs);
    const isDownload = options.timeoutMs === undefined && hasLargeAnswer(method, params);
    const downloadMs = 2 * usualMs * (method === "snapshot" ? this.#donorsWith(replica) : 1);
    const timeoutMs = isDownload && downloadMs <= TIMER_MS_MAX ? downloadMs : usualMs;
    options.signal?.throwIfAborted();
    const id = ++this.#lastId;
    const frame = membership.codec.encodeClient({ type: "call", id, method, params: encodePayload(params) });
    if (!links.send(replica, frame)) {
      const problem = links.isConnected(replica) ? "its send queue is full" : "it is not connected";
      throw new NarsesError(
        "NOT_CONNECTED",
        `cannot call "${method}" of replica ${replica}: ${problem}; call another replica or try again`,
        { replica, method },
      );
    }
    const pending = createTimed<unknown>({
      timers,
      timeoutMs,
      signal: options.signal,
      timeoutError: () =>
        new NarsesError("TIMEOUT", `replica ${replica} did not answer "${method}" within ${timeoutMs} ms`, {
          replica,
          method,
          timeoutMs,
        }),
      onGivenUp: () => this.#waiting.delete(id),
    });
    this.#waiting.set(id, { replica, method, pending, isDownload, frame });
    return pending.promise;
  }

  /** Handles a call's result. Returns false if no such call is waiting, or if the call went to another replica. */
  onResult(from: ReplicaId, id: number, ok: boolean, value: Uint8Array): boolean {
    const call = this.#waiting.get(id);
    if (call?.replica !== from) return false;
    const decoded = decodePayload(value, ANSWER_LIMITS);
    if (!ok && decoded.ok && this.#repeatWithProof(id, call, decoded.value)) return true;
    this.#waiting.delete(id);
    if (!decoded.ok) {
      const { detail } = decoded.rejection;
      call.pending.reject(
        new NarsesError(
          "FRAME_INVALID",
          `replica ${from} answered "${call.method}" with bytes that cannot be decoded: ${detail}`,
          { replica: from },
        ),
      );
    } else if (ok) {
      call.pending.resolve(decoded.value);
      if (call.isDownload) this.#restartDownloads(from, id);
    } else {
      this.#options.access.onRefused((decoded.value as { readonly code?: unknown } | null)?.code);
      call.pending.reject(callFailed(from, call.method, decoded.value));
    }
    return true;
  }

  /** Counts the replicas that send parts of a snapshot at once. They may share this client's link. */
  #donorsWith(replica: ReplicaId): number {
    const downloads = [...this.#waiting.values()].filter((call) => call.isDownload && call.method === "snapshot");
    return new Set(downloads.map((call) => call.replica)).add(replica).size;
  }

  /** Later downloads have waited behind this answer. Earlier ones get no more time, so none can be put off for ever. */
  #restartDownloads(from: ReplicaId, answered: number): void {
    for (const [id, { replica, isDownload, pending }] of this.#waiting)
      if (id > answered && replica === from && isDownload) pending.restart();
  }

  /** Returns true if the refusal asked for a proof of the key, and the call was sent again behind that proof. */
  #repeatWithProof(id: number, call: Call, refusal: unknown): boolean {
    const { replica, frame } = call;
    const challenge = challengeOf(refusal);
    if (challenge === undefined || frame === undefined) return false;
    call.frame = undefined;
    const { access, links } = this.#options;
    const sent = access.prove(replica, challenge);
    if (sent === undefined) return links.send(replica, frame);
    sent.then(
      () => this.#waiting.has(id) && links.send(replica, frame),
      (error: unknown) => {
        this.#waiting.delete(id);
        call.pending.reject(error);
      },
    );
    return true;
  }

  onDisconnected(replica: ReplicaId): void {
    for (const [id, call] of this.#waiting) {
      if (call.replica !== replica) continue;
      this.#waiting.delete(id);
      call.pending.reject(
        new NarsesError(
          "NOT_CONNECTED",
          `the connection to replica ${replica} was lost before it answered "${call.method}"`,
          { replica },
        ),
      );
    }
  }

  close(reason: Error): void {
    for (const call of this.#waiting.values()) call.pending.reject(reason);
    this.#waiting.clear();
  }
}

/** Builds the error for a refused call. Replicas normally answer `{ code, message }`, but any value is accepted. */
function callFailed(replica: ReplicaId, method: string, answer: unknown): NarsesError {
  const { code, message } =
    typeof answer === "object" && answer !== null ? (answer as { code?: unknown; message?: unknown }) : {};
  const reason = typeof message === "string" ? message : typeof answer === "string" ? answer : "no reason given";
  const prefix = typeof code === "string" ? `${code}: ` : "";
  return new NarsesError("CALL_FAILED", clip(`replica ${replica} refused "${method}": ${prefix}${reason}`), {
    replica,
    method,
    answer,
  });
}
