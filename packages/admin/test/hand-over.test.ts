/** Replica 3 is being replaced and lies in its status. It must not delay the step that removes it. */
import { ConnectedClient } from "@narses/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { clusterOf } from "../../execution/test/support/members.ts";
import { HandOver } from "../src/change/hand-over.ts";

const HASH = "0".repeat(64);
const current = clusterOf(4);
const replicas = current.replicas.map((one) => (one.id === 3 ? { ...one, publicKey: HASH } : one));
const step = { current, next: { ...current, epoch: 1, replicas } };

/** `firstAt` gives the first block that each replica claims in a round of questions. Returns the number of rounds. */
async function roundsBeforeStep(firstAt: (round: number) => readonly number[]) {
  const spy = vi.spyOn(ConnectedClient, "partsOf").mockReturnValue({ transport: {} } as never);
  onTestFinished(() => spy.mockRestore());
  let calls = 0;
  const client = {
    epochs: { current: { cluster: current }, of: () => ({ cluster: current }) },
    status: () => ({ connected: [0, 1, 2, 3], missing: [] }),
    call: async (replica: number) => ({
      uptimeMs: 0,
      release: "0.8.0",
      features: [],
      appVersions: { latest: 1 },
      halted: null,
      engine: { view: 0, active: true, primary: 0, stableSeq: 100 },
      head: { seq: 100, block: HASH, stateRoot: HASH },
      history: { held: [{ first: firstAt(calls++ >> 2)[replica], last: 100 }], keepsFrom: 1, keepsAll: true },
    }),
  };
  const task = { signal: new AbortController().signal, timeoutMs: 30_000, report: () => undefined };
  await new HandOver({ ...task, client, plan: [step] } as never).beforeStep(step as never);
  return calls / 4;
}

test("a step does not wait for blocks that only the leaving replica claims", async () => {
  expect(await roundsBeforeStep(() => [50, 50, 50, 1])).toBe(1);
});

test("a step does not wait for blocks that the leaving replica claims to lack", async () => {
  expect(await roundsBeforeStep(() => [1, 1, 50, 99])).toBe(1);
});

test("a step waits until a second staying member has the blocks that a correct replica holds", async () => {
  expect(await roundsBeforeStep((round) => [1, 3 - round, 50, 1])).toBe(3);
});
