/** The build and the test bench refuse tables whose prefixes overlap, and a replica does not. */
import { defineStateMachine, defineTable, type OrderedStore, type Table } from "@narses/core";
import { expect, test } from "vitest";
import { project } from "../../rules/test/project.ts";
import { createTestBench } from "../src/index.ts";

const OVERLAP = /the tables "claim\/" and "claim\/doc\/" overlap/;
const claims = defineTable<number>("claim/");
const documents = defineTable<number>("claim/doc/").withIndex("size", (size) => size);

/** An operation is the position of the table to write. */
const writing = (...tables: readonly Table<number>[]) =>
  defineStateMachine({
    version: 2,
    oldestVersion: 1,
    upgrade: (store) => void tables.map((table) => table.all(store as OrderedStore)),
    apply: (position: number, { store }) => tables[position]?.put(store, "a", 1),
  });

const source = (definitions: string, version = 1): string => `import { defineTable } from "narses";
const tables = () => [${definitions}];
export const app = { version: ${version}, apply: (_op, { store }) => tables().map((table) => (table.put(store, "a", 1), table.all(store).length)) };`;
const defined = (definitions: string, version = 1): string => `${source(definitions, version)}\ntables();`;
const BOTH = 'defineTable("claim/doc/"), defineTable("claim/")';

test.each([
  [0, 1],
  [1, 0],
])("a bench refuses the second of two overlapping tables: %i, %i", async (first, second) => {
  const bench = await createTestBench(writing(claims, documents));
  bench.apply(first);
  expect(() => bench.apply(second)).toThrow(OVERLAP);
});

test("a bench counts the tables of genesis", async () => {
  const app = defineStateMachine({
    genesis: (_data, store) => [claims, documents].forEach((table) => table.put(store, "a", 1)),
    apply: () => null,
  });
  await expect(createTestBench(app)).rejects.toThrow(OVERLAP);
});

test("a bench accepts a table that is defined twice, and those of other benches and other versions", async () => {
  const app = writing(claims, defineTable("claim/"), defineTable("claims/"), documents);
  const [one, other] = [await createTestBench(app), await createTestBench(app)];
  for (const position of [0, 1, 2]) one.apply(position);
  other.apply(3);
  one.upgrade();
  one.apply(3);
  expect(claims.all(one.store).map(({ id }) => id)).toEqual(["a", "doc/a"]);
});

test("the build refuses overlapping tables, unless the outer one says that it includes others", async () => {
  const shop = project({ "app.ts": defined(BOTH) });
  await expect(shop.build()).rejects.toMatchObject({ code: "APP_INVALID", message: expect.stringMatching(OVERLAP) });
  shop.write(defined('defineTable("claim/doc/", { includesOtherTables: true }), defineTable("claim/")'));
  await expect(shop.build()).rejects.toThrow(OVERLAP);
  shop.write(defined('defineTable("claim/doc/"), defineTable("claim/", { includesOtherTables: true })'));
  expect((await createTestBench(await shop.load())).apply(null)).toEqual([1, 2]);
});

test("the versions of one folder may have prefixes that overlap", async () => {
  const shop = project({ "app.ts": defined('defineTable("claim/"), defineTable("claim/")') });
  await shop.build();
  shop.write(defined('defineTable("claim/doc/")', 2));
  const bench = await createTestBench(await shop.load());
  expect(bench.apply(null)).toEqual([1, 1]);
  bench.upgrade();
  expect(bench.apply(null)).toEqual([1]);
});

test("only the bench finds tables that a handler defines, and the executor runs them all the same", async () => {
  const rules = await project({ "app.ts": source(BOTH) }).load();
  const bench = await createTestBench(rules);
  expect(() => bench.apply(null)).toThrow(OVERLAP);
  expect((await createTestBench(rules, { guard: false })).apply(null)).toEqual([1, 2]);
});

test("a file of an earlier release keeps its overlapping tables", async () => {
  const shop = project({ "app.ts": defined(BOTH) });
  expect((await createTestBench(await shop.loadOld())).apply(null)).toEqual([1, 2]);
  expect(await shop.build()).toMatchObject({ isNew: false });
});
