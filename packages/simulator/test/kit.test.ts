/** Tests the test kit, and the parts of the simulator that test a user's application. */
import { AppRejection, declareTypes, defineApplication, defineStateMachine, defineTable, toHex } from "@narses/core";
import { describe, expect, expectTypeOf, onTestFinished, test, vi } from "vitest";
import * as z from "zod";
import { assertSimulation, createTestBench, simulate, testKey } from "../src/index.ts";

const notes = defineTable<{ owner: string; text?: string | undefined; size?: bigint }>("note/");
const app = defineApplication({
  types: declareTypes<{ event: { expired: string; at: number }; refusal: "EXISTS" }>(),
  operation: z.discriminatedUnion("type", [
    z.object({ type: z.literal("write"), id: z.string(), text: z.string().optional() }),
    z.object({ type: z.literal("expire"), id: z.string() }),
    z.object({ type: z.literal("huge"), id: z.string() }),
  ]),
  question: z.object({ type: z.literal("page"), after: z.string(), reverse: z.boolean() }),
  handlers: {
    write({ id, text }, { store, publicKey, schedule, time, refusal }) {
      if (notes.get(store, id) !== undefined) throw refusal("EXISTS", "the note exists");
      notes.put(store, id, { owner: toHex(publicKey), text });
      schedule(id, time + 1_000, { type: "expire", id });
      return id.length;
    },
    expire({ id }, { store, emit, time }) {
      notes.delete(store, id);
      emit({ expired: id, at: time });
    },
    huge: ({ id }, { store }) => notes.put(store, id, { owner: "", size: 1n }),
  },
  questions: {
    page: ({ type: _type, ...page }, { store, caller }) =>
      notes.page(store, { ...page, limit: 2 }).map(({ id, value }) => [id, value.owner === toHex(caller().publicKey)]),
  },
});

describe("a test bench", () => {
  test("signs as a named key, types each result, and fires timers at their own time", async () => {
    const bench = await createTestBench(app, { time: 5_000 });
    expectTypeOf(bench.apply({ type: "write", id: "a" }, { as: "bob" })).toEqualTypeOf<number>();
    expectTypeOf(bench.apply({ type: "expire", id: "none" })).toEqualTypeOf<null>();
    expectTypeOf(bench.events).toEqualTypeOf<readonly { expired: string; at: number }[]>();
    expect(notes.get(bench.store, "a")).toStrictEqual({ owner: testKey("bob") });
    expect(() => bench.apply({ type: "write", id: "a" })).toThrow(expect.objectContaining({ code: "EXISTS" }));
    bench.advance(999);
    expect(bench.events).toHaveLength(1);
    bench.advance(60_000);
    expect([bench.events[1], bench.time, notes.all(bench.store)]).toEqual([{ expired: "a", at: 6_000 }, 65_999, []]);
  });

  test("pages within a prefix in both directions, and tells a query who asks", async () => {
    const bench = await createTestBench(app);
    for (const id of ["a", "b", "b2", "c"]) bench.apply({ type: "write", id }, { as: id });
    expect(bench.query({ type: "page", after: "b", reverse: false }, { as: "c" })).toEqual([
      ["b2", false],
      ["c", true],
    ]);
    expect(bench.query({ type: "page", after: "b", reverse: true }, { as: "c" })).toEqual([["a", false]]);
    const keysAfter = (after: string, reverse: boolean) =>
      bench.store.range({ prefix: "note/b", after, reverse }).length;
    expect([keysAfter("a", false), keysAfter("a", true), keysAfter("z", false), keysAfter("z", true)]).toEqual([
      2, 0, 0, 2,
    ]);
  });

  test("names a bigint, a thrown error and a clock", async () => {
    const typed = await createTestBench(app);
    expect(() => typed.apply({ type: "huge", id: "a" })).toThrow("value.size is a bigint; convert it");
    const acts: Record<string, (put: (value: unknown) => void) => unknown> = {
      bigint: (put) => put({ n: 1n }),
      result: () => ({ field: undefined }),
      clock: () => Date.now(),
    };
    const plain = await createTestBench(
      defineStateMachine<string>({ apply: (name, { store }) => acts[name]?.((value) => store.put("k", value)) }),
    );
    expect(() => plain.apply("bigint")).toThrow("value.n is a bigint");
    expect(() => plain.apply("result")).toThrow("value.field is undefined");
    expect(() => plain.apply("clock")).toThrow("Date.now");
  });
});

/** Version 1 counts euros, and version 2 counts cents. Only members may pay in. */
const till = (factor: number) =>
  defineStateMachine<number, number>({
    version: 2,
    oldestVersion: 1,
    genesis: (members, store) => store.put("members", members ?? []),
    upgrade: (store) => store.put("total", factor * Number(store.get("total") ?? 0)),
    apply(euros, { store, publicKey, version }) {
      if (!(store.get("members") as string[]).includes(toHex(publicKey))) throw new AppRejection("STRANGER", "no");
      store.put("euros", Number(store.get("euros") ?? 0) + euros);
      store.put("total", Number(store.get("total") ?? 0) + euros * (version === 1 ? 1 : 100));
      return version;
    },
  });

test("a bench starts on the oldest rules, and upgrades the state", async () => {
  const bench = await createTestBench(till(100), { genesis: (alice: string) => [alice] });
  expect(bench.apply(3)).toBe(1);
  bench.upgrade();
  expect([bench.apply(1), bench.store.get("total"), bench.version]).toEqual([2, 400, 2]);
  expect(() => bench.upgrade()).toThrow("version 2 is in force");
});

describe("a simulation", () => {
  const options = {
    seeds: 1,
    faults: "crash",
    changes: 0,
    operation: () => 1,
    genesis: (...keys: string[]) => keys,
    invariant: (store, { version }) =>
      (store.get("total") ?? 0) === Number(store.get("euros") ?? 0) * (version === 1 ? 1 : 100),
  } satisfies Parameters<typeof assertSimulation<number>>[1];

  test("says so if the application refused everything", async () => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    const { results } = await simulate(till(100), { ...options, seed: 1, genesis: null });
    expect(Object.keys(results)).toEqual(["STRANGER"]);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("NOTHING SUCCEEDED"));
    await expect(assertSimulation(till(100), { ...options, genesis: null })).rejects.toThrow(
      /NOTHING SUCCEEDED.*STRANGER/,
    );
  });

  test("gives the clients' keys to genesis, and its invariant catches a wrong upgrade", async () => {
    const { results } = await assertSimulation(till(100), { ...options, upgrade: true });
    expect(Object.keys(results)).toEqual(["ok"]);
    await expect(assertSimulation(till(10), { ...options, upgrade: true })).rejects.toThrow(
      /seed 1 failed \(safety\): the invariant is broken after the upgrade to version 2/,
    );
  });
});
