/**
 * Bundles a program into one file. Its process then starts in a third of the time, which matters because end-to-end
 * tests start dozens. Native modules stay where they are installed.
 */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
/** Resolves the dependency `name` of the workspace package `owner`. */
const installed = (name: string, owner: string): string =>
  createRequire(join(ROOT, owner, "package.json")).resolve(name);

const natives: Plugin = {
  name: "natives",
  setup: (context) =>
    context.onResolve({ filter: /^classic-level$/ }, ({ path }) => ({
      path: pathToFileURL(installed(path, "packages/storage")).href,
      external: true,
    })),
};

/**
 * Links sodium-native beside the bundle. The program loads it at run time, and cryptography takes several times as long
 * without it.
 */
function linkSodium(directory: string): void {
  const modules = join(directory, "node_modules");
  mkdirSync(modules);
  symlinkSync(
    dirname(installed("sodium-native/package.json", "packages/crypto")),
    join(modules, "sodium-native"),
    "junction",
  );
}

export interface Program {
  /** Arguments of node. */
  readonly argv: readonly string[];
  remove(): void;
}

export async function bundleProgram(entry: URL): Promise<Program> {
  const directory = mkdtempSync(join(tmpdir(), "narses-program-"));
  const outfile = join(directory, "program.mjs");
  linkSodium(directory);
  await build({
    absWorkingDir: ROOT,
    entryPoints: [fileURLToPath(entry)],
    outfile,
    bundle: true,
    platform: "node",
    format: "esm",
    target: "node26",
    conditions: ["@narses/source"],
    plugins: [natives],
    logLevel: "silent",
    inject: [fileURLToPath(new URL("dial-audit.ts", import.meta.url))],
    // Some dependencies are CommonJS and ask for Node's own modules.
    banner: {
      js: 'import { createRequire as programRequire } from "node:module"; const require = programRequire(import.meta.url);',
    },
  });
  return { argv: [outfile], remove: () => rmSync(directory, { recursive: true, force: true }) };
}
