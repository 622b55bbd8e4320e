/** Tests what `createCluster` creates, what a second call returns, and how a mismatch is reported. */
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { createCluster, loadHome } from "../src/index.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const root = suiteDirectory();

test("creates homes that load and keys that only their owner can read, and keeps secrets out of commits", async () => {
  const directory = join(root, "bank");
  const made = await createCluster(directory, { replicas: 4, port: 9_000, genesis: (admin: string) => ({ admin }) });
  expect(made).toMatchObject({
    created: true,
    cluster: { name: "bank", f: 1, clients: "open", genesis: { admin: made.adminPublicKey } },
  });
  expect(made.cluster.replicas.map(({ addresses }) => addresses[0])).toEqual(
    [0, 1, 2, 3].map((i) => `/ip4/127.0.0.1/tcp/${9_000 + i}`),
  );
  const homes = await Promise.all(made.homes.map((home) => loadHome(home)));
  expect(homes.map(({ self, listen }) => [self, listen])).toEqual(
    [0, 1, 2, 3].map((i) => [i, [`/ip4/127.0.0.1/tcp/${9_000 + i}`]]),
  );
  for (const key of [made.adminKeyPath, ...made.homes.map((home) => join(home, "replica.key"))])
    expect(statSync(key).mode & 0o777).toBe(0o600);
  execFileSync("git", ["init", "-q", directory]);
  const committed = execFileSync("git", ["-C", directory, "ls-files", "--others", "--exclude-standard"], {
    encoding: "utf8",
  });
  expect(committed).toContain("cluster.json");
  expect(committed).not.toMatch(/\.key/);
});

test("a second call returns the existing cluster, or reports how the options differ from it", async () => {
  const directory = join(root, "again");
  const options = { replicas: 4, clients: "listed", parameters: { fastReads: true } } as const;
  const first = await createCluster(directory, options);
  expect(await createCluster(directory, options)).toEqual({ ...first, created: false });
  await expect(createCluster(directory, { ...options, replicas: 7 })).rejects.toThrow(
    /it has 4 replicas, but 7 were requested/,
  );
  await expect(createCluster(directory, { ...options, name: "other", parameters: {} })).rejects.toThrow(
    /name is "again", but "other" was requested; parameters.fastReads is true, but false was requested/,
  );
  // What a cluster file leaves out has a value all the same.
  const other = {
    replicas: 4,
    engine: "raft",
    appVersion: 2,
    parameters: { leaseTicks: 50, orderedKeys: false },
  } as const;
  const message =
    /engine is "pbft", but "raft" was requested; .*appVersion is none, but 2 was requested; .*parameters.orderedKeys is true, but false was requested; parameters.leaseTicks is 0, but 50 was requested/;
  await expect(createCluster(directory, other)).rejects.toThrow(message);
});

test("resumes after an interruption with the keys already written, and refuses a directory with other files", async () => {
  const directory = join(root, "interrupted");
  const { adminPublicKey } = await createCluster(directory);
  rmSync(join(directory, "cluster.json"));
  rmSync(join(directory, "replica-3"), { recursive: true });
  expect(await createCluster(directory)).toMatchObject({ created: true, adminPublicKey });
  const foreign = join(root, "foreign");
  mkdirSync(foreign);
  writeFileSync(join(foreign, "thesis.txt"), "");
  await expect(createCluster(foreign)).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining("thesis.txt") as string,
  });
  expect(existsSync(join(foreign, "admin.key"))).toBe(false);
});

test("a replica on a host that is given by name listens on all addresses", async () => {
  const listen = async (host: string): Promise<unknown> => {
    const { homes } = await createCluster(join(root, host), { hosts: [host] });
    return (JSON.parse(readFileSync(join(homes[0] ?? "", "replica.json"), "utf8")) as { readonly listen: unknown })
      .listen;
  };
  expect(await listen("bank.example")).toEqual(["/ip4/0.0.0.0/tcp/7100"]);
  expect(await listen("localhost")).toEqual(["/dns/localhost/tcp/7100"]);
});

test("with several hosts, each gets one replica that listens on all addresses", async () => {
  const { cluster, homes } = await createCluster(join(root, "machines"), {
    hosts: ["a.example", "b.example:7200", "10.0.0.3", "[fd00::4]:7300"],
  });
  expect(cluster.replicas.map(({ addresses }) => addresses[0])).toEqual([
    "/dns/a.example/tcp/7100",
    "/dns/b.example/tcp/7200",
    "/ip4/10.0.0.3/tcp/7100",
    "/ip6/fd00::4/tcp/7300",
  ]);
  const listen = homes.map(
    (home) => (JSON.parse(readFileSync(join(home, "replica.json"), "utf8")) as { listen: string[] }).listen[0],
  );
  expect(listen).toEqual([
    "/ip4/0.0.0.0/tcp/7100",
    "/ip4/0.0.0.0/tcp/7200",
    "/ip4/0.0.0.0/tcp/7100",
    "/ip6/::/tcp/7300",
  ]);
});

test.each([
  [{ replicas: 0 }, /replicas must be from 1/],
  [{ replicas: 4, f: 2 }, /f/],
  [{ hosts: ["a", "b"], replicas: 4 }, /2 hosts for 4 replicas/],
  [{ hosts: ["a", "a"] }, /two replicas have the address/],
  [{ hosts: ["http://a"] }, /is neither an IP address nor a host name/],
  [{ port: 65_534 }, /port 65536/],
  [{ port: "2162" as unknown as number }, /port must be a whole number, got "2162": convert/],
  [{ replicas: "4" as unknown as number }, /replicas must be a whole number/],
  [{ f: "1" as unknown as number }, /f must be a whole number/],
  [{ hosts: "127.0.0.1" as unknown as string[] }, /hosts must be an array/],
  [{ parameters: { batchOperationsMax: "5" as unknown as number } }, /parameters.batchOperationsMax/],
])("%j creates nothing and reports why", async (options, message) => {
  const directory = join(root, "nothing");
  await expect(createCluster(directory, options)).rejects.toThrow(message);
  expect(existsSync(directory)).toBe(false);
});

test("a large cluster gets the normal window, and the options of an earlier release still match its cluster", async () => {
  const made = async (name: string, parameters: object) =>
    (await createCluster(join(root, name), { replicas: 22, parameters })).cluster.parameters;
  expect(await made("large", {})).toMatchObject({ compactViewChange: true, checkpointInterval: 128, logWindow: 256 });
  expect(await made("narrow", { logWindow: 128 })).toMatchObject({ checkpointInterval: 64 });
  const earlier = await made("earlier", { compactViewChange: false });
  expect(earlier.logWindow).toBe(128);
  expect(await made("earlier", {})).toEqual(earlier);
});
