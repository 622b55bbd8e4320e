/** Tests the claims of the PBFT scenarios, in the runs that they show and beyond them. */
import { describe, expect, test } from "vitest";
import { equivocate, type Lie, retry } from "../src/equivocation.ts";
import { delaysUntilAnswer, messagesBetweenReplicas, order } from "../src/normal-case.ts";
import { carriedOver, executors, firstSlot, preparedInFirstView, proofs } from "../src/pbft-findings.ts";
import { proposals } from "../src/pbft-format.ts";
import type { Request } from "../src/requests.ts";
import { BACKUPS, PbftStage, REPLICAS, SIZES } from "../src/pbft-stage.ts";
import { crashWhileProposing, replacePrimary } from "../src/view-change.ts";

const SETS_OF_BACKUPS: readonly { readonly ids: readonly number[] }[] = Array.from({ length: 8 }, (_, bits) => ({
  ids: BACKUPS.filter((_id, i) => ((bits >> i) & 1) === 1),
}));

/** Expects all backups to have executed the same slots, and returns those slots. */
function agreed(stage: PbftStage): readonly string[] {
  for (const id of BACKUPS) expect(stage.executed(id)).toEqual(stage.executed(1));
  return stage.executed(1);
}

describe("normal-case", () => {
  test("a request takes five message delays and 2n(n − 1) messages between replicas", () => {
    const stage = order();
    expect(REPLICAS.map((id) => stage.executed(id))).toEqual([["A"], ["A"], ["A"], ["A"]]);
    expect(delaysUntilAnswer(stage)).toBe(5);
    expect(messagesBetweenReplicas(stage)).toBe(2 * SIZES.n * (SIZES.n - 1));
    expect(stage.emitted("rejected")).toEqual([]);
  });

  test.each(SETS_OF_BACKUPS)("with backups $ids down, A is executed only if a quorum is left", ({ ids }) => {
    const stage = order(ids);
    stage.pass(() => false);
    const up = REPLICAS.filter((id) => !ids.includes(id));
    expect(REPLICAS.filter((id) => stage.hasExecuted(id, "A"))).toEqual(up.length >= SIZES.strong ? up : []);
  });
});

describe("view-change", () => {
  test("the story's run stalls with A prepared, and view 1 executes A before B", () => {
    const stage = crashWhileProposing([1, 2]);
    expect(preparedInFirstView(stage)).toEqual([1, 2]);
    expect(executors(stage)).toEqual([]);
    expect(agreed(replacePrimary(stage))).toEqual(["A", "B"]);
    expect(stage.emitted("execute").filter(({ effect }) => effect.certificate.view !== 1)).toEqual([]);
  });

  test.each(SETS_OF_BACKUPS)("a proposal that reached $ids keeps its slot exactly if it was prepared", ({ ids }) => {
    const stage = replacePrimary(crashWhileProposing(ids));
    const isPrepared = ids.length >= SIZES.strong - 1;
    expect(preparedInFirstView(stage)).toEqual(isPrepared ? ids : []);
    expect(proposals(carriedOver(stage))).toBe(isPrepared ? "A in slot 1" : "nothing");
    expect(agreed(stage)).toEqual(isPrepared ? ["A", "B"] : ["B"]);
    stage.submit("A", BACKUPS);
    stage.pass(() => BACKUPS.every((id) => stage.hasExecuted(id, "A")));
    expect([...agreed(stage)].sort()).toEqual(["A", "B"]);
  });

  test("after a crash at any message, the survivors keep whatever the old primary executed", () => {
    const outcomes = new Set<string>();
    for (let delivered = 0; delivered <= order().arrivals.length; delivered++) {
      const stage = new PbftStage();
      stage.submit("A", [0]);
      stage.deliver(() => stage.arrivals.length >= delivered);
      stage.crash(0);
      const before = stage.executed(0);
      const slots = agreed(replacePrimary(stage));
      expect(slots.slice(0, before.length)).toEqual(before);
      outcomes.add(`${before.join()} → ${slots.join()}`);
    }
    expect([...outcomes]).toEqual([" → B", " → A,B", "A → A,B"]);
  });
});

describe("equivocation", () => {
  const CHOICES: readonly (readonly Request[])[] = [[], ["A"], ["B"], ["A", "B"], ["B", "A"]];
  const LIES: readonly Lie[] = CHOICES.flatMap((first) =>
    CHOICES.flatMap((second) =>
      CHOICES.flatMap((third) => [false, true].map((commits) => ({ proposed: [first, second, third], commits }))),
    ),
  );

  test("the story's run stalls without proof, and view 1 executes A before B", () => {
    const stage = equivocate({ proposed: [["A"], ["A"], ["B"]] });
    expect(preparedInFirstView(stage)).toEqual([1, 2]);
    expect(executors(stage)).toEqual([]);
    expect(proofs(stage)).toEqual([]);
    expect(agreed(retry(stage))).toEqual(["A", "B"]);
    expect(BACKUPS.map((id) => stage.status(id)?.view)).toEqual([1, 1, 1]);
  });

  test("a backup that gets both proposals holds proof against r0, and leaves before any timer has run", () => {
    const stage = equivocate({ proposed: [["A"], ["A"], ["B", "A"]] });
    expect(proofs(stage)).toMatchObject([{ at: 3, first: { sender: 0, seq: 1 }, second: { sender: 0, seq: 1 } }]);
    expect(stage.emitted("view-left")).toMatchObject([{ at: 3, atMs: 0 }]);
  });

  test("what two backups executed with the liar's COMMITs also reaches the backup that was told otherwise", () => {
    const stage = equivocate({ proposed: [["A"], ["B"], ["B"]], commits: true });
    expect(executors(stage)).toEqual([2, 3]);
    expect(firstSlot(retry(stage))).toBe("B");
  });

  test("no lie gets two requests prepared, splits the backups or keeps a request from being executed", () => {
    for (const lie of LIES) {
      const stage = retry(equivocate(lie));
      const votes = stage.emitted("vote").flatMap(({ at, effect }) => (at === 0 ? [] : [effect.vote]));
      const prepared = votes.filter(({ phase, view }) => phase === "commit" && view === 0);
      expect(new Set(prepared.map(({ digest }) => digest)).size, JSON.stringify(lie)).toBeLessThanOrEqual(1);
      // A new primary that lacks a carried batch may order its request again. Client sessions filter such repeats.
      const requests = agreed(stage).flatMap((slot) => slot.split("+"));
      expect([...new Set(requests)].sort(), JSON.stringify(lie)).toEqual(["A", "B"]);
    }
  }, 60_000);
});
