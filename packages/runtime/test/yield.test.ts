/**
 * A long execution backlog yields to the event loop, so that the rest of the process and its other replicas can run.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { seqNum, type SeqNum } from "@narses/core";
import { expect, test } from "vitest";
import { EXECUTION_MS_MAX } from "../src/limits.ts";
import { newCounters } from "../src/telemetry/counters.ts";
import { newMeasures } from "../src/telemetry/distribution.ts";
import { createExecution, type Execution, type ExecutionOptions } from "../src/loop/execution-queue.ts";

/** Creates an execution queue whose slots each take `slotMs` on a fake clock. */
function executionOf(slotMs: number, executed: (seq: SeqNum) => void): Execution {
  let nowMs = 0;
  const execute = (seq: SeqNum): unknown => {
    nowMs += slotMs;
    executed(seq);
    return { block: { header: { seq }, batch: undefined }, bundles: [], evictions: [], operations: 1 };
  };
  const ignore = (): void => undefined;
  const options = {
    executor: { execute },
    blocks: { head: undefined, put: ignore },
    state: {},
    pending: { executed: () => [] },
    admission: { doneNow: ignore },
    replies: { executed: ignore },
    counters: newCounters(),
    measures: newMeasures(() => nowMs),
    input: ignore,
    nextDue: ignore,
    wake: () => void setImmediate(() => execution.run()),
    fatal: (error: unknown) => expect(error).toBeUndefined(),
  };
  const execution = createExecution(options as unknown as ExecutionOptions);
  return execution;
}

const push = (execution: Execution, count: number): void => {
  for (let seq = 1; seq <= count; seq++)
    execution.push({ type: "execute", seq: seqNum(seq) } as Parameters<Execution["push"]>[0]);
};

test("two replicas with slow slots take turns and let timers run, while fast slots run without a pause", async () => {
  const order: string[] = [];
  const [a, b] = ["a", "b"].map((name) => executionOf(EXECUTION_MS_MAX, (seq) => void order.push(`${name}${seq}`))) as [
    Execution,
    Execution,
  ];
  const watch = setInterval(() => void (order.at(-1) !== "." && order.push(".")), 1);
  for (const execution of [a, b]) push(execution, 3);
  for (const execution of [a, b]) execution.run();
  expect([order, a.ready]).toEqual([["a1", "b1"], false]);
  while (!order.includes("b3")) await sleep(5);
  clearInterval(watch);
  expect(order.slice(0, order.indexOf("b3") + 1)).toEqual(["a1", "b1", ".", "a2", ".", "b2", ".", "a3", ".", "b3"]);
  const quick: number[] = [];
  const execution = executionOf(EXECUTION_MS_MAX / 100, (seq) => void quick.push(seq));
  push(execution, 50);
  execution.run();
  expect(quick.length).toBe(50);
});
