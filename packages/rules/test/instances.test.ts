/** What one instance of a rules file shares with other instances and other files, and what the guard finds there. */
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { checkRulesFile, type Application } from "@narses/core";
import { guardDeterminism, noteReloader } from "@narses/execution";
import { expect, onTestFinished, test, vi } from "vitest";
import { reloaderOf } from "../src/build/reload.ts";
import { loadRules } from "../src/load.ts";
import { context, project, returning } from "./project.ts";

const REMEMBERING = returning("DEFAULTS.limit = op || DEFAULTS.limit", "const DEFAULTS = { limit: 100 };");
const FRESH = "a freshly loaded instance, which ran second, disagrees";

function warnings() {
  const spy = vi.spyOn(process, "emitWarning").mockReturnValue();
  onTestFinished(() => spy.mockRestore());
  return () => spy.mock.calls.map(([text]) => text);
}

test.each([0, 500])("the guard finds a default that a handler changes after %i calls", async (calls) => {
  const guarded = guardDeterminism(await project({ "app.ts": REMEMBERING }).load());
  for (let i = 0; i < calls; i++) guarded.apply(0, context);
  guarded.apply(5, context);
  expect(() => Array.from({ length: calls === 0 ? 1 : 31 }, () => guarded.apply(0, context))).toThrow(
    `it returned 5 the first time, and returned 100 the second; ${FRESH}`,
  );
});

test("the guard finds a value that is drawn at load time, and accepts a cache that changes no result", async () => {
  const drawn = returning("id", 'import { randomUUID } from "node:crypto"; const id = randomUUID();');
  const guarded = guardDeterminism(await project({ "app.ts": drawn }).loadOld());
  expect(() => guarded.apply(0, context)).toThrow(FRESH);
  const cached = guardDeterminism(
    await project({ "app.ts": returning("seen[op] ??= op * 2", "const seen = {};") }).load(),
  );
  expect([1, 2, 1].map((op) => cached.apply(op, context))).toEqual([2, 4, 2]);
});

test("a module without a rules file gets one warning of its memory", async () => {
  const warned = warnings();
  const path = project({ "app.mjs": REMEMBERING.replace(": any", "") }).path("app.mjs");
  const { app } = (await import(path)) as { app: Application };
  noteReloader(app, await reloaderOf(path));
  expect([5, null, null].map((op) => guardDeterminism(app).apply(op, context))).toEqual([5, 5, 5]);
  expect(warned()).toEqual([expect.stringContaining(FRESH)]);
});

test("a finding in a dependency names the author's line", async () => {
  const { load } = project({
    "app.ts": returning("[now()]", 'import { now } from "clock";\n\n'),
    "node_modules/clock/package.json": '{"name": "clock", "version": "1.0.0"}',
    "node_modules/clock/index.js": "exports.now = () => Date.now();",
  });
  const guarded = guardDeterminism(await load());
  expect(() => guarded.apply(0, context)).toThrow(/it used Date\.now, .*app\.ts:4\)/);
});

test.each([
  "BigInt.prototype.toJSON = () => 1;",
  'Object.defineProperty(BigInt.prototype, "toJSON", { value: () => 1 });',
  "Object.defineProperties(Object.prototype, { toJSON: { value: () => 1 } });",
])("%s acts only in its own version", async (polyfill) => {
  const { build, load, path } = project({});
  for (const version of [1, 2, 3]) {
    writeFileSync(path("app.ts"), returning("typeof 1n.toJSON", version === 2 ? polyfill : "", version));
    await build();
  }
  const rules = await load();
  for (const app of [rules, guardDeterminism(rules)])
    expect([1, 2, 1, 2, 3].map((version) => app.apply(0, { ...context, version } as typeof context)).join()).toBe(
      "undefined,function,undefined,function,undefined",
    );
});

test("a file that arrives later runs only with the approved hash, and then stays as it is", async () => {
  const warned = warnings();
  const { build, load, path } = project({ "app.ts": returning("1") });
  const rules = await load();
  writeFileSync(path("app.ts"), returning("2", "", 2));
  const { file, hash } = await build();
  const [approval, right] = [{ appVersion: 2, appHash: hash }, readFileSync(file)];
  mkdirSync(path("rules/v3.cjs"));
  writeFileSync(file, 'process.emitWarning("it ran");');
  expect(() => checkRulesFile(rules, approval)).toThrow(`the parties approved ${hash}`);
  writeFileSync(file, right);
  checkRulesFile(rules, approval);
  rmSync(file);
  expect(() => checkRulesFile(rules, { ...approval, appVersion: 3 })).toThrow("v3.cjs is missing or unreadable");
  checkRulesFile(rules, approval);
  expect([rules.apply(0, { ...context, version: 2 } as typeof context), warned()]).toEqual([2, []]);
});

test("the files of release 0.5 still build, see an earlier polyfill, and get only a warning of their memory", async () => {
  const warned = warnings();
  const stored = join(import.meta.dirname, "release-0.5");
  const { build, path } = project({ "app.ts": readFileSync(join(stored, "app.ts.txt"), "utf8") });
  for (const name of ["v1.cjs", "v2.cjs"]) cpSync(join(stored, `${name}.txt`), path(`rules/${name}`));
  expect(await build()).toMatchObject({ version: 2, isNew: false });
  const guarded = guardDeterminism(await loadRules(path("rules")));
  const results = [5, null].map((op) => guarded.apply(op, { ...context, version: 2 } as typeof context));
  expect([results, warned()]).toEqual([['"25"', '"25"'], [expect.stringContaining(FRESH)]]);
});
