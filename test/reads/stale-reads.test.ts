/** Tests stale reads end to end, with four replicas and a client that trusts only the proof. */
import {
  connect,
  systemTimers,
  verifyRangeReceipt,
  verifyStateReceipt,
  type AppClient,
  type Client,
  type FailedCheck,
  type Timers,
} from "@narses/client";
import { NarsesError, type RangeReceipt, type ReplicaId, type StateMachine, type StateReceipt } from "@narses/core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { InProcess } from "../../packages/runtime/test/support/cluster-in-process.ts";
import { until } from "../support/wait.ts";
import { clientKey, testCluster } from "../../packages/execution/test/support/cluster.ts";

const tools = testCluster(4, { parameters: { checkpointInterval: 4, logWindow: 8, pipelineDepth: 2 } });
let cluster: InProcess;
let client: Client;

const stableSeq = (id: number): number => cluster.member(id).core.status().engine.stableSeq;
const codeOf = async (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => undefined,
    (error: unknown) => (error as NarsesError).code,
  );

beforeAll(async () => {
  cluster = new InProcess(tools);
  await cluster.startAll();
  client = await connect({ cluster: tools.cluster, key: clientKey("reader"), transport: cluster.network.client() });
});

afterAll(async () => {
  await client.close();
  await cluster.stop();
});

describe("client.read", () => {
  it("makes the first checkpoint itself, because no replica can prove a value without one", async () => {
    await client.submit({ add: 4 });
    expect(await client.read("total")).toMatchObject({ value: 4, seq: 4 });
  });

  it("returns the value at the stable checkpoint, its slot, and a proof that anyone can verify", async () => {
    await until("slot 4 is stable everywhere", () => [0, 1, 2, 3].every((id) => stableSeq(id) >= 4));
    const answer = await client.read("total");
    expect(answer).toMatchObject({
      key: "total",
      present: true,
      value: 4,
      seq: 4,
      consistency: "stale",
      signers: [expect.any(Number), expect.any(Number)],
    });
    const { consistency: _c, receipt, ...proven } = answer;
    expect(verifyStateReceipt(receipt, tools.cluster)).toEqual(proven);
  });

  it("proves that a key is absent", async () => {
    expect(await client.read("no such key")).toMatchObject({ present: false, value: undefined, seq: 4 });
  });

  it("fails when the checkpoint is older than the caller allows", async () => {
    expect(await client.read("total", { atLeastSeq: 4, maxStalenessMs: 3_600_000 })).toMatchObject({ seq: 4 });
    expect(await codeOf(client.read("total", { atLeastSeq: 1_000 }))).toBe("UNAVAILABLE");
    await new Promise((resolve) => setTimeout(resolve, 5));
    expect(await codeOf(client.read("total", { maxStalenessMs: 0 }))).toBe("UNAVAILABLE");
  });

  it("refuses a key that is too long", async () => {
    expect(await codeOf(client.read("k".repeat(511)))).toBe("UNAVAILABLE");
  });

  it("includes the client's own writes, unless the caller accepts an older state", async () => {
    const own = new InProcess(tools);
    await own.startAll();
    const writer = await connect({ cluster: tools.cluster, key: clientKey("writer"), transport: own.network.client() });
    try {
      await writer.submit({ add: 1 });
      expect(await writer.read("total")).toMatchObject({ value: 1, seq: 4 });
      await writer.submit({ add: 2 });
      expect(await writer.read("total", { maxStalenessMs: Infinity })).toMatchObject({ value: 1, seq: 4 });
      expect(await writer.read("total")).toMatchObject({ value: 3, seq: 8 });
      await writer.submitMany([{ add: 3 }, { add: 4 }]);
      expect(await writer.read("total")).toMatchObject({ value: 10, seq: 12 });
      // The empty operations of a checkpoint are no writes, so a further read orders nothing.
      expect(await writer.read("total")).toMatchObject({ seq: 12 });
    } finally {
      await writer.close();
      await own.stop();
    }
  });

  it("is also served by a restarted replica, whose log holds the stable checkpoint", async () => {
    const stores = await cluster.crash(2, "kill");
    await until("replica 2 is gone", () => client.status().missing.includes(2 as never));
    await cluster.start(2, { stores, mustExist: true });
    await until("replica 2 is connected", () => client.status().connected.includes(2 as never));
    const receipt = (await client.call(2, "prove", { key: "total" })) as Uint8Array;
    expect(verifyStateReceipt(receipt, tools.cluster)).toMatchObject({ value: 4, seq: 4 });
  });
});

describe("a replica that accepts connections but never answers", () => {
  it("delays a read only briefly instead of for the call timeout, and is then asked last until it answers", async () => {
    const transport = cluster.network.client();
    const asked: number[] = [];
    const silent = new Set<number>();
    const send = (to: ReplicaId, frame: Uint8Array): boolean => {
      asked.push(to);
      return silent.has(to) || transport.send(to, frame);
    };
    // Only the silent replica may run out of time. On a busy machine, the others would also count as slow.
    const fastReadMs = 25;
    const timers: Timers = {
      ...systemTimers,
      set: (ms, callback) =>
        systemTimers.set(ms, () => {
          if (ms !== fastReadMs || silent.has(asked.at(-1) ?? -1)) callback();
        }),
    };
    const reader = await connect({
      cluster: tools.cluster,
      key: clientKey("patient reader"),
      replicasNeeded: 4,
      timeouts: { callMs: Number.POSITIVE_INFINITY, fastReadMs },
      timers,
      transport: { start: (handlers) => transport.start(handlers), send, stop: () => transport.stop() },
    });
    await reader.call(0, "head"); // Every earlier request is answered before this one.
    asked.length = 0;
    silent.add(0);
    for (let i = 0; i < 8; i++) expect(await reader.read("total")).toMatchObject({ value: 4 });
    expect(asked.filter((to) => silent.has(to))).toEqual([0]);
    const abort = new AbortController();
    const aborted = reader.read("total", { atLeastSeq: 1_000, signal: abort.signal });
    await until("all are asked", () => asked.filter((to) => silent.has(to)).length === 2);
    abort.abort(new RangeError("enough"));
    await expect(aborted).rejects.toThrow("enough");
    const closed = reader.read("total", { atLeastSeq: 1_000 });
    await until("all are asked", () => asked.filter((to) => silent.has(to)).length === 3);
    await Promise.all([expect(closed).rejects.toMatchObject({ code: "CLOSED" }), reader.close()]);
  });
});

const flip = (bytes: Uint8Array, at: number): Uint8Array =>
  bytes.with(at < 0 ? bytes.length + at : at, (bytes.at(at) ?? 0) ^ 1);

/** The forgeries that a Byzantine replica could return, each with the check that must catch it. */
const FORGERIES: Readonly<Record<string, readonly [FailedCheck, (honest: StateReceipt) => StateReceipt]>> = {
  "another value": ["state-path", (r) => ({ ...r, proof: { ...r.proof, page: flip(r.proof.page, -1) } })],
  "another key": ["state-path", (r) => ({ ...r, key: "a key of another page" })],
  "a path that is off by a bit": [
    "state-path",
    (r) => ({
      ...r,
      proof: { ...r.proof, siblings: r.proof.siblings.map((level, i) => (i === 0 ? flip(level, 0) : level)) },
    }),
  ],
  "an empty page, as if the key were absent": [
    "state-path",
    (r) => ({ ...r, proof: { ...r.proof, page: new Uint8Array(0) } }),
  ],
  "another state root": ["checkpoint-block", (r) => ({ ...r, header: { ...r.header, stateRoot: r.header.parent } })],
  "another time": [
    "checkpoint-block",
    (r) => ({ ...r, header: { ...r.header, timestampMs: r.header.timestampMs + 1 } }),
  ],
  "too few replicas": ["checkpoint-count", (r) => ({ ...r, checkpoints: r.checkpoints.slice(1) })],
  "one replica twice": [
    "checkpoint-replica",
    (r) => ({ ...r, checkpoints: [r.checkpoints[0], r.checkpoints[0]] as StateReceipt["checkpoints"] }),
  ],
  "a signature off by a bit": [
    "checkpoint-signature",
    (r) => ({ ...r, checkpoints: r.checkpoints.map((c, i) => (i === 1 ? { ...c, bytes: flip(c.bytes, -1) } : c)) }),
  ],
};

describe("a state receipt", () => {
  it.each(Object.entries(FORGERIES))("with %s fails the expected check", async (_, [check, forge]) => {
    const decoded = tools.codec.decodeStateReceipt((await client.read("total")).receipt);
    if (!decoded.ok) throw new TypeError(decoded.rejection.detail);
    let failed: unknown;
    try {
      verifyStateReceipt(tools.codec.encodeStateReceipt(forge(decoded.value)), tools.cluster);
    } catch (error) {
      failed = (error as NarsesError).data["check"];
    }
    expect(failed).toBe(check);
  });

  it("is refused if it is from another cluster or is malformed", async () => {
    const { receipt } = await client.read("total");
    for (const act of [
      () => verifyStateReceipt(receipt, { ...tools.cluster, name: "another" }),
      () => verifyStateReceipt(receipt.subarray(1), tools.cluster),
    ])
      expect(act).toThrow(NarsesError);
  });
});

describe("client.readRange", () => {
  const ordered = testCluster(4, {
    parameters: { checkpointInterval: 4, logWindow: 8, pipelineDepth: 2 },
  });
  const app: StateMachine = {
    apply: (keys, { store }) => (keys as string[]).forEach((key) => store.put(key, `value of ${key}`)),
  };
  const keyOf = (i: number): string => `user/${String(i).padStart(4, "0")}`;
  let own: InProcess;
  let reader: AppClient;

  beforeAll(async () => {
    own = new InProcess(ordered, app);
    await own.startAll();
    reader = (await connect({
      cluster: ordered.cluster,
      key: clientKey("reader"),
      transport: own.network.client(),
    })) as AppClient;
    for (let i = 0; i < 4; i++) await reader.submit(Array.from({ length: 150 }, (_, j) => keyOf(4 * j + i)));
    await until("slot 4 is stable everywhere", () =>
      [0, 1, 2, 3].every((id) => own.member(id).core.status().engine.stableSeq >= 4),
    );
  });

  afterAll(async () => {
    await reader.close();
    await own.stop();
  });

  it("returns the entries in order, with a proof of completeness and a receipt that others can verify", async () => {
    const answer = await reader.readRange({ from: keyOf(98), to: keyOf(102) });
    expect(answer).toMatchObject({
      consistency: "stale",
      seq: 4,
      entries: [98, 99, 100, 101].map((i) => ({ key: keyOf(i), value: `value of ${keyOf(i)}` })),
    });
    const { consistency: _c, receipt, ...proven } = answer;
    expect(verifyRangeReceipt(receipt, ordered.cluster)).toEqual(proven);
    expect(
      (await reader.readRange({ prefix: "user/", limit: 2, reverse: true })).entries.map(({ key }) => key),
    ).toEqual([keyOf(599), keyOf(598)]);
    const nextPage = await reader.readRange({ prefix: "user/", after: keyOf(597), limit: 5 });
    expect(nextPage.entries.map(({ key }) => key)).toEqual([keyOf(598), keyOf(599)]);
    expect((await reader.readRange({ prefix: "nobody/" })).entries).toEqual([]);
    await expect(reader.readRange({})).rejects.toThrow(/may be more.*`limit`/);
    expect((await reader.readRange({ limit: 500 })).entries.length).toBe(200);
  });

  it.each<[string, (honest: RangeReceipt) => RangeReceipt]>([
    [
      "an entry left out",
      (r) => ({ ...r, proofs: new Map([...r.proofs].filter(([key]) => key !== `a/${keyOf(11)}`)) }),
    ],
    ["a wider range than was proven", (r) => ({ ...r, range: { prefix: "user/" } })],
    ["a node of the index left out", (r) => ({ ...r, proofs: new Map([...r.proofs].slice(1)) })],
    [
      "the proof of another key",
      (r) => ({
        ...r,
        proofs: new Map(
          [...r.proofs].map(([key], i, all) => [key, all[(i + 1) % all.length]?.[1] as StateReceipt["proof"]]),
        ),
      }),
    ],
  ])("a receipt with %s is refused", async (_, forge) => {
    const decoded = ordered.codec.decodeRangeReceipt(
      (await reader.readRange({ from: keyOf(10), to: keyOf(14) })).receipt,
    );
    if (!decoded.ok) throw new TypeError(decoded.rejection.detail);
    expect(() => verifyRangeReceipt(ordered.codec.encodeRangeReceipt(forge(decoded.value)), ordered.cluster)).toThrow(
      /\[(range|state)-path\]/,
    );
  });

  it("is refused in a cluster without orderedKeys, and for an invalid range", async () => {
    const old = new InProcess(
      testCluster(1, { release: "0.1", parameters: { checkpointInterval: 4, logWindow: 8, pipelineDepth: 2 } }),
    );
    onTestFinished(() => old.stop());
    await old.startAll();
    const asker = await connect({
      cluster: old.tools.cluster,
      key: clientKey("reader"),
      transport: old.network.client(),
    });
    onTestFinished(() => asker.close());
    await expect((asker as AppClient).readRange({ prefix: "t" })).rejects.toThrow(/orderedKeys/);
    await expect(reader.readRange({ limit: 0 })).rejects.toThrow(RangeError);
  });
});
