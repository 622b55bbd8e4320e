/** The entry of `@narses/core`, which holds the types and helpers that all other packages share. */
export {
  REPLICAS_MAX,
  replicaId,
  view,
  seqNum,
  epoch,
  requestId,
  digest,
  clientId,
  NULL_DIGEST,
  type ReplicaId,
  type View,
  type SeqNum,
  type Epoch,
  type RequestId,
  type Digest,
  type ClientId,
} from "./ids.ts";
export { SESSIONS_PER_ANCHOR, sessionAnchor, sessionNumber } from "./session-number.ts";
export { toHex, fromHex, bytesEqual } from "./hex.ts";
export { compareUtf8 } from "./utf8-order.ts";
export { allEntries, keyBounds, keysInRange, keysOfStore, notCut, withoutAfter, type KeyBounds } from "./key-range.ts";
export { InvariantViolation, assert, assertNever } from "./assert.ts";
export { describeError, ERROR_CODES, NarsesError, type ErrorCode } from "./errors.ts";
export { REJECTION_CODES, rejection, verdict, type Verdict, type RejectionCode, type Rejection } from "./reject.ts";
export { receiversOfVotes } from "./vote-route.ts";
export { faultsTolerated, quorums, primaryOf, type Quorums } from "./quorum.ts";
export {
  TICK_MS,
  CATCH_UP_TICKS_MAX,
  leaseMs,
  DEFAULT_PARAMETERS,
  LATER_PARAMETERS,
  PARAMETER_DEFAULTS,
  withParameters,
  checkParameters,
  defaultParameters,
  hasOwnStateRoot,
  type Parameters,
} from "./parameters.ts";
export {
  VOTES_PER_FRAME_MAX,
  votesPerFrameMax,
  STATUS_SLOTS_MAX,
  RECALL_FRAMES_MAX,
  FRAME_BYTES_MAX,
  APPEND_BYTES_MAX,
  BUNDLES_PER_FETCH_MAX,
  NODES_PER_FETCH_MAX,
  PAGES_PER_FETCH_MAX,
  STATE_CHUNK_BYTES_MAX,
  STATE_PAGE_BYTES_MAX,
  STATE_BITS_MAX,
  logWindowMax,
} from "./message-limits.ts";
export {
  SIGNATURE_SUITE,
  checkCluster,
  READS_CHOICES,
  type ReadRestriction,
  type Admins,
  type ReplicaInfo,
  type ClusterConfig,
  type EngineConfig,
} from "./config.ts";
export { originGenesis, originOf, ORIGIN_REASON_LENGTH_MAX, type Origin } from "./origin.ts";
export { isStateMessage } from "./messages.ts";
export type {
  StatePart,
  StatePage,
  StateMessage,
  Signed,
  Operation,
  Bundle,
  Batch,
  PrePrepare,
  Vote,
  Votes,
  Checkpoint,
  ViewChange,
  NewView,
  Outcome,
  SignedBody,
  BlockHeader,
  VoteRef,
  PreparedCertificate,
  CommitCertificate,
  StableCheckpoint,
  Status,
  CompactPrePrepare,
  FetchBundles,
  Recalled,
  PeerMessage,
  Reply,
  ClientMessage,
  ReplicaToClientMessage,
} from "./messages.ts";
export { mintVerified, type Verified } from "./verified.ts";
export type { LogRecord } from "./records.ts";
export { recordSeq } from "./record-seq.ts";
export type { Moment, OwnMessage, Pbft, Protocol, Read, ReadAt } from "./protocol.ts";
export type { AnyProtocol } from "./any-protocol.ts";
export type {
  Append,
  Appended,
  Campaign,
  Entry,
  EpochEnd,
  Mismatch,
  Offer,
  Point,
  Raft,
  RaftMessage,
  RaftQuestion,
  RaftRecord,
  RaftStatement,
  Refusal,
  Remind,
  Reminder,
  Target,
  VoteReply,
  VoteRequest,
} from "./raft.ts";
export type {
  Accept,
  Accepted,
  Objection,
  Paxos,
  PaxosMessage,
  PaxosQuestion,
  PaxosRecord,
  PaxosStatement,
  PaxosVote,
  Prepare,
  Promised,
  Proposal,
  Snapshot,
  Stored,
} from "./paxos.ts";
export type { Input } from "./input.ts";
export type { Effect, ViewChangeCode } from "./effect.ts";
export {
  AppRejection,
  PROVEN_ENTRIES_MAX,
  RANGE_LIMIT_MAX,
  oldestVersionOf,
  versionOf,
  type AppEntry,
  type Application,
  type AppReader,
  type AppStore,
  type ApplyContext,
  type KeyRange,
  type AppMembership,
  type Notice,
  type OperationContext,
  type OrderedReader,
  type OrderedStore,
  type AppTypes,
  type Caller,
  type QueryContext,
  type QuestionContext,
  type StateMachine,
} from "./application.ts";
export { logApp } from "./log-app.ts";
export { defineTable, type IndexedTable, type Row, type Table } from "./table.ts";
export {
  declareTypes,
  defineApplication,
  type AnswerOf,
  type EventOf,
  type HandlerContext,
  type Handlers,
  type RefusalCodeOf,
  type Refusing,
  type ResultOf,
  type ResultsOf,
} from "./typed-application.ts";
export { conforming, defineStateMachine, SchemaMismatch, type Definition, type Issue } from "./definition.ts";
export { AnswersLater, atOnce, disown } from "./later.ts";
export type { StandardSchema } from "./standard-schema.ts";
export type {
  EngineTools,
  OrderingEngine,
  EngineStatus,
  EngineSilence,
  PeerClaim,
  Memory,
  SlotStatus,
  VoteStatus,
  Recovered,
  Hasher,
  VerifyingKey,
  SigningKey,
  Signer,
  VoteLog,
  StateReader,
  StateStore,
  Block,
  BlockGap,
  BlockStore,
  ClientConnection,
  TransportHandlers,
  Transport,
  ClientTransport,
  LogFields,
  Logger,
} from "./ports.ts";
export { traceIdOf, untilItFails, type OperationSpan, type OperationStep, type OperationTracer } from "./tracer.ts";
export type { Evidence } from "./evidence.ts";
export type { RangeReceipt, Receipt, SnapshotHead, StateProof, StateReceipt } from "./receipt.ts";
export { piece, pieceOf } from "./slab.ts";
export { ENGINE_TITLES, isEngineName, traitsOf, type EngineName, type EngineTraits } from "./engines.ts";
export { VERSION } from "./version.ts";
