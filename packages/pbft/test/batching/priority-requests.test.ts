/** Priority requests: how the primary serves them, and how a backup holds it to that. */
import { mintVerified, type Bundle, type Effect } from "@narses/core";
import { describe, expect, test } from "vitest";
import { bench, bundle, committedOf, configOf, EPOCH, makeBatch, WALL_MS, type Bench } from "../support/helpers.ts";
import { backup, decisionOf, enter, only, upTo, WIDE_WINDOW } from "../support/steps.ts";

const priorityRequest = (name: string, owner = name): Bundle => ({
  ...bundle(name),
  client: bundle(owner).client,
  claimsTurn: true,
});
const submit = (b: Bench, one: Bundle, more = {}) => b.step({ type: "request", bundle: mintVerified(one), ...more });
const relayed = (effects: readonly Effect[]) =>
  only("send", effects).flatMap(({ message }) => (message.type === "forward" ? [message.bundle] : []));

describe("the primary", () => {
  /** Holds the pipeline while `arrive` runs, and returns the batches that follow. */
  function batchesAfter(arrive: (b: Bench) => void, parameters = {}) {
    const b = bench(configOf(0, 4, { ...WIDE_WINDOW, pipelineDepth: 1, ...parameters }));
    let [proposal] = only("pre-prepare", b.request("first"));
    arrive(b);
    const batches: (readonly Bundle[])[] = [];
    while (proposal?.batch !== undefined) {
      const { seq, batch, digest } = proposal;
      b.from(2, { type: "decision", certificate: committedOf(0, seq, digest, [1, 2, 3]), batch });
      [proposal] = only("pre-prepare", b.executed(seq));
      b.tick();
      if (proposal?.batch !== undefined) batches.push(proposal.batch.bundles);
    }
    return batches;
  }

  test("puts one priority request into each batch, beside the other bundles", () => {
    const batches = batchesAfter((b) =>
      [priorityRequest("a"), priorityRequest("b"), bundle("c")].forEach((one) => submit(b, one)),
    );
    expect(batches).toEqual([[priorityRequest("a"), bundle("c")], [priorityRequest("b")]]);
  });

  test.each([3, 100])(
    "keeps a relayed priority request apart from its own, in batches of up to %i operations",
    (max) => {
      const arrive = (b: Bench) => {
        for (const one of [bundle("c"), priorityRequest("a")]) submit(b, one);
        b.from(1, { type: "forward", bundle: priorityRequest("b") });
        submit(b, bundle("d"));
      };
      expect(batchesAfter(arrive, { batchOperationsMax: max, bundleOperationsMax: 1 })).toEqual([
        [bundle("c"), priorityRequest("a"), bundle("d")],
        [priorityRequest("b")],
      ]);
    },
  );

  test("serves the keys in turn, and an approved reconfiguration before them", () => {
    const batches = batchesAfter((b) => {
      for (const one of [
        priorityRequest("a"),
        priorityRequest("b1", "b"),
        priorityRequest("b2", "b"),
        priorityRequest("c"),
      ])
        submit(b, one);
      submit(b, priorityRequest("plan"), { isUrgent: true });
    });
    expect(batches.flat()).toEqual([
      priorityRequest("a"),
      priorityRequest("plan"),
      priorityRequest("b1", "b"),
      priorityRequest("c"),
      priorityRequest("b2", "b"),
    ]);
  });

  test("serves the priority request that a backup relays before its own line, but only one at a time for each backup", () => {
    const batches = batchesAfter((b) => {
      for (const i of upTo(5)) submit(b, priorityRequest(`own ${i}`));
      for (const i of upTo(5)) b.from(1, { type: "forward", bundle: priorityRequest(`liar ${i}`) });
      b.from(2, { type: "forward", bundle: priorityRequest("own 5") });
    });
    expect(batches.flat().slice(0, 3)).toEqual([
      priorityRequest("own 1"),
      priorityRequest("liar 1"),
      priorityRequest("own 5"),
    ]);
  });
});

describe("a backup", () => {
  test("relays and times only the first priority request of its line, also in a new view", () => {
    const b = backup();
    expect(relayed([...submit(b, priorityRequest("a")), ...submit(b, priorityRequest("b"))])).toEqual([
      priorityRequest("a"),
    ]);
    expect(relayed([...enter(b, 1), ...b.tick()])).toEqual([priorityRequest("a")]);
    b.from(2, decisionOf(1, makeBatch(EPOCH, WALL_MS, [priorityRequest("a")]), 1));
    expect(relayed(b.executed(1))).toEqual([priorityRequest("b")]);
  });

  test("relays all its other bundles at once in a new view", () => {
    const b = backup();
    for (const name of ["a", "b"]) b.request(name);
    expect(relayed(enter(b, 1))).toEqual([bundle("a"), bundle("b")]);
  });

  test("holds a repeated priority request once, and no more priority requests than its bound", () => {
    const b = backup({ pendingBundlesMax: 4 });
    for (const name of ["first", "plan", "last"]) {
      submit(b, priorityRequest(name), { isUrgent: name === "plan" });
      submit(b, priorityRequest(name));
    }
    expect(b.status().pendingBundles).toBe(3);
    for (const i of upTo(3)) submit(b, priorityRequest(`further ${i}`));
    expect(b.status().pendingBundles).toBe(4);
  });
});
