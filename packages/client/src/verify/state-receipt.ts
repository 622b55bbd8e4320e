/**
 * Verifies state receipts offline. A state receipt proves the value of a key, or its absence, after one block. The
 * answer to a query cannot be proven this way, because it is not stored in the state tree.
 */
import type { ClusterConfig } from "@narses/core";
import { APP_STATE_PREFIX, decodePayload } from "@narses/wire";
import { checkOffline } from "./offline.ts";
import { describe, invalid } from "./invalid.ts";
import type { Membership } from "../cluster/membership.ts";
import { checkCheckpointSigners, provenValue, type VerifiedBlockState } from "./checkpoint-signers.ts";

/** The facts that a valid state receipt proves about one key. */
export interface VerifiedState extends VerifiedBlockState {
  /** The application's key. */
  readonly key: string;
  /** False if the key had no value. */
  readonly present: boolean;
  /** The value that the application stored, or undefined if the key was absent. */
  readonly value: unknown;
}

const SUBJECT = "the receipt";

/** Decodes a value that the application stored. */
export function storedValue(bytes: Uint8Array): unknown {
  const value = decodePayload(bytes);
  if (!value.ok) throw invalid(SUBJECT, "value-encoding", describe(value.rejection));
  return value.value;
}

export function checkStateReceiptBytes(bytes: Uint8Array, membership: Membership): VerifiedState {
  const decoded = membership.codec.decodeStateReceipt(bytes);
  if (!decoded.ok) throw invalid(SUBJECT, "encoding", describe(decoded.rejection));
  const { header, key, proof } = decoded.value;
  const found = checkCheckpointSigners(decoded.value, membership);
  const value = provenValue(header, APP_STATE_PREFIX + key, proof);
  if (value === undefined) return { key, present: false, value: undefined, ...found };
  return { key, present: true, value: storedValue(value), ...found };
}

/**
 * Verifies the receipt of a `read` offline, and returns the proven key and value with their block. The cluster file
 * must come from a source that you trust.
 *
 * @throws NarsesError RECEIPT_INVALID if the receipt does not verify. `data.check` names the failed check.
 * @throws NarsesError CONFIG_INVALID if the cluster file is invalid.
 * @example
 * const { receipt } = await client.read("total");
 * const { key, present, value, seq } = verifyStateReceipt(receipt, client.epochs.file);
 */
export const verifyStateReceipt = (bytes: Uint8Array, cluster: ClusterConfig): VerifiedState =>
  checkOffline(cluster, bytes, (signers) => checkStateReceiptBytes(bytes, signers));
