/** Executes one bundle of a slot: each of its operations at most once, and then the bookkeeping of its session. */
import type { Behaviours, Bundle, ClientId, Digest, Operation, SeqNum } from "@narses/core";
import { asRepeated } from "@narses/wire";
import type { CurrentEpoch } from "../reconfiguration/change.ts";
import { membershipOf } from "../reconfiguration/membership.ts";
import type { DecodedSessions } from "../sessions/decoded-sessions.ts";
import { DecodedValues } from "../state/decoded-values.ts";
import { KEPT_RESULT_BYTES_MAX } from "../limits.ts";
import type { DueOptions } from "./due.ts";
import type { Interceptor } from "./intercept.ts";
import { NOT_EXECUTED, ownPayloads, runOperation, type BundleContext } from "./operation.ts";
import { namesParty, needsParty, partyIn } from "./party.ts";
import { Overlay } from "../state/overlay.ts";
import { randomNumbers } from "./random.ts";
import { IdempotencyKey } from "../sessions/idempotency-keys.ts";
import { replyBytes, type KeptReply } from "../sessions/reply-record.ts";
import { acknowledge, growRecord, keepReply, markExecuted, ridState, type Session } from "../sessions/session.ts";
import { findSession, putSession, type SessionTable } from "../sessions/session-table.ts";
import type { SlotReplies, Keeping } from "../sessions/slot-replies.ts";
import { replyKey, type SessionName } from "../state/state-keys.ts";
import type { ResultRoom } from "../work/result-room.ts";
import { noteDeferral, wouldOvertake, type SlotWork } from "../work/slot-work.ts";

export interface ExecutedBundle {
  readonly bundle: Bundle;
  readonly results: readonly Uint8Array[];
  /** True when an earlier block holds the same results. The client is then answered from that earlier block. */
  readonly repeated: boolean;
  /** The client whose session was evicted to make room for this bundle's session. */
  readonly evicted?: ClientId | undefined;
  /** The party of the bundle's session, if it has one. */
  readonly party?: string | undefined;
}

interface OrderedBundle {
  readonly seq: SeqNum;
  readonly batchDigest: Digest;
  readonly interceptor: Interceptor | undefined;
  readonly time: number;
  readonly previousTime: number;
  /** The version of the state machine's rules. It changes only at the start of a slot. */
  readonly version: number;
  readonly bundle: Bundle;
  readonly leafIndex: number;
  /** The number of operations in the earlier bundles of the slot. */
  readonly operationsBefore: number;
  readonly room: ResultRoom;
  readonly work: SlotWork | undefined;
  readonly hasPriority: boolean;
  /** Returns the slot's random seed. */
  readonly seed: () => Uint8Array;
  readonly replies: SlotReplies;
}

export interface Tools extends DueOptions {
  readonly epoch?: CurrentEpoch | undefined;
  readonly table: SessionTable;
  readonly sessions: DecodedSessions;
}

/**
 * Executes one bundle. The bookkeeping (the session, its table entry, dropped replies) is written once per bundle,
 * whatever the number of operations. Kept results are written at the end of the slot.
 */
export function executeBundle(tools: Tools, orderedBundle: OrderedBundle): ExecutedBundle {
  const { state, parameters, sessions, table } = tools;
  const { bundle, replies } = orderedBundle;
  const none = (code: keyof typeof NOT_EXECUTED): ExecutedBundle => {
    return {
      bundle,
      results: Array.from({ length: bundle.operationCount }, () => NOT_EXECUTED[code]),
      repeated: false,
    };
  };
  const { sessionWindow } = parameters;
  const access = findSession(
    state,
    bundle,
    orderedBundle.seq,
    sessionWindow,
    sessions.take(state, bundle, sessionWindow),
  );
  if (access.type !== "session") return none(access.type);
  const { session, isNew } = access;
  const writes = new Overlay(state);
  // If an earlier slot executed this bundle, `kept` holds its results, which are repeated.
  const found = replies.find(session, bundle);
  orderedBundle.room.begin(orderedBundle.leafIndex);
  const kept = found && asRepeatedReply(found, tools.does, orderedBundle.room);
  const { low, ackLow } = session;
  const dropped = acknowledge(session, Math.min(bundle.ackLow, bundle.ridFirst - 1)).map(({ ridFirst }) =>
    replyKey(bundle, ridFirst),
  );
  const acknowledged = session.low !== low || session.ackLow !== ackLow;
  const { results, ran } = comesTooEarly(session, bundle)
    ? { results: Array.from({ length: bundle.operationCount }, () => NOT_EXECUTED.order), ran: false }
    : executeOperations(tools, { writes, orderedBundle, session, kept });
  // A bundle that changes nothing writes nothing and does not count as use, so repeating it cannot keep a session
  // alive.
  if (!ran && !acknowledged) return { bundle, results, repeated: kept !== undefined };
  const newRecord = ran ? recordReply(orderedBundle, session, results, dropped) : undefined;
  for (const key of dropped) writes.delete(key);
  const evicted = isNew ? table.enter(writes, bundle, session) : undefined;
  putSession(writes, bundle, session, { seq: orderedBundle.seq, leafIndex: orderedBundle.leafIndex });
  if (writes.flush(state))
    return finish(tools, writes, {
      orderedBundle,
      session,
      evicted,
      dropped,
      newRecord,
      results,
      repeated: !ran && kept !== undefined,
    });
  // The state is full. If the bundle only acknowledged replies, the acknowledgement is ignored.
  tools.shared?.clear();
  if (newRecord === undefined) return { bundle, results, repeated: kept !== undefined };
  const refused = refuseNew(results, kept, NOT_EXECUTED.full);
  const refusalRecord = replaceResults(session, bundle, newRecord, refused);
  const bookkeepingFits = storeBookkeepingOnly(tools, writes, orderedBundle, session);
  if (!bookkeepingFits) return { bundle, results: refuseNew(results, kept, NOT_EXECUTED.session), repeated: false };
  return finish(tools, writes, {
    orderedBundle,
    session,
    evicted,
    dropped,
    newRecord: refusalRecord,
    results: refused,
    repeated: false,
  });
}

/** Returns kept results as a block repeats them. Their events belong to the block in which they were executed. */
function asRepeatedReply(kept: KeptReply, does: Behaviours, room: ResultRoom): KeptReply {
  if (does.countsRepeatedResults) {
    // Nobody is answered from a repetition, so it can do without results for which the slot has no room.
    const bytes = bytesOf(kept.results);
    if (bytes > room.bytesMax) return { ...kept, results: [] };
    room.use(bytes);
  }
  return does.emitsEventsOnce ? { ...kept, results: kept.results.map(asRepeated) } : kept;
}

interface Done {
  readonly orderedBundle: OrderedBundle;
  readonly session: Session;
  readonly evicted: SessionName | undefined;
  /** The keys of the reply records that the session no longer keeps. */
  readonly dropped: readonly string[];
  readonly newRecord: Keeping | undefined;
  readonly results: readonly Uint8Array[];
  readonly repeated: boolean;
}

/** Updates the pending replies and the session caches once the bundle's writes are in the state. */
function finish(
  { sessions, table, parameters }: Tools,
  writes: Overlay,
  { orderedBundle: { bundle, replies }, session, evicted, dropped, newRecord, results, repeated }: Done,
): ExecutedBundle {
  for (const key of dropped) replies.drop(key);
  if (evicted !== undefined) replies.dropAll(evicted);
  if (newRecord !== undefined) replies.keep(newRecord);
  sessions.keep(writes, bundle, session);
  table.used(bundle, session, evicted);
  const party = parameters.admitsByParty === true ? session.party : undefined;
  return { bundle, results, repeated, evicted: evicted?.client, party };
}

/** Replaces with `refusal` the result of each operation that this bundle executed and must now undo. */
const refuseNew = (
  results: readonly Uint8Array[],
  kept: KeptReply | undefined,
  refusal: Uint8Array,
): readonly Uint8Array[] =>
  results.map((result, i) =>
    result === NOT_EXECUTED.window || result === NOT_EXECUTED.already || result === kept?.results[i] ? result : refusal,
  );

/**
 * Discards the application's writes when the state has no room for them, and stores only the bookkeeping. Returns false
 * if even that does not fit.
 * The request ids are still used up. Otherwise anyone who holds the bundle could have it executed after its client was
 * told that it was not executed, and later `fifo` bundles would wait forever.
 */
function storeBookkeepingOnly(
  { state }: Tools,
  writes: Overlay,
  orderedBundle: OrderedBundle,
  session: Session,
): boolean {
  writes.forgetApplication();
  putSession(writes, orderedBundle.bundle, session, { seq: orderedBundle.seq, leafIndex: orderedBundle.leafIndex });
  return writes.flush(state);
}

/**
 * Returns whether a `fifo` bundle was ordered before its predecessor. Such a bundle is refused as a whole and its
 * results are not kept, so it can still execute when it is ordered again.
 */
const comesTooEarly = (session: Session, { fifo, ridFirst }: Bundle): boolean =>
  fifo && ridFirst > 1 && ridState(session, ridFirst - 1) !== "executed" && ridState(session, ridFirst) === "new";

/**
 * Records in the session where the results are kept. Appends to `dropped` the keys of the records that this displaces.
 */
function recordReply(
  { bundle, seq, leafIndex }: OrderedBundle,
  session: Session,
  executed: readonly Uint8Array[],
  dropped: string[],
): Keeping {
  const results = keepable(executed);
  const kept = keepReply(session, { ridFirst: bundle.ridFirst, count: executed.length, bytes: replyBytes(results) });
  for (const { ridFirst } of kept.dropped) dropped.push(replyKey(bundle, ridFirst));
  return {
    key: replyKey(bundle, kept.ridFirst),
    follows: kept.ridFirst !== bundle.ridFirst,
    reply: { bundleDigest: bundle.digest, seq, leafIndex, results },
  };
}

/** Replaces the results of a reply that `recordReply` has already placed. The reply stays in the same record. */
function replaceResults(
  session: Session,
  { ridFirst }: Bundle,
  { reply, ...record }: Keeping,
  executed: readonly Uint8Array[],
): Keeping {
  const results = keepable(executed);
  growRecord(session, ridFirst, replyBytes(results) - replyBytes(reply.results));
  return { ...record, reply: { ...reply, results } };
}

function bytesOf(results: readonly Uint8Array[]): number {
  let bytes = 0;
  for (const { length } of results) bytes += length;
  return bytes;
}

const keepable = (results: readonly Uint8Array[]): readonly Uint8Array[] =>
  bytesOf(results) <= KEPT_RESULT_BYTES_MAX ? results : [];

interface BundleRun {
  readonly writes: Overlay;
  readonly orderedBundle: OrderedBundle;
  readonly session: Session;
  readonly kept: KeptReply | undefined;
}

interface BundleResults {
  readonly results: readonly Uint8Array[];
  /** True if at least one operation was executed, rather than refused or repeated. */
  readonly ran: boolean;
}

/**
 * Notes the party of the bundle's key in its session, and returns the result of all its new operations if it has none.
 * `partyOf` is supervised as a part of the first new operation. Abandoning that one therefore abandons the others too.
 */
function refusalByParty(
  { app, logger, parameters, epoch }: Tools,
  run: BundleRun,
  index: number,
): Uint8Array | undefined {
  const { bundle, seq, time, version, interceptor, batchDigest: batch, leafIndex } = run.orderedBundle;
  const { client, publicKey, ridFirst } = bundle;
  const place = { time, seq, membership: epoch && membershipOf(epoch.cluster, epoch.clusterId) };
  const context = { app, state: run.writes, ordered: parameters.orderedKeys === true, version, place };
  const ask = (): Uint8Array => {
    const { party, refusal = ADMITTED, failure } = partyIn(context, publicKey);
    if (failure !== undefined)
      logger.error({ seq, client, stack: failure }, "partyOf failed, so the bundle is refused");
    run.session.party = party;
    return refusal;
  };
  const result = interceptor?.({ seq, batch, bundle: leafIndex, index, client, rid: ridFirst + index }, ask) ?? ask();
  return result === ADMITTED ? undefined : result;
}

const ADMITTED = new Uint8Array(0);

function executeOperations(tools: Tools, run: BundleRun): BundleResults {
  const { app, logger, hasher, parameters, does, epoch, shared, meter, onWork } = tools;
  const { writes, orderedBundle, session, kept } = run;
  const { bundle, time, previousTime, seq, seed } = orderedBundle;
  const { room, work, hasPriority, leafIndex, batchDigest: batch, interceptor } = orderedBundle;
  let ran = false;
  let denial: Uint8Array | undefined;
  let isDeferred = wouldOvertake(session, bundle);
  const { operations, publicKey } = bundle;
  const payloads = ownPayloads(operations);
  const common: BundleContext = {
    state: writes,
    ordered: parameters.orderedKeys === true,
    app,
    logger,
    time,
    previousTime,
    version: orderedBundle.version,
    does,
    seq,
    bundle,
    epoch,
    meter,
    known: shared ?? (operations.length > 1 ? new DecodedValues() : undefined),
    random: (operation) => randomNumbers(hasher, seed, leafIndex, operation),
  };
  const results: Uint8Array[] = [];
  let to = 0;
  for (let index = 0; index < operations.length; index++) {
    const { kind, payload, idempotency } = operations[index] as Operation; // The index is in range.
    const from = to;
    to += payload.length;
    const rid = bundle.ridFirst + index;
    const status = ridState(session, rid);
    if (status !== "new") {
      results.push(status === "out-of-window" ? NOT_EXECUTED.window : (kept?.results[index] ?? NOT_EXECUTED.already));
      continue;
    }
    markExecuted(session, rid);
    if (!ran && parameters.admitsByParty === true && needsParty(bundle)) denial = refusalByParty(tools, run, index);
    ran = true;
    // The request id is used up, so the operation cannot execute after the key's enrolment.
    if (denial !== undefined) {
      results.push(denial);
      continue;
    }
    const isKeyed = idempotency !== undefined;
    const key =
      isKeyed && does.takesIdempotencyKeys
        ? new IdempotencyKey({ state: writes, hasher, parameters, time, publicKey, idempotency })
        : undefined;
    isDeferred ||= key?.isStale === true;
    const refusal = isDeferred ? NOT_EXECUTED.deferred : key?.refusal();
    if (refusal !== undefined) {
      results.push(refusal);
      continue;
    }
    work?.begin(leafIndex);
    // A cluster that takes no keys refuses the operation as invalid, which an empty range is.
    const end = isKeyed && key === undefined ? from : to;
    const party = namesParty(parameters, does) ? session.party : undefined;
    const position = { kind, payloads, from, to: end, index, bytesMax: room.bytesMax, party };
    const result =
      interceptor === undefined
        ? runOperation(common, position)
        : interceptor({ seq, batch, bundle: leafIndex, index, client: bundle.client, rid }, () =>
            runOperation(common, position),
          );
    room.use(result.length);
    work?.end(leafIndex);
    onWork?.(meter?.used ?? 0);
    isDeferred = result === NOT_EXECUTED.deferred;
    if (!isDeferred)
      key?.record({ epoch: epoch?.cluster.epoch ?? 0, seq, operation: orderedBundle.operationsBefore + index });
    results.push(result);
  }
  if (ran) noteDeferral(session, bundle, { seq, isDeferred, hadPriority: hasPriority });
  return { results, ran };
}
