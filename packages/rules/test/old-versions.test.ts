/** A folder with many versions costs no more than one with few, and its old files still run when they are needed. */
import { createHash } from "node:crypto";
import fs, { rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { basename, join } from "node:path";
import { checkRulesFile, conforming, rulesFolderOf, type Application } from "@narses/core";
import { expect, onTestFinished, test, vi } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { loadRules } from "../src/load.ts";
import { context } from "./project.ts";

/** Each version accepts only its own number as an operation. A file has a little less than 1 MiB. */
const textOf = (version: number): string => `// ${"x".repeat(1_000_000)}
  const validate = (value) => (value === ${version} ? { value } : { issues: [{ message: "another number" }] });
  const operation = { "~standard": { version: 1, vendor: "test", validate } };
  module.exports = { app: { version: ${version}, operation, apply: () => ${version} } };`;
const approvalOf = (appVersion: number) => ({
  appVersion,
  appHash: createHash("sha256").update(textOf(appVersion)).digest("hex"),
});
const run = (rules: Application, version: number): unknown => rules.apply(0, { ...context, version } as typeof context);

async function folderOf(versions: number) {
  const directory = temporaryDirectory();
  const path = (version: number): string => join(directory, `v${version}.cjs`);
  for (let version = 1; version <= versions; version++) writeFileSync(path(version), textOf(version));
  const spy = vi.spyOn(fs, "readFileSync");
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  const read = (): readonly string[] => spy.mock.calls.map(([file]) => basename(String(file)));
  return { directory, path, read, rules: await loadRules(directory) };
}

test.each([12, 60])("a start and a request read eight of %i versions", async (versions) => {
  const { rules, read } = await folderOf(versions);
  checkRulesFile(rules, approvalOf(versions));
  expect(run(rules, versions)).toBe(versions);
  expect(conforming("operation", rules.operation, versions)).toBe(versions);
  expect(read()).toEqual(Array.from({ length: 8 }, (_, back) => `v${versions - back}.cjs`));
});

test("an old version still runs, and a client still accepts its operations", async () => {
  const { rules } = await folderOf(12);
  checkRulesFile(rules, approvalOf(1));
  expect([run(rules, 1), conforming("operation", rules.operation, 2)]).toEqual([1, 2]);
  expect(() => conforming("operation", rules.operation, 13)).toThrow("another number");
});

test("an old file that is damaged or missing is named when it is needed, and works once it is back", async () => {
  const { rules, path } = await folderOf(12);
  writeFileSync(path(1), textOf(1).slice(0, -9));
  expect(() => checkRulesFile(rules, approvalOf(1))).toThrow(`the parties approved ${approvalOf(1).appHash}`);
  rmSync(path(2));
  expect(() => run(rules, 2)).toThrow("v2.cjs is missing or unreadable");
  expect(() => checkRulesFile(rules, approvalOf(2))).toThrow("v2.cjs is missing or unreadable");
  for (const version of [1, 2]) {
    writeFileSync(path(version), textOf(version));
    checkRulesFile(rules, approvalOf(version));
    expect(run(rules, version)).toBe(version);
  }
});

test("an old file that changes after its hash was compared does not run", async () => {
  const { rules, path } = await folderOf(12);
  const approval = approvalOf(1);
  expect(rulesFolderOf(rules)?.named(1)?.hash).toBe(approval.appHash);
  writeFileSync(path(1), textOf(1).replace("apply: () => 1", "apply: () => 9"));
  expect(() => checkRulesFile(rules, approval)).toThrow(`${path(1)} had the hash ${approval.appHash}, and now has`);
});

test("the newest versions work after the program has removed its folder", async () => {
  const { rules, directory } = await folderOf(12);
  rmSync(directory, { recursive: true });
  checkRulesFile(rules, approvalOf(5));
  expect([run(rules, 5), run(rules, 12)]).toEqual([5, 12]);
});
