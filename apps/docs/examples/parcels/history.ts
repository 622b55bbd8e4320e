import { defineTable, toHex, type OperationContext, type OrderedReader } from "narses";

export interface Revision<Value> {
  /** Counts the revisions of one row from 1. A block number would start again after a restore. */
  readonly number: number;
  readonly time: number;
  readonly signer: string;
  readonly row: Value;
}

/** Keeps every revision of each row. */
export function defineHistory<Value>(prefix: string) {
  const table = defineTable<Revision<Value>>(prefix);
  // The quotes keep the revisions of "P1" apart from those of "P10", and the zeros keep them in order.
  const keyOf = (id: string, number: number): string => JSON.stringify(id) + String(number).padStart(16, "0");

  /** Returns the revisions of a row that precede the number `before`, newest first. */
  function page(store: OrderedReader, id: string, limit: number, before = Number.MAX_SAFE_INTEGER): Revision<Value>[] {
    const range = { from: prefix + keyOf(id, 0), to: prefix + keyOf(id, before), reverse: true, limit };
    return store.range(range).map(({ value }) => value as Revision<Value>);
  }

  function append(context: Pick<OperationContext, "store" | "time" | "publicKey">, id: string, row: Value): void {
    const { store, time, publicKey } = context;
    const number = (page(store, id, 1)[0]?.number ?? 0) + 1;
    table.put(store, keyOf(id, number), { number, time, signer: toHex(publicKey), row });
  }

  return { table, page, append };
}
