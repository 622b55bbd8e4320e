/** This file is type-checked in a user's project. It has an application, its client and its simulation. */
import {
  AppRejection,
  connect,
  defineStateMachine,
  startReplica,
  verifyReceipt,
  type Client,
  type ClusterConfig,
  type ReplicaOptions,
} from "narses";
import { connect as connectWith, generateSeed, signingKeyFromSeed } from "narses/client";
import { simulate } from "narses/simulator";

export const counter = defineStateMachine<{ add: number }, number>({
  apply({ add }, { store }) {
    const total = ((store.get("total") as number | undefined) ?? 0) + add;
    if (total < 0) throw new AppRejection("OVERDRAWN", "too little");
    store.put("total", total);
    return total;
  },
});

export const options: ReplicaOptions<{ add: number }, number> = { home: "./replica-0", app: counter };

export async function main(cluster: ClusterConfig): Promise<number> {
  await using replica = await startReplica(options);
  const client: Client = await connect({ cluster: "./cluster.json", order: "fifo" });
  const { receipt } = await client.submit({ add: 1 });
  const other = await connectWith({ cluster, key: signingKeyFromSeed(generateSeed()) });
  await other.close();
  const { outcome } = await simulate(counter, { seed: 1, operation: (random) => ({ add: random.int(1, 5) }) });
  return outcome === "ok" ? verifyReceipt(receipt, cluster).seq : Number(replica.id);
}
