/** Tests what needs real gateways: shared logins, the repair of a password, probes and advertised addresses. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadHome } from "@narses/host";
import { loadCluster, loadKeyFile, signingKeyFromSeed, toHex, type SigningKey } from "narses";
import { expect, onTestFinished, test, vi } from "vitest";
import { decide, probePort, succeed } from "../../../../test/support/services/operator.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { runCommandLine } from "../../src/cli/program.ts";
import { outcomeOf, type EtcdClient } from "../support/client.ts";
import { newCluster } from "../support/in-process.ts";

const INVALID_TOKEN = 16;
const codeAt = async (gateway: EtcdClient, token: string) =>
  (await outcomeOf(gateway.call("Auth.UserList", {}, { token }))).error?.code ?? 0;

async function withRoot() {
  const { directory, startReplica, startGateway } = await newCluster();
  await startReplica();
  const [first, second] = await Promise.all([startGateway(0), startGateway(1)]);
  await first.call("Auth.UserAdd", { name: "root", password: "old" });
  await first.call("Auth.UserGrantRole", { user: "root", role: "root" });
  await first.call("Auth.AuthEnable", {});
  const login = async (password = "old") => (await first.call("Auth.Authenticate", { name: "root", password })).token!;
  return { directory, first, second, login };
}

test("a token holds at the other gateways of its party, and no replica or other party can make one", async () => {
  const { directory, first, second, login } = await withRoot();
  const [token, unused] = [await login(), await login()];
  await second.call("KV.Put", { key: "k" }, { token });

  const home = join(directory, "replica-0");
  const { signingKey, epochs } = await loadHome(home);
  const gatewayKey = signingKeyFromSeed(loadKeyFile(join(directory, "gateway-0/gateway.key")).seed);
  const claims = Buffer.from(JSON.stringify(["root", 99, Date.now(), ""])).toString("base64url");
  const made = (named: SigningKey, signer: SigningKey, cluster: string = epochs.clusterId) =>
    [toHex(named.publicKey), toHex(signer.sign(Buffer.from(`narses/party-seal\0${cluster}\0${claims}`))), claims].join(
      ".",
    );
  expect(await codeAt(second, made(gatewayKey, gatewayKey))).toBe(0);
  for (const forged of [
    made(signingKey, signingKey),
    made(gatewayKey, signingKey),
    made(gatewayKey, gatewayKey, "other"),
  ])
    expect(await codeAt(second, forged)).toBe(INVALID_TOKEN);

  const { clientKeys } = await loadCluster(join(directory, "cluster.json"));
  const regroup = async (number: number, groups: (readonly string[])[]) => {
    const parties = groups.map((keys, index) => ({ name: `party-${index}`, keys, prefixes: [], rights: [] }));
    const file = join(directory, "grants.json");
    writeFileSync(file, JSON.stringify({ number, quotaBytes: 1e6, parties }));
    await succeed(runCommandLine, "grants", "approve", file, "--home", home, "--dir", directory);
    return [await codeAt(first, token), await codeAt(second, token)];
  };
  expect(
    await regroup(
      1,
      clientKeys.map((key) => [key]),
    ),
  ).toEqual([0, INVALID_TOKEN]);
  expect(await regroup(2, [clientKeys])).toEqual([0, 0]);

  // Only a token that is in use at a gateway outlives five minutes there.
  const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 301_000);
  onTestFinished(() => clock.mockRestore());
  await second.call("Maintenance.Status", {}, { token });
  await expect(second.call("Maintenance.Status", {}, { token: unused })).rejects.toMatchObject({ code: INVALID_TOKEN });
});

test("a repair replaces root's lost password, and ends its logins", async () => {
  const { directory, first, login } = await withRoot();
  const [before, file] = [await login(), join(directory, "password")];
  writeFileSync(file, "new one\r\n");
  await decide(runCommandLine, directory, "--root-password-file", file);
  expect([await codeAt(first, before), await codeAt(first, await login("new one"))]).toEqual([INVALID_TOKEN, 0]);
  await expect(login()).rejects.toMatchObject({ code: 3 });
});

test("the port for probes answers before any replica runs, and later shows calls and a dead replica", async () => {
  const { startReplica, startGateway } = await newCluster({ replicas: 3, engine: "raft" });
  const probes = await probePort();
  const starting = startGateway(0, probes.flags);
  await eventually(async () => expect(await probes.statuses("/livez", "/readyz", "/health")).toEqual([200, 503, 503]));
  expect(await probes.metrics()).toMatchObject({ etcd_server_has_leader: 0, narses_gateway_ready: 0 });

  const replicas = await Promise.all([0, 1, 2].map((id) => startReplica(id)));
  const gateway = await starting;
  for (let round = 0; round < 2; round++) await outcomeOf(gateway.call("Lease.LeaseGrant", { ID: 1, TTL: 600 }));
  expect(await probes.statuses("/readyz", "/v3/kv/range")).toEqual([200, 404]);
  await replicas[2]!.stop();
  const grant = 'grpc_method="LeaseGrant",grpc_service="etcdserverpb.Lease",grpc_type="unary"';
  await eventually(async () =>
    expect(await probes.metrics()).toMatchObject({
      [`grpc_server_handled_total{grpc_code="OK",${grant}}`]: 1,
      [`grpc_server_handled_total{grpc_code="FailedPrecondition",${grant}}`]: 1,
      [`grpc_server_handling_seconds_bucket{${grant},le="+Inf"}`]: 2,
      'narses_gateway_replica_reachable{replica="0"}': 1,
      'narses_gateway_replica_reachable{replica="2"}': 0,
      narses_gateway_leases: 1,
    }),
  );
});

test("a gateway on all addresses lists the one that its client has dialled", async () => {
  const { startReplica, startGateway } = await newCluster();
  await startReplica();
  const gateway = await startGateway(0, {}, "0.0.0.0");
  expect((await gateway.call("Cluster.MemberList", {})).members).toMatchObject([
    { clientURLs: [`http://127.0.0.1:${gateway.port}`] },
  ]);
});
