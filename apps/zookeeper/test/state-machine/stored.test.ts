/** Opens the formats of the service's state. Never write a sample again: a new format gets a new one. */
import { expect, test } from "vitest";
import { benchWith } from "../../../../test/support/services/stored-state.ts";
import { createZooKeeperApp } from "../../src/state-machine/app.ts";
import { dataOf, nodeAt, statOf } from "../../src/state-machine/nodes.ts";
import { create } from "./tree.ts";

test("a state of format 1 keeps its nodes, counters, session and lifetimes", async () => {
  const bench = await benchWith(createZooKeeperApp(), new URL("state-1.json.gz", import.meta.url));
  const node = (path: string) => nodeAt(bench.store, path)!;
  const session = "0000000000000001";
  expect(statOf(node("/a"))).toMatchObject({ czxid: 2, mzxid: 3, pzxid: 5, version: 1, cversion: 2, numChildren: 2 });
  expect(Buffer.alloc(70_000, 7).equals(dataOf(bench.store, node("/a"))!)).toBe(true);
  expect(node(`/${"é".repeat(150)}`).acl).toEqual([[31, "digest", "u:x="]]);

  bench.apply({ type: "write", session, generation: 0, identities: [], writes: [create("/a/s-", { flags: 2 })] });
  expect(node("/a/s-0000000002").czxid).toBe(11);

  const mortal = () => ["/a/lock", "/ttl", "/box"].filter((path) => node(path) !== undefined);
  expect(mortal()).toHaveLength(3);
  for (const type of ["lease-tick", "reap"] as const) bench.apply({ type });
  bench.advance(60_000);
  expect(mortal()).toEqual([]);
});

test("a state of version 3 keeps its queue, separate data and jobs", async () => {
  const bench = await benchWith(createZooKeeperApp(), new URL("state-3.json.gz", import.meta.url));
  const { store } = bench;
  expect([nodeAt(store, "/q")?.children, store.keys({ prefix: "chunk/" }).length]).toEqual([4, 2]);
  bench.apply({ type: "renew", ids: [], sentAt: 0 });
  bench.advance(2_000);
  expect(nodeAt(store, "/q")).toMatchObject({ children: 1, pzxid: 11, queue: 3 });
  expect(dataOf(store, nodeAt(store, "/q")!)).toEqual(new Uint8Array(2_000).fill(7));
  expect(store.keys({ prefix: "chunk/" })).toHaveLength(1);
});
