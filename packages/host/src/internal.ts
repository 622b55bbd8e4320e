/** What other packages of Narses need from this one. No release promises these names. */
export { createClusterWith } from "./home/create-cluster.ts";
export { userOf } from "./home/file-access.ts";
export { jsonText, linkFileOf, linkFilesBeside, linkFilesOf, writeClusterFile } from "./home/link-files.ts";
export { dryStart } from "./start/dry-start.ts";
export { within } from "./home/time-limit.ts";
export { isLoopbackAddress } from "./home/endpoints.ts";
export { readHomeFiles } from "./home/home.ts";
export { PLAN_BYTES_MAX } from "./limits.ts";
export type { MailboxAnswer } from "./reconfiguration/mailbox.ts";
export { mailboxAnswer, plansSigningInput } from "./reconfiguration/plans-call.ts";
export {
  fateOf,
  keysThatCount,
  planIdOf,
  readSteps,
  withSignatures,
  type PostedStep,
  type ReadStep,
} from "./reconfiguration/posted-plan.ts";
