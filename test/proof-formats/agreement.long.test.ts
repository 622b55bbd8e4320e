/** Gives altered proofs to our verifiers and to the reference verifier. `NARSES_E2E_SEED` chooses other alterations. */
import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import { Random } from "../../packages/wire/test/support/mutate.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { FULL } from "../support/size.ts";
import { damaged } from "./altered/alterations.ts";
import { History } from "./altered/history.ts";
import { Pen } from "./altered/pen.ts";
import { WRITERS, type Proof } from "./altered/proofs.ts";
import { OurVerifier } from "./our-verdict.ts";
import { HAS_PYTHON, inputText, startReferenceVerifier } from "./reference-verifier.ts";
import type { Input } from "./vector.ts";
import { readVectors } from "./vectors-file.ts";

const SEED = Number(process.env["NARSES_E2E_SEED"] ?? 1);
/** Each of the four tests alters so many proofs. */
const COUNT = FULL ? 25_000 : 1_000;
const IN_A_ROW = 25;
const TIMEOUT = FULL ? 1_800_000 : 600_000;

class Comparison {
  altered = 0;
  readonly #ours = new OurVerifier(temporaryDirectory());
  readonly #reference = startReferenceVerifier();
  readonly #faults = new Map<string, string>();
  readonly #forms = new Map<string, number>();
  readonly #labels = new Set<string>();
  #accepted = 0;

  async #verdictOn(input: Input, isTrue?: Proof["isTrue"]) {
    const [reference, ours] = await Promise.all([this.#reference(input), this.#ours.verdictOn(input)]);
    const report = (fault: string): void => {
      const kind = `${fault}: ${input.form}, ${reference.refusedBy ?? "valid"}, ${ours.valid ? "valid" : ours.code}`;
      if (!this.#faults.has(kind))
        this.#faults.set(kind, `${JSON.stringify({ reference, ours })}\n${inputText(input)}`);
    };
    if (reference.crash !== undefined || (!ours.valid && ["INTERNAL", "INVARIANT"].includes(ours.code)))
      report("crash");
    else if (reference.valid !== ours.valid) report("different verdicts");
    else if (ours.valid && !isDeepStrictEqual(reference.proves, ours.proves)) report("different facts");
    else if (ours.valid && isTrue?.(ours.proves as Record<string, unknown>) === false) report("false statement");
    return reference;
  }

  async expectGenuine({ input, isTrue }: Proof): Promise<void> {
    expect(await this.#verdictOn(input, isTrue), input.form).toMatchObject({ valid: true });
  }

  /** An alteration that has changed nothing does not count. */
  async compare(original: Input, input: Input, isTrue?: Proof["isTrue"]): Promise<void> {
    if (this.altered === COUNT || inputText(input) === inputText(original)) return;
    this.altered++;
    this.#forms.set(input.form, (this.#forms.get(input.form) ?? 0) + 1);
    const { refusedBy } = await this.#verdictOn(input, isTrue);
    if (refusedBy === undefined) this.#accepted++;
    else this.#labels.add(refusedBy);
  }

  /** The lower bounds show that the alterations have reached every form and many checks. */
  expectAgreement(name: string, least: { readonly forms: number; readonly labels: number }): void {
    const forms = [...this.#forms].map(([form, count]) => `${count} ${form}`).join(", ");
    const labels = [...this.#labels].sort().join(" ");
    process.stdout.write(
      `${name}, NARSES_E2E_SEED=${SEED}: ${this.altered} altered (${forms}), ${this.#accepted} accepted, ` +
        `the others refused by ${this.#labels.size} checks (${labels})\n`,
    );
    expect([...this.#faults].map(([kind, example]) => `${kind}\n${example}`).join("\n\n")).toBe("");
    expect(this.#forms.size).toBe(least.forms);
    expect(this.#labels.size).toBeGreaterThanOrEqual(least.labels);
    expect(this.#accepted).toBeGreaterThan(0);
  }
}

interface Original extends Proof {
  readonly pen: Pen;
  /** Writes the same proof with another pen. */
  rewrite(pen: Pen): Input;
}

async function compareOnHistories(
  random: Random,
  alter: (original: Original, comparison: Comparison) => Promise<void>,
): Promise<Comparison> {
  const comparison = new Comparison();
  while (comparison.altered < COUNT) {
    const history = new History(random.next(2 ** 32));
    for (const write of WRITERS) {
      const shape = random.next(2 ** 32);
      const pen = new Pen();
      const genuine = write(history, pen, new Random(shape));
      await comparison.expectGenuine(genuine);
      const original = { ...genuine, pen, rewrite: (other: Pen) => write(history, other, new Random(shape)).input };
      for (let i = 0; i < IN_A_ROW; i++) await alter(original, comparison);
    }
  }
  return comparison;
}

describe.runIf(HAS_PYTHON)("both verifiers agree", { timeout: TIMEOUT }, () => {
  test("on damaged proofs, and accept no false statement", async () => {
    const random = new Random(4 * SEED);
    const comparison = await compareOnHistories(random, ({ input, isTrue }, each) =>
      each.compare(input, damaged(random, input), isTrue),
    );
    comparison.expectAgreement("damaged", { forms: 8, labels: 35 });
  });

  test("on forgeries that have consistent hashes and copied signatures, and accept no false statement", async () => {
    const random = new Random(4 * SEED + 1);
    const comparison = await compareOnHistories(random, ({ input, isTrue, pen, rewrite }, each) =>
      each.compare(input, rewrite(new Pen({ random, target: random.next(pen.fields), copiesFrom: pen })), isTrue),
    );
    comparison.expectAgreement("forged", { forms: 8, labels: 35 });
  });

  // Who has all keys can prove anything, so only the agreement matters here.
  test("on malformed proofs that the replicas have signed", async () => {
    const random = new Random(4 * SEED + 2);
    const comparison = await compareOnHistories(random, ({ input, pen, rewrite }, each) =>
      each.compare(input, rewrite(new Pen({ random, target: random.next(pen.fields) }))),
    );
    comparison.expectAgreement("signed", { forms: 8, labels: 50 });
  });

  test("on damaged test vectors, including cluster files, values and signatures", async () => {
    const random = new Random(4 * SEED + 3);
    const small = readVectors()
      .map(({ input, valid }) => ({ input, valid }))
      .filter(({ input }) => inputText(input).length < 40_000);
    const forms = [...new Set(small.map(({ input }) => input.form))];
    const comparison = new Comparison();
    for (let round = 0; comparison.altered < COUNT; round++) {
      // The other tests never alter a cluster file, so that form gets every second round.
      const form = round % 2 === 0 ? "cluster" : forms[(round >> 1) % forms.length];
      const mayBeInvalid = random.next(3) === 0;
      const { input } = random.pick(small.filter((each) => each.input.form === form && (each.valid || mayBeInvalid)));
      for (let i = 0; i < 5; i++) await comparison.compare(input, damaged(random, input));
    }
    comparison.expectAgreement("vectors", { forms: 10, labels: 40 });
  });
});
