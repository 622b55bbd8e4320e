import { readFileSync } from "node:fs";
import { join } from "node:path";
import { loadCluster, loadKeyFile } from "narses";
import { expect, test } from "vitest";
import { durationOption, retentionOf, urlsOption } from "../../src/cli/options.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { ANY_PORT, runHere } from "./program.ts";

test("durations and URLs are written as in etcd", () => {
  expect(["250ms", "1.5s", "1h2m3s"].map(durationOption)).toEqual([250, 1_500, 3_723_000]);
  for (const bad of ["", "5", "5s ", "-5s", "1ms", "25h"]) expect(() => durationOption(bad)).toThrow("duration");
  expect(urlsOption("http://a:1, https://[::1]:2")).toEqual(["http://a:1", "https://[::1]:2"]);
  for (const bad of ["", "a:1", "http://a:1/path", "http://a:99999"]) expect(() => urlsOption(bad)).toThrow("URLs");
});

test("init admits only the admin and the gateways, and repeating it changes nothing", async () => {
  const directory = temporaryDirectory();
  const init = ["init", directory, "--gateways", "2", "--quota-backend-bytes", "5000", "--set", "pipelineDepth=4"];
  expect(await runHere(...init)).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("1 that crashes or lies"),
  });
  const keys = ["admin.key", "gateway-0/gateway.key", "gateway-1/gateway.key"];
  expect(await loadCluster(join(directory, "gateway-1/cluster.json"))).toMatchObject({
    clients: "listed",
    reads: "listed",
    clientKeys: keys.map((key) => loadKeyFile(join(directory, key)).publicKey),
    genesis: { quotaBytes: 5_000 },
    parameters: { stateBits: 20, bundleBytesMax: 2 ** 21, timestampPrecisionMs: 1_000, pipelineDepth: 4 },
  });
  expect(JSON.parse((await runHere(...init, "--json")).stdout)).toMatchObject({ created: false });
  expect(await runHere(...init, "--gateways", "3")).toMatchObject({ status: 3 });
});

test("a wrong home, an open address and other options for a stored cluster are refused with advice", async () => {
  const directory = temporaryDirectory();
  await runHere("init", directory, "--engine", "raft");
  const refusals = [
    [["gateway", "--home", directory], 3, `pass ${join(directory, "gateway-0")}`],
    [["gateway", "--home", join(directory, "gateway-0"), "--listen", "0.0.0.0:0"], 2, "needs TLS"],
    [["dev", "--data-dir", directory, "--replicas", "4", ...ANY_PORT], 3, "holds a cluster with replicas 3"],
    [["dev", "--data-dir", directory, "--engine", "pbft", ...ANY_PORT], 3, 'engine "raft"'],
    [["dev", "--data-dir", directory, "--quota-backend-bytes", "9", ...ANY_PORT], 3, "quotaBytes"],
    [["dev", "--auto-compaction-mode", "revision", "--auto-compaction-retention", "5m", ...ANY_PORT], 2, "revisions"],
    [["dev", "--listen-metrics-urls", "2381", ...ANY_PORT], 2, "URLs"],
    [["dev", "--client-crl-file", "crl", ...ANY_PORT], 2, "--tls-ca"],
  ] as const;
  for (const [args, status, advice] of refusals)
    expect(await runHere(...args)).toMatchObject({ status, stderr: expect.stringContaining(advice) });
});

test("a retention is hours, a duration or revisions, as in etcd", () => {
  const periodic = (text: string) => retentionOf({ autoCompactionRetention: text });
  expect(["0", "0s", "72", "5m0s"].map(periodic)).toEqual([undefined, undefined, { ms: 259_200_000 }, { ms: 300_000 }]);
  expect(retentionOf({ autoCompactionMode: "revision", autoCompactionRetention: "72" })).toEqual({ revisions: 72 });
  for (const bad of ["-1", "1d", "1ms"]) expect(() => periodic(bad)).toThrow(bad);
});

test("deploy runs the first gateway by default, and gives each --gateway the next home", async () => {
  const directory = temporaryDirectory();
  await runHere("init", directory, "--replicas", "1", "--gateways", "2");
  const deploy = async (...flags: string[]) =>
    JSON.parse(
      (await runHere("deploy", "systemd", temporaryDirectory(), "--dir", directory, "--json", ...flags)).stdout,
    );
  expect((await deploy()).commands.at(-1)).toMatch(/gateway-0\.service$/);
  const { files } = await deploy("--gateway", "2379", "--gateway", "2479");
  expect(readFileSync(files[2], "utf8")).toContain(`"${join(directory, "gateway-1")}" "--listen" "127.0.0.1:2479"`);
});

test("init creates a gateway for each of 64 hosts", async () => {
  const { stdout } = await runHere("init", join(temporaryDirectory(), "cluster"), "--gateways", "64", "--json");
  expect(JSON.parse(stdout).gateways).toHaveLength(64);
});
