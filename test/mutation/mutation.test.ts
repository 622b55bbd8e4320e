/** The generator finds each kind of check, and the lists that steer it match the code. */
import ts from "typescript";
import { expect, test } from "vitest";
import { mutantsOf, readExcuses } from "./catalogue.ts";
import { mutantsIn } from "./generate.ts";
import { choose, optionsOf } from "./options.ts";
import { instrument, Probe, PROBE_GLOBAL } from "./probe.ts";
import { filesOf, TARGETS } from "./targets.ts";

const ALL = TARGETS.flatMap(mutantsOf);

test.each([
  ["function f() { if (a || !b) throw e; }", ["a -> false", "b -> true"]],
  ["function f() { if (a && b) return; go(); }", ["a && b -> false"]],
  ["function f() { if (a && b) return; throw e; }", ["a -> true", "b -> true"]],
  ["function f() { const bad = a || b; if (bad) reject(); }", ["a -> false", "b -> false"]],
  ["const f = (): string | undefined => a ? 'no' : undefined", ["a -> false"]],
  ["const f = () => a && b ? key : undefined", ["a -> true", "b -> true"]],
  ["const f = (): Problem => one() ?? two()", ["one() -> undefined", "two() -> undefined"]],
  ["const f = (): boolean => a && b", ["a -> true", "b -> true"]],
  ["function f() { checkIt(a); if (a) go(); checkpoints.add(a); }", ["checkIt(a) -> skipped"]],
  ["function f(): void { if (a) return onConflict(); if (b) go(); }", ["a -> false", "b -> true"]],
  ["const f = () => all.filter((one) => one.isValid)", ["one.isValid -> true"]],
  ["function restore() { r.a = { b, c: 0 }; }", ["r.a = { b, c: 0 } -> skipped", "b -> blank"]],
])("the generator mutates %s", (source, expected) => {
  expect(mutantsIn("a.ts", source, false).map(({ id }) => id.slice(id.indexOf(": ") + 2))).toEqual(expected);
});

test("instrumented code changes only under the active mutant, and reports the mutants that would change it", () => {
  const source = "function restore(a: number) { if (a < 0 || a > 9) return; return { a }; }";
  const mutants = mutantsIn("a.ts", source, false);
  const [low, high, blank] = mutants.map(({ id }) => id);
  const probe = new Probe();
  const program = `${ts.transpile(instrument(source, mutants))} return restore;`;
  const restore = new Function(PROBE_GLOBAL, program)(probe) as (a: number) => unknown;
  expect([restore(0), restore(10)]).toEqual([{ a: 0 }, undefined]);
  expect([...probe.reached]).toEqual([high]);
  probe.active = low;
  expect([restore(-1), restore(10)]).toEqual([{ a: -1 }, undefined]);
  probe.active = blank;
  expect(restore(5)).toEqual({ a: 0 });
});

test.each(TARGETS)("every path of the target $name names a file", ({ refusals = [], restarts = [], tests }) => {
  expect([...refusals, ...restarts, ...tests].filter((path) => filesOf([path], ".ts").length === 0)).toEqual([]);
});

test("every excuse names a mutant that exists, and gives its reason in a sentence", () => {
  const ids = new Set(ALL.map(({ id }) => id));
  expect([...readExcuses()].filter(([id, reason]) => !ids.has(id) || !reason.endsWith("."))).toEqual([]);
});

test("a bounded run stays within its paths, and a path without mutants is refused", () => {
  const chosen = choose(ALL, optionsOf(["packages/membership", "--max", "7"]));
  expect(chosen.map(({ file }) => file.split("/")[1])).toEqual(Array(7).fill("membership"));
  expect(() => choose(ALL, optionsOf(["packages/pfbt"]))).toThrow(/has no mutants/);
});
