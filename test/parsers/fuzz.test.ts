/**
 * Feeds damaged and inflated inputs to our parsers. Each may throw only its own errors, and its work must be linear in
 * the input. NARSES_FUZZ_SEED chooses other inputs.
 */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { mutate, Random } from "../../packages/wire/test/support/mutate.ts";
import { loadCounted, Steps } from "./steps.ts";
import type * as targets from "./targets.ts";

const SEED = Number(process.env["NARSES_FUZZ_SEED"] ?? 43);
const CASES = 200;
const INFLATED_BYTES = 16_384;
const STEPS_AT_START = 50_000;
const STEPS_PER_BYTE = 20;

const steps = new Steps();
const { TARGETS } = (await loadCounted(fileURLToPath(new URL("targets.ts", import.meta.url)), steps)) as typeof targets;

/** Repeats a part of the input, because only long runs reveal quadratic work. */
function inflate(random: Random, bytes: Uint8Array): Buffer {
  const start = random.next(bytes.length);
  const part = bytes.subarray(start, start + 1 + random.next(random.pick([1, 4, 32])));
  const run = Buffer.alloc(INFLATED_BYTES - (INFLATED_BYTES % part.length), part);
  return Buffer.concat([bytes.subarray(0, start), run, bytes.subarray(start)]);
}

function inputOf(random: Random, samples: readonly Uint8Array[]): Buffer {
  const sample = random.pick(samples);
  const damaged = mutate(random, sample, random.pick(samples));
  if (damaged.length === 0 || random.next(2) === 0) return Buffer.from(damaged);
  return inflate(random, random.pick([sample, damaged]));
}

test.each(Object.entries(TARGETS))("the parser of %s does bounded work for each byte", async (_, target) => {
  const random = new Random(SEED);
  const samples = target.samples.map((sample) => new Uint8Array(Buffer.from(sample)));
  Object.assign(steps, { used: 0, limit: Infinity });
  for (const sample of samples) expect(await target.parse(Buffer.from(sample)), "a valid sample").not.toBe(false);
  expect(steps.used).toBeGreaterThan(samples.length);
  for (let index = 0; index < CASES; index++) {
    const input = inputOf(random, samples);
    const where = `seed ${SEED}, case ${index}, which begins with ${JSON.stringify(input.toString("latin1", 0, 200))}`;
    Object.assign(steps, { used: 0, limit: STEPS_AT_START + (target.stepsPerByte ?? STEPS_PER_BYTE) * input.length });
    try {
      await target.parse(input);
    } catch (error) {
      if (!target.errors?.some((kind) => error instanceof kind)) expect.fail(`${String(error)} in ${where}`);
    }
    expect(steps.used, where).toBeLessThanOrEqual(steps.limit);
  }
});
