/** The guard finds the built-ins that a later Node adds, although it has never heard of them. */
import util from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { context, project, returning } from "../../rules/test/project.ts";
import { guardDeterminism } from "../src/index.ts";
import { createTestBench } from "../src/testing.ts";

function warnings(): () => readonly unknown[] {
  const spy = vi.spyOn(process, "emitWarning").mockReturnValue();
  onTestFinished(() => spy.mockRestore());
  return () => spy.mock.calls.map(([text]) => text);
}

/** Adds a built-in until the test ends. */
function invent(owner: object, key = "invented"): PropertyDescriptor {
  const descriptor = { value: () => 7, writable: true, enumerable: false, configurable: true };
  Object.defineProperty(owner, key, descriptor);
  onTestFinished(() => void Reflect.deleteProperty(owner, key));
  return descriptor;
}

/** A file of release 0.7 sees the real globals. */
const rulesOf = (expression: string, before = "") => project({ "app.ts": returning(expression, before) }).loadOld();
const ITERATOR = Object.getPrototypeOf(Object.getPrototypeOf([].values())) as object;

test.each<[string, string, object]>([
  ["globalThis.invented", "invented()", globalThis],
  ["globalThis.invented", 'typeof invented === "function"', globalThis],
  ["globalThis.invented", "{ try { return invented(); } catch { return 0; } }", globalThis],
  ["Math.invented", "Math.invented()", Math],
  ["Date.invented", "Date.invented()", Date],
  ["date.invented", "new Date(0).invented()", Date.prototype],
  ["string.invented", '"text".invented()', String.prototype],
  ["typedArray.invented", "new Int8Array(1).invented()", Object.getPrototypeOf(Int8Array.prototype) as object],
  ["iterator.invented", "new Set().values().invented()", ITERATOR],
  ["process.invented", "process.invented()", process],
  ["util.invented", "util.invented()", util],
])("a bench refuses %s in `%s`, and puts it back", async (api, expression, owner) => {
  const descriptor = invent(owner);
  const rules = await rulesOf(expression, 'import util from "node:util";');
  const bench = await createTestBench(rules);
  expect(() => bench.apply(0)).toThrow(
    expect.objectContaining({ hazards: [expect.objectContaining({ api, at: expect.stringMatching(/app\.ts:2$/) })] }),
  );
  expect(Object.getOwnPropertyDescriptor(owner, "invented")).toEqual(descriptor);
});

test("the plain guard warns once", async () => {
  invent(globalThis);
  const warned = warnings();
  const app = guardDeterminism(await rulesOf("invented()"));
  expect([0, 1].map((op) => app.apply(op, context as never))).toEqual([7, 7]);
  expect(warned()).toEqual([expect.stringContaining("used globalThis.invented")]);
});

test("a bench refuses Temporal, which reads the clock", async () => {
  if (!("Temporal" in globalThis)) invent(globalThis, "Temporal");
  const bench = await createTestBench(await rulesOf("typeof Temporal"));
  expect(() => bench.apply(0)).toThrow("globalThis.Temporal");
});

test("a package's own global is no built-in, even if another copy of the package has set it", async () => {
  invent(globalThis, "__settings");
  const warned = warnings();
  const rules = await rulesOf("globalThis.__settings()", "globalThis.__settings ??= () => 8;");
  expect([(await createTestBench(rules)).apply(0), warned()]).toEqual([7, []]);
});

test("an application without a rules file gets only a warning, because it may have set the global itself", async () => {
  invent(globalThis);
  const warned = warnings();
  const app = { apply: () => (Reflect.get(globalThis, "invented") as () => number)() };
  expect((await createTestBench(app)).apply(0)).toBe(7);
  expect(warned()).toContainEqual(expect.stringContaining("used globalThis.invented"));
});

test("a polyfill of the rules counts as their own code, unless it yields to the built-in", async () => {
  invent(globalThis);
  const own = await createTestBench(await rulesOf("invented()", "globalThis.invented = () => 8;"));
  expect(own.apply(0)).toBe(8);
  const yielding = await rulesOf("invented()", "globalThis.invented ??= () => 8;");
  const bench = await createTestBench(yielding);
  expect(() => bench.apply(0)).toThrow("globalThis.invented");
});

test("the known built-ins, the helpers of Narses and an own field with a new built-in's name pass", async () => {
  invent(Array.prototype);
  const warned = warnings();
  const imports = `import { createHash } from "node:crypto"; import util from "node:util";
    import { fromHex, hasher, toHex } from "narses/protocol";`;
  const body = `[
    toHex(hasher.sha256(fromHex("00"))) === createHash("sha256").update(Buffer.of(0)).digest("hex"),
    Object.assign([], { invented: 1 }).invented, structuredClone([2, 1]).toSorted().at(0),
    new TextDecoder().decode(new TextEncoder().encode("a")), new Date(0).toISOString(), util.format("%o", 1n),
  ]`;
  const bench = await createTestBench(await rulesOf(body, imports));
  expect([bench.apply(0), warned()]).toEqual([[true, 1, 1, "a", "1970-01-01T00:00:00.000Z", "1n"], []]);
});

test("a sealed file finds no new global or method of a date, and the bench refuses a new method of a string", async () => {
  for (const owner of [globalThis, String.prototype]) invent(owner);
  const body = 'op ? "".invented() : [typeof invented, "invented" in globalThis, typeof new Date(0).toTemporalInstant]';
  const bench = await createTestBench(await project({ "app.ts": returning(body) }).load());
  expect(bench.apply(false)).toEqual(["undefined", false, "undefined"]);
  expect(() => bench.apply(true)).toThrow("string.invented");
});
