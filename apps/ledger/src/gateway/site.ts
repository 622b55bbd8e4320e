/**
 * Loads the files of the explorer page into memory. In a checkout, Vite builds them from the current sources. The
 * published package includes them prebuilt.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { extname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { CommandError, EXIT } from "@narses/cli";

export interface SiteFile {
  readonly type: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}
/** The files by URL path. "/" is the page itself. */
export type Site = ReadonlyMap<string, SiteFile>;

/** These paths are correct from both `src` and `dist`. */
const sources = fileURLToPath(new URL("../../explorer/", import.meta.url));
const packed = fileURLToPath(new URL("../../dist/explorer/", import.meta.url));
const config = join(sources, "vite.config.ts");

const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
};

const entryOf = (name: string, content: string | Uint8Array): [string, SiteFile] => [
  name === "index.html" ? "/" : `/${name.replaceAll("\\", "/")}`,
  { type: TYPES[extname(name)] ?? "application/octet-stream", bytes: new Uint8Array(Buffer.from(content)) },
];

interface Built {
  readonly output: readonly {
    readonly fileName: string;
    readonly code?: string;
    readonly source?: string | Uint8Array;
  }[];
}

/**
 * Builds the page. Vite exists only in a checkout, so it is imported by a computed path that bundlers do not follow.
 */
async function build(): Promise<Site> {
  const vite = createRequire(config).resolve("vite");
  const { build: run } = (await import(pathToFileURL(vite).href)) as {
    readonly build: (options: unknown) => Promise<Built>;
  };
  const { output } = await run({ root: sources, configFile: config, logLevel: "error", build: { write: false } });
  return new Map(output.map(({ fileName, code, source }) => entryOf(fileName, code ?? source ?? "")));
}

let site: Promise<Site> | undefined;

/** @throws CommandError PAGE_MISSING when neither the built page nor its sources are present. */
export function readSite(): Promise<Site> {
  return (site ??= existsSync(config) ? build() : readPacked());
}

async function readPacked(): Promise<Site> {
  if (!existsSync(join(packed, "index.html"))) {
    throw new CommandError(
      "PAGE_MISSING",
      EXIT.setup,
      `the explorer page is not in ${packed}; install the package again`,
      { path: packed },
    );
  }
  const files = readdirSync(packed, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return new Map(
    files.map((entry) => {
      const path = join(entry.parentPath, entry.name);
      return entryOf(path.slice(packed.length), readFileSync(path));
    }),
  );
}
