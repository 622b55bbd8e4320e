/** Checks that the tables of pbft-rules.md match the code. `test/papers/pbft-rules.long.test.ts` breaks each rule. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { actionsOf } from "../../packages/simulator/src/model/spec.ts";
import { sourcesWithMutants } from "../mutation/claims.ts";
import { ROOT } from "../mutation/targets.ts";
import { RULE_MUTANTS } from "./rule-mutants.ts";
import { PAGE, RULE_CLAIMS, RULES, type Named } from "./rules.ts";

const BUILT = RULES.filter(({ isBuilt }) => isBuilt);
const exists = ({ path }: Named): boolean => existsSync(join(ROOT, path));

describe("the rule table of pbft-rules.md", () => {
  test("each rule has a unique id, and either names its code and tests or is marked as not built", () => {
    expect(new Set(RULES.map(({ id }) => id)).size).toBe(RULES.length);
    expect(BUILT.filter(({ code, tests }) => code.length === 0 || tests.length === 0)).toEqual([]);
  });

  test("it names every guard of the model", () => {
    const guards = [...actionsOf().values()].flatMap((action) => action.guards.map(([name]) => name));
    expect(guards.filter((name) => !PAGE.includes(`\`${name}\``))).toEqual([]);
  });

  test("every file it names exists", () => {
    expect(RULES.flatMap(({ code, tests }) => [...code, ...tests]).filter((file) => !exists(file))).toEqual([]);
  });

  test("every test it names is in that file", () => {
    const missing = RULES.flatMap(({ id, tests }) =>
      tests.filter(exists).flatMap(({ path, titles }) => {
        const text = readFileSync(join(ROOT, path), "utf8");
        return titles.filter((title) => !text.includes(title)).map((title) => `${id}: ${path} has no test "${title}"`);
      }),
    );
    expect(missing).toEqual([]);
  });

  test("each rule has a mutant that fits the sources, or a twin of the model, which is a mutant too", () => {
    const hasTwin = ({ path }: Named): boolean => path.endsWith("/model-twins.test.ts");
    const needing = BUILT.filter(({ id, tests }) => !(id.startsWith("G") && tests.some(hasTwin))).map(({ id }) => id);
    // D14 repeats D6 and D7 with real processes, which load no mutant.
    expect([...Object.keys(RULE_MUTANTS), "D14"].sort()).toEqual(needing.sort());
    expect(() => sourcesWithMutants(RULE_CLAIMS)).not.toThrow();
  });
});
