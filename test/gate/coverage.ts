/** Finds what the table of risks has forgotten, and what it names in vain. */
import type { Check } from "./checks.ts";
import { namesCheck, startsWithAny } from "./inputs.ts";
import type { Risk } from "./risks.ts";

const TABLE = "test/gate/risks.ts";

/** Returns a message for each gap, which says what to add. */
export function gapsOf(risks: readonly Risk[], checks: readonly Check[], paths: readonly string[]): readonly string[] {
  const when = risks.flatMap((risk) => risk.when);
  const packages = paths.flatMap((path) => /^((?:apps|packages)\/[^/]+\/)package\.json$/.exec(path)?.[1] ?? []);
  const sourcesOf = (home: string): readonly string[] => paths.filter((path) => path.startsWith(`${home}src/`));
  return [
    ...packages
      .filter((home) => !when.some((start) => start.startsWith(home)))
      .map((home) => `no risk covers the package ${home}; add "${home}src/" to the "when" of a risk in ${TABLE}`),
    ...packages
      .filter((home) => when.some((start) => start.startsWith(home)))
      .flatMap((home) => sourcesOf(home).filter((path) => !startsWithAny(path, when)))
      .map((path) => `no risk covers ${path}; add it or its folder to the "when" of a risk in ${TABLE}`),
    ...checks
      .filter((check) => !check.isCore && check.when === undefined && !risks.some((risk) => namesCheck(risk, check)))
      .map(
        ({ name }) => `no risk selects ${name}; add it to the "run" of the risk that it guards against, in ${TABLE}`,
      ),
    ...when
      .filter((start) => !paths.some((path) => startsWithAny(path, [start])))
      .map((start) => `no file begins with "${start}"; correct or remove that entry in ${TABLE}`),
    ...risks
      .flatMap(({ run }) => run)
      .filter((start) => !checks.some(({ name }) => name.startsWith(start)))
      .map((start) => `no check begins with "${start}"; correct or remove that entry in ${TABLE}`),
  ];
}
