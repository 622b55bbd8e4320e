/** Bundles an application's own files without running them, to detect changes in its logic and to locate errors. */
import { createHash } from "node:crypto";
import { dirname, relative, resolve } from "node:path";
import type { BuildFailure, Message } from "esbuild";

export interface Sources {
  /** A hash of the bundled code. It changes with the code, and not with comments or layout. */
  readonly hash: string;
  /** The absolute paths of the module and of the project files that it imports. */
  readonly files: readonly string[];
}

/** The first errors in the sources, formatted for people with the file, line, column and source text. */
export interface SourceProblem {
  readonly problem: string;
  /**
   * The absolute paths at which a change could fix the errors: the files with errors, and the missing files that an
   * unresolved import might refer to.
   */
  readonly suspects: readonly string[];
}

const PROBLEMS_SHOWN_MAX = 3;

function describe({ text, location }: Message): string {
  if (location === null) return text;
  const { file, line, column, lineText } = location;
  return `${relative(".", resolve(file))}:${line}:${column + 1}: ${text}\n  ${lineText}\n  ${" ".repeat(column)}^`;
}

const ENDINGS = ["", ".ts", ".mts", ".cts", ".js", ".mjs", ".cjs", ".json", "/index.ts", "/index.js"];

function suspectsOf({ text, location }: Message): readonly string[] {
  if (location === null) return [];
  const file = resolve(location.file);
  const missing = /^Could not resolve "(\..*)"$/.exec(text)?.[1];
  if (missing === undefined) return [file];
  const meant = resolve(dirname(file), missing);
  return [file, meant.replace(/js$/, "ts"), ...ENDINGS.map((ending) => meant + ending)];
}

/** Reads the module at an absolute path and the project files that it imports. Packages are not followed. */
export async function readSources(path: string): Promise<Sources | SourceProblem> {
  const { build } = await import("esbuild");
  try {
    const { metafile, outputFiles } = await build({
      entryPoints: [path],
      // The default is the directory in which esbuild was loaded, and the process may have left it.
      absWorkingDir: process.cwd(),
      bundle: true,
      packages: "external",
      platform: "node",
      format: "esm",
      target: "node26",
      write: false,
      metafile: true,
      logLevel: "silent",
      outdir: "out", // This only names the outputs. Nothing is written.
    });
    const hash = createHash("sha256");
    for (const { contents } of outputFiles) hash.update(contents);
    return { hash: hash.digest("hex"), files: Object.keys(metafile.inputs).map((file) => resolve(file)) };
  } catch (error) {
    const errors = (error as Partial<BuildFailure>).errors ?? [];
    if (errors.length === 0) throw error;
    return {
      problem: errors.slice(0, PROBLEMS_SHOWN_MAX).map(describe).join("\n"),
      suspects: errors.flatMap(suspectsOf),
    };
  }
}
