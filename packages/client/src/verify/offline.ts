/** Runs the check of a proof with the keys of its own epoch, as a verifier does that has only the cluster file. */
import { NarsesError, originOf, type ClusterConfig } from "@narses/core";
import type { Membership } from "../cluster/membership.ts";
import { refuseRetiredKeys, type FromEpoch } from "../epochs/bounds.ts";
import { Epochs } from "../epochs/epochs.ts";

/** A proof does not name its cluster, so one from before a restore looks forged or too new to the restored cluster. */
export function withOriginAdvice<Facts>(cluster: ClusterConfig, check: () => Facts): Facts {
  try {
    return check();
  } catch (error) {
    if (!(error instanceof NarsesError) || error.code !== "RECEIPT_INVALID") throw error;
    const origin = originOf(cluster);
    if (origin === undefined) throw error;
    const advice =
      `This cluster was restored from block ${origin.seq} of cluster ${origin.cluster}. If the proof is older than ` +
      "that restore, no file of this cluster can verify it. Use the last cluster file of the old cluster instead, " +
      `and note that its blocks after ${origin.seq} are void`;
    const data = { ...error.data, restoredFrom: origin.cluster };
    throw new NarsesError(error.code, `${error.message}. ${advice}`, data, { cause: error });
  }
}

/** The header of `bytes` names the epoch that has signed. */
export function checkOffline<Facts extends FromEpoch>(
  cluster: ClusterConfig,
  bytes: Uint8Array,
  check: (signers: Membership) => Facts,
  epochs: Epochs = new Epochs(cluster),
): Facts {
  const facts = withOriginAdvice(cluster, () => check(epochs.in(bytes)));
  refuseRetiredKeys("the receipt", facts, epochs);
  return facts;
}
