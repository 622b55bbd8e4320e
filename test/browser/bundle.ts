/**
 * The browser bundle of the client: everything that `narses/client` exports, except `connect` and its libp2p, as one
 * classic script that defines `narses`. When this file runs as a program, it writes the script to
 * packages/client/dist/browser and prints its size.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";

/** The maximum size of the bundle after compression. */
export const BUNDLE_GZIP_BYTES_MAX = 92_000;

const client = fileURLToPath(new URL("../../packages/client/", import.meta.url));

export interface BrowserBundle {
  readonly code: string;
  readonly gzipBytes: number;
  /** The source files of the bundle, relative to the repository. */
  readonly inputs: readonly string[];
}

/** Builds the bundle. An import of a Node module fails the build, because browsers have no such modules. */
export async function buildBrowserBundle(): Promise<BrowserBundle> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: fileURLToPath(new URL("../../", import.meta.url)),
    entryPoints: ["packages/narses/src/vocabulary.ts"],
    bundle: true,
    minify: true,
    write: false,
    metafile: true,
    format: "iife",
    globalName: "narses",
    platform: "browser",
    target: "es2022",
    conditions: ["@narses/source"],
    // The fast paths for Node are chosen by feature detection, which the bundle does not need.
    define: { Buffer: "undefined", process: "undefined" },
    legalComments: "none",
    logLevel: "silent",
  });
  const code = outputFiles[0]?.text ?? "";
  return { code, gzipBytes: gzipSync(code, { level: 9 }).length, inputs: Object.keys(metafile.inputs) };
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href) {
  const { code, gzipBytes } = await buildBrowserBundle();
  const path = join(client, "dist/browser/narses-client.js");
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, code);
  process.stdout.write(`${path}: ${code.length} bytes, ${gzipBytes} gzipped (limit ${BUNDLE_GZIP_BYTES_MAX})\n`);
}
