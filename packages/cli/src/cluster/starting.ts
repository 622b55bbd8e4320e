/**
 * Finds processes that run `start` for a home. A replica names itself in its data directory only once it has loaded its
 * program and its key, and not while it passes from one epoch to the next. Until then only its command line shows it.
 */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { isAbsolute } from "node:path";

/** Returns the value of `--home` if the words are a `start` command. */
function homeIn(words: readonly string[]): string | undefined {
  if (!words.includes("start")) return undefined;
  const at = words.lastIndexOf("--home");
  return at >= 0 ? words[at + 1] : words.findLast((word) => word.startsWith("--home="))?.slice("--home=".length);
}

function startsHome(pid: string, home: string): boolean {
  try {
    const named = homeIn(readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0"));
    if (named === undefined) return false;
    const theirs = statSync(`/proc/${pid}/${isAbsolute(named) ? "root" : "cwd"}/${named}`, { bigint: true });
    const ours = statSync(home, { bigint: true });
    return theirs.dev === ours.dev && theirs.ino === ours.ino;
  } catch {
    return false; // The process has ended, or belongs to another user.
  }
}

/**
 * Returns the id of a process that runs `start` for `home`. It may be a wrapper such as `npx`, so it must not be
 * signalled. On a system without /proc, nothing is found.
 */
export function findStarting(home: string): number | undefined {
  let entries: readonly string[];
  try {
    entries = readdirSync("/proc");
  } catch {
    return undefined;
  }
  const pid = entries.findLast((entry) => /^\d+$/.test(entry) && startsHome(entry, home));
  return pid === undefined ? undefined : Number(pid);
}
