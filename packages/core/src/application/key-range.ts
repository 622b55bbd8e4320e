/** Interprets a {@link KeyRange}. Replicas, proof verifiers and tests share this code, so that they agree on it. */
import { AppRejection, RANGE_LIMIT_MAX, type AppEntry, type KeyRange, type OrderedReader } from "./application.ts";
import { compareUtf8 } from "../values/utf8-order.ts";

export interface KeyBounds {
  /** The inclusive lower bound. The empty string is below all keys. */
  readonly from: string;
  /** Returns whether a key is below the upper bound. It is true up to some key, and false from there on. */
  readonly isBelow: (key: string) => boolean;
  /** The maximum number of keys to look for. */
  readonly limit: number;
  /** True if the range had no limit. Finding `limit` keys then means that the range is too long. See {@link notCut}. */
  readonly whole: boolean;
  readonly reverse: boolean;
}

const LONE_SURROGATE = /\p{Surrogate}/u;

function textOf(name: string, value: unknown): string | undefined {
  if (value === undefined) return undefined;
  if (typeof value !== "string") throw new TypeError(`range: ${name} must be a string, got ${typeof value}`);
  if (LONE_SURROGATE.test(value))
    throw new TypeError(`range: ${name} must be well-formed Unicode, it has a lone surrogate`);
  return value;
}

/** Unknown fields are refused, because a misspelled field would silently select every key. */
const FIELDS: ReadonlySet<string> = new Set([
  "prefix",
  "from",
  "to",
  "after",
  "limit",
  "reverse",
] satisfies (keyof KeyRange)[]);

/** Validates a range and returns its bounds. @throws TypeError or RangeError if the range is invalid. */
export function keyBounds(range: KeyRange, limitMax: number = RANGE_LIMIT_MAX): KeyBounds {
  if (typeof range !== "object" || range === null)
    throw new TypeError(`range: give { prefix }, or { from, to }, got ${range === null ? "null" : typeof range}`);
  for (const name of Object.keys(range))
    if (!FIELDS.has(name))
      throw new TypeError(`range: there is no ${JSON.stringify(name)}; there are ${[...FIELDS].join(", ")}`);
  if (range.reverse !== undefined && typeof range.reverse !== "boolean")
    throw new TypeError(`range: reverse must be true or false, got ${typeof range.reverse}`);
  const prefix = textOf("prefix", range.prefix);
  const from = textOf("from", range.from);
  const to = textOf("to", range.to);
  if (prefix !== undefined && (from !== undefined || to !== undefined))
    throw new TypeError("range: give a prefix, or from and to, not both");
  if (textOf("after", range.after) !== undefined) return keyBounds(withoutAfter(range), limitMax);
  const whole = range.limit === undefined;
  const limit = range.limit ?? limitMax;
  if (!Number.isSafeInteger(limit) || limit < 1 || limit > limitMax) {
    throw new RangeError(`range: limit must be an integer from 1 to ${limitMax}, got ${String(limit)}`);
  }
  return {
    from: prefix ?? from ?? "",
    isBelow: belowOf(prefix, to),
    limit: limit + (whole ? 1 : 0),
    whole,
    reverse: range.reverse === true,
  };
}

/** Returns the same range without `after`, which proofs do not know. The range must be valid. */
export function withoutAfter({ after, ...range }: KeyRange): KeyRange {
  if (after === undefined) return range;
  const { prefix, ...bounded } = range;
  let [from, to] = prefix === undefined ? [range.from, range.to] : [prefix, behindPrefix(prefix)];
  if (range.reverse === true) to = to !== undefined && compareUtf8(to, after) < 0 ? to : after;
  else from = from !== undefined && compareUtf8(from, after) > 0 ? from : `${after}\0`;
  return { ...bounded, ...(from !== undefined && { from }), ...(to !== undefined && { to }) };
}

/**
 * Returns `found`, unless it is a truncated result that the caller would take for the whole range.
 * @throws AppRejection RANGE_TOO_LONG in that case.
 */
export function notCut<T>(found: readonly T[], { whole, limit }: KeyBounds): readonly T[] {
  if (!whole || found.length < limit) return found;
  const remedy = "give a `limit` and go on behind the last key, or take allEntries(store, range)";
  throw new AppRejection(
    "RANGE_TOO_LONG",
    `range: it has more than ${RANGE_LIMIT_MAX} entries, which one call gives at most; ${remedy}`,
    { limit: RANGE_LIMIT_MAX },
  );
}

function belowOf(prefix: string | undefined, to: string | undefined): KeyBounds["isBelow"] {
  if (prefix !== undefined) return (key) => key.startsWith(prefix) || compareUtf8(key, prefix) < 0;
  return to === undefined ? () => true : (key) => compareUtf8(key, to) < 0;
}

/**
 * Selects and sorts the keys of a range, for stores that keep their keys unordered.
 * @throws the error of {@link notCut}.
 */
export function keysInRange(keys: Iterable<string>, bounds: KeyBounds): readonly string[] {
  const { from, isBelow, limit, reverse } = bounds;
  const found = [...keys].filter((key) => compareUtf8(key, from) >= 0 && isBelow(key)).sort(compareUtf8);
  return notCut((reverse ? found.reverse() : found).slice(0, limit), bounds);
}

/** Calls `store.keys`. A stored rules file may pass a store of its own without that method, so its `range` is used. */
export function keysOfStore(
  store: Pick<OrderedReader, "range"> & Partial<OrderedReader>,
  range: KeyRange | undefined,
): readonly string[] {
  return store.keys?.(range) ?? store.range(range).map(({ key }) => key);
}

/**
 * Iterates over all entries of a range in key order, however many there are. It reads `RANGE_LIMIT_MAX` entries at a
 * time, so a write during the iteration is visible only if it falls in a part that has not been read yet.
 *
 * The cluster needs `parameters.orderedKeys`.
 *
 * @example
 * let total = 0;
 * for (const { value } of allEntries(store, { prefix: "balance/" })) total += Number(value);
 */
export function* allEntries(
  store: OrderedReader,
  range: Omit<KeyRange, "limit"> = {},
): Generator<AppEntry, void, undefined> {
  keyBounds(range);
  let page: KeyRange = { ...range, limit: RANGE_LIMIT_MAX };
  for (;;) {
    // A store that an application wraps may not know `after`.
    const part = store.range(withoutAfter(page));
    yield* part;
    const after = part.at(-1)?.key;
    if (after === undefined || part.length < RANGE_LIMIT_MAX) return;
    page = { ...page, after };
  }
}

const HIGHEST = 0x10_ffff;

/** Returns the lowest string above all strings that begin with `prefix`, or undefined if there is none. */
export function behindPrefix(prefix: string): string | undefined {
  const characters = [...prefix];
  for (let last = characters.pop(); last !== undefined; last = characters.pop()) {
    const code = last.codePointAt(0) ?? HIGHEST;
    // Skip the surrogate range, which holds no valid code points.
    if (code < HIGHEST) return characters.join("") + String.fromCodePoint(code === 0xd7ff ? 0xe000 : code + 1);
  }
  return undefined;
}
