/** Running replicas take their lost blocks back from an archive or from a retired home, and refuse any other blocks. */
import { cpSync, readdirSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { flipByte, Site } from "./site.ts";

/** The replicas prune in batches of 128 blocks. */
const BLOCKS = process.env["NARSES_E2E"] === "full" ? 10_300 : 300;
const HOMES = [0, 1, 2, 3].map((id) => `old/replica-${id}`);
const RESTORE = "--restore --home @old/replica-1";

const site = new Site();
const firstHeld = () => site.replicas.map((replica) => replica.status().history?.held[0]?.first ?? 0);

async function restartWith(keepBlocks: object | undefined): Promise<void> {
  await site.stop();
  for (const home of HOMES) site.configure(home, { keepBlocks });
  await site.start("old");
}

beforeAll(async () => {
  await site.createCluster({ parameters: { checkpointInterval: 4, logWindow: 8 } });
  await site.stop();
  // The same keys go on to sign two histories.
  cpSync(site.path("old"), site.path("fork"), { recursive: true });
  await site.start("fork");
  await site.submit("fork", BLOCKS + 60, -1);
  await site.ok("archive @forked --dir @fork");
  await site.stop();
  await site.start("old");
  await site.submit("old", 1, "a block that is larger than a call ".repeat(6_000));
  await site.submit("old", 20);
  await site.ok("archive @early --dir @old");
  await site.submit("old", BLOCKS);
  await site.ok("archive @history --dir @old");
  await restartWith({ blocks: 8, archive: "none" });
  await until(() => firstHeld().every((first) => first > BLOCKS - 128));
}, 1_800_000);
afterAll(() => site.close());

test("members whose keepBlocks does not keep the blocks take none, and say so", async () => {
  await site.expectOutput(
    `archive @history ${RESTORE}`,
    0,
    /has taken 0 blocks. Its keepBlocks does not keep blocks 1 to/,
  );
  await restartWith(undefined);
});

test("a foreign, forked, damaged or too short source is refused, and nothing changes", async () => {
  const before = firstHeld();
  await site.ok("init @foreign");
  await site.expectOutput(`archive @foreign/replica-0 ${RESTORE}`, 3, /belongs to cluster/);
  await site.expectOutput("archive @history --restore --home @foreign/replica-0", 3, /belongs to cluster/);
  await site.expectOutput(
    `archive @forked ${RESTORE}`,
    6,
    /another history.*refuses block \d+: its header does not have/s,
  );
  cpSync(site.path("history"), site.path("damaged"), { recursive: true });
  for (const name of readdirSync(site.path("damaged")))
    if (name.endsWith(".blocks")) flipByte(site.path(`damaged/${name}`), 400);
  await site.expectOutput(`archive @damaged ${RESTORE}`, 6, /is damaged or truncated/);
  await site.expectOutput(`archive @early ${RESTORE} --timeout 2`, 3, /only against block 22.*restore a later source/s);
  await site.expectOutput(`archive @old/replica-0 ${RESTORE}`, 3, /replica-0 is in use/);
  expect(firstHeld()).toEqual(before);
});

test("all members get their first blocks back from an archive while they serve", async () => {
  const [{ replicas }] = await Promise.all([site.ok(`archive @history ${RESTORE}`), site.submit("old", 10)]);
  expect(replicas).toMatchObject(HOMES.map(() => ({ outcome: "complete", unkept: [] })));
  expect(firstHeld()).toEqual([1, 1, 1, 1]);
  const verified = await site.ok("verify chain --dir @old --app @app.mjs");
  expect([verified["executed"], verified["pruned"]]).toEqual([true, undefined]);
  await site.expectOutput(`archive @history ${RESTORE}`, 0, /replica 3 has taken 0 blocks, and lacks none/);
});

test("the home of a replica that was removed while it was down gives its blocks back", async () => {
  await site.stop();
  for (const home of HOMES.slice(0, 3)) site.configure(home, { keepBlocks: { blocks: 8, archive: "none" } });
  await site.start("old");
  await until(() => firstHeld().filter((first) => first > 1).length === 3);
  await site.stop();
  for (const home of HOMES.slice(0, 3)) {
    site.configure(home, { keepBlocks: undefined });
    await site.start(home);
  }
  await site.change("old", "--replicas 3 --f 0 --timeout 5");
  await site.ok("cluster show --dir @old --save @old/replica-3/cluster.json");
  await site.expectOutput("start --home @old/replica-3 --app @app.mjs", 3, /has been removed.* --restore/);
  expect(firstHeld()).not.toContain(1);

  await site.expectOutput("archive @old/replica-3 --restore", 0, /replica 2 has taken [\d,]+ blocks, and lacks none/);
  expect(firstHeld()).toEqual([1, 1, 1]);
});
