/** A cluster whose links exceed a replica's answer and a cluster file still serves its commands and clients. */
import { cpSync, readFileSync } from "node:fs";
import { toHex } from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { loadCluster } from "@narses/host";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Site } from "../../packages/cli/test/site.ts";
import { ageCluster } from "../support/ageing.ts";
import { hasHistory } from "./history.ts";
import { clientOf } from "./programs.ts";

const PLANS = 55;
const site = new Site();
const linksIn = async (file: string): Promise<number | undefined> => (await loadCluster(site.path(file))).links?.length;

beforeAll(async () => {
  // A client of 0.7 reads no later version.
  await site.createCluster({ replicas: 1, parameters: { executionVersion: 2 } });
  await site.stop();
  const clientKeys = Array.from({ length: 3_600 }, () => toHex(signingKeyFromSeed(generateSeed()).publicKey));
  await ageCluster(site.path("old"), { plans: PLANS, change: () => ({ clientKeys }) });
  await site.start("old");
  cpSync(site.path("first.json"), site.path("old/cluster.json"));
  await site.ok("cluster show --dir @old --save @saved.json");
});
afterAll(() => site.close());

test("`cluster show --save` fetches all links, and puts the last ones beside the file", async () => {
  cpSync(site.path("saved.json"), site.path("alone.json"));
  expect(await linksIn("alone.json")).toBeLessThan(PLANS);
  expect(await linksIn("saved.json")).toBe(PLANS);
});

test("with the founding file, a command submits, and saves a snapshot that verifies", async () => {
  await site.submit("old", 1);
  await site.ok("snapshot save @state.snapshot --dir @old");
  expect(await linksIn("state.snapshot.cluster.json")).toBe(PLANS);
  await site.ok("snapshot verify @state.snapshot --cluster @first.json");
});

test.runIf(hasHistory())(
  "a client of release 0.7 is served with the founding file, and with the saved one",
  async () => {
    const open = await clientOf("0.7", site.path("0.7"));
    for (const file of ["first.json", "saved.json"]) {
      await using client = await open(readFileSync(site.path(file), "utf8"));
      await client.submit(0, { timeoutMs: 120_000 });
      expect(client.epochs.current.cluster.epoch).toBe(PLANS);
    }
  },
);
