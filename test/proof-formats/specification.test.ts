/** Ties the manual's "Proof formats" to the vectors, the mutants and the parameters. */
import { readFileSync } from "node:fs";
import { DEFAULT_PARAMETERS, PARAMETER_DEFAULTS } from "@narses/core";
import { expect, test } from "vitest";
import { sourcesWithMutants } from "../mutation/claims.ts";
import { claimsFor, needsMutant } from "./mutants.ts";
import { readVectors } from "./vectors-file.ts";

const page = readFileSync(new URL("../../apps/docs/reference/proof-formats.md", import.meta.url), "utf8");
const labels = [...page.matchAll(/^- \*\*([A-Z]\d+)\*\*/gm)].map(([, label = ""]) => label);
const vectors = readVectors();
const labelsOf = (some: typeof vectors): ReadonlySet<string> =>
  new Set(some.flatMap(({ refusedBy }) => refusedBy ?? []));

test("every check but F1 has a vector, and every vector names a check", () => {
  expect([...labelsOf(vectors), "F1"].sort()).toEqual(labels.toSorted());
  expect(new Set(vectors.map(({ name }) => name)).size).toBe(vectors.length);
});

test("the page names exactly the checks that no vector can isolate", () => {
  const isolated = labelsOf(vectors.filter(needsMutant));
  const named = /cannot\s+exist for (.*?), because/s.exec(page)?.[1]?.match(/[A-Z]\d+/g) ?? [];
  expect([...named, "F1"].sort()).toEqual(labels.filter((label) => !isolated.has(label)).sort());
});

test("every vector that only one check refuses has a mutant that fits the sources", () => {
  const isolating = vectors.filter(needsMutant);
  expect(isolating.filter((vector) => claimsFor(vector).length === 0).map(({ name }) => name)).toEqual([]);
  expect(() => sourcesWithMutants(isolating.flatMap(claimsFor))).not.toThrow();
});

test("the page lists every parameter with its default", () => {
  const defaultsIn = (text = ""): object =>
    Object.fromEntries(
      [...text.matchAll(/^\| `(\w+)` \| (`false`|[\d,]+) \|/gm)].map(([, name, value = ""]) => [
        name,
        JSON.parse(value.replaceAll(/[`,]/g, "")),
      ]),
    );
  const [, first, later] = page.split(/\*\*(?:first|later) parameters\*\*/);
  expect(defaultsIn(first)).toEqual(DEFAULT_PARAMETERS);
  expect({ ...defaultsIn(first), ...defaultsIn(later) }).toEqual(PARAMETER_DEFAULTS);
});
