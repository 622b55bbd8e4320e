/** The entry `@narses/core/internal`. Other packages of Narses use these names, and no release promises them here. */
export { CommandError, EXIT, failureOf, interrupted, refusalOf, usage } from "./errors/failure.ts";
export type { Exit, Failure, Refusal } from "./errors/failure.ts";
export {
  inSendingOrder,
  isOutgoing,
  seal,
  type OutgoingEffect,
  type Unsealed,
  type VoteFrame,
} from "./ports/outgoing.ts";
export { AdminError, invalidOption } from "./errors/admin-error.ts";
export { isThenable, unawaited, unawaitedLogger } from "./application/synchronous.ts";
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
export type { ForkReport, Report } from "./protocol/messages.ts";
export { claimsOf, compactContents, reportOf, type Reporting } from "./protocol/report.ts";
export {
  compactLogWindowMax,
  FORK_HASHES_MAX,
  FORK_RESULTS_MAX,
  PAGE_SPLIT_BYTES_MAX,
  PROMISE_BYTES_MAX,
  SUBPAGE_LEVELS_MAX,
  SUBPAGE_NAME,
} from "./protocol/message-limits.ts";
export { HELD_ENTRY_BYTES, ownBytes, ownText } from "./values/held.ts";
export { withoutLargeSlab } from "./values/slab.ts";
export { parametersOf, profileNamed, switchesOf, WINDOW, type Profile } from "./config/profiles.ts";
export {
  isAfter,
  isSwitchedOn,
  RELEASES,
  SWITCHES,
  type Release,
  type Switch,
  type SwitchName,
} from "./config/switches.ts";
export { adviceOn } from "./application/work-advice.ts";
export { IF_NEWER } from "./config/config-invalid.ts";
export { plainRefusalOf } from "./application/definition.ts";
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
export { acceptsPriorityRequests, hasVersion2 } from "./config/execution-version.ts";
export { START_OVER } from "./errors/start-over.ts";
export { SourcePace } from "./protocol/source-pace.ts";
export { releaseNeededBy, requireKnownParameters, skippableIn, typoHint } from "./config/compatibility.ts";
export type { Sketch, SketchHost, SketchMessage } from "./ports/sketch.ts";
export { copyInto } from "./values/slab.ts";
export { fitsSlot, isSessionNumber, SESSION_ANCHORS } from "./protocol/session-number.ts";
export { defineTableWithoutPinning } from "./application/table.ts";
export { CLIENTS_CHOICES, clientsChoiceOf } from "./config/config.ts";
