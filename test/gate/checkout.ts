/** Reads what the gate needs to know about the checkout. */
import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT: string = fileURLToPath(new URL("../../", import.meta.url));

/** The files that git tracks or would track, as they are on the disk. */
export interface Tree {
  readonly paths: readonly string[];
  text(path: string): string;
  /** Returns a hash of the names and the contents of these files. */
  hash(paths: readonly string[]): string;
}

function paths(command: string, ...args: readonly string[]): readonly string[] {
  return execFileSync("git", [command, "-z", ...args], { cwd: ROOT, encoding: "utf8" })
    .split("\0")
    .slice(0, -1);
}

/** Returns the hash of a commit, or undefined if the checkout lacks it. */
export function commitOf(name: string): string | undefined {
  const args = ["rev-parse", "--verify", `${name}^{commit}`];
  const { status, stdout } = spawnSync("git", args, { cwd: ROOT, encoding: "utf8" });
  return status === 0 ? stdout.trim() : undefined;
}

export const changedSince = (base: string): readonly string[] => [
  ...paths("diff", "--name-only", "--no-renames", base),
  ...paths("ls-files", "--others", "--exclude-standard"),
];

const sha256 = (data: string | Buffer): string => createHash("sha256").update(data).digest("hex");

export function treeOf(files: ReadonlyMap<string, string | Buffer>): Tree {
  const hashes = new Map([...files].map(([path, content]) => [path, sha256(content)]));
  return {
    paths: [...files.keys()].sort(),
    text: (path) => files.get(path)?.toString() ?? "",
    hash: (chosen) => sha256(chosen.map((path) => `${hashes.get(path)} ${path}`).join("\n")).slice(0, 12),
  };
}

export function readTree(): Tree {
  const files = paths("ls-files", "--cached", "--others", "--exclude-standard").filter((path) =>
    statSync(join(ROOT, path), { throwIfNoEntry: false })?.isFile(),
  );
  return treeOf(new Map(files.map((path) => [path, readFileSync(join(ROOT, path))])));
}
