/**
 * Searches a small world for real runs. A proof can succeed because the model allows nothing, and a mutant can break an
 * induction without being unsafe. So the model must decide in every view, and each mutant must decide two digests.
 */
import { type Action, actionsOf, all, type Formula, type Mutant } from "../../packages/simulator/src/model/spec.ts";
import { background, type Domains, emptyState, fails, holds, step } from "./smt.ts";
import type { Question } from "./solver.ts";

const values = (letter: string, count: number): string[] => Array.from({ length: count }, (_, i) => `${letter}.${i}`);

/** There are four replicas, of which r3 is Byzantine. Quorum qI lacks replica rI. Slot s0 is genesis. */
const SMALL = {
  Replica: values("r", 4),
  Quorum: values("q", 4),
  View: values("v", 3),
  Slot: values("s", 3),
  Digest: values("d", 2),
  Report: values("x", 6),
  NewView: values("m", 3),
} satisfies Domains;

const WORLD: readonly string[] = [
  ...background(SMALL),
  ...SMALL.Replica.flatMap((r, i) => [
    `(assert (= (correct ${r}) ${i < 3}))`,
    ...SMALL.Quorum.map((q, j) => `(assert (= (member ${r} ${q}) ${i !== j}))`),
  ]),
  "(assert (and (first v.0) (view<= v.1 v.2) (slot<= s.0 s.1) (slot<= s.1 s.2)))",
  ...emptyState(SMALL),
];

/** The search has three rounds of these steps. The solver chooses the parameters, and may leave out any step. */
const ROUND: readonly string[] = "leave leave enter enter vote vote certify commit commit decide rejoin".split(" ");
const SCHEDULE: readonly string[] = [...ROUND.slice(4, -1), ...ROUND, ...ROUND.slice(0, -1)];

function search(name: string, goal: string, mutant?: Mutant): Question {
  const actions = actionsOf(mutant);
  const steps = SCHEDULE.flatMap((verb, t) => step(actions.get(verb) as Action, t, SMALL, { s: "s.2" }));
  return { name, wanted: "sat", lines: [...WORLD, ...steps, goal] };
}

export function* searches(): Generator<Question> {
  const end = SCHEDULE.length;
  yield search("the unchanged model decides in every view", holds(["decided", "V", "s.2", "d.0"], end, SMALL));
  const fork = fails(new Map(all("theorem")).get("agreement") as Formula, end, SMALL);
  for (const mutant of all("mutant")) yield search(`the mutant ${mutant[0]} forks`, fork, mutant);
}

/** Prints the steps of the run that a search has found. A parameter without a number is s2, or does not matter. */
export function runOf(example: string): string {
  const chosen = new Map(example.split("\n").map((line) => line.split(" -> ") as [string, string]));
  const actions = actionsOf();
  return SCHEDULE.flatMap((verb, t) => {
    const { parameters } = actions.get(verb) as Action;
    const shown = parameters.map((name) => chosen.get(`${name}@${t}`)?.replace(".", "") ?? name);
    return chosen.get(`taken@${t}`) === "true" ? [`${verb}(${shown.join(" ")})`] : [];
  }).join(" ");
}
