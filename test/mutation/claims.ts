/**
 * Checks what a page claims of a test: that it fails when a rule is broken. Each claim has a chosen mutant that breaks
 * the rule. All mutants are built into the sources at once, so one process can try them in turn.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { anchorOf } from "../kill/anchor.ts";
import { PROBE_GLOBAL } from "./probe.ts";
import { ROOT } from "./targets.ts";
import { Trials } from "./trials.ts";

/**
 * `find` is an expression that occurs once in the file, whatever its white space. Otherwise it is a longer text in
 * which « and » enclose the expression. The mutant evaluates `replace` instead.
 */
export type ChosenMutant = readonly [file: string, find: string, replace: string];

export interface Claim {
  readonly name: string;
  readonly mutant: ChosenMutant;
  /** The test files, which must run the mutated code in their own process. */
  readonly files: readonly string[];
  /** One of the tests whose titles contain these texts must fail. Without any, each test of the files counts. */
  readonly titles: readonly string[];
}

function placeOf({ name, mutant: [file, find] }: Claim, text: string): readonly [start: number, end: number] {
  const [before, expression, after] = (find.includes("«") ? find : `«${find}»`)
    .split(/[«»]/)
    .map((part) => (part === "" ? "" : anchorOf(part).source));
  const [match, ...others] = text.matchAll(new RegExp(`${before}\\s*(${expression})\\s*${after}`, "dg"));
  const place = match?.indices?.[1];
  if (place !== undefined && others.length === 0) return place;
  throw new RangeError(`${name}: ${file} does not have this text exactly once, so adapt the mutant: ${find}`);
}

/**
 * Returns the text of each mutated file, by its absolute path.
 * @throws RangeError when the sources have changed so that a mutant no longer fits.
 */
export function sourcesWithMutants(claims: readonly Claim[]): ReadonlyMap<string, string> {
  const sources = new Map<string, string>();
  for (const file of new Set(claims.map(({ mutant }) => mutant[0]))) {
    const text = readFileSync(join(ROOT, file), "utf8");
    const innermostFirst = claims
      .filter(({ mutant }) => mutant[0] === file)
      .map((claim) => [claim, ...placeOf(claim, text)] as const)
      .sort(([, startA, endA], [, startB, endB]) => endA - startA - (endB - startB));
    const characters = text.split("");
    for (const [{ name, mutant }, start, end] of innermostFirst) {
      characters[start] =
        `(${PROBE_GLOBAL}.active === ${JSON.stringify(name)} ? (${mutant[2]}) : (${characters[start]}`;
      characters[end - 1] += "))";
    }
    sources.set(join(ROOT, file), characters.join(""));
  }
  return sources;
}

/** A mutant that names a variable which no longer exists fails every test. A timeout may come from a busy machine. */
const NO_KILL = /\bis not (?:defined|a function)\b|Test timed out/;

export class ClaimCheck {
  readonly #trials: Trials;

  constructor(claims: readonly Claim[]) {
    this.#trials = new Trials(sourcesWithMutants(claims));
  }

  /** Returns undefined if a named test fails with the mutant and passes without it. */
  async problemOf({ name, files, titles }: Claim): Promise<string | undefined> {
    for (const file of files) {
      // This run comes first, so that no helper of the tests computes its lasting values under the mutant.
      const control = await this.#trials.run({ file, titles });
      if (control.failure !== undefined) return `${file} fails without the mutant, in ${control.failure.text}`;
      const { failure } = await this.#trials.run({ file, titles, mutant: name });
      if (failure === undefined) continue;
      const isKilled = failure.test >= 0 && !NO_KILL.test(failure.text);
      return isKilled ? undefined : `choose another mutant, because this failure shows nothing: ${failure.text}`;
    }
    return "no named test fails, although the rule is broken";
  }

  close(): Promise<void> {
    return this.#trials.close();
  }
}
