/** Checks that every mutant still applies to the sources and is listed in mutants.md. `pnpm sim:kill` runs them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { ROOT } from "../gate/checkout.ts";
import { NEGATIVE_CONTROLS } from "./controls.ts";
import { MUTATIONS } from "./mutations.ts";
import { applied } from "./sandbox.ts";
import { recordedSeeds, staleness } from "./table.ts";

describe("mutants", () => {
  test.each(MUTATIONS.map((mutation) => [mutation.name, mutation] as const))(
    "%s: the mutant applies to the current sources",
    (_name, mutation) => {
      expect(mutation.edits.length).toBeGreaterThan(0);
      for (const file of new Set(mutation.edits.map((edit) => edit.file))) {
        const source = readFileSync(join(ROOT, "packages", file), "utf8");
        expect(applied(source, mutation, file)).not.toBe(source);
      }
    },
  );

  test("there are at least forty, with unique names", () => {
    expect(new Set(MUTATIONS.map(({ name }) => name)).size).toBe(MUTATIONS.length);
    expect(MUTATIONS.length).toBeGreaterThanOrEqual(40);
  });

  test("mutants.md lists each as killed within its seeds", () => {
    const page = readFileSync(join(ROOT, "test/kill/mutants.md"), "utf8");
    const hunted = [...MUTATIONS, ...NEGATIVE_CONTROLS];
    expect(staleness(page, hunted)).toEqual([]);
    const [first, ...others] = MUTATIONS;
    const row = page.split("\n").find((line) => line.includes(`| ${first?.name} |`)) as string;
    const lives = page.replace(row, `| ${first?.name} | **SURVIVES** | | ${first?.seedsMax} | |`);
    expect(staleness(lives, hunted)).toEqual([`"${first?.name}" was not killed within ${first?.seedsMax} seeds`]);
    expect(recordedSeeds(page).size).toBe(hunted.length);
    expect(recordedSeeds(lives).has(first?.name ?? "")).toBe(false);
    expect(staleness(page.replace(`${row}\n`, ""), hunted)).toEqual([`"${first?.name}" has no row`]);
    expect(staleness(page, [...others, ...NEGATIVE_CONTROLS])).toEqual([`"${first?.name}" is no longer a mutant`]);
  });

  test("missing text is an error that names the mutant, the file and the text", () => {
    const stale = {
      name: "stale",
      seedsMax: 1,
      edits: [{ file: "pbft/src/normal-case/vote.ts", find: "no such text", replace: "" }],
    };
    expect(() => applied("something else", stale, "pbft/src/normal-case/vote.ts")).toThrow(
      /mutant "stale": packages\/pbft\/src\/normal-case\/vote.ts no longer holds "no such text"/,
    );
  });

  test("the error points at a line that was edited, and text that occurs twice is an error", () => {
    const edits = [{ file: "f.ts", find: "if (count >= strong(r)) return yes;", replace: "" }];
    const file = "f.ts";
    const bug = { name: "b", seedsMax: 1, edits };
    expect(() => applied("x\nif (count > strong(r)) return yes;\n", bug, file)).not.toThrow(/perhaps line 1/);
    expect(() => applied("x\nif (count > strong(r)) return yes;\n", bug, file)).toThrow(
      /no longer holds \(but perhaps line 2: if \(count > strong\(r\)\) return yes;\)/,
    );
    expect(() => applied(`${edits[0]?.find}${edits[0]?.find}`, bug, file)).toThrow(/holds 2 times, not 1, "if/);
  });
});
