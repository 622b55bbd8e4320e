import { fileURLToPath } from "node:url";
import { signersOf, termsOf } from "@narses/client";
import { expect, test } from "vitest";
import { readPlan } from "../src/change/plan-file.ts";

test("the signatures in a stored plan verify, and those for the preflight check do not approve the reconfiguration", async () => {
  const [{ clusterId, next, change, preflight }] = await readPlan(
    fileURLToPath(new URL("stored/plan-1.json", import.meta.url)),
  );
  const keys = next.replicas.map(({ publicKey }) => publicKey);
  expect(
    [change, preflight, { ...change, signatures: preflight.signatures }].map((signed) => signersOf(clusterId, signed)),
  ).toEqual([keys, keys, []]);
});

test("the signatures in a stored plan with an expiry cover that expiry", async () => {
  const [{ clusterId, next, change }] = await readPlan(fileURLToPath(new URL("stored/plan-2.json", import.meta.url)));
  const { config, expiresAtMs } = termsOf(change);
  expect(expiresAtMs).toBeGreaterThan(0);
  expect(signersOf(clusterId, change)).toEqual(next.replicas.map(({ publicKey }) => publicKey));
  expect(signersOf(clusterId, { ...change, config })).toEqual([]);
});
