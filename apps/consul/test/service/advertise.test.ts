import { join } from "node:path";
import { loadCluster } from "narses";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { succeed } from "../../../../test/support/services/operator.ts";
import { requireAdvertise } from "../../src/cli/advertise.ts";
import { runCommandLine } from "../../src/cli/program.ts";
import { startGateway } from "../support/in-process.ts";

const REFUSAL = { exit: 2, data: { field: "advertise" } };

async function clusterOn(host: string): Promise<string> {
  const directory = temporaryDirectory();
  await succeed(runCommandLine, "init", directory, "--replicas", "1", "--host", host);
  return directory;
}

test("a gateway of a cluster beyond loopback needs --advertise, and says so before it dials a replica", async () => {
  const home = join(await clusterOn("a.example"), "gateway-0");
  await expect(startGateway(home)).rejects.toMatchObject(REFUSAL);
  requireAdvertise(await loadCluster(join(home, "cluster.json")), { advertise: "10.0.0.7" });
});

test("a cluster on loopback needs none, until a replica has moved", async () => {
  const cluster = await loadCluster(join(await clusterOn("127.0.0.1"), "cluster.json"));
  requireAdvertise(cluster, {});
  const moved = { 0: ["/dns/a.example/tcp/7100"] };
  expect(() => requireAdvertise({ ...cluster, moved }, {})).toThrow(expect.objectContaining(REFUSAL));
});

test("deploy writes no unit for a gateway that would not start", async () => {
  const deploy = ["deploy", "systemd", temporaryDirectory(), "--dir", await clusterOn("a.example")];
  await expect(succeed(runCommandLine, ...deploy)).rejects.toThrow("add --advertise");
  await succeed(runCommandLine, ...deploy, "--gateway", "8500 --advertise 10.0.0.7");
});
