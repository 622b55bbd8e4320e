/** Operates the chart with helm and kubectl under the real controllers. Plain processes stand in for the containers. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { ReplicaStatus } from "@narses/runtime";
import { describe, expect, onTestFinished, test } from "vitest";
import { openConnection } from "../../packages/cli/src/connection.ts";
import { reservePorts } from "../support/ports.ts";
import { hasPrograms } from "../support/programs.ts";
import { eventually, until } from "../support/wait.ts";
import { volumeOf } from "./kubernetes/container.ts";
import { ControlPlane } from "./kubernetes/control-plane.ts";
import { Kubelet } from "./kubernetes/kubelet.ts";
import { SLOWLY, watch } from "./kubernetes/pods.ts";

const PAYMENT_INTERVAL_MS = 250;
const FOUR = ["bank-0", "bank-1", "bank-2", "bank-3"];
const NEW = ["bank-4", "bank-5", "bank-6"];
const CLAIM = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };

/** Pays one euro after another until `stop`. No payment may fail. */
async function startPaying(dir: string) {
  const connection = await openConnection({ dir, timeout: 120 });
  onTestFinished(() => connection.close());
  const { client } = connection;
  await client.submit({ type: "account.create", id: "alice", opening: [{ asset: "EUR", amount: "100000.00" }] });
  await client.submit({ type: "account.create", id: "bob" });
  const load = { payments: 0, longestMs: 0 };
  const stopping = new AbortController();
  const pay = async () => {
    while (!stopping.signal.aborted) {
      const began = performance.now();
      const payment = { type: "transfer", from: "alice", to: "bob", asset: "EUR", amount: "1.00" };
      await client.submit({ ...payment, idempotencyKey: `payment-${load.payments}` }, { timeoutMs: 60_000 });
      load.payments++;
      load.longestMs = Math.max(load.longestMs, Math.round(performance.now() - began));
      await delay(PAYMENT_INTERVAL_MS);
    }
  };
  const failure = pay().catch((error: unknown) => error);
  return async function stop() {
    stopping.abort();
    expect(await failure).toBeUndefined();
    return load;
  };
}

/** Whenever Kubernetes stops a replica, this records how many more replicas still vote than a quorum needs. */
function recordMargins(kubelet: Kubelet, { page }: ReturnType<typeof watch>): readonly number[] {
  const margins: number[] = [];
  const isReplica = (name: string) => /^bank-\d+$/.test(name);
  kubelet.onStopped = async (name) => {
    if (!isReplica(name)) return;
    const answers = await Promise.all([...kubelet.pods.keys()].filter(isReplica).map((pod) => page(pod, "/voters")));
    const running = answers.filter(({ status }) => status === 200).map(({ body }) => JSON.parse(body) as ReplicaStatus);
    margins.push(running.filter(({ replica, voters }) => voters.includes(replica)).length - (running[0]?.quorum ?? 1));
  };
  return margins;
}

async function reconfigure(plane: ControlPlane, plan: string, flags: string, signers: readonly number[]) {
  await plane.shell(`narses-ledger cluster plan ${plan} --dir c ${flags}`);
  for (const id of signers)
    await plane.shell(`narses-ledger cluster sign ${plan} --home c/replica-${id} --cluster c/cluster.json`);
  await plane.shell(`narses-ledger cluster apply ${plan} --dir c --timeout 600`);
}

describe.runIf(hasPrograms("etcd", "helm", "kubectl", "kube-apiserver", "kube-controller-manager"))("the chart", () => {
  test("a ledger under load keeps its quorum and every payment", { timeout: 1_800_000 }, async () => {
    const plane = await ControlPlane.start();
    await using kubelet = new Kubelet(plane);
    const pods = watch(plane, kubelet);
    const [port = 0, ...ports] = await reservePorts(9);
    const values = `--set guard.turnSeconds=1,adminPort=${ports[6]}`;
    const jobs = `--gateway '0.0.0.0:${ports[7]} --tokens tokens --behind-proxy' --snapshot backups`;
    const upgrade = (chart: string, more: string) => plane.shell(`helm upgrade bank ${chart}/chart ${values},${more}`);

    // All pods start at once. Linux leads 0.0.0.0 to this machine, so it stands in for the names of the pods.
    await plane.shell(`narses-ledger init c --name bank --clients open --host 0.0.0.0 --port ${port}`);
    await plane.shell("echo operator 0123456789abcdef0123456789abcdef > tokens && chmod 600 tokens");
    await plane.deploy(`narses-ledger deploy kubernetes four --dir c --image bank:1 ${jobs}`, values);
    await pods.ready([...FOUR, "bank-gateway-0"], "bank:1");
    const stopPaying = await startPaying(join(plane.cwd, "c"));
    const margins = recordMargins(kubelet, pods);

    // An upgrade waits while one pod is not ready.
    await plane.shell("kubectl annotate pod bank-0 narses/repair=pause");
    await kubelet.get("bank-0").child?.kill("SIGTERM");
    await upgrade("four", "image=bank:2,extraArgs={--mistake}");
    await pods.guardNames("bank:2", "bank-0");
    await pods.evictable("bank-0", true);
    expect(await plane.mayEvict("bank-3")).toBe(false);
    expect(pods.imagesOf(FOUR)).toEqual(["bank:1", "bank:1", "bank:1", "bank:1"]);

    // It begins with that pod, stops at the mistake in its arguments, and goes on once that is corrected.
    await plane.shell("kubectl annotate pod bank-0 narses/repair-");
    await eventually(() => expect(kubelet.get("bank-0").exits).toContain(2), SLOWLY);
    expect(pods.imagesOf(FOUR)).toEqual(["bank:2", "bank:1", "bank:1", "bank:1"]);
    await upgrade("four", "image=bank:3");
    await pods.ready(FOUR, "bank:3");

    // A drain takes one replica, the guard and the gateway. A second drain has to wait.
    await plane.shell("kubectl drain node-1 --timeout 600s");
    await expect(plane.shell("kubectl drain node-2 --timeout 4s")).rejects.toThrow("disruption budget");
    await plane.shell("kubectl uncordon node-1 node-2");
    await pods.ready(FOUR, "bank:3");

    // A pod that has lost its data refuses to start, until the operator confirms the loss.
    await plane.shell("kubectl delete persistentvolumeclaim/data-bank-2 pod/bank-2");
    await eventually(() => expect(kubelet.get("bank-2").child?.stderr).toContain("DATA_CORRUPT"), SLOWLY);
    await plane.shell("kubectl annotate pod bank-2 narses/repair=rejoin");
    await pods.ready(FOUR, "bank:3");
    await plane.shell("kubectl annotate pod bank-2 narses/repair-");

    // The cluster grows to seven, which restarts no replica.
    const stopsBefore = margins.length;
    for (const id of [4, 5, 6])
      await plane.shell(
        `narses-ledger member new c/replica-${id} --host 0.0.0.0:${port + id} --cluster c/cluster.json --as ${id}`,
      );
    await plane.deploy(`narses-ledger deploy kubernetes seven --dir c --image bank:3 ${jobs}`, values);
    for (const name of NEW) await pods.idles(name, "joining");
    const members = [4, 5, 6].map((id) => `--member c/replica-${id}/member.json`).join(" ");
    await reconfigure(plane, "grow.json", `${members} --clients open`, [0, 1, 2, 3, 4, 5, 6]);
    await pods.ready([...FOUR, ...NEW], "bank:3");
    await pods.evictable("bank-6", true);

    // The earlier chart would take three of the seven away.
    await expect(upgrade("four", "image=bank:3")).rejects.toThrow("bank-4");
    await expect(plane.shell("helm rollback bank")).rejects.toThrow("bank-check-rollback");
    const advice = kubelet.get("bank-check-rollback").child?.stderr ?? "";
    await plane.shell(/kubectl delete.*/.exec(advice)?.[0] ?? "false");
    expect(margins).toHaveLength(stopsBefore);

    // It fits again once the cluster has shrunk.
    await reconfigure(plane, "shrink.json", "--replicas 4", [0, 1, 2, 3, 4]);
    for (const name of NEW) await pods.idles(name, "retired");
    await kubelet.get("bank-6").child?.kill("SIGTERM");
    await pods.idles("bank-6", "retired");
    await upgrade("four", "image=bank:3");
    await plane.shell("kubectl drain node-3 --timeout 600s");
    expect(await plane.mayEvict("bank-2")).toBe(false);
    await plane.shell("kubectl uncordon node-3");

    await plane.call("POST", "persistentvolumeclaims", { metadata: { name: "backups" }, spec: CLAIM });
    await plane.shell("kubectl create job now --from cronjob/bank-snapshot");
    await plane.shell("kubectl wait job/now --for condition=complete --timeout 600s");
    expect(readdirSync(await volumeOf(plane, "backups"))).toContainEqual(expect.stringMatching(/\.snapshot$/));
    const load = await stopPaying();
    expect(Math.min(...margins)).toBe(0);
    const peakMegabytes = ["bank-0", "bank-gateway", "bank-guard"].map((name) =>
      kubelet.get(name).child?.peakMegabytes(),
    );
    process.stdout.write(`${JSON.stringify({ ...load, margins, peakMegabytes })}\n`);

    // After a cold start of all pods, the gateway still shows every payment.
    const podIds = async (): Promise<readonly string[]> => {
      const { items } = await plane.call<{ items: { metadata: { uid: string } }[] }>("GET", "pods");
      return items.map(({ metadata }) => metadata.uid);
    };
    const deleted = await podIds();
    // kubectl waits by name, and can wait for ever if a new pod has already taken that name.
    await plane.shell("kubectl delete pods --all --wait=false");
    await until(async () => !(await podIds()).some((id) => deleted.includes(id)));
    await pods.ready([...FOUR, "bank-gateway-0"], "bank:3");
    const url = `http://${kubelet.get("bank-gateway-0").ip}:${ports[7]}/api/v1/accounts/bob`;
    const answer = await fetch(url, { headers: { authorization: "Bearer 0123456789abcdef0123456789abcdef" } });
    expect(await answer.text()).toContain(`"${load.payments}.00"`);
    expect((await pods.page("bank-gateway-0", "/metrics")).status).toBe(200);
  });
});
