/** Bundles that claim a turn: how the primary serves them, and how a backup holds it to that. */
import { mintVerified, type Bundle, type Effect } from "@narses/core";
import { describe, expect, test } from "vitest";
import { bench, bundle, committedOf, configOf, EPOCH, makeBatch, WALL_MS, type Bench } from "../support/helpers.ts";
import { backup, decisionOf, enter, only, upTo, WIDE_WINDOW } from "../support/steps.ts";

const claim = (name: string, owner = name): Bundle => ({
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

  test("puts one claim into each batch, beside the other bundles", () => {
    const batches = batchesAfter((b) => [claim("a"), claim("b"), bundle("c")].forEach((one) => submit(b, one)));
    expect(batches).toEqual([[claim("a"), bundle("c")], [claim("b")]]);
  });

  test.each([3, 100])("keeps a relayed claim apart from its own, in batches of up to %i operations", (max) => {
    const arrive = (b: Bench) => {
      for (const one of [bundle("c"), claim("a")]) submit(b, one);
      b.from(1, { type: "forward", bundle: claim("b") });
      submit(b, bundle("d"));
    };
    expect(batchesAfter(arrive, { batchOperationsMax: max, bundleOperationsMax: 1 })).toEqual([
      [bundle("c"), claim("a"), bundle("d")],
      [claim("b")],
    ]);
  });

  test("serves the keys in turn, and an approved reconfiguration before them", () => {
    const batches = batchesAfter((b) => {
      for (const one of [claim("a"), claim("b1", "b"), claim("b2", "b"), claim("c")]) submit(b, one);
      submit(b, claim("plan"), { isUrgent: true });
    });
    expect(batches.flat()).toEqual([claim("a"), claim("plan"), claim("b1", "b"), claim("c"), claim("b2", "b")]);
  });

  test("serves the claim that a backup relays before its own line, but only one at a time for each backup", () => {
    const batches = batchesAfter((b) => {
      for (const i of upTo(5)) submit(b, claim(`own ${i}`));
      for (const i of upTo(5)) b.from(1, { type: "forward", bundle: claim(`liar ${i}`) });
      b.from(2, { type: "forward", bundle: claim("own 5") });
    });
    expect(batches.flat().slice(0, 3)).toEqual([claim("own 1"), claim("liar 1"), claim("own 5")]);
  });
});

describe("a backup", () => {
  test("relays and times only the first claim of its line, also in a new view", () => {
    const b = backup();
    expect(relayed([...submit(b, claim("a")), ...submit(b, claim("b"))])).toEqual([claim("a")]);
    expect(relayed([...enter(b, 1), ...b.tick()])).toEqual([claim("a")]);
    b.from(2, decisionOf(1, makeBatch(EPOCH, WALL_MS, [claim("a")]), 1));
    expect(relayed(b.executed(1))).toEqual([claim("b")]);
  });

  test("relays all its other bundles at once in a new view", () => {
    const b = backup();
    for (const name of ["a", "b"]) b.request(name);
    expect(relayed(enter(b, 1))).toEqual([bundle("a"), bundle("b")]);
  });

  test("holds a repeated claim once, and no more claims than its bound", () => {
    const b = backup({ pendingBundlesMax: 4 });
    for (const name of ["first", "plan", "last"]) {
      submit(b, claim(name), { isUrgent: name === "plan" });
      submit(b, claim(name));
    }
    expect(b.status().pendingBundles).toBe(3);
    for (const i of upTo(3)) submit(b, claim(`further ${i}`));
    expect(b.status().pendingBundles).toBe(4);
  });
});
