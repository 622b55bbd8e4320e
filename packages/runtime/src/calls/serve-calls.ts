/** Serves control calls within their bounds, and to each connection only those that its key may make. */
import { describeError, NarsesError, type ClientConnection, type Logger } from "@narses/core";
import { ATTEST_CALL, AUTHENTICATE_CALL, EPOCHS_CALL, FOLLOW_CALL, MARK_CALL, OUTCOMES_CALL } from "@narses/client";
import { decodePayload, encodePayload, PAYLOAD_LIMITS } from "@narses/wire";
import * as z from "zod";
import {
  APP_QUERY_BUSY_SHARE,
  CALL_BUSY_SHARE,
  CALL_DEBT_MS_MAX,
  CALL_PARAMS_BYTES_MAX,
  CALL_RESULT_BYTES_MAX,
  QUEUED_ANSWER_BYTES_MAX,
  CALLS_MAX,
  CALLS_PER_CONNECTION_MAX,
  FOLLOW_BUSY_SHARE,
  PUBLIC_CALL_BUSY_SHARE,
  PUBLIC_CALLS_MAX,
} from "../limits.ts";
import type { Call, Codec, Control } from "../base/port.ts";
import type { Scheduler } from "../base/scheduler.ts";
import type { Counters } from "../telemetry/counters.ts";
import { createStallTolerantShare, type TimeShare } from "../base/time-share.ts";
import type { Access } from "../access/access.ts";
import type { EpochCheck } from "../access/epoch-check.ts";
import { HAND_OVER_CALL } from "../epochs/hand-over-call.ts";
import { CallError } from "../base/call-error.ts";

/** The only calls that a connection may make without being admitted. Every other name is refused, also one added later. */
const PUBLIC_CALLS: ReadonlySet<string> = new Set([
  // A connection proves its key with this call. The answer is empty.
  AUTHENTICATE_CALL,
  // Replicas that are behind, retired or joining ask for epoch links without proving a key. The links are public.
  EPOCHS_CALL,
  // A leaving replica proves its retired key in this call. It learns only the numbers of blocks.
  HAND_OVER_CALL,
  // An approver proves its key in this call. It may be the key of a joining replica, which is no reader yet.
  "plans",
]);

/** An admitted key that may not read can also make these calls. Every other name is refused, also one added later. */
const OWN_CALLS: ReadonlySet<string> = new Set([
  // It answers only about the sessions of the connection's key.
  "session",
  // The application answers these two questions.
  "read",
  "app-query",
  // It checks who has signed the operation.
  ATTEST_CALL,
]);

const needsReader = ({ method }: Call): boolean => !PUBLIC_CALLS.has(method) && !OWN_CALLS.has(method);

/** An administrator needs these calls to apply a plan, and may make them whatever the application says. */
const PLAN_CALLS: ReadonlySet<string> = new Set(["status", "session", "ready", "rehearse"]);

/** This call waits for something to happen, which costs nothing, so it does not count against the shared limit. */
const LONG_POLL = "events";
/**
 * These calls bypass the time budget. Reads have their own budget, marks are cheap, and nobody can submit without a
 * session. A subscription must not wait either, because its connection could close meanwhile.
 */
const UNPACED: ReadonlySet<string> = new Set(["read", MARK_CALL, "session", OUTCOMES_CALL]);

/** The transport puts the length in front of each frame. */
const FRAME_HEADER_BYTES = 4;

export type Method = (params: unknown, connection: ClientConnection) => unknown;

export interface ServingOptions {
  readonly codec: Pick<Codec, "encodeToClient">;
  /** Absent only on a joining replica, which serves no data. */
  readonly access?: Pick<Access, "admit" | "refusal" | "onRevoked"> &
    Partial<Pick<Access, "appliesPlans" | "noteRefused" | "readRefusal" | "noteReading">>;
  /** Absent only on a joining replica too. */
  readonly epochCheck?: Pick<EpochCheck, "refusal">;
  /** Snapshots have their own share of time. A joining replica serves none. */
  readonly snapshots?: { readonly time: TimeShare };
  readonly scheduler: Pick<Scheduler, "after">;
  /** Returns whether the replica instance has stopped. */
  readonly stopped?: () => boolean;
  /** Returns monotonic time in milliseconds. */
  readonly nowMs: () => number;
  readonly counters: Counters;
  readonly logger: Logger;
}

export function serveCalls(methods: ReadonlyMap<string, Method>, options: ServingOptions): Control {
  return new CallServer(methods, options);
}

/** The open calls and the share of time that a group of connections may use together. */
class Budget {
  open = 0;
  readonly openMax: number;
  readonly time: TimeShare;
  readonly #scheduler: ServingOptions["scheduler"];
  #turn: Promise<void> | undefined;

  constructor(openMax: number, time: TimeShare, { scheduler }: ServingOptions) {
    this.openMax = openMax;
    this.time = time;
    this.#scheduler = scheduler;
  }

  get mustWait(): boolean {
    return this.#turn !== undefined || this.time.waitMs > 0;
  }

  /** Resolves when the time budget allows another call. Callers are served in order. */
  untilTime(): Promise<void> {
    const own = this.#wait(this.#turn).finally(() => {
      if (this.#turn === own) this.#turn = undefined;
    });
    this.#turn = own;
    return own;
  }

  async #wait(before: Promise<void> | undefined): Promise<void> {
    await before;
    for (let ms = this.time.waitMs; ms > 0; ms = this.time.waitMs) {
      await new Promise<void>((resolve) => void this.#scheduler.after(Math.ceil(ms), resolve));
    }
  }
}

interface OpenCall extends Call {
  /** The call was refused while it was waiting, so its result must not be sent. */
  isCancelled: boolean;
}

class CallServer implements Control {
  readonly #methods: ReadonlyMap<string, Method>;
  readonly #options: ServingOptions;
  readonly #open = new Map<ClientConnection, Set<OpenCall>>();
  readonly #readers: Budget;
  /** Connections that may not read have a budget of their own, so they cannot use up the readers' budget. */
  readonly #strangers: Budget;
  /** Mirrors and imports make many calls, and snapshots are large. None may delay the other calls. */
  readonly #byMethod = new Map<string, Budget>();

  constructor(methods: ReadonlyMap<string, Method>, options: ServingOptions) {
    this.#methods = methods;
    this.#options = options;
    const timeOf = (share: number): TimeShare => createStallTolerantShare(share, CALL_DEBT_MS_MAX, options.nowMs);
    this.#readers = new Budget(CALLS_MAX, timeOf(CALL_BUSY_SHARE), options);
    this.#strangers = new Budget(PUBLIC_CALLS_MAX, timeOf(PUBLIC_CALL_BUSY_SHARE), options);
    this.#byMethod.set(FOLLOW_CALL, new Budget(CALLS_MAX, timeOf(FOLLOW_BUSY_SHARE), options));
    this.#byMethod.set("app-query", new Budget(CALLS_MAX, timeOf(APP_QUERY_BUSY_SHARE), options));
    if (options.snapshots !== undefined)
      this.#byMethod.set("snapshot", new Budget(CALLS_MAX, options.snapshots.time, options));
    options.access?.onRevoked((connection, refusal) => this.#cancel(connection, refusal));
  }

  call(connection: ClientConnection, call: Call): void {
    this.#options.counters.calls++;
    if (call.method === AUTHENTICATE_CALL) return this.#answerAtOnce(connection, call);
    const outdated = this.#options.epochCheck?.refusal(connection, { type: "call", ...call });
    if (outdated !== undefined) return this.#fail(connection, call, outdated);
    const refusal = this.#options.access?.admit(connection);
    if (refusal === undefined) return this.#beginAdmitted(connection, call);
    if (this.#isForPlan(connection, call)) return this.#begin(connection, call, this.#readers);
    if (PUBLIC_CALLS.has(call.method)) return this.#begin(connection, call, this.#strangers);
    this.#options.access?.noteRefused?.(connection);
    this.#fail(connection, call, refusal);
  }

  #beginAdmitted(connection: ClientConnection, call: Call): void {
    const refusal = this.#readRefusal(connection, call);
    if (refusal !== undefined && !this.#isForPlan(connection, call)) return this.#fail(connection, call, refusal);
    // Every command probes with `status`, so the calls of plans do not show that a key needs to read.
    if (needsReader(call) && !PLAN_CALLS.has(call.method)) this.#options.access?.noteReading?.(connection);
    this.#begin(connection, call, this.#byMethod.get(call.method) ?? this.#readers);
  }

  #readRefusal(connection: ClientConnection, call: Call): CallError | undefined {
    return needsReader(call) ? this.#options.access?.readRefusal?.(connection) : undefined;
  }

  #isForPlan(connection: ClientConnection, { method }: Call): boolean {
    return PLAN_CALLS.has(method) && this.#options.access?.appliesPlans?.(connection) === true;
  }

  /**
   * Authentication needs no budget, so unauthenticated connections cannot lock a reader out. It takes effect before the
   * next frame is read.
   */
  #answerAtOnce(connection: ClientConnection, call: Call): void {
    try {
      this.#send(connection, call.id, true, this.#methodOf(call)(paramsOf(call), connection));
    } catch (error) {
      this.#fail(connection, call, error);
    }
  }

  #begin(connection: ClientConnection, call: Call, budget: Budget): void {
    const own = this.#open.get(connection) ?? new Set();
    // Nobody can submit without a session, so the calls of other connections must not keep that one out.
    const isFull = budget.open >= budget.openMax && call.method !== "session";
    if (own.size >= CALLS_PER_CONNECTION_MAX || isFull) {
      const message = `too many calls are unanswered: ${own.size} on this connection and ${budget.open} in total`;
      return this.#fail(connection, call, new CallError("OVERLOADED", message));
    }
    const open: OpenCall = { ...call, isCancelled: false };
    this.#open.set(connection, own.add(open));
    const share = call.method === LONG_POLL ? 0 : 1;
    budget.open += share;
    this.#serve(connection, open, budget)
      .catch((error: unknown) => {
        const fields = { method: call.method, error: describeError(error) };
        this.#options.logger.error(fields, "a control call could not be answered");
      })
      .finally(() => {
        budget.open -= share;
        own.delete(open);
        if (own.size === 0) this.#open.delete(connection);
      });
  }

  /** Access is checked again after each wait, because the key may have lost it in the meantime. */
  async #serve(connection: ClientConnection, call: OpenCall, budget: Budget): Promise<void> {
    try {
      if (!UNPACED.has(call.method) && budget.mustWait) await budget.untilTime();
      if (!this.#mayAnswer(connection, call) || this.#hasStopped()) return;
      const value = await this.#run(connection, call, budget);
      if (this.#hasStopped()) return;
      if (this.#mayAnswer(connection, call)) budget.time.run(() => this.#send(connection, call.id, true, value));
    } catch (error) {
      // An error can carry data too, for example the refusal of a query.
      if (this.#mayAnswer(connection, call)) this.#fail(connection, call, error);
    }
  }

  async #run(connection: ClientConnection, call: Call, { time }: Budget): Promise<unknown> {
    const method = this.#methodOf(call);
    const params = paramsOf(call);
    return UNPACED.has(call.method) ? method(params, connection) : time.run(() => method(params, connection));
  }

  /**
   * An instance may stop in the middle of a slot, so its state and its head may be wrong. Its open calls end when their
   * connections close.
   */
  #hasStopped(): boolean {
    return this.#options.stopped?.() === true;
  }

  /** When this returns false, the connection has been sent a refusal of the call. */
  #mayAnswer(connection: ClientConnection, call: OpenCall): boolean {
    if (call.isCancelled) return false;
    if (PUBLIC_CALLS.has(call.method)) return true;
    const refusal = this.#options.access?.refusal(connection) ?? this.#readRefusal(connection, call);
    if (refusal === undefined || this.#isForPlan(connection, call)) return true;
    call.isCancelled = true;
    this.#fail(connection, call, refusal);
    return false;
  }

  #cancel(connection: ClientConnection, refusal: CallError): void {
    for (const call of this.#open.get(connection) ?? []) {
      if (call.isCancelled || PUBLIC_CALLS.has(call.method)) continue;
      call.isCancelled = true;
      this.#fail(connection, call, refusal);
    }
  }

  #methodOf({ method }: Call): Method {
    const found = this.#methods.get(method);
    if (found !== undefined) return found;
    const names = [...this.#methods.keys()].join(", ");
    throw new CallError("METHOD_UNKNOWN", `there is no method ${JSON.stringify(method)}; the methods are ${names}`);
  }

  #fail(connection: ClientConnection, call: Call, error: unknown): void {
    this.#send(connection, call.id, false, failureOf(error, call, this.#options.logger));
  }

  #send(connection: ClientConnection, id: number, ok: boolean, value: unknown): void {
    const bytes = encodePayload(value, { ...PAYLOAD_LIMITS, bytesMax: CALL_RESULT_BYTES_MAX });
    const frame = this.#options.codec.encodeToClient({ type: "call-result", id, ok, value: bytes });
    // A smaller answer has met a full queue, and fits when the client asks again.
    if (connection.send(frame) || frame.length + FRAME_HEADER_BYTES <= QUEUED_ANSWER_BYTES_MAX) return;
    const message = `the answer has ${frame.length} bytes, which is more than the replica can send to a client`;
    this.#send(connection, id, false, { code: "REQUEST_TOO_LARGE", message });
  }
}

function paramsOf({ params }: Call): unknown {
  if (params.length > CALL_PARAMS_BYTES_MAX) {
    const message = `parameters have ${params.length} bytes, but the limit is ${CALL_PARAMS_BYTES_MAX}`;
    throw new CallError("REQUEST_TOO_LARGE", message);
  }
  const decoded = decodePayload(params);
  if (!decoded.ok) throw new CallError("REQUEST_INVALID", `parameters: ${decoded.rejection.detail}`);
  return decoded.value;
}

function failureOf(error: unknown, call: Call, logger: Logger): { readonly code: string; readonly message: string } {
  if (error instanceof CallError) return { ...error.data, code: error.code, message: error.message };
  if (error instanceof z.ZodError) return { code: "REQUEST_INVALID", message: `parameters: ${z.prettifyError(error)}` };
  if (error instanceof RangeError) return { code: "REQUEST_TOO_LARGE", message: error.message };
  if (error instanceof NarsesError) return { code: error.code, message: error.message };
  logger.error({ method: call.method, error: describeError(error) }, "a control call failed");
  return { code: "INTERNAL", message: "the call failed; see the replica's log for the cause" };
}
