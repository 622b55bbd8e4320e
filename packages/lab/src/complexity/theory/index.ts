/**
 * Gives closed forms for the cost of a decision. They are derived from the protocols and the byte layouts of `wire`,
 * and use no measurements. All counts are cluster-wide. A message to k receivers counts k times, and a replica sends
 * nothing to itself. Q is the size of a quorum.
 */
export { basicPaxosCase, multiPaxosCase, raftCase, type CrashCase, type CrashCost } from "./crash.ts";
export { ENGINES } from "./engines.ts";
export * from "./pbft.ts";
export * from "./sizes.ts";
export { transferCase, type StateShape } from "./state-transfer.ts";
