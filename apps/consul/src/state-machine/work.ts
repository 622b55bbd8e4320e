/** What one operation works on: the store, the counters, and the list of what it has changed. */
import type { Signer } from "@narses/coordination/machine";
import { AppRejection, type AppReader, type AppStore, type OrderedReader, type OrderedStore, type Table } from "narses";
import { behavioursOf } from "./behaviours.ts";
import type { Context } from "./operations.ts";

const META_KEY = "meta";

/** The quota of a cluster whose genesis names none. */
export const QUOTA_BYTES_DEFAULT: number = 2 ** 31;

/** Locks, gateways and the outputs of checks may pass the quota by this much. All replicas must use the same value. */
const RESERVE_BYTES_MAX: number = 16 << 20;
/** The most characters of a registration as JSON. Gateways refuse less, so this limit stops only a faulty one. */
const SPEC_LENGTH_MAX: number = 80 << 10;

/** A deletion of a whole prefix whose keys are hidden, but not all removed yet. */
export interface Sweep {
  readonly prefix: string;
  /** It hides the entries with a lower era. */
  readonly era: number;
  readonly index: number;
  /** The stored name at which the removal continues. */
  readonly from: string;
}

export interface Meta {
  readonly datacenter: string;
  readonly quotaBytes: number;
  /** The public keys, in hex, that may change the registrations of every node, unless there are grants. */
  managers: readonly string[];
  /** The index of the last change. */
  index: number;
  /** The size of all records, which the quota limits. */
  bytes: number;
  /** The number of topics that were ever retired, and the index of all topics that are not stored. */
  retired: number;
  floor: number;
  /** The number of prefixes that were ever deleted. */
  era: number;
  sweeps: readonly Sweep[];
  /** The numbers of the marks in `session-records.ts`. They are missing until the first mark. */
  endings?: number;
  cuts?: number;
  /** The number of leases that were ever granted. */
  leases: number;
  /** The cluster in which the state was last served. */
  cluster: string | null;
  /** The index at which the last restore continued. No answer has a lower one. */
  restoredIndex?: number;
}

export const metaOf = (store: AppReader): Meta => store.get(META_KEY) as Meta;
export const saveMeta = (store: AppStore, meta: Meta): void => store.put(META_KEY, meta);

export interface View {
  readonly store: OrderedReader;
  readonly meta: Meta;
}

export interface Work extends View {
  readonly store: OrderedStore;
  readonly context: Context;
  readonly signer: Signer;
  /** The index that all changes of this operation get. */
  readonly index: number;
  /** The topics whose waiting queries a gateway must look at. They are neither hashed nor stored. */
  readonly topics: string[];
  /** The size of the services that this operation has read only for their names. */
  serviceBytes: number;
}

/** The gateway turns each code into an HTTP status, and sends the message as the body. */
export type RefusalCode = "INVALID" | "FORBIDDEN" | "BUSY" | "FAILED";

export const refusal = (code: RefusalCode, message: string): AppRejection => new AppRejection(code, message);

export const denial = (reason: string): AppRejection => refusal("FORBIDDEN", `Permission denied: ${reason}`);

export function checkQuota({ meta }: Work): void {
  if (meta.bytes < meta.quotaBytes) return;
  throw refusal("FAILED", `the datacenter has used its quota of ${meta.quotaBytes} bytes; delete keys or services`);
}

/** Returns whether a write that the quota lets pass may add this many bytes. */
export const fitsReserve = ({ meta, context }: Work, added: number): boolean =>
  !behavioursOf(context).limitsReserve || added <= 0 || meta.bytes + added <= meta.quotaBytes + RESERVE_BYTES_MAX;

export function checkReserve(work: Work, added: number): void {
  if (!fitsReserve(work, added)) checkQuota(work);
}

/** Timers must read these records later, so none may be too large for the budget of work. */
export function checkSpecs({ context }: Work, ...specs: readonly unknown[]): void {
  if (behavioursOf(context).limitsSpecs && specs.some((spec) => sizeOf(spec) > SPEC_LENGTH_MAX))
    throw refusal(
      "INVALID",
      `a node, service, check, session or query has at most ${SPEC_LENGTH_MAX} characters as JSON`,
    );
}

export const sizeOf = (record: unknown): number => (record === undefined ? 0 : JSON.stringify(record).length);

/** Stores a record, or deletes it if it is undefined, and counts its size. */
export function save<Value>({ store, meta }: Work, table: Table<Value>, id: string, record: Value | undefined): void {
  meta.bytes += sizeOf(record) - sizeOf(table.get(store, id));
  if (record === undefined) table.delete(store, id);
  else table.put(store, id, record);
}

/** What a client sees of every record besides its own fields. */
export interface Indexes {
  readonly createIndex: number;
  readonly modifyIndex: number;
}

export const indexesAfter = ({ index }: Work, old: Indexes | undefined): Indexes => ({
  createIndex: old?.createIndex ?? index,
  modifyIndex: index,
});
