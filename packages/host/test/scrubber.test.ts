import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { seqNum } from "@narses/core";
import { hasher } from "@narses/crypto";
import { silentLogger } from "@narses/runtime";
import { openStateStore } from "@narses/storage";
import { expect, onTestFinished, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { temporaryDirectory } from "../../storage/test/helpers.ts";
import {
  SCRUB_BUSY_SHARE,
  SCRUB_BYTES_PER_SECOND_MIN,
  SCRUB_REST_MS_MIN,
  SCRUB_STEP_BYTES_MIN,
} from "../src/limits.ts";
import { DamageRecord } from "../src/repair/damage-record.ts";
import { restAfter, startScrubber, type ScrubTime } from "../src/repair/scrubber.ts";

test("the scrub rests twenty times as long as a pass took, between a minute and a day", () => {
  const restMinutes = [0, 1, 30, 10_000].map((minutes) => restAfter(minutes * 60_000) / 60_000);
  expect(restMinutes).toEqual([1, 20, 600, 24 * 60]);
});

test("after a restart, the scrub goes on where it has stopped", async () => {
  const directory = join(temporaryDirectory(), "state");
  const state = await openStateStore({ directory, hasher });
  onTestFinished(() => state.close());
  const damage = new DamageRecord({ monotonicMs: () => 0, wallMs: () => 1 }, silentLogger);
  const read: number[] = [];
  let stop = () => {};
  const get = (seq: number) => {
    if (read.push(seq) === 20) stop();
    return Promise.resolve(undefined);
  };
  const blocks = { head: seqNum(39), get } as never;
  const options = { directory: { state: directory, blocks: directory }, state, blocks, damage, logger: silentLogger };
  const start = () => startScrubber({ ...options, status: () => undefined as never, onDamage: () => {} }, 0);
  const first = start();
  await new Promise((resolve) => (stop = () => resolve(first.stop())));
  expect(damage.status.scrubbedMs).toBeUndefined();
  const second = start();
  onTestFinished(() => second.stop());
  await until("the pass is complete", () => damage.status.scrubbedMs !== undefined);
  expect(read.slice(18, 22)).toEqual([18, 19, 19, 20]);
  expect(read).toHaveLength(41);
});

test("the state is scrubbed while an earlier pass is still reading a long history", async () => {
  const directory = join(temporaryDirectory(), "state");
  const store = await openStateStore({ directory, hasher });
  onTestFinished(() => store.close());
  writeFileSync(join(directory, "../scrub-place-blocks"), JSON.stringify({ part: 1, at: 5 }));
  const read: (number | "state")[] = [];
  const state = {
    bucketBits: 4,
    get checkpoints() {
      read.push("state");
      return [];
    },
  } as never;
  const blocks = { head: seqNum(1e12), get: async (seq: number) => void read.push(seq) } as never;
  const damage = new DamageRecord({ monotonicMs: () => 0, wallMs: () => 1 }, silentLogger);
  const options = { directory: { state: directory, blocks: directory }, state, blocks, damage, logger: silentLogger };
  const scrubber = startScrubber({ ...options, status: () => undefined as never, onDamage: () => {} }, 0);
  onTestFinished(() => scrubber.stop());
  await until("both stores are read", () => read.includes("state") && read.includes(5));
  expect(read).not.toContain(0);
  expect(damage.status.scrubbedMs).toBeUndefined();
});

/** Returns the time of a pass in which reading the blocks takes one second. */
async function passMsWith(blockMs: number): Promise<number> {
  const directory = join(temporaryDirectory(), "state");
  const state = await openStateStore({ directory, hasher });
  onTestFinished(() => state.close());
  const count = 1_000 / blockMs;
  let nowMs = 0;
  let passMs: number | undefined;
  const time: ScrubTime = {
    nowMs: () => nowMs,
    async pause(ms, signal) {
      if (ms < SCRUB_REST_MS_MIN) nowMs += ms;
      else await once(signal, "abort");
    },
  };
  async function get(seq: number): Promise<void> {
    nowMs += blockMs;
    if (seq === count) passMs = nowMs;
  }
  const blocks = { head: seqNum(count), get } as never;
  const damage = new DamageRecord({ monotonicMs: () => 0, wallMs: () => 1 }, silentLogger);
  const options = { directory: { state: directory, blocks: directory }, state, blocks, damage, logger: silentLogger };
  const scrubber = startScrubber({ ...options, status: () => undefined as never, onDamage: () => {} }, 0, time);
  onTestFinished(() => scrubber.stop());
  await until("the pass is complete", () => damage.status.scrubbedMs !== undefined);
  return passMs ?? NaN;
}

test.each([0.01, 0.1])("the scrub reads for its share of the time if a block takes %f ms", async (blockMs) => {
  expect(1_000 / (await passMsWith(blockMs))).toBeCloseTo(SCRUB_BUSY_SHARE, 2);
});

test("slow reads do not make the scrub pause for longer than its least rate allows", async () => {
  const pausesMs = (50 * 1_000 * SCRUB_STEP_BYTES_MIN) / SCRUB_BYTES_PER_SECOND_MIN;
  expect(await passMsWith(20)).toBeCloseTo(1_020 + pausesMs, -1);
});
