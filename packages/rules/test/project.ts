/** A project in a temporary directory, which the tests build and load. */
import { realpathSync } from "node:fs";
import { join } from "node:path";
import type { Application, OperationContext } from "@narses/core";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { writeFiles } from "../../../test/support/rules-project.ts";
import { withFixedMath } from "../src/build/arithmetic.ts";
import { buildRules, type BuiltRules } from "../src/build/build.ts";
import { bundleRules } from "../src/build/bundle.ts";
import { asOfRelease07 } from "../src/build/needed-release.ts";
import { loadRules } from "../src/load.ts";

interface Project {
  readonly directory: string;
  readonly path: (file: string) => string;
  /** Replaces app.ts. */
  readonly write: (source: string) => void;
  readonly build: (options?: object) => Promise<BuiltRules>;
  readonly load: () => Promise<Application>;
  /** Writes version 1 as release 0.7 did, and loads it. */
  readonly loadOld: () => Promise<Application>;
}

export function project(files: Readonly<Record<string, string>>, name = "."): Project {
  const directory = join(temporaryDirectory(), name);
  writeFiles(directory, { "package.json": '{"name": "shop", "type": "module"}', ...files });
  const path = (file: string) => join(directory, file);
  const write = (source: string) => writeFiles(directory, { "app.ts": source });
  const build = (options = {}) => buildRules(path("app.ts"), path("rules"), options);
  const load = () => build().then(() => loadRules(path("rules")));
  async function loadOld() {
    const { text, map } = await bundleRules(realpathSync(path("app.ts")));
    const file = `${asOfRelease07(withFixedMath(text))}//# sourceMappingURL=v1.cjs.map\n`;
    writeFiles(directory, { "rules/v1.cjs": file, "rules/v1.cjs.map": JSON.stringify(map) });
    return loadRules(path("rules"));
  }
  return { directory, path, write, build, load, loadOld };
}

export const context = { version: 1, seq: 1, publicKey: new Uint8Array(32) } as OperationContext;

export const returning = (expression: string, before = "", version = 1): string =>
  `${before}\nexport const app = { version: ${version}, apply: (op: any) => ${expression} };`;
