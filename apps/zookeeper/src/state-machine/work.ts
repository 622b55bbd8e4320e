/** What one operation works on: the store, the counters, and the notes that it leaves for a gateway. */
import type { AppReader, AppStore } from "narses";
import type { Attachment } from "./operations.ts";
import type { Acl, EventType, Stat } from "./vocabulary.ts";

const META_KEY = "meta";

/** The quota of a cluster whose genesis names none. */
export const QUOTA_BYTES_DEFAULT: number = 2 ** 31;

/** Marks the stored nodes of an ended session as gone. */
export interface Ending {
  readonly session: string;
  readonly zxid: number;
  /** The owner of the session's lease, or the empty text. */
  readonly owner: string;
}

export interface Meta {
  zxid: number;
  /** The number of operations that have taken effect. It shows a gateway which notes belong to undone ones. */
  operations: number;
  nodes: number;
  ephemerals: number;
  sessions: number;
  /** The size of all nodes, which the quota limits. */
  bytes: number;
  quotaBytes: number;
  /** The number of containers and TTL nodes that are listed for removal, and the time of the timer that removes them. */
  dueNodes: number;
  reapAt: number | null;
  /** The sessions whose nodes a job is removing, from version 3 of the rules on. */
  endings?: readonly Ending[];
  /** From version 3 of the rules on, large data is stored apart from its node. */
  keepsDataApart?: true;
  /** The number of times that data was left for a job to remove. */
  discards?: number;
  isImporting: boolean;
  /** The cluster in which the tree was last served. */
  cluster: string | null;
  /** The digest of the user who passes every ACL. Only a repair sets it. */
  superDigest?: string;
}

export const metaOf = (store: AppReader): Meta => store.get(META_KEY) as Meta;
export const saveMeta = (store: AppStore, meta: Meta): void => store.put(META_KEY, meta);

/** The answer to one write, or to one part of a multi. */
export interface Answer {
  readonly error: number;
  readonly path?: string;
  readonly stat?: Stat;
  readonly parts?: readonly Answer[];
}

/** Something that a gateway must tell its clients. Notes are neither hashed nor stored. */
export type Note =
  /** `acl` is that of the node, which a watcher must be allowed to read. */
  | { readonly type: "change"; readonly event: EventType; readonly path: string; readonly acl: Acl }
  | (Attachment & { readonly type: "answer"; readonly zxid: number; readonly answer: Answer })
  | (Attachment & { readonly type: "resumed" })
  | { readonly type: "expired"; readonly session: string }
  /** The session's stored nodes count as gone from here on, so the gateway must report their deletion now. */
  | { readonly type: "marked"; readonly session: string }
  /** One of those nodes is no longer stored. Only the block that has marked it needs its `changes`. */
  | { readonly type: "settled"; readonly session: string; readonly changes: readonly Note[] }
  /** The session has ended, and all its ephemeral nodes are gone. */
  | { readonly type: "cleaned"; readonly session: string; readonly zxid: number };

export interface Work {
  readonly store: AppStore;
  readonly meta: Meta;
  readonly notes: Note[];
  /** The agreed time. */
  readonly time: number;
}

/** Runs `attempt` on a draft of the work. Its writes, counters and notes take effect only if it returns true. */
export function allOrNothing(work: Work, attempt: (draft: Work) => boolean): void {
  const writes = new Map<string, unknown>();
  const store: AppStore = {
    get: (key) => (writes.has(key) ? writes.get(key) : work.store.get(key)),
    put: (key, value) => void writes.set(key, value),
    delete: (key) => void writes.set(key, undefined),
  };
  const draft: Work = { store, meta: { ...work.meta }, notes: [], time: work.time };
  if (!attempt(draft)) return;
  for (const [key, value] of writes) {
    if (value === undefined) work.store.delete(key);
    else work.store.put(key, value);
  }
  Object.assign(work.meta, draft.meta);
  for (const note of draft.notes) work.notes.push(note);
}
