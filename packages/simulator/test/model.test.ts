/** Tests the parts of the oracle `model` that no twin in model-twins.test.ts reaches. */
import { DEFAULT_PARAMETERS, quorums, replicaId, seqNum } from "@narses/core";
import { describe, expect, test } from "vitest";
import { Coverage } from "../src/coverage/coverage.ts";
import { EpochBook, firstEpoch } from "../src/epochs/book.ts";
import { simulate, simulateEngine, Stage } from "../src/index.ts";
import { missingSteps, stepCounts, stepId } from "../src/model/coverage.ts";
import { EpochModel, type NewView } from "../src/model/epoch-model.ts";
import { modelOracle } from "../src/oracles/model.ts";
import { fail } from "../src/oracles/oracle.ts";
import { Scene } from "./model-scene.ts";

const A = { view: 0, seq: 1, digest: "a" };
const newView = (base: number): NewView => ({ senders: [0, 1, 3], base, carried: new Map() });

/** Returns a model of four replicas, of which r3 is Byzantine. */
const createModel = (): EpochModel =>
  new EpochModel({
    n: 4,
    quorum: 3,
    firstView: 0,
    isCorrect: (r) => r !== 3,
    onStep: () => undefined,
    onBroken: (_r, rule) => fail("model", rule),
  });

describe("the model", () => {
  test("a COMMIT and a decision each need a quorum, in which the Byzantine replica counts", () => {
    const model = createModel();
    model.vote(0, A);
    expect(() => model.commit(0, A)).toThrow("is-prepared");
    model.vote(1, A);
    model.commit(0, A);
    expect(() => model.decide(2, A)).toThrow("quorum-committed");
    model.commit(1, A);
    model.decide(2, A);
  });

  test("a replica may repeat its report, but may not change it", () => {
    const model = createModel();
    model.leave(0, 1, { done: 0, claims: [] });
    model.leave(0, 1, { done: 0, claims: [] });
    expect(() => model.leave(0, 1, { done: 1, claims: [] })).toThrow("one-report");
  });

  test("a base covers every done, however large, and a replica that rejoins owes all of it", () => {
    const model = createModel();
    for (const r of [0, 1]) model.leave(r, 2 ** 40, { done: 2 ** 50, claims: [] });
    expect(() => model.enter(2, 2 ** 40, newView(2 ** 50 - 1))).toThrow("base-is-highest");
    expect(() => model.rejoin(2, 2 ** 40)).toThrow("saw-new-view");
    model.enter(2, 2 ** 40, newView(2 ** 50));
    model.rejoin(2, 2 ** 40);
    model.checkMark(2, 2 ** 50);
    expect(() => model.checkMark(2, 2 ** 50 - 1)).toThrow("mark-covers-all");
  });

  test("a replica that rejoins no longer owes a slot that its NEW-VIEW dropped", () => {
    const model = createModel();
    for (const r of [0, 2]) model.vote(r, A);
    model.commit(2, A);
    for (const r of [0, 1]) model.leave(r, 1, { done: 0, claims: [] });
    model.enter(2, 1, newView(0));
    expect(() => model.leave(2, 2, { done: 0, claims: [] })).toThrow("reports-all");
    model.rejoin(2, 1);
    model.leave(2, 3, { done: 0, claims: [] });
  });
});

describe("the oracle", () => {
  test("takes a rejoin that only the recovered log shows, and takes it once", () => {
    const scene = new Scene(Stage);
    scene.loseDisk(3);
    scene.leave(0, 1, 2);
    scene.deliver();
    const coverage = new Coverage();
    const book = new EpochBook(firstEpoch(quorums(4, 1), DEFAULT_PARAMETERS, []));
    const oracle = modelOracle({ book, coverage, isWatched: (id) => id === 3 });
    const disk = { records: scene.stage.shell(3).disk.records, snapshot: { seq: seqNum(0) } };
    for (let start = 0; start < 2; start++) oracle.onStart?.({ id: replicaId(3), name: "r3" }, disk);
    expect(coverage.all[stepId("rejoin")]).toBe(1);
  });

  test("watches engines and whole replicas by default", async () => {
    const options = { seed: 1, n: 4, faults: "none", chaosMs: 50 } as const;
    for (const { coverage } of [simulateEngine(options), await simulate(options)])
      expect(coverage[stepId("decide")]).toBeGreaterThan(0);
  });

  test("a missing action fails only a long campaign whose options allow every action", () => {
    const counts = Object.fromEntries(stepCounts({}).map(([action]) => [stepId(action), action === "rejoin" ? 0 : 1]));
    const long = { seeds: 1_000, appPath: undefined, options: { faults: "all", n: undefined, drawsFeatures: true } };
    expect(missingSteps(counts, long)).toEqual([stepId("rejoin")]);
    const excused = [
      { seeds: 999 },
      { appPath: "app.ts" },
      { options: { faults: "none" } },
      { options: { engine: "raft" } },
    ];
    expect(excused.flatMap((change) => missingSteps(counts, { ...long, ...change }))).toEqual([]);
  });
});
