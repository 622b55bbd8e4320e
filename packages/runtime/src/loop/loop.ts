/**
 * Runs the replica's main loop. One turn does the following, in order:
 * 1. Read a bounded share of the inbox.
 * 2. Step the engine through those inputs, except for the bundles that must wait for their payer's share.
 * 3. Make the engine's records durable with one fsync.
 * 4. Send the engine's messages.
 * 5. Execute decided slots.
 *
 * Invariant: no message leaves this process until every record that precedes it among the effects is on disk. The
 * exception is a record that the engine marks as `lazy`, because no message depends on it.
 *
 * Any error stops the loop permanently, and nothing is sent afterwards. A replica that cannot remember its votes must
 * be silent.
 */
import {
  assertNever,
  isOutgoing,
  type Evidence,
  type Logger,
  type OutgoingEffect,
  type ReadAt,
  type ReplicaId,
  type StableCheckpoint,
  type View,
} from "@narses/core";
import type { Effect, Input, OrderingEngine } from "../base/port.ts";
import { count, type Counters } from "../telemetry/counters.ts";
import type { Decisions } from "./decisions.ts";
import type { EvidenceKeeper } from "../telemetry/evidence.ts";
import type { Execution } from "./execution-queue.ts";
import type { Inbox, Item } from "../intake/inbox.ts";
import type { LoopControl } from "./loop-control.ts";
import type { Journal } from "./journal.ts";
import type { LogLimiter } from "../telemetry/log.ts";
import type { Incidents } from "../telemetry/incidents.ts";
import type { Outbox } from "./outbox.ts";
import type { FairShare } from "../shares/fair-share.ts";
import type { Probe } from "../telemetry/probe.ts";

export interface TurnOptions {
  readonly loop: Pick<LoopControl, "wake" | "fatal">;
  readonly engine: OrderingEngine;
  readonly inbox: Inbox;
  /**
   * Decodes, verifies and admits an item, and returns the engine's inputs. It must not throw, whatever the bytes are.
   */
  readonly read: (item: Item) => readonly Input[];
  readonly shares: Pick<FairShare, "admit" | "release" | "stopwatch">;
  readonly nowMs: () => number;
  readonly journal: Journal;
  /**
   * If true, messages that precede the turn's first record are sent before the fsync. Crash-fault engines emit
   * proposals before their own records, so that the disks of the leader and the followers work in parallel.
   */
  readonly sendsEarly: boolean;
  readonly outbox: Pick<Outbox, "sendAll" | "flush" | "ordered">;
  readonly execution: Execution;
  readonly decisions: Pick<Decisions, "send">;
  readonly transfer: { start(target: StableCheckpoint, reason: "behind" | "diverged"): void };
  readonly counters: Counters;
  readonly incidents: Incidents;
  readonly evidence: Pick<EvidenceKeeper, "keep">;
  readonly logger: Logger;
  readonly limiter: LogLimiter;
  readonly onView: (view: View) => void;
  /** Called when the low watermark has moved to this checkpoint. */
  readonly onCertified?: (stable: StableCheckpoint) => void;
  /**
   * Called when the engine reports at which slot a read may be answered locally, or that only the leader can answer.
   */
  readonly onRead?: (answer: ReadAt) => void;
  /** Called before the vote log records that the replica votes again. */
  readonly onAmnesiaEnded?: () => void;
  readonly probe: Probe | undefined;
}

/** Returns the function that takes one turn. `LoopControl` decides when it runs. */
export function createTurn(options: TurnOptions): () => void {
  const { loop, inbox, outbox, execution, counters, shares, nowMs, probe } = options;
  return () => {
    counters.turns++;
    try {
      const startedMs = nowMs();
      const admitted = counters.bundlesAdmitted;
      const effects = stepAll(options);
      probe?.stepped?.();
      if (effects.length > 0) act(options, effects);
      else probe?.effects(effects);
      // Nobody pays for the turns of an idle replica.
      if (counters.bundlesAdmitted > admitted || effects.some(({ type }) => type === "persist"))
        shares.stopwatch.ordered(nowMs() - startedMs);
      // Execution blocks this thread, and the peers can work in the meantime.
      if (execution.ready) outbox.flush();
      execution.run();
    } catch (error) {
      loop.fatal(error);
      return;
    }
    if (!inbox.empty || execution.ready) loop.wake();
  };
}

/** Steps the engine through this turn's share of the inbox, and returns the effects. */
function stepAll({ engine, inbox, read, shares }: TurnOptions): readonly Effect[] {
  const effects: Effect[] = [];
  // Requests are stepped last and together, so that all requests of this turn can share a proposal.
  const requests: Request[] = [];
  const pass = (input: Input | undefined): void => {
    if (input?.type === "request") requests.push(input);
    else if (input !== undefined) for (const effect of stepOf(engine, input)) effects.push(effect);
  };
  inbox.take((item) => {
    for (const input of read(item)) pass(shares.admit(input));
  });
  for (const input of shares.release()) pass(input);
  const last = requests.at(-1);
  for (const request of requests) {
    for (const effect of stepOf(engine, request === last ? request : { more: true, ...request })) effects.push(effect);
  }
  return effects;
}

/** Makes the records durable, and then performs the other effects. */
function act(options: TurnOptions, effects: readonly Effect[]): void {
  const { inbox, journal, outbox } = options;
  const { early, rest } = options.sendsEarly ? split(effects) : { early: [], rest: effects };
  if (early.length > 0) {
    outbox.sendAll(early);
    outbox.flush(); // The fsync blocks this thread, and the peers can work in the meantime.
  }
  if (rest.some((effect) => effect.type === "memory" && effect.state === "sound")) options.onAmnesiaEnded?.();
  journal.persist(rest);
  options.probe?.effects(effects);
  const outgoing = perform(options, rest);
  if (outgoing.length === 0) return;
  // The engine counts its own votes in the next turn, now that they are durable and signed.
  for (const own of outbox.sendAll(outgoing)) inbox.input(own);
}

/** Splits off the sends that precede the first record. They may leave before anything in this turn is durable. */
function split(effects: readonly Effect[]): {
  readonly early: readonly OutgoingEffect[];
  readonly rest: readonly Effect[];
} {
  const first = effects.findIndex(({ type }) => type === "persist");
  const early = effects.slice(0, Math.max(0, first)).filter((effect) => effect.type === "send");
  return { early, rest: early.length === 0 ? effects : effects.filter(({ type }, i) => i >= first || type !== "send") };
}

type Request = Extract<Input, { type: "request" }>;

/**
 * Steps the engine. For a `misbehaviour` input it drops the engine's `rejected` effects, because the reader has already
 * counted and recorded that rejection.
 */
function stepOf(engine: OrderingEngine, input: Input): readonly Effect[] {
  const effects = engine.step(input);
  return input.type === "misbehaviour" ? effects.filter(({ type }) => type !== "rejected") : effects;
}

const PBFT_VIEW_LINES = {
  entered: (view: View, primary: ReplicaId): string => `entered view ${view}, primary is replica ${primary}`,
  left: (view: View, reason: string): string => `left for view ${view}: ${reason}`,
};
const LEADER_VIEW_LINES: typeof PBFT_VIEW_LINES = {
  entered: (view, primary) => `replica ${primary} leads (view ${view})`,
  left: (_view, reason) => `no leader any more: ${reason}`,
};

/**
 * Performs the effects that are not outgoing messages, and returns the outgoing messages in order. The turn's records
 * must already be persisted.
 */
function perform(options: TurnOptions, effects: readonly Effect[]): readonly OutgoingEffect[] {
  const { journal, execution, decisions, logger } = options;
  const viewLines = options.engine.name === "pbft" ? PBFT_VIEW_LINES : LEADER_VIEW_LINES;
  const outgoing: OutgoingEffect[] = [];
  for (const effect of effects) {
    if (isOutgoing(effect)) {
      outgoing.push(effect);
      continue;
    }
    switch (effect.type) {
      case "persist":
        if (effect.record.type === "stable") options.onCertified?.(effect.record.stable);
        break;
      case "execute":
        options.outbox.ordered(effect.batch?.bundles ?? []);
        execution.push(effect);
        break;
      case "truncate":
        journal.truncate(effect.seq);
        break;
      case "send-decisions":
        decisions.send(effect.to, effect.first, effect.last);
        break;
      case "transfer":
        options.transfer.start(effect.target, effect.reason);
        break;
      case "memory":
        onMemory(options, effect);
        break;
      case "diverged":
        onDiverged(options, effect);
        break;
      case "rejected":
        onRejected(options, effect);
        break;
      case "read-at":
        options.onRead?.(effect);
        break;
      case "view-entered":
        options.onView(effect.view);
        logger.info({ view: effect.view, primary: effect.primary }, viewLines.entered(effect.view, effect.primary));
        break;
      case "view-left":
        options.counters.viewChanges++;
        if (effect.code === "ROTATION") options.counters.rotations = (options.counters.rotations ?? 0) + 1;
        logger[effect.code === "ROTATION" ? "info" : "warn"](
          { view: effect.view, cause: effect.code, reason: effect.reason },
          viewLines.left(effect.view, effect.reason),
        );
        break;
      case "clock-off":
        onClockOff(options, effect);
        break;
      default:
        assertNever(effect);
    }
  }
  return outgoing;
}

function onDiverged(
  { execution, logger }: TurnOptions,
  { seq, own, stable }: Extract<Effect, { type: "diverged" }>,
): void {
  const reason = `the state after slot ${seq} is ${own}, but a quorum signed ${stable}`;
  execution.halt({ code: "DIVERGED", reason });
  logger.error(
    { seq, own, stable },
    `DIVERGED: ${reason}. This replica executes nothing and answers no requests until its state is repaired from ` +
      "the others. Its application is not deterministic or was changed, or its disk or memory is damaged. " +
      "Find the cause before another replica diverges",
  );
}

function onClockOff({ logger }: TurnOptions, { seq, behindMs }: Extract<Effect, { type: "clock-off" }>): void {
  const distance = `${(Math.abs(behindMs) / 1_000).toFixed(1)} s ${behindMs < 0 ? "ahead of" : "behind"} the others`;
  const why =
    `it refused the timestamp of slot ${seq}, and either other replicas accepted it ` +
    "or this replica has refused the timestamps of several primaries in a row";
  logger.warn(
    { seq, behindMs },
    `this replica's clock is ${distance}: ${why}; check this machine's time service first`,
  );
}

function onMemory({ logger }: TurnOptions, { state, detail }: Extract<Effect, { type: "memory" }>): void {
  switch (state) {
    case "lost":
      logger.error(
        {},
        `VOTES LOST: ${detail}. This replica keeps executing and serving clients, but does not vote, ` +
          "because a new vote could contradict one that it has forgotten",
      );
      break;
    case "bounded":
      logger.warn({}, `this replica does not remember all of its votes: ${detail}`);
      break;
    case "sound":
      logger.info({}, `this replica votes again: ${detail}; its new votes cannot contradict the votes that it lost`);
  }
}

/** Returns the replica whose signature the evidence rests on. Another replica may have delivered it. */
const provenFaulty = (evidence: Evidence): ReplicaId =>
  (evidence.type === "pair" ? evidence.first : evidence.signed).body.sender;

function onRejected(
  options: TurnOptions,
  { from, message, rejection, evidence }: Extract<Effect, { type: "rejected" }>,
): void {
  const { inbox, counters, incidents, evidence: keeper, limiter, logger } = options;
  count(counters.rejected, rejection.code);
  incidents.rejected(from, message, rejection);
  if (evidence !== undefined) {
    keeper.keep(evidence, rejection.detail);
    inbox.penalise(provenFaulty(evidence)); // Throttle this replica even if its signatures are valid.
  }
  const { code, detail } = rejection;
  limiter.line(code, (leftOut) =>
    logger.debug({ from, code, leftOut }, `rejected ${message} from replica ${from}: ${detail}`),
  );
}
