/** Runs `bench throughput` and `bench latency` as a user would. It checks what they count, and not how fast they are. */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { Site } from "../../cli/test/site.ts";

const NARSES = fileURLToPath(new URL("../../narses/bin/narses.js", import.meta.url));
const SHORT = "--rounds 2 --seconds 1 --warm-up 0";
/** Only the clients that genesis names may act, and each of them is refused for a negative number. */
const APP = `const refuse = (code) => { throw Object.assign(new Error(code), { name: "AppRejection", code, data: {} }); };
export const app = {
  genesis: (keys, store) => store.put("keys", keys),
  apply(number, { store, publicKey }) {
    if (!store.get("keys").includes(Buffer.from(publicKey).toString("hex"))) refuse("STRANGER");
    if (number < 0) refuse("NEGATIVE");
  },
};
export const genesis = (...keys) => keys;
export const operation = (random) => random.int(-1, 1);`;

let site: Site;
beforeEach(() => void (site = new Site()));
afterEach(() => site.close());

test("a temporary cluster runs the user's application, genesis and operations", () => {
  writeFileSync(site.path("own.mjs"), APP);
  const line = `bench throughput --app @own.mjs --engine raft --clients 2 --bundle 10 ${SHORT} --csv @out.csv --json`;
  const { status, stdout, stderr } = spawnSync(process.execPath, [NARSES, ...site.argv(line)], { encoding: "utf8" });
  expect(status, stderr).toBe(0);
  const { operations, accepted, refused, cpuUs } = JSON.parse(stdout);
  expect(refused).toEqual({ NEGATIVE: operations - accepted });
  expect(Math.min(accepted, cpuUs.lowest)).toBeGreaterThan(0);
  expect(readFileSync(site.path("out.csv"), "utf8")).toMatch(/^round,operations,.*\n1,\d+,.*\n2,\d+,.*\n$/);

  const refusing = site.argv(`bench latency --app @own.mjs --replicas 1 --operation=-1 ${SHORT}`);
  expect(spawnSync(process.execPath, [NARSES, ...refusing], { encoding: "utf8" })).toMatchObject({
    status: 4,
    stdout: expect.stringContaining("NO OPERATION SUCCEEDED"),
  });
});

test("a running cluster executes exactly the operations that the report counts, and only with --running", async () => {
  await site.createCluster({ replicas: 1 });
  await site.expectOutput("bench latency --dir @old --operation 0", 2, /--dir needs --running/);
  await site.expectOutput("bench latency --running --dir @old", 2, /needs operations/);
  const { operations, cpuUs } = await site.ok(`bench latency --running --dir @old --operation 0 --rate 50 ${SHORT}`);
  expect(cpuUs).toBeUndefined();
  expect((await site.submit("old", 1)).result).toBe(Number(operations) + 1);
});
