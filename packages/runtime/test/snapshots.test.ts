/** A replica holds the state of a snapshot while a client reads it, and releases it when requests stop. */
import { NarsesError, seqNum, type BlockHeader, type ClientConnection } from "@narses/core";
import { hasher } from "@narses/crypto";
import { memoryStateStore, treeOf } from "@narses/storage";
import { describe, expect, test } from "vitest";
import { genesisHeader } from "../src/startup/genesis.ts";
import {
  CALL_DEBT_MS_MAX,
  SNAPSHOT_BUSY_SHARE,
  SNAPSHOT_BYTES_PER_SECOND_MAX,
  SNAPSHOT_CHUNK_MS_MAX,
  SNAPSHOT_IDLE_MS_MAX,
  SNAPSHOT_MS_MAX,
  SNAPSHOT_TAKERS_MAX,
} from "../src/limits.ts";
import { createSnapshots, type Snapshots } from "../src/reads/snapshots.ts";
import { testCluster } from "../../execution/test/support/cluster.ts";

const tools = testCluster(4);

/** Creates a state with pages of 100 kB, and a clock that only the test advances. */
async function setUp(
  readMs = 0,
  yields = false,
): Promise<{
  readonly snapshots: Snapshots;
  readonly header: BlockHeader;
  readonly emptyBucket: number;
  pass(ms: number): void;
  /** Advances the clock until the work ends. Returns the time that has passed outside of reads. */
  pausedFor(work: Promise<unknown>): Promise<number>;
  moveOn(): Promise<void>;
}> {
  const state = await memoryStateStore({ hasher, bucketBits: 8 });
  for (let i = 0; i < 30; i++) state.put(`a/${i}`, new Uint8Array(100_000).fill(i));
  await state.checkpoint(seqNum(1));
  const header = { ...genesisHeader(state.root()), seq: seqNum(1) };
  const [checkpoint] = state.checkpoints;
  if (checkpoint === undefined) throw new TypeError("no checkpoint");
  let nowMs = 0;
  const read = checkpoint.page.bind(checkpoint);
  checkpoint.page = (bucket) => {
    nowMs += readMs;
    return yields ? new Promise((resolve) => setImmediate(resolve)).then(() => read(bucket)) : read(bucket);
  };
  let waiting: { readonly atMs: number; readonly run: () => void }[] = [];
  const snapshots = createSnapshots({
    codec: tools.codec,
    nowMs: () => nowMs,
    wallMs: () => 1_000_000 + nowMs,
    provenReads: {
      newest: async () => ({
        checkpoint,
        header,
        checkpoints: [0, 1, 2].map((id) => tools.checkpoint(id, 1, header.stateRoot)),
      }),
    },
    scheduler: {
      soon: (run) => void setImmediate(run),
      after: (ms, run) => {
        waiting.push({ atMs: nowMs + ms, run });
        return { stop: () => undefined };
      },
    },
  });
  function pass(ms: number): void {
    for (const end = nowMs + ms; nowMs < end;) {
      nowMs = Math.min(end, nowMs + 1_000);
      const due = waiting.filter(({ atMs }) => atMs <= nowMs);
      waiting = waiting.filter(({ atMs }) => atMs > nowMs);
      for (const { run } of due) run();
    }
  }
  return {
    snapshots,
    header,
    pass,
    emptyBucket: Array.from({ length: 256 }).findIndex((_, bucket) => checkpoint.nodes.nextPage(bucket) !== bucket),
    async pausedFor(work) {
      const turn = (): Promise<boolean> => new Promise((resolve) => setImmediate(resolve, false));
      let ms = 0;
      for (; !(await Promise.race([work.then(() => true), turn()])); ms++) pass(1);
      return ms;
    },
    async moveOn() {
      for (const seq of [2, 3, 4]) {
        for (let i = 0; i < 30; i++) state.put(`a/${i}`, Uint8Array.of(seq));
        await state.checkpoint(seqNum(seq));
      }
    },
  };
}

interface Pages {
  readonly pages: readonly Uint8Array[];
  readonly next: number | null;
}

describe("the state served for a snapshot", () => {
  test("comes in smaller parts if reads are slow, so that no request times out", async () => {
    const { snapshots } = await setUp(SNAPSHOT_CHUNK_MS_MAX);
    await snapshots.answer({ part: "head" });
    const { pages, next } = (await snapshots.answer({ part: "pages", seq: 1, from: 0 })) as Pages;
    expect([pages.length, next]).toEqual([1, expect.any(Number)]);
  });

  test("belongs to one block and matches its root, however many checkpoints follow", async () => {
    const { snapshots, header, pass, moveOn } = await setUp();
    await snapshots.answer({ part: "head" });
    await moveOn();
    const { entries } = (await snapshots.answer({ part: "table", seq: 1, from: 0 })) as {
      readonly entries: Uint8Array;
    };
    const tree = treeOf(entries, { hasher, bits: 8, root: header.stateRoot }, "the test");
    const pages: Uint8Array[] = [];
    for (let from: number | null = 0; from !== null; pass(10_000)) {
      const answer = (await snapshots.answer({ part: "pages", seq: 1, from })) as Pages;
      pages.push(...answer.pages);
      from = answer.next;
    }
    expect(pages).toHaveLength(Array.from({ length: 256 }, (_, bucket) => tree.hasPage(bucket)).filter(Boolean).length);
    expect(pages.reduce((sum, page) => sum + page.length, 0)).toBeGreaterThan(3_000_000);
  });

  test("is served until its client finishes", async () => {
    const { snapshots } = await setUp();
    await snapshots.answer({ part: "head" });
    await snapshots.answer({ part: "end", seq: 1, saved: true });
    expect(snapshots.last).toEqual({ seq: 1, savedMs: 1_000_000 });
    await expect(snapshots.answer({ part: "pages", seq: 1, from: 0 })).rejects.toMatchObject({ code: "NOT_FOUND" });
    expect(await snapshots.answer({ part: "head" })).toMatchObject({ seq: 1 });
  });

  test("is served to a bounded number of clients at once, and stays until the last one finishes", async () => {
    const { snapshots, moveOn, pass } = await setUp();
    const connect = (): ClientConnection => ({ label: "taker", send: () => true });
    const takers = Array.from({ length: SNAPSHOT_TAKERS_MAX }, connect);
    for (const taker of takers) await snapshots.answer({ part: "head" }, taker);
    await expect(snapshots.answer({ part: "head" }, connect())).rejects.toMatchObject({ code: "OVERLOADED" });
    await moveOn();
    const question = { part: "pages", seq: 1, from: 0 };
    // The last client has reconnected.
    for (const taker of [...takers.slice(1), connect()]) {
      expect(((await snapshots.answer(question, taker)) as Pages).pages).not.toEqual([]);
      await snapshots.answer({ part: "end", seq: 1 }, taker);
      pass(1_000);
    }
    await expect(snapshots.answer(question, connect())).rejects.toMatchObject({ code: "NOT_FOUND" });
  });

  test("takes the place of a client that has left without releasing its own", async () => {
    const { snapshots } = await setUp();
    const connect = (): ClientConnection => ({ label: "taker", send: () => true });
    const takers = Array.from({ length: SNAPSHOT_TAKERS_MAX }, connect);
    for (const taker of takers) await snapshots.answer({ part: "head" }, taker);
    snapshots.forget(takers[3] ?? expect.unreachable());
    expect(await snapshots.answer({ part: "head" }, connect())).toMatchObject({ seq: 1 });
    await expect(snapshots.answer({ part: "head" }, connect())).rejects.toMatchObject({ code: "OVERLOADED" });
  });

  test("is served to a client that asks again, because the first answer came too late", async () => {
    const { snapshots } = await setUp();
    await snapshots.answer({ part: "head" });
    expect(await snapshots.answer({ part: "head" })).toMatchObject({ seq: 1 });
  });

  test("is released after the idle timeout, and always after the total timeout", async () => {
    const { snapshots, pass } = await setUp();
    await snapshots.answer({ part: "head" });
    pass(2 * SNAPSHOT_IDLE_MS_MAX);
    await expect(snapshots.answer({ part: "table", seq: 1, from: 0 })).rejects.toMatchObject({ code: "NOT_FOUND" });
    expect(await snapshots.answer({ part: "head" })).toMatchObject({ seq: 1 });
    for (let ms = 0; ms < SNAPSHOT_MS_MAX; ms += SNAPSHOT_IDLE_MS_MAX / 2) {
      await snapshots.answer({ part: "table", seq: 1, from: 0 });
      pass(SNAPSHOT_IDLE_MS_MAX / 2);
    }
    pass(SNAPSHOT_IDLE_MS_MAX);
    await expect(snapshots.answer({ part: "table", seq: 1, from: 0 })).rejects.toMatchObject({ code: "NOT_FOUND" });
  });

  test("comes at a bounded rate", async () => {
    const { snapshots, pass } = await setUp();
    await snapshots.answer({ part: "head" });
    const { next } = (await snapshots.answer({ part: "pages", seq: 1, from: 0 })) as Pages;
    let came = false;
    const second = snapshots.answer({ part: "pages", seq: 1, from: next ?? 0 }).then(() => void (came = true));
    await new Promise((resolve) => setImmediate(resolve));
    expect(came).toBe(false);
    pass(Math.ceil((2_000_000 / SNAPSHOT_BYTES_PER_SECOND_MAX) * 1_000));
    await second;
    expect(came).toBe(true);
  });

  test("keeps its rate under many requests at once, which do not hold up another client", async () => {
    const rig = await setUp();
    const [greedy, modest] = [{}, {}] as ClientConnection[];
    for (const taker of [greedy, modest]) await rig.snapshots.answer({ part: "head" }, taker);
    const served: unknown[] = [];
    const answers = [...Array.from({ length: 20 }, () => greedy), modest].map(async (taker) => {
      await rig.snapshots.answer({ part: "pages", seq: 1, from: 0 }, taker);
      served.push(taker);
    });
    expect(await rig.pausedFor(Promise.all(answers))).toBeGreaterThan((20e6 / SNAPSHOT_BYTES_PER_SECOND_MAX) * 1_000);
    expect(served.indexOf(modest)).toBe(1);
  });

  test("keeps to its share of time within one answer, even if the pages are empty", async () => {
    const rig = await setUp(1);
    await rig.snapshots.answer({ part: "head" });
    const buckets = new Array<number>(1_000).fill(rig.emptyBucket);
    const pausedMs = await rig.pausedFor(rig.snapshots.answer({ part: "buckets", seq: 1, buckets }));
    expect(SNAPSHOT_BUSY_SHARE * (1_000 + pausedMs)).toBeGreaterThan(1_000 - 2 * CALL_DEBT_MS_MAX);
    expect(SNAPSHOT_BUSY_SHARE * (1_000 + pausedMs)).toBeLessThan(1_000);
  });

  test("is not charged for other work that runs while the store yields", async () => {
    const { snapshots, pass } = await setUp(0, true);
    await snapshots.answer({ part: "head" });
    setImmediate(() => pass(1_000));
    await snapshots.answer({ part: "buckets", seq: 1, buckets: [0] });
    expect(snapshots.time.waitMs).toBe(0);
  });

  test("refuses the waiting requests of a client that has left, and serves the next client", async () => {
    const { snapshots } = await setUp();
    const taker = {} as ClientConnection;
    await snapshots.answer({ part: "head" }, taker);
    const waiting = snapshots.answer({ part: "pages", seq: 1, from: 0 }, taker);
    snapshots.release(taker);
    await expect(waiting).rejects.toMatchObject({ code: "NOT_FOUND" });
    await snapshots.answer({ part: "head" });
    expect(await snapshots.answer({ part: "pages", seq: 1, from: 0 })).toHaveProperty("pages");
  });

  test("is not served for a malformed request", async () => {
    const { snapshots } = await setUp();
    await expect(snapshots.answer({ part: "votes" })).rejects.not.toBeInstanceOf(NarsesError);
    await expect(snapshots.answer({ part: "pages", seq: 1, from: -1 })).rejects.toThrow();
  });
});
