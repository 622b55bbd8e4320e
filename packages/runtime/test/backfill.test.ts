/** Backfill fetches the blocks before a transferred state at a bounded rate, despite faulty donors and crashes. */
import { digest, replicaId, seqNum, TICK_MS, type Block, type Digest, type StateMessage } from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";
import { memoryBlockStore } from "@narses/storage";
import { blockHash, TAG } from "@narses/wire";
import { afterEach, describe, expect, test } from "vitest";
import { newCounters } from "../src/telemetry/counters.ts";
import { genesisHeader } from "../src/startup/genesis.ts";
import {
  BACKFILL_AHEAD_BLOCKS,
  BACKFILL_BUSY_SHARE,
  BACKFILL_DEBT_MS_MAX,
  BACKFILL_REST_TICKS_MAX,
  BACKFILL_TIMEOUT_TICKS_MAX,
  BACKFILL_WINDOW,
} from "../src/limits.ts";
import { createBackfill, type Backfill } from "../src/transfer/backfill.ts";
import { createBlockCheck } from "../src/transfer/block-check.ts";
import { apply, testCluster } from "../../execution/test/support/cluster.ts";
import { until } from "../../../test/support/wait.ts";
import { InProcess } from "./support/cluster-in-process.ts";
import { recordingLogger } from "./support/fakes.ts";

let running: InProcess | undefined;
afterEach(async () => {
  await running?.stop();
  running = undefined;
});

/** Starts three of four replicas and executes `slots` slots. The tests start the fourth replica later. */
async function cluster(slots: number): Promise<InProcess> {
  const c = (running = new InProcess(
    testCluster(4, { parameters: { checkpointInterval: 4, logWindow: 8, pipelineDepth: 2 } }),
  ));
  for (const id of [0, 1, 2]) await c.start(id);
  const client = await c.client();
  for (let i = 0; i < slots; i++) await client.submit([apply({ add: 1 })]);
  return c;
}
const status = (c: InProcess, id: number) => c.member(id).core.status();
const isBlock = (frame: Uint8Array): boolean => frame[1] === TAG.BLOCK_PART;

async function expectSameBlocks(c: InProcess, id: number, last: number): Promise<void> {
  const { codec } = c.tools;
  for (let seq = 0; seq <= last; seq++) {
    const [own, other] = await Promise.all([id, 0].map((of) => c.member(of).stores.blocks.get(seqNum(seq))));
    expect(own && blockHash(hasher, own.header)).toBe(other && blockHash(hasher, other.header));
    expect(own && codec.decodeBlock(codec.encodeBlock(own)).results).toEqual(other?.results);
  }
}

describe("a replica after a state transfer", () => {
  test("fetches and serves the earlier blocks despite a Byzantine donor and a silent one", async () => {
    const c = await cluster(20);
    c.tamper = (from, to, frame) => {
      if (to !== 3 || !isBlock(frame) || from === 2) return frame;
      if (from === 1) return undefined;
      const wrong = frame.slice();
      wrong[60] = (wrong[60] ?? 0) ^ 1;
      return wrong;
    };
    await c.start(3);
    await until(
      "replica 3 has every block",
      () => status(c, 3).lastTransfer !== null && status(c, 3).backfill === null,
    );
    expect(status(c, 3)).toMatchObject({
      blockGaps: [],
      counters: { rejected: { STATE_INVALID: expect.any(Number) as number } },
    });
    expect(
      c
        .member(3)
        .logger.lines.filter(({ message }) => message.includes("sent a wrong block"))
        .every(({ message }) => message.startsWith("replica 0 ")),
    ).toBe(true);
    await until("it follows", () => status(c, 3).head.seq === 20);
    await expectSameBlocks(c, 3, 20);
    const client = await c.client("auditor");
    expect(await client.call(3, "block", { seq: 2 })).toEqual(await client.call(0, "block", { seq: 2 }));
  });

  test("fetches the young blocks that release 0.5 had pruned", async () => {
    const c = await cluster(20);
    const stores = await c.crash(2, "kill");
    await stores.blocks.prune(seqNum(9), new Set());
    c.parts = { keepBlocks: { days: 90 } };
    await c.start(2, { stores, mustExist: true });
    await until(() => status(c, 2).prunedSeq === undefined && status(c, 2).head.seq === 20);
    await expectSameBlocks(c, 2, 20);
  });

  test("reports which blocks are missing, and resumes fetching after a crash", async () => {
    const c = await cluster(20);
    const held = 8;
    /** Drop the blocks up to `held`, so that the gap stays open while the test inspects it. */
    c.tamper = (_from, to, frame) => {
      if (to !== 3 || !isBlock(frame)) return frame;
      const part = c.tools.codec.decodePeer(frame);
      return part.ok && part.value.type === "block-part" && part.value.seq <= held ? undefined : frame;
    };
    await c.start(3);
    await until("the blocks above are here", () => status(c, 3).blockGaps[0]?.last === held);
    const client = await c.client("auditor");
    await expect(client.call(3, "block", { seq: 1 })).rejects.toMatchObject({
      code: "BLOCKS_MISSING",
      message: expect.stringMatching(
        /lacks blocks 1 to 8.*in the background.*Ask another replica, or try again later/,
      ) as string,
    });
    const stores = await c.crash(3, "power-cut");
    c.tamper = undefined;
    await c.start(3, { stores, mustExist: true });
    expect(status(c, 3).blockGaps[0]?.last).toBeLessThanOrEqual(held);
    await until("replica 3 has every block", () => status(c, 3).backfill === null);
    // Once the gap is filled, the next start must not mistake the fetched blocks for stale ones from before the
    // transfer.
    const again = await c.crash(3, "power-cut");
    await c.start(3, { stores: again, mustExist: true });
    expect(status(c, 3)).toMatchObject({ blockGaps: [], backfill: null });
    await until("it follows", () => status(c, 3).head.seq === 20);
    await expectSameBlocks(c, 3, 20);
  });
});

/** Creates a backfill with a gap of `length` blocks after genesis. Each check only takes `checkMs` of its clock. */
async function rig(length: number, checkMs = 0) {
  const time = { nowMs: 0, ticks: 0 };
  const store = memoryBlockStore();
  const chain: Block[] = [
    { header: genesisHeader(digest("00".repeat(32))), batch: undefined, results: [], certificate: undefined },
  ];
  for (let seq = 1; seq <= length; seq++)
    chain.push({
      ...(chain[0] as Block),
      header: { ...genesisHeader(digest("00".repeat(32))), seq: seqNum(seq), parent: hashOf(chain[seq - 1]) },
    });
  store.put(chain[0] as Block);
  await store.skip(seqNum(0), seqNum(length));
  const sent: { readonly to: number; readonly seq: number }[] = [];
  const counters = newCounters();
  let paused = false;
  const { cluster: config } = testCluster(4);
  const backfill: Backfill = createBackfill({
    keepsFrom: () => 1,
    nowMs: () => time.nowMs,
    cluster: config,
    blocks: store,
    hasher,
    counters,
    logger: recordingLogger(),
    settled: { seq: async () => seqNum(length) },
    paused: () => paused,
    stopped: () => false,
    state: { anchor: { header: (chain[length] as Block).header, blocksKept: seqNum(0) } },
    check: (bytes, hash) => {
      time.nowMs += checkMs;
      const block = chain[(bytes[0] ?? 0) + 256 * (bytes[1] ?? 0)] as Block;
      return hashOf(block) === hash ? block : "another";
    },
    send: (to, message) => {
      if (message.type === "fetch-block") sent.push({ to, seq: message.seq });
      return true;
    },
    fatal: (error) => expect.unreachable(String(error)),
  });
  for (const id of [0, 1, 2]) backfill.peer(replicaId(id), true);
  const tick = async (): Promise<void> => {
    time.nowMs = Math.max(time.nowMs, TICK_MS * ++time.ticks);
    backfill.tick();
    await backfill.idle();
    await Promise.resolve();
  };
  const part = (seq: number, bytes = Uint8Array.of(seq, seq >> 8)): Extract<StateMessage, { type: "block-part" }> => ({
    type: "block-part",
    seq: seqNum(seq),
    size: bytes.length,
    offset: 0,
    bytes,
  });
  return { chain, time, store, backfill, sent, counters, tick, part, pause: (on: boolean) => void (paused = on) };
}
const hashOf = (block: Block | undefined): Digest => blockHash(hasher, (block as Block).header);

describe("the pace of backfill", () => {
  test("requests and stored blocks per tick are bounded, and nothing is fetched during a state transfer", async () => {
    const { store, backfill, sent, counters, tick, part, pause } = await rig(5_000, 1);
    pause(true);
    for (let i = 0; i < 5; i++) await tick();
    expect(sent).toEqual([]);
    pause(false);
    // All blocks but the highest arrive, so none can be stored yet.
    for (let i = 0; i < 50; i++) {
      const answered = sent.length;
      await tick();
      for (const { to, seq } of sent.slice(answered)) if (seq < 5_000) backfill.message(replicaId(to), part(seq));
    }
    const ahead = Array.from({ length: BACKFILL_AHEAD_BLOCKS }, (_, i) => 5_000 - i);
    expect(sent.map(({ seq }) => seq)).toEqual([...ahead, 5_000]);
    expect(new Set(sent.map(({ to }) => to))).toEqual(new Set([0, 1, 2]));
    for (const { to, seq } of sent.slice(0, 1)) backfill.message(replicaId(to), part(seq));
    await tick();
    const burst = BACKFILL_DEBT_MS_MAX / (1 - BACKFILL_BUSY_SHARE) + 1;
    expect([store.gaps, counters.blocksFilled]).toEqual([[{ first: 1, last: 5_000 - burst }], burst]);
  });

  /** Fetches from donors that answer after a round trip, and that drop the requests beyond their queue. */
  async function fetchAll(length: number, checkMs: number, roundTripTicks: number, queue = Infinity) {
    const { store, backfill, sent, time, tick, part } = await rig(length, checkMs);
    const underWay: (typeof sent)[] = [];
    while (store.gaps.length > 0) {
      await tick();
      const asked = sent.splice(0);
      underWay.push([0, 1, 2].flatMap((id) => asked.filter(({ to }) => to === id).slice(0, queue)));
      if (underWay.length < roundTripTicks) continue;
      for (const { to, seq } of underWay.shift() ?? []) backfill.message(replicaId(to), part(seq));
    }
    return { blocksPerSecond: (1_000 * length) / time.nowMs, share: (length * checkMs) / time.nowMs };
  }

  test.each([0.1, 0.5, 5])(
    "checks of %f ms take their share of the time, also at a round trip of 50 ms",
    async (checkMs) => {
      const { share } = await fetchAll(3_000 / checkMs, checkMs, 5);
      expect(share).toBeLessThan(1.01 * BACKFILL_BUSY_SHARE);
      expect(share).toBeGreaterThan(0.9 * BACKFILL_BUSY_SHARE);
    },
  );

  test("donors with the short queue of release 0.6 cost one timeout, and then fill the narrow window", async () => {
    const { blocksPerSecond } = await fetchAll(30_000, 0, 10, BACKFILL_WINDOW);
    expect(blocksPerSecond).toBeGreaterThan((0.85 * 3 * BACKFILL_WINDOW * 1_000) / (10 * TICK_MS));
  });

  /** Fetches from donors whose uplinks need `ticksOf` for each block. One with a round trip of NaN is absent. */
  async function fetchFrom(ticksOf: (donor: number) => number, length = 60, roundTripOf = (_donor: number) => 23) {
    const { store, backfill, sent, tick, part } = await rig(length);
    for (const id of [0, 1, 2]) backfill.peer(replicaId(id), !Number.isNaN(roundTripOf(id)));
    const freeTicks = [0, 0, 0];
    const answers: { to: number; seq: number; askedTick: number; dueTick: number }[] = [];
    let now = 0;
    for (; now < 20_000 && store.gaps.length > 0; now++) {
      await tick();
      for (const { to, seq } of sent.splice(0)) {
        const sentTick = Math.max(now, freeTicks[to] ?? 0) + ticksOf(to);
        freeTicks[to] = sentTick;
        answers.push({ to, seq, askedTick: now, dueTick: Math.ceil(sentTick) + roundTripOf(to) });
      }
      for (const { to, seq, dueTick } of answers) if (dueTick === now) backfill.message(replicaId(to), part(seq));
    }
    expect(store.gaps).toEqual([]);
    return { answers, ticks: now };
  }

  test("blocks of 1 MB are fetched once at 20 Mbit/s, and at most two wait in an uplink", async () => {
    const { answers } = await fetchFrom(() => 40);
    expect(answers).toHaveLength(60);
    expect(Math.max(...answers.map(({ askedTick, dueTick }) => dueTick - askedTick))).toBeLessThan(3 * 40);
  });

  test("blocks of 1 MB arrive at 2 Mbit/s, although each takes longer than the first timeout", async () => {
    expect((await fetchFrom(() => 400)).answers.length).toBeLessThan(75);
  });

  test.each([
    ["is 230 ms away", 0, 23],
    ["is silent", 0, Infinity],
    ["sends a block just before each timeout", 190, 1],
  ])("two donors keep four fifths of their rate beside a third that %s", async (_what, ticks, roundTrip) => {
    for (const [quick, length] of [
      [0, 5_000],
      [40, 60],
    ] as const) {
      const alone = await fetchFrom(
        () => quick,
        length,
        (donor) => (donor === 2 ? Number.NaN : 1),
      );
      for (const third of [0, 2]) {
        const joined = await fetchFrom(
          (donor) => quick + (donor === third ? ticks : 0),
          length,
          (donor) => (donor === third ? roundTrip : 1),
        );
        expect(alone.ticks / joined.ticks).toBeGreaterThan(0.8);
        expect(joined.answers.length).toBeLessThan(1.1 * length);
      }
    }
  });

  test("a donor cannot hold a block back by sending it byte by byte", async () => {
    const { backfill, sent, tick, part } = await rig(1);
    while (sent.length === 0) await tick();
    backfill.message(replicaId(0), { ...part(1), size: 1_000 });
    await tick();
    expect(sent.map(({ to }) => to === 0)).toEqual([true, false]);
  });

  test("one round of requests is enough to learn that no donor has the blocks", async () => {
    const { backfill, sent, tick, part } = await rig(100);
    for (let i = 0; i < 6; i++) {
      await tick();
      for (const { to, seq } of sent.splice(0)) backfill.message(replicaId(to), part(seq, new Uint8Array(0)));
    }
    expect(backfill.status).toMatchObject({ blocksLeft: 100, donors: [], lackedBy: [0, 1, 2] });
  });

  test("a donor that lacks a block, is silent or sends a wrong block is backed off, and unsolicited parts are dropped", async () => {
    const { store, backfill, sent, counters, tick, part } = await rig(1);
    backfill.message(replicaId(0), part(1));
    expect(counters.rejected).toEqual({ UNSOLICITED: 1 });
    const askedAt: number[][] = [[], [], []];
    for (let i = 1; i <= 4 * BACKFILL_REST_TICKS_MAX; i++) {
      await tick();
      const asked = sent.pop();
      if (asked === undefined) continue;
      askedAt[asked.to]?.push(i);
      if (asked.to === 0) backfill.message(replicaId(0), { ...part(1), size: 0, bytes: new Uint8Array(0) });
      if (asked.to === 1) backfill.message(replicaId(1), part(1, Uint8Array.of(0)));
    }
    expect(store.gaps).toHaveLength(1);
    expect(counters.rejected.STATE_INVALID).toBe(askedAt[1]?.length);
    for (const times of askedAt) {
      const pauses = times.slice(1).map((at, i) => at - (times[i] ?? 0));
      expect(pauses.length).toBeGreaterThan(4);
      expect(pauses.at(-1)).toBeGreaterThanOrEqual(BACKFILL_REST_TICKS_MAX);
      expect(pauses.at(-1)).toBeLessThan(BACKFILL_REST_TICKS_MAX + 2 * BACKFILL_TIMEOUT_TICKS_MAX);
    }
  });
});

describe("the check of a block", () => {
  test("accepts only a block whose header, bundles, results and certificate match the hash", async () => {
    const c = await cluster(3);
    const { codec, cluster: config } = c.tools;
    const block = await c.member(0).stores.blocks.get(seqNum(2));
    if (block?.certificate === undefined || block.batch === undefined) throw new TypeError("no block");
    const { certificate } = block;
    const first = certificate.commits[0];
    if (first === undefined) throw new TypeError("no commit");
    const refused: unknown[] = [];
    const check = createBlockCheck({
      earlier: () => undefined,
      verifyingKey,
      codec,
      hasher,
      cluster: config,
      signatures: (judged) => void refused.push(judged),
    });
    const hash = hashOf(block);
    expect(check(codec.encodeBlock(block), hash)).toMatchObject({ header: block.header });
    expect(refused).toHaveLength(1);
    const wrong: readonly (readonly [Block, RegExp])[] = [
      [{ ...block, header: { ...block.header, timestampMs: block.header.timestampMs + 1 } }, /does not have hash/],
      [{ ...block, results: [] }, /one result for each operation/],
      [{ ...block, results: [[]] }, /one result for each operation/],
      [
        { ...block, results: block.results.map((of) => of.map((result) => result.map((byte) => byte ^ 1))) },
        /results do not match/,
      ],
      [{ ...block, certificate: undefined }, /no commit certificate/],
      [{ ...block, certificate: { ...certificate, seq: seqNum(1) } }, /for another batch/],
      [
        { ...block, certificate: { ...certificate, commits: certificate.commits.map(() => first) } },
        /1 replicas committed it, 3 are needed/,
      ],
    ];
    for (const [altered, problem] of wrong) expect(check(codec.encodeBlock(altered), hash)).toMatch(problem);
    expect(check(Uint8Array.of(1), hash)).toMatch(/it cannot be decoded/);
  });
});

test("the status shows how much of a large block has arrived", async () => {
  const { backfill, sent, tick } = await rig(1);
  await tick();
  await tick();
  expect(backfill.status).not.toHaveProperty("nextBytes");
  const part = { seq: seqNum(1), size: 3 << 20, offset: 0, bytes: new Uint8Array(1 << 20) };
  backfill.message(replicaId(sent[0]?.to ?? 0), part);
  expect(backfill.status).toMatchObject({ blocksLeft: 1, nextBytes: 1 << 20 });
});

describe("the blocks below a gap", () => {
  /** Answers each request for `ticks`. All donors lack the blocks above `last`. */
  async function serve(
    { backfill, sent, tick, part }: Awaited<ReturnType<typeof rig>>,
    ticks: number,
    last = Infinity,
  ) {
    for (let i = 0; i < ticks; i++) {
      await tick();
      for (const { to, seq } of sent.splice(0))
        backfill.message(replicaId(to), seq > last ? part(seq, new Uint8Array()) : part(seq));
    }
  }

  test("are replaced as far as they differ from the certified chain", async () => {
    const made = await rig(20);
    const { chain, store, counters } = made;
    const diverged = chain.map((block, seq) =>
      seq < 8 ? block : { ...block, header: { ...block.header, timestampMs: 1 } },
    );
    await store.fill(diverged.toReversed());
    await store.skip(seqNum(10), seqNum(20));
    await serve(made, 50);
    expect(await Promise.all(chain.map(({ header }) => store.get(header.seq)))).toEqual(chain);
    expect(counters.blocksFilled).toBe(13);
  });

  test("are fetched although no donor has that gap", async () => {
    const made = await rig(20);
    await made.store.fill(made.chain.slice(6).reverse());
    await made.store.skip(seqNum(10), seqNum(20));
    await serve(made, 300, 10);
    expect(made.store.gaps).toEqual([{ first: 11, last: 20 }]);
  });
});
