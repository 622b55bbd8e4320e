/** Creates the last layer of a replica: its status, its control calls, and what it sends to peers on request. */
import { createControl } from "../calls/control.ts";
import type { Control } from "../base/port.ts";
import { createObserver, type Observer, type ObserverInputs } from "../diagnostics/observer.ts";
import { dependsOnLeavers } from "../epochs/catch-up.ts";
import { createHandOverCall } from "../epochs/hand-over-call.ts";
import { createAssembly, type Assembly } from "../intake/assembly.ts";
import { createDecisions, type Decisions } from "../loop/decisions.ts";
import { untilRecovered } from "../startup/recovery.ts";
import { abandonCall } from "../calls/abandon-call.ts";
import type { Executing } from "./executing.ts";
import type { Ordering } from "./ordering.ts";
import { EpochCheck } from "../access/epoch-check.ts";

export interface Serving {
  /** Completes proposals that name large bundles by their digests. */
  readonly assembly: Assembly;
  readonly decisions: Decisions;
  readonly observer: Observer & ObserverInputs;
  readonly control: Control;
  readonly epochCheck: EpochCheck;
}

/** All parts of a replica, connected and not started yet. */
export type Wired = Ordering & Executing & Serving;

export function createServing(lower: Ordering & Executing): Serving {
  const { parts, config, counters, send, engine, pending, loop } = lower;
  const assembly = createAssembly({
    config,
    codec: parts.codec,
    counters,
    send,
    find: (digest) => pending.get(digest),
    screen: (message) => engine.screen(message),
  });
  const decisions = createDecisions({ blocks: parts.blocks, logger: parts.logger, send, stopped: loop.isStopped });
  const observer = observerOf(lower, assembly);
  const epochCheck = epochCheckOf(lower);
  return { epochCheck, assembly, decisions, observer, control: controlOf(lower, observer, epochCheck) };
}

function epochCheckOf({ parts, replies, inbox, loop }: Ordering & Executing): EpochCheck {
  const { cluster, epochs } = parts;
  return new EpochCheck({
    epoch: cluster.epoch,
    epochs,
    refuse: (...refusal) => replies.refuse(...refusal),
    readAgain(connection, frame) {
      inbox.client(connection, frame);
      loop.wake();
    },
  });
}

function observerOf(lower: Ordering & Executing, assembly: Assembly): Serving["observer"] {
  const { self, app, cluster, clusterId, state, blocks, transport, log } = lower.parts;
  const { engine, executor, execution, diskSpace, connections, pending, counters, incidents, measures, nowMs } = lower;
  return createObserver({
    ...lower.stateTransfer,
    self,
    app,
    cluster,
    clusterId,
    epochs: lower.parts.epochs,
    engine,
    executor,
    execution,
    state,
    blocks,
    diskSpace,
    connections,
    pending,
    shares: lower.shares,
    forks: lower.forks,
    assembly,
    counters,
    incidents,
    measures,
    nowMs,
    knownSeq: Math.max(lower.horizon, lower.parts.epochs?.of(cluster.epoch)?.start.seq ?? 0),
    parameters: cluster.parameters,
    wallMs: () => lower.parts.clock.wallMs(),
    stopped: lower.loop.isStopped,
    peerStates: () => transport.peers?.() ?? [],
    logBytes: () => log.usage?.().bytes,
    integrity: lower.parts.integrity,
    plans: lower.parts.plans,
    lastSnapshot: () => lower.reads.snapshots.last,
  });
}

function controlOf(lower: Ordering & Executing, observer: Observer, epochCheck: EpochCheck): Control {
  const { cluster, codec, state, blocks, logger, app, localQueries, epochs, trace, evidence, calls } = lower.parts;
  const { hasEnded, events, access, executor, admission, connections, counters, scheduler, nowMs } = lower;
  return createControl({
    ...lower.reads,
    epochCheck,
    followers: lower.followers,
    view: () => lower.view.current,
    attest: lower.attest,
    supervisor: lower.supervisor,
    abandon: lower.supervisor && abandonCall(lower.supervisor, lower),
    archiveMark: lower.stateTransfer.archiveMark,
    handOver: createHandOverCall(lower.parts, lower.stateTransfer),
    hasEnded,
    needsLeavers: () => epochs !== undefined && dependsOnLeavers(epochs, cluster.epoch, lower.parts.self),
    events,
    access,
    codec,
    state,
    blocks,
    executor,
    admission,
    connections,
    counters,
    logger,
    app,
    localQueries,
    scheduler,
    nowMs,
    epochs,
    trace,
    evidence,
    calls,
    ordered: cluster.parameters.orderedKeys === true,
    workMax: cluster.parameters.workMax,
    halted: () => lower.execution.halted,
    doubt: () => lower.forks.doubt(),
    stopped: lower.loop.isStopped,
    status: () => observer.status(),
    why: () => observer.why(),
    recovered: () => untilRecovered(lower.horizon, () => executor.head.header.seq, scheduler),
  });
}
