/**
 * Lists what a rules file gets from outside. It holds no code of Narses, so its hash does not follow our own changes.
 * Old blocks depend on the names below, so none may ever be removed or give another result.
 */
import {
  allEntries,
  AppRejection,
  assert,
  assertNever,
  bytesEqual,
  declareTypes,
  defineApplication,
  defineStateMachine,
  defineTable,
  faultsTolerated,
  fromHex,
  InvariantViolation,
  logApp,
  NarsesError,
  quorums,
  RANGE_LIMIT_MAX,
  SchemaMismatch,
  toHex,
} from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";

/** The exports of `narses` and `narses/protocol` that rules may import. */
export const FROM_NARSES: Readonly<Record<string, unknown>> = Object.freeze({
  allEntries,
  AppRejection,
  assert,
  assertNever,
  bytesEqual,
  declareTypes,
  defineApplication,
  defineStateMachine,
  defineTable,
  faultsTolerated,
  fromHex,
  hasher,
  InvariantViolation,
  logApp,
  NarsesError,
  quorums,
  RANGE_LIMIT_MAX,
  SchemaMismatch,
  toHex,
  verifyingKey,
});

/** The modules of Node that rules may import. None of them reaches a file or the network. */
export const FROM_NODE: readonly string[] = ["assert", "assert/strict", "buffer", "crypto", "events", "util"];
