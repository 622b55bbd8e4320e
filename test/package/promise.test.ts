/**
 * A program that was written against a release keeps working, so today's code must cover the record of each release.
 * `surface.json` also holds today's public names and flags, so that nothing becomes public by accident.
 * After adding one on purpose, run this test with `SURFACE_REWRITE=1`.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { beforeAll, describe, expect, test } from "vitest";
import { brokenDeclarations, missingNames, type Lists } from "./breaks.ts";
import { commandFlags } from "./command-flags.ts";
import { Declarations, type Shape } from "./declarations.ts";
import { RELEASED_IN_0_3, RESULTS } from "./exceptions.ts";
import { exportedNames } from "./exported-names.ts";
import { helpInProcess } from "./help-in-process.ts";
import { routes } from "./routes.ts";

type Names = Record<"exports" | "flags" | "routes", Lists>;

const root = fileURLToPath(new URL("../../", import.meta.url));
const read = (name: string): unknown => JSON.parse(readFileSync(new URL(name, import.meta.url), "utf8"));

let today: Names;
let declarations: Declarations;
beforeAll(async () => {
  today = { exports: exportedNames(root), flags: await commandFlags(root, helpInProcess), routes: routes() };
  declarations = new Declarations(root);
}, 600_000);

describe.each(readdirSync(new URL("releases", import.meta.url)))("the record %s", (file) => {
  const released = read(`releases/${file}`) as Names & { declarations: Record<string, Shape> };

  test.each(["exports", "flags", "routes"] as const)("all of its %s still exist", (section) => {
    expect(released[section]).not.toEqual({});
    expect(missingNames(released[section], today[section])).toEqual([]);
  });

  test("no declaration has lost a part, or demands more from a program", () => {
    const accepted = ["0.1.json", "0.2.json"].includes(file) ? RELEASED_IN_0_3 : [];
    const breaks = brokenDeclarations(released.declarations, declarations, RESULTS);
    expect(Object.keys(released.declarations).length).toBeGreaterThan(300);
    expect(breaks.filter((text) => !accepted.some((pattern) => pattern.test(text)))).toEqual([]);
  });
});

test.each<[string, Shape, string[]]>([
  ["narses type AppStore", { get: 0, put: 0 }, [".delete is now required"]],
  ["narses type AppStore", { get: 0, put: 0, "delete?": 0 }, [".delete is now required"]],
  ["narses type AppReader", { get: 0, "has?": 0 }, [".has is gone"]],
  ["narses type KeyRange", { "prefix?": 0 }, []],
  ["narses type Nothing", { get: 0 }, [" is gone"]],
  ["narses value withExpiry", { "(0)": 0 }, [".(1) is now required"]],
  ["narses value withExpiry", { "(0)": { config: 0 }, "(1)": 0 }, [".(0).signatures is now required"]],
  ["narses value withExpiry", { "(0)": 0, "(1)": 0, "()": { config: 0 } }, []],
])("if %s had been released as %j, the comparison would find %j", (key, shape, found) => {
  expect(brokenDeclarations({ [key]: shape }, declarations)).toEqual(found.map((text) => key + text));
});

test("the comparison finds a missing name and a missing entry", () => {
  const released = { narses: ["connect", "nothing"], "narses/nowhere": [] };
  expect(missingNames(released, today.exports)).toEqual(["narses: nothing is gone", "narses/nowhere is gone"]);
});

test("the public exports, commands and flags are those on record", () => {
  const entries = Object.entries(today.exports).filter(([entry]) => entry.startsWith("@narses/narses"));
  const surface = { ...Object.fromEntries(entries), ...today.flags };
  if (process.env["SURFACE_REWRITE"] === "1") {
    writeFileSync(new URL("surface.json", import.meta.url), `${JSON.stringify(surface, null, 1)}\n`);
  }
  expect(surface).toEqual(read("surface.json"));
});
