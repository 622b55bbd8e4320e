/** @narses/execution: executes ordered operations deterministically. It knows no engine, clock or network. */
export {
  approvalIn,
  appVersionIn,
  checkAppVersion,
  noteAppVersion,
  rehearseUpgrade,
  upgradeApp,
  type Rehearsed,
  type Rehearsing,
} from "./executor/app-version.ts";
export {
  createExecutor,
  digestOf,
  readReply,
  type Evictions,
  type ExecutedSlot,
  type Executor,
  type Head,
} from "./executor/executor.ts";
export { AbandonedInChain } from "./executor/abandoned-in-chain.ts";
export { ABANDONED, type Intercept, type RunningOperation } from "./executor/intercept.ts";
export { logLater, RETURNED_PROMISE, runQuery } from "./executor/operation.ts";
export { queryInPlace, readInPlace } from "./executor/query-in-place.ts";
export { randomNumbers, slotSeed, TIMERS_PLACE } from "./executor/random.ts";
export { guardDeterminism, guardWith, type GuardOptions } from "./guard/guard.ts";
export { DeterminismViolation, type Hazard } from "./guard/violation.ts";
export { REJECTION_CODE_LENGTH_MAX, RESULT_BYTES_MAX, TIMERS_PER_SLOT_MAX } from "./limits.ts";
export { changeSchema, nextEpochOf, type CurrentEpoch } from "./reconfiguration/change.ts";
export { membershipOf } from "./reconfiguration/membership.ts";
export { DecodedSessions } from "./sessions/decoded-sessions.ts";
export { blocksOfReplies, type KeptReply } from "./sessions/reply-record.ts";
export { findSession, type SessionAccess } from "./sessions/session-table.ts";
export { allExecuted } from "./sessions/session.ts";
export { endLease, leaseReader, leaseStore } from "./state/app-store.ts";
export { APP_KEY_BYTES_MAX, appKey, CONFIG_KEY, type SessionName } from "./state/state-keys.ts";
export { decodeValue } from "./state/value-cache.ts";
export { migrationIn, MIGRATOR } from "./timers/migration.ts";
export { refusedTimers } from "./timers/refused-timers.ts";
export { allTimers, nextTimer, timerPlace, type Timer } from "./timers/timers.ts";
export type { FailedTimer } from "./executor/due.ts";
export { chargeOf, Meter, meterFor, workExceeded } from "./work/meter.ts";
export { listPrice, readPrice, TIMER_PRICE, valuePrice, writePrice } from "./work/prices.ts";
export { MINOR_SHARE } from "./work/slot-work.ts";
export { watchLoading } from "./guard/loading.ts";
export { listening, noteForbidden, printing } from "./guard/sealed-calls.ts";
export { wouldReconfigure } from "./reconfiguration/approved.ts";
export { keyHoldersIn } from "./sessions/key-counts.ts";
export { isolated, withOwnGlobals } from "./executor/globals.ts";
export { noteReloader } from "./guard/fresh.ts";
export { callerOf } from "./executor/operation.ts";
export { namesParty, needsParty, partyIn, type PartyVerdict } from "./executor/party.ts";
export { limitsReaders, mayReadIn } from "./executor/reader.ts";
export { hasWithdrawn, isVoid } from "./reconfiguration/withdrawals.ts";
