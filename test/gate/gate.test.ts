import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { filterOf, longFiles } from "./checkout.ts";
import { KINDS } from "./kinds.ts";
import { planOf } from "./plan.ts";
import { select, SHARES, SHORT_CASES } from "./select.ts";
import { isExpected, wasChosen } from "./skips.ts";
import { Stages } from "./stages.ts";

const files = longFiles().toSorted();
const shares = Array.from({ length: SHARES }, (_, index) => index + 1);
const wholeFiles = (changed: string[], share: number) =>
  select(files, changed, share).flatMap(({ file, title }) => (title === undefined ? [file] : []));

test("every long test belongs to a kind, and every kind's short case exists", () => {
  expect(files.filter((file) => !KINDS.some((kind) => kind.files.test(file)))).toEqual([]);
  for (const short of SHORT_CASES) expect(files).toContain(filterOf(short).split(":")[0]);
});

test("the shares together run every file whole", () => {
  expect(new Set(shares.flatMap((share) => wholeFiles([], share)))).toEqual(new Set(files));
});

test("the parts of --all run every file once, and the static checks once", () => {
  const plans = ["1/3", "2/3", "3/3"].map((part) => planOf(["--all", "--part", part]));
  expect(plans.flatMap(({ cases }) => cases.map(({ file }) => file)).sort()).toEqual(files);
  expect(plans.map(({ hasBasics }) => hasBasics)).toEqual([true, false, false]);
  for (const plan of plans) expect(planOf(plan.repeat.split(" "))).toEqual(plan);
});

test.each([
  ["apps/consul/src/main.ts", /^apps\/consul\//],
  ["packages/coordination/src/machine/leases.ts", /^apps\/(?:consul|etcd|zookeeper)\//],
  ["test/e2e/join.long.test.ts", /^test\/e2e\/join/],
  ["test/e2e/cluster.ts", /^test\/e2e\//],
  ["test/support/services/cluster.ts", /^apps\/(?:consul|etcd|zookeeper)\/|^test\/e2e\/deploy/],
  ["apps/etcd/test/support/servers.ts", /^apps\/etcd\/|^test\/e2e\/deploy/],
  ["packages/admin/src/index.ts", /^packages\/(?:admin|cli)\//],
  ["apps/docs/runbooks/index.md", /runbooks/],
  ["apps/consul/README.md", /^$/],
])("a change of %s adds the files %s to every share", (path, added) => {
  const touched = files.filter((file) => added.test(file));
  for (const share of shares)
    expect(new Set(wholeFiles([path], share))).toEqual(new Set([...wholeFiles([], share), ...touched]));
});

test.each(["--share 0", "--share 17", "--part 1/2", "--all --part 3/2", "--all --share 1", "--since nowhere"])(
  "the gate refuses %s",
  (args) => expect(() => planOf(args.split(" "))).toThrow(RangeError),
);

test("a skip is not expected in the run that is meant to have the test", () => {
  const addon = { file: "packages/crypto/test/addon.test.ts", name: "the addon > verifies" };
  const large = { file: "a", name: "it holds (at full size)" };
  expect(["off", "required"].map((NARSES_ADDON) => isExpected(addon, { NARSES_ADDON }))).toEqual([true, false]);
  expect([undefined, "full"].map((NARSES_E2E) => isExpected(large, { NARSES_E2E }))).toEqual([true, false]);
  expect([large.name, "other"].map((title) => wasChosen(large, [{ file: "a", title }]))).toEqual([true, false]);
});

test("a stage fails if Vitest skips a test unexpectedly, misses a file or reports nothing", async () => {
  const at = (path: string) => fileURLToPath(new URL(path, import.meta.url));
  const directory = temporaryDirectory();
  symlinkSync(at("../../node_modules"), join(directory, "node_modules"));
  writeFileSync(join(directory, "a.test.js"), 'test("runs", () => {}); test.runIf(false)("vanishes", () => {});');
  const vitest = 'cd "$0" && node_modules/.bin/vitest run --globals --no-cache --reporter "$1" > output';
  const stages = new Stages();
  await stages.tests("skipping", ["sh", "-c", vitest, directory, at("./summary-reporter.ts")], {}, [
    { file: "a.test.js" },
    { file: "b.test.js" },
  ]);
  await stages.tests("silent", ["true"], {});
  expect(stages.summary()).toMatch(
    /vanishes: it was skipped.*\n.*b.test.js did not run\n.*"silent" reported no tests\n.*\n1 passed, 3 failed$/,
  );
});
