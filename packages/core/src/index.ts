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
} from "./protocol/ids.ts";
export { SESSIONS_PER_ANCHOR, sessionAnchor, sessionNumber } from "./protocol/session-number.ts";
export { toHex, fromHex, bytesEqual } from "./values/hex.ts";
export { compareUtf8 } from "./values/utf8-order.ts";
export {
  allEntries,
  keyBounds,
  keysInRange,
  keysOfStore,
  notCut,
  withoutAfter,
  type KeyBounds,
} from "./application/key-range.ts";
export { InvariantViolation, assert, assertNever } from "./errors/assert.ts";
export { describeError, ERROR_CODES, NarsesError, type ErrorCode } from "./errors/errors.ts";
export {
  REJECTION_CODES,
  rejection,
  verdict,
  type Verdict,
  type RejectionCode,
  type Rejection,
} from "./protocol/reject.ts";
export { receiversOfVotes } from "./protocol/vote-route.ts";
export { faultsTolerated, quorums, primaryOf, type Quorums } from "./protocol/quorum.ts";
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
} from "./config/parameters.ts";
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
} from "./protocol/message-limits.ts";
export {
  SIGNATURE_SUITE,
  checkCluster,
  READS_CHOICES,
  type ReadRestriction,
  type Admins,
  type ReplicaInfo,
  type ClusterConfig,
  type EngineConfig,
} from "./config/config.ts";
export { originGenesis, originOf, ORIGIN_REASON_LENGTH_MAX, type Origin } from "./config/origin.ts";
export { isStateMessage } from "./protocol/messages.ts";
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
} from "./protocol/messages.ts";
export { mintVerified, type Verified } from "./protocol/verified.ts";
export type { LogRecord } from "./protocol/records.ts";
export { recordSeq } from "./protocol/record-seq.ts";
export type { Moment, OwnMessage, Pbft, Protocol, Read, ReadAt } from "./ports/protocol.ts";
export type { AnyProtocol } from "./protocol/any-protocol.ts";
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
} from "./protocol/raft.ts";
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
} from "./protocol/paxos.ts";
export type { Input } from "./ports/input.ts";
export type { Effect, ViewChangeCode } from "./ports/effect.ts";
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
} from "./application/application.ts";
export { logApp } from "./application/log-app.ts";
export { defineTable, type IndexedTable, type Row, type Table } from "./application/table.ts";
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
} from "./application/typed-application.ts";
export {
  conforming,
  defineStateMachine,
  SchemaMismatch,
  type Definition,
  type Issue,
} from "./application/definition.ts";
export { AnswersLater, atOnce, disown } from "./application/synchronous.ts";
export type { StandardSchema } from "./application/standard-schema.ts";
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
} from "./ports/ports.ts";
export {
  traceIdOf,
  untilItFails,
  type OperationSpan,
  type OperationStep,
  type OperationTracer,
} from "./ports/tracer.ts";
export type { Evidence } from "./protocol/evidence.ts";
export type { RangeReceipt, Receipt, SnapshotHead, StateProof, StateReceipt } from "./protocol/receipt.ts";
export { piece, pieceOf } from "./values/slab.ts";
export { ENGINE_TITLES, isEngineName, traitsOf, type EngineName, type EngineTraits } from "./config/engines.ts";
export { VERSION } from "./version.ts";
