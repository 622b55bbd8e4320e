/** The entry `@narses/core/internal`. Other packages of Narses use these names, and no release promises them here. */
export { CommandError, EXIT, failureOf, interrupted, refusalOf, usage } from "./failure.ts";
export type { Exit, Failure, Refusal } from "./failure.ts";
export { inSendingOrder, isOutgoing, seal, type OutgoingEffect, type Unsealed, type VoteFrame } from "./outgoing.ts";
export { AdminError, invalidOption } from "./admin-error.ts";
export { isThenable, unawaited, unawaitedLogger } from "./later.ts";
export { PRIVATE_FILES } from "./ignored-files.ts";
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
} from "./idempotency.ts";
export type { ForkReport, Report } from "./messages.ts";
export { claimsOf, compactContents, reportOf, type Reporting } from "./report.ts";
export {
  compactLogWindowMax,
  FORK_HASHES_MAX,
  FORK_RESULTS_MAX,
  PAGE_SPLIT_BYTES_MAX,
  PROMISE_BYTES_MAX,
  SUBPAGE_LEVELS_MAX,
  SUBPAGE_NAME,
} from "./message-limits.ts";
export { HELD_ENTRY_BYTES, ownBytes, ownText } from "./held.ts";
export { withoutLargeSlab } from "./slab.ts";
export { parametersOf, profileNamed, switchesOf, WINDOW, type Profile } from "./profiles.ts";
export { isAfter, isSwitchedOn, RELEASES, SWITCHES, type Release, type Switch, type SwitchName } from "./switches.ts";
export { adviceOn } from "./work-advice.ts";
export { IF_NEWER } from "./config-invalid.ts";
export { plainRefusalOf } from "./definition.ts";
export {
  approvalOf,
  checkRulesFile,
  combineRules,
  rulesAt,
  rulesFileName,
  rulesFolderOf,
  withNewInstances,
  type Approval,
} from "./rules-files.ts";
export { RulesFolder, type RulesFile } from "./rules-folder.ts";
export { schemasOf } from "./rules-schemas.ts";
export { highest } from "./highest.ts";
export { acceptsClaims, hasVersion2 } from "./execution-version.ts";
export { START_OVER } from "./start-over.ts";
export { SourcePace } from "./source-pace.ts";
export { releaseNeededBy, requireKnownParameters, skippableIn, typoHint } from "./compatibility.ts";
export type { Sketch, SketchHost, SketchMessage } from "./sketch.ts";
export { copyInto } from "./slab.ts";
