/**
 * Each mutant of the model has a twin in the engine. A script leads up to the step at which the twin goes wrong. The
 * real engine passes that script, and the oracle stops the twin with the name of the broken guard.
 */
import * as core from "@narses/core";
import { describe, expect, test } from "vitest";
import { mutatedSources } from "../../../test/mutation/load-mutated.ts";
import { Stage } from "../src/engine/stage.ts";
import { MODEL_TWINS } from "../../../test/kill/model-mutations.ts";
import { edit, type Edit } from "../../../test/kill/mutation.ts";
import { all } from "../src/model/spec.ts";
import { noCommit, Scene } from "./model-scene.ts";

function stageWith(edits: readonly Edit[]): typeof Stage {
  const load = mutatedSources(edits, { "@narses/core": core });
  return load("simulator/src/engine/stage.ts")["Stage"] as typeof Stage;
}

interface Script {
  readonly guard: string;
  readonly liar?: number;
  run(scene: Scene): void;
}

/** Only r0 reports slot 1 as done. The new primary proposes another batch for it to r3, which has missed the slot. */
const PROPOSAL_BELOW_THE_BASE: Script = {
  guard: "above-base",
  liar: 1,
  run(scene) {
    scene.order(0, ({ to }) => to !== 3);
    scene.leave(0, 3);
    scene.newView([0, 3]);
    scene.propose(3, 1);
  },
};

function prepareInTwoViews(scene: Scene): void {
  scene.order(0, noCommit);
  scene.leave(0, 1, 2, 3);
  scene.deliver(noCommit);
}

/** All execute slot 1, and r3 loses its disk. The others then leave for a view whose base is that slot. */
function forgetTheBase(scene: Scene): void {
  scene.order(0);
  scene.loseDisk(3);
  scene.leave(0, 1, 2);
}

const SCRIPTS: Readonly<Record<string, Script>> = {
  "votes-twice": {
    guard: "one-vote",
    liar: 0,
    run(scene) {
      scene.propose(3, 0);
      scene.propose(3, 0);
    },
  },
  "votes-without-new-view": {
    guard: "has-entered",
    liar: 1,
    run(scene) {
      scene.leave(3);
      scene.propose(3, 1);
    },
  },
  "votes-in-a-skipped-slot": PROPOSAL_BELOW_THE_BASE,
  "ignores-the-carried-digest": {
    guard: "keeps-carried",
    liar: 1,
    run(scene) {
      scene.order(0, noCommit);
      scene.leave(0, 3);
      scene.newView([0, 3], { certificate: scene.certificateOf(0), digest: core.NULL_DIGEST });
    },
  },
  "commits-after-leaving": {
    guard: "has-not-left",
    run(scene) {
      scene.stage.request(0, scene.stage.makeBundle());
      scene.stage.pass(({ message }) => message.type === "pre-prepare");
      scene.leave(3);
      scene.deliver();
    },
  },
  "omits-slots-decided-out-of-order": {
    guard: "reports-all",
    run(scene) {
      scene.order(0, noCommit);
      scene.order(0);
    },
  },
  "reports-an-older-certificate": { guard: "reports-all", run: prepareInTwoViews },
  "too-few-reports": {
    guard: "quorum-reported",
    liar: 1,
    run(scene) {
      scene.leave(3);
      scene.newView([3]);
    },
  },
  // The oracle computes the base itself, so a base that is too low shows in the first vote below the true one.
  "base-needs-two-reports": PROPOSAL_BELOW_THE_BASE,
  "drops-an-unproven-claim": {
    guard: "claims-are-met",
    liar: 1,
    run(scene) {
      scene.order(0, noCommit);
      scene.leave(0, 3);
      scene.newView([0, 3]);
    },
  },
  "accepts-an-older-certificate": {
    guard: "claims-are-met",
    liar: 2,
    run(scene) {
      prepareInTwoViews(scene);
      scene.leave(0, 3);
      scene.newView([0, 3], { certificate: scene.certificateOf(0) });
    },
  },
  "trusts-the-primary": {
    guard: "certificates-are-real",
    liar: 1,
    run(scene) {
      scene.order(0, noCommit);
      scene.leave(0, 3);
      scene.newView([0, 3], { certificate: { prePrepare: scene.prePrepare(0, core.NULL_DIGEST), prepares: [] } });
    },
  },
  "rejoins-in-its-old-view": {
    guard: "above-floor",
    run(scene) {
      scene.leave(0, 1, 2);
      scene.deliver();
      scene.order(1);
      scene.loseDisk(3);
      scene.stage.tick(3); // Its STATUS brings it the NEW-VIEW again.
      scene.deliver();
    },
  },
  "rejoins-below-the-base": {
    guard: "reports-all",
    run(scene) {
      forgetTheBase(scene);
      scene.deliver(({ message }) => message.type !== "decision");
    },
  },
  "rejoins-without-certificates": {
    guard: "reports-all",
    run(scene) {
      scene.order(0, noCommit);
      scene.loseDisk(3);
      scene.leave(0, 1, 2);
      scene.deliver(({ message }) => message.type !== "votes");
    },
  },
};

function expectCaught(script: Script, edits: readonly Edit[]): void {
  script.run(new Scene(Stage, script.liar));
  const scene = new Scene(stageWith(edits), script.liar);
  expect(() => script.run(scene)).toThrow(`${script.guard}: `);
}

describe("the twins of the model's mutants", () => {
  test("every mutant has a twin and a script", () => {
    const mutants = all("mutant").map(([name]) => name);
    expect(Object.keys(MODEL_TWINS)).toEqual(mutants);
    expect(Object.keys(SCRIPTS)).toEqual(mutants);
  });

  test.each(Object.entries(SCRIPTS))("the oracle catches the twin of %s", (name, script) => {
    expectCaught(script, MODEL_TWINS[name] ?? []);
  });
});

describe("the checks between turns", () => {
  test("a replica that has rejoined reports its base even while it replays its log", () => {
    const run = (scene: Scene): void => {
      forgetTheBase(scene);
      scene.deliver();
      scene.stage.start(3);
    };
    expectCaught({ guard: "reports-all", run }, [edit("pbft/src/restart/amnesia.ts", "record?.base ??", "")]);
  });

  test("the read mark covers a slot that is committed but not decided", () => {
    const edits = [edit("pbft/src/state/read-mark.ts", "(prepared ?? committed)", "committed")];
    expectCaught({ guard: "mark-covers-all", run: (scene) => scene.order(0, noCommit) }, edits);
  });
});

describe("a false done, which cannot harm safety", () => {
  test("a primary that believes done begins a view that executes nothing", () => {
    const executedBy = (Cluster: typeof Stage): number => {
      const scene = new Scene(Cluster, 0);
      scene.stage.inject(0, 1, { type: "view-change", signed: scene.report(2 ** 50) });
      scene.leave(1, 2, 3);
      scene.deliver(({ to }) => to !== 0);
      scene.order(1, ({ to }) => to !== 0);
      return scene.stage.shell(3).status().executedSeq;
    };
    const believing = stageWith([edit("pbft/src/view-change/backing.ts", "body.report.done <= r.executed", "true")]);
    expect([executedBy(Stage), executedBy(believing)]).toEqual([1, 0]);
  });

  test("the oracle accepts a NEW-VIEW with an enormous base, and the report that follows it", () => {
    const scene = new Scene(Stage, 1);
    scene.order(0, noCommit);
    scene.leave(0, 3);
    scene.newView([0, 3], { done: 2 ** 50 });
    scene.leave(3);
    expect(scene.coverage.all).toMatchObject({ "model: enter": 1, "model: leave": 3 });
  });
});
