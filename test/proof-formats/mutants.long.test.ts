/** Deletes each check from our verifiers, and shows that they then accept the vector which only that check refuses. */
import { afterAll, expect, test } from "vitest";
import { sourcesWithMutants } from "../mutation/claims.ts";
import { Trials } from "../mutation/trials.ts";
import { claimsFor, needsMutant } from "./mutants.ts";
import { readVectors } from "./vectors-file.ts";

const vectors = readVectors().filter(needsMutant);
const trials = new Trials(sourcesWithMutants(vectors.flatMap(claimsFor)));
afterAll(() => trials.close());

test.each(vectors.map(({ name }) => name))("without its check, %s is accepted", async (name) => {
  const trial = { file: "test/proof-formats/verdicts.test.ts", titles: [`[${name}]`] };
  // The control comes first, because the verifiers remember the keys and links that they have accepted.
  expect((await trials.run(trial)).failure).toBeUndefined();
  // A refusal for another reason, or a crash, would show nothing.
  expect((await trials.run({ ...trial, mutant: name })).failure?.text ?? "still refused").toContain("wrongly accepted");
});
