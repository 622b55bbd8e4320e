/** Gives a type to the values that a state machine stores under one prefix. */
import type { AppReader, AppStore, KeyRange, OrderedReader } from "./application.ts";
import { allEntries } from "./key-range.ts";
import { storable } from "./storable.ts";

/** One row of a table. */
export interface Row<Value> {
  /** The key without the table's prefix. */
  readonly id: string;
  readonly value: Value;
}

/** The keys with one prefix, whose values all have one type. A table holds no data, so each method takes the store. */
export interface Table<Value> {
  /** Returns the value of a row, or undefined if there is no such row. */
  get(store: AppReader, id: string): Value | undefined;
  /**
   * Stores a row. Fields that are undefined are left out.
   * @throws AppRejection VALUE_INVALID, which names the field, if the value holds a bigint or a class instance.
   */
  put(store: AppStore, id: string, value: Value): void;
  /** Removes a row. Nothing happens if there is no such row. */
  delete(store: AppStore, id: string): void;
  /** Returns one page of rows in order of id. Pass the last id of a page as `after` to get the next page. */
  page(store: OrderedReader, page: Pick<KeyRange, "after" | "reverse"> & { readonly limit: number }): Row<Value>[];
  /** Returns all rows in order of id. */
  all(store: OrderedReader): Row<Value>[];
}

/**
 * Defines a table, which stores the row `id` under the key `prefix + id`. No prefix may begin with that of another table.
 *
 * @example
 * const accounts = defineTable<{ balance: number }>("account/");
 * accounts.put(store, "alice", { balance: 5 });
 * const balance = accounts.get(store, "alice")?.balance ?? 0;
 */
export function defineTable<Value>(prefix: string): Table<Value> {
  const rowOf = ({ key, value }: { readonly key: string; readonly value: unknown }): Row<Value> => ({
    id: key.slice(prefix.length),
    value: value as Value,
  });
  return {
    get: (store, id) => store.get(prefix + id) as Value | undefined,
    put: (store, id, value) => store.put(prefix + id, storable(value, "value")),
    delete: (store, id) => store.delete(prefix + id),
    page: (store, { after, ...page }) =>
      store.range({ ...page, prefix, ...(after !== undefined && { after: prefix + after }) }).map(rowOf),
    all: (store) => Array.from(allEntries(store, { prefix }), rowOf),
  };
}
