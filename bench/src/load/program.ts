/**
 * Selects the form in which the child processes run:
 * - `bundled`: one file each, as a daemon is shipped.
 * - `compiled`: the compiled packages, as a library is installed.
 * - `sources`: the sources through tsx.
 *
 * The benchmarks measure the bundled form. For the other two they only compare the start-up time.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

export type Program = "bundled" | "compiled" | "sources";

const NAMES = ["replica-process", "load-process", "state-process"] as const;

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const COMPILER = `${ROOT}node_modules/typescript/bin/tsc`;
const BUNDLED = fileURLToPath(new URL("../../dist/bundle/", import.meta.url));
const COMPILED = fileURLToPath(new URL("../../dist/load/", import.meta.url));

/**
 * Bundles the programs and returns the form to measure. If bundling fails it falls back to the sources, which cost more
 * CPU because tsx wraps every closure to keep its name.
 */
export async function prepare(progress: (text: string) => void): Promise<Program> {
  try {
    const { bundle } = await import("./bundle.ts");
    await bundle(NAMES);
    return "bundled";
  } catch (error) {
    progress(
      "bundling failed, so the sources are measured through tsx instead: " +
        (error instanceof Error ? error.message.slice(0, 500) : String(error)),
    );
    return "sources";
  }
}

/** Returns the forms whose start-up time can be compared, beginning with the measured one. */
export function startable(measured: Program, progress: (text: string) => void): readonly Program[] {
  if (measured === "sources") return ["sources"];
  return compile(progress) ? ["bundled", "compiled", "sources"] : ["bundled", "sources"];
}

function compile(progress: (text: string) => void): boolean {
  if (!existsSync(COMPILER)) return false;
  progress("compiling the packages, to measure start-up in their installed form");
  const { status, stdout } = spawnSync(process.execPath, [COMPILER, "-b", "bench"], { cwd: ROOT, encoding: "utf8" });
  if (status !== 0) progress(`  the packages do not compile: ${stdout.slice(0, 500)}`);
  return status === 0;
}

/** Returns the arguments for Node. `name` is a file of this directory, without its extension. */
export function argumentsOf(
  program: Program,
  name: (typeof NAMES)[number],
  ...args: readonly string[]
): readonly string[] {
  if (program === "bundled") return [...profiling(), `${BUNDLED}${name}.mjs`, ...args];
  if (program === "compiled") return [...profiling(), `${COMPILED}${name}.js`, ...args];
  return [...process.execArgv, ...profiling(), fileURLToPath(new URL(`./${name}.ts`, import.meta.url)), ...args];
}

/** With NARSES_BENCH_PROFILE=<directory> every child writes a CPU profile there when it ends. */
export function profiling(): readonly string[] {
  const directory = process.env["NARSES_BENCH_PROFILE"];
  return directory === undefined ? [] : ["--cpu-prof", `--cpu-prof-dir=${directory}`];
}
