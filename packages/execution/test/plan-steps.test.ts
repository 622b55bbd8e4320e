/** A later step follows only its own plan's earlier step, and counts no signature that was withdrawn from that plan. */
import { epoch, type ClusterConfig } from "@narses/core";
import { configDigestOf, planProblem, signChange, stepTextsOf, withdrawalOf } from "@narses/membership";
import { expect, test } from "vitest";
import { FULL } from "../../../test/support/size.ts";
import { Random } from "../../wire/test/support/mutate.ts";
import { Ballot, clusterId } from "./support/ballot.ts";
import { keyOf, names } from "./support/members.ts";
import { runPlans, type Guards } from "./support/plan-model.ts";

const signed = (config: string, signers: readonly string[]) =>
  signers.reduce((change, name) => signChange(clusterId, change, keyOf(name)), {
    config,
    signatures: [] as ReturnType<typeof signChange>["signatures"],
  });

function ballotWith(executionVersion: number): Ballot {
  const ballot = new Ballot(4);
  ballot.cluster = { ...ballot.cluster, parameters: { ...ballot.cluster.parameters, executionVersion } };
  return ballot;
}

function planOf({ cluster }: Ballot, length: number, expiresAtMs = 5_000) {
  const route = Array.from(
    { length },
    (_, i): ClusterConfig => ({
      ...cluster,
      epoch: epoch(cluster.epoch + 1 + i),
      parameters: { ...cluster.parameters, executionVersion: 3, requestTimeoutTicks: 200 + i },
    }),
  );
  const texts = stepTextsOf(route, { after: length > 1 ? configDigestOf(cluster) : undefined, expiresAtMs });
  return route.map((next, i) => ({ next, config: texts[i]! }));
}

const withdraw = (ballot: Ballot, name: string, { config, next }: ReturnType<typeof planOf>[number]) =>
  expect(ballot.result(signed(withdrawalOf({ config, signatures: [] }, next.epoch).config, [name])).status).toBe("ok");

test.each([2, 3])("a plan is void when another one makes its first change, from version %i on", (version) => {
  const ballot = ballotWith(version);
  const [first, second] = planOf(ballot, 2);
  for (const name of names(2)) withdraw(ballot, name, first!);
  ballot.run(signed(planOf(ballot, 1, 6_000)[0]!.config, names(3)));
  ballot.enter();
  expect(configDigestOf(ballot.cluster)).toBe(configDigestOf(first!.next));
  expect(ballot.run(signed(second!.config, names(4)))).toBe("CHANGE_VOID");
});

test("a withdrawal from the first step holds for every later one", () => {
  const ballot = ballotWith(3);
  const steps = planOf(ballot, 3);
  withdraw(ballot, "replica 0", steps[0]!);
  for (const { config } of steps) {
    expect(ballot.run(signed(config, names(3)))).toBe("CHANGE_WITHDRAWN");
    expect(ballot.run(signed(config, names(4)))).toBeTypeOf("number");
    ballot.enter();
  }
  ballot.ask({});
  expect([...ballot.state.keys()].filter((key) => !key.startsWith("c/epoch/"))).toEqual([]);
});

test("no change lowers version 3, so a step that was signed under older rules cannot follow it", () => {
  const ballot = ballotWith(3);
  expect(ballot.ask({ parameters: { ...ballot.cluster.parameters, executionVersion: 2 } })).toBe("CHANGE_UNSAFE");
});

test("what release 0.7 cannot parse keeps that release's refusal, unless a quorum has signed it", () => {
  const ballot = ballotWith(2);
  const { config: raising } = ballot.signed({ parameters: { ...ballot.cluster.parameters, executionVersion: 3 } }, []);
  const { config: plain } = ballot.signed({}, []);
  for (const config of [raising, `following ${"0".repeat(64)}: ${plain}`, `with failing timers: ${plain}`])
    expect(ballot.result(signed(config, [...names(2), "stranger"]))).toEqual({
      status: "rejected",
      code: "CHANGE_INVALID",
      message: "the next configuration is not a valid one",
      data: {},
    });
  expect(ballot.run(signed(raising, names(3)))).toBeTypeOf("number");
});

test.each<[string, (steps: ReturnType<typeof planOf>) => ReturnType<typeof planOf>]>([
  ["lacks its first step", (steps) => steps.slice(1)],
  ["do not follow each other", (steps) => [steps[0]!, steps[2]!]],
  [
    "do not name their predecessors",
    (steps) => steps.map((step) => ({ ...step, config: step.config.replace(/(after|following) \w+: /, "") })),
  ],
  [
    "step 2 is not tied",
    (steps) => steps.with(1, { ...steps[1]!, config: steps[1]!.config.replace(/following \w+: /, "") }),
  ],
  ["step 3 is not tied", (steps) => steps.with(2, { ...steps[2]!, config: steps[2]!.config.replace("5000", "9000") })],
  [
    "differs from its signed text",
    (steps) => steps.with(0, { ...steps[0]!, next: { ...steps[0]!.next, name: "other" } }),
  ],
])("a plan is refused with the words: %s", (words, change) => {
  const steps = planOf(ballotWith(3), 3);
  expect(planProblem(steps)).toBeUndefined();
  expect(planProblem(change(steps))).toContain(words);
});

const SEEDS = Array.from({ length: FULL ? 1_000 : 40 }, (_, seed) => seed);
const run = (seed: number, guards: Guards) => runPlans(new Random(seed), guards);

test("no step is applied without a quorum that stands by its plan", { timeout: 600_000 }, () => {
  const runs = SEEDS.map((seed) => ({ seed, ...run(seed, { executionVersion: 3, checksPlans: true }) }));
  expect(runs.filter(({ violation }) => violation !== undefined)).toEqual([]);
  expect(runs.filter(({ laterSteps }) => laterSteps > 0).length).toBeGreaterThan(SEEDS.length / 4);
});

test.each([
  { executionVersion: 2, checksPlans: true },
  { executionVersion: 3, checksPlans: false },
])("the model finds a violation with version $executionVersion if checksPlans is $checksPlans", (guards) => {
  expect(SEEDS.some((seed) => run(seed, guards).violation !== undefined)).toBe(true);
});
