/** Tests what a replica reports about damage on its disk, what it fetches, and what it does if no peer can help. */
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { crc32 } from "node:zlib";
import { expect, test } from "vitest";
import { openLevel, type Level } from "../../storage/src/level/open.ts";
import { REPAIRS_PER_HOUR_MAX } from "../src/limits.ts";
import { eventually } from "../../../test/support/wait.ts";
import { DamagedCluster, flipBit } from "./damaged-cluster.ts";

const blockKey = (seq: number): Uint8Array => Uint8Array.of(0, 0, 0, 0, 0, 0, 0, seq);

/** Changes a store of a stopped replica so that its files stay valid, as a compaction of damaged tables does. */
async function change(directory: string, edit: (db: Level) => Promise<void>): Promise<void> {
  const db = await openLevel(directory, {}, true);
  await edit(db);
  await db.close();
}

/** Damages the last page of the application's data. The upper half of the buckets holds the sessions. */
async function damagePage(db: Level): Promise<void> {
  const pages = { gt: Uint8Array.of(0x70), lt: Uint8Array.of(0x70, 0, 0, 0x80), reverse: true };
  for await (const [key, page] of db.iterator(pages)) {
    if (!Buffer.from(page).includes("note/")) continue;
    await db.put(key, page.with(-1, 0));
    break;
  }
  await db.compactRange(pages.gt, pages.lt); // Otherwise the store finds the replaced page.
}

function firstFile(cluster: DamagedCluster, id: number, store: string, ending: string): string {
  const name = readdirSync(cluster.path(id, "data", store))
    .sort()
    .find((one) => one.endsWith(ending));
  return cluster.path(id, "data", store, name ?? "none");
}

async function withHistory(...options: Parameters<typeof DamagedCluster.create>): Promise<DamagedCluster> {
  const cluster = await DamagedCluster.create(...options);
  await cluster.order(24);
  for (const id of cluster.ids) await cluster.expectWhole(id, 0);
  return cluster;
}

test("blocks that a flip drops from the log are reported, and fetched when a peer is back", async () => {
  const cluster = await withHistory();
  for (const id of cluster.ids) await cluster.stop(id);
  const log = firstFile(cluster, 3, "blocks", ".log");
  flipBit(log, 8 * 5_000);
  await cluster.start(3);
  const replica = cluster.replica(3);
  expect(replica.status().damage).toMatchObject({ what: expect.stringContaining(log) as string, repaired: false });
  expect(replica.why().findings.join()).toContain(`to repair damage on its disk: ${log}`);
  expect(await replica.metrics()).toMatch(/^narses_damaged 1$[^]*^narses_damage_found_timestamp_seconds \d{10}/m);

  for (const id of [0, 1]) await cluster.start(id);
  await cluster.expectWhole(3, 0);
  expect(cluster.log(3)).toContain("the damage on disk is repaired");
  expect(await replica.metrics()).toMatch(/^narses_damaged 0$/m);
  // Replica 2 is down, so this needs the votes of replica 3.
  await cluster.order(2);
});

test("the background scrub finds a flip in a running replica, which repairs it and reconnects", async () => {
  const cluster = await withHistory({}, "tcp");
  flipBit(firstFile(cluster, 3, "blocks", ".log"), 8 * 5_000);
  await eventually(() => expect(cluster.replica(3).status().damage?.repaired).toBe(true));
  await cluster.stop(2);
  await cluster.order(2);
  await cluster.expectWhole(3, 0);
  await cluster.replica(3).scrub();
  expect(await cluster.replica(3).metrics()).toMatch(/^narses_scrubbed_timestamp_seconds \d{10}/m);
});

test("a client's request that meets a damaged page starts a repair, which fetches only that page", async () => {
  const cluster = await withHistory();
  await eventually(() => expect(cluster.replica(3).status().engine.stableSeq).toBe(24));
  await cluster.stop(3);
  await change(cluster.path(3, "data", "state"), damagePage);
  await cluster.start(3);
  await cluster.expectNoWrongAnswer(3);
  await cluster.expectWhole(3, 0);
  const { damage, lastTransfer } = cluster.replica(3).status();
  expect(damage?.what).toMatch(/^page \d+ of state .* does not match its hash$/);
  expect(lastTransfer?.bytes).toBeLessThan(1_000);
  expect(cluster.log(3)).not.toContain("VOTES LOST");
});

test.for([
  ["deleted", "stopped"],
  ["deleted", "running"],
  ["changed", "running"],
])("a page file that is %s in a %s replica is found, and repaired from the peers", async ([damage, when]) => {
  const cluster = await withHistory({}, "tcp");
  await eventually(() => expect(cluster.replica(3).status().engine.stableSeq).toBe(24));
  if (when === "stopped") await cluster.stop(3);
  const file = firstFile(cluster, 3, "state", ".pages");
  if (damage === "deleted") rmSync(file);
  else flipBit(file, 8 * readFileSync(file).indexOf("note/"));
  if (when === "stopped") await cluster.start(3);
  else await cluster.replica(3).scrub();
  await cluster.expectNoWrongAnswer(3);
  await eventually(() => expect(cluster.replica(3).status().damage?.repaired).toBe(true));
  await cluster.expectWhole(3, 0);
  expect(cluster.replica(3).status().damage?.what).toContain(damage === "deleted" ? file : "does not match its hash");
  await cluster.stop(2);
  await cluster.order(2);
});

test("blocks that are missing without a trace, as release 0.2 left them, come back with block 0", async () => {
  const cluster = await withHistory();
  await cluster.stop(3);
  await change(cluster.path(3, "data", "blocks"), (db) =>
    db.batch([0, 5, 6, 9].map((seq) => ({ type: "del", key: blockKey(seq) }))),
  );
  await cluster.start(3);
  await cluster.expectWhole(3, 0);
  expect(cluster.replica(3).status()).toMatchObject({ lastTransfer: null, counters: { blocksFilled: 3 } });
});

test("a replica that has lost its latest blocks keeps the older ones", async () => {
  const cluster = await withHistory();
  await cluster.stop(3);
  await change(cluster.path(3, "data", "blocks"), (db) => db.clear({ gte: blockKey(23) }));
  await cluster.start(3);
  await cluster.expectWhole(3, 0);
  expect(cluster.replica(3).status().counters.blocksFilled).toBeLessThan(20);
});

test("a damaged block that the replay meets while the replica starts is repaired", async () => {
  const cluster = await withHistory({}, "tcp");
  await cluster.order(2);
  await cluster.expectWhole(3, 0);
  await cluster.stop(3);
  await change(cluster.path(3, "data", "blocks"), (db) => db.put(blockKey(25), Uint8Array.of(1)));
  await cluster.start(3);
  await cluster.expectWhole(3, 0);
  expect(cluster.replica(3).status().damage?.what).toMatch(/^block 25 /);
});

test("a Raft replica recovers from damage in its vote log, its state and its blocks at once", async () => {
  const cluster = await withHistory({ engine: "raft" });
  await cluster.stop(2);
  flipBit(firstFile(cluster, 2, "votes", ".wal"), 0);
  flipBit(firstFile(cluster, 2, "state", ".log"), 8 * 5_000);
  flipBit(firstFile(cluster, 2, "blocks", ".log"), 8 * 5_000);
  await cluster.start(2);
  await cluster.expectWhole(2, 0);
});

test.for(["pbft", "raft", "paxos"] as const)(
  "with %s, the state and blocks of an earlier epoch are repaired",
  async (engine) => {
    const cluster = await withHistory({ engine }, "tcp");
    await cluster.reconfigure();
    await cluster.order(1);
    await cluster.expectWhole(2, 0);
    await cluster.stop(2);
    await change(cluster.path(2, "data", "state"), damagePage);
    await change(cluster.path(2, "data", "blocks"), (db) => db.del(blockKey(5)));
    flipBit(cluster.path(2, "data", "epochs", "1.link"), 800);
    await cluster.start(2);
    // A scrub ends at the first damage.
    await eventually(async () => {
      await cluster.replica(2).scrub();
      expect(cluster.replica(2).status().scrubbedMs).toBeDefined();
    });
    await cluster.expectWhole(2, 0);
    const links = [cluster.path(2, "data"), cluster.path(2)].map((where) =>
      readFileSync(`${where}/epochs/1.link`, "hex"),
    );
    expect(links[0]).toBe(links[1]);
  },
);

test("a block that is intact but cannot be decoded is logged, and neither removed nor repaired", async () => {
  const cluster = await withHistory({ replicas: 1 });
  await cluster.stop(0);
  const checksum = crc32("no block", crc32(blockKey(5)));
  const value = Buffer.concat([
    Buffer.from(`01${checksum.toString(16).padStart(8, "0")}`, "hex"),
    Buffer.from("no block"),
  ]);
  await change(cluster.path(0, "data", "blocks"), (db) => db.put(blockKey(5), value));
  await cluster.start(0);
  await cluster.replica(0).scrub();
  expect(cluster.log(0)).toMatch(/block 5 of .* cannot be decoded/);
  expect(cluster.replica(0).status().damage).toBeUndefined();
});

test.for([2, 8])(
  "a cluster that began with a snapshot repairs a state that is damaged after %i blocks",
  async (count) => {
    const cluster = await (await withHistory()).restored();
    await cluster.order(count);
    await cluster.expectWhole(3, 0);
    for (const id of cluster.ids) await cluster.stop(id);
    await change(cluster.path(3, "data", "state"), damagePage);
    await cluster.start(3);
    await cluster.replica(3).scrub();
    await eventually(() => expect(cluster.replica(3).status().halted).toContain("lost its state"));
    // The placeholder is recognised after a restart, and answers nothing.
    await cluster.stop(3);
    await cluster.start(3);
    await eventually(() => expect(cluster.ask(3)).rejects.toThrow("lost its state"));
    for (const id of [0, 1, 2]) await cluster.start(id);
    // A cluster without a checkpoint has no state to fetch yet.
    await cluster.order(count < 4 ? 22 : 0);
    await cluster.expectWhole(3, 0);
  },
);

test.for([1, 4])("if none of %i replicas has a block, each says so and goes on ordering", async (replicas) => {
  const cluster = await withHistory({ replicas });
  for (const id of cluster.ids) {
    await cluster.stop(id);
    await change(cluster.path(id, "data", "blocks"), (db) => db.del(blockKey(5)));
  }
  for (const id of cluster.ids) {
    await cluster.start(id);
    await cluster.replica(id).scrub();
  }
  const expectLost = (): void => {
    expect(cluster.replica(0).why().findings.join()).toMatch(/cannot repair damage.*no other replica has block 5/);
    expect(cluster.log(0)).toContain("the damage on disk cannot be repaired");
  };
  await eventually(expectLost);
  await cluster.order(2);
  if (replicas > 1) return;
  await cluster.stop(0);
  await cluster.start(0);
  await eventually(expectLost);
});

test("a single replica keeps its damaged state, says that it cannot repair it, and goes on", async () => {
  const cluster = await withHistory({ replicas: 1 });
  await cluster.stop(0);
  await change(cluster.path(0, "data", "state"), damagePage);
  await cluster.start(0);
  await cluster.replica(0).scrub();
  await eventually(() => expect(cluster.replica(0).health().healthy).toBe(true));
  await eventually(() => expect(cluster.replica(0).status().damage?.obstacle).toContain("no other replica"));
  await cluster.order(1);
  await expect(cluster.ask(0)).rejects.toThrow();
});

test("a replica whose disk keeps damaging its data stops", async () => {
  const cluster = await withHistory();
  const replica = cluster.replica(3);
  for (let repairs = 0; repairs <= REPAIRS_PER_HOUR_MAX; repairs++) {
    await cluster.expectWhole(3, 0);
    flipBit(cluster.path(3, "data", "blocks", "CURRENT"), 0);
    await replica.scrub();
  }
  expect((await replica.stopped)?.message).toContain("replace this disk");
});
