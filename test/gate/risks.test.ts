/** Tests the real table of risks against this checkout. */
import { expect, test } from "vitest";
import { readTree, treeOf } from "./checkout.ts";
import { checksOf } from "./checks.ts";
import { gapsOf } from "./coverage.ts";
import { concerns } from "./inputs.ts";
import { RISKS } from "./risks.ts";

const tree = readTree();
const checks = checksOf(tree, {}).filter(({ isCore }) => !isCore);
const concerned = checks.map((check) => ({ name: check.name, isConcerned: concerns(check, RISKS, tree) }));

function selectedBy(path: string): readonly string[] {
  expect(tree.paths).toContain(path);
  return concerned.filter(({ isConcerned }) => isConcerned(path)).map(({ name }) => name.replace(".long.test.ts", ""));
}

function gapsWith(...added: readonly string[]): readonly string[] {
  const grown = treeOf(new Map([...tree.paths, ...added].map((path) => [path, ""])));
  return gapsOf(RISKS, checksOf(grown, {}), grown.paths);
}

test("the table covers every package and every check, at both sizes", () => {
  for (const options of [{}, { seed: 1 }]) expect(gapsOf(RISKS, checksOf(tree, options), tree.paths)).toEqual([]);
});

test("the core has its ledger and its installation", () => {
  const core = checksOf(tree, {}).flatMap(({ isCore, tests = [] }) => (isCore ? tests : []));
  for (const name of ["apps/ledger/test/recommended", "test/package/install"])
    expect(core).toContain(`${name}.long.test.ts`);
});

test.each([
  [["packages/new/package.json", "packages/new/src/index.ts"], /add "packages\/new\/src\/" to the "when"/],
  [["test/e2e/new.long.test.ts"], /test\/e2e\/new.long.test.ts; add it to the "run"/],
  [["packages/cli/test/new.long.test.ts"], /packages\/cli\/test\/new.long.test.ts; add it to the "run"/],
])("the new files %j are a gap, whose message says what to add", (added, message) => {
  expect(gapsWith(...added)).toEqual([expect.stringMatching(message)]);
});

test("an entry that matches nothing is a gap", () => {
  const risks = [...RISKS, { name: "", when: ["packages/cli/src/gone"], run: ["test/gone"] }];
  expect(gapsOf(risks, checksOf(tree, {}), tree.paths)).toEqual([
    expect.stringContaining('"packages/cli/src/gone"'),
    expect.stringContaining('"test/gone"'),
  ]);
});

test("a change of the state store gets damage, power cuts and stored samples", () => {
  expect(selectedBy("packages/storage/src/state/state-store.ts")).toEqual(
    expect.arrayContaining([
      "packages/storage (slow tests)",
      "packages/host/test/damage",
      "test/power-cut/power-cut",
      "test/stored/clusters",
      "test/stored/clusters-0.6",
    ]),
  );
});

test.each([
  ["packages/cli/src/table.ts", ["packages/cli (slow tests)", "packages/cli/test/start", "packages/cli/test/truthful"]],
  ["apps/docs/start/demo.md", ["docs:check"]],
  ["apps/docs/start/tutorial.md", ["docs:check", "test/docs/tutorial"]],
  ["apps/docs/build/http-events.md", ["docs:check", "test/browser/event-source"]],
  ["test/e2e/join.long.test.ts", ["test/e2e/join"]],
  ["test/package/walk.ts", ["test/package/installed-programs"]],
  ["packages/storage/README.md", []],
])("a change of %s selects only %j", (path, names) => {
  expect(selectedBy(path).toSorted()).toEqual(names);
});

test("a change of a file with chosen mutants selects their hunt", () => {
  expect(selectedBy("packages/pbft/src/normal-case/vote.ts")).toContainEqual(expect.stringMatching(/^sim kill/));
});
