/** A quiet cluster makes a checkpoint when one is needed, and its disk holds only what is needed. */
import { readdirSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { withConnection } from "../src/connection.ts";
import { until } from "../../../test/support/wait.ts";
import { Site } from "./site.ts";

let site: Site;
beforeEach(() => {
  site = new Site();
});
afterEach(() => site.close());

test.each([undefined, "raft", "paxos"] as const)(
  "a young cluster proves a value, and its snapshot holds every acknowledged block (engine %s)",
  async (engine) => {
    await site.createCluster({ ...(engine && { engine }), parameters: { checkpointInterval: 32, logWindow: 64 } });
    await site.submit("old", 2);
    expect(await site.ok("read count --dir @old")).toMatchObject({ value: 2, block: 32 });
    const { seq } = await site.submit("old", 1);
    await withConnection({ dir: site.path("old"), timeout: 60 }, {}, async ({ client }) => {
      expect(await client.read("count", { atLeastSeq: seq })).toMatchObject({ value: 3, seq: 64 });
      await expect(client.read("count", { atLeastSeq: 1_000 })).rejects.toMatchObject({ code: "UNAVAILABLE" });
    });
    await site.submit("old", 1);
    expect(await site.ok("snapshot save @one.snapshot --dir @old")).toMatchObject({ seq: 96, lacking: 0 });
    // Nothing has happened since, so the next snapshot costs no blocks.
    expect(await site.ok("snapshot save @two.snapshot --dir @old --from-replica 2")).toMatchObject({ seq: 96 });
    expect(site.replicas.map((replica) => replica.status().head.seq)).toEqual(site.replicas.map(() => 96));
  },
);

test.each([undefined, "raft"] as const)(
  "`read` shows the latest write of anybody, and orders nothing while there is no new one (engine %s)",
  async (engine) => {
    await site.createCluster({ ...(engine && { engine }) });
    await site.submit("old", 8);
    await site.stable(8);
    await site.submit("old", 1, 1);
    expect(await site.ok("read 9/0 --dir @old")).toMatchObject({ present: true, block: 16 });
    expect(await site.ok("read count --dir @old")).toMatchObject({ value: 9, block: 16 });
    expect(Math.max(...site.replicas.map((replica) => replica.status().head.seq))).toBe(16);
  },
);

test("`submit` prints its idempotency key before it sends, and a repeat with that key executes nothing", async () => {
  await site.createCluster({ replicas: 1 });
  const { text } = await site.run("submit 0 --dir @old");
  const [, key] = /^If no result follows, .* --idempotency-key (\S+), .*\n1 /.exec(text) ?? [];
  expect(await site.ok(`submit 0 --dir @old --idempotency-key ${key}`)).toMatchObject({ result: 1, block: 1 });
  expect(await site.ok("submit 0 --dir @old")).toMatchObject({ result: 2 });
});

test("a snapshot that cannot be current is kept, and the command fails with the blocks that it lacks", async () => {
  await site.createCluster();
  await site.submit("old", 11);
  await site.stable(8);
  for (const replica of site.replicas.splice(2)) await replica.stop();
  const lacks = /lacks blocks 9 to 11/;
  await site.expectOutput("snapshot save @one.snapshot --dir @old --timeout 5", 5, lacks);
  await site.expectOutput("snapshot save @two.snapshot --home @old/replica-3", 5, lacks);
  for (const name of ["one", "two"])
    expect(await site.ok(`snapshot verify @${name}.snapshot --dir @old`)).toMatchObject({ seq: 8 });
});

test("a replica prunes only what its archive has reported, also after a restart", async () => {
  await site.createCluster({ replicas: 1, parameters: { checkpointInterval: 2, logWindow: 4 } });
  await site.submit("old", 70);
  const { key } = await site.ok("archive @history --dir @old");
  const restart = async (keepBlocks: object): Promise<void> => {
    await site.stop();
    site.configure("old/replica-0", { keepBlocks });
    await site.start("old");
  };
  await restart({ blocks: 1_000, archive: key });
  await site.ok("archive @history --dir @old");
  await site.submit("old", 70);
  await site.ok("archive @stranger --dir @old");
  await restart({ blocks: 2, archive: key });
  await until(() => site.replicas[0]?.status().prunedSeq);
  expect(site.replicas[0]?.status()).toMatchObject({ archivedSeq: 70, prunedSeq: 70 });
  await site.ok("archive @history --dir @old");
  await until(() => site.replicas[0]?.status().prunedSeq !== 70);
  expect(await site.ok("verify chain --archive @history --dir @old --app @app.mjs")).toMatchObject({ blocks: 141 });
});

test("the vote log of a finished epoch is removed", async () => {
  await site.createCluster();
  await site.change("old", "--set batchDelayTicks=3");
  await site.submit("old", 1);
  const logs = (id: number): string[] =>
    readdirSync(site.path(`old/replica-${id}/data`)).filter((name) => name.startsWith("votes"));
  await site.stop();
  await site.start("old");
  expect([0, 1, 2].map(logs)).toEqual([["votes-1"], ["votes-1"], ["votes-1"]]);
  expect((await site.submit("old", 1)).result).toBe(2);
});
