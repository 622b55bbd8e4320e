/** Linearizable reads of a mirror, on virtual time, against four replicas that are far away, silent or lying. */
import { Epochs } from "@narses/client";
import { NarsesError } from "@narses/core";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { clusterOf } from "../../execution/test/support/members.ts";
import { Freshness, type FreshnessOptions } from "../src/follow/freshness.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const timers = {
  now: () => Date.now(),
  set: (ms: number, callback: () => void) => setTimeout(callback, ms),
  clear: (timer: unknown) => clearTimeout(timer as never),
};

/** `markOf` returns what a replica answers when the cluster has decided slot `head`, or undefined for silence. */
function mirrorAt(roundTripMs: number, markOf = (_replica: number, head: number): number | undefined => head) {
  const world = { head: 0, executed: 0, ordered: 0 };
  const answer = (afterMs: number, timeoutMs: number, value: unknown) =>
    new Promise((resolve, reject) => {
      if (afterMs < timeoutMs) setTimeout(() => (value instanceof Error ? reject(value) : resolve(value)), afterMs);
      else setTimeout(() => reject(new NarsesError("TIMEOUT", "no answer")), timeoutMs);
    });
  const write = () => {
    const seq = ++world.head;
    setTimeout(() => {
      world.executed = seq;
      freshness.onProgress();
    }, 2 * roundTripMs);
    return seq;
  };
  const client = {
    epochs: new Epochs(clusterOf(4)),
    call(replica: number, _method: string, _params: unknown, { timeoutMs }: { timeoutMs: number }) {
      const mark = markOf(replica, world.head);
      return answer(mark === undefined ? Infinity : roundTripMs, timeoutMs, { epoch: 0, mark });
    },
    change(_change: unknown, { timeoutMs }: { timeoutMs: number }) {
      world.ordered++;
      return answer(2.5 * roundTripMs, timeoutMs, new NarsesError("APP_REJECTED", "invalid", { seq: write() }));
    },
  } as unknown as FreshnessOptions["client"];
  const freshness = new Freshness({ client, timers, executedSeq: () => world.executed, hasEnded: () => false });
  /** Writes, reads, and expects the read to see the write within a query's default timeout. */
  async function writeAndRead() {
    const written = write();
    let seen = -1;
    freshness.whenFresh(() => (seen = world.executed));
    await vi.advanceTimersByTimeAsync(30_000);
    expect(seen).toBeGreaterThanOrEqual(written);
  }
  return { world, write, writeAndRead };
}

test.each([300, 1_200, 3_000])(
  "at a round trip of %i ms, reads work, and only the first writes a block",
  async (ms) => {
    const { world, writeAndRead } = mirrorAt(ms);
    await writeAndRead();
    world.ordered = 0;
    for (let i = 0; i < 10; i++) await writeAndRead();
    expect(world.ordered).toBe(0);
  },
);

test.each([2, 1_200])(
  "in a busy cluster %i ms away, a read ends although one mark is false and one is lost",
  async (ms) => {
    const { write, writeAndRead } = mirrorAt(ms, (replica, head) => [1e9, undefined, head, head][replica]);
    setInterval(write, 100);
    await writeAndRead();
    await writeAndRead();
  },
);
