/**
 * The engine's step function, which takes one input and returns the effects.
 *
 * The input's handler changes the state and sets marks. Then every stage runs once, after the stages whose results it
 * needs. Messages are sent last, so the records that they depend on precede them in the effects.
 */
import type {
  Effect,
  EngineConfig,
  EngineStatus,
  EngineTools,
  Input,
  OrderingEngine,
  Recovered,
  ReplicaId,
} from "@narses/core";
import { assertNever } from "@narses/core";
import {
  advanceTime,
  amnesiaTick,
  answerReads,
  beginStep,
  clockJump,
  onExecuted,
  onRequest,
  onSharedInput,
  renewLease,
  requestTick,
} from "@narses/crash";
import { onRemind, onReminder, settleAmnesia } from "./amnesia.ts";
import { onAppend, takeEntries } from "./append.ts";
import { onCheckpointed, onOffer, onTransferred, settleBase } from "./checkpoint.ts";
import { commitReady, executeReady, onStored } from "./commit.ts";
import { describe } from "./describe.ts";
import { electionTick, onCampaign, onVoteReply, onVoteRequest, settleVotes } from "./elect.ts";
import { leaderTick, onAppended, onMismatch } from "./flow.ts";
import { handOverTick, onHandOver } from "./hand-over.ts";
import { checkInvariants } from "./invariants.ts";
import { entryAt } from "./log.ts";
import type { Raft, RaftMessage } from "./messages.ts";
import { isDecided, votersWho } from "./quorum.ts";
import { freshReplica } from "./recover.ts";
import { routeRequests } from "./request.ts";
import { stepDown } from "./role.ts";
import { sendAndPersist } from "./send.ts";
import type { Replica } from "./state.ts";

/**
 * Creates a Raft engine. Its first input must be `start`.
 * @throws InvariantViolation when the recovered log contradicts itself or the state.
 */
export function createEngine(
  config: EngineConfig,
  tools: EngineTools,
  recovered?: Recovered<Raft>,
): OrderingEngine<Raft> {
  const r = freshReplica(config, tools, recovered);
  return {
    name: "raft",
    step: (input: Input<Raft>): readonly Effect<Raft>[] => step(r, input),
    screen: () => undefined, // No message costs a signature check, and messages of old terms must be answered.
    status: (): EngineStatus => describe(r),
  };
}

function step(r: Replica, input: Input<Raft>): readonly Effect<Raft>[] {
  beginStep(r, input);
  r.received = undefined;
  r.fresh = [];
  dispatch(r, input);
  settleVotes(r);
  takeEntries(r);
  settleAmnesia(r);
  commitReady(r);
  executeReady(r);
  settleBase(r);
  const isAnswered = (round: number): boolean =>
    isDecided(
      r,
      votersWho(r, true, (peer) => peer.round >= round),
    );
  renewLease(r, isAnswered);
  answerReads(r, isAnswered);
  routeRequests(r);
  sendAndPersist(r);
  checkInvariants(r);
  return r.out;
}

function dispatch(r: Replica, input: Input<Raft>): void {
  switch (input.type) {
    case "tick":
      return onTick(r, input);
    case "message":
      return onMessage(r, input.from, input.message);
    case "own":
      return onStored(r, input.signed);
    case "executed":
      return onExecuted(r, input.seq, entryAt(r.log, input.seq)?.batch, input.obsolete);
    case "checkpointed":
      return onCheckpointed(r, input.seq, input.root);
    case "transferred":
      return onTransferred(r, input.stable, input.obsolete);
    case "hand-over":
      return onHandOver(r, input.to);
    default:
      return onSharedInput(r, input);
  }
}

function onTick(r: Replica, tick: Extract<Input, { type: "tick" }>): void {
  advanceTime(r, tick);
  const jump = clockJump(r, tick.monotonicMs);
  if (jump !== undefined) stepDown(r, "CLOCK_JUMP", jump);
  leaderTick(r);
  handOverTick(r);
  electionTick(r);
  amnesiaTick(r);
  requestTick(r);
}

function onMessage(r: Replica, from: ReplicaId, message: RaftMessage): void {
  if (r.blank && message.type !== "remind" && message.type !== "reminder") return;
  switch (message.type) {
    case "vote-request":
      return onVoteRequest(r, from, message);
    case "vote-reply":
      return onVoteReply(r, from, message);
    case "append":
      return onAppend(r, from, message);
    case "appended":
      return onAppended(r, from, message);
    case "mismatch":
      return onMismatch(r, from, message);
    case "offer":
      return onOffer(r, from, message);
    case "campaign":
      return message.term === r.term && from === r.leader ? onCampaign(r, message) : undefined;
    case "remind":
      return onRemind(r, from, message);
    case "reminder":
      return onReminder(r, from, message);
    case "checkpoint":
      return undefined; // The runtime handles this message.
    case "forward":
      return onRequest(r, message.bundle);
    default:
      return assertNever(message);
  }
}
