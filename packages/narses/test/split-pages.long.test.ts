/** One client fills the page of the next epoch's record. Real clusters then work with that page, or split it. */
import { rmSync, statSync, writeFileSync } from "node:fs";
import { hasher } from "@narses/crypto";
import { bucketOf } from "@narses/storage";
import { afterEach, beforeEach, expect, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { Site } from "../../cli/test/site.ts";
import { connect, follow, type AppClient, type StateMachine } from "../src/index.ts";

const APP = `export const app = {
  apply(op, { store }) { for (const [key, bytes] of op || []) store.put(key, new Uint8Array(bytes).fill(7)); return 1; },
  query: (key, { store }) => store.get(key)?.length ?? -1,
};`;
const BITS = 12;
const LARGE = 1_000_000;
const AIMED: string[] = [];
for (let i = 0; AIMED.length < 400; i++)
  if (bucketOf(hasher, `a/k${i}`, BITS) === bucketOf(hasher, "c/epoch/1", BITS)) AIMED.push(`k${i}`);
const [TINY = "", FIRST_LARGE = "", ABSENT = ""] = [AIMED[0], AIMED[300], AIMED[399]];

let site: Site;
let client: AppClient;
const opened: { close(): Promise<void> }[] = [];

beforeEach(() => {
  site = new Site();
  writeFileSync(site.path("app.mjs"), APP);
});
afterEach(async () => {
  await Promise.all(opened.splice(0).map((one) => one.close()));
  await site.close();
});

/** Stores 300 tiny values in the page, and then ever smaller ones until it is full. Returns how many were refused. */
async function clog(): Promise<number> {
  client = await connect({ cluster: site.path("first.json"), timeouts: { operationMs: 120_000, callMs: 60_000 } });
  opened.push(client);
  await client.submit(AIMED.slice(0, 300).map((key) => [key, 10]));
  let refusals = 0;
  for (const key of AIMED.slice(300, 345)) {
    await client.submit([[key, LARGE >> refusals]]).catch((error: unknown) => {
      expect(error).toMatchObject({ data: { code: "STATE_FULL" } });
      refusals++;
    });
    if (refusals === 0 && key === AIMED[320]) break;
  }
  return refusals;
}

async function mirrored(key: string): Promise<unknown> {
  const { app } = (await import(site.path("app.mjs"))) as { readonly app: StateMachine };
  const mirror = await follow({ cluster: site.path("first.json"), app, startMs: 300_000 });
  opened.push(mirror);
  return (await mirror.query(key)).result;
}

async function prunedAll(): Promise<void> {
  await site.submit("old", 80);
  await until(() => site.replicas.every((replica) => replica.status().prunedSeq !== undefined));
}

test("a full page of an old cluster reaches a snapshot and a mirror, and its proof fails at once", async () => {
  const parameters = { stateBits: BITS, pageSplitBytes: 0, checkpointInterval: 2, logWindow: 4 };
  await site.createCluster({ replicas: 1, parameters }, { keepBlocks: { blocks: 4, archive: "none" } });
  expect(await clog()).toBeGreaterThan(0);
  await prunedAll();
  await site.ok("snapshot save @saved --dir @old");
  expect(statSync(site.path("saved")).size).toBeGreaterThan(16_000_000);
  expect(await mirrored(FIRST_LARGE)).toBe(LARGE);
  await expect(client.read(TINY)).rejects.toThrow(/too large to send: .*REQUEST_TOO_LARGE/);
});

test("a cluster whose page is full adopts the rule, and then proves, transfers, replays and restores", async () => {
  await site.createCluster({ parameters: { stateBits: BITS, pageSplitBytes: 0 } });
  await clog();
  await expect(site.change("old", "--set batchDelayTicks=1")).rejects.toThrow(/STATE_FULL|no room/);
  rmSync(site.path("old.plan"));
  await site.change("old", "--upgrade");
  expect(statSync(site.path("old/cluster.json")).size).toBeLessThan(50_000);
  await site.expectOutput(
    "cluster plan @off.plan --dir @old --set pageSplitBytes=4096",
    3,
    /cannot change once it is set/,
  );
  await site.expectOutput("status --dir @old", 0, /the split of large pages has passed 0%/);
  await site.submit("old", 16, [[AIMED[398], LARGE]]);
  expect(site.replicas.map((replica) => replica.status().stored?.splitShare)).toEqual([1, 1, 1, 1]);

  expect((await client.read(TINY)).value).toHaveLength(10);
  expect((await client.read(FIRST_LARGE)).value).toHaveLength(LARGE);
  expect((await client.read(ABSENT)).value).toBeUndefined();
  await site.ok(`read ${TINY} --prove @proof --with-other-keys --dir @old`);
  expect(statSync(site.path("proof")).size).toBeLessThan(30_000);

  await site.replicas.pop()?.stop();
  for (const store of ["state", "blocks"]) rmSync(site.path(`old/replica-3/data/${store}`), { recursive: true });
  await site.start("old/replica-3", { rejoin: true });
  await site.submit("old", 8);
  expect(new Set(site.replicas.map((replica) => replica.status().head.stateRoot)).size).toBe(1);

  await site.ok("verify chain --dir @old --app @app.mjs");
  const { seq } = await site.ok("snapshot save @saved --dir @old");
  await site.stable(Number(seq));
  await until(() => site.replicas[3]?.status().durableSeq === seq);
  await site.stop();
  await site.ok("snapshot save @offline --home @old/replica-3");
  const successor = `--cluster @first.json --replicas 1 --reason fire --port ${await site.port()}`;
  await site.ok(`snapshot restore @saved --new-cluster @restored ${successor}`);
  await site.start("restored");
  await site.submit("restored", 1, [[ABSENT, LARGE]]);
  expect(await site.ok(`query "${FIRST_LARGE}" --dir @restored`)).toMatchObject({ result: LARGE });
});

test("no client can fill a page of a new cluster and so block a plan", { timeout: 280_000 }, async () => {
  await site.createCluster({ parameters: { stateBits: BITS } }, { keepBlocks: { blocks: 4, archive: "none" } });
  expect(await clog()).toBe(0);
  await site.change("old", "--set batchDelayTicks=1");
  await site.submit("old", 200);
  await prunedAll();
  expect(await mirrored(FIRST_LARGE)).toBe(LARGE);
});
