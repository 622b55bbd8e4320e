import { defineTable, type AppReader, type AppStore } from "narses";

export interface Total {
  readonly count: number;
  readonly sum: number;
}

/** Keeps a count and a sum for each group of rows. Amounts must be integers, or rounding errors would pile up. */
export function defineTotals<Value>(prefix: string, partOf: (row: Value) => { group: string; amount: number }) {
  const totals = defineTable<Total>(prefix);
  const get = (store: AppReader, group: string): Total => totals.get(store, group) ?? { count: 0, sum: 0 };

  function add(store: AppStore, row: Value, sign: 1 | -1): void {
    const { group, amount } = partOf(row);
    const { count, sum } = get(store, group);
    if (count + sign === 0) totals.delete(store, group);
    else totals.put(store, group, { count: count + sign, sum: sum + sign * amount });
  }

  return {
    get,
    /** Call this with every write. A new row has no `before`, and a deleted one has no `after`. */
    update(store: AppStore, before: Value | undefined, after: Value | undefined): void {
      if (before !== undefined) add(store, before, -1);
      if (after !== undefined) add(store, after, 1);
    },
  };
}
