/** The register's tables, and the reads and writes that keep them consistent. */
import {
  assert,
  defineTable,
  toHex,
  type AppReader,
  type AppStore,
  type OrderedReader,
  type Row,
  type Table,
} from "@narses/core";
import { checkPartyKeys, SERVER_ROLES } from "./messages.ts";

/** Whom a key belongs to. */
export interface Holder<Role extends string = string> {
  readonly party: string;
  readonly role: Role;
  /** The name of the user or the worker within its party. A server's name is its role. */
  readonly name: string;
}

export type Kind = "user" | "worker" | "server";

export interface KeyRow extends Holder {
  readonly kind: Kind;
  readonly generation: number;
  /** An ended key keeps its row until its consent has expired, so that nobody can submit that consent again. */
  readonly hasEnded: boolean;
}

interface Group {
  /** A new generation ends all keys of the group with one write, however many a thief has added. */
  readonly generation: number;
  /** The number of rows, including ended keys and those of earlier generations. */
  readonly rows: number;
}

/** `partyOf` reads a party's row within a small budget, so the long encryption keys have a table of their own. */
const parties = defineTable<Readonly<Record<Kind, Group>>>("register/party/");
export const encryptionKeys: Table<string> = defineTable("register/encryption/");
const keys = defineTable<KeyRow>("register/key/").withIndex("holder", (row) => [
  row.party,
  row.kind,
  row.generation,
  row.name,
]);

export const ROWS_PER_HOLDER = 10;
export const ROWS_PER_PARTY: Readonly<Record<Kind, number>> = { user: 1_000, worker: 100, server: 3 * ROWS_PER_HOLDER };

export const partyNames = (store: OrderedReader): string[] => parties.all(store).map(({ id }) => id);
export const hasParty = (store: AppReader, party: string): boolean => parties.get(store, party) !== undefined;
export const rowOf = (store: AppReader, key: string): KeyRow | undefined => keys.get(store, key);

export function groupOf(store: AppReader, party: string, kind: Kind): Group {
  const groups = parties.get(store, party);
  assert(groups !== undefined, "every key has a party");
  return groups[kind];
}

function changeGroup(store: AppStore, party: string, kind: Kind, change: Partial<Group>): void {
  const groups = parties.get(store, party);
  assert(groups !== undefined, "every key has a party");
  const { generation, rows } = groups[kind];
  const changed = { generation: generation + (change.generation ?? 0), rows: rows + (change.rows ?? 0) };
  parties.put(store, party, { ...groups, [kind]: changed });
}

export function endGeneration(store: AppStore, party: string, kind: Kind): void {
  changeGroup(store, party, kind, { generation: 1 });
}

/** Expiry is left to timers, because replicas remember an answer of `partyOf` only if it has not read the time. */
export function validRowOf(publicKey: Uint8Array, store: AppReader): KeyRow | undefined {
  const row = keys.get(store, toHex(publicKey));
  if (row === undefined || row.hasEnded) return undefined;
  return row.generation === groupOf(store, row.party, row.kind).generation ? row : undefined;
}

/** Returns the rows of the current generation: those of one holder if it is named, and otherwise all. */
export function currentRows(store: OrderedReader, party: string, kind: Kind, name?: string): readonly Row<KeyRow>[] {
  const { generation } = groupOf(store, party, kind);
  return name === undefined
    ? keys.find(store, "holder", { equals: [party, kind, generation], limit: ROWS_PER_PARTY[kind] })
    : keys.find(store, "holder", { equals: [party, kind, generation, name], limit: ROWS_PER_HOLDER });
}

/** Returns one key of an earlier generation. */
export function outdatedKey(store: OrderedReader, party: string, kind: Kind): string | undefined {
  const { generation } = groupOf(store, party, kind);
  return keys.find(store, "holder", { from: [party, kind], to: [party, kind, generation], limit: 1 })[0]?.id;
}

export function addRow(store: AppStore, key: string, kind: Kind, { party, role, name }: Holder): void {
  const { generation } = groupOf(store, party, kind);
  keys.put(store, key, { party, role, name, kind, generation, hasEnded: false });
  changeGroup(store, party, kind, { rows: 1 });
}

export function endRow(store: AppStore, { id, value }: Row<KeyRow>): void {
  keys.put(store, id, { ...value, hasEnded: true });
}

export function deleteRow(store: AppStore, key: string): void {
  const row = keys.get(store, key);
  if (row === undefined) return;
  keys.delete(store, key);
  changeGroup(store, row.party, row.kind, { rows: -1 });
}

export function setParty(store: AppStore, party: string, given: unknown): void {
  const own = checkPartyKeys(party, given);
  if (!hasParty(store, party)) {
    const empty = { generation: 0, rows: 0 };
    parties.put(store, party, { user: empty, worker: empty, server: empty });
  }
  for (const kind of ["user", "worker", "server"] as const) endGeneration(store, party, kind);
  for (const role of SERVER_ROLES) {
    const key = own[role];
    const isRepeated = SERVER_ROLES.some((other) => other !== role && own[other] === key);
    if (isRepeated || (keys.get(store, key)?.party ?? party) !== party)
      throw new RangeError(`the ${role} key of ${party} is in use already, so make another: ${key}`);
    deleteRow(store, key);
    addRow(store, key, "server", { party, role, name: role });
  }
  if (own.encryptionKey === undefined) encryptionKeys.delete(store, party);
  else encryptionKeys.put(store, party, own.encryptionKey);
}
