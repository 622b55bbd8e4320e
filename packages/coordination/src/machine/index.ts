/** The parts that the state machines of coordination services share. All of them are deterministic. */
export { defineBacklog, type Backlog } from "./backlog.ts";
export { behavioursOf, defineBehaviours, type BehavioursOf } from "./behaviours.ts";
export {
  ALL_NAMES,
  contains,
  isAbbreviated,
  keyOf,
  nameOf,
  nameRangeOf,
  namesIn,
  prefixRange,
  sortable,
  textOf,
  type ByteRange,
  type NameRange,
} from "./byte-keys.ts";
export type { GrantTerms } from "./grants.ts";
export { budgetOf, defineJobQueue, SLOT_WORK_MAX, type JobQueue, type Spend } from "./jobs.ts";
export { deleteBytes, getBytes, lengthOf, putBytes, type StoredBytes } from "./large-values.ts";
export { leaseTimeAt, pauseLeaseClock } from "./lease-clock.ts";
export {
  attach,
  attachedNames,
  detach,
  expireLeases,
  getLease,
  grantLease,
  leaseIds,
  removeLease,
  renewLeases,
  type Lease,
  type LeaseTick,
} from "./leases.ts";
export { adoptState, counterAfterRestore } from "./restore.ts";
export { defineServiceMachine, GRANTS_QUESTION, type GrantsAnswer } from "./service-machine.ts";
export type { Signer } from "./signer.ts";
