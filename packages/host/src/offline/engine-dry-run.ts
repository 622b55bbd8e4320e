/**
 * Finds out what a stopped replica would wait for if it were started. Its engine is recovered from the vote log and
 * stepped in memory until it can do nothing more on its own. Nothing is signed, sent or written. The state and the
 * blocks are not opened, and are assumed to reach the log's last stable checkpoint.
 */
import {
  InvariantViolation,
  NULL_DIGEST,
  quorums,
  seal,
  seqNum,
  type ClusterConfig,
  type Digest,
  type EngineConfig,
  type EngineTools,
  type ReplicaId,
  type SeqNum,
  type Signed,
  type SignedBody,
  type StableCheckpoint,
  type Unsealed,
} from "@narses/core";
import type { EpochStart } from "@narses/client";
import type { Effect, Input, LogRecord, OrderingEngine, Recovered } from "@narses/runtime";
import { DRY_RUN_STEPS_MAX } from "../limits.ts";

export interface EngineDryRunOptions {
  readonly self: ReplicaId;
  readonly cluster: ClusterConfig;
  /** The start of the epoch that the log belongs to. */
  readonly start: EpochStart;
  readonly tools: EngineTools;
  engine(config: EngineConfig, tools: EngineTools, recovered: Recovered): OrderingEngine;
  readonly records: readonly LogRecord[];
}

export interface EngineDryRun {
  readonly engine: OrderingEngine;
  /** The last decided slot, up to which a start would execute again. */
  readonly executedSeq: SeqNum;
}

/**
 * Performs the dry run.
 * @throws InvariantViolation if the log contradicts itself. A real start would fail in the same way.
 */
export function dryRunEngine(options: EngineDryRunOptions): EngineDryRun {
  const { self, cluster, start, tools, records } = options;
  const config: EngineConfig = {
    self,
    epoch: cluster.epoch,
    quorums: quorums(cluster.replicas.length, cluster.f),
    parameters: cluster.parameters,
    genesisRoot: start.root ?? genesisRootOf(records),
    baseSeq: start.seq,
    firstView: start.firstView,
  };
  const stable = seqNum(
    Math.max(
      start.seq,
      ...records.map((record) =>
        record.type === "stable" ? record.stable.seq : record.type === "base" ? record.target.seq : 0,
      ),
    ),
  );
  const engine = options.engine(config, tools, { records, executedSeq: stable });
  const queue: Input[] = [{ type: "start", wallMs: 0 }];
  let executedSeq = stable;
  for (let steps = 0; queue.length > 0; steps++) {
    if (steps >= DRY_RUN_STEPS_MAX)
      throw new InvariantViolation(
        `a dry run of the engine on this log did not finish within ${DRY_RUN_STEPS_MAX} steps`,
      );
    const input = queue.shift();
    if (input === undefined) break;
    for (const effect of engine.step(input)) {
      queue.push(...consequences(config, effect));
      if (effect.type === "execute") executedSeq = effect.seq;
    }
  }
  return { engine, executedSeq };
}

/**
 * Returns the inputs that the runtime would feed back: the engine's own messages, and the execution of decided slots.
 */
function consequences(config: EngineConfig, effect: Effect): readonly Input[] {
  const own = (unsealed: Unsealed): Input => ({
    type: "own",
    signed: seal(unsealed, config, { sign: unsigned }).signed,
  });
  switch (effect.type) {
    case "vote":
      return [own({ type: "votes", votes: [effect.vote] })];
    case "pre-prepare":
    case "view-change":
    case "new-view":
      return [own(effect)];
    case "stored":
      return [{ type: "own", signed: effect.at }];
    case "execute":
      return [{ type: "executed", seq: effect.seq, obsolete: [] }];
    default:
      return [];
  }
}

/** Wraps a body without signing it. The engine reads only bodies, never the signed bytes. */
const unsigned = <B extends SignedBody>(body: B): Signed<B> => ({ body, bytes: new Uint8Array(0) });

/**
 * Returns the root of the genesis checkpoint if a record names it. The real root is in the state, which stays closed.
 */
function genesisRootOf(records: readonly LogRecord[]): Digest {
  const named: StableCheckpoint[] = records.flatMap((record) => {
    if (record.type === "view-left") return [record.stable];
    return record.type === "new-view" ? record.viewChanges.map(({ body }) => body.stable) : [];
  });
  return named.find(({ seq }) => seq === 0)?.root ?? NULL_DIGEST;
}
