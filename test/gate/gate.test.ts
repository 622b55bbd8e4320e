import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { optionsOf } from "./options.ts";
import { isExpected } from "./skips.ts";
import { Stages } from "./stages.ts";

test.each([
  "--seed 1",
  "--all --seed 1",
  "--search --seed 0",
  "--all --since HEAD",
  "--all --search",
  "--since nowhere",
  "--shard 1/2",
  "--all --shard 0/2",
  "--all --shard 3/2",
  "--all --shard 2",
])("the gate refuses %s", (args) => expect(() => optionsOf(args.split(" "))).toThrow(RangeError));

test("a skip is not expected in the run that is meant to have the test", () => {
  const addon = { file: "packages/crypto/test/addon.test.ts", name: "the addon > verifies" };
  const large = { file: "a", name: "it holds (at full size)" };
  expect(["off", "required"].map((NARSES_ADDON) => isExpected(addon, { NARSES_ADDON }))).toEqual([true, false]);
  expect([undefined, "full"].map((NARSES_E2E) => isExpected(large, { NARSES_E2E }))).toEqual([true, false]);
});

test("a stage fails if Vitest skips a test unexpectedly, misses a file or reports nothing", async () => {
  const at = (path: string) => fileURLToPath(new URL(path, import.meta.url));
  const directory = temporaryDirectory();
  symlinkSync(at("../../node_modules"), join(directory, "node_modules"));
  writeFileSync(join(directory, "a.test.js"), 'test("runs", () => {}); test.runIf(false)("vanishes", () => {});');
  const vitest = 'cd "$0" && node_modules/.bin/vitest run --globals --no-cache --reporter "$1"';
  const stages = new Stages(() => undefined);
  const command = ["sh", "-c", vitest, directory, at("./summary-reporter.ts")] as const;
  await stages.run({ name: "skipping", command, tests: ["a.test.js", "b.test.js"] });
  await stages.run({ name: "silent", command: ["true"], tests: [] });
  expect(stages.summary()).toMatch(
    /vanishes: it was skipped.*\n.*b.test.js did not run\n.*"silent" reported no tests\n.*\n1 passed, 3 failed$/,
  );
});

test("a command counts as one test, and its output is printed", async () => {
  const printed: string[] = [];
  const stages = new Stages((text) => printed.push(text));
  for (const command of [["true"], ["sh", "-c", "echo the reason >&2; exit 3"], ["no-such-program"]] as const)
    await stages.run({ name: command[0], command });
  expect(stages.failures).toEqual([expect.stringContaining('"sh" ended with 3'), expect.stringContaining("ENOENT")]);
  expect(printed.join("\n")).toContain("the reason");
  expect(stages.summary()).toMatch(/\n1 passed, 2 failed$/);
});
