import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { signersOf, termsOf } from "@narses/client";
import { expect, test } from "vitest";
import { readPlan, writePlan } from "../../admin/src/change/plan-file.ts";
import { temporaryDirectory } from "../../../test/support/directories.ts";

const stored = (name: string) => fileURLToPath(new URL(`stored/${name}`, import.meta.url));

test("the signatures in a stored plan verify, and those for the preflight check do not approve the reconfiguration", async () => {
  const [{ clusterId, next, change, preflight }] = await readPlan(stored("plan-1.json"));
  const keys = next.replicas.map(({ publicKey }) => publicKey);
  expect(
    [change, preflight, { ...change, signatures: preflight.signatures }].map((signed) => signersOf(clusterId, signed)),
  ).toEqual([keys, keys, []]);
});

test("the signatures in a stored plan with an expiry cover that expiry", async () => {
  const [{ clusterId, next, change }] = await readPlan(stored("plan-2.json"));
  const { config, expiresAtMs } = termsOf(change);
  expect(expiresAtMs).toBeGreaterThan(0);
  expect(signersOf(clusterId, change)).toEqual(next.replicas.map(({ publicKey }) => publicKey));
  expect(signersOf(clusterId, { ...change, config })).toEqual([]);
});

test("a stored plan that repeats its expiry in a note reads like the same plan without one", async () => {
  const [step] = await readPlan(stored("plan-2.json"));
  expect(await readPlan(stored("plan-4.json"))).toEqual([{ ...step, file: stored("plan-4.json") }]);
});

test("a plan that is written reads back unchanged", async () => {
  const file = join(temporaryDirectory(), "plan");
  const [step] = await readPlan(stored("plan-4.json"));
  writePlan(file, [step]);
  expect(await readPlan(file)).toEqual([{ ...step, file }]);
});
