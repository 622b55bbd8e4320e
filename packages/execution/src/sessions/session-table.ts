/**
 * The table of all client sessions. It decides which session numbers may open and which session is evicted. The table
 * lives in the replicated state and changes only during execution. Every replica therefore evicts the same session in
 * the same slot, even after a restart or a state transfer.
 *
 * A client opens a session by using its number for the first time. Exactly-once execution rests on one invariant: the
 * number of every closed session is at or below a floor, and no session opens at or below that floor.
 * 1. Evicting session x of client c raises the floor of c to x. The record of c holds this floor while c has a session.
 * 2. When the last session of c is evicted, the record of c is deleted and the table's floor is raised to the floor of
 *    c.
 * 3. A client without a record starts from the table's floor.
 * 4. A session opens only in a slot after the anchor slot that its number encodes. No floor is therefore ever ahead of
 *    the cluster, and no client is locked out.
 *
 * A full table evicts the least recently used session. With `admitsByParty`, it takes that from the party with the most.
 *
 * The state holds these keys:
 * - `s/table`: the number of sessions, and the table's floor
 * - `s/table/<i>`: the client and number of the session at position i, for each i below the count
 * - `s/<client>`: the client's floor and session numbers
 * - `s/<client>/<number>`: the session
 */
import {
  bytesEqual,
  fromHex,
  NarsesError,
  sessionAnchor,
  toHex,
  type ClientId,
  type Parameters,
  type StateReader,
} from "@narses/core";
import { SESSIONS_PER_CLIENT_MAX } from "../limits.ts";
import type { Overlay } from "../state/overlay.ts";
import { decodeSession, encodeSession, newSession, type Session } from "./session.ts";
import { NO_PARTY, SessionsByUse } from "./sessions-by-use.ts";
import {
  clientKey,
  replyKey,
  SESSION_TABLE_KEY,
  sessionKey,
  tableEntryKey,
  type SessionName,
} from "../state/state-keys.ts";
import { encodeWideVarints, wideVarints } from "../state/varint.ts";

export type SessionAccess =
  /** The session is usable. `isNew` is true if it is not in the state yet. */
  | { readonly type: "session"; readonly session: Session; readonly isNew: boolean }
  /** The session was evicted, or it was never opened and its number is now too low. */
  | { readonly type: "evicted" }
  /** The session's anchor slot is in the future. */
  | { readonly type: "unknown" };

/** Finds the session of a bundle that executes in slot `seq`. `held` is the session as the state holds it, if any. */
export function findSession(
  state: StateReader,
  name: SessionName,
  seq: number,
  window: number,
  held: Session | undefined = readSession(state, name, window),
): SessionAccess {
  if (held !== undefined) return { type: "session", session: held, isNew: false };
  if (sessionAnchor(name.session) >= seq) return { type: "unknown" };
  const floor = readClient(state, name.client)?.floor ?? readTable(state).floor;
  return name.session <= floor ? { type: "evicted" } : { type: "session", session: newSession(window), isNew: true };
}

function readSession(state: StateReader, name: SessionName, window: number): Session | undefined {
  const bytes = state.get(sessionKey(name));
  return bytes === undefined ? undefined : decodeSession(bytes, window);
}

type TableParameters = Pick<Parameters, "sessionWindow" | "sessionsMax" | "admitsByParty">;

export class SessionTable {
  readonly #state: StateReader;
  readonly #parameters: TableParameters;
  /** The order is built from the state when an eviction first needs it, and is kept up to date from then on. */
  #byUse: SessionsByUse | undefined;

  constructor(state: StateReader, parameters: TableParameters) {
    this.#state = state;
    this.#parameters = parameters;
  }

  /**
   * Assigns a table position to a new session, evicting another session if necessary. Returns the evicted session. All
   * changes go to `writes`, except the new session's own record, which the caller writes.
   */
  enter(writes: Overlay, name: SessionName, session: Session): SessionName | undefined {
    const table = readTable(this.#state);
    const own = readClient(this.#state, name.client) ?? { floor: table.floor, sessions: [] };
    const victim = this.#victim(name.client, own.sessions, table.count, this.#partyOf(session));
    if (victim === undefined) session.position = table.count++;
    else {
      session.position = this.#evict(writes, victim);
      const client = victim.client === name.client ? own : this.#client(victim.client);
      client.floor = Math.max(client.floor, victim.session);
      client.sessions.splice(client.sessions.indexOf(victim.session), 1);
      if (client !== own) putOrDrop(writes, victim.client, client, table);
    }
    own.sessions.push(name.session);
    writes.put(clientKey(name.client), encodeClient(own));
    writes.put(tableEntryKey(session.position), encodeTableEntry(name));
    putIfChanged(writes, SESSION_TABLE_KEY, encodeTable(table));
    return victim;
  }

  /** Marks a session as most recently used once its bundle is in the state, and forgets the session that it evicted. */
  used(name: SessionName, session: Session, evicted: SessionName | undefined): void {
    if (evicted !== undefined) this.#byUse?.delete(evicted);
    this.#byUse?.use(name, this.#partyOf(session));
  }

  /** Discards the cached order of use. Call this when the state has been replaced. */
  reset(): void {
    this.#byUse = undefined;
  }

  #partyOf({ party = NO_PARTY }: Session): string {
    return this.#parameters.admitsByParty === true ? party : NO_PARTY;
  }

  #victim(client: ClientId, own: readonly number[], count: number, party: string): SessionName | undefined {
    const { sessionsMax } = this.#parameters;
    if (own.length >= Math.min(SESSIONS_PER_CLIENT_MAX, sessionsMax))
      return this.#unusedForLongest(own.map((session) => ({ client, session })))[0]?.name;
    if (count < sessionsMax) return undefined;
    if (this.#byUse === undefined) {
      const byUse = new SessionsByUse();
      for (const found of this.#unusedForLongest(this.#all(count))) byUse.use(found.name, found.party);
      this.#byUse = byUse;
    }
    const victim = this.#byUse.victim(party);
    if (victim === undefined) throw corrupt(SESSION_TABLE_KEY);
    return victim;
  }

  #all(count: number): readonly SessionName[] {
    return Array.from({ length: count }, (_, position) => {
      const key = tableEntryKey(position);
      return decodeTableEntry(this.#state.get(key), key);
    });
  }

  #unusedForLongest(names: readonly SessionName[]): readonly { readonly name: SessionName; readonly party: string }[] {
    const found = names.map((name) => {
      const session = this.#session(name);
      return { name, active: session.active, party: this.#partyOf(session) };
    });
    return found.sort((a, b) => a.active.seq - b.active.seq || a.active.leafIndex - b.active.leafIndex);
  }

  /** Deletes the session and its replies, and returns the table position that it had. */
  #evict(writes: Overlay, name: SessionName): number {
    const { kept, position } = this.#session(name);
    writes.delete(sessionKey(name));
    for (const { ridFirst } of kept) writes.delete(replyKey(name, ridFirst));
    return position;
  }

  #session(name: SessionName): Session {
    const session = readSession(this.#state, name, this.#parameters.sessionWindow);
    if (session === undefined) throw corrupt(sessionKey(name));
    return session;
  }

  #client(client: ClientId): ClientRecord {
    const record = readClient(this.#state, client);
    if (record === undefined) throw corrupt(clientKey(client));
    return record;
  }
}

/** Writes the session's record. `active` names the slot and the bundle that changed the session. */
export function putSession(writes: Overlay, name: SessionName, session: Session, active: Session["active"]): void {
  session.active = active;
  writes.put(sessionKey(name), encodeSession(session));
}

/** Writes a client's record. If the client has no session left, deletes the record and moves its floor to the table. */
function putOrDrop(writes: Overlay, client: ClientId, record: ClientRecord, table: TableRecord): void {
  if (record.sessions.length > 0) return writes.put(clientKey(client), encodeClient(record));
  table.floor = Math.max(table.floor, record.floor);
  writes.delete(clientKey(client));
}

function putIfChanged(writes: Overlay, key: string, value: Uint8Array): void {
  const before = writes.get(key);
  if (before === undefined || !bytesEqual(before, value)) writes.put(key, value);
}

// ── bytes in the state ───────────────────────────────────────────────────────────────────────────────────────────

/** A floor that is below every session number. */
const NO_FLOOR = -1;

interface TableRecord {
  count: number;
  floor: number;
}

interface ClientRecord {
  floor: number;
  /** The client's session numbers, in the order in which they were opened. */
  readonly sessions: number[];
}

/** Returns the number of sessions in the state, and the table's floor. */
export function readTable(state: StateReader): TableRecord {
  const bytes = state.get(SESSION_TABLE_KEY);
  if (bytes === undefined) return { count: 0, floor: NO_FLOOR };
  const next = wideVarints(bytes, 0, () => corrupt(SESSION_TABLE_KEY));
  return { count: Number(next()), floor: Number(next() - 1n) };
}

function encodeTable({ count, floor }: TableRecord): Uint8Array {
  return encodeWideVarints([count, BigInt(floor) + 1n]);
}

function readClient(state: StateReader, client: ClientId): ClientRecord | undefined {
  const key = clientKey(client);
  const bytes = state.get(key);
  if (bytes === undefined) return undefined;
  const next = wideVarints(bytes, 0, () => corrupt(key));
  const floor = Number(next() - 1n);
  return { floor, sessions: Array.from({ length: Number(next()) }, () => Number(next())) };
}

const encodeClient = ({ floor, sessions }: ClientRecord): Uint8Array =>
  encodeWideVarints([BigInt(floor) + 1n, sessions.length, ...sessions]);

function encodeTableEntry({ client, session }: SessionName): Uint8Array {
  return Uint8Array.from([...fromHex(client), ...encodeWideVarints([session])]);
}

function decodeTableEntry(bytes: Uint8Array | undefined, key: string): SessionName {
  if (bytes === undefined || bytes.length < CLIENT_BYTES) throw corrupt(key);
  return {
    client: toHex(bytes.subarray(0, CLIENT_BYTES)) as string as ClientId,
    session: Number(wideVarints(bytes, CLIENT_BYTES, () => corrupt(key))()),
  };
}

const CLIENT_BYTES = 32;

const corrupt = (key: string): NarsesError =>
  new NarsesError(
    "DATA_CORRUPT",
    `the replicated state does not hold what it should under ${key}; follow the runbook for a lost disk`,
    { key },
  );
