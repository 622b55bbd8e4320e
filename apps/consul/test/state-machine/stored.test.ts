/** Opens the formats of the service's state. Never write a sample again: a new format gets a new one. */
import { AnswerBuilder } from "@narses/coordination/gateway";
import { expect, test } from "vitest";
import { benchWith } from "../../../../test/support/services/stored-state.ts";
import { InstanceCache } from "../../src/service/instances.ts";
import { createConsulApp } from "../../src/state-machine/app.ts";
import { checkOf } from "../../src/state-machine/catalog-records.ts";
import { indexOfAbsence, valueOf } from "../../src/state-machine/entries.ts";
import { findQuery } from "../../src/state-machine/queries.ts";
import { helpersOf } from "./bench.ts";

test("a state of format 1 keeps its keys, lock, catalog, query and unfinished deletion", async () => {
  const { bench, view, entry } = helpersOf(
    await benchWith(createConsulApp(), new URL("state-1.json.gz", import.meta.url)),
  );
  expect(entry("é".repeat(150))).toMatchObject({ flags: "18446744073709551615" });
  expect(Buffer.alloc(70_000, 7).equals(valueOf(view(), entry("large")!))).toBe(true);
  expect(entry("lock")).toMatchObject({ lockIndex: 1, holder: { session: "00000000-0000-0000-0000-000000000001" } });
  expect([entry("tree/99"), indexOfAbsence(view(), "tree/99")]).toEqual([undefined, view().meta.index]);
  expect(findQuery(bench.store, "near")?.spec.datacenters).toEqual(["dc2"]);
  const [web] = await new AnswerBuilder().run(new InstanceCache().of(view(), "web"));
  expect(web?.checks.map(({ spec }) => spec.id)).toEqual(["serfHealth", "alive"]);

  for (const type of ["lease-tick", "sweep"] as const) bench.apply({ type });
  bench.advance(11_000);
  expect(checkOf(bench.store, "n1", "serfHealth")?.spec.status).toBe("critical");
  expect(entry("lock")?.holder).toBeNull();
  expect(bench.store.keys({ prefix: "kv/tree/" })).toEqual([]);
});

test("a state of version 3 keeps its marks and jobs", async () => {
  const { bench, entry, write } = helpersOf(
    await benchWith(createConsulApp(), new URL("state-3.json.gz", import.meta.url)),
  );
  const keys = ["tree/4", "deleted/4", "released/1"];
  expect(keys.map((key) => bench.store.get(`kv/${key}`))).not.toContain(undefined);
  const before = keys.map(entry);
  expect(before).toMatchObject([undefined, undefined, { holder: null }]);
  write("delete", "any");
  bench.advance(2_000);
  expect(keys.map((key) => bench.store.get(`kv/${key}`))).toEqual(before);
});
