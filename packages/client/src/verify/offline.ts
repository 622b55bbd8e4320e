/** Runs the check of a proof with the keys of its own epoch, as a verifier does that has only the cluster file. */
import type { ClusterConfig } from "@narses/core";
import type { Membership } from "../cluster/membership.ts";
import { refuseRetiredKeys, type FromEpoch } from "../epochs/bounds.ts";
import { Epochs } from "../epochs/epochs.ts";

/** The header of `bytes` names the epoch that has signed. */
export function checkOffline<Facts extends FromEpoch>(
  cluster: ClusterConfig,
  bytes: Uint8Array,
  check: (signers: Membership) => Facts,
): Facts {
  const epochs = new Epochs(cluster);
  const facts = check(epochs.in(bytes));
  refuseRetiredKeys("the receipt", facts, epochs);
  return facts;
}
