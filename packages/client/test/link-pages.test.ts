/** A client fetches a long chain page by page, and only for as long as a replica proves new epochs. */
import { replicaId } from "@narses/core";
import { expect, test } from "vitest";
import { chainOf } from "../../execution/test/support/links.ts";
import { clusterOf } from "../../execution/test/support/members.ts";
import { Epochs } from "../src/epochs/epochs.ts";
import { pageOfLinks } from "../src/epochs/link-pages.ts";
import { Follower } from "../src/epochs/live.ts";
import { systemTimers } from "../src/support/timers.ts";

const MIB = 1 << 20;
const ignore = (): void => undefined;
/** Long addresses make each link a little larger than half a MiB. */
const founded = clusterOf(4);
const replicas = founded.replicas.map((replica) => ({ ...replica, addresses: ["/".repeat(MIB / 8)] }));
const complete = await chainOf({ ...founded, replicas }, 20);

/** Lets a client ask one replica, and returns the epoch that it reaches and the epochs after which it has asked. */
async function fetchFrom(
  answer: (after: number, epochs: Epochs) => readonly Uint8Array[],
): Promise<[number, number[]]> {
  const epochs = new Epochs(complete.first.cluster);
  const asked: number[] = [];
  const follower = new Follower({
    epochs,
    transport: {},
    timers: systemTimers,
    retryMs: 1_000,
    isConnected: () => true,
    async ask(_replica, _method, params) {
      const { after } = params as { after: number };
      if (asked.push(after) > 20) throw new RangeError("the client does not stop asking");
      return answer(after, epochs);
    },
    followed: ignore,
    onUnreadable: ignore,
    logger: { debug: ignore, info: ignore, warn: ignore, error: ignore },
  });
  follower.suspects(replicaId(0));
  await follower.settled();
  return [epochs.current.cluster.epoch, asked];
}

test("a client asks for the next page until one is not full", async () => {
  expect(await fetchFrom((after) => pageOfLinks(complete, after))).toEqual([20, [0, 8, 16]]);
});

test("a replica that repeats a full page, or fills one with rubbish, is not asked again", async () => {
  expect(await fetchFrom(() => pageOfLinks(complete, 0))).toEqual([8, [0, 8]]);
  expect(await fetchFrom((after) => [...complete.linksAfter(after, 1), new Uint8Array(4 * MIB)])).toEqual([1, [0]]);
});

test("a replica whose page another one has delivered first is not asked for the next", async () => {
  const overtaken = (after: number, epochs: Epochs): readonly Uint8Array[] => {
    const page = pageOfLinks(complete, after);
    epochs.follow(page, after);
    return page;
  };
  expect(await fetchFrom(overtaken)).toEqual([8, [0]]);
});

test("a page leaves out a last link that would burst a client's queue, unless that link is alone", () => {
  const pageOf = (...mebibytes: readonly number[]): number =>
    pageOfLinks({ linksAfter: () => mebibytes.map((size) => new Uint8Array(size * MIB)) }, 0).length;
  expect([pageOf(3, 4), pageOf(3, 5), pageOf(8)]).toEqual([2, 1, 1]);
});
