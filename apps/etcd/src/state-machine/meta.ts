/** The counters of the store. An operation reads them once, changes its copy, and stores that at its end. */
import type { AppReader, AppStore } from "narses";

const META_KEY = "meta";

/** The quota of a cluster whose genesis names none. etcd has the same default. */
export const QUOTA_BYTES_DEFAULT: number = 2 ** 31;

/** The quota counts this many bytes for each lease that has an owner, as all have from version 2 of the rules on. */
export const leaseBytes = (owner: string | undefined): number => (owner === undefined ? 0 : 256);

/** Invariant: sweptRevision ≤ keptRevision ≤ compactRevision ≤ revision. */
export interface Meta {
  /** The newest revision that readers see. */
  revision: number;
  /** The number of marks of unfinished deletions, if there are any. */
  marks?: number;
  /** The number of records that were ever written for doomed keys. */
  lateRecords?: number;
  /** A deletion of version 1 or 2 is unfinished. Without `deletingAt`, it is the next revision, and all writers wait. */
  isDeleting: boolean;
  /** The revision of that deletion, under version 2 of the rules. Its keys count as gone, and other writes go on. */
  deletingAt?: number;
  /** No lease expires before this agreed time, so that the writes that waited for a long deletion get their turn. */
  expiryRestsUntil?: number;
  /** Clients may not read below this revision. It is −1 before the first compaction, as in etcd. */
  compactRevision: number;
  /** The history is still complete from this revision on. */
  keptRevision: number;
  /** The records that a compaction at this revision makes needless are gone. */
  sweptRevision: number;
  /** The revision up to which the planned or running sweep goes, or null if there is none. */
  sweepTarget: number | null;
  /** From version 3 of the rules on, `sweepTarget` is only planned, and the jobs sweep up to this revision. */
  sweepingTo?: number;
  /** The id of the next record that the sweep visits. */
  sweepFrom: string;
  keys: number;
  /** The size of all records and leases, which the quota limits. */
  bytes: number;
  quotaBytes: number;
  hasNoSpace: boolean;
  /** The checksum of the snapshot that is being imported, or null. */
  importing: string | null;
  /** The cluster in which the store was last served. */
  cluster: string | null;
}

export const emptyMeta = (quotaBytes: number): Meta => ({
  revision: 1,
  isDeleting: false,
  compactRevision: -1,
  keptRevision: -1,
  sweptRevision: -1,
  sweepTarget: null,
  sweepFrom: "",
  keys: 0,
  bytes: 0,
  quotaBytes,
  hasNoSpace: false,
  importing: null,
  cluster: null,
});

export const metaOf = (store: AppReader): Meta => store.get(META_KEY) as Meta;
export const saveMeta = (store: AppStore, meta: Meta): void => store.put(META_KEY, meta);

/** Returns the newest revision that no deletion of version 2 holds back. */
export const recordedRevision = ({ revision, deletingAt }: Meta): number =>
  deletingAt === undefined ? revision : deletingAt - 1;
