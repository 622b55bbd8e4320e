/** Tests expensive writes, long reads, and background work on large nodes. */
import type { AppStore } from "narses";
import { createTestBench } from "narses/testing";
import { expect, test } from "vitest";
import { OP } from "../../src/protocol/requests.ts";
import { OPEN_ACL } from "../../src/state-machine/acl.ts";
import { createZooKeeperApp } from "../../src/state-machine/app.ts";
import { DUE } from "../../src/state-machine/nodes.ts";
import type { Write } from "../../src/state-machine/operations.ts";
import { ERROR, type Acl } from "../../src/state-machine/vocabulary.ts";
import { metaOf, saveMeta } from "../../src/state-machine/work.ts";
import { create as creation } from "../state-machine/tree.ts";
import { call, create, exists, getData, MODE, multi, setData } from "../support/calls.ts";
import { Client } from "../support/client.ts";
import { startInProcess } from "../support/in-process.ts";

const WORK_MAX = 250_000;
const LONG_ACL: Acl = [
  ...Array.from({ length: 2_500 }, (_, i) => [1, "ip", `1.1.${i >> 6}.${i & 63}`] as const),
  ...OPEN_ACL,
];

async function openTree(change?: (store: AppStore) => void) {
  const app = createZooKeeperApp();
  const genesis: typeof app.genesis = (data, store) => {
    app.genesis?.(data, store);
    change?.(store);
  };
  const bench = await createTestBench({ ...app, genesis }, { version: 3, guard: false, workMax: WORK_MAX });
  const session = "1".repeat(16);
  bench.apply({ type: "open", session, passwordHash: new Uint8Array(32), timeoutMs: 4_000, sentAt: bench.time });
  const write = (...writes: Write[]) =>
    bench.apply({ type: "write", session, generation: 0, identities: [["ip", "127.0.0.1"]], writes });
  return { bench, write };
}

test("only the write that exceeds the budget alone fails, and the connection stays", async () => {
  const { port, log } = await startInProcess();
  const client = await Client.connect(port);
  await client.must(create("/a", "", 0, LONG_ACL));
  const heavy = multi([create("/b"), ...Array(100).fill(call(OP.CHECK, "/a", -1))]);
  const replies = await client.pipeline([create("/before"), heavy, create("/after"), exists("/b")]);
  expect(replies.map(({ error }) => error)).toEqual([0, ERROR.BAD_ARGUMENTS, 0, ERROR.NO_NODE]);
  expect(log).toContainEqual(expect.stringContaining("parameters.workMax"));
});

test("a long read lets a write pass, shows the state before it, and precedes its event", async () => {
  const { port } = await startInProcess();
  const [reader, writer] = [await Client.connect(port), await Client.connect(port)];
  await reader.must(create("/a", "", 0, LONG_ACL), create("/k", "old"));
  const order: string[] = [];
  const parts = [...Array(800).fill(getData("/a")), getData("/k")];
  // The answer to the first call leaves the gateway when the second has begun.
  reader.socket.cork();
  const [watching, reading] = [reader.send(getData("/k", true)), reader.send(call(OP.MULTI_READ, { parts }))];
  reader.socket.uncork();
  void reading.then(() => order.push("read"));
  await watching;
  await writer.must(setData("/k", "new"), exists("/k"));
  await writer.must(exists("/k"));
  expect([order, reader.events]).toEqual([[], []]);
  expect((await reading).parts?.at(-1)?.data).toBe("old");
  expect([(await reader.send(getData("/k"))).data, reader.events]).toEqual(["new", ["changed /k"]]);
});

test("ephemeral and TTL nodes under a long ACL go in steps that stay well within the budget", async () => {
  const { bench, write } = await openTree();
  write(creation("/a"));
  for (let i = 0; i < 30; i++)
    write(creation(`/a/e${i}`, { flags: MODE.EPHEMERAL }), creation(`/a/t${i}`, { flags: MODE.TTL, ttl: 1_000 }));
  write({ type: "set-acl", path: "/a", acl: LONG_ACL, version: -1 });
  bench.advance(7_000);
  expect(metaOf(bench.store)).toMatchObject({ nodes: 5, sessions: 0 });
  expect(bench.work).toBeLessThan(WORK_MAX / 2);
});

test("an entry that makes the reaper throw is reported, and the other nodes still go", async () => {
  const { bench, write } = await openTree((store) => {
    store.put(`${DUE}${(Date.UTC(2030, 0) + 1_000).toString(16).padStart(12, "0")}missing`, true);
    saveMeta(store, { ...metaOf(store), dueNodes: 1 });
  });
  write(creation("/t", { flags: MODE.TTL, ttl: 1_500 }));
  for (let failures = 0; failures < 2; failures++) expect(() => bench.advance(1_000)).toThrow(/TypeError/);
  bench.advance(1_000);
  expect(metaOf(bench.store)).toMatchObject({ nodes: 4, dueNodes: 0 });
});

test("a multi of 2,000 small nodes fits the budget", async () => {
  const { bench, write } = await openTree();
  write({ type: "multi", parts: Array.from({ length: 2_000 }, (_, i) => creation(`/${i}`)) });
  expect(metaOf(bench.store).nodes).toBe(2_004);
});

test("the number of sessions has a limit", async () => {
  const full = openTree((store) => saveMeta(store, { ...metaOf(store), sessions: 262_144 }));
  await expect(full).rejects.toMatchObject({ code: "TOO_MANY_SESSIONS" });
});
