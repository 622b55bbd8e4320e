/** A home stays usable through ordinary events, and `doctor` agrees with `start` about one that is not. */
import { execFileSync } from "node:child_process";
import {
  chmodSync,
  chownSync,
  lchownSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { fileURLToPath } from "node:url";
import type { Logger } from "@narses/core";
import { silentLogger } from "@narses/runtime";
import { replaceFile } from "@narses/storage";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Child } from "../../../test/support/processes.ts";
import type { Finding } from "../src/doctor/finding.ts";
import { Site } from "./site.ts";

const PROGRAM = fileURLToPath(new URL("../../narses/bin/narses.js", import.meta.url));
const HOME = "old/replica-0";
const USER = 41_000;
const isRoot = process.getuid?.() === 0;
if (!isRoot) process.stderr.write("skipped: the tests of another user's home need root\n");

let site: Site;
const inHome = (name: string) => site.path(`${HOME}/${name}`);
const remove = (name: string) => rmSync(inHome(name), { recursive: true });
beforeEach(async () => {
  site = new Site();
  await site.createCluster({ replicas: 1 });
  await site.submit("old", 8);
  await site.stable(8);
  await site.stop();
});
afterEach(() => site.close());

async function failedChecks(): Promise<readonly string[]> {
  const { text } = await site.run(`doctor --home @${HOME} --json`);
  const { findings } = JSON.parse(text) as { findings: Finding[] };
  return findings.filter(({ level }) => level === "failure").map(({ check }) => check);
}

test.each([
  ["no data", () => remove("data")],
  ["no state", () => remove("data/state")],
  ["no votes", () => remove("data/votes")],
  ["no superblock", () => remove("data/superblock")],
  ["no directory for the marker", () => site.configure(HOME, { marker: "unmounted" })],
  ["an address for UDP", () => site.configure(HOME, { listen: ["/ip4/127.0.0.1/udp/0"] })],
])("doctor and start both refuse a home with %s", async (_, spoil) => {
  expect(await failedChecks()).toEqual([]);
  spoil();
  expect(await failedChecks()).toEqual(["start"]);
  await expect(site.start(HOME)).rejects.toHaveProperty("code");
});

test("start leaves no listener behind that would hide the rejections of its process", async () => {
  const listeners = process.listeners("unhandledRejection");
  remove("data");
  await site.expectOutput(`start --home @${HOME} --app @app.mjs --log-file @log`, 3, /data/);
  expect(process.listeners("unhandledRejection")).toEqual(listeners);
});

test("a replica survives SIGHUP, and logs to a new file after a rotation", async () => {
  const child = new Child(process.execPath, [
    PROGRAM,
    ...site.argv(`start --home @${HOME} --app @app.mjs --log-file @log`),
  ]);
  await child.printed(/^ready/);
  renameSync(site.path("log"), site.path("log.1"));
  child.process.kill("SIGHUP");
  await child.kill("SIGTERM");
  expect(await child.exited).toBe(0);
  expect(statSync(site.path("log")).size).toBeGreaterThan(0);
});

test.runIf(isRoot)("root leaves no file of its own in a user's home, and gives away no older one", async () => {
  execFileSync("chown", ["-R", `${USER}:${USER}`, inHome("")]);
  chownSync(inHome("data/executing"), 0, 0);
  await site.ok(`snapshot save @saved --home @${HOME}`);
  expect(await failedChecks()).toEqual([]);
  chmodSync(inHome("cluster.json"), 0o640);
  replaceFile(inHome("cluster.json"), readFileSync(inHome("cluster.json")));
  expect(statSync(inHome("cluster.json")).mode & 0o777).toBe(0o640);
  expect(String(execFileSync("find", [inHome(""), "-uid", "0"])).trim()).toBe(inHome("data/executing"));
  chownSync(inHome("data/superblock"), 0, 0);
  expect(await failedChecks()).toEqual(["start"]);
});

test.runIf(isRoot)("root does not write through a user's link", async () => {
  execFileSync("chown", ["-R", `${USER}:${USER}`, inHome("")]);
  writeFileSync(site.path("other"), "untouched");
  for (const name of ["data/holder.json", "cluster.json.new"]) {
    symlinkSync(site.path("other"), inHome(name));
    lchownSync(inHome(name), USER, USER);
  }
  await site.expectOutput(`snapshot save @saved --home @${HOME}`, 3, /CONFIG_INVALID/);
  replaceFile(inHome("cluster.json"), "{}");
  expect(readFileSync(site.path("other"), "utf8")).toBe("untouched");
});

test.each([
  [{ days: 90 }, 1],
  [{ days: 90, archive: "ab".repeat(32) }, 0],
  [{ days: 90, archive: "none" }, 0],
  [undefined, 0],
])("with keepBlocks %j, a start and doctor each say %i times that nothing is pruned", async (keepBlocks, warnings) => {
  const warn = vi.fn<Logger["warn"]>();
  site.configure(HOME, { keepBlocks });
  await site.start(HOME, { logger: { ...silentLogger, warn } });
  expect(warn.mock.calls.filter(([{ field }]) => field === "keepBlocks")).toHaveLength(warnings);
  const { text } = await site.run(`doctor --home @${HOME} --timeout 1`);
  expect(text.match(/failure +pruning/g) ?? []).toHaveLength(warnings);
});
