/**
 * The entry of `@narses/client`, which submits operations, reads state, and verifies receipts and blocks offline. It
 * also loads in a browser.
 */
export { connect } from "./connect.ts";
export {
  ACCESS_DENIED,
  accessSigningInput,
  AUTHENTICATE_CALL,
  CHALLENGE_BYTES,
  challengeOf,
  denialOf,
  PROOF_REQUIRED,
  proveAccess,
  READ_DENIED,
} from "./connection/access-proof.ts";
export { accessDenied, explainDenial, explainReadDenial } from "./connection/access.ts";
export type { AppClient, With } from "./app-client.ts";
export type { Client, ClientStatus } from "./client-api.ts";
export type { SubscribedEvent, SubscribeOptions, Subscription } from "./events/subscription.ts";
export type { Answered, FastAnswer, OrderedAnswer, QueryOptions } from "./reads/answer.ts";
export type { SessionStatus } from "./sessions/session.ts";
export type { SubmitOptions } from "./submit/submit-options.ts";
export type { Submitted } from "./submit/unit.ts";
export type { CallOptions } from "./connection/calls.ts";
export type { RejectionCounts } from "./connection/rejections.ts";
export { DEFAULT_TIMEOUTS, type ConnectOptions, type Limits, type Timeouts } from "./options.ts";
export { systemTimers, type Timers } from "./support/timers.ts";
export {
  encodeReceipt,
  verifyReceipt,
  bundleVerifier,
  type VerifiedBundle,
  verifyReceiptBytes,
  verifyUnconfirmedReceipt,
  type VerifiedReceipt,
} from "./verify/receipt.ts";
export {
  checkBlockBytes,
  checkCertificate,
  verifyBlock,
  verifyBlockBytes,
  verifyBlockChain,
  type ParentBlock,
  type VerifiedBlock,
  type VerifiedChain,
} from "./verify/block.ts";
export type { ReadOptions, StaleAnswer, StaleRange } from "./reads/stale-read.ts";
export type { BlocksOptions } from "./blocks/block-stream.ts";
export { decodeAgreedBlock, type BlockOperation, type DecodedBlock } from "./blocks/decode-block.ts";
export { cursorText, parseCursor, type EventCursor } from "./events/cursor.ts";
export type { GatewayClient, GatewayClientOptions, GatewayEvent } from "./gateway/gateway-api.ts";
export { connectGateway } from "./gateway/gateway-client.ts";
export { ATTEST_CALL, type ReceiptPlace } from "./reads/fetch-receipt.ts";
export type { AppRefusal, BuiltInRefusalCode } from "./submit/result.ts";
export { verifyRangeReceipt, type VerifiedRange } from "./verify/range-receipt.ts";
export { verifyStateReceipt, type VerifiedState } from "./verify/state-receipt.ts";
export {
  ABANDON_CALL,
  abandonmentOf,
  abandons,
  approvalsFor,
  approversOf,
  changeIdOf,
  changeTo,
  clusterIdOf,
  configDigestOf,
  configTextOf,
  decodeNextEpoch,
  encodeNextEpoch,
  judgeChange,
  lastSlotFor,
  parseAbandonment,
  parseClusterFile,
  parseWithdrawal,
  placeText,
  planProblem,
  signersOf,
  stepTextsOf,
  termsOf,
  VIEWS_PER_EPOCH,
  withdrawalOf,
  withExpiry,
  withPredecessor,
  type Abandonment,
  type ChangeContext,
  type ChangeId,
  type ChangeProblem,
  type ChangeTerms,
  type ClusterChange,
  type EpochStart,
  type JudgedChange,
  type NextEpoch,
  type OperationPlace,
  type Withdrawal,
} from "@narses/membership";
export { refuseRetiredKeys } from "./epochs/bounds.ts";
export { Epochs } from "./epochs/epochs.ts";
export { followByAsking, type AskingOptions } from "./epochs/fetch-links.ts";
export { EPOCHS_CALL, linksOf, pollEpochs, type EpochPoll } from "./epochs/poll-epochs.ts";
export { isSignedBy, type Membership } from "./cluster/membership.ts";
export { verifySnapshotHead, type VerifiedSnapshotHead } from "./verify/snapshot.ts";
export { verifyEvidence, type VerifiedEvidence } from "./verify/evidence.ts";
export { checkClientSignature, type FailedCheck } from "./verify/invalid.ts";
export { signChange } from "./epochs/sign-change.ts";
export { withSignature, type AnySigningKey, type AsyncSigningKey } from "./support/signing.ts";
export { positionAfter, syncDatabase, type DatabaseSync, type SyncOptions } from "./blocks/sync-database.ts";
export {
  LIVE_QUESTIONS_MAX,
  LIVE_STREAM_QUESTIONS_MAX,
  WAITING_READS_MAX,
  type Asker,
  type KeyCheck,
  type LiveAnswer,
  type LiveChange,
  type LiveRequest,
  type LiveSource,
  type LiveStream,
  type LiveUpdate,
} from "./live/live-api.ts";
export { EMPTY_OPERATION, requestCheckpoint, type CheckpointOutcome } from "./reads/checkpoint.ts";
export { readCurrent } from "./reads/current-state.ts";
export { ARCHIVED_CALL, archiveSigningInput } from "./verify/archive-report.ts";
export {
  acceptBlock,
  acceptSnapshotHead,
  acceptState,
  withoutCertificate,
  type AgreedBlock,
} from "./verify/verifier.ts";
export { BlockFeed } from "./blocks/block-feed.ts";
export { agreedBlocks } from "./blocks/block-stream.ts";
export { decodedResult, decodedValue } from "./blocks/decode-block.ts";
export { INSPECTED_LISTS, type Inspect, type InspectedPage, type InspectRequest } from "./live/inspect-api.ts";
export {
  FOLLOW_BLOCKS_MAX,
  FOLLOW_CALL,
  FOLLOW_WAIT_MS_MAX,
  MARK_CALL,
  refusalCodeOf,
  type FollowAnswer,
  type FollowQuestion,
} from "./blocks/follow-call.ts";
export { Signal } from "./support/signal.ts";
export {
  acceptanceOf,
  approvedOverride,
  missingPledges,
  overrideOf,
  pledgeOf,
  type AbandonRequest,
} from "./epochs/abandon-rule.ts";
export {
  deliverAbandonment,
  holdersOf,
  obstacleTo,
  stuckAt,
  type AbandonAnswer,
  type AbandonSurvey,
  type AskReplicas,
} from "./epochs/abandon-survey.ts";
export { ConnectedClient } from "./client.ts";
export { checkHistory, checkPosition, historyOf } from "./events/position.ts";
export { reserveKey } from "./submit/reserve-key.ts";
export { withSortedFields } from "./submit/idempotency.ts";
export { SourceRace } from "./sources/race.ts";
export { openSnapshot, type OpenSnapshot } from "./sources/snapshot-donors.ts";
export type { SnapshotReader } from "./sources/snapshot-reader.ts";
export { deadline, withDeadline } from "./support/deadline.ts";
export { isFullPage, pageOfLinks } from "./epochs/link-pages.ts";
export { useLinkNotes, type LinkNotes, type NotedEpoch } from "./epochs/link-notes.ts";
export { approvedRules } from "./epochs/approved-rules.ts";
export { readerKeyOf, withReaderKey } from "./connection/reader-key.ts";
export { untilAborted } from "./support/abort.ts";
export { ALIVE_MS } from "./gateway/attempt.ts";
export { answerHashOf, liveSigningInput } from "./gateway/live-request.ts";
export { SOCKET_PATH, SOCKET_STREAMS_MAX } from "./gateway/socket.ts";
export { LiveAnswers, outcomeOf } from "./live/live-answers.ts";
export { isKeyProof } from "./gateway/key-proof.ts";
export { bareProofIn, documentsIn } from "./verify/proof-forms.ts";
export { decodeBundleMessage, encodeBundleMessage, type BundleMessage } from "./gateway/bundle-message.ts";
export { OUTCOMES_CALL } from "./submit/subscriptions.ts";
