/**
 * Runs one operation of the state machine in a transaction, and turns any outcome into a result. The result root covers
 * every byte of a result, so a result must not depend on the JavaScript engine. For that reason the text of an
 * unexpected error goes only to the log.
 */
import {
  AnswersLater,
  AppRejection,
  atOnce,
  describeError,
  plainRefusalOf,
  requestId,
  type Behaviours,
  type Bundle,
  type Caller,
  type ClientId,
  type LogFields,
  type Logger,
  type Operation,
  type OperationContext,
  type OrderedStore,
  type SeqNum,
  type StateMachine,
  type StateReader,
} from "@narses/core";
import { decodePart, decodePayload, encodePayload, encodeResult, withEvents, type OperationResult } from "@narses/wire";
import { runChange, type CurrentEpoch } from "../reconfiguration/change.ts";
import { membershipOf } from "../reconfiguration/membership.ts";
import { endLease, leaseReader, leaseStore, useLease, type StoreLease } from "../state/app-store.ts";
import { appVersionIn } from "./app-version.ts";
import type { ValueCache } from "../state/value-cache.ts";
import { DeterminismViolation } from "../guard/violation.ts";
import { REJECTION_CODE_LENGTH_MAX, REJECTION_MESSAGE_LENGTH_MAX, RESULT_BYTES_MAX } from "../limits.ts";
import type { Overlay } from "../state/overlay.ts";
import { checkTimerId, checkTimerTime, removeTimer, setTimer } from "../timers/timers.ts";
import { chargeOf, workExceeded, type Meter } from "../work/meter.ts";
import { changePrice, TIMER_PRICE, valuePrice, writePrice } from "../work/prices.ts";

/** The context that all operations of a bundle share. */
export interface BundleContext {
  readonly state: Overlay;
  /** The cache of decoded values. Without it, every read decodes. */
  readonly known?: ValueCache | undefined;
  /** Counts the work, if the cluster has a budget. The caller begins it for each operation. */
  readonly meter?: Meter | undefined;
  /** True if the cluster keeps an index of the application's keys. */
  readonly ordered: boolean;
  readonly app: StateMachine;
  readonly logger: Logger;
  /** The time of the slot, in Unix milliseconds. */
  readonly time: number;
  /** The time of the previous slot, in Unix milliseconds. */
  readonly previousTime: number;
  /** The version of the state machine's rules that is in effect. */
  readonly version: number;
  readonly does: Behaviours;
  readonly seq: SeqNum;
  /** The client that submitted the operations, and the first request id. */
  readonly bundle: Pick<Bundle, "client" | "publicKey" | "ridFirst">;
  /** The id of the timer that runs the operation. Undefined when a client submitted the operation. */
  readonly timer?: string;
  /** The epoch that reconfigurations are checked against. If absent, every reconfiguration is rejected. */
  readonly epoch?: CurrentEpoch | undefined;
  /** Returns the random number generator for the operation at this index of the bundle. */
  readonly random: (operation: number) => () => number;
}

/** Locates one operation within its bundle. */
export interface OperationPosition {
  readonly kind: Operation["kind"];
  /** The bundle's payloads, as copied by {@link ownPayloads}. This operation's payload is the range [`from`, `to`). */
  readonly payloads: Uint8Array;
  readonly from: number;
  readonly to: number;
  /** The index of the operation in its bundle. */
  readonly index: number;
  /** The maximum size of the encoded result, in bytes. */
  readonly bytesMax: number;
  /** The party of the bundle's key, if the application gets to know it. */
  readonly party?: string | undefined;
}

const notExecuted = (code: string, message: string): Uint8Array =>
  encodeResult({ status: "not-executed", code, message });
const rejected = (code: string, message: string): Uint8Array =>
  encodeResult({ status: "rejected", code, message, data: {} });

/** The encoded results of operations that were ordered but not executed. */
export const NOT_EXECUTED: Readonly<
  Record<"already" | "window" | "order" | "unknown" | "evicted" | "full" | "session" | "deferred", Uint8Array>
> = {
  already: notExecuted(
    "ALREADY_EXECUTED",
    "this request id was executed before, and its result is not kept for this bundle",
  ),
  window: notExecuted("OUT_OF_WINDOW", "this request id is too far above the lowest one not yet executed"),
  order: notExecuted("OUT_OF_ORDER", "the request before this bundle is not executed yet"),
  full: notExecuted(
    "STATE_FULL",
    "the replicated state has no room where this bundle writes; nothing of it was executed, and its request ids are used up",
  ),
  session: notExecuted(
    "SESSION_FULL",
    "the replicated state has no room for this session; nothing of the bundle was executed, and its request ids are not used up",
  ),
  deferred: notExecuted("WORK_DEFERRED", "the block had no room for this work; submit it again"),
  unknown: notExecuted("SESSION_UNKNOWN", "this session is anchored at a slot of the future"),
  evicted: notExecuted("EVICTED", "this session is not open any more; open another one"),
};

const BAD_OPERATION = rejected("BAD_OPERATION", "the payload is not valid msgpack");
const NO_QUERY = rejected("BAD_OPERATION", "this state machine answers no queries");
const INTERNAL = rejected("INTERNAL", "the state machine failed; the replicas' logs tell why");
const TOO_LARGE = rejected(
  "RESULT_TOO_LARGE",
  "the result is larger than the cluster allows; the operation was undone",
);

/** Returns the result of an operation that has passed its limit. It is refused only if it had the whole budget. */
function outOfWork(meter: Meter): Uint8Array {
  const { workMax, limit } = meter;
  if (limit < workMax) return NOT_EXECUTED.deferred;
  return encodeResult({ status: "rejected", ...workExceeded(meter), data: { workMax } });
}

/** Returns what replaces a result that does not fit. */
const outOfRoom = ({ length }: Uint8Array, { does }: Pick<OperationInfo, "does">): Uint8Array =>
  does.defersLargeResults && length <= RESULT_BYTES_MAX ? NOT_EXECUTED.deferred : TOO_LARGE;

/**
 * Copies all payloads of a bundle into one buffer, which is the same on every replica. The copy is needed because the
 * application may keep or modify anything it is given. A separate copy per operation would cost as much as executing
 * the operation.
 */
export function ownPayloads(operations: readonly Operation[]): Uint8Array {
  let bytes = 0;
  for (const { payload } of operations) bytes += payload.length;
  const copy = new Uint8Array(bytes);
  let at = 0;
  for (const { payload } of operations) {
    copy.set(payload, at);
    at += payload.length;
  }
  return copy;
}

/**
 * Builds the context that the application receives for one operation. Every member is an own property, because composed
 * state machines pass the context on as `{ ...context, store }`. Each event is encoded when it is emitted, and appended
 * to `events`.
 */
function operationContext(
  store: StoreLease,
  common: BundleContext,
  index: number,
  events: Uint8Array[],
): OperationContext & { readonly store: OrderedStore } {
  const { time, previousTime, seq, bundle, random, timer, version, meter } = common;
  const { client, ridFirst } = bundle;
  const rid = requestId(ridFirst + index);
  const publicKey = bundle.publicKey.slice();
  return {
    store,
    time,
    seq,
    client,
    publicKey,
    rid,
    random: random(index),
    previousTime,
    timer,
    version,
    membership: common.epoch && membershipOf(common.epoch.cluster, common.epoch.clusterId),
    charge: chargeOf(meter),
    emit(event) {
      const bytes = encodePayload(event);
      useLease(store, () => void events.push(bytes));
      meter?.spend(valuePrice(bytes));
    },
    schedule(id, at, operation) {
      const timer = {
        id: checkTimerId(id),
        at: checkTimerTime(at),
        client,
        publicKey: bundle.publicKey,
        rid,
        payload: encodePayload(operation),
      };
      useLease(store, (state) => setTimer(state, timer));
      meter?.spend(TIMER_PRICE + writePrice(undefined, timer.payload));
    },
    cancel(id) {
      const checked = checkTimerId(id);
      meter?.spend(TIMER_PRICE);
      return useLease(store, (state) => removeTimer(state, checked));
    },
  };
}

/**
 * Executes one operation and returns the encoded result. Its writes stay only if the result is "ok".
 * @throws a failure of the state store.
 */
export function runOperation(
  common: BundleContext,
  { kind, payloads, from, to, index, bytesMax, party }: OperationPosition,
): Uint8Array {
  const { app, state, time, seq, meter } = common;
  if (meter?.allows(valuePrice(payloads, from, to)) === false) return outOfWork(meter);
  const payload = decodePart(payloads, from, to);
  if (!payload.ok) return BAD_OPERATION;
  if (kind === "query")
    return query(
      payload.value,
      {
        app,
        state,
        meter,
        ordered: common.ordered,
        place: { time, seq },
        caller: () => callerOf(common.bundle, party),
      },
      infoOf(common, index, bytesMax),
    );
  if (kind === "change") {
    // The price is capped, so that no budget can be too small for the reconfiguration that raises it.
    if (meter?.allows(Math.min(changePrice(payload.value), meter.workMax - meter.used)) === false)
      return outOfWork(meter);
    state.begin();
    const decided = runChange(state, seq, payload.value, common.epoch, time);
    state.commit();
    return decided;
  }
  state.begin();
  const store = leaseStore(state, common.ordered, common.known, meter);
  const events: Uint8Array[] = [];
  let bytes: Uint8Array;
  let ok = true;
  try {
    const context = withParty(operationContext(store, common, index, events), party);
    bytes = resultOf(app.apply(payload.value, context), meter);
    if (events.length > 0) bytes = withEvents(bytes, events);
  } catch (error) {
    bytes = encodeFailure(infoOf(common, index, bytesMax), error, meter);
    ok = false;
  }
  endLease(store); // This throws if the store itself failed, because such a failure must not become a result.
  const fits = bytes.length <= bytesMax;
  if (ok && fits) state.commit();
  else state.rollback();
  common.known?.endOperation(ok && fits);
  return fits || meter?.isExceeded === true ? bytes : outOfRoom(bytes, common);
}

/** Without a party there is no such field, because a question that returns its caller must replay byte for byte. */
const withParty = <T extends object>(value: T, party: string | undefined): T =>
  party === undefined ? value : Object.assign(value, { party });

/** Returns what `caller()` gives to a question. */
export const callerOf = ({ client, publicKey }: Caller, party: string | undefined): Caller =>
  withParty({ client, publicKey: new Uint8Array(publicKey) }, party);

const infoOf = ({ logger, seq, bundle, does }: BundleContext, index: number, bytesMax: number): OperationInfo => ({
  logger,
  does,
  bytesMax,
  seq,
  rid: bundle.ridFirst + index,
  client: bundle.client,
});

/** The context of a query, whether or not the query is ordered. */
export interface QueryContext {
  readonly app: StateMachine;
  readonly state: StateReader;
  readonly ordered: boolean;
  /** Counts the work, if the cluster has a budget. */
  readonly meter?: Meter | undefined;
  /** The time and slot of the state. Each property is read only if the state machine asks for it. */
  readonly place: { readonly time: number; readonly seq: SeqNum };
  /** Returns the client that asks, or throws if the question is not signed. */
  readonly caller: () => Caller;
}

/** Identifies an operation in the log, and bounds the size of its result. */
export interface OperationInfo {
  readonly logger: Logger;
  /** The maximum size of the encoded result, in bytes. */
  readonly bytesMax: number;
  readonly seq: SeqNum;
  readonly rid?: number;
  readonly client?: ClientId;
  readonly does: Behaviours;
}

/**
 * Answers a query that was not ordered. The encoded result is the same as an ordered query would get in this state.
 * @throws a failure of the state store.
 */
export function runQuery(payload: Uint8Array, context: QueryContext, info: OperationInfo): Uint8Array {
  if (context.meter?.allows(valuePrice(payload)) === false) return outOfWork(context.meter);
  const question = decodePayload(payload);
  return question.ok ? query(question.value, context, info) : BAD_OPERATION;
}

function query(
  question: unknown,
  { app, state, ordered, place, caller, meter }: QueryContext,
  info: OperationInfo,
): Uint8Array {
  if (app.query === undefined) return NO_QUERY;
  const store = leaseReader(state, ordered, meter);
  const queryContext = {
    store,
    caller,
    charge: chargeOf(meter),
    get time() {
      return place.time;
    },
    get seq() {
      return place.seq;
    },
    get version() {
      return useLease(store, appVersionIn);
    },
  };
  let bytes: Uint8Array;
  try {
    bytes = resultOf(app.query(question, queryContext), meter);
  } catch (error) {
    bytes = encodeFailure(info, error, meter);
  }
  endLease(store); // This throws if the store itself failed.
  return bytes.length <= info.bytesMax || meter?.isExceeded === true ? bytes : outOfRoom(bytes, info);
}

/** The error message for a state machine that is not synchronous. */
export const RETURNED_PROMISE = "the state machine returned a promise: apply and query must be synchronous";

/** @throws OutOfWork also if the application has caught that error and returned. */
function resultOf(value: unknown, meter: Meter | undefined): Uint8Array {
  const bytes = encodeResult({ status: "ok", value: atOnce(value, RETURNED_PROMISE) ?? null });
  meter?.spend(valuePrice(bytes));
  return bytes;
}

/**
 * If `error` reports that the state machine returned a promise, logs the reason once that promise rejects. The error
 * itself does not contain the reason.
 */
export function logLater(logger: Logger, fields: LogFields, error: unknown): void {
  if (!(error instanceof AnswersLater)) return;
  error.whenFailed((reason) =>
    logger.error(
      { ...fields, stack: describeError(reason) },
      "the state machine returned a promise instead of a result, and that promise was rejected",
    ),
  );
}

function encodeFailure(
  { logger, seq, rid, client, does }: OperationInfo,
  error: unknown,
  meter: Meter | undefined,
): Uint8Array {
  // Only the determinism guard throws this error, and other replicas may run without the guard. The error therefore
  // stops the replica instead of becoming a result.
  if (error instanceof DeterminismViolation) throw error;
  if (meter?.isExceeded === true) return outOfWork(meter);
  const refusal = refusalOf((does.refusesPlainly ? plainRefusalOf(error) : undefined) ?? error);
  if (refusal !== undefined) {
    try {
      const bytes = encodeResult(refusal);
      if (bytes.length <= RESULT_BYTES_MAX) return bytes;
    } catch {
      // Data that msgpack cannot encode is a bug in the application, and is reported as INTERNAL below.
    }
  }
  const fields = {
    seq,
    ...(rid !== undefined && { rid }),
    ...(client !== undefined && { client }),
    stack: describeError(error),
  };
  logger.error(fields, "the state machine threw an unexpected error: the operation is undone and rejected as INTERNAL");
  logLater(logger, fields, error);
  return INTERNAL;
}

/**
 * Converts an application's rejection to a result, or returns undefined for any other error. The name is checked as
 * well as the class, so an `AppRejection` from a second copy of `@narses/core` is recognized.
 */
export function refusalOf(error: unknown): OperationResult | undefined {
  if (!(error instanceof AppRejection) && (error as { name?: unknown } | null)?.name !== "AppRejection")
    return undefined;
  const { code, message, data } = error as { code?: unknown; message?: unknown; data?: unknown };
  if (
    typeof code !== "string" ||
    code.length === 0 ||
    code.length > REJECTION_CODE_LENGTH_MAX ||
    typeof message !== "string"
  )
    return undefined;
  if (typeof data !== "object" || data === null) return undefined;
  return { status: "rejected", code, message: message.slice(0, REJECTION_MESSAGE_LENGTH_MAX), data: { ...data } };
}
