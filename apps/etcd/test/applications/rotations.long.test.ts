/** Runs Kubernetes and Patroni on four PBFT replicas, whose primary changes at the end of each term. */
import { expect, test } from "vitest";
import { FULL } from "../../../../test/support/size.ts";
import { Child } from "../../../../test/support/processes.ts";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { eventually, until } from "../../../../test/support/wait.ts";
import { EtcdClient } from "../support/client.ts";
import { startCluster } from "../support/servers.ts";
import { ApiServer } from "./kubernetes.ts";
import { startDatabase } from "./patroni.ts";

/** Even one cycle of four terms outlasts both leases. */
const ROTATIONS = FULL ? 12 : 4;
const LEASE = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager";

/** Returns a function that lists the matching lines which the process has logged since this call. */
function followLog({ process }: Child): (pattern: RegExp) => readonly string[] {
  let log = "";
  for (const stream of [process.stdout, process.stderr])
    stream?.on("data", (chunk: Buffer) => (log += chunk.toString()));
  return (pattern) => log.split("\n").filter((line) => pattern.test(line));
}

test.runIf(hasPrograms("kube-apiserver", "kube-controller-manager", "patroni", "pg_config"))(
  "Kubernetes and Patroni keep their leases while the primaries take turns",
  async () => {
    const cluster = await startCluster("pbft");
    const api = await ApiServer.start(`--etcd-servers=http://${cluster.addressOfGateway(0)}`);
    const database = await startDatabase("first", { host: cluster.addressOfGateway(1) });
    await database.becomes("primary");
    // The manager renews its lease through kube-apiserver, and exits if it loses it.
    const manager = new Child("kube-controller-manager", [
      `--kubeconfig=${api.writeKubeconfig()}`,
      "--controllers=serviceaccount",
      "--secure-port=0",
    ]).logOnFailure();
    const store = new EtcdClient(cluster.addressOfGateway(0));
    const leader = async () => (await store.call("KV.Range", { key: "/service/shop/leader" })).kvs?.[0];
    const lease = async () => (await api.call("GET", LEASE)).body.spec;
    const elected = await until(leader);
    const acquired = await until(lease, { pollMs: 500 });

    const logs = cluster.ids.map((id) => followLog(cluster.processOf(id)));
    for (let done = 1; done <= ROTATIONS; done++) {
      await until(`rotation ${done}`, () => logs.some((lines) => lines(/"level":30.*"ROTATION"/).length >= done));
      // A key that expired and was written again would have another revision.
      expect(await leader()).toEqual(elected);
      expect(manager.isRunning).toBe(true);
    }
    const held = await lease();
    expect(held).toEqual({ ...acquired, renewTime: held?.["renewTime"] });
    await eventually(async () => expect(await lease()).not.toEqual(held));
    // PostgreSQL begins another timeline if Patroni has demoted and promoted it.
    expect(await database.sql("select left(pg_walfile_name(pg_current_wal_lsn()), 8)")).toBe("00000001");
    // A replica rightly warns about a crowded machine, so only the full run demands silence.
    if (FULL) expect(logs.flatMap((lines) => lines(/"level":[456]0/))).toEqual([]);
  },
  1_200_000,
);
