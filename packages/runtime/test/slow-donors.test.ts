/** Tests state transfer with late or silent donors. A slow donor is not blamed, and the other donors carry on. */
import {
  NULL_DIGEST,
  replicaId,
  seqNum,
  STATE_CHUNK_BYTES_MAX,
  STATE_PAGE_BYTES_MAX,
  type BlockHeader,
  type ReplicaId,
  type StateMessage,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { memoryStateStore, type StateCheckpoint, type StateStaging } from "@narses/storage";
import { blockHash } from "@narses/wire";
import { expect, test } from "vitest";
import { FETCH_PAGE_TICKS_MAX, FETCH_TIMEOUT_TICKS, FETCH_WINDOW } from "../src/limits.ts";
import { DonorState } from "../src/transfer/donors.ts";
import { Fetch } from "../src/transfer/fetch.ts";

/** With this many bits, level 1 has more nodes than fit in one request, so two donors share them. */
const BITS = 14;
const KEYS = 12_000;

type Ask = Extract<StateMessage, { type: "fetch-state" }>;
type Answer = Exclude<StateMessage, { type: "fetch-state" | "fetch-block" | "block-part" | "block-report" }>;

interface Scene {
  readonly checkpoint: StateCheckpoint;
  readonly header: BlockHeader;
  readonly staging: StateStaging;
  readonly sources: readonly [DonorState, DonorState];
  readonly asked: { readonly to: ReplicaId; readonly ask: Ask }[];
  readonly accusations: string[];
  done: boolean;
  tick: number;
}

async function scene(): Promise<Scene> {
  const donor = await memoryStateStore({ hasher, bucketBits: BITS });
  const receiver = await memoryStateStore({ hasher, bucketBits: BITS });
  for (let i = 0; i < KEYS; i++) donor.put(`key ${i}`, Uint8Array.of(i & 255, i >> 8));
  await donor.checkpoint(seqNum(8));
  await receiver.checkpoint(seqNum(0));
  const checkpoint = donor.checkpoints.at(-1);
  if (checkpoint === undefined) throw new TypeError("no checkpoint");
  const header: BlockHeader = {
    seq: seqNum(8),
    parent: NULL_DIGEST,
    timestampMs: 1,
    batchDigest: NULL_DIGEST,
    bundleRoot: NULL_DIGEST,
    resultRoot: NULL_DIGEST,
    stateRoot: checkpoint.root,
  };
  const sources = [new DonorState(replicaId(1)), new DonorState(replicaId(2))] as const;
  for (const source of sources) source.connected = true;
  return {
    checkpoint,
    header,
    staging: await receiver.stage(),
    sources,
    asked: [],
    accusations: [],
    done: false,
    tick: 0,
  };
}

function fetchOf(s: Scene, header: BlockHeader = s.header): Fetch {
  return new Fetch({
    target: { seq: header.seq, root: blockHash(hasher, header), proof: [] },
    staging: s.staging,
    hasher,
    sources: s.sources,
    now: () => s.tick,
    send: (to, ask) => {
      s.asked.push({ to, ask: ask as Ask });
      return true;
    },
    onWrongData: (from, { detail }) => void s.accusations.push(`${from}: ${detail}`),
    onPage: () => Promise.resolve(),
    onDone: () => void (s.done = true),
    onFailed: (error) => {
      throw error instanceof Error ? error : new TypeError(String(error));
    },
  });
}

/** Returns a correct donor's answer, with at most `pagesMax` pages. */
async function answerTo({ part }: Ask, { checkpoint, header }: Scene, pagesMax = Infinity): Promise<Answer> {
  const { nodes, seq } = checkpoint;
  switch (part.kind) {
    case "header":
      return { type: "state-header", header, bits: BITS, top: nodes.node(Math.ceil(BITS / 4), 0).slice() };
    case "nodes":
      return {
        type: "state-nodes",
        seq,
        level: part.level,
        nodes: part.indexes.map((index) => ({ index, children: nodes.children(part.level, index).slice() })),
      };
    case "pages": {
      const pages = await Promise.all(
        part.indexes.slice(0, pagesMax).map(async (bucket) => ({ bucket, bytes: await checkpoint.page(bucket) })),
      );
      return {
        type: "state-pages",
        seq,
        pages: pages.map(({ bucket, bytes }) => ({ bucket, size: bytes.length, offset: 0, bytes })),
      };
    }
  }
}

/** Answers this donor's requests until no more arrive, and yields in between so that staging can run. */
async function serve(s: Scene, fetch: Fetch, source: DonorState, until = (): boolean => s.done): Promise<void> {
  for (let idle = 0; idle < 5 && !until(); idle++) {
    for (
      let at = s.asked.findIndex(({ to }) => to === source.replica);
      at >= 0 && !until();
      at = s.asked.findIndex(({ to }) => to === source.replica)
    ) {
      const [{ ask } = { ask: undefined }] = s.asked.splice(at, 1);
      if (ask === undefined) return;
      fetch.message(source, await answerTo(ask, s));
      idle = 0;
    }
    await new Promise((resolve) => setImmediate(resolve));
  }
}

test("pages are fetched while a silent donor owes nodes, and its requests then move to a responsive donor", async () => {
  const s = await scene();
  const [prompt, silent] = s.sources;
  const fetch = fetchOf(s);
  fetch.pump();
  // Both donors send the header. After that, only the prompt donor answers.
  for (const donor of s.sources) await serve(s, fetch, donor, () => donor.chunks > 0);
  await serve(s, fetch, prompt);
  expect(silent.requests.some(({ part }) => part.kind === "nodes")).toBe(true);
  expect(fetch.plan?.mapped).toBe(false);
  expect(fetch.bytes).toBeGreaterThan(0);
  expect(s.accusations).toEqual([]);
  expect(s.done).toBe(false);

  s.tick += FETCH_TIMEOUT_TICKS;
  fetch.tick();
  expect(silent.stalled).toBe(true);
  await serve(s, fetch, prompt);
  expect(s.done).toBe(true);
  expect(s.accusations).toEqual([]);
  // A later target does not wait for the silent donor until it answers again.
  silent.renew();
  expect(silent.stalled).toBe(true);
  silent.answered();
  expect(silent.stalled).toBe(false);
});

test("a late answer for nodes, pages or an earlier target is not treated as misbehaviour", async () => {
  const s = await scene();
  const [one, other] = s.sources;
  const earlier = fetchOf(s, { ...s.header, seq: seqNum(4) });
  earlier.pump();
  const lateHeader = await answerTo(
    { type: "fetch-state", seq: seqNum(4), part: { kind: "header" } },
    { ...s, header: { ...s.header, seq: seqNum(4) } },
  );
  await earlier.abandon();
  for (const source of s.sources) source.renew();
  s.asked.length = 0;

  const fetch = fetchOf(s);
  fetch.pump();
  fetch.message(one, lateHeader);
  await serve(s, fetch, other, () => fetch.plan?.mapped === true || other.requests.length === 0);
  // Hold back the first donor's answers until its requests have timed out and been split differently.
  await serve(s, fetch, other);
  const late: Answer[] = [];
  for (let round = 0; round < 40 && !s.done; round++) {
    for (const { to, ask } of s.asked.splice(0)) {
      if (to === one.replica) late.push(await answerTo(ask, s));
      else fetch.message(other, await answerTo(ask, s, 3));
    }
    s.tick += FETCH_TIMEOUT_TICKS;
    fetch.tick();
    for (const answer of late.splice(0)) fetch.message(one, answer);
    await serve(s, fetch, other);
  }
  expect(s.accusations).toEqual([]);
  expect(s.done).toBe(true);
});

/**
 * Sets up a Byzantine donor with a full window of page requests. `part` answers the oldest request with a part of a
 * page that claims the maximum size.
 */
async function askedForPages(): Promise<{
  readonly s: Scene;
  readonly fetch: Fetch;
  readonly byzantine: DonorState;
  part(bytes: number): boolean;
}> {
  const s = await scene();
  const [byzantine, other] = s.sources;
  other.connected = false;
  const fetch = fetchOf(s);
  fetch.pump();
  await serve(
    s,
    fetch,
    byzantine,
    () => byzantine.requests.length === FETCH_WINDOW && byzantine.requests.every(({ part }) => part.kind === "pages"),
  );
  return {
    s,
    fetch,
    byzantine,
    part(bytes) {
      const part = byzantine.requests[0]?.part;
      if (part?.kind !== "pages") return false;
      const [bucket = 0] = part.indexes;
      fetch.message(byzantine, {
        type: "state-pages",
        seq: seqNum(8),
        pages: [{ bucket, size: STATE_PAGE_BYTES_MAX, offset: part.offset, bytes: new Uint8Array(bytes) }],
      });
      return true;
    },
  };
}

test("a page cannot trickle in, because every part but the last must fill a chunk", async () => {
  const { s, byzantine, part } = await askedForPages();
  part(1);
  expect(s.accusations).toEqual([expect.stringContaining("1 bytes at offset 0 of page")]);
  expect(byzantine.requests).toEqual([]);
});

test("a page that arrives chunk by chunk is bounded by its hash and by a deadline", async () => {
  const claims = await askedForPages();
  let parts = 0;
  while (claims.s.accusations.length === 0 && claims.part(STATE_CHUNK_BYTES_MAX)) parts++;
  expect(parts).toBeLessThanOrEqual((FETCH_WINDOW * STATE_PAGE_BYTES_MAX) / STATE_CHUNK_BYTES_MAX);
  expect(claims.s.accusations).toEqual([expect.stringContaining("does not hash to its leaf")]);

  const { s, fetch, byzantine, part } = await askedForPages();
  // The timeout grows after each timeout, until 16 parts could take a very long time.
  while (byzantine.timeouts < 5) {
    s.tick += FETCH_TIMEOUT_TICKS;
    fetch.tick();
  }
  for (; byzantine.requests[0]?.part.kind !== "pages"; s.tick += FETCH_TIMEOUT_TICKS) fetch.tick();
  const since = s.tick;
  const timeouts = byzantine.timeouts;
  while (byzantine.timeouts === timeouts) {
    for (let i = 0; i < FETCH_WINDOW; i++) expect(part(STATE_CHUNK_BYTES_MAX)).toBe(true);
    s.tick += FETCH_PAGE_TICKS_MAX / 5;
    fetch.tick();
  }
  expect(s.tick - since).toBeLessThanOrEqual(FETCH_PAGE_TICKS_MAX);
  expect(byzantine.requests).toEqual([]);
});

/** Fetches from a donor with one uplink. Returns the longest wait in that uplink, and the share of it that was used. */
function fetchOver(mbit: number, roundTripTicks: number) {
  const donor = new DonorState(replicaId(1));
  const open: { bytes: number; sinceTick: number; dueTick: number }[] = [];
  const uplink = { freeTick: 0, busyTicks: 0, queueTicks: 0 };
  donor.deliveredAfter(roundTripTicks, 256); // This is the header.
  for (let now = 0; now < 3_000;) {
    while (open.length < FETCH_WINDOW) {
      const ticks = donor.requestBytes / (1_250 * mbit);
      uplink.freeTick = Math.max(now, uplink.freeTick) + ticks;
      uplink.busyTicks += ticks;
      uplink.queueTicks = Math.max(uplink.queueTicks, uplink.freeTick - now);
      open.push({ bytes: donor.requestBytes, sinceTick: now, dueTick: Math.ceil(uplink.freeTick + roundTripTicks) });
    }
    const { bytes, sinceTick, dueTick } = open.shift() ?? expect.fail();
    now = dueTick;
    donor.deliveredAfter(now - sinceTick, bytes);
  }
  return { queueTicks: uplink.queueTicks, used: uplink.busyTicks / uplink.freeTick, requestBytes: donor.requestBytes };
}

test.each([
  [20, 2],
  [20, 9],
  [20, 23],
  [2, 9],
])("at %i Mbit/s and a round trip of %i ticks, a donor's votes wait under 300 ms behind state", (mbit, roundTrip) => {
  const { queueTicks, used } = fetchOver(mbit, roundTrip);
  expect(queueTicks).toBeLessThan(30);
  expect(used).toBeGreaterThan(0.6);
});

test.each([0, 23, 40])("requests grow to a chunk on a wide link with a round trip of %i ticks", (roundTrip) => {
  expect(fetchOver(1_000, roundTrip).requestBytes).toBe(STATE_CHUNK_BYTES_MAX);
});

test("a donor that sent wrong data is asked later for each new target", () => {
  const source = new DonorState(replicaId(1));
  source.connected = true;
  for (const ticks of [FETCH_TIMEOUT_TICKS, 2 * FETCH_TIMEOUT_TICKS, 4 * FETCH_TIMEOUT_TICKS]) {
    source.markFaulty(1_000);
    source.renew();
    expect([source.mayAsk(999 + ticks), source.mayAsk(1_000 + ticks)]).toEqual([false, true]);
  }
});
