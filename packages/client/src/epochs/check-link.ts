/** Verifies one link between two epochs. */
import { NarsesError } from "@narses/core";
import { hasher, verifyStateProof } from "@narses/crypto";
import { decodeNextEpoch, type EpochStart, type NextEpoch } from "@narses/membership";
import { blockHash, epochKey, restrictedEpochKey } from "@narses/wire";
import type { Membership } from "../cluster/membership.ts";
import { describe, invalid } from "../verify/invalid.ts";
import { checkCheckpointSigners, provenValue } from "../verify/checkpoint-signers.ts";

const SUBJECT = "the link to the next epoch";

/** @throws NarsesError RECEIPT_INVALID if the text is not base64. */
export function bytesOfLink(text: string): Uint8Array {
  try {
    return Uint8Array.fromBase64(text);
  } catch {
    throw invalid(SUBJECT, "encoding", "it is not base64");
  }
}

/** @throws NarsesError RECEIPT_INVALID for a malformed record, or the errors of `parseClusterFile`. */
function recordOf(value: Uint8Array): NextEpoch {
  try {
    return decodeNextEpoch(value);
  } catch (error) {
    if (error instanceof NarsesError) throw error;
    throw invalid(SUBJECT, "value-encoding", `its record of the next epoch cannot be read (${String(error)})`);
  }
}

/**
 * Verifies the link that ends the epoch `before`, and returns what it proves.
 * @throws NarsesError RECEIPT_INVALID if the link does not verify.
 */
export function checkLink(
  link: Uint8Array,
  before: Membership,
): { readonly start: EpochStart; readonly next: NextEpoch } {
  const { epoch } = before.cluster;
  const decoded = before.codec.decodeEpochLink(link);
  if (!decoded.ok) throw invalid(SUBJECT, "encoding", describe(decoded.rejection));
  const { header, proof } = decoded.value;
  checkCheckpointSigners(decoded.value, before, before.quorums.strong);
  const copy = verifyStateProof(hasher, header.stateRoot, restrictedEpochKey(epoch + 1), proof);
  const value = copy.ok ? copy.value : provenValue(header, epochKey(epoch + 1), proof);
  const next = value === undefined ? undefined : recordOf(value);
  if (next?.from !== header.seq || next.config.epoch !== epoch + 1) {
    throw invalid(SUBJECT, "sequence", `epoch ${epoch} does not end with block ${header.seq}`);
  }
  return { next, start: { seq: next.from, root: blockHash(hasher, header), firstView: next.firstView, header } };
}
