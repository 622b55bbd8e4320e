/** A cluster shrinks from ten replicas to four, and replica 0 decides when it may enter the new epoch. */
import { Epochs } from "@narses/client";
import { epoch, replicaId, type ClientTransport } from "@narses/core";
import { encodePayload } from "@narses/wire";
import { expect, onTestFinished, test, vi } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { linkOf, own } from "../../execution/test/support/links.ts";
import { clusterOf } from "../../execution/test/support/members.ts";
import { Interrupted } from "../src/base/supervision.ts";
import { dependsOnLeavers, untilCaughtUp, type StateStatus } from "../src/epochs/catch-up.ts";
import { EpochManager } from "../src/epochs/epoch-manager.ts";
import { recordingLogger } from "./support/fakes.ts";

const LAST_SLOT = 16;

async function shrunkTo(n: number) {
  const epochs = new Epochs(clusterOf(10));
  epochs.add(await linkOf(epochs.first, LAST_SLOT, { ...clusterOf(n), epoch: epoch(1) }, own(3, 4, 5, 6, 7, 8, 9)));
  return epochs;
}

/** Returns a transport on which the replicas `movedOn` answer with the link. */
function answering(epochs: Epochs, movedOn: readonly number[]): ClientTransport {
  const value = encodePayload(epochs.linksAfter(0));
  const frame = epochs.current.codec.encodeToClient({ type: "call-result", id: 1, ok: true, value });
  return {
    start: async ({ onFrame }) => movedOn.forEach((id) => onFrame(replicaId(id), frame)),
    send: () => true,
    stop: async () => undefined,
  };
}

const NO_STATE = { durableSeq: 0 };

test.each<[string, (seconds: number) => object, number[], string]>([
  ["has everything", () => ({}), [], "goes on after 0 s"],
  ["lacks only old blocks", () => ({ backfill: { blocksLeft: 5 } }), [], "goes on after 0 s"],
  ["is still installing the state", () => ({ transfer: { pagesHere: 1 } }), [], "waits"],
  ["lacks the state, which only others than those that stay claim", () => NO_STATE, [4, 5], "waits"],
  ["lacks the state, which no other that stays has", () => NO_STATE, [], "waits"],
  ["lacks the state, which f + 1 that stay have", () => NO_STATE, [1, 2], "goes on after 0 s"],
  ["gets no state, which one that stays claims to have", () => NO_STATE, [1], "gives up after 30 s"],
  ["gets pages while a liar claims the state", (s) => ({ ...NO_STATE, transfer: { pagesHere: s } }), [1], "waits"],
])("a replica that %s", async (_what, heldAt, movedOn, expected) => {
  const epochs = await shrunkTo(4);
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const seconds = () => Math.floor(Date.now() / 1_000);
  const whole = { durableSeq: LAST_SLOT, transfer: null };
  let outcome = "waits";
  void untilCaughtUp({
    epochs,
    epoch: 0,
    status: () => ({ ...whole, ...heldAt(seconds()) }) as unknown as StateStatus,
    dial: () => answering(epochs, movedOn),
    timers: { set: (ms, callback) => setTimeout(callback, ms), clear: (timer) => clearTimeout(timer as number) },
    signal: new AbortController().signal,
  }).then((isWhole) => (outcome = `${isWhole ? "goes on" : "gives up"} after ${seconds()} s`));
  await vi.advanceTimersByTimeAsync(100_000);
  expect(outcome).toBe(expected);
});

test("only a staying replica waits, only in the old epoch, and only if less than a quorum stays", async () => {
  const [few, quorum] = [await shrunkTo(6), await shrunkTo(7)];
  expect(dependsOnLeavers(few, 0, replicaId(0))).toBe(true);
  expect(dependsOnLeavers(few, 0, replicaId(9))).toBe(false);
  expect(dependsOnLeavers(few, 1, replicaId(0))).toBe(false);
  expect(dependsOnLeavers(quorum, 0, replicaId(0))).toBe(false);
});

test("a replica that is interrupted while it catches up stores the link before it opens the next epoch", async () => {
  const [link] = (await shrunkTo(4)).linksAfter(0);
  const epochs = new Epochs(clusterOf(10));
  const steps: string[] = [];
  let end = (_error?: Error): void => undefined;
  const status = () => ({ ...NO_STATE, replica: 0, transfer: null, backfill: null }) as unknown as StateStatus;
  const manager = new EpochManager({
    epochs,
    scheduler: { after: () => ({ stop: () => undefined }) },
    logger: recordingLogger(),
    isMember: () => true,
    join: async () => undefined,
    storeLinks: () => void steps.push("store"),
    dial() {
      steps.push("catch up");
      end(new Interrupted());
      return answering(epochs, []);
    },
    async open({ onEpochEnd }) {
      steps.push(`open ${epochs.current.cluster.epoch}`);
      if (steps.length === 1) onEpochEnd(link as Uint8Array);
      const ended = new Promise<Error | undefined>((resolve) => (end = resolve));
      const core = { ended, status, resign: async () => undefined, stop: async () => end() };
      return { core, close: async () => undefined };
    },
  });
  await manager.start();
  await until("the next epoch is open", () => steps.includes("open 1"));
  await manager.stop();
  expect(steps).toEqual(["open 0", "catch up", "store", "open 1"]);
});
