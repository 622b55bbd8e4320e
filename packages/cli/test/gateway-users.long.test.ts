/** Uses `narses serve` as programs in other languages do: with their own keys, in batches, and across a restore. */
import { renameSync, writeFileSync } from "node:fs";
import { logApp } from "@narses/core";
import { afterEach, beforeEach, expect, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { follow } from "../../narses/src/index.ts";
import { ask, LogSite, type Served } from "./gateway-site.ts";

let site: LogSite;
beforeEach(() => void (site = new LogSite()));
afterEach(() => site.close());

test("each token's key has its own idempotency keys, also across gateways", async () => {
  await site.createCluster();
  const keys = [await site.ok("key new @a.key"), await site.ok("key new @b.key")];
  const users = ["a", "b", "c"].map((name) => name.repeat(24));
  writeFileSync(site.path("tokens"), `writer ${users[0]} a.key\nwriter ${users[1]} b.key\nwriter ${users[2]}`, {
    mode: 0o600,
  });
  const submitAll = (at: Served, key: string, path = "/submit", message = "same") =>
    Promise.all(
      users.map((user) => ask(at, path, message, { authorization: `Bearer ${user}`, "idempotency-key": key })),
    );
  const first = await site.serve("--tokens @tokens");
  const fresh = await submitAll(first, "new");
  expect(fresh.map(({ result }) => result).sort((a, b) => a - b)).toEqual([1, 2, 3]);

  const second = await site.serve("--tokens @tokens --state @second");
  expect(await submitAll(second, "new")).toEqual(fresh);
  expect((await submitAll(second, "new", "/submit", "other")).map(({ status }) => status)).toEqual([409, 409, 409]);
  const answers = await submitAll(second, "new", "/submit?receipt=true");
  for (const [i, key] of keys.entries()) {
    writeFileSync(site.path("answer.json"), JSON.stringify(answers[i], undefined, i));
    expect(await site.ok("verify receipt @answer.json --dir @log")).toMatchObject({ publicKey: key["publicKey"] });
  }
  for (const lie of [
    { result: -1 },
    { seq: 999 },
    { code: "REFUSED" },
    { result: -1, type: "narses-receipt", version: 1 },
  ]) {
    writeFileSync(site.path("answer.json"), JSON.stringify({ ...answers[0], ...lie }));
    expect(await site.run("verify receipt @answer.json --dir @log")).toHaveProperty("exit", 6);
  }
});

test("the largest batch can be repeated and read in pages", async () => {
  await site.createCluster({ replicas: 1 });
  const gateway = await site.serve();
  const start = await ask(gateway, "/events?limit=1");
  const entries = Array.from({ length: 100 }, (_, i) => ({
    operation: `${i}`.padEnd(10_000),
    idempotencyKey: `k${i}`,
  }));
  const half = await ask(gateway, "/submit-many", entries.slice(0, 50));
  const { outcomes } = await ask(gateway, "/submit-many", entries);
  expect(outcomes.slice(0, 50)).toEqual(half.outcomes);
  expect(await ask(gateway, "/submit-many", [...entries, { operation: 1 }])).toMatchObject({ status: 400 });
  const mixed = await ask(gateway, "/submit-many", [{ operation: 1, idempotencyKey: "k0" }, entries[1]]);
  expect(mixed).toMatchObject({ status: 200, outcomes: [{ status: 409 }, outcomes[1]] });
  expect((await ask(gateway, "/query", null)).result).toBe(100);

  // The first gateway has the events in memory, and the second reads them from the replica.
  for (const at of [gateway, await site.serve("--forward-only")]) {
    const read: unknown[] = [];
    for (let page = start; read.length < 100 || page.more;) {
      page = await ask(at, `/events?after=${page.next}&limit=7`);
      expect(page.events.length).toBeLessThanOrEqual(7);
      read.push(...page.events.map(({ event }) => event));
    }
    expect(outcomes.map(({ result }) => read[result - 1])).toEqual(entries.map(({ operation }) => operation));
    expect((await ask(at, "/events?from=1&limit=1000")).events.length).toBeLessThan(30);
  }
  const limited = await site.serve("--rate 5 --state @limited");
  await site.stop();
  await until(async () => (await fetch(`${limited.url}/ready`)).status === 503);
  expect(await ask(limited, "/submit-many", entries)).toMatchObject({ status: 503, outcomes: { length: 100 } });
  expect(await ask(limited, "/submit", 1)).toMatchObject({ status: 429 });
});

test("a fast read writes no block, unless it needs a receipt", async () => {
  await site.createCluster({ replicas: 1, parameters: { fastReads: true } });
  const gateway = await site.serve();
  await ask(gateway, "/submit", "a");
  // A slow machine can make a read fall back.
  await expect
    .poll(
      async () => {
        const { seq } = await ask(gateway, "/query", null);
        const fast = await ask(gateway, "/query?consistency=fast", null);
        return { ...fast, seq: fast.seq - seq };
      },
      { timeout: 120_000 },
    )
    .toEqual({ status: 200, result: 1, seq: 0, consistency: "fast" });
  const proven = await ask(gateway, "/query?consistency=fast&receipt=true", null);
  expect(proven).toMatchObject({ consistency: "ordered", receipt: expect.stringMatching(/.{100}/) as string });
});

test("a restored cluster refuses the positions and the mirror of the old one, and positions beyond its head", async () => {
  await site.createCluster({ replicas: 1 });
  const mirror = { cluster: site.path("log/cluster.json"), dir: site.path("mirror"), app: logApp };
  const before = await site.serve();
  await ask(before, "/submit", "old", { "idempotency-key": "k" });
  await (await follow(mirror)).close();
  await site.ok("snapshot save @s.snapshot --dir @log");
  await before.stop();
  await site.stop();
  renameSync(site.path("log"), site.path("lost"));
  const restore = "snapshot restore @s.snapshot --cluster @lost/cluster.json --new-cluster @log --reason drill";
  await site.ok(`${restore} --replicas 1 --port ${await site.port()}`);
  await site.restart();
  const gateway = await site.serve("--key @lost/admin.key");
  for (const message of ["a", "b"]) await ask(gateway, "/submit", message);
  const { next } = await ask(gateway, "/events?after=0&limit=1");
  expect((await ask(gateway, `/events?after=${next}&limit=1`)).events).toMatchObject([{ event: "b" }]);
  expect((await ask(gateway, `/receipts/${next}`)).status).toBe(200);
  const refused = { status: 409, error: { code: "POSITION_INVALID" } };
  for (const id of ["1:0", `99${next}`]) {
    expect(await ask(gateway, `/events?after=${id}&limit=1`)).toMatchObject(refused);
    const stream = await fetch(`${gateway.url}/events`, { headers: { "last-event-id": id } });
    expect(await stream.text()).toContain(`id: ${id}\nevent: failure\ndata: {"code":"POSITION_INVALID"`);
  }
  expect(await ask(gateway, "/receipts/1:0")).toMatchObject(refused);
  expect(await ask(gateway, `/receipts/99${next}`)).toMatchObject({ status: 404 });
  expect(await ask(gateway, "/submit", "old", { "idempotency-key": "k" })).toMatchObject({ status: 410 });
  await expect(follow(mirror)).rejects.toMatchObject({ code: "DATA_DIR_FOREIGN" });
});

test("a signer with too many idempotency keys gets 429, and can still repeat its keys", async () => {
  await site.createCluster({ replicas: 1, parameters: { idempotencyKeysMax: 100 } });
  const gateway = await site.serve();
  const entry = (i: number) => ({ operation: i, idempotencyKey: `k${i}` });
  await ask(
    gateway,
    "/submit-many",
    Array.from({ length: 100 }, (_, i) => entry(i)),
  );
  const answer = await ask(gateway, "/submit-many", [entry(0), entry(100)]);
  expect(answer).toMatchObject({
    status: 200,
    outcomes: [{ status: 200 }, { status: 429, error: { code: "IDEMPOTENCY_KEYS_FULL" } }],
  });
});
