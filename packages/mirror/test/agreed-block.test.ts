/** Fetches one block from four scripted replicas, which answer in the order of their ids. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { Epochs } from "@narses/client";
import { digest, epoch, NarsesError } from "@narses/core";
import { expect, test } from "vitest";
import { Forger } from "../../execution/test/support/forger.ts";
import { linkOf, own } from "../../execution/test/support/links.ts";
import { clusterOf } from "../../execution/test/support/members.ts";
import { fetchAgreedBlock } from "../src/fetch/agreed-block.ts";

const OTHER = digest("ab".repeat(32));
const epochs = new Epochs(clusterOf(4));
const genuine = new Forger(epochs.first, own(0, 1, 2), 5).block();
const uncertified = new Forger(epochs.first, own(0, 1), 5).block();
/** The commit certificate of this block is valid, because it does not cover the state root. */
const otherState = new Forger(epochs.first, own(0, 1, 2), 5, { stateRoot: OTHER }).block();
const SILENT = new Promise<never>(() => undefined);
const REFUSED = new NarsesError("CALL_FAILED", "the replica refuses");

/** Returns the block, the error or "waiting". No answer needs a timer, so one turn of the event loop is enough. */
async function fetchFrom(answers: readonly unknown[], seq: number | "latest" = 5) {
  const accused: number[] = [];
  const call = async (replica: number): Promise<unknown> => {
    const answer: unknown = await answers[replica];
    if (answer instanceof Error) throw answer;
    return answer;
  };
  const fetching = fetchAgreedBlock({ client: { call }, epochs }, seq, (replica) => void accused.push(replica));
  const outcome = await Promise.race([fetching.catch((error: unknown) => error), nextTurn("waiting")]);
  return { outcome, accused };
}

test("the first valid copy is returned once f + 1 replicas agree, without waiting for the others", async () => {
  expect(await fetchFrom([genuine, SILENT, SILENT, SILENT])).toEqual({ outcome: "waiting", accused: [] });
  expect(await fetchFrom([genuine, genuine, SILENT, SILENT])).toMatchObject({
    outcome: { seq: 5, bytes: genuine, replica: 0 },
    accused: [],
  });
});

test.each([
  ["another state root", otherState],
  ["the agreed header and too few COMMITs", uncertified],
])("a block with %s is not returned, and its sender is reported", async (_, forged) => {
  expect(await fetchFrom([forged, genuine, genuine, SILENT])).toMatchObject({
    outcome: { bytes: genuine, replica: 1 },
    accused: [0],
  });
});

test("the caller hears nothing of an answer that arrives after the block was found", async () => {
  expect(await fetchFrom([genuine, genuine, otherState, SILENT])).toMatchObject({ outcome: { seq: 5 }, accused: [] });
});

test("the fetch fails as soon as fewer than f + 1 replicas can still answer", async () => {
  expect((await fetchFrom([REFUSED, REFUSED, SILENT, SILENT])).outcome).toBe("waiting");
  expect((await fetchFrom([REFUSED, REFUSED, REFUSED, SILENT])).outcome).toBe(REFUSED);
});

test("the fetch fails as UNAVAILABLE if neither a block nor an error has f + 1 replicas behind it", async () => {
  const { outcome } = await fetchFrom([genuine, otherState, REFUSED, "not a block"]);
  expect(outcome).toMatchObject({ code: "UNAVAILABLE" });
});

test("one replica alone cannot name the latest block", async () => {
  const head = { seq: 5, block: OTHER, stateRoot: OTHER };
  expect((await fetchFrom([head, REFUSED, REFUSED, REFUSED], "latest")).outcome).toBe(REFUSED);
});

test("the replicas are asked again if their epoch turns out to have ended during the fetch", async () => {
  const learning = new Epochs(clusterOf(4));
  const link = await linkOf(learning.first, 24, { ...clusterOf(4), epoch: epoch(1) }, own(0, 1, 2));
  const call = (): Promise<unknown> => Promise.resolve(learning.count === 1 ? otherState : genuine);
  const fetching = fetchAgreedBlock({ client: { call }, epochs: learning }, 5);
  learning.add(link);
  expect((await fetching).bytes).toEqual(genuine);
});
