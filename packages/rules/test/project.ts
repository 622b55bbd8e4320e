/** A project in a temporary directory, which the tests build and load. */
import { join } from "node:path";
import type { Application, OperationContext } from "@narses/core";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { writeFiles } from "../../../test/support/rules-project.ts";
import { buildRules, type BuiltRules } from "../src/build/build.ts";
import { loadRules } from "../src/load.ts";

interface Project {
  readonly directory: string;
  readonly path: (file: string) => string;
  readonly build: (options?: object) => Promise<BuiltRules>;
  readonly load: () => Promise<Application>;
}

export function project(files: Readonly<Record<string, string>>, name = "."): Project {
  const directory = join(temporaryDirectory(), name);
  writeFiles(directory, { "package.json": '{"name": "shop", "type": "module"}', ...files });
  const path = (file: string) => join(directory, file);
  const build = (options = {}) => buildRules(path("app.ts"), path("rules"), options);
  const load = () => build().then(() => loadRules(path("rules")));
  return { directory, path, build, load };
}

export const context = { version: 1, seq: 1, publicKey: new Uint8Array(32) } as OperationContext;

export const returning = (expression: string, before = "", version = 1): string =>
  `${before}\nexport const app = { version: ${version}, apply: (op: any) => ${expression} };`;
