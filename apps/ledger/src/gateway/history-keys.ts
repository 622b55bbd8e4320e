/**
 * The layout of the history. Values are JSON, and numbers in keys have a fixed width so that they sort.
 *
 *   progress                    which blocks the history has, and the position of `syncDatabase`
 *   block/SEQ                   a block's summary
 *   hash/HASH                   the number of that block
 *   all/SEQ.POSITION.LEG        a movement
 *   account/ID/SEQ.POSITION.LEG the same movement, for its payer and for its payee
 *   asset/CODE/SEQ.POSITION.LEG the same movement, for its asset
 *   texts/SEQ                   the references and idempotency keys of a block, in lower case
 *   name/id/ID                  an account, under its id in lower case and as it is written
 *
 * Each list has its own copy of a movement, so a page is one sequential read however large the history is.
 */
import type { RecordStore } from "@narses/storage";
import type { Movement } from "./api.ts";

/** The location of an operation. */
export interface Cursor {
  readonly seq: number;
  readonly position: number;
}

/** An account that is known only from its payments has neither field. */
export interface StoredAccount {
  readonly name?: string | undefined;
  readonly opened?: Cursor;
}

export type StoredTexts = readonly (readonly [position: number, reference: string, idempotencyKey: string])[];

const padded = (value: number, width: number): string => String(value).padStart(width, "0");
export const seqKey = (seq: number): string => padded(seq, 17);
export const cursorKey = ({ seq, position }: Cursor): string => `${seqKey(seq)}.${padded(position, 9)}`;
export const nameKey = (id: string): string => `name/${id.toLowerCase()}/${id}`;

/** Returns the range of the keys that begin with `prefix`, and whose rest sorts before `end`. */
export const under = (prefix: string, end = "~"): { readonly gte: string; readonly lt: string } => ({
  gte: prefix,
  lt: prefix + end,
});

export function movementKeys(movement: Movement, leg: number): readonly string[] {
  const { from, to, asset } = movement;
  const place = `${cursorKey(movement)}.${padded(leg, 3)}`;
  return ["all", `account/${from}`, `account/${to}`, `asset/${asset}`].map((list) => `${list}/${place}`);
}

/** Reads the last `limit` values of a range, latest first. */
export async function latestOf<T>(records: RecordStore, range: ReturnType<typeof under>, limit: number): Promise<T[]> {
  const values: T[] = [];
  for await (const [, text] of records.entries({ ...range, limit, reverse: true })) values.push(JSON.parse(text) as T);
  return values;
}
