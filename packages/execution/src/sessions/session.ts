/**
 * One client session: which request ids are executed, and which results are still kept. Sessions are part of the
 * replicated state, so exactly-once execution survives restarts, view changes and state transfers.
 *
 * Invariants:
 * - Every id ≤ `low` is done: it was executed, or the client abandoned it.
 * - Ids in (`low`, `low` + `window`] may be executed in any order.
 * - `ackLow` ≤ `low` ≤ `highest` ≤ `low` + `window`.
 * - `kept` is sorted by `ridFirst`, ascending.
 */
import { NarsesError } from "@narses/core";
import { REPLY_RECORD_BYTES_MAX, SESSION_REPLY_BYTES_MAX } from "../limits.ts";
import { putVarint, varints } from "../state/varint.ts";

/**
 * Describes one reply record. It holds the results of consecutive bundles, under the first bundle's first request id.
 */
export interface KeptReplies {
  readonly ridFirst: number;
  /** The total number of operations in these bundles. */
  readonly count: number;
  /** The size of the record. */
  readonly bytes: number;
}

export interface Session {
  readonly window: number;
  low: number;
  highest: number;
  ackLow: number;
  /** A ring of bits, one per id in (`low`, `low` + `window`], at `rid mod (8·length)`. Undefined means all zeros. */
  executed: Uint8Array | undefined;
  kept: KeptReplies[];
  /** The session's position in the session table. */
  position: number;
  /**
   * The slot that last changed the session, and the index of the bundle that did. No two sessions share this pair, so
   * the smallest pair identifies the least recently used session.
   */
  active: { readonly seq: number; readonly leafIndex: number };
  /** The slot since which the session waits for priority, and its last deferred id. See `work/slot-work.ts`. */
  deferral?: { readonly sinceSeq: number; readonly ridLast: number } | undefined;
  /** The party of its key when it last executed an operation, in a cluster with `admitsByParty`. */
  party?: string | undefined;
}

export const newSession = (window: number): Session => ({
  window,
  low: 0,
  highest: 0,
  ackLow: 0,
  executed: undefined,
  kept: [],
  position: 0,
  active: { seq: 0, leafIndex: 0 },
  deferral: undefined,
  party: undefined,
});

const ringBytes = (window: number): number => Math.ceil(window / 8);

function bit(session: Session, rid: number): boolean {
  const ring = session.executed;
  if (ring === undefined) return false;
  const at = rid % (8 * ring.length);
  return ((ring[at >> 3] ?? 0) & (1 << (at & 7))) !== 0;
}

function setBit(session: Session, rid: number, value: boolean): void {
  const ring = (session.executed ??= new Uint8Array(ringBytes(session.window)));
  const at = rid % (8 * ring.length);
  const mask = 1 << (at & 7);
  ring[at >> 3] = value ? (ring[at >> 3] ?? 0) | mask : (ring[at >> 3] ?? 0) & ~mask;
}

export type RidState = "new" | "executed" | "out-of-window";

export function ridState(session: Session, rid: number): RidState {
  if (rid <= session.low) return "executed";
  if (rid > session.low + session.window || rid > Number.MAX_SAFE_INTEGER) return "out-of-window";
  return bit(session, rid) ? "executed" : "new";
}

/** Returns whether every request id of a bundle is done. */
export function allExecuted(session: Session, ridFirst: number, count: number): boolean {
  for (let i = 0; i < count; i++) if (ridState(session, ridFirst + i) !== "executed") return false;
  return true;
}

/** Marks a new id as executed, and advances `low` past all contiguous executed ids. */
export function markExecuted(session: Session, rid: number): void {
  session.highest = Math.max(session.highest, rid);
  if (rid !== session.low + 1) return setBit(session, rid, true);
  session.low = rid;
  closeGap(session);
}

function closeGap(session: Session): void {
  while (bit(session, session.low + 1)) {
    setBit(session, session.low + 1, false);
    session.low++;
  }
}

/**
 * Applies a client's acknowledgement, and returns the reply records that can be deleted. The client promises that it
 * awaits no reply for ids up to and including `ackLow`, and will never use them again. Any gap below `ackLow`, such as
 * ids left by an earlier process with the same key, is therefore closed.
 */
export function acknowledge(session: Session, ackLow: number): readonly KeptReplies[] {
  if (ackLow > session.low) {
    const cleared = Math.min(ackLow, session.low + session.window);
    if (session.executed !== undefined)
      for (let rid = session.low + 1; rid <= cleared; rid++) setBit(session, rid, false);
    session.low = ackLow;
    session.highest = Math.max(session.highest, ackLow);
    closeGap(session);
  }
  session.ackLow = Math.max(session.ackLow, ackLow);
  return dropKept(session, (reply) => reply.ridFirst + reply.count - 1 <= session.ackLow);
}

export interface Keeping {
  /**
   * The id under which the results are stored: the bundle's own first id, or that of the record they were appended to.
   */
  readonly ridFirst: number;
  /** The records to delete: those a full window below the highest id, and the oldest ones above the byte budget. */
  readonly dropped: readonly KeptReplies[];
}

/**
 * Adds a bundle to the session's kept replies. A bundle that directly follows the newest record is appended to that
 * record while it is small. A pipelining client then causes one or two record writes and page hashes per slot, instead
 * of one per bundle. Any other bundle gets its own record, which replaces a record with the same first id.
 */
export function keepReply(session: Session, reply: KeptReplies): Keeping {
  const ridFirst = assignRecord(session.kept, reply);
  let excess = -SESSION_REPLY_BYTES_MAX;
  for (const other of session.kept) excess += other.bytes;
  const dropped = dropKept(session, (other) => {
    if (other.ridFirst === ridFirst) return false;
    const old = other.ridFirst + other.count - 1 <= session.highest - session.window;
    const drop = old || excess > 0;
    if (drop) excess -= other.bytes;
    return drop;
  });
  return { ridFirst, dropped };
}

function assignRecord(kept: KeptReplies[], reply: KeptReplies): number {
  const last = kept.at(-1);
  if (last === undefined || last.ridFirst < reply.ridFirst) {
    const follows =
      last !== undefined &&
      last.ridFirst + last.count === reply.ridFirst &&
      last.bytes + reply.bytes <= REPLY_RECORD_BYTES_MAX;
    if (!follows) {
      kept.push(reply);
      return reply.ridFirst;
    }
    kept[kept.length - 1] = {
      ridFirst: last.ridFirst,
      count: last.count + reply.count,
      bytes: last.bytes + reply.bytes,
    };
    return last.ridFirst;
  }
  const at = kept.findIndex((other) => other.ridFirst >= reply.ridFirst);
  kept.splice(at, kept[at]?.ridFirst === reply.ridFirst ? 1 : 0, reply);
  return reply.ridFirst;
}

/** Adds `bytes` to the size of the record that holds the results of the bundle starting at `ridFirst`. */
export function growRecord({ kept }: Session, ridFirst: number, bytes: number): void {
  const at = kept.findLastIndex((other) => other.ridFirst <= ridFirst);
  const record = kept[at];
  if (record !== undefined) kept[at] = { ...record, bytes: record.bytes + bytes };
}

/** Returns the record whose range of ids includes `ridFirst`, if any. */
export function keptRecord({ kept }: Session, ridFirst: number): KeptReplies | undefined {
  const record = kept.findLast((other) => other.ridFirst <= ridFirst);
  return record !== undefined && ridFirst < record.ridFirst + record.count ? record : undefined;
}

const NONE: readonly KeptReplies[] = [];

/** Removes and returns the records that `drops` selects. It allocates nothing if no record is dropped, as is common. */
function dropKept(session: Session, drops: (reply: KeptReplies) => boolean): readonly KeptReplies[] {
  const all = session.kept;
  let dropped: KeptReplies[] | undefined;
  let kept = all;
  for (let i = 0; i < all.length; i++) {
    const reply = all[i];
    if (reply === undefined) break;
    if (drops(reply)) {
      if (dropped === undefined) {
        dropped = [];
        kept = all.slice(0, i);
      }
      dropped.push(reply);
    } else if (dropped !== undefined) kept.push(reply);
  }
  session.kept = kept;
  return dropped ?? NONE;
}

// ── bytes in the state: version, then unsigned LEB128 integers, then the ring ────────────────────────────────────

const VERSION = 3;
/** A record of this version also holds a deferral, after `active`. */
const VERSION_DEFERRED = 4;
/** Each of the two versions is this much higher if the record holds a party, as a length and UTF-16 units before the ring. */
const WITH_PARTY = 2;

/** The maximum size of an encoded integer, in bytes. */
const VARINT_BYTES_MAX = 8;
let scratch = new Uint8Array(1 << 10);

/** Encodes a session canonically, so that equal sessions give equal bytes. */
export function encodeSession(session: Session): Uint8Array {
  const { low, highest, ackLow, position, active, kept, deferral, party } = session;
  const ring = highest > low && session.executed?.some((byte) => byte !== 0) === true ? session.executed : NO_RING;
  const bytesMax = 1 + (10 + 3 * kept.length + (party?.length ?? 0)) * VARINT_BYTES_MAX + ring.length;
  if (scratch.length < bytesMax) scratch = new Uint8Array(2 * bytesMax);
  scratch[0] = (deferral === undefined ? VERSION : VERSION_DEFERRED) + (party === undefined ? 0 : WITH_PARTY);
  let at = putVarint(scratch, 1, low);
  at = putVarint(scratch, at, highest - low);
  at = putVarint(scratch, at, low - ackLow);
  at = putVarint(scratch, at, position);
  at = putVarint(scratch, at, active.seq);
  at = putVarint(scratch, at, active.leafIndex);
  if (deferral !== undefined) {
    at = putVarint(scratch, at, deferral.sinceSeq);
    at = putVarint(scratch, at, deferral.ridLast);
  }
  at = putVarint(scratch, at, kept.length);
  let previous = 0;
  for (const { ridFirst, count, bytes } of kept) {
    at = putVarint(scratch, at, ridFirst - previous);
    at = putVarint(scratch, at, count);
    at = putVarint(scratch, at, bytes);
    previous = ridFirst;
  }
  if (party !== undefined) {
    at = putVarint(scratch, at, party.length);
    for (let i = 0; i < party.length; i++) at = putVarint(scratch, at, party.charCodeAt(i));
  }
  scratch.set(ring, at);
  return scratch.slice(0, at + ring.length);
}

const NO_RING = new Uint8Array(0);

/**
 * Decodes a session record.
 * @throws NarsesError DATA_CORRUPT if the record is malformed. Only {@link encodeSession} writes records, so the state
 * is then damaged.
 */
export function decodeSession(bytes: Uint8Array, window: number): Session {
  const hasParty = (bytes[0] ?? 0) > VERSION_DEFERRED;
  const version = (bytes[0] ?? 0) - (hasParty ? WITH_PARTY : 0);
  if (version !== VERSION && version !== VERSION_DEFERRED) throw corrupt();
  const { next, at } = varints(bytes, 1, corrupt);
  const low = next();
  const highest = low + next();
  const ackLow = low - next();
  const position = next();
  const active = { seq: next(), leafIndex: next() };
  const deferral = version === VERSION_DEFERRED ? { sinceSeq: next(), ridLast: next() } : undefined;
  const kept: KeptReplies[] = [];
  let previous = 0;
  for (let left = next(); left > 0; left--) {
    const ridFirst = previous + next();
    kept.push({ ridFirst, count: next(), bytes: next() });
    previous = ridFirst;
  }
  let party = hasParty ? "" : undefined;
  for (let left = hasParty ? next() : 0; left > 0; left--) party += String.fromCharCode(next());
  const ring = bytes.slice(at());
  // A shorter ring is valid. It was written in an earlier epoch that had a smaller window.
  if (ring.length > ringBytes(window) || (ring.length > 0 && highest > low + 8 * ring.length)) throw corrupt();
  const session: Session = {
    window,
    low,
    highest,
    ackLow,
    executed: ring.length === 0 ? undefined : ring,
    kept,
    position,
    active,
    deferral,
    party,
  };
  return ring.length === 0 || ring.length === ringBytes(window) ? session : widened(session);
}

/** Moves the executed ids into a longer ring, after a reconfiguration has enlarged the window. */
function widened(written: Session): Session {
  const session: Session = { ...written, executed: undefined };
  for (let rid = written.low + 1; rid <= written.highest; rid++) if (bit(written, rid)) setBit(session, rid, true);
  return session;
}

const corrupt = (): NarsesError =>
  new NarsesError(
    "DATA_CORRUPT",
    "a session record of the replicated state cannot be decoded; follow the runbook for a lost disk",
  );
