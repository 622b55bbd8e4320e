/**
 * The engine's step function, which takes one input, runs to completion and returns the effects.
 *
 * The handler of an input validates it, changes the state and marks the slots that it touched. `step` then checks for
 * the consequences once, in a fixed order: votes, decisions, execution, proposals and views.
 *
 * The folders are the parts of the protocol, and they call each other where the protocol needs it. Only `state` imports
 * from no other folder. No files import each other in a cycle.
 */
import {
  assert,
  assertNever,
  InvariantViolation,
  view,
  type Effect,
  type EngineConfig,
  type EngineStatus,
  type EngineTools,
  type Input,
  type OrderingEngine,
  type OwnMessage,
  type PeerMessage,
  type Recovered,
  type Rejection,
  type ReplicaId,
  type Reporting,
} from "@narses/core";
import { onCheckpoint, onCheckpointed, onStableProof } from "./checkpoints/checkpoint.ts";
import { isPriorityRequest, onPriorityRequest, servePriorityRequests } from "./batching/priority-requests.ts";
import { spreadVotes } from "./linear/collector.ts";
import { describe } from "./describe.ts";
import { onDue } from "./batching/application-timers.ts";
import { onLastSlot } from "./state/epoch.ts";
import { executeReady, onExecuted } from "./normal-case/execute.ts";
import { onFetchBatch, onFetchBundles } from "./catch-up/fetch.ts";
import { checkInvariants } from "./invariants.ts";
import { onBatch, onDecision } from "./catch-up/learn.ts";
import { considerResuming, onRecall, onRecalled } from "./restart/amnesia.ts";
import { installMissing, onNewView, settleView } from "./view-change/new-view.ts";
import {
  onCompactPrePrepare,
  onOwnPrePrepare,
  onPrePrepare,
  prepareWithinDepth,
  takeEarly,
} from "./normal-case/pre-prepare.ts";
import { readMark } from "./state/read-mark.ts";
import { freshReplica, onStart } from "./restart/recover.ts";
import { onRelay } from "./linear/relayed-certificates.ts";
import { onRequest, proposeReady } from "./batching/request.ts";
import { screen } from "./screen.ts";
import { primary, reject, type Replica } from "./state/state.ts";
import { onPeer, onStatus } from "./catch-up/status.ts";
import { idleTicks, onTick, onTickEnd } from "./tick.ts";
import { onTransferred } from "./checkpoints/transfer.ts";
import { leaveView, nextReport, onOwnViewChange, onViewChange } from "./view-change/view-change.ts";
import { decideReady, onVotes, checkTouchedSlots } from "./normal-case/vote.ts";
import { considerLeaving, isRotationAsked } from "./liveness/complaint.ts";
import { noteExecuted } from "./liveness/suspicion.ts";

/** The runtime sends this to a primary that is about to stop. */
interface HandOver {
  readonly type: "hand-over";
}

/**
 * Creates a PBFT engine. Its first input must be `start`.
 * @throws InvariantViolation when the recovered log contradicts itself or the state.
 */
export function createEngine(config: EngineConfig, tools: EngineTools, recovered?: Recovered): OrderingEngine {
  const r = freshReplica(config, tools, recovered);
  const engine: OrderingEngine & Reporting = {
    name: "pbft",
    step: (input: Input): readonly Effect[] => step(r, input),
    screen: (message: PeerMessage): Rejection | undefined => screen(r, message),
    status: (): EngineStatus => describe(r),
    readMark: () => readMark(r),
    idleTicks: () => idleTicks(r),
    nextReport: () => nextReport(r),
  };
  return engine;
}

export function step(r: Replica, input: Input | HandOver): readonly Effect[] {
  assert(
    r.started !== (input.type === "start"),
    r.started ? "start comes first and once" : `first input is ${input.type}, not start`,
  );
  const out: Effect[] = [];
  r.out = out;
  const { stable } = r;
  dispatch(r, input);
  if (input.type === "request" && input.more === true) return out; // The last request of the turn runs the steps below.
  // This runs before `checkTouchedSlots`, because the votes may have arrived already.
  if (r.stable !== stable) {
    takeEarly(r);
    installMissing(r);
  }
  if (input.type === "executed" || input.type === "transferred" || input.type === "tick") prepareWithinDepth(r);
  if (r.touched.length > 0) {
    checkTouchedSlots(r);
    decideReady(r);
  }
  executeReady(r);
  considerResuming(r); // This runs after the votes, because ending a silence depends on the certificates held.
  servePriorityRequests(r);
  proposeReady(r);
  settleView(r);
  if (input.type === "tick") onTickEnd(r);
  checkInvariants(r);
  return out;
}

function dispatch(r: Replica, input: Input | HandOver): void {
  switch (input.type) {
    case "start":
      return onStart(r, input.wallMs);
    case "tick":
      return onTick(r, input);
    case "request":
      return isPriorityRequest(input.bundle) ? onPriorityRequest(r, input.bundle, input) : onRequest(r, input.bundle);
    case "message":
      return onMessage(r, input.from, input.message);
    case "own":
      return onOwn(r, input.signed);
    case "executed":
      noteExecuted(r, input.seq);
      return onExecuted(r, input.seq, input.obsolete);
    case "checkpointed":
      return onCheckpointed(r, input.seq, input.root);
    case "transferred":
      return onTransferred(r, input.stable, input.obsolete);
    case "due":
      return onDue(r, input.atMs);
    case "last-slot":
      return onLastSlot(r, input.seq);
    case "peer":
      return onPeer(r, input.replica, input.connected);
    case "hand-over":
      r.watch.resignedTick = r.tick;
      return;
    case "misbehaviour":
      reject(r, input.replica, "frame", input.rejection.code, input.rejection.detail);
      if (r.active && input.replica === primary(r))
        leaveView(
          r,
          view(r.view + 1),
          "PRIMARY_MISBEHAVED",
          `primary ${input.replica} sent an invalid frame: ${input.rejection.detail}`,
        );
      return;
    default:
      return assertNever(input);
  }
}

function onMessage(r: Replica, from: ReplicaId, message: PeerMessage): void {
  switch (message.type) {
    case "pre-prepare":
      return onPrePrepare(r, from, message.signed, message.batch);
    case "compact-pre-prepare":
      return onCompactPrePrepare(r, from, message);
    case "votes":
      return onVotes(r, from, message.signed);
    case "checkpoint":
      return onCheckpoint(r, from, message.signed);
    case "view-change":
      onViewChange(r, from, message.signed, message.certificates);
      // The join rule would hide that this view change is planned.
      return isRotationAsked(r) ? considerLeaving(r) : undefined;
    case "new-view":
      return onNewView(r, from, message.signed);
    case "status":
      return onStatus(r, from, message.status);
    case "forward":
      return isPriorityRequest(message.bundle)
        ? onPriorityRequest(r, message.bundle, { from })
        : onRequest(r, message.bundle);
    case "fetch-batch":
      return onFetchBatch(r, from, message.digest);
    case "fetch-bundles":
      return onFetchBundles(r, from, message);
    case "batch":
      return onBatch(r, from, message.batch);
    case "decision":
      return onDecision(r, from, message.certificate, message.batch);
    case "prepared":
    case "committed":
      return onRelay(r, from, message);
    case "stable":
      return onStableProof(r, from, message.stable);
    case "recall":
      return onRecall(r, from, message.nonce, message.view);
    case "recalled":
      return onRecalled(r, from, message.recalled);
    default:
      return assertNever(message);
  }
}

function onOwn(r: Replica, signed: OwnMessage): void {
  const { body } = signed;
  if (body.sender !== r.self) throw new InvariantViolation(`own ${body.type} names replica ${body.sender} as sender`);
  switch (body.type) {
    case "pre-prepare":
      return onOwnPrePrepare(r, { body, bytes: signed.bytes });
    case "votes": {
      const frame = { body, bytes: signed.bytes };
      spreadVotes(r, frame);
      return onVotes(r, r.self, frame);
    }
    case "checkpoint":
      return onCheckpoint(r, r.self, { body, bytes: signed.bytes });
    case "view-change":
      return onOwnViewChange(r, { body, bytes: signed.bytes });
    case "new-view":
      return onNewView(r, r.self, { body, bytes: signed.bytes });
    default:
      return assertNever(body);
  }
}
