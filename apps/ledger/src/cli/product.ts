/** Describes the ledger to the generic commands of `narses/cli`. */
import type { StateMachine } from "narses";
import type { Product } from "narses/cli";

export const PRODUCT: Product = {
  name: "narses-ledger",
  operation: "payment",
  directory: "./bank",
  loadApp: async () => {
    const [{ hasher }, { createLedger }] = await Promise.all([
      import("narses/protocol"),
      import("../state-machine/machine.ts"),
    ]);
    return () => createLedger(hasher) as StateMachine;
  },
  reviewGenesis: async (cluster, party) => (await import("./review-genesis.ts")).reviewGenesis(cluster, party),
  examine: async (client) => (await import("./examine.ts")).examineLedger(client),
};
