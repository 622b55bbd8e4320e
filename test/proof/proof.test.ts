/** Tests that the prover can fail. `pnpm prove` runs the proof itself. */
import { afterAll, expect, test } from "vitest";
import { actionsOf, all, parse } from "../../packages/simulator/src/model/spec.ts";
import { obligations } from "./induction.ts";
import { type Question, startSolver } from "./solver.ts";

const solver = await startSolver();
afterAll(() => solver.close());

test("an obligation fails once the guard that it rests on is gone", async () => {
  const votesTwice = all("mutant").find(([name]) => name === "votes-twice");
  const verdicts: boolean[] = [];
  for (const actions of [actionsOf(), actionsOf(votesTwice)]) {
    const question = [...obligations(actions)].find(({ name }) => name === "vote keeps votes-are-unique");
    verdicts.push((await solver.ask(question as Question)).passed);
  }
  expect(verdicts).toEqual([true, false]);
});

test.each(["sat", "unsat"] as const)("a timeout does not count as %s", async (wanted) => {
  const lines = [
    "(declare-const x Int) (declare-const y Int) (declare-const z Int)",
    "(assert (= 33 (+ (* x x x) (* y y y) (* z z z))))",
  ];
  expect(await solver.ask({ name: "three cubes", wanted, lines }, 50)).toMatchObject({ passed: false });
});

test("a formula that Z3 cannot read is an error", async () => {
  await expect(solver.ask({ name: "typo", wanted: "sat", lines: ["(assert (votd 1))"] })).rejects.toThrow(SyntaxError);
});

test.each(["(theorem a (b)", "(theorem a b))", "(theorm a b)"])("the specification %s is refused", (text) => {
  expect(() => parse(text)).toThrow(SyntaxError);
});
