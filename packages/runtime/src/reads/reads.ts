/** Assembles the reads that need no ordering: fast reads, stale reads with proof, and snapshots. */
import { behavioursOf, leaseMs, traitsOf, type EngineConfig, type ReadAt, type StableCheckpoint } from "@narses/core";
import type { Executor } from "@narses/execution";
import { CallError } from "../base/call-error.ts";
import { epochStart, proofCodec } from "./epoch-start.ts";
import { createSnapshots, type Snapshots } from "./snapshots.ts";
import type { ReplicaParts } from "../parts.ts";
import { systemScheduler } from "../base/scheduler.ts";
import type { Execution } from "../loop/execution-queue.ts";
import type { Input, OrderingEngine } from "../base/port.ts";
import { createFastReads, type FastAnswer, type FastRead } from "./fast-read.ts";
import { createProvenReads, type ProvenReads } from "./proven-read.ts";
import { createReadIndex } from "./read-index.ts";
import type { RecentWrites } from "./recent-writes.ts";
import type { BoundedQuery } from "../supervision/bounded-queries.ts";
import type { Halt } from "../base/halt.ts";

export interface ReadParts {
  readonly config: EngineConfig;
  /** The last stable checkpoint in the vote log at start-up. */
  readonly stable: StableCheckpoint | undefined;
  readonly engine: Pick<OrderingEngine, "readMark">;
  readonly execution: Execution;
  readonly executor: Executor;
  readonly writes: RecentWrites | undefined;
  readonly horizon: number;
  /** Whether this replica has executed the last slot of its epoch. */
  readonly hasEnded: () => boolean;
  /** Returns why the latest state may be wrong, although the replica still executes. */
  readonly doubt: () => Halt | undefined;
  readonly boundedQuery: BoundedQuery;
  readonly input: (input: Input) => void;
}

export interface Reads {
  readonly fastRead: (...question: Parameters<FastRead>) => FastAnswer | Promise<FastAnswer>;
  /** Takes the engine's answer to a read that `fastRead` asked it to confirm. */
  readonly onRead: (answer: ReadAt) => void;
  /**
   * Answers the call `mark`, which tells a mirror how far it must execute before a linearizable read.
   * @throws CallError UNAVAILABLE if this replica cannot tell.
   */
  readonly mark: () => Promise<{ readonly epoch: number; readonly mark: number }>;
  readonly provenReads: ProvenReads;
  readonly snapshots: Snapshots;
}

export function createReads(
  parts: ReplicaParts,
  { config, stable, engine, execution, executor, writes, horizon, hasEnded, doubt, boundedQuery, input }: ReadParts,
): Reads {
  const { epochs, state, blocks, hasher, logger, app, clock, cluster } = parts;
  const ordered = cluster.parameters.orderedKeys === true;
  const halted = (): Halt | undefined => execution.halted;
  const nowMs = (): number => clock.monotonicMs();
  const codec = proofCodec(parts);
  const provenReads = createProvenReads({
    codec,
    hasher,
    ordered,
    state,
    blocks,
    stable,
    halted,
    quorums: config.quorums,
    epochStart: () => epochs && epochStart(epochs, state),
  });
  const readIndex = createReadIndex({ clock, input, leases: leaseMs(cluster.parameters) > 0 });
  const { leaderAnswers } = traitsOf(cluster);
  // The leader's answer is enough on its own, so no client needs a range of slots to compare answers.
  const ownWrites = leaderAnswers ? { since: () => executor.head.header.seq } : undefined;
  const fastRead = createFastReads({
    writes: writes ?? ownWrites,
    state,
    hasher,
    horizon,
    logger,
    app,
    ordered,
    workMax: cluster.parameters.workMax,
    does: behavioursOf(cluster.parameters),
    halted: () => halted() ?? doubt(),
    nowMs,
    head: () => executor.head.header,
    epoch: { number: cluster.epoch, startSeq: config.baseSeq ?? 0, hasEnded },
  });
  const boundedRead: Reads["fastRead"] = (question, full) => boundedQuery(() => fastRead(question, full));
  const confirmedRead: Reads["fastRead"] = async (question, full) => {
    await readIndex.confirm();
    return boundedRead(question, full);
  };
  const mark: Reads["mark"] = async () => {
    if (leaderAnswers) await readIndex.confirm();
    const seq = leaderAnswers ? executor.head.header.seq : engine.readMark?.();
    if (seq === undefined)
      throw new CallError("UNAVAILABLE", "this replica may have forgotten a slot that it prepared");
    return { epoch: cluster.epoch, mark: seq };
  };
  return {
    mark,
    fastRead: leaderAnswers ? confirmedRead : boundedRead,
    onRead: (answer) => readIndex.answered(answer),
    provenReads,
    snapshots: createSnapshots({
      codec,
      provenReads,
      scheduler: parts.scheduler ?? systemScheduler,
      nowMs,
      wallMs: () => clock.wallMs(),
    }),
  };
}
