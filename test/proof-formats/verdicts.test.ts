/** Runs the shipped vectors through our own verifiers. */
import { expect, test } from "vitest";
import { suiteDirectory } from "../support/directories.ts";
import { OurVerifier } from "./our-verdict.ts";
import { readVectors } from "./vectors-file.ts";

const verifier = new OurVerifier(suiteDirectory());

for (const vector of readVectors()) {
  test(`[${vector.name}] is ${vector.valid ? "accepted" : "refused"}`, async () => {
    const verdict = await verifier.verdictOn(vector.input);
    // `mutants.long.test.ts` looks for these words.
    expect(verdict.valid, verdict.valid ? "wrongly accepted" : verdict.message).toBe(vector.valid);
    if (!verdict.valid) expect(["INTERNAL", "INVARIANT"], verdict.message).not.toContain(verdict.code);
    else if (vector.proves !== undefined) expect(verdict.proves).toEqual(vector.proves);
  });
}
