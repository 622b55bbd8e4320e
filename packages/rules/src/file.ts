/** Holds the bytes of one rules file, and makes instances of them. */
import { readFileSync } from "node:fs";
import { SourceMap, type SourceMapPayload, type SourceMapping } from "node:module";
import { pathToFileURL } from "node:url";
import { NarsesError, toHex, versionOf, type Application } from "@narses/core";
import { rulesFileName, type RulesFile } from "@narses/core/internal";
import { sha256 } from "@narses/crypto";
import { isolated, withOwnGlobals } from "@narses/execution/internal";
import { evaluatorOf } from "./evaluate.ts";

/** The first line of a file of release 0.5 is a comment of this form. Later files begin with a block comment. */
const OLD_START = "// `narses build`";

export class StoredFile implements RulesFile {
  readonly path: string;
  readonly version: number;
  readonly hash: string;
  readonly isOld: boolean;
  readonly #evaluate: () => Application;
  readonly #neighbours: () => readonly StoredFile[];
  #inherited: readonly StoredFile[] | undefined;
  #changesGlobals: boolean | undefined;
  #positions: SourceMap | undefined;

  /** `neighbours` returns the files of the same folder, oldest first. */
  constructor(path: string, version: number, bytes: Buffer, neighbours: () => readonly StoredFile[]) {
    this.path = path;
    this.version = version;
    this.hash = toHex(sha256(bytes));
    this.isOld = bytes.toString("utf8", 0, OLD_START.length) === OLD_START;
    this.#evaluate = evaluatorOf(bytes, path);
    this.#neighbours = neighbours;
  }

  load(): Application {
    const { path, version, isOld } = this;
    // Release 0.5 ran all files in the same globals, so the blocks of its files may depend on an earlier polyfill.
    this.#inherited ??= this.#neighbours().filter((file) => isOld && file.version < version && file.#isInherited());
    const app = withOwnGlobals(() => {
      for (const file of this.#inherited ?? []) file.#evaluate();
      return this.#evaluate();
    });
    if (versionOf(app) === version) return app;
    const problem = `${path} holds version ${versionOf(app)} of the rules; give it the name ${rulesFileName(versionOf(app))}`;
    throw new NarsesError("APP_VERSION", problem, { path });
  }

  #isInherited(): boolean {
    try {
      this.#changesGlobals ??= this.isOld && isolated(this.#evaluate).changes.length > 0;
    } catch {
      this.#changesGlobals = false; // Release 0.5 did not start with a broken file, so no block depends on it.
    }
    return this.#changesGlobals;
  }

  locate(position: string): string {
    const [, file, line, column] = /^(.*):(\d+):(\d+)$/.exec(position) ?? [];
    if (file !== pathToFileURL(this.path).href && file !== this.path) return position;
    try {
      this.#positions ??= new SourceMap(JSON.parse(readFileSync(`${this.path}.map`, "utf8")) as SourceMapPayload);
      const found: Partial<SourceMapping> = this.#positions.findEntry(Number(line) - 1, Number(column) - 1);
      const { originalSource, originalLine = 0, originalColumn = 0 } = found;
      return originalSource === undefined ? position : `${originalSource}:${originalLine + 1}:${originalColumn + 1}`;
    } catch {
      return position; // The source map is optional.
    }
  }
}
