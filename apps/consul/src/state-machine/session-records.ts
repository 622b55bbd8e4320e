/**
 * The stored sessions, and the marks by which every call sees the end of a session before a job has dealt with it.
 * Nothing here reads a mark while the counters say that there is none.
 */
import { namesIn } from "@narses/coordination/machine";
import { defineTable, type AppReader, type OrderedReader, type Table } from "narses";
import { nodeOf, ownerOfNode, recordsUnder } from "./catalog-records.ts";
import { partOf, pathOf } from "./names.ts";
import type { SessionSpec } from "./operations.ts";
import type { View } from "./work.ts";

const SESSIONS = "session/";
const CUTS = "cut/";

export interface Session {
  readonly spec: SessionSpec;
  readonly createIndex: number;
  /** Its keys are attached to this id. A lease has the id only if the session has a TTL. */
  readonly lease: string;
}

export interface Holder {
  readonly session: string;
  /** The key is attached to this lease id. */
  readonly lease: string;
}

/** Marks the keys of an ended session as released or deleted. It is stored under the session's lease id. */
export interface Ending {
  readonly index: number;
  readonly deletes: boolean;
  /** The lease of their lock delay. */
  readonly delay: string;
}

/** Marks the sessions of a node or a check as ended. It is stored under their ties and the first later lease id. */
export interface Cut {
  readonly index: number;
  /** The reading of the lease clock from which the lock delays count. */
  readonly at: number;
  readonly owner: string;
}

export const sessions: Table<Session> = defineTable(SESSIONS);
export const endings: Table<Ending> = defineTable("ending/");
export const cuts: Table<Cut> = defineTable(CUTS);

/** Returns the prefix under which the sessions are listed that end with a check, or with "", with the node. */
export const tiesOf = (node: string, check: string): string => `session-tie/${pathOf(node, check)}/`;
export const checksOf = (spec: SessionSpec): string[] => [...spec.checks, ...spec.nodeChecks, ...spec.serviceChecks];
export const allTiesOf = ({ spec }: Session): string[] =>
  ["", ...checksOf(spec)].map((check) => tiesOf(spec.node, check));

/** Returns the first cut that has ended a stored session. */
export function cutOf({ store, meta }: View, session: Session): Cut | undefined {
  let first: Cut | undefined;
  for (const ties of meta.cuts ? allTiesOf(session) : []) {
    const [before] = namesIn(store, CUTS + ties, { from: session.lease, to: null });
    const cut = before === undefined ? undefined : cuts.get(store, ties + before);
    if (cut !== undefined && cut.index < (first?.index ?? Infinity)) first = cut;
  }
  return first;
}

/** A cut may have ended some of these sessions. */
export const storedSessions = (store: OrderedReader): Iterable<Session> => recordsUnder(store, SESSIONS);
export const storedSession = (store: AppReader, id: string): Session | undefined => sessions.get(store, partOf(id));

export function sessionOf(view: View, id: string): Session | undefined {
  const session = storedSession(view.store, id);
  return session === undefined || cutOf(view, session) !== undefined ? undefined : session;
}

/** A session belongs to the party of its node, which can end it through the node's checks anyway. */
export function ownerOfSession(view: View, id: string): string | undefined {
  const session = sessionOf(view, id);
  return session === undefined ? undefined : ownerOfNode(nodeOf(view.store, session.spec.node));
}

/** Returns what has become of a stored entry whose holder has ended. */
export function fateOf(view: View, holder: Holder | null): Omit<Ending, "delay"> | undefined {
  const { store, meta } = view;
  if (holder === null) return undefined;
  const ending = meta.endings ? endings.get(store, holder.lease) : undefined;
  if (ending !== undefined || !meta.cuts) return ending;
  const session = storedSession(store, holder.session);
  if (session?.lease !== holder.lease) return undefined;
  const cut = cutOf(view, session);
  return cut && { index: cut.index, deletes: session.spec.behavior === "delete" };
}
