/** Reads the mutants of a target, and the reasons why some of them change nothing. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { mutantsIn, type Mutant } from "./generate.ts";
import { filesOf, ROOT, type Target } from "./targets.ts";

export const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");

export function mutantsOf({ refusals, restarts }: Target): readonly Mutant[] {
  const restoring = filesOf(restarts, ".ts");
  const files = new Set([...filesOf(refusals, ".ts"), ...restoring]);
  return [...files].flatMap((file) => mutantsIn(file, read(file), restoring.includes(file)));
}

/** Returns the written reason for the id of each excused mutant. */
export const readExcuses = (): ReadonlyMap<string, string> =>
  new Map(
    filesOf(["test/mutation/excused/"], ".json").flatMap((file) =>
      Object.entries(JSON.parse(read(file)) as Record<string, string>),
    ),
  );
