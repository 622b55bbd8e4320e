import { describe, expect, test } from "vitest";
import { countBatch, problemOf, toCsv, toPage, type Protocol } from "../../src/complexity/index.ts";
import { countCase, counting } from "../../src/complexity/count.ts";
import { exponentOf } from "../../src/complexity/report/plot.ts";
import { parametersOf, stepsOf, type Case, type Step } from "../../src/complexity/scenario.ts";

test.each<Protocol>(["pbft", "linear", "raft", "paxos"])(
  "%s meets its closed forms with any tolerated number of crashes",
  (protocol) => {
    let clusters = 0;
    for (let n = 3; n <= 14; n++) {
      for (let crashed = 0; problemOf({ protocol, n, crashed }) === undefined; crashed++, clusters++) {
        const { counted, closedForm } = countBatch(
          { protocol, n, crashed },
          { operations: 1 + 20 * crashed, payloadBytes: 70 * n },
        );
        expect(counted, `n = ${n}, ${crashed} crashed`).toEqual(closedForm);
      }
    }
    expect(clusters).toBeGreaterThan(30);
  },
);

test("with 16 replicas, linear mode takes 75 messages and 7 delays, and plain PBFT 480 and 5", () => {
  const costOf = (protocol: Protocol) =>
    countBatch({ protocol, n: 16, crashed: 0 }, { operations: 1, payloadBytes: 128 }).counted;
  expect([costOf("linear"), costOf("pbft")]).toMatchObject([
    { messages: 75, delays: 7 },
    { messages: 480, delays: 5 },
  ]);
});

const FOUR = { n: 4, crashed: 0, operations: 1, payloadBytes: 128, scenario: "batch", slots: 0, open: 0 } as const;

test("a bundle above 8 KiB travels from its client to every replica, and the proposal only names it", () => {
  const ofSize = (bytes: number) => countCase({ ...FOUR, protocol: "pbft", payloadBytes: bytes - 133 });
  expect(ofSize(8_192)).toMatchObject({ requests: { messages: 1, bytes: 8_192 }, counted: { bytes: 27_576 } });
  expect(ofSize(8_193)).toMatchObject({ requests: { messages: 4 }, counted: { bytes: 3_078 }, busiestBytes: 882 });
});

test.each<Protocol>(["pbft", "linear", "raft", "paxos", "classic"])(
  "%s meets the closed forms of every scenario",
  (protocol) => {
    for (const settings of [
      { operations: 260 }, // This batch has a large bundle and a small one.
      { scenario: "checkpoint", slots: 3 },
      { scenario: "view-change" },
      { scenario: "view-change", slots: 3, open: 1, operations: 100 },
      { scenario: "view-change", slots: 40, open: 8 },
    ] as const) {
      for (const size of [{}, { n: 8, crashed: 1 }]) {
        const { counted, closedForm } = countCase({ ...FOUR, protocol, ...size, ...settings });
        expect(closedForm, JSON.stringify(settings)).toMatchObject({
          messages: counted.messages,
          bytes: counted.bytes,
        });
      }
    }
  },
);

describe.each<Protocol>(["pbft", "raft"])("%s gives no counts for a scenario that did not take place", (protocol) => {
  const VIEW_CHANGE = { scenario: "view-change", slots: 3, open: 1 } as const;
  const CHECKPOINT = { scenario: "checkpoint", slots: 3 } as const;
  const without = (type: Step["type"]) => (steps: readonly Step[]) => steps.filter((step) => step.type !== type);
  const withoutLast = (steps: readonly Step[]) => steps.slice(0, -1);
  const countingLate = (steps: readonly Step[]): Step[] => [...steps, { type: "count" }];
  const crashingBackup = (steps: readonly Step[]) =>
    steps
      .map((step) => (step.type === "crash" && step.replicas[0] === 0 ? { ...step, replicas: [3] } : step))
      .slice(0, -1);

  test.each<[string, Partial<Case>, (steps: readonly Step[]) => readonly Step[]]>([
    ["0 replicas had crashed instead of 1", { crashed: 1 }, without("crash")],
    ["the batch was not decided", {}, without("submit")],
    ["the primary had not crashed", VIEW_CHANGE, crashingBackup],
    ["the open slots were decided before the crash", VIEW_CHANGE, without("lose")],
    ["there is no new primary", VIEW_CHANGE, withoutLast],
    ["the new primary has not decided the open slots", { ...VIEW_CHANGE, open: 2 }, without("submit")],
    ["the checkpoint was stable before the count", CHECKPOINT, countingLate],
    ["the checkpoint did not become stable", CHECKPOINT, withoutLast],
  ])("it notices that %s", (problem, settings, spoil) => {
    const one = { ...FOUR, protocol, ...settings };
    expect(() => [...counting(one, spoil(stepsOf(one, 0, parametersOf(one))))]).toThrow(problem);
  });
});

test("a view change of 16 replicas with 8 open slots takes less than a megabyte, however many are decided", () => {
  const bytesAfter = (slots: number) =>
    countCase({ ...FOUR, protocol: "pbft", n: 16, scenario: "view-change", slots, open: 8 }).counted.bytes;
  const bytes = bytesAfter(8);
  expect(bytes).toBeLessThan(1e6);
  expect(bytesAfter(30)).toBe(bytes);
});

test("the fitted exponent is that of n, whatever the x axis shows, and needs two sizes", () => {
  const cubic = [1, 2, 5].map((f) => ({ x: f, n: 3 * f + 1, y: 7 * (3 * f + 1) ** 3 }));
  expect([exponentOf(cubic), exponentOf(cubic.slice(0, 1))]).toEqual([3, NaN]);
});

test("a program writes its own rows as CSV and as a page", () => {
  const row = countBatch({ protocol: "pbft", n: 4, crashed: 0 }, { operations: 100, payloadBytes: 128 });
  expect(toCsv([row]).split("\r\n")[1]).toBe("pbft,4,0,100,128,24,24,3078,3078,8,8,16,16,8,8,5,5");
  expect(toPage([row], "mine").match(/<svg /g)).toHaveLength(6);
});
