/** Names the commit of this checkout, for the reports. */
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

function git(...args: readonly string[]): string {
  try {
    return execFileSync("git", ["-C", ROOT, ...args], {
      encoding: "utf8",
      stdio: ["ignore", "pipe", "ignore"],
      env: { ...process.env, GIT_OPTIONAL_LOCKS: "0" },
    }).trim();
  } catch {
    return "";
  }
}

export function commit(): string {
  const head = git("rev-parse", "--short=12", "HEAD");
  if (head === "") return "unknown";
  const changed = git("status", "--porcelain", "--untracked-files=no")
    .split("\n")
    .filter((line) => line !== "").length;
  return changed === 0 ? head : `${head} with ${changed} changed files`;
}
