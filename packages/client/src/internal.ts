/** The entry `@narses/client/internal`. Other packages of Narses use these names, and no release promises them. */
export { requestCheckpoint, type CheckpointOutcome } from "./reads/checkpoint.ts";
export { ARCHIVED_CALL, archiveSigningInput } from "./verify/archive-report.ts";
export {
  acceptBlock,
  acceptSnapshotHead,
  acceptState,
  withoutCertificate,
  type AgreedBlock,
} from "./verify/verifier.ts";
export { BlockFeed } from "./blocks/block-feed.ts";
export { decodeAgreedBlock } from "./blocks/decode-block.ts";
export {
  FOLLOW_BLOCKS_MAX,
  FOLLOW_CALL,
  FOLLOW_WAIT_MS_MAX,
  MARK_CALL,
  type FollowAnswer,
  type FollowQuestion,
} from "./blocks/follow-call.ts";
export { ATTEST_CALL } from "./reads/fetch-receipt.ts";
export { Signal } from "./support/signal.ts";
export {
  ABANDON_CALL,
  abandonmentOf,
  abandons,
  approvalsFor,
  configTextOf,
  expiryNoteOf,
  parseAbandonment,
  placeText,
  type Abandonment,
  type OperationPlace,
} from "@narses/membership/internal";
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
export { withSortedFields } from "./submit/idempotency.ts";
export { withSignature, type AnySigningKey } from "./support/signing.ts";
export { needsPriority } from "./submit/attempts.ts";
export { SourceRace } from "./sources/race.ts";
export { openSnapshot, type OpenSnapshot } from "./sources/snapshot-donors.ts";
export type { SnapshotReader } from "./sources/snapshot-reader.ts";
export { deadline, withDeadline } from "./support/deadline.ts";
export { isFullPage, pageOfLinks } from "./epochs/link-pages.ts";
export { useLinkNotes, type LinkNotes, type NotedEpoch } from "./epochs/link-notes.ts";
export { approvedRules } from "./epochs/approved-rules.ts";
export { readerKeyOf, withReaderKey } from "./connection/reader-key.ts";
export { explainDenial } from "./connection/access.ts";
export { untilAborted } from "./support/abort.ts";
export { ALIVE_MS } from "./gateway/attempt.ts";
export { answerHashOf, liveSigningInput } from "./gateway/live-request.ts";
export { SOCKET_PATH, SOCKET_STREAMS_MAX } from "./gateway/socket.ts";
export { LiveAnswers, outcomeOf } from "./live/live-answers.ts";
export {
  LIVE_QUESTIONS_MAX,
  LIVE_STREAM_QUESTIONS_MAX,
  WAITING_READS_MAX,
  type Asker,
  type LiveChange,
  type LiveRequest,
  type LiveStream,
  type LiveUpdate,
} from "./live/live-api.ts";
export { isKeyProof } from "./gateway/key-proof.ts";
