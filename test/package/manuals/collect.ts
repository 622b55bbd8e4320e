/** Collects the examples of a checkout: the blocks of its pages, its example projects and the project of `narses new`. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** The text of each example by its path. A block has the path `PAGE/LINE.ts`. */
export type Examples = Readonly<Record<string, string>>;

const BLOCK = /^ *```(ts|typescript|js)\n([^]*?)^ *```/gm;

export async function collectExamples(root: string): Promise<Examples> {
  const tracked = (...patterns: readonly string[]): readonly string[] =>
    execFileSync("git", ["ls-files", ...patterns], { cwd: root, encoding: "utf8" }).match(/.+/g) ?? [];
  const read = (path: string): string => readFileSync(join(root, path), "utf8");
  const short = (path: string): string => path.replace(/^(?:apps\/docs|packages)\//, "");

  const examples: Record<string, string> = {};
  for (const path of tracked("*/examples/*")) examples[short(path)] = read(path);
  // The generated API pages consist of signatures.
  for (const page of tracked("*.md", ":!apps/docs/reference/api")) {
    const text = read(page);
    for (const { index, 1: language, 2: code = "" } of text.matchAll(BLOCK)) {
      const lines = text.slice(0, index).split("\n");
      const showsFile = lines.at(-2)?.startsWith("<!-- file:") === true;
      if (!showsFile) examples[`${short(page)}/${lines.length}.${language === "js" ? "js" : "ts"}`] = code;
    }
  }
  const template = join(root, "packages/cli/src/new/files.ts");
  const { APP, TEST } = (await import(pathToFileURL(template).href)) as Record<"APP" | "TEST", string>;
  return { ...examples, "new/app.ts": APP, "new/app.test.ts": TEST };
}
