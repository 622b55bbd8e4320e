/** A temporary copy of the packages' sources, to which mutants are applied. The checkout itself is never modified. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process from "node:process";
import { anchorOf } from "./anchor.ts";
import type { Mutation } from "./mutation.ts";

/** A deleted package may have left a folder with its ignored files. */
const packageNames = (root: string): readonly string[] =>
  readdirSync(join(root, "packages")).filter((name) => existsSync(join(root, "packages", name, "package.json")));

export interface Sandbox {
  /** The simulator's entry file in the copy. */
  readonly program: string;
  /**
   * Undoes the previous mutant and applies this one.
   * @throws RangeError if the text to replace is no longer in the source.
   */
  seed(mutation: Mutation): void;
  dispose(): void;
}

/**
 * Returns the source of a file with a mutant's edits applied.
 * @throws RangeError that names the file and the text, if that text does not occur as often as expected.
 */
export function applied(source: string, mutation: Mutation, file: string): string {
  let text = source;
  for (const edit of mutation.edits) {
    if (edit.file !== file) continue;
    const anchor = anchorOf(edit.find);
    const places = text.match(anchor)?.length ?? 0;
    const wanted = edit.places ?? 1;
    if (places !== wanted) {
      const found =
        places === 0 ? `no longer holds${nearest(text, edit.find)}` : `holds ${places} times, not ${wanted},`;
      throw new RangeError(
        `mutant "${mutation.name}": packages/${file} ${found} ${JSON.stringify(edit.find)}; adapt the edit in test/kill`,
      );
    }
    text = text.replace(anchor, () => edit.replace);
  }
  return text;
}

/** Returns a hint at the line that shares the most words with the missing text, and is probably its successor. */
function nearest(text: string, gone: string): string {
  const words = (line: string): ReadonlySet<string> => new Set(line.match(/\w+/g));
  const wanted = words(gone);
  let best = { common: 0, length: 0, at: "" };
  for (const [i, line] of text.split("\n").entries()) {
    const held = words(line);
    const common = [...held].filter((word) => wanted.has(word)).length;
    if (common > best.common || (common === best.common && common > 0 && held.size < best.length))
      best = { common, length: held.size, at: `line ${i + 1}: ${line.trim()}` };
  }
  return 2 * best.common > wanted.size ? ` (but perhaps ${best.at})` : "";
}

const PREFIX = "narses-kill-";

/** Removes the sandboxes of processes that were killed before they could clean up. */
function sweep(): void {
  for (const name of readdirSync(tmpdir())) {
    const pid = new RegExp(`^${PREFIX}(\\d+)-`).exec(name)?.[1];
    if (pid === undefined) continue;
    try {
      process.kill(Number(pid), 0);
    } catch (error) {
      // Only ESRCH means that the process is gone. EPERM means that it runs under another user.
      if ((error as NodeJS.ErrnoException).code === "ESRCH")
        rmSync(join(tmpdir(), name), { recursive: true, force: true });
    }
  }
}

export function createSandbox(root: string): Sandbox {
  sweep();
  const dir = mkdtempSync(join(tmpdir(), `${PREFIX}${process.pid}-`));
  for (const name of packageNames(root)) {
    const from = join(root, "packages", name);
    const to = join(dir, "packages", name);
    mkdirSync(to, { recursive: true });
    cpSync(join(from, "src"), join(to, "src"), { recursive: true });
    cpSync(join(from, "package.json"), join(to, "package.json"));
    if (existsSync(join(from, "node_modules")))
      cpSync(join(from, "node_modules"), join(to, "node_modules"), { recursive: true, verbatimSymlinks: true });
  }
  cpSync(join(root, "package.json"), join(dir, "package.json"));
  symlinkSync(join(root, "node_modules"), join(dir, "node_modules"), "dir");
  let undo: readonly (readonly [string, string])[] = [];
  return {
    program: join(dir, "packages/simulator/src/main.ts"),
    seed: (mutation) => {
      for (const [path, text] of undo) writeFileSync(path, text);
      const files = [...new Set(mutation.edits.map((edit) => edit.file))];
      const changes = files.map((file) => {
        const path = join(dir, "packages", file);
        const text = readFileSync(path, "utf8");
        return { path, text, changed: applied(text, mutation, file) };
      });
      for (const { path, changed } of changes) writeFileSync(path, changed);
      undo = changes.map(({ path, text }) => [path, text] as const);
    },
    dispose: () => rmSync(dir, { recursive: true, force: true }),
  };
}
