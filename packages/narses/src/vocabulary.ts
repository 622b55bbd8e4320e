/** The exports that `narses` and `narses/client` share. All of them load in a browser. */
export {
  allEntries,
  AppRejection,
  assert,
  assertNever,
  bytesEqual,
  declareTypes,
  DEFAULT_PARAMETERS,
  defaultParameters,
  defineApplication,
  defineStateMachine,
  defineTable,
  ENGINE_TITLES,
  ERROR_CODES,
  faultsTolerated,
  fromHex,
  InvariantViolation,
  isEngineName,
  logApp,
  NarsesError,
  quorums,
  RANGE_LIMIT_MAX,
  READS_CHOICES,
  REPLICAS_MAX,
  SchemaMismatch,
  toHex,
} from "@narses/core";
export * from "./types.ts";
export { generateSeed, SEED_BYTES, signingKeyFromSeed, verifyingKey } from "@narses/crypto";
export {
  createClientTransport,
  type ClientTransportOptions,
  type NetworkClientTransport,
  type NetworkLimits,
  type PeerState,
} from "@narses/network";
