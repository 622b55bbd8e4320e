/** Tests large deletions, the indexes of deleted keys, and the quota. */
import { expect, test } from "vitest";
import { entriesUnder, indexOfAbsence, indexOfDeletions, valueOf } from "../../src/state-machine/entries.ts";
import { newBench, stepOf } from "./bench.ts";

test("a large prefix vanishes at once, and keys that are written afterwards survive its removal", async () => {
  const { bench, view, fill, write, entry } = await newBench();
  const empty = view().meta.bytes;
  fill("tree/", 1_000);
  const steps = [stepOf("set", "tree/998", { flags: "1" }), stepOf("delete-tree", "tree/"), stepOf("set", "tree/999")];
  bench.apply({ type: "txn", ticket: "", steps });
  const { index, sweeps } = view().meta;
  const visible = () => [...entriesUnder(view(), "")].flatMap((own) => own?.key ?? []);
  expect(sweeps).toHaveLength(1);
  expect(visible()).toEqual(["tree/999"]);
  expect(entry("tree/999")?.createIndex).toBe(index);
  expect([indexOfAbsence(view(), "tree/998"), indexOfDeletions(view(), "tree/99")]).toEqual([index, index]);
  expect(write("cas", "tree/997", { index: 0 })).toBe(true);

  bench.advance(0);
  expect(bench.store.keys({ prefix: "kv/" })).toEqual(["kv/tree/997", "kv/tree/999"]);
  expect([indexOfAbsence(view(), "tree/998"), view().meta.index]).toEqual([index, index + 1]);
  write("delete-tree", "");
  expect(view().meta.bytes).toBe(empty);
});

test("the index of a deleted key ignores other deletions, and does not fall when the deletion is forgotten", async () => {
  const { bench, view, fill, write } = await newBench();
  for (const verb of ["set", "delete"] as const) write(verb, "old");
  const deletedAt = view().meta.index;
  for (const verb of ["set", "delete"] as const) write(verb, "other");
  expect([indexOfAbsence(view(), "old"), indexOfDeletions(view(), "ol"), indexOfAbsence(view(), "never")]).toEqual([
    deletedAt,
    deletedAt,
    1,
  ]);

  fill("many/", 4_200);
  write("delete-tree", "many/");
  bench.advance(0);
  expect(bench.store.get("index/kv/old")).toBeUndefined();
  expect(indexOfAbsence(view(), "old")).toBeGreaterThanOrEqual(deletedAt);
});

test("a large value is stored whole, and leaves no chunks behind", async () => {
  const { bench, view, write, entry } = await newBench({}, true);
  const value = Buffer.alloc(200_000, "abc");
  write("set", "large", { value });
  expect(value.equals(valueOf(view(), entry("large")!))).toBe(true);
  write("set", "large");
  expect(bench.store.keys({ prefix: "chunk/" })).toEqual([]);
});

test("a full quota refuses new data, but a holder keeps its lock and deleting makes room", async () => {
  const { session, write } = await newBench({ quotaBytes: 5_000 });
  const holder = session();
  write("lock", "lock", { session: holder });
  write("set", "large", { value: new Uint8Array(5_000) });
  expect(() => write("set", "more")).toThrow("has used its quota of 5000 bytes");
  expect(write("lock", "lock", { session: holder, flags: "2" })).toBe(true);
  write("delete", "large");
  expect(write("set", "more")).toBe(true);
});

test("a restored cluster continues above every index that a client can have seen", async () => {
  const { bench, view } = await newBench();
  const { index } = view().meta;
  bench.apply({ type: "adopt", cluster: "first" });
  expect(view().meta.index).toBe(index);
  bench.apply({ type: "adopt", cluster: "restored" });
  expect(view().meta.index).toBeGreaterThan(2 ** 32);
});
