/** Operates the chart for a party that runs only some of the replicas, and for a cluster of twenty years. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadCluster, loadHome } from "@narses/host";
import { describe, expect, test } from "vitest";
import { longChainOf } from "../support/ageing.ts";
import { reservePorts } from "../support/ports.ts";
import { Child } from "../support/processes.ts";
import { hasPrograms } from "../support/programs.ts";
import { eventually } from "../support/wait.ts";
import { ControlPlane, scriptOf } from "./kubernetes/control-plane.ts";
import { Kubelet } from "./kubernetes/kubelet.ts";
import { SLOWLY, watch } from "./kubernetes/pods.ts";

const ROLLING = JSON.stringify({ type: "RollingUpdate", rollingUpdate: { partition: 0 } });

describe.runIf(hasPrograms("etcd", "helm", "kubectl", "kube-apiserver", "kube-controller-manager"))("the chart", () => {
  test("a party with one of four replicas waits for another party's replica, over IPv6 and with TLS", async () => {
    const plane = await ControlPlane.start();
    await using kubelet = new Kubelet(plane, "::1");
    const pods = watch(plane, kubelet);
    const [port = 0, ...ports] = await reservePorts(5);
    const values = `--set guard.turnSeconds=1,adminPort=${ports[3]},admin.tlsSecret=tls,admin.tokenSecret=token`;
    const startOther = (id: number) =>
      new Child(process.execPath, [scriptOf("narses-ledger"), "start", "--home", `c/replica-${id}`], {
        cwd: plane.cwd,
      });
    const certify = "openssl req -x509 -newkey ed25519 -nodes";
    await plane.shell(`${certify} -subj /CN=authority -keyout ca.key -out ca.crt`);
    await plane.shell(`${certify} -subj /CN=bank -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key`);
    await plane.shell("kubectl create secret tls tls --cert tls.crt --key tls.key");
    await plane.shell("kubectl create secret generic token --from-literal token=0123456789abcdef0123456789abcdef");
    await plane.shell(`narses-ledger init c --name bank --clients listed --host :: --port ${port}`);
    await plane.deploy("narses-ledger deploy kubernetes own --dir c/replica-1 --image bank:1", values);
    await pods.idles("bank-1", "running");
    const others = [0, 2, 3].map(startOther);
    await pods.ready(["bank-1"], "bank:1");
    await pods.evictable("bank-1", true);

    await others[2]?.kill();
    await pods.evictable("bank-1", false);
    await plane.shell(`helm upgrade bank own/chart ${values},image=bank:2`);
    await pods.guardNames("bank:2", "[0, 1, 2]");
    expect([pods.imagesOf(["bank-1"]), await plane.mayEvict("bank-1")]).toEqual([["bank:1"], false]);
    startOther(3);
    await pods.ready(["bank-1"], "bank:2");

    // A rollback that keeps all pods is an update like any other.
    await plane.shell("helm rollback bank");
    await pods.ready(["bank-1"], "bank:1");
  });

  test("a party runs replicas 1 and 5 of seven under one budget, with a gateway of the etcd service", async () => {
    const plane = await ControlPlane.start();
    await using kubelet = new Kubelet(plane);
    const pods = watch(plane, kubelet);
    const [port = 0, ...ports] = await reservePorts(9);
    const values = `--set guard.turnSeconds=1,adminPort=${ports[6]}`;
    await plane.shell(`narses-etcd init c --name bank --replicas 7 --host 0.0.0.0 --port ${port}`);
    await plane.shell("mkdir own && mv c/replica-1 c/replica-5 c/gateway-0 own");
    // Replica 6 stays down, so the cluster can spare only one more.
    for (const id of [0, 2, 3, 4])
      new Child(process.execPath, [scriptOf("narses-etcd"), "start", "--home", `c/replica-${id}`], { cwd: plane.cwd });
    await plane.deploy(
      `narses-etcd deploy kubernetes both --dir own --image bank:1 --gateway 127.0.0.1:${ports[7]}`,
      values,
    );
    await pods.ready(["bank-1", "bank-from5-5", "bank-gateway-0"], "bank:1");
    await plane.shell("kubectl drain node-5 --timeout 600s");
    await pods.guardNames("bank:1", "bank-from5-5");
    expect(await plane.mayEvict("bank-1")).toBe(false);
    await plane.shell("kubectl uncordon node-5");

    // The chart of release 0.3 had a rolling update. The upgrade names the command that turns it off.
    await plane.shell(`kubectl patch statefulset bank --patch '{"spec":{"updateStrategy":${ROLLING}}}'`);
    const refusal = await plane.shell(`helm upgrade bank both/chart ${values}`).catch(String);
    await plane.shell(/kubectl patch.*/.exec(refusal)?.[0] ?? "false");
    await plane.shell(`helm upgrade bank both/chart ${values},image=bank:2`);
    await pods.ready(["bank-1", "bank-from5-5", "bank-gateway-0"], "bank:2");
  });

  test("Kubernetes stores the links of twenty years, and gives them to the pods of a replica and a gateway", async () => {
    const plane = await ControlPlane.start();
    await using kubelet = new Kubelet(plane);
    const [port = 0, adminPort, gatewayPort] = await reservePorts(3);
    await plane.shell(`narses-etcd init c --name bank --replicas 1 --host 0.0.0.0 --port ${port}`);
    const { file } = await longChainOf([await loadHome(join(plane.cwd, "c/replica-0"))], 1_040);
    writeFileSync(join(plane.cwd, "c/gateway-0/cluster.json"), JSON.stringify(file));
    await plane.deploy(
      `narses-etcd deploy kubernetes old --dir c --image bank:1 --gateway 127.0.0.1:${gatewayPort} --snapshot 'backups --key c/admin.key'`,
      `--set guard.enabled=false,adminPort=${adminPort}`,
    );
    for (const pod of ["bank-0", "bank-gateway-0"]) {
      const home = await eventually(() => {
        const [, path] = /--home[= ](\S+)/.exec(kubelet.get(pod).child?.process.spawnargs.join(" ") ?? "") ?? [];
        expect(path).toBeDefined();
        return path ?? "";
      }, SLOWLY);
      expect((await loadCluster(join(home, "cluster.json"))).links, pod).toHaveLength(1_040);
    }
  });
});
