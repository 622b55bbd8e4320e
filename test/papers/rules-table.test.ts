/** Checks that every file and test that the rule tables of test/papers/pbft-rules.md name exists. */
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { actionsOf } from "../../packages/simulator/src/model/spec.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const page = readFileSync(`${root}test/papers/pbft-rules.md`, "utf8");
const at = (path: string): string =>
  `${root}${path.startsWith("test/") || path.startsWith("apps/") ? "" : "packages/"}${path}`;

interface Rule {
  readonly id: string;
  readonly held: string;
  readonly tests: string;
}
const rules: readonly Rule[] = page.split("\n").flatMap((line) => {
  const cells = line.split(" | ").map((cell) => cell.replace(/^\| | \|$/g, ""));
  const [id, , held, tests] = cells;
  return id !== undefined && /^[A-Z]\d+$/.test(id) ? [{ id, held: held ?? "", tests: tests ?? "" }] : [];
});

/** Returns the files that a cell names. Each quoted title belongs to the path before it. */
function named(cell: string): readonly { readonly path: string; readonly titles: readonly string[] }[] {
  return cell.split(/(?=`[\w./-]+\.ts`)/).flatMap((part) => {
    const path = /^`([\w./-]+\.ts)`/.exec(part)?.[1];
    return path === undefined ? [] : [{ path, titles: [...part.matchAll(/"([^"]+)"/g)].map((m) => m[1] as string) }];
  });
}

describe("the rule table of pbft-rules.md", () => {
  test("each rule has a unique id, and either names its code and tests or is marked as not built", () => {
    expect(rules.length).toBeGreaterThan(60);
    expect(new Set(rules.map((r) => r.id)).size).toBe(rules.length);
    const loose = rules.filter(({ held, tests }) =>
      held === "–" ? !tests.startsWith("not built: ") : named(held).length === 0 || named(tests).length === 0,
    );
    expect(loose.map((r) => r.id)).toEqual([]);
  });

  test("it names every guard of the model", () => {
    const guards = [...actionsOf().values()].flatMap((action) => action.guards.map(([name]) => name));
    expect(guards.filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
  });

  test("every file it names exists", () => {
    const missing = rules.flatMap(({ id, held, tests }) =>
      [...named(held), ...named(tests)].filter(({ path }) => !existsSync(at(path))).map(({ path }) => `${id}: ${path}`),
    );
    expect(missing).toEqual([]);
  });

  test("every test it names is in that file", () => {
    const missing = rules.flatMap(({ id, tests }) =>
      named(tests)
        .filter(({ path }) => existsSync(at(path)))
        .flatMap(({ path, titles }) => {
          const text = readFileSync(at(path), "utf8");
          return titles
            .filter((title) => !text.includes(title))
            .map((title) => `${id}: ${path} has no test "${title}"`);
        }),
    );
    expect(missing).toEqual([]);
  });
});
