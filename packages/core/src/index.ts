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
export {
  fitsSlot,
  isSessionNumber,
  SESSION_ANCHORS,
  sessionAnchor,
  sessionNumber,
  SESSIONS_PER_ANCHOR,
} from "./protocol/session-number.ts";
export { toHex, fromHex, bytesEqual } from "./values/hex.ts";
export { JsonScanner } from "./values/json-scanner.ts";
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
  APPEND_BYTES_MAX,
  BUNDLES_PER_FETCH_MAX,
  compactLogWindowMax,
  FORK_HASHES_MAX,
  FORK_RESULTS_MAX,
  FRAME_BYTES_MAX,
  logWindowMax,
  NODES_PER_FETCH_MAX,
  PAGE_SPLIT_BYTES_MAX,
  PAGES_PER_FETCH_MAX,
  PROMISE_BYTES_MAX,
  RECALL_FRAMES_MAX,
  STATE_BITS_MAX,
  STATE_CHUNK_BYTES_MAX,
  STATE_PAGE_BYTES_MAX,
  STATUS_SLOTS_MAX,
  SUBPAGE_LEVELS_MAX,
  SUBPAGE_NAME,
  VOTES_PER_FRAME_MAX,
  votesPerFrameMax,
} from "./protocol/message-limits.ts";
export {
  checkCluster,
  CLIENTS_CHOICES,
  clientsChoiceOf,
  READS_CHOICES,
  SIGNATURE_SUITE,
  type Admins,
  type ClusterConfig,
  type EngineConfig,
  type ReadRestriction,
  type ReplicaInfo,
} from "./config/config.ts";
export { originGenesis, originOf, ORIGIN_REASON_LENGTH_MAX, type Origin } from "./config/origin.ts";
export {
  isStateMessage,
  type Batch,
  type BlockHeader,
  type Bundle,
  type Checkpoint,
  type ClientMessage,
  type CommitCertificate,
  type CompactPrePrepare,
  type FetchBundles,
  type ForkReport,
  type NewView,
  type Operation,
  type Outcome,
  type PeerMessage,
  type PreparedCertificate,
  type PrePrepare,
  type Recalled,
  type ReplicaToClientMessage,
  type Answers,
  type Reply,
  type Report,
  type Signed,
  type SignedBody,
  type StableCheckpoint,
  type StateMessage,
  type StatePage,
  type StatePart,
  type Status,
  type ViewChange,
  type Vote,
  type VoteRef,
  type Votes,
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
  type UpgradeContext,
  type StateMachine,
} from "./application/application.ts";
export { logApp } from "./application/log-app.ts";
export {
  defineTable,
  defineTableWithoutPinning,
  type IndexedTable,
  type Row,
  type Table,
  type TableOptions,
} from "./application/table.ts";
export { TableWatcher } from "./application/table-watch.ts";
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
  plainRefusalOf,
  SchemaMismatch,
  type Definition,
  type Issue,
} from "./application/definition.ts";
export { AnswersLater, atOnce, disown, isThenable, unawaited, unawaitedLogger } from "./application/synchronous.ts";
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
export type {
  BundleReceipt,
  Excerpt,
  ExcerptReceipt,
  RangeReceipt,
  Receipt,
  ReceiptHead,
  SnapshotHead,
  StateProof,
  StateReceipt,
} from "./protocol/receipt.ts";
export { copyInto, piece, pieceOf, withoutLargeSlab } from "./values/slab.ts";
export { ENGINE_TITLES, isEngineName, traitsOf, type EngineName, type EngineTraits } from "./config/engines.ts";
export { VERSION } from "./version.ts";
export {
  CommandError,
  EXIT,
  failureOf,
  interrupted,
  refusalOf,
  usage,
  type Exit,
  type Failure,
  type CommandRefusal,
} from "./errors/failure.ts";
export {
  inSendingOrder,
  isOutgoing,
  seal,
  type OutgoingEffect,
  type Unsealed,
  type VoteFrame,
} from "./ports/outgoing.ts";
export { AdminError, invalidOption } from "./errors/admin-error.ts";
export { PRIVATE_FILES } from "./config/ignored-files.ts";
export {
  firstUseText,
  IDEMPOTENCY_HASH_BYTES,
  KEY_CONFLICT,
  KEYS_FULL,
  attemptLifetimeMs,
  dated,
  dateOf,
  withoutDate,
  KEY_REPEATED,
  parseFirstUse,
  type FirstUse,
} from "./protocol/idempotency.ts";
export { claimsOf, compactContents, reportOf, type Reporting } from "./protocol/report.ts";
export { HELD_ENTRY_BYTES, ownBytes, ownText } from "./values/held.ts";
export { refuseOldValues, REQUIRED_SWITCHES } from "./config/old-values.ts";
export { isSwitchedOn, SWITCHES, WITHOUT_VERSION_3, type Switch, type SwitchName } from "./config/switches.ts";
export { TODAYS_PARAMETERS, todaysSwitches, WINDOW } from "./config/todays-rules.ts";
export { isAfter, OLDEST_PEER, RELEASE, RELEASES, type Release } from "./config/releases.ts";
export { adviceOn } from "./application/work-advice.ts";
export { IF_NEWER } from "./config/config-invalid.ts";
export {
  approvalOf,
  checkRulesFile,
  combineRules,
  rulesAt,
  rulesFileName,
  rulesFolderOf,
  withNewInstances,
  type Approval,
} from "./application/rules-files.ts";
export { RulesFolder, type RulesFile } from "./application/rules-folder.ts";
export { schemasOf } from "./application/rules-schemas.ts";
export { highest } from "./values/highest.ts";
export { acceptsPriorityRequests, behavioursOf, type Behaviours } from "./config/behaviours.ts";
export { rulesOld } from "./errors/rules-old.ts";
export { START_OVER } from "./errors/start-over.ts";
export { SourcePace } from "./protocol/source-pace.ts";
export { requireKnownParameters, skippableIn, typoHint } from "./config/compatibility.ts";
export type { Sketch, SketchHost, SketchMessage } from "./ports/sketch.ts";
