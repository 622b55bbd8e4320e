/** Makes mutants of Raft and Multi-Paxos. */
import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import * as core from "@narses/core";
import { mutatedSources, PACKAGES, type Edit } from "../../../test/mutation/load-mutated.ts";
import { anchorOf } from "../../../test/kill/anchor.ts";
import type { Faults } from "./nemesis.ts";

export type { Edit };

/** A mutant that breaks one rule. */
export interface Mutation extends Faults {
  readonly name: string;
  readonly edits: readonly Edit[];
  /** The first seed to try, for a mutant that only a rare combination of faults exposes. */
  readonly from?: number;
}

export const one = (name: string, file: string, find: string, replace: string): Mutation => ({
  name,
  edits: [{ file, find, replace }],
});

/** An edit names only the end of a path, which may be in the engine or in the code that both engines share. */
function withFullPath(engine: string, edit: Edit): Edit {
  const files = [engine, "crash"].flatMap((name) =>
    readdirSync(join(PACKAGES, name, "src"), { recursive: true }).map(
      (file) => `${name}/src/${String(file).replaceAll(sep, "/")}`,
    ),
  );
  const holdsText = (file: string): boolean => anchorOf(edit.find).test(readFileSync(join(PACKAGES, file), "utf8"));
  const [file, ...others] = files.filter((path) => path.endsWith(`/${edit.file}`) && holdsText(path));
  if (file !== undefined && others.length === 0) return { ...edit, file };
  throw new RangeError(`${edit.file} does not have this text exactly once: ${edit.find}`);
}

/** Returns a function that makes mutants of an engine. It throws RangeError when an edit no longer fits. */
export function mutantsOf<Create>(engine: string): (edits: readonly Edit[]) => Create {
  return (edits) => {
    const load = mutatedSources(
      edits.map((edit) => withFullPath(engine, edit)),
      { "@narses/core": core },
    );
    return load(`${engine}/src/index.ts`)["createEngine"] as Create;
  };
}
