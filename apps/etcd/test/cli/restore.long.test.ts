/** Follows the manual's steps for adding a gateway and for restoring a backup. */
import { copyFileSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "@narses/cli";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { ANY_PORT, launch, post, run } from "./program.ts";

const entry = (value: string): object => ({ key: btoa("key"), value: btoa(value) });

async function succeed(...args: string[]): Promise<string> {
  const { status, stdout, stderr } = await run(...args);
  expect(status, stderr).toBe(0);
  return stdout;
}

test("a gateway that was added later serves a restored cluster above every earlier revision", async () => {
  const root = temporaryDirectory();
  const at = (name: string): string => join(root, name);
  const [first, again, home, plan, backup] = [at("first"), at("again"), at("gateway-1"), at("plan.json"), at("backup")];
  await succeed("init", first, "--replicas", "1", "--port", String(await freePorts(1)));
  const replica = launch(["start", "--home", join(first, "replica-0")]);
  await replica.ready();

  mkdirSync(home);
  const { publicKey } = JSON.parse(await succeed("key", "new", join(home, "gateway.key"), "--json"));
  await succeed("cluster", "plan", plan, "--admit", publicKey, "--dir", first);
  await succeed("cluster", "sign", plan, "--home", join(first, "replica-0"));
  await succeed("cluster", "apply", plan, "--dir", first);
  copyFileSync(join(first, "cluster.json"), join(home, "cluster.json"));
  const gateway = launch(["gateway", "--home", home, ...ANY_PORT]);
  const url = await gateway.ready();
  await post(url, "kv/put", entry("saved"));
  await succeed("snapshot", "save", backup, "--dir", first);
  expect(await post(url, "kv/put", entry("lost"))).toMatchObject({ header: { revision: "3" } });
  await Promise.all([gateway.end("SIGTERM"), replica.end("SIGTERM")]);

  const restoring = ["--cluster", join(first, "cluster.json"), "--new-cluster", again, "--reason", "fire"];
  await succeed("snapshot", "restore", backup, ...restoring);
  await launch(["start", "--home", join(again, "replica-0")]).ready();
  copyFileSync(join(again, "cluster.json"), join(home, "cluster.json"));
  const stale = await run("gateway", "--home", home, ...ANY_PORT);
  expect(stale).toMatchObject({ status: 3, stderr: expect.stringContaining(`delete ${join(home, "data")}`) });
  rmSync(join(home, "data"), { recursive: true });
  const restored = await launch(["gateway", "--home", home, ...ANY_PORT]).ready();
  const { header, kvs } = await post(restored, "kv/range", entry(""));
  expect(kvs).toMatchObject([{ ...entry("saved"), mod_revision: "2" }]);
  expect(Number((header as { revision: string }).revision)).toBeGreaterThan(2 ** 32);
  expect((header as { revision: string }).revision.length).toBeLessThanOrEqual(14);
  expect(await post(restored, "kv/range", { ...entry(""), revision: 3 })).toMatchObject({ code: 11 });
});
