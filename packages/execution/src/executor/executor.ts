/**
 * Executes slots deterministically: the outcome is a pure function of the state and the batch. Every slot becomes a
 * block, even a slot with a null batch. The block's header links to its parent and commits to the state after the slot.
 * With `checkpointRoots`, it commits to the state of the last checkpoint instead.
 */
import {
  assert,
  fromHex,
  hasOwnStateRoot,
  NULL_DIGEST,
  toHex,
  type Application,
  type Batch,
  type Block,
  type BlockHeader,
  type Bundle,
  type ClientId,
  type CommitCertificate,
  type Digest,
  type Hasher,
  type Logger,
  type Operation,
  type Parameters,
  type SeqNum,
  type StateMachine,
  type StateStore,
} from "@narses/core";
import { merkleRoot, merkleTree, type MerkleTree } from "@narses/crypto";
import { asRepeated, blockHash, resultLeaves } from "@narses/wire";
import { appVersionIn, upgradeApp } from "./app-version.ts";
import type { EpochRules } from "../reconfiguration/change.ts";
import { DecodedSessions } from "../sessions/decoded-sessions.ts";
import { DecodedValues } from "../state/decoded-values.ts";
import { BUNDLE_RESULT_BYTES_MAX, KEPT_RESULT_BYTES_MAX, RESULT_BYTES_MAX, SLOT_RESULT_BYTES_MAX } from "../limits.ts";
import { runDue } from "./due.ts";
import type { Intercept, Interceptor } from "./intercept.ts";
import { NOT_EXECUTED, ownPayloads, runOperation, type BundleContext } from "./operation.ts";
import { Overlay } from "../state/overlay.ts";
import { SharedValues } from "../state/shared-values.ts";
import { randomNumbers, slotSeed } from "./random.ts";
import { findReply, replyBytes, type KeptReply } from "../sessions/reply-record.ts";
import {
  acknowledge,
  growRecord,
  keepReply,
  keptRecord,
  markExecuted,
  ridState,
  type Session,
} from "../sessions/session.ts";
import { findSession, putSession, readTable, SessionTable } from "../sessions/session-table.ts";
import { SlotReplies, type Keeping } from "../sessions/slot-replies.ts";
import { replyKey, type SessionName } from "../state/state-keys.ts";

export interface ExecutedBundle {
  readonly bundle: Bundle;
  readonly results: readonly Uint8Array[];
  /** True when an earlier block holds the same results. The client is then answered from that earlier block. */
  readonly repeated: boolean;
  /** The client whose session was evicted to make room for this bundle's session. */
  readonly evicted?: ClientId | undefined;
}

/** The sessions that the evictions of one slot closed permanently. */
export interface Evictions {
  readonly clients: readonly ClientId[];
  readonly floor: number;
}

export interface ExecutedSlot {
  readonly block: Block;
  readonly hash: Digest;
  readonly bundles: readonly ExecutedBundle[];
  /** The Merkle tree over the result leaves, in batch order. Replies take their audit paths from it. */
  readonly resultTree: MerkleTree;
  readonly operations: number;
  /** Undefined when the slot evicted no session. */
  readonly evictions: Evictions | undefined;
}

export interface Head {
  readonly header: BlockHeader;
  readonly hash: Digest;
}

export interface Executor {
  /** The last block executed. */
  readonly head: Head;
  /**
   * Executes the slot after `head`.
   * @throws a failure of the state store, or InvariantViolation if `seq` is not the next slot. The replica must then
   * stop.
   */
  execute(seq: SeqNum, batch: Batch | undefined, certificate: CommitCertificate): ExecutedSlot;
  /** Continues execution after `head`. Call this when the state has been replaced. */
  reset(head: Head): void;
}

export interface ExecutorOptions {
  readonly state: StateStore;
  /** The cache of decoded sessions, shared with the code that reads sessions between slots. */
  readonly sessions?: DecodedSessions;
  readonly app: StateMachine;
  readonly hasher: Hasher;
  readonly parameters: Parameters;
  readonly logger: Logger;
  readonly head: Head;
  /** The rules that reconfigurations are checked against. If absent, every reconfiguration is rejected. */
  readonly epoch?: EpochRules | undefined;
  readonly intercept?: Intercept | undefined;
  /** Replaces `SHARED_VALUES_BYTES_MAX`. No result depends on it. */
  readonly sharedBytes?: number | undefined;
}

/** Returns the results that the state keeps for exactly this bundle, if any. */
export function readReply(state: Pick<StateStore, "get">, session: Session, bundle: Bundle): KeptReply | undefined {
  const record = keptRecord(session, bundle.ridFirst);
  const bytes = record === undefined ? undefined : state.get(replyKey(bundle, record.ridFirst));
  return bytes === undefined ? undefined : findReply(bytes, bundle.digest);
}

/**
 * Converts raw hash bytes to a `Digest`.
 * @throws RangeError unless `bytes` has exactly 32 bytes.
 */
export function digestOf(bytes: Uint8Array): Digest {
  if (bytes.length !== DIGEST_BYTES) throw new RangeError(`a digest has ${DIGEST_BYTES} bytes, got ${bytes.length}`);
  return toHex(bytes) as Digest;
}

const DIGEST_BYTES = 32;

export function createExecutor(options: ExecutorOptions): Executor {
  const { state, hasher, logger } = options;
  const tools: Tools = {
    ...options,
    table: new SessionTable(state, options.parameters),
    sessions: options.sessions ?? new DecodedSessions(),
    shared: (options.app as Application).sharesValues === true ? new SharedValues(options.sharedBytes) : undefined,
  };
  let head = options.head;
  return {
    get head() {
      return head;
    },
    reset(to) {
      head = to;
      tools.table.reset();
      tools.shared?.clear();
    },
    execute(seq, batch, certificate) {
      const parent = head;
      assert(seq === parent.header.seq + 1, `slot ${seq} would be executed after slot ${parent.header.seq}`);
      // Block time never decreases, even if the primary's clock runs behind.
      const time = Math.max(batch?.timestampMs ?? 0, parent.header.timestampMs);
      const budget: SlotBudget = {
        share: Math.floor(SLOT_RESULT_BYTES_MAX / Math.max(1, batch?.bundles.length ?? 0)),
        used: 0,
      };
      const batchDigest = batch?.digest ?? NULL_DIGEST;
      const interceptor = options.intercept?.(seq, batchDigest);
      const seed = slotSeed(hasher, { batch: batchDigest, seq, parent: parent.hash });
      const { epoch, parameters } = options;
      const wanted = seq === (epoch?.start.seq ?? 0) + 1 ? epoch?.cluster.appVersion : undefined;
      if (wanted !== undefined) {
        upgradeApp({ ...options, ordered: parameters.orderedKeys === true }, wanted);
        tools.shared?.clear();
      }
      const replies = new SlotReplies(state);
      const previousTime = parent.header.timestampMs;
      const timers = runDue(tools, { seq, batchDigest, time, previousTime, seed, interceptor });
      const bundles = (batch?.bundles ?? []).map((bundle, leafIndex) =>
        executeBundle(tools, {
          seq,
          batchDigest,
          time,
          previousTime,
          bundle,
          leafIndex,
          budget,
          seed,
          replies,
          interceptor,
        }),
      );
      replies.write(state);
      const results = bundles.map((executed) => executed.results);
      if (timers.length > 0) results.push(timers);
      const resultTree = merkleTree(resultLeaves(hasher, batch, results));
      const header: BlockHeader = {
        seq,
        parent: parent.hash,
        timestampMs: time,
        batchDigest,
        bundleRoot: digestOf(merkleRoot(bundles.map(({ bundle }) => fromHex(bundle.digest)))),
        resultRoot: digestOf(resultTree.root),
        stateRoot: hasOwnStateRoot(parameters, seq) ? state.root() : parent.header.stateRoot,
      };
      head = { header, hash: blockHash(hasher, header) };
      const operations = results.reduce((sum, own) => sum + own.length, 0);
      logger.debug({ seq, operations, block: head.hash }, "slot executed");
      return {
        block: { header, batch, results, certificate },
        hash: head.hash,
        bundles,
        resultTree,
        operations,
        evictions: evictionsOf(bundles, state),
      };
    },
  };
}

function evictionsOf(bundles: readonly ExecutedBundle[], state: StateStore): Evictions | undefined {
  const clients = bundles.flatMap(({ evicted }) => evicted ?? []);
  return clients.length === 0 ? undefined : { clients, floor: readTable(state).floor };
}

/**
 * Divides a slot's budget of result bytes evenly among its bundles. A bundle may use its own share plus whatever
 * earlier bundles left unused, so it can never take from a later bundle.
 */
interface SlotBudget {
  readonly share: number;
  used: number;
}

interface OrderedBundle {
  readonly seq: SeqNum;
  readonly batchDigest: Digest;
  readonly interceptor: Interceptor | undefined;
  readonly time: number;
  readonly previousTime: number;
  readonly bundle: Bundle;
  readonly leafIndex: number;
  readonly budget: SlotBudget;
  /** Returns the slot's random seed. */
  readonly seed: () => Uint8Array;
  readonly replies: SlotReplies;
}

interface Tools extends ExecutorOptions {
  readonly table: SessionTable;
  readonly sessions: DecodedSessions;
  /** Undefined unless the application has `sharesValues`. */
  readonly shared: SharedValues | undefined;
}

/**
 * Executes one bundle. The bookkeeping (the session, its table entry, dropped replies) is written once per bundle,
 * whatever the number of operations. Kept results are written at the end of the slot.
 */
function executeBundle(tools: Tools, orderedBundle: OrderedBundle): ExecutedBundle {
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
  const kept = asRepeatedReply(replies.find(session, bundle), parameters);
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
    return finish(tools, {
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
  return finish(tools, {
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
function asRepeatedReply(kept: KeptReply | undefined, { eventsOnce }: Parameters): KeptReply | undefined {
  return kept !== undefined && eventsOnce === true ? { ...kept, results: kept.results.map(asRepeated) } : kept;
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
  { state, sessions, table }: Tools,
  { orderedBundle: { bundle, replies }, session, evicted, dropped, newRecord, results, repeated }: Done,
): ExecutedBundle {
  for (const key of dropped) replies.drop(key);
  if (evicted !== undefined) replies.dropAll(evicted);
  if (newRecord !== undefined) replies.keep(newRecord);
  sessions.keep(state, bundle, session);
  table.used(bundle, evicted);
  return { bundle, results, repeated, evicted: evicted?.client };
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

function keepable(results: readonly Uint8Array[]): readonly Uint8Array[] {
  let bytes = 0;
  for (const { length } of results) bytes += length;
  return bytes <= KEPT_RESULT_BYTES_MAX ? results : [];
}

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

function executeOperations(
  { app, logger, hasher, parameters, epoch, shared }: Tools,
  { writes, orderedBundle, session, kept }: BundleRun,
): BundleResults {
  const { bundle, time, previousTime, seq, seed } = orderedBundle;
  const { budget, leafIndex, batchDigest: batch, interceptor } = orderedBundle;
  let left = Math.min(BUNDLE_RESULT_BYTES_MAX, budget.share * (leafIndex + 1) - budget.used);
  let ran = false;
  const { operations } = bundle;
  const payloads = ownPayloads(operations);
  const common: BundleContext = {
    state: writes,
    ordered: parameters.orderedKeys === true,
    app,
    logger,
    time,
    previousTime,
    version: appVersionIn(writes),
    seq,
    bundle,
    epoch,
    known: shared ?? (operations.length > 1 ? new DecodedValues() : undefined),
    random: (operation) => randomNumbers(hasher, seed, leafIndex, operation),
  };
  const results: Uint8Array[] = [];
  let to = 0;
  for (let index = 0; index < operations.length; index++) {
    const { kind, payload } = operations[index] as Operation; // The index is in range.
    const from = to;
    to += payload.length;
    const rid = bundle.ridFirst + index;
    const status = ridState(session, rid);
    if (status !== "new") {
      results.push(status === "out-of-window" ? NOT_EXECUTED.window : (kept?.results[index] ?? NOT_EXECUTED.already));
      continue;
    }
    const position = { kind, payloads, from, to, index, bytesMax: Math.min(RESULT_BYTES_MAX, left) };
    const result =
      interceptor === undefined
        ? runOperation(common, position)
        : interceptor({ seq, batch, bundle: leafIndex, index, client: bundle.client, rid }, () =>
            runOperation(common, position),
          );
    left -= result.length;
    budget.used += result.length;
    markExecuted(session, rid);
    ran = true;
    results.push(result);
  }
  return { results, ran };
}
