import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { changeTo, parseClusterFile, signersOf, termsOf, withExpiry } from "@narses/client";
import { trialOf } from "@narses/host";
import { describe, expect, test } from "vitest";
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

describe("a plan that repeats its expiry inside its configuration", () => {
  const text = readFileSync(stored("plan-4.json"), "utf8");
  const json = JSON.parse(text) as { next: object; expires: string };
  const next = parseClusterFile(JSON.stringify(json.next));

  test("is what the commands write, and reads like the same plan of release 0.3", async () => {
    const directory = temporaryDirectory();
    const steps = await readPlan(stored("plan-2.json"));
    writePlan(join(directory, "plan"), steps);
    expect(readFileSync(join(directory, "plan"), "utf8")).toBe(text);
    expect(await readPlan(stored("plan-4.json"))).toEqual([{ ...steps[0], file: stored("plan-4.json") }]);
  });

  test("gives programs of releases 0.2 and 0.3 the texts that the approvers signed", async () => {
    const [{ change, preflight }] = await readPlan(stored("plan-2.json"));
    expect(changeTo(next, change.signatures)).toEqual(change);
    expect(withExpiry(changeTo(next, change.signatures), Date.parse(json.expires))).toEqual(change);
    expect(trialOf(next, preflight.signatures)).toEqual(preflight);
  });

  test("loses its signatures if somebody removes or extends that expiry", async () => {
    const [{ clusterId, change }] = await readPlan(stored("plan-4.json"));
    for (const genesis of [null, `${String(next.genesis)}0`])
      expect(signersOf(clusterId, changeTo({ ...next, genesis }, change.signatures))).toEqual([]);
  });

  test("does not pass its expiry on to another configuration", () => {
    expect(termsOf(changeTo({ ...next, appVersion: 9 })).expiresAtMs).toBeUndefined();
  });
});
