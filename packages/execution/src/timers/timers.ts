/**
 * Stores the application's timers in the replicated state. Each timer has a record under "t/ID" and an entry in the
 * index "t", which is sorted by time and then by id. Due timers run at the start of a slot, so every replica runs the
 * same timers in the same block.
 */
import {
  keyBounds,
  NarsesError,
  RANGE_LIMIT_MAX,
  requestId,
  type ClientId,
  type RequestId,
  type StateReader,
  type StateStore,
} from "@narses/core";
import { addKey, decodeOwnPayload, encodePayload, indexedKeys, removeKey } from "@narses/wire";
import { TIMER_PREFIX } from "../state/state-keys.ts";
import { countTimer } from "./migration.ts";

const INDEX = "t";
/** The key of the root of that index. Most applications have no timers, and so no root. */
const INDEX_ROOT = "i/t/0";
/** The maximum length of a timer id, in UTF-8 bytes. A longer id throws a RangeError in the application. */
const ID_BYTES_MAX = 255;
/** The number of hex digits of a time in the index. 2^53 has 14 hex digits. */
const TIME_DIGITS = 14;
const utf8 = new TextEncoder();

export interface Timer {
  readonly id: string;
  /** The time at which the timer is due, in Unix milliseconds. */
  readonly at: number;
  /** The client that scheduled the timer. The timer runs with this client's id, public key and request id. */
  readonly client: ClientId;
  readonly publicKey: Uint8Array;
  readonly rid: RequestId;
  /** The encoded operation. */
  readonly payload: Uint8Array;
}

type Writable = StateReader & Pick<StateStore, "put" | "delete">;

const recordKey = (id: string): string => TIMER_PREFIX + id;
const indexKey = ({ id, at }: Pick<Timer, "id" | "at">): string => at.toString(16).padStart(TIME_DIGITS, "0") + id;

/**
 * Validates a timer id. The outcome depends only on the argument, so it is the same on every replica.
 * @throws TypeError or RangeError for an invalid id.
 */
export function checkTimerId(id: unknown): string {
  if (typeof id !== "string" || id.length === 0)
    throw new TypeError(`a timer's id must be a non-empty string, got ${typeof id}`);
  if (utf8.encode(id).length > ID_BYTES_MAX || /\p{Surrogate}/u.test(id))
    throw new RangeError(`a timer's id must be well-formed Unicode of at most ${ID_BYTES_MAX} UTF-8 bytes`);
  return id;
}

/** Validates a timer's time, and rounds it up to a whole millisecond. */
export function checkTimerTime(at: unknown): number {
  const whole = typeof at === "number" ? Math.ceil(at) : Number.NaN;
  if (!Number.isSafeInteger(whole) || whole < 0)
    throw new RangeError(`a timer's time must be in Unix milliseconds from 0, got ${String(at)}`);
  return whole;
}

function readTimer(state: StateReader, id: string): Timer | undefined {
  const bytes = state.get(recordKey(id));
  if (bytes === undefined) return undefined;
  const decoded = decodeOwnPayload(bytes);
  if (!decoded.ok)
    throw new NarsesError(
      "DATA_CORRUPT",
      `timer ${JSON.stringify(id)} of the state cannot be decoded; follow the runbook for a lost disk`,
    );
  const [at, client, publicKey, rid, payload] = decoded.value as [number, ClientId, Uint8Array, number, Uint8Array];
  return { id, at, client, publicKey, rid: requestId(rid), payload };
}

/** Stores a timer, replacing any timer with the same id. */
export function setTimer(state: Writable, timer: Timer): void {
  removeTimer(state, timer.id);
  const { at, client, publicKey, rid, payload } = timer;
  state.put(recordKey(timer.id), encodePayload([at, client, publicKey, rid, payload]));
  addKey(state, INDEX, indexKey(timer));
  countTimer(state, timer, { pending: 1 });
}

/** Removes a timer, and returns whether it existed. */
export function removeTimer(state: Writable, id: string): boolean {
  const timer = readTimer(state, id);
  if (timer === undefined) return false;
  state.delete(recordKey(id));
  removeKey(state, INDEX, indexKey(timer));
  countTimer(state, timer, { pending: -1 });
  return true;
}

/** Returns up to `limit` timers that are due at or before `time`, earliest first. */
export function dueTimers(state: StateReader, time: number, limit: number): readonly Timer[] {
  if (state.get(INDEX_ROOT) === undefined) return [];
  const ids = indexedKeys(state, INDEX, keyBounds({ to: indexKey({ id: "", at: time + 1 }), limit })).map((key) =>
    key.slice(TIME_DIGITS),
  );
  return ids.flatMap((id) => readTimer(state, id) ?? []);
}

export const timerPlace = (timer: Timer): string => indexKey(timer);

/** Yields every timer, earliest first. With the `timerPlace` of a timer as `start`, it begins after that one. */
export function* allTimers(state: StateReader, start: string = ""): Generator<Timer> {
  for (let after: string | undefined = start; after !== undefined;) {
    const keys: readonly string[] = indexedKeys(state, INDEX, keyBounds({ after, limit: RANGE_LIMIT_MAX }));
    for (const key of keys) {
      const timer = readTimer(state, key.slice(TIME_DIGITS));
      if (timer !== undefined) yield timer;
    }
    after = keys[RANGE_LIMIT_MAX - 1];
  }
}

/**
 * Returns when the earliest timer is due, in Unix milliseconds, or undefined if there is no timer. `timeMs` is the
 * agreed time so far. A timer that is due by then yields 0, so it runs at once even if the local clock was set back.
 */
export function nextTimer(state: StateReader, timeMs = 0): number | undefined {
  if (state.get(INDEX_ROOT) === undefined) return undefined;
  const [first] = indexedKeys(state, INDEX, keyBounds({ limit: 1 }));
  if (first === undefined) return undefined;
  const atMs = Number.parseInt(first.slice(0, TIME_DIGITS), 16);
  return atMs <= timeMs ? 0 : atMs;
}
