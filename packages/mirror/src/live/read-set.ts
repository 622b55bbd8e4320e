/** Notes what a handler reads, so that it needs to run again only when a block touches that. */
import { compareUtf8, keyBounds, type KeyRange, type OrderedReader, keysOfStore } from "@narses/core";
import { APP_KEY_BYTES_MAX } from "@narses/execution";

/** These names stand for more than one key. No key of an application has a lone surrogate, so none equals them. */
export const EVERY_BLOCK = "\ud800block";
export const blocksOf = (client: string): string => `\ud800${client}`;

export interface NotedRange {
  /** Every key of the range begins with this text. */
  readonly prefix: string;
  readonly contains: (key: string) => boolean;
}

function sharedPrefix({ prefix, from = "", to = "" }: KeyRange): string {
  let length = 0;
  while (length < from.length && from[length] === to[length]) length++;
  return prefix ?? from.slice(0, length);
}

export class ReadSet {
  readonly keys: Set<string> = new Set();
  readonly ranges: NotedRange[] = [];
  /** True if the handler has asked who its caller is, which includes the caller's party. */
  hasSeenCaller = false;

  get size(): number {
    return this.keys.size + this.ranges.length;
  }

  /** Each read is noted before it is made, because a refusal such as RANGE_TOO_LONG depends on the state too. */
  noting(store: OrderedReader): OrderedReader {
    return {
      get: (key) => {
        if (typeof key === "string" && key.length <= APP_KEY_BYTES_MAX) this.keys.add(key);
        return store.get(key);
      },
      range: (range = {}) => this.#list(range, () => store.range(range)),
      keys: (range = {}) => this.#list(range, () => keysOfStore(store, range)),
    };
  }

  #list<Item extends string | { readonly key: string }>(range: KeyRange, list: () => readonly Item[]): readonly Item[] {
    const { from, isBelow, limit, reverse } = keyBounds(range);
    // A listing that has reached its limit does not depend on the keys beyond its last one.
    let last: string | undefined;
    const isBeyond = (key: string): boolean => last !== undefined && compareUtf8(key, last) * (reverse ? -1 : 1) > 0;
    const contains = (key: string): boolean => compareUtf8(key, from) >= 0 && isBelow(key) && !isBeyond(key);
    this.ranges.push({ prefix: sharedPrefix(range).slice(0, APP_KEY_BYTES_MAX), contains });
    const found = list();
    const item = found[limit - 1];
    if (item !== undefined) last = typeof item === "string" ? item : item.key;
    return found;
  }
}
