/** Defines the error of offline verification, and the checks that receipts and blocks share. */
import { NarsesError, toHex, type Bundle, type Rejection } from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { isSignedBy, type Membership } from "../cluster/membership.ts";
import { isListed } from "../submit/bundle-rules.ts";

/** The check that failed. A RECEIPT_INVALID error reports it in `data.check`. */
export type FailedCheck =
  | "encoding" // not the bytes of a receipt or block of this cluster and epoch
  | "epoch" // the slot, the time or the block does not fit the epoch whose keys signed
  | "retired-keys" // fewer keys of an ended epoch could forge the proof than a current receipt needs
  | "contradiction" // two valid proofs disagree
  | "client-key" // the signature suite refuses the client's public key
  | "client-listed" // the cluster admits only listed clients, and this client is not listed
  | "client-signature"
  | "result-count"
  | "result-path" // the results do not lead to the header's result root
  | "result-root"
  | "outcome-count"
  | "outcome-replica" // a replica appears twice, or out of order
  | "outcome-block" // an outcome is signed for a different block
  | "outcome-signature"
  | "checkpoint-count"
  | "checkpoint-replica" // a replica appears twice, or out of order
  | "checkpoint-block" // a checkpoint is signed for a different block
  | "checkpoint-signature"
  | "state-path" // the key does not lead to the header's state root
  | "range-path" // the proofs do not establish the range
  | "value-encoding"
  | "operation-encoding"
  | "result-encoding"
  | "genesis"
  | "parent" // the header's parent is another block
  | "sequence" // the block is not in the expected slot
  | "timestamp"
  | "bundle-root"
  | "commit-certificate" // the certificate is missing, or is for another slot or batch
  | "commit-vote" // a vote of the certificate is for something else
  | "commit-replica" // a replica is counted twice
  | "commit-count"
  | "commit-signature";

/** Builds a RECEIPT_INVALID error with the message "`subject` does not verify: `what`". */
export function invalid(
  subject: string,
  check: FailedCheck,
  what: string,
  data: Readonly<Record<string, unknown>> = {},
): NarsesError {
  return new NarsesError("RECEIPT_INVALID", `${subject} does not verify: ${what} [${check}]; do not rely on it`, {
    check,
    ...data,
  });
}

/** Checks that the client's key is valid and admitted, and that it signed exactly this bundle for this cluster. */
export function checkClientSignature(subject: string, membership: Membership, bundle: Bundle): void {
  const { cluster, codec } = membership;
  const publicKey = toHex(bundle.publicKey);
  if (!isListed(bundle, cluster)) {
    throw invalid(subject, "client-listed", `client key ${publicKey} is not among the cluster's clientKeys`, {
      publicKey,
    });
  }
  let key;
  try {
    key = verifyingKey(bundle.publicKey);
  } catch (error) {
    if (!(error instanceof NarsesError)) throw error;
    throw invalid(subject, "client-key", `client key ${publicKey} is not acceptable: ${error.message}`, { publicKey });
  }
  if (isSignedBy(codec, key, bundle.bytes)) return;
  throw invalid(subject, "client-signature", `bundle ${bundle.digest} is not signed by client ${bundle.client}`, {
    client: bundle.client,
  });
}

const NEWER_FILE =
  "the cluster file does not know this epoch, so write a newer file with `cluster show --save` and try again";

/** Formats a rejection by the codec. If the bytes belong to an unknown epoch, it suggests a newer cluster file. */
export const describe = ({ code, detail }: Rejection): string =>
  code === "EPOCH_FOREIGN" ? `${NEWER_FILE} (${code}: ${detail})` : `${code}: ${detail}`;
