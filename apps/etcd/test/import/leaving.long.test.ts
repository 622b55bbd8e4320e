/** Follows the manual's steps that move the keys back to a real etcd. */
import { expect, test } from "vitest";
import { Child, run } from "../../../../test/support/processes.ts";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { post } from "../cli/program.ts";
import { startEtcd, startServer, type Server } from "../support/servers.ts";

const etcdctl = ({ address }: Server, ...args: string[]) => run("etcdctl", [`--endpoints=${address}`, ...args]);

test.runIf(hasPrograms("etcd", "etcdctl"))("etcdctl make-mirror copies all keys without a lease to etcd", async () => {
  const [ours, real] = await Promise.all([startServer(), startEtcd()]);
  const url = `http://${ours.address}`;
  // The command reads pages of 1,000 keys.
  for (let batch = 0; batch < 11; batch++) {
    const keys = Array.from({ length: 100 }, (_, i) => Buffer.of(i, 255, batch).toString("base64"));
    await post(url, "kv/txn", { success: keys.map((key) => ({ request_put: { key, value: key } })) });
  }
  await post(url, "lease/grant", { ID: "7", TTL: "3600" });
  await etcdctl(ours, "put", "--lease=7", "lock", "held");

  const leases = (await etcdctl(ours, "lease", "list")).trim().split("\n").slice(1);
  for (const lease of leases) await etcdctl(ours, "lease", "revoke", lease);
  new Child("etcdctl", [`--endpoints=${ours.address}`, "make-mirror", real.address]).logOnFailure();
  const contentOf = (server: Server) => etcdctl(server, "get", "", "--prefix", "--hex");
  const expected = await contentOf(ours);
  expect(expected.trim().split("\n")).toHaveLength(2 * 1_100);
  await eventually(async () => expect(await contentOf(real)).toBe(expected));
});
