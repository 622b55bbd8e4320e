/** Builds the manual's example that adds an index, beside the version that it replaces. */
import { readFileSync, writeFileSync } from "node:fs";
import { createTestBench } from "narses/testing";
import { defineTable } from "narses";
import { expect, test } from "vitest";
import { project } from "../../packages/rules/test/project.ts";
import { linkZod } from "../support/rules-project.ts";
import { examplesOf } from "./examples.ts";
import { root } from "./pages.ts";

const PAGE = "apps/docs/build/tables.md";
const WITHOUT_INDEX = `import { defineApplication, defineTable } from "narses";
import { z } from "zod";

const users = defineTable<{ city: string }>("user/");

export const app = defineApplication({
  operation: z.discriminatedUnion("type", [z.object({ type: z.literal("move"), id: z.string(), city: z.string() })]),
  handlers: { move: ({ id, city }, { store }) => users.put(store, id, { city }) },
});`;

test("the example that adds an index changes no result and no state until the switch", async () => {
  const { directory, path, load } = project({ "app.ts": WITHOUT_INDEX });
  linkZod(directory);
  const start = async () => {
    const bench = await createTestBench(await load(), { version: 1, guard: false });
    bench.apply({ type: "move", id: "a", city: "Rome" });
    let refusal: unknown;
    try {
      bench.apply({ type: "build" });
    } catch (error) {
      refusal = error;
    }
    return { bench, seen: { refusal, state: bench.store.range({}) } };
  };
  const before = await start();
  expect(before.seen.refusal).toHaveProperty("code", "OPERATION_INVALID");

  const example = examplesOf(PAGE, readFileSync(root + PAGE, "utf8")).find(({ code }) => code.includes("buildIndexes"));
  writeFileSync(path("app.ts"), example?.code ?? "");
  const { bench, seen } = await start();
  expect(seen).toEqual(before.seen);
  bench.upgrade();
  bench.advance(1_000);
  const users = defineTable<{ city: string }>("user/").withIndex("city", (user) => user.city);
  expect(users.find(bench.store, "city", { equals: "Rome", limit: 10 })).toMatchObject([{ id: "a" }]);
});
