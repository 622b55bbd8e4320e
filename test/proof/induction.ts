/** Lists the obligations that prove the theorems by induction, for any number of replicas, views and slots. */
import { type Action, all } from "../../packages/simulator/src/model/spec.ts";
import { anyState, background, emptyState, fails, holds, step } from "./smt.ts";
import type { Question } from "./solver.ts";

const impossible = (name: string, ...lines: readonly string[]): Question => ({ name, wanted: "unsat", lines });

export function* obligations(actions: ReadonlyMap<string, Action>): Generator<Question> {
  // This justifies the axiom `quorums-meet` for the formula of `quorums` in packages/core.
  yield impossible(
    "two quorums share more than f replicas, and the correct replicas are a quorum",
    "(declare-const n Int) (declare-const f Int) (define-fun q () Int (+ (div (+ n f) 2) 1))",
    "(assert (and (>= f 0) (> n (* 3 f)) (not (and (> (- (* 2 q) n) f) (<= q (- n f))))))",
  );
  const before = [...background(), ...anyState(), ...all("invariant").map(([, invariant]) => holds(invariant, 0))];
  for (const [name, invariant] of all("invariant")) {
    yield impossible(`${name} holds at the start`, ...background(), ...emptyState(), fails(invariant, 0));
    for (const [verb, action] of actions)
      yield impossible(`${verb} keeps ${name}`, ...before, ...step(action, 0), "(assert taken@0)", fails(invariant, 1));
  }
  for (const [name, theorem] of all("theorem")) yield impossible(name, ...before, fails(theorem, 0));
}
