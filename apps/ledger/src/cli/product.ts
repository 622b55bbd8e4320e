/** Describes the ledger to the generic commands of `narses/cli`. */
import type { StateMachine } from "narses";
import type { Product } from "@narses/cli";
import { RULES } from "../state-machine/rules.ts";

/** The ledger makes no range queries, and the key index would cost extra writes. */
export const ALL_LEDGERS = { orderedKeys: false };
/** Every payment leaves a key in the state, so a ledger needs many pages to keep each of them small. */
export const NEW_LEDGERS = { stateBits: 20, checkpointRoots: true };

const THIRD_RULES = [
  "rules 3 drop all pending approvals, and a pending lowering of their number. " +
    "If several admins must approve, they also call off a pending replacement of an issuer",
  "under rules 3, lowering the number of approvals needs approval, even if one owner holds all keys. " +
    "If several parties run the ledger, name its admins after the switch with `narses-ledger admins set`",
];

const STRICT =
  "rules 7 make the ledger strict, unless it is already. Finish every import first, " +
  "because a row that is edited later, or imported under another --batch-id, no longer counts as paid";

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
  newClusters: { appVersion: RULES, parameters: { ...ALL_LEDGERS, ...NEW_LEDGERS } },
  reviewChange: ({ appVersion: from = 1 }, { appVersion: to = 1 }) =>
    Promise.resolve([...(from < 3 && to >= 3 ? THIRD_RULES : []), ...(from < 7 && to >= 7 ? [STRICT] : [])]),
  rightsOf: async (keys, client) => (await import("./leaving.ts")).rightsOf(keys, client),
  examine: async (client) => (await import("./examine.ts")).examineLedger(client),
};
