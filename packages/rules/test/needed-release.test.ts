/** Releases that share a cluster must agree on every rules file that both of them can load. */
import { readFileSync, writeFileSync } from "node:fs";
import { runInThisContext } from "node:vm";
import type { Application, OperationContext } from "@narses/core";
import { expect, test } from "vitest";
import { FROM_NARSES } from "../src/provided.ts";
import { context, project, returning } from "./project.ts";

const TABLE = `import { defineTable } from "narses";
const rows = defineTable<number>("row/").withIndex("size", (size) => size);`;

/** Runs a file with the modules that release 0.6 provides. */
function runInRelease06(file: string): void {
  const provide = (name: string): unknown => {
    if (name === "narses") return FROM_NARSES;
    throw new TypeError(`rules cannot load the module ${name}`);
  };
  const run = runInThisContext(`(function (module, require) { ${readFileSync(file, "utf8")}\n})`) as (
    module: object,
    require: typeof provide,
  ) => void;
  run({}, provide);
}

function applyToEmptyState(app: Application, operation: unknown): unknown {
  const store = { get: () => undefined, range: () => [] };
  return app.apply(operation, { ...context, store } as unknown as OperationContext);
}

test("an older release cannot load a sealed file, whose tables pin pages", async () => {
  const call = 'rows.page(context.store, { [op]: "a", limit: 1 })';
  const { build, load } = project({ "app.ts": `${TABLE}\nexport const app = { apply: (op, context) => ${call} };` });
  const { file } = await build();
  expect(() => runInRelease06(file)).toThrow("rules cannot load the module narses@0.8");
  expect(applyToEmptyState(await load(), "throughId")).toEqual([]);
});

test("a build keeps a file of release 0.7 that pins pages", async () => {
  const call = 'rows.page(context.store, { throughId: "a", limit: 1 })';
  const { build, loadOld, path } = project({
    "app.ts": `${TABLE}\nexport const app = { apply: (_op, context) => ${call} };`,
  });
  expect(applyToEmptyState(await loadOld(), null)).toEqual([]);
  expect(() => runInRelease06(path("rules/v1.cjs"))).toThrow("narses@0.7");
  expect(await build()).toMatchObject({ isNew: false });
});

test("a file that release 0.6 can load refuses an end that a client sends, as that release does", async () => {
  const apply =
    '(op, { store }) => op.page ? rows.page({ range: (range) => [{ key: "", value: range }] }, op.page) : rows.find(store, "size", op)';
  const { path, loadOld } = project({ "app.ts": `${TABLE}\nexport const app = { apply: ${apply} };` });
  const app = await loadOld();
  runInRelease06(path("rules/v1.cjs"));
  expect(() => applyToEmptyState(app, { throughCursor: "n!a", limit: 1 })).toThrow(
    'find has no option "throughCursor"',
  );
  // The option reaches the store, which refuses every field that it does not know.
  expect(applyToEmptyState(app, { page: { throughId: "a", limit: 1 } })).toEqual([
    { id: "", value: { prefix: "row/", throughId: "a", limit: 1 } },
  ]);
});

test("a file of release 0.6 stays as it is if its source has the name of an option for another purpose", async () => {
  const { build, loadOld, path } = project({ "app.ts": returning("[rows, op.throughId]", TABLE) });
  await loadOld();
  const file = path("rules/v1.cjs");
  const old = readFileSync(file, "utf8").replace(' require("narses@0.7");', "").replace("narses@0.7", "narses");
  writeFileSync(file, old);
  runInRelease06(file);
  expect(await build()).toMatchObject({ isNew: false });
});
