/** A cluster of four replicas whose first epoch ended with slot 24. Both epochs have the same keys. */
import { epoch, type ClusterConfig } from "@narses/core";
import { linkOf, own } from "../../../execution/test/support/links.ts";
import { clusterOf } from "../../../execution/test/support/members.ts";
import { Epochs } from "../../src/epochs/epochs.ts";

export const QUORUM = own(0, 1, 2);

export async function twoEpochs(fields: Partial<ClusterConfig> = {}): Promise<Epochs> {
  const founded = { ...clusterOf(4), ...fields };
  const epochs = new Epochs(founded);
  epochs.add(await linkOf(epochs.first, 24, { ...founded, epoch: epoch(1) }, QUORUM));
  return epochs;
}
