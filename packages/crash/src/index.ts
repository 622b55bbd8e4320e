/** The entry point of `crash`, the code that the Raft and Multi-Paxos engines share. */
export { heartbeatTicks, hearsLeader, patience, waitTicks, type Timed } from "./timer.ts";
export { baseSeqOf, onLastSlot, type Ending } from "./epoch.ts";
export { clockJump, timely } from "./time.ts";
export { hasLostState } from "./lost-state.ts";
export { BLANK, isBlank, mayHaveVoted } from "./blank.ts";
export { dropLease, noteTime, renewLease, timeBeat, type Leasing } from "./lease.ts";
export { answerReads, onRead, refuseReads, type Read, type Reading } from "./read.ts";
export {
  considerRequests,
  forget,
  handedOn,
  newQueue,
  onRequest,
  requestTick,
  startQueue,
  type Queue,
  type Requests,
  type Slots,
  type Waiting,
} from "./request.ts";
export type { CrashPeer, CrashProtocol, CrashReplica } from "./state.ts";
export { initialState, peersOf, recoveredBase } from "./recover.ts";
export { advanceTime, beginHeartbeat, beginStep, checkSharedInvariants, flushOutbox, onSharedInput } from "./step.ts";
export { executeSlot, mayExecuteNext, onExecuted } from "./execute.ts";
export { considerOffer, finishTransfer, NO_LEADER, oldestKept, persistBase, requestTransfer } from "./catch-up.ts";
export { amnesiaTick, settleBlank } from "./amnesia.ts";
export { statusOf } from "./status.ts";
export { batchBytes, hasRoom, messageBytes, newWindow, noteAcknowledged, noteSent, type SendWindow } from "./window.ts";
