/**
 * Executes slots deterministically: the outcome is a pure function of the state and the batch. Every slot becomes a
 * block, even a slot with a null batch. The block's header links to its parent and commits to the state after the slot.
 * With `checkpointRoots`, it commits to the state of the last checkpoint instead.
 */
import {
  behavioursOf,
  fromHex,
  hasOwnStateRoot,
  InvariantViolation,
  NULL_DIGEST,
  requireKnownParameters,
  rulesAt,
  toHex,
  type Batch,
  type Block,
  type BlockHeader,
  type Bundle,
  type ClientId,
  type CommitCertificate,
  type Digest,
  type Hasher,
  type Logger,
  type Parameters,
  type SeqNum,
  type StateMachine,
  type StateStore,
} from "@narses/core";
import { merkleRoot, merkleTree, type MerkleTree } from "@narses/crypto";
import { blockHash, resultLeaves } from "@narses/wire";
import { appVersionIn, upgradeApp } from "./app-version.ts";
import type { CurrentEpoch } from "../reconfiguration/change.ts";
import { DecodedSessions } from "../sessions/decoded-sessions.ts";
import { runDue, type FailedTimer } from "./due.ts";
import type { Intercept } from "./intercept.ts";
import { SharedValues } from "../state/shared-values.ts";
import { slotSeed } from "./random.ts";
import { findReply, type KeptReply } from "../sessions/reply-record.ts";
import { keptRecord, type Session } from "../sessions/session.ts";
import { readTable, SessionTable } from "../sessions/session-table.ts";
import { SlotReplies } from "../sessions/slot-replies.ts";
import { replyKey } from "../state/state-keys.ts";
import type { Timer } from "../timers/timers.ts";
import { meterFor } from "../work/meter.ts";
import { ResultRoom } from "../work/result-room.ts";
import { SlotWork, priorityIn } from "../work/slot-work.ts";
import { executeBundle, type ExecutedBundle, type Tools } from "./bundle.ts";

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
  /** The timers that ran. The block holds only their results. */
  readonly timers?: readonly Timer[];
  readonly failedTimers?: readonly FailedTimer[];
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
  /** The epoch that reconfigurations are checked against. If absent, every reconfiguration is rejected. */
  readonly epoch?: CurrentEpoch | undefined;
  readonly intercept?: Intercept | undefined;
  /** Replaces `SHARED_VALUES_BYTES_MAX`. No result depends on it. */
  readonly sharedBytes?: number | undefined;
  /** Receives the work of each operation and timer, if the cluster has a budget. */
  readonly onWork?: ((units: number) => void) | undefined;
  /** Receives the number of a slot's bundles that are finished: 0 before the first, and then each further number. */
  readonly onProgress?: ((finished: number) => void) | undefined;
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
  requireKnownParameters(options, "the cluster's configuration");
  const { state, hasher, logger } = options;
  const does = behavioursOf(options.parameters);
  const lasting = {
    ...options,
    does,
    meter: meterFor(options.parameters.workMax),
    table: new SessionTable(state, options.parameters),
    sessions: options.sessions ?? new DecodedSessions(),
  };
  /** Call this again whenever the state may have another version. It also empties the cache of shared values. */
  function toolsInForce(): Tools {
    const app = rulesAt(options.app, appVersionIn(state));
    return { ...lasting, app, shared: app.sharesValues === true ? new SharedValues(options.sharedBytes) : undefined };
  }
  let tools = toolsInForce();
  let head = options.head;
  return {
    get head() {
      return head;
    },
    reset(to) {
      head = to;
      tools.table.reset();
      tools = toolsInForce();
    },
    execute(seq, batch, certificate) {
      const parent = head;
      if (seq !== parent.header.seq + 1)
        throw new InvariantViolation(`slot ${seq} would be executed after slot ${parent.header.seq}`);
      // Block time never decreases, even if the primary's clock runs behind.
      const time = Math.max(batch?.timestampMs ?? 0, parent.header.timestampMs);
      const batchDigest = batch?.digest ?? NULL_DIGEST;
      const interceptor = options.intercept?.(seq, batchDigest);
      const seed = slotSeed(hasher, { batch: batchDigest, seq, parent: parent.hash });
      const { epoch, parameters } = options;
      const { pageSplitBytes = 0 } = parameters;
      if (pageSplitBytes > 0) state.splitPages?.(pageSplitBytes);
      const wanted = seq === (epoch?.start.seq ?? 0) + 1 ? epoch?.cluster.appVersion : undefined;
      if (wanted !== undefined) {
        upgradeApp(
          { ...options, ordered: parameters.orderedKeys === true, does, time },
          wanted,
          epoch?.cluster.appHash,
        );
        tools = toolsInForce();
      }
      const replies = new SlotReplies(state);
      const previousTime = parent.header.timestampMs;
      const timers = runDue(tools, { seq, batchDigest, time, previousTime, seed, interceptor });
      const sessionOf = (bundle: Bundle): Session | undefined =>
        tools.sessions.read(state, bundle, parameters.sessionWindow);
      const priorityIndex = priorityIn(batch?.bundles ?? [], sessionOf);
      const sharers = does.sharesWork ? operationsIn(batch) : Infinity;
      const work = tools.meter && new SlotWork(tools.meter, priorityIndex, sharers);
      const room = new ResultRoom(batch?.bundles.length ?? 0, does.reservesRoomForPriority ? priorityIndex : undefined);
      const version = appVersionIn(state);
      let ordered = 0;
      options.onProgress?.(0);
      const bundles = (batch?.bundles ?? []).map((bundle, leafIndex) => {
        const operationsBefore = ordered;
        ordered += bundle.operationCount;
        const executed = executeBundle(tools, {
          seq,
          batchDigest,
          time,
          previousTime,
          version,
          bundle,
          leafIndex,
          operationsBefore,
          room,
          work,
          hasPriority: leafIndex === priorityIndex,
          seed,
          replies,
          interceptor,
        });
        options.onProgress?.(leafIndex + 1);
        return executed;
      });
      replies.write(state);
      const results = bundles.map((executed) => executed.results);
      if (timers.results.length > 0) results.push(timers.results);
      const resultTree = merkleTree(resultLeaves(hasher, { batch, results }, does.itemisesResults));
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
      const operations = ordered + timers.fired.length;
      logger.debug({ seq, operations, block: head.hash }, "slot executed");
      return {
        block: { header, batch, results, certificate },
        hash: head.hash,
        bundles,
        resultTree,
        operations,
        timers: timers.fired,
        failedTimers: timers.failed,
        evictions: evictionsOf(bundles, state),
      };
    },
  };
}

const operationsIn = (batch: Batch | undefined): number =>
  (batch?.bundles ?? []).reduce((sum, { operationCount }) => sum + operationCount, 0);

function evictionsOf(bundles: readonly ExecutedBundle[], state: StateStore): Evictions | undefined {
  const clients = bundles.map(({ evicted }) => evicted).filter((client) => client !== undefined);
  return clients.length === 0 ? undefined : { clients, floor: readTable(state).floor };
}
