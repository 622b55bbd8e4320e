/** Creates the shared part of a replica's state, either fresh or from what was recovered after a crash. */
import type { EngineConfig, EngineTools, Recovered, ReplicaId, SeqNum, Snapshot } from "@narses/core";
import { replicaId, seqNum } from "@narses/core";
import { isBlank } from "./blank.ts";
import { hasLostState } from "./lost-state.ts";
import { newQueue } from "./request.ts";
import type { CrashProtocol, CrashReplica } from "./state.ts";

/** The records that name a checkpoint, as opposed to all others. */
type Logged<Target> =
  | { readonly type: "base" | "target"; readonly target: Target }
  | { readonly type: Exclude<CrashProtocol["record"]["type"], "base" | "target"> };

/**
 * Returns the checkpoint after which the recovered log begins. That is the highest recorded one that the local state
 * has reached, or else `start`, the state with which the epoch begins. The record for a fetched state was written
 * before the fetch began.
 *
 * If the local state is older than `start` or than the truncated log, the log begins after the local state. Nothing in
 * it counts until the replica has caught up.
 */
export function recoveredBase<Target extends Snapshot>(
  records: readonly Logged<Target>[],
  executed: SeqNum,
  start: Target,
): Target {
  if (hasLostState(records, executed)) return { ...start, seq: executed };
  const recorded = records.flatMap((record) => ("target" in record ? [record.target] : []));
  const [highest] = recorded.filter(({ seq }) => seq <= executed).sort((a, b) => b.seq - a.seq);
  return highest ?? (executed < start.seq ? { ...start, seq: executed } : start);
}

/** Returns a map of all other replicas, in ascending order. */
export function peersOf<Peer>({ self, quorums }: EngineConfig, create: () => Peer): ReadonlyMap<ReplicaId, Peer> {
  const peers = new Map<ReplicaId, Peer>();
  for (let id = 0; id < quorums.n; id++) if (id !== self) peers.set(replicaId(id), create());
  return peers;
}

/**
 * Returns the shared fields of a replica that has just started. `start` and `base` are as in `recoveredBase`.
 *
 * An engine adds its own fields with `Object.assign`. With a spread, V8 gives every replica in a process a different
 * hidden class, which slows each step down.
 */
export function initialState<P extends CrashProtocol, Target extends Snapshot>(
  config: EngineConfig,
  tools: EngineTools,
  recovered: Recovered<P> | undefined,
  { start, base }: { readonly start: Target; readonly base: Target },
): Omit<CrashReplica<P, Target>, "peers" | "reminders"> {
  const records: readonly CrashProtocol["record"][] = recovered?.records ?? [];
  const executed = recovered?.executedSeq ?? seqNum(0);
  const memory = recovered?.memory;
  const blank = config.quorums.n > 1 && isBlank({ records, executed, memory });
  const amnesiaSaved = records.findLast(({ type }) => type === "lost" || type === "whole")?.type === "lost";
  return {
    config,
    tools,
    self: config.self,
    started: false,
    tick: 0,
    wallMs: 0,
    clockOffsetMs: undefined,
    refusedTime: undefined,
    uncheckedTerm: undefined,
    amnesia: blank || amnesiaSaved || hasLostState(records, executed) || memory?.lost !== undefined,
    amnesiaSaved,
    blank,
    nonce: memory?.nonce,
    role: "follower",
    leader: undefined,
    heardTick: 0,
    timerTick: 0,
    granted: new Set(),
    commit: executed,
    handed: executed,
    executed,
    lastSlot: undefined,
    baseSaved: base.seq,
    // A replica whose state is older than the start of the epoch first fetches the starting state.
    transfer: executed < start.seq ? start : undefined,
    targets: new Map(),
    stored: seqNum(0),
    first: undefined,
    round: 0,
    beatTick: 0,
    reads: [],
    now: undefined,
    beats: undefined,
    lease: undefined,
    waiting: new Map(),
    queue: newQueue(),
    dueMs: undefined,
    more: false,
    isDue: false,
    beat: false,
    outbox: [],
    out: [],
  };
}
