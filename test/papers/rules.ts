/** Reads the rule tables of pbft-rules.md, and joins each rule with its mutant. */
import { readFileSync } from "node:fs";
import type { Claim } from "../mutation/claims.ts";
import { RULE_MUTANTS } from "./rule-mutants.ts";

export const PAGE = readFileSync(new URL("pbft-rules.md", import.meta.url), "utf8");

export interface Named {
  /** The path from the root of the repository. */
  readonly path: string;
  readonly titles: readonly string[];
}

interface Rule {
  readonly id: string;
  readonly isBuilt: boolean;
  readonly code: readonly Named[];
  readonly tests: readonly Named[];
}

/** Returns the files that a cell names. Each quoted title belongs to the path before it. */
function named(cell: string): readonly Named[] {
  return cell.split(/(?=`[\w./-]+\.ts`)/).flatMap((part) => {
    const path = /^`([\w./-]+\.ts)`/.exec(part)?.[1];
    if (path === undefined) return [];
    const titles = [...part.matchAll(/"([^"]+)"/g)].map(([, title = ""]) => title);
    return [{ path: /^(?:test|apps)\//.test(path) ? path : `packages/${path}`, titles }];
  });
}

export const RULES: readonly Rule[] = PAGE.split("\n").flatMap((line) => {
  const [id = "", , code = "", tests = ""] = line.split(" | ").map((cell) => cell.replace(/^\| | \|$/g, ""));
  if (!/^[A-Z]\d+$/.test(id)) return [];
  return [{ id, isBuilt: code !== "–" || !tests.startsWith("not built: "), code: named(code), tests: named(tests) }];
});

export const RULE_CLAIMS: readonly Claim[] = RULES.flatMap(({ id, code, tests }) => {
  const mutant = RULE_MUTANTS[id];
  if (mutant === undefined) return [];
  const [name, find, replace] = mutant;
  const file = code.find(({ path }) => path.endsWith(`/${name}.ts`))?.path;
  if (file === undefined) throw new RangeError(`the mutant of ${id} changes ${name}.ts, which its row does not name`);
  const files = new Set(tests.map(({ path }) => path).filter((path) => /(?<!\.long)\.test\.ts$/.test(path)));
  return [
    { name: id, mutant: [file, find, replace], files: [...files], titles: tests.flatMap(({ titles }) => titles) },
  ];
});
