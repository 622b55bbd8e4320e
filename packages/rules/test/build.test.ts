/** What `narses build` puts into a rules file, and what it refuses. */
import { cpSync, existsSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { conforming, rulesAt } from "@narses/core";
import { guardDeterminism } from "@narses/execution";
import { expect, test } from "vitest";
import { linkZod, shop, writeFiles, ZOD } from "../../../test/support/rules-project.ts";
import { buildRules } from "../src/build/build.ts";
import { loadRules } from "../src/load.ts";
import { context, project, returning } from "./project.ts";

test("the file is the same in another folder, with other compiler settings, line ends, comments and test helpers", async () => {
  const source = `import { LIMIT } from "@/limit";
class Account { id: string; balance = LIMIT; constructor(id: string) { this.id = id; } }
export const account = new Account(\`a
b\`);${shop(1)}`;
  const files = (target: string) => ({
    "tsconfig.json": JSON.stringify({ compilerOptions: { target, paths: { "@/*": ["./lib/*"] } } }),
    "lib/limit.ts": "export const LIMIT: number = 5;",
  });
  const plain = project({ "app.ts": source, ...files("es2022") });
  linkZod(plain.directory);
  const edited = `${source.replace("handlers: {", "handlers: {\n// A remark.")}\nexport const operation = () => 1;`;
  const other = project({ "app.ts": edited.replaceAll("\n", "\r\n"), ...files("es2020") }, "my projects/café");
  cpSync(ZOD, other.path("node_modules/zod"), { recursive: true, filter: (path) => !/\.(c?ts|cjs)$/.test(path) });
  const [first, second] = [await plain.build(), await other.build()];
  expect(second.hash).toBe(first.hash);
  expect(first.packages).toEqual([expect.stringMatching(/^zod@4/)]);
  expect(readFileSync(`${second.file}.map`, "utf8")).not.toContain("my projects");
});

test("a package that is installed twice gives the same file as one that is installed once", async () => {
  const manifest = (name: string) => JSON.stringify({ name, version: "1.0.0" });
  const shared = (folder: string) => ({
    [`${folder}/package.json`]: manifest("shared"),
    [`${folder}/index.js`]: "exports.n = 1;",
  });
  const files = {
    "app.ts": returning("[n, outer.n]", 'import { n } from "shared"; import outer from "outer";'),
    "node_modules/outer/package.json": manifest("outer"),
    "node_modules/outer/index.js": 'exports.__esModule = true; exports.n = require("shared").n + 1;',
    ...shared("node_modules/shared"),
  };
  const [flat, nested] = [project(files), project({ ...files, ...shared("node_modules/outer/node_modules/shared") })];
  expect((await nested.build()).hash).toBe((await flat.build()).hash);
  const app = await flat.load();
  expect(app.apply({}, context)).toEqual([1, 2]);
  writeFiles(nested.directory, { "node_modules/shared/index.js": "exports.n = 7;" });
  await expect(nested.build()).rejects.toThrow("differ, but both are shared@1.0.0/index.js");
});

test.each([
  ['import { readFileSync as used } from "node:fs";', "app.ts:1: rules cannot import node:fs"],
  ['\nimport { connect as used } from "net";', "app.ts:2: rules cannot import node:net"],
  [
    'import used from "fast";',
    "fast@1.0.0/index.js:1: rules cannot import ./addon.node, because it is a native module",
  ],
  ['import { connect as used } from "narses";', "rules cannot import connect from narses"],
  ['import { testKey as used } from "narses/testing";', "rules cannot import narses/testing"],
  ['import { blockHash as used } from "narses/protocol";', "rules cannot import blockHash from narses"],
  ['import used from "absent";', 'app.ts:1: Could not resolve "absent"'],
  ["const used = ;", 'app.ts:1: Unexpected ";"'],
  ["\nconst used = new Intl.Collator().compare;", "app.ts:2 uses Intl.Collator while it loads"],
  ["const used = Date.now();", "app.ts:1 uses Date.now while it loads"],
  ["const used = process.env.LIMIT;", "app.ts:1 uses process.env while it loads"],
  ['const used = JSON.parse("{");', "cannot be loaded"],
])("a build refuses %j, and writes nothing", async (before, message) => {
  const { build, path } = project({
    "app.ts": returning("used", before),
    "node_modules/fast/package.json": '{"name": "fast", "version": "1.0.0"}',
    "node_modules/fast/index.js": 'module.exports = require("./addon.node");',
    "node_modules/fast/addon.node": "",
  });
  await expect(build()).rejects.toThrow(message);
  expect(existsSync(path("rules"))).toBe(false);
});

test("a dependency that reads the clock while it loads gives a warning", async () => {
  const { build } = project({
    "app.ts": returning("2 ** 64 + 10 ** 3", 'import "busy";'),
    "node_modules/busy/package.json": '{"name": "busy", "version": "2.0.0"}',
    "node_modules/busy/index.js": "exports.since = Date.now();",
  });
  expect((await build()).warnings).toEqual([expect.stringContaining("busy@2.0.0/index.js:1 uses Date.now")]);
});

test("another file of the same version is written only on request", async () => {
  const { build, directory } = project({ "app.ts": returning("1") });
  const first = await build();
  expect(await build()).toEqual({ ...first, isNew: false });
  writeFiles(directory, { "app.ts": returning("2") });
  await expect(build()).rejects.toThrow(/set `version: 2`.*--replace/);
  expect((await build({ replace: true })).hash).not.toBe(first.hash);
});

test("a union accepts a long list, although its first branch finds more issues than the stack holds", async () => {
  const schema = `import * as z from "zod";
const strict = z.array(z.array(z.object({ a: z.int(), b: z.int(), c: z.int() })));
export const app = { apply: () => 1, operation: z.union([strict, z.array(z.unknown())]) };`;
  const { load, directory } = project({ "app.ts": schema });
  linkZod(directory);
  const list = [Array.from({ length: 60_000 }, () => ({}))];
  expect(conforming("operation", rulesAt(await load(), 1).operation, list)).toHaveLength(1);
});

test.each([
  ["globalThis.Math.pow(op, -4)", 10, "Math.pow"],
  ["Math.random()", 10, "Math.random"],
  ["new URL(op).href", "https://a.example/x^y", "globalThis.URL"],
  ['new TextDecoder("latin1").encoding', null, "globalThis.TextDecoder"],
  ["String.fromCharCode(...op)", Array(5_000).fill(65), "String.fromCharCode"],
  ["{ try { return JSON.parse(op); } catch (error: any) { return error.message; } }", "{", "the message of JSON.parse"],
])("the guard refuses %s in a rules file of release 0.7", async (expression, operation, api) => {
  const guarded = guardDeterminism(await project({ "app.ts": returning(expression) }).loadOld());
  expect(() => guarded.apply(operation, context)).toThrow(`it used ${api}`);
});

test("the guard accepts exact powers, and invalid JSON whose error is not read", async () => {
  const body = '{ try { JSON.parse("{"); } catch {} return [op ** 3, 2 ** -op, String(10n ** 20n)]; }';
  const guarded = guardDeterminism(await project({ "app.ts": returning(body) }).load());
  expect(guarded.apply(10, context)).toEqual([1_000, 1 / 1_024, "100000000000000000000"]);
});

test("a client's schema accepts what any version accepts, and a misnamed or missing file is named", async () => {
  const { build, load, path, directory } = project({ "app.ts": shop(1) });
  linkZod(directory);
  await expect(loadRules(path("rules"))).rejects.toThrow("contains no rules files");
  await build();
  writeFiles(directory, { "app.ts": shop(2) });
  const { operation, version, oldestVersion } = await load();
  expect([oldestVersion, version]).toEqual([1, 2]);
  for (const type of ["expire", "reset"]) expect(conforming("operation", operation, { type })).toEqual({ type });
  expect(() => conforming("operation", operation, { type: "add" })).toThrow("amount");
  rmSync(path("rules/v1.cjs"));
  renameSync(path("rules/v2.cjs"), path("rules/v3.cjs"));
  const misnamed = await loadRules(path("rules"));
  expect(() => rulesAt(misnamed, 3)).toThrow("holds version 2 of the rules; give it the name v2.cjs");
});

test("the tutorial's auction, which hashes with narses/protocol, can be built", async () => {
  const source = join(import.meta.dirname, "../../../apps/docs/examples/auction/app.ts");
  expect(await buildRules(source, project({}).path("rules"))).toMatchObject({ version: 1, isNew: true });
});
