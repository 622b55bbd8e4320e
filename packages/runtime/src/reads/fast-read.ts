/**
 * Answers fast reads, which query this replica's executed state without being ordered.
 *
 * The client accepts a value when a quorum reports it for the same slot. Accepted writes and reads also need a quorum,
 * so at least one correct replica among those that answer has already executed everything that was accepted before.
 *
 * An answer states that the value holds after every slot from `since` to `seq`. The replica refuses to answer while its
 * state may be older than an earlier answer: during replay after a restart, during state transfer, and after
 * divergence.
 *
 * The quorums of two epochs need not overlap. So an answer names its epoch, and a replica answers only between the
 * first state and the last slot of that epoch. The next epoch begins only after a quorum has executed the last slot,
 * and from then on no quorum of the old epoch can answer.
 */
import {
  AppRejection,
  type Behaviours,
  type BlockHeader,
  type Hasher,
  type Logger,
  type StateMachine,
  type StateReader,
} from "@narses/core";
import { meterFor, RESULT_BYTES_MAX, runQuery } from "@narses/execution";
import { CallError } from "../base/call-error.ts";
import { READ_BUSY_SHARE, READ_DEBT_MS_MAX } from "../limits.ts";
import { createStallTolerantShare } from "../base/time-share.ts";
import type { RecentWrites } from "./recent-writes.ts";
import type { Halt } from "../base/halt.ts";

/** The epoch in which this replica runs. */
interface ReadEpoch {
  readonly number: number;
  /** The epoch begins with the state after this slot. */
  readonly startSeq: number;
  /** Whether this replica has executed the last slot. */
  readonly hasEnded: () => boolean;
}

export interface FastReadsOptions {
  /** The recent writes. Undefined if the cluster has no fast reads. */
  readonly writes: Pick<RecentWrites, "since"> | undefined;
  readonly state: StateReader;
  readonly app: StateMachine;
  /** True if the cluster keeps an ordered index of the application's keys. */
  readonly ordered: boolean;
  readonly workMax?: number | undefined;
  readonly does: Behaviours;
  readonly hasher: Hasher;
  readonly head: () => BlockHeader;
  readonly halted: () => Halt | undefined;
  /** The slot that this replica had reached before a restart. It answers no read until it has executed that slot. */
  readonly horizon: number;
  readonly epoch: ReadEpoch;
  /** Returns monotonic time in milliseconds. */
  readonly nowMs: () => number;
  readonly logger: Logger;
}

export interface FastAnswer {
  readonly epoch: number;
  readonly seq: number;
  /** The first slot from which the value is known to hold. It is at most `seq`, and 0 means since genesis. */
  readonly since: number;
  /** SHA-256 of the encoded result. */
  readonly digest: Uint8Array;
  /** The encoded result, if asked for in full. */
  readonly result?: Uint8Array;
}

/** @throws CallError NOT_ALLOWED, UNAVAILABLE, DIVERGED or OVERLOADED. The client then submits an ordered query. */
export type FastRead = (question: Uint8Array, full: boolean) => FastAnswer;

export function createFastReads(options: FastReadsOptions): FastRead {
  const share = createStallTolerantShare(READ_BUSY_SHARE, READ_DEBT_MS_MAX, options.nowMs);
  return (question, full) => {
    const { writes, halted, head, horizon, hasher, epoch } = options;
    if (writes === undefined)
      throw new CallError(
        "NOT_ALLOWED",
        "this cluster has no fast reads (parameters.fastReads); submit an ordered query",
      );
    const halt = halted();
    if (halt !== undefined) throw new CallError(halt.code, halt.reason);
    const header = head();
    if (header.seq < horizon) {
      throw new CallError(
        "UNAVAILABLE",
        `this replica is replaying slots after a restart: it is at slot ${header.seq} of ${horizon}`,
      );
    }
    requireWithin(epoch, header.seq);
    if (share.waitMs > 0) {
      throw new CallError(
        "OVERLOADED",
        `reads have used their share of this replica's time (${READ_BUSY_SHARE}); ` +
          "submit an ordered query, or ask later",
      );
    }
    const { result, keys, pinned } = share.run(() => evaluate(options, question, header));
    const since = pinned ? header.seq : Math.min(writes.since(keys), header.seq);
    return { epoch: epoch.number, seq: header.seq, since, digest: hasher.sha256(result), ...(full && { result }) };
  };
}

function requireWithin({ number, startSeq, hasEnded }: ReadEpoch, seq: number): void {
  if (seq < startSeq) {
    throw new CallError("UNAVAILABLE", `this replica is still fetching the state with which epoch ${number} begins`);
  }
  if (hasEnded()) {
    throw new CallError("UNAVAILABLE", `epoch ${number} has ended, and the next one may have newer data`);
  }
}

const NO_CALLER = "the answer depends on who asks, and only an ordered query is signed";

/** The `caller` of a question that nobody has signed. */
export function noCaller(): never {
  throw new AppRejection("CALLER_UNKNOWN", NO_CALLER);
}

interface Evaluated {
  readonly result: Uint8Array;
  /** Every key that the query read, whether or not it exists. */
  readonly keys: ReadonlySet<string>;
  /** True if the query read the time or the slot number, so its result holds only for this slot. */
  readonly pinned: boolean;
}

function evaluate(
  { state, app, ordered, workMax, does, logger }: FastReadsOptions,
  question: Uint8Array,
  header: BlockHeader,
): Evaluated {
  const keys = new Set<string>();
  let pinned = false;
  const reader: StateReader = {
    get(key) {
      keys.add(key);
      return state.get(key);
    },
  };
  const place = {
    get time() {
      pinned = true;
      return header.timestampMs;
    },
    get seq() {
      pinned = true;
      return header.seq;
    },
  };
  const asked = { forCaller: false };
  const caller = (): never => {
    asked.forCaller = true;
    return noCaller();
  };
  const result = runQuery(
    question,
    { app, state: reader, ordered, place, caller, meter: meterFor(workMax) },
    { logger, bytesMax: RESULT_BYTES_MAX, seq: header.seq, does },
  );
  // The state machine may have caught the refusal, and its answer would then differ from that of an ordered query.
  if (asked.forCaller) throw new CallError("NOT_ALLOWED", NO_CALLER);
  return { result, keys, pinned };
}
