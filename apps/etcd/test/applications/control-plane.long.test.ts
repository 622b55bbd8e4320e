/** Runs the control plane of Kubernetes on four PBFT replicas with faults. It runs only with NARSES_E2E=full. */
import { expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { FULL } from "../../../../test/support/size.ts";
import { Child } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { ApiServer } from "./kubernetes.ts";
import { startCluster } from "../support/servers.ts";

const DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
const PODS = "/api/v1/namespaces/default/pods";
const labels = { app: "shop" };
const DEPLOYMENT = {
  metadata: { name: "shop" },
  spec: {
    replicas: 3,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: "shop", image: "shop" }] } },
  },
};

test.runIf(FULL && hasPrograms("kube-apiserver", "kube-controller-manager"))(
  "the controller manager turns a Deployment into pods, while a replica is killed and later one lies (at full size)",
  async () => {
    const cluster = await startCluster("pbft");
    const first = await ApiServer.start(`--etcd-servers=http://${cluster.addressOfGateway(0)}`);
    const second = await ApiServer.start(`--etcd-servers=http://${cluster.addressOfGateway(1)}`);
    new Child("kube-controller-manager", [
      `--kubeconfig=${second.writeKubeconfig()}`,
      "--controllers=deployment,replicaset,serviceaccount,garbagecollector",
      "--secure-port=0",
    ]).logOnFailure();
    const expectPods = (count: number): Promise<void> =>
      eventually(async () => {
        for (const api of [first, second]) expect((await api.call("GET", PODS)).body.items).toHaveLength(count);
      });
    const scale = async (replicas: number): Promise<void> => {
      const patch = { spec: { replicas } };
      await eventually(async () => expect((await first.call("PATCH", `${DEPLOYMENTS}/shop`, patch)).status).toBe(200));
      await expectPods(replicas);
    };
    expect((await first.call("POST", DEPLOYMENTS, DEPLOYMENT)).status).toBe(201);
    await expectPods(3);

    const killed = await cluster.primary();
    await cluster.processOf(killed).kill();
    await scale(10);
    await cluster.startReplica(killed);

    const liar = await cluster.corrupt(await cluster.primary());
    await liar.printed(/lied about a block/);
    await scale(25);
    await scale(5);
    expect((await first.call("DELETE", `${DEPLOYMENTS}/shop`)).status).toBe(200);
    await expectPods(0);
  },
);
