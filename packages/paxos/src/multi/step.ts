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
  Paxos,
  PaxosMessage,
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
  dropLease,
  onExecuted,
  onRequest,
  onSharedInput,
  renewLease,
  requestTick,
} from "@narses/crash";
import { acknowledge, onAccept, voteForProposals } from "./accept.ts";
import { onRemind, onReminder, settleAmnesia } from "./amnesia.ts";
import { onCheckpointed, onOffer, onTransferred, settleBase } from "./checkpoint.ts";
import { decide, execute, onStored } from "./decide.ts";
import { describe } from "./describe.ts";
import { electionTick, onCampaign, onPrepare, onPromised, settleElection } from "./elect.ts";
import { checkInvariants } from "./invariants.ts";
import { leaderTick, onAccepted } from "./lead.ts";
import { isDecided, sizesOf, votersWho } from "./quorum.ts";
import { freshReplica } from "./recover.ts";
import { routeRequests } from "./request.ts";
import { stepDown } from "./role.ts";
import { sendAndPersist } from "./send.ts";
import { post, type Replica, type Sizes } from "./state.ts";

/**
 * Creates a Multi-Paxos engine. Its first input must be `start`. `sizes` sets the election and decision quorums, which
 * default to majorities. It must be the same at every replica.
 *
 * @throws RangeError when the two quorums need not intersect.
 */
export function createEngine(
  config: EngineConfig,
  tools: EngineTools,
  recovered?: Recovered<Paxos>,
  sizes?: Partial<Sizes>,
): OrderingEngine<Paxos> {
  const r = freshReplica(config, tools, recovered, sizesOf(config.quorums.n, sizes));
  return {
    name: "paxos",
    step: (input: Input<Paxos>): readonly Effect<Paxos>[] => step(r, input),
    screen: () => undefined, // No message costs a signature check, and messages of old ballots must be answered.
    status: (): EngineStatus => describe(r),
  };
}

function step(r: Replica, input: Input<Paxos>): readonly Effect<Paxos>[] {
  beginStep(r, input);
  r.received = undefined;
  r.ackRound = undefined;
  r.fresh = [];
  dispatch(r, input);
  settleElection(r);
  voteForProposals(r);
  decide(r);
  settleAmnesia(r);
  execute(r);
  settleBase(r);
  const isAnswered = (round: number): boolean =>
    isDecided(
      r,
      votersWho(r, true, (peer) => peer.round >= round),
    );
  renewLease(r, isAnswered);
  answerReads(r, isAnswered);
  routeRequests(r);
  acknowledge(r);
  sendAndPersist(r);
  checkInvariants(r);
  return r.out;
}

function dispatch(r: Replica, input: Input<Paxos>): void {
  switch (input.type) {
    case "tick":
      return onTick(r, input);
    case "message":
      return onMessage(r, input.from, input.message);
    case "own":
      return onStored(r, input.signed);
    case "executed":
      return onExecuted(r, input.seq, r.log.votes.get(input.seq)?.batch, input.obsolete);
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
  electionTick(r);
  amnesiaTick(r);
  requestTick(r);
}

/**
 * Tells replica `to` to stand for election at once. Open slots are finished by this leader or by the successor, which
 * collects all votes like any candidate.
 */
function onHandOver(r: Replica, to: ReplicaId): void {
  const peer = r.peers.get(to);
  if (r.role !== "leader" || peer?.voter !== true || peer.match < r.log.base) return;
  // Acceptors grant the successor's request even if they have just heard from this leader, and that request may come at
  // any time. So this ballot has no more leases.
  dropLease(r);
  post(r, to, { type: "campaign", ballot: r.promised });
}

function onMessage(r: Replica, from: ReplicaId, message: PaxosMessage): void {
  if (r.blank && message.type !== "remind" && message.type !== "reminder") return;
  switch (message.type) {
    case "prepare":
      return onPrepare(r, from, message);
    case "promised":
      return onPromised(r, from, message);
    case "accept":
      return onAccept(r, from, message);
    case "accepted":
      return onAccepted(r, from, message);
    case "offer":
      return onOffer(r, from, message);
    case "campaign":
      return message.ballot === r.promised && from === r.leader ? onCampaign(r) : undefined;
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
