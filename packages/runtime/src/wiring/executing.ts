/** Creates the second layer of a replica: it admits bundles, executes decided slots, replies, and transfers state. */
import { behavioursOf, primaryOf, traitsOf, type StableCheckpoint } from "@narses/core";
import { appVersionIn, nextTimer, type Executor } from "@narses/execution";
import { Parties } from "../access/parties.ts";
import { STATE_LOST, type HaltCell } from "../base/halt.ts";
import type { Input } from "../base/port.ts";
import { createEndSignatures, nextMembersOf, type EndSignatures } from "../epochs/end-signatures.ts";
import { createEpochEnd, type EpochEnd } from "../epochs/epoch-end.ts";
import { ForkWatch } from "../forks/fork-watch.ts";
import { createAdmission, type AdmissionControl } from "../intake/admission.ts";
import { PendingBundles } from "../intake/pending.ts";
import { createCheckpointSigner } from "../loop/checkpoint-signer.ts";
import { createExecution, type Execution } from "../loop/execution-queue.ts";
import { createReads, type Reads } from "../reads/reads.ts";
import { createAnswers, type Answers } from "./answers.ts";
import { executorOf, priorityChecksOf } from "./executor.ts";
import { ClientConnections } from "../replies/client-connections.ts";
import { FairShare } from "../shares/fair-share.ts";
import { payerAmongParties } from "../shares/payers.ts";
import { recoveryHorizon } from "../startup/recovery.ts";
import { createBoundedQueries } from "../supervision/bounded-queries.ts";
import { FinishedSlots } from "../supervision/finished-slots.ts";
import { Supervisor } from "../supervision/supervisor.ts";
import { createStateTransfer, type StateTransfer } from "../transfer/state-transfer.ts";
import type { Ordering } from "./ordering.ts";

export interface Executing extends Answers {
  readonly executor: Executor;
  readonly supervisor: Supervisor | undefined;
  readonly forks: ForkWatch;
  /** The slot that this replica had reached before it was restarted. */
  readonly horizon: number;
  readonly pending: PendingBundles;
  readonly shares: FairShare;
  readonly connections: ClientConnections;
  readonly admission: AdmissionControl;
  readonly epochEnd: EpochEnd;
  /** Whether the last slot of the epoch is executed. */
  readonly hasEnded: () => boolean;
  /** Collects signatures for the end of the epoch. It is undefined if the engine certifies checkpoints itself. */
  readonly endSignatures: EndSignatures | undefined;
  /** Gives the engine an input from execution or state transfer. */
  readonly notifyEngine: (input: Input) => void;
  /** Notifies every part that needs to know of a certified checkpoint. */
  readonly onCertified: (stable: StableCheckpoint) => void;
  readonly execution: Execution;
  readonly stateTransfer: StateTransfer;
  readonly reads: Reads;
}

export function createExecuting(ordering: Ordering): Executing {
  const { parts, config, stable, loop, counters, verifier, signer, scheduler } = ordering;
  const { cluster, state, blocks, hasher, logger, probe } = parts;
  const { parameters } = cluster;

  const horizon = recoveryHorizon(ordering.records, blocks);
  const supervisor = supervisorOf(ordering, horizon);
  const intercept = supervisor?.intercept ?? parts.intercept;
  const pending = new PendingBundles(parameters, ordering.nowMs);
  const onProgress = (finished: number): void => shares.stopwatch.lap(finished);
  const { executor, writes, sessions } = executorOf({ ...parts, intercept, onProgress }, ordering.heads.durable);
  const executedSeq = (): Executor["head"]["header"]["seq"] => executor.head.header.seq;
  const halt: HaltCell = { current: ordering.heads.isPlaceholder === true ? STATE_LOST : undefined };
  const parties = new Parties(parts, { executor, supervisor, isHalted: () => halt.current !== undefined });
  const ownParties = parameters.admitsByParty === true ? parties : undefined;
  const shares = sharesOf(ordering, pending, ownParties);

  const connections = new ClientConnections((connection) => ordering.inbox.penalise(connection));
  const admission = createAdmission({
    state,
    sessions,
    parameters,
    verifier,
    pending,
    connections,
    counters,
    probe,
    executedSeq,
    halted: () => halt.current,
    parties: ownParties,
    priority: priorityChecksOf(parts, executor),
  });
  const { send } = ordering;
  const forks = new ForkWatch({
    ...parts,
    quorums: config.quorums,
    head: () => executor.head,
    send,
    fatal: loop.fatal,
  });
  const answers = createAnswers(parts, {
    forks,
    signer,
    connections,
    pending,
    counters,
    executor,
    parties,
    scheduler,
    horizon,
    view: () => ordering.view.current,
    stopped: loop.isStopped,
    isHalted: () => halt.current !== undefined,
  });

  const epochEnd = createEpochEnd(parts, stable, loop.fatal);
  const hasEnded = (): boolean => epochEnd.isReached(executedSeq());
  const endSignatures = endSignaturesOf(ordering, epochEnd);

  // Execution produces checkpoints, and the parts that use them are built on execution. They subscribe below.
  const subscribers: { certified(stable: StableCheckpoint): void }[] = [];
  const onCertified = (certified: StableCheckpoint): void => {
    for (const subscriber of subscribers) subscriber.certified(certified);
  };
  const { certifiesCheckpoints } = traitsOf(cluster);
  const signCheckpoint = certifiesCheckpoints
    ? undefined
    : createCheckpointSigner({ config, signer, certified: onCertified });
  const notifyEngine = (input: Input): void => {
    signCheckpoint?.(input);
    loop.input(input);
  };

  const execution = createExecution({
    executor,
    supervisor,
    state,
    blocks,
    hasher,
    pending,
    shares,
    flush: () => ordering.outbox.flush(),
    admission,
    halt,
    counters,
    logger,
    probe,
    replies: answers.replies,
    measures: ordering.measures,
    recent: parts.recent,
    onExecuted: parts.onExecuted,
    pause: parts.scheduler?.pause,
    input: notifyEngine,
    wake: loop.wake,
    fatal: loop.fatal,
    replaced() {
      answers.events.reset();
      answers.followers.reset();
      answers.replies.reset();
      forks.replaced();
    },
    lastSlot: () => epochEnd.lastSlot(),
    // An epoch that is ending fills its remaining slots at once.
    nextDue: () =>
      epochEnd.isOpen(executedSeq()) || awaitsRules(parts, executedSeq())
        ? 0
        : nextTimer(state, executor.head.header.timestampMs),
  });
  const stateTransfer = createStateTransfer(parts, {
    executor,
    execution,
    counters,
    verifier,
    stable,
    incidents: ordering.incidents,
    diskSpace: ordering.diskSpace,
    send,
    input: notifyEngine,
    stopped: loop.isStopped,
    fatal: loop.fatal,
    obsolete() {
      const digests = pending.obsolete(admission.doneNow());
      shares.forget(digests);
      return digests;
    },
  });
  const reads = createReads(parts, {
    config,
    stable,
    engine: ordering.engine,
    execution,
    executor,
    writes,
    horizon,
    hasEnded,
    doubt: () => forks.doubt(),
    boundedQuery: createBoundedQueries(supervisor),
    input: loop.input,
  });
  subscribers.push(stateTransfer.settled, reads.provenReads, endSignatures ?? epochEnd);

  return {
    ...answers,
    executor,
    supervisor,
    forks,
    horizon,
    pending,
    shares,
    connections,
    admission,
    epochEnd,
    hasEnded,
    endSignatures,
    notifyEngine,
    onCertified,
    execution,
    stateTransfer,
    reads,
  };
}

/**
 * New rules begin with the first block of their epoch. That block is due at once if the old rules may give no key a
 * party, or if `upgrade` may start a migration.
 */
function awaitsRules({ cluster, epochs, state }: Ordering["parts"], executedSeq: number): boolean {
  if (executedSeq !== epochs?.of(cluster.epoch)?.start.seq) return false;
  if (cluster.parameters.admitsByParty !== true && !behavioursOf(cluster.parameters).letsUpgradeSchedule) return false;
  return (cluster.appVersion ?? 1) > appVersionIn(state);
}

function sharesOf({ parts, view, nowMs }: Ordering, pending: PendingBundles, parties: Parties | undefined): FairShare {
  const { self, cluster } = parts;
  return new FairShare({
    parameters: cluster.parameters,
    nowMs,
    leads: () => primaryOf(view.current, cluster.replicas.length) === self,
    payerOf: parties && payerAmongParties((key) => parties.of(key).party),
    onHeavy: (digest) => pending.excuse(digest),
  });
}

function supervisorOf({ parts, engine, heads, nowMs, loop }: Ordering, horizon: number): Supervisor | undefined {
  const { supervision, cluster, clusterId, signingKey, logger } = parts;
  if (supervision === undefined) return undefined;
  const storedSeq = Math.max(parts.blocks.head ?? 0, heads.durable.header.seq);
  const finished = new FinishedSlots({
    supervision,
    engine,
    storedSeq,
    // Execution waits at a checkpoint until the one before it is durable.
    reachableSeq: Math.max(horizon, storedSeq + 2 * cluster.parameters.checkpointInterval),
    trustsSurvivors: parts.memory?.trustSurvivors === true,
  });
  return new Supervisor({ supervision, finished, cluster, clusterId, signingKey, logger, nowMs, fatal: loop.fatal });
}

function endSignaturesOf({ parts, config, send }: Ordering, end: EpochEnd): EndSignatures | undefined {
  const { self, cluster, codec, replicaKeys, logger } = parts;
  if (traitsOf(cluster).certifiesCheckpoints) return undefined;
  return createEndSignatures({
    self,
    quorums: config.quorums,
    codec,
    replicaKeys,
    logger,
    send,
    lastSlot: () => end.lastSlot(),
    nextMembers: () => nextMembersOf(cluster, end.next()),
    certified: (stable) => end.certified(stable),
  });
}
