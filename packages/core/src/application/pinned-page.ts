/**
 * Reads a page of a table or an index that is pinned to the range between two keys. Results depend on the calls of the
 * store and on the text of the refusals, so neither may ever change.
 */
import { AppRejection, type AppEntry, type KeyRange, type OrderedReader } from "./application.ts";
import { behindPrefix, keyBounds, keysOfStore } from "./key-range.ts";
import { compareUtf8 } from "../values/utf8-order.ts";

export interface PageEnd {
  /** The last key that belongs to the page. It need not exist. */
  readonly key: string;
  /** The name of the option that has set the end. */
  readonly option: string;
  /** Converts a key into a value for that option. */
  readonly positionOf: (key: string) => string;
}

/** An end can only narrow a range, so a client cannot use it to read beyond the bounds that the handler has set. */
function endingAt(range: KeyRange, key: string): KeyRange {
  const { from, isBelow, reverse } = keyBounds(range);
  const { prefix, ...rest } = range;
  const to = prefix === undefined ? range.to : behindPrefix(prefix);
  const whole = { ...rest, from, ...(to !== undefined && { to }) };
  if (reverse) return compareUtf8(key, from) > 0 ? { ...whole, from: key } : whole;
  return isBelow(key) ? { ...whole, to: `${key}\0` } : whole;
}

/**
 * Returns all entries of the range up to its end.
 * @throws AppRejection RANGE_TOO_LONG if they are more than the limit, and VALUE_INVALID if the end precedes the start.
 */
export function pinnedPage(store: OrderedReader, range: KeyRange, end: PageEnd): readonly AppEntry[] {
  const { after, limit, reverse } = range;
  const pinned = endingAt(range, end.key);
  if (after !== undefined && compareUtf8(end.key, after) * (reverse === true ? -1 : 1) < 0)
    throw new AppRejection("VALUE_INVALID", `${end.option} must not come before after, in the order of the page`);
  const entries = store.range(pinned);
  const [middle, last] = [entries[Math.floor(entries.length / 2)], entries.at(-1)];
  if (middle === undefined || last === undefined || entries.length !== limit) return entries;
  // The limit may be the highest that a store accepts, so a second read looks for a further key.
  if (keysOfStore(store, { ...pinned, after: last.key, limit: 1 }).length === 0) return entries;
  const message = `the page has more than ${limit} rows up to ${end.option}; divide it at data.splitAt`;
  throw new AppRejection("RANGE_TOO_LONG", message, { limit, splitAt: end.positionOf(middle.key) });
}
