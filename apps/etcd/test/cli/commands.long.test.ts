import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { freePorts } from "@narses/cli";
import { expect, test, vi } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { ANY_PORT, launch, PATIENCE, post, run } from "./program.ts";

const ENTRY = { key: btoa("key"), value: btoa("value") };

/** An orphan that nobody has reaped still has a pid, so this asks for its state. */
function isRunning(pid: number): boolean {
  const states = execFileSync("ps", ["-A", "-o", "pid=,stat="], { encoding: "utf8" });
  return new RegExp(`^ *${pid} +[^Z ]`, "m").test(states);
}

test("dev runs one replica in its own process, and continues from its data after a kill", async () => {
  const args = ["dev", ...ANY_PORT, "--data-dir", temporaryDirectory()];
  const first = launch(args);
  expect(await post(await first.ready(), "kv/put", ENTRY)).toMatchObject({ header: { revision: "2" } });
  expect(first.printed.stdout).toMatch(/tolerates no fault.*replica 0 pid (\d+)\nready \S+ pid \1\n/s);
  await first.end("SIGKILL");
  const second = launch(args);
  expect(await post(await second.ready(), "kv/range", ENTRY)).toMatchObject({ kvs: [ENTRY] });
  expect(await second.end("SIGINT")).toMatchObject({ status: 0 });
});

test("dev outlives a replica, and its replicas do not outlive it", async () => {
  const directory = temporaryDirectory();
  const dev = launch(["dev", ...ANY_PORT, "--replicas", "3", "--engine", "raft", "--data-dir", directory]);
  const url = await dev.ready();
  const pids = [...dev.printed.stdout.matchAll(/^replica \d pid (\d+)$/gm)].map(([, pid]) => Number(pid));
  expect(pids.map(isRunning)).toEqual([true, true, true]);
  process.kill(pids[2] as number, "SIGKILL");
  await vi.waitFor(
    () => expect(dev.printed.stderr).toContain(`start --home ${join(directory, "replica-2")}`),
    PATIENCE,
  );
  await vi.waitFor(async () => expect(await post(url, "kv/put", ENTRY)).toHaveProperty("header"), PATIENCE);
  await dev.end("SIGKILL");
  await vi.waitFor(() => expect(pids.filter(isRunning)).toEqual([]), PATIENCE);
});

test("a gateway waits for its replica, has the given name, and stops when the cluster expels its key", async () => {
  const directory = temporaryDirectory();
  await run("init", directory, "--replicas", "1", "--port", String(await freePorts(1)));
  const home = join(directory, "gateway-0");
  const member = ["--name", "east", "--advertise-client-urls", "http://localhost:1"];
  const gateway = launch(["gateway", "--home", home, ...ANY_PORT, ...member]);
  await vi.waitFor(() => expect(gateway.printed.stderr).toContain("waiting for a quorum"), PATIENCE);
  await launch(["start", "--home", join(directory, "replica-0")]).ready();
  const url = await gateway.ready();
  const { members } = await post(url, "cluster/member/list");
  expect(members).toMatchObject([{ name: "east", clientURLs: ["http://localhost:1"] }]);
  expect(await run("status", "--dir", directory)).toMatchObject({ status: 0 });

  const key = /"publicKey":"(\w+)"/.exec((await run("key", "show", join(home, "gateway.key"), "--json")).stdout)?.[1];
  const plan = join(directory, "expel.json");
  const steps = [
    ["plan", plan, "--expel", key ?? "", "--dir", directory],
    ["sign", plan, "--home", join(directory, "replica-0")],
    ["apply", plan, "--dir", directory],
  ];
  for (const step of steps) expect(await run("cluster", ...step)).toMatchObject({ status: 0 });
  expect(await gateway.ended).toMatchObject({ status: 3, stderr: expect.stringContaining("because its mirror did") });
});

test.each([
  ["the client that is installed", process.env],
  ["the JSON gateway", { ...process.env, PATH: "" }],
])("the demo's watch sees every write with %s", async (_, env) => {
  const { status, stdout, stderr } = await launch(["demo", "--json"], env).ended;
  expect([status, stderr]).toEqual([0, ""]);
  expect(JSON.parse(stdout)).toMatchObject({ watched: ["alice", "bob", "carol", "dorothy"], liar: expect.any(Number) });
});
