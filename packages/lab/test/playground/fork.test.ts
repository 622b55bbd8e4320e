/** Plays the forks of small sketches without a browser. */
import type { Sketch, SketchMessage } from "@narses/core";
import type { SketchStep } from "@narses/scenarios";
import { expect, test } from "vitest";
import type { Message } from "../../src/playground/model/frame.ts";
import { NEXT } from "../../src/playground/model/link.ts";
import { Run } from "../../src/playground/model/run.ts";
import { forkTour } from "../../src/playground/model/sketch.ts";

interface Block {
  readonly slot: number;
  readonly value: string;
  readonly parent?: Block;
}

const SHARED: Block = { slot: 1, value: "S" };

/** Each copy of r0 proposes three blocks on top of a shared one. A replica decides all that lies below a proposal. */
const credulous: Sketch<SketchMessage & { readonly block: Block }> = (host) => {
  const decide = (block: Block | undefined): void => {
    if (block === undefined) return;
    decide(block.parent);
    host.decide(block.slot, block.value);
  };
  let block = SHARED;
  for (let view = 1; view <= 3 && host.id === 0; view++) {
    block = { slot: block.slot + 1, value: host.newValue(), parent: block };
    host.send("all", { type: "PROPOSE", view, value: block.value, hasBatch: true, block });
  }
  return (_, message) => decide(message.block.parent);
};

const TWIN = 4;
const proposal = (view: number, from: number, to: number): SketchStep => ({ from, to, name: `${view} PROPOSE 0` });
const tourOf = (...steps: SketchStep[]) =>
  forkTour({
    name: "credulous",
    sketch: credulous as unknown as Sketch,
    trace: { n: 4, leaders: [], lies: [0], steps },
  });
const FORK = tourOf(proposal(3, 0, 1), proposal(2, TWIN, 2));

const routes = (messages: readonly Message[] = []): string[] => messages.map(({ value, to }) => `${value} to r${to}`);

test("the chains share what was decided before the fork, and end with what each replica has seen proposed", () => {
  const block = (slot: number | undefined, value: string, view: number, from: number) => ({
    slot,
    value,
    proposal: { view, from },
  });
  expect(new Run(FORK).last.fork?.chains).toEqual({
    trunk: [{ slot: 1, value: "S", proposal: undefined }],
    branches: [
      { replica: 1, blocks: [block(2, "X1", 1, 0), block(3, "X2", 2, 0), block(undefined, "X3", 3, 0)] },
      { replica: 2, blocks: [block(2, "Y1", 1, TWIN), block(undefined, "Y2", 2, TWIN)] },
    ],
  });
});

test("a replica that contradicts itself has both chains", () => {
  const { branches = [] } = new Run(tourOf(proposal(3, 0, 1), proposal(3, TWIN, 1))).last.fork?.chains ?? {};
  expect(branches.map(({ replica, blocks }) => `r${replica}: ${blocks.map(({ value }) => value).join(" ")}`)).toEqual([
    "r1: X1 X2 X3",
    "r1: Y1 Y2 Y3",
  ]);
});

test("the tour shows only the messages that it will deliver", () => {
  const { frames, last } = new Run(FORK);
  expect(routes(frames[0]?.inFlight)).toEqual(["X3 to r1", "Y2 to r2"]);
  expect([last.inFlight.length, last.bystanders.length]).toEqual([0, 2 * 3 * 3 - 2]);
});

test("a liar's copy of a message is shown, although the original plays no part", () => {
  const { frames } = new Run(tourOf({ ...proposal(3, TWIN, 1), copier: 0 }));
  expect(frames[0]?.inFlight).toEqual([]);
  expect(frames[1]?.landed).toMatchObject([{ value: "Y3", from: 0, to: 1 }]);
});

test("a reader who leaves the tour sees all messages, and is not told that they are new", () => {
  const id = new Run(FORK).frames[1]?.inFlight[0]?.id ?? NaN;
  const { last } = new Run(FORK, [NEXT, { type: "deliver", id }]);
  expect([last.inFlight.length, last.bystanders.length]).toEqual([2 * 3 * 3 - 2, 0]);
  expect(last.outcome).toContain("r2 executes");
  expect(last.outcome).not.toContain("sends");
});
