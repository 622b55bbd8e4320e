/** Reads what the gate needs to know about the checkout. */
import { execFileSync, spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Case } from "./select.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));

function paths(command: string, ...args: readonly string[]): readonly string[] {
  return execFileSync("git", [command, "-z", ...args], { cwd: root, encoding: "utf8" })
    .split("\0")
    .slice(0, -1);
}

function commitBy(...args: readonly string[]): string | undefined {
  const { status, stdout } = spawnSync("git", args, { cwd: root, encoding: "utf8" });
  return status === 0 ? stdout.trim() : undefined;
}

/** Returns the hash of a commit, or undefined if the checkout lacks it. */
export const commitOf = (name: string): string | undefined => commitBy("rev-parse", "--verify", `${name}^{commit}`);

/** The change consists of the commits that the main branch lacks. If there are none, it is the last commit. */
export function defaultBase(): string | undefined {
  const fork = commitBy("merge-base", "HEAD", "origin/main") ?? commitBy("merge-base", "HEAD", "main");
  return fork === undefined || fork === commitOf("HEAD") ? (commitOf("HEAD~1") ?? commitOf("HEAD")) : fork;
}

export const changedSince = (base: string): readonly string[] => [
  ...paths("diff", "--name-only", "--no-renames", base),
  ...paths("ls-files", "--others", "--exclude-standard"),
];

/** Lists the long test files without git, so that an exported tree works too. */
export function longFiles(): readonly string[] {
  const under = (folder: string): readonly string[] =>
    readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
      const path = `${folder}/${entry.name}`;
      if (entry.isDirectory()) return ["node_modules", "dist", "target"].includes(entry.name) ? [] : under(path);
      return path.endsWith(".long.test.ts") ? [path] : [];
    });
  return ["apps", "bench", "packages", "test"].flatMap(under);
}

/** Returns the argument that selects a case in Vitest, which finds a single test by the line of its call. */
export function filterOf({ file, title }: Case): string {
  if (title === undefined) return file;
  const text = readFileSync(join(root, file), "utf8");
  const at = text.indexOf(`"${title}"`);
  if (at < 0) throw new RangeError(`${file} has no test "${title}"; correct test/gate/kinds.ts`);
  return `${file}:${text.slice(0, text.lastIndexOf("test(", at)).split("\n").length}`;
}
