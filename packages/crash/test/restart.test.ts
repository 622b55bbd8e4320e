/** Tests what both engines conclude from the vote log and the state that they find at a restart. */
import { seqNum } from "@narses/core";
import { describe, expect, test } from "vitest";
import type { CrashProtocol } from "../src/index.ts";
import { Driver } from "./driver.ts";
import { ENGINES } from "./engines.ts";
import { configOf, digestOf, toolsOf } from "./makers.ts";

const nonce = digestOf("nonce");
const baseAt = (seq: number): CrashProtocol["record"] => {
  const target = { seq: seqNum(seq), term: 0, root: digestOf(`root ${seq}`) };
  return { type: "base", target };
};

describe.each(ENGINES)("%s", (_, adapter) => {
  function restart(
    records: readonly CrashProtocol["record"][],
    executed: number,
    { blank = false, epochStart = 0 } = {},
  ): Driver<CrashProtocol> {
    const config = { ...configOf(0, 3), baseSeq: seqNum(epochStart) };
    const recovered = { records, executedSeq: seqNum(executed), memory: { nonce, blank } };
    const replica = new Driver(adapter.create(config, toolsOf(), recovered), { records });
    replica.start();
    return replica;
  }

  test("a replica does not write the base of its log again", () => {
    expect(restart([baseAt(4)], 4).records).toEqual([baseAt(4)]);
  });

  test("a replica whose state is older than the base of its log continues from that state, and does not vote", () => {
    const { engine } = restart([baseAt(8)], 4);
    expect(engine.status()).toMatchObject({ stableSeq: 4, executedSeq: 4, silence: { cause: "amnesia" } });
  });

  test("the target of a state transfer becomes the base of the log only if that state has arrived", () => {
    const target = { seq: seqNum(8), term: 0, root: digestOf("root 8") };
    const records = [baseAt(4), { type: "target", target }] as const;
    expect([4, 8].map((executed) => restart(records, executed).engine.status().stableSeq)).toEqual([4, 8]);
  });

  test("a replica counts as blank only if it has neither records nor a state", () => {
    const blank = restart([], 0, { blank: true });
    const withRecords = restart([{ type: "whole" }], 0, { blank: true });
    const withState = restart([], 8, { blank: true, epochStart: 8 });
    const mayVote = [blank, withRecords, withState].map(({ engine }) => engine.status().silence === undefined);
    expect(mayVote).toEqual([false, true, true]);
  });
});
