/** Makes the mistakes of a recovery. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createCluster, type RecoveryApproval } from "@narses/host";
import { afterAll, expect, test } from "vitest";
import { recordSuccessor, refuseSecondSuccessor } from "../src/snapshot/signed-successors.ts";
import { loopbackWarnings } from "../src/snapshot/successor-warnings.ts";
import { Site } from "./site.ts";

const site = new Site();
afterAll(() => site.close());

const warningsOf = async (line: string) => (await site.ok(`${line} --cluster @first.json`))["warnings"];

test("a recovery warns of an old cluster that still runs, and refuses a signature for a second successor", async () => {
  await site.createCluster({ replicas: 1, clients: "listed", reads: "listed" });
  await site.submit("old", 8);
  await site.ok("snapshot save @saved --dir @old");
  const running = [expect.stringContaining("replica 0")];
  expect(await warningsOf("snapshot restore @saved --new-cluster @a --reason fire")).toEqual(running);
  expect(await warningsOf("recover plan @b --snapshot @saved --app @app.mjs --reason fire")).toEqual(running);
  expect(await warningsOf("recover sign @a --home @old/replica-0")).toEqual(running);
  expect(readFileSync(site.path("b/findings.txt"), "utf8")).toContain("replica 0 of the old cluster still runs");
  await site.stop();
  expect(await warningsOf("snapshot restore @saved --new-cluster @c --reason fire")).toBeUndefined();

  const { clusterId } = await site.ok("recover sign @a --home @old/replica-0 --cluster @first.json");
  expect(await warningsOf("recover sign @a --home @old/replica-0")).toBeUndefined();
  const second = "recover sign @b --key @old/replica-0/replica.key";
  const unsigned = readFileSync(site.path("b/recovery.json"), "utf8");
  await site.expectOutput(`${second} --cluster @first.json`, 2, new RegExp(`${String(clusterId)}.*--second-successor`));
  expect(readFileSync(site.path("b/recovery.json"), "utf8")).toBe(unsigned);
  expect(await warningsOf(`${second} --second-successor`)).toBeUndefined();

  const record = site.path("old/replica-0/replica.key.successors");
  rmSync(record);
  mkdirSync(record);
  expect(await warningsOf(second)).toEqual([expect.stringContaining(record)]);
});

test("a successor on loopback gets a warning only if the old cluster was elsewhere", async () => {
  const { cluster: near } = await createCluster(site.path("near"), { replicas: 1 });
  const { cluster: far } = await createCluster(site.path("far"), { replicas: 1, hosts: ["a.example"] });
  expect(loopbackWarnings(far, near)).toEqual([expect.stringContaining("--host")]);
  expect([...loopbackWarnings(near, near), ...loopbackWarnings(far, far)]).toEqual([]);
});

test("a record of successors that release 0.6 wrote still counts, and keeps its format", async () => {
  const [old, first, second] = ["a1", "b2", "c3"].map((byte) => byte.repeat(32));
  const sample = `${old} ${first}\n`;
  const file = site.path("stored.key.successors");
  writeFileSync(file, sample);
  const approval = { origin: { cluster: old }, clusterId: second } as RecoveryApproval;
  await expect(refuseSecondSuccessor(site.path("stored.key"), approval)).rejects.toThrow(first);
  await recordSuccessor(site.path("stored.key"), approval);
  expect(readFileSync(file, "utf8")).toBe(`${sample}${old} ${second}\n`);
});
