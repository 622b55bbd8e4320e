/** The entry `@narses/execution/internal`. Other packages of Narses use these names, and no release promises them here. */
export { Meter } from "./work/meter.ts";
export { listPrice, readPrice, TIMER_PRICE, valuePrice, writePrice } from "./work/prices.ts";
export { MINOR_SHARE } from "./work/slot-work.ts";
export { approvalIn } from "./executor/app-version.ts";
export { noteWhileLoading, watchLoading, type LoadFinding } from "./guard/loading.ts";
export { wouldReconfigure } from "./reconfiguration/approved.ts";
export { keyHoldersIn } from "./sessions/key-counts.ts";
export type { CurrentEpoch } from "./reconfiguration/change.ts";
export { isolated, withOwnGlobals } from "./executor/globals.ts";
export { noteReloader } from "./guard/fresh.ts";
export { APP_KEY_BYTES_MAX } from "./state/state-keys.ts";
export { guardWith } from "./guard/guard.ts";
export { UNKNOWN } from "./guard/unknown-traps.ts";
export { needsParty, partyIn, type PartyVerdict } from "./executor/party.ts";
export { hasWithdrawn } from "./reconfiguration/withdrawals.ts";
