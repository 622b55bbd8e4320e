/** Replicas of 0.7 and of today switch to new rules together, whose `upgrade` would schedule a timer if it could. */
import { connect, silentLogger, startReplica, type Application } from "narses";
import { applyPlan, planChange, signPlan } from "narses/admin";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { createOldCluster } from "../support/old-cluster.ts";
import { reservePorts } from "../support/ports.ts";
import { until } from "../support/wait.ts";
import { hasHistory } from "./history.ts";
import { replicaOf } from "./programs.ts";

const app: Application = {
  version: 2,
  oldestVersion: 1,
  upgrade(store, _version, context) {
    store.put("context", typeof context);
    context?.schedule("migrate", 0, null);
  },
  apply: (_operation, { store }) => store.get("context"),
};

test.runIf(hasHistory())(
  "a cluster in the middle of its roll gives `upgrade` no context, and keeps one chain",
  async () => {
    const startOld = await replicaOf("0.7", temporaryDirectory());
    const [port = 0] = await reservePorts(4);
    const { homes, clusterPath } = await createOldCluster(temporaryDirectory(), {
      port,
      parameters: { executionVersion: 2 },
    });
    const replicas = await Promise.all(
      homes.map((home, id) => (id < 2 ? startOld : startReplica)({ home, app, logger: silentLogger })),
    );
    onTestFinished(async () => void (await Promise.all(replicas.map((replica) => replica.stop()))));
    await using client = await connect({ cluster: clusterPath });
    let { plan } = await planChange(client, { appVersion: 2 });
    for (const home of homes) plan = await signPlan(client.epochs.file, plan, { key: `${home}/replica.key` });
    await applyPlan(client, plan);

    const { result, seq, block } = await client.submit(null);
    await until(() => replicas.every((replica) => replica.status().head.seq >= seq));
    expect(result).toBe("undefined");
    expect(replicas.map((replica) => replica.status().head.block)).toEqual(homes.map(() => block));
  },
);
