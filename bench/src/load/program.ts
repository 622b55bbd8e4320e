/** Selects the form in which the child processes run: one bundled file each, as a daemon is shipped, or the sources. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { ROOT } from "./variant.ts";

export type Program = "bundled" | "sources";

const NAMES = ["replica-process", "load-process"] as const;

/**
 * Bundles the programs and returns the form to measure. If bundling fails it falls back to the sources, which start
 * more slowly.
 */
export async function prepare(progress: (text: string) => void): Promise<Program> {
  try {
    const { bundle } = await import("./bundle.ts");
    await bundle(NAMES);
    return "bundled";
  } catch (error) {
    progress(
      "bundling failed, so the sources are measured instead: " +
        (error instanceof Error ? error.message.slice(0, 500) : String(error)),
    );
    return "sources";
  }
}

/** Lets another checkout bundle its own programs. */
export async function prepareCheckout(cwd: string): Promise<void> {
  const code = `import("./bench/src/load/bundle.ts").then(({ bundle }) => bundle(${JSON.stringify(NAMES)}))`;
  await promisify(execFile)(process.execPath, ["--conditions=@narses/source", "--eval", code], { cwd });
}

/** Returns the arguments for Node. `name` is a file of this directory, without its extension. */
export function argumentsOf(program: Program, name: (typeof NAMES)[number], checkout?: string): readonly string[] {
  if (program === "bundled" || checkout !== undefined)
    return [...profiling(), join(checkout ?? ROOT, `bench/dist/bundle/${name}.mjs`)];
  return [...process.execArgv, ...profiling(), fileURLToPath(new URL(`./${name}.ts`, import.meta.url))];
}

/** With NARSES_BENCH_PROFILE=<directory> every child writes a CPU profile there when it ends. */
export function profiling(): readonly string[] {
  const directory = process.env["NARSES_BENCH_PROFILE"];
  return directory === undefined ? [] : ["--cpu-prof", `--cpu-prof-dir=${directory}`];
}
