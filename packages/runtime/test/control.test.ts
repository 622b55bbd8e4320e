import { replicaId, seqNum, type CommitCertificate, type StateMachine } from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";
import { blockHash, decodePayload, encodePayload } from "@narses/wire";
import { describe, expect, test } from "vitest";
import { Access } from "../src/access/access.ts";
import { ClientConnections } from "../src/replies/client-connections.ts";
import { Epochs } from "@narses/client";
import { createControl } from "../src/calls/control.ts";
import type { Control } from "../src/base/port.ts";
import { newCounters } from "../src/telemetry/counters.ts";
import { createExecutor } from "../../execution/src/executor/executor.ts";
import { genesisHeader } from "../src/startup/genesis.ts";
import { CALL_BUSY_SHARE, CALL_DEBT_MS_MAX, CALL_PARAMS_BYTES_MAX, CALLS_PER_CONNECTION_MAX } from "../src/limits.ts";
import { createTimeShare, type TimeShare } from "../src/base/time-share.ts";
import { apply, testCluster } from "../../execution/test/support/cluster.ts";
import { FakeBlocks, FakeConnection, FakeState, recordingLogger } from "./support/fakes.ts";

const tools = testCluster(4);

const app: StateMachine = {
  apply(op, { store }) {
    store.put("last", op);
    return op;
  },
  query(question, { store, seq }) {
    if (question === "boom") throw new TypeError("secret detail");
    if (question === "large") return "x".repeat(30 << 20);
    return [store.get("last"), seq];
  },
};

interface SetUp {
  readonly localQueries?: boolean;
  readonly machine?: StateMachine;
  readonly status?: () => unknown;
  readonly snapshotTime?: TimeShare;
  readonly hasEnded?: () => boolean;
  readonly nowMs?: () => number;
  readonly after?: (ms: number, run: () => void) => void;
}

function setUp(options: SetUp = {}): {
  control: Control;
  connections: ClientConnections;
  call(method: string, params?: unknown): Promise<{ ok: boolean; value: unknown }>;
  raw(method: string, params: Uint8Array): Promise<{ ok: boolean; value: unknown }>;
} {
  const state = new FakeState();
  const blocks = new FakeBlocks();
  const logger = recordingLogger();
  const header = genesisHeader(state.root());
  blocks.put({ header, batch: undefined, results: [], certificate: undefined });
  const machine = options.machine ?? app;
  const executor = createExecutor({
    state,
    app: machine,
    hasher,
    logger,
    parameters: tools.cluster.parameters,
    head: { header, hash: blockHash(hasher, header) },
  });
  const batch = tools.batch([tools.bundle([apply("hello")])]);
  blocks.put(executor.execute(seqNum(1), batch, tools.committed(1, batch.digest) satisfies CommitCertificate).block);
  const connections = new ClientConnections();
  const readers = {
    cluster: tools.cluster,
    isReplica: () => false,
    judge: () => "admitted" as const,
    judgeReading: () => "admitted" as const,
    forget: () => undefined,
  };
  const parts = { ...tools, self: replicaId(0), hasher, verifyingKey };
  const control = createControl({
    handOver: () => null,
    view: () => 0,
    access: new Access(parts, { readers, connections, counters: newCounters() }),
    codec: tools.codec,
    state,
    blocks,
    executor,
    connections,
    app: machine,
    ordered: false,
    localQueries: options.localQueries ?? true,
    counters: newCounters(),
    logger,
    admission: { isOpen: ({ session }) => session === 7 },
    halted: () => undefined,
    ...(options.hasEnded && { hasEnded: options.hasEnded, epochs: new Epochs(tools.cluster) }),
    events: { read: async ({ after }) => ({ through: after ?? 1, slots: [] }) },
    followers: { answer: async () => ({ epoch: 0, head: 1, hashes: [], blocks: [] }) },
    mark: async () => ({ epoch: 0, mark: 1 }),
    attest: async () => new Uint8Array(1),
    archiveMark: { report: () => null },
    snapshots: {
      answer: async (question) => question,
      release: () => undefined,
      forget: () => undefined,
      last: undefined,
      time: options.snapshotTime ?? createTimeShare(1, 0, () => 0),
    },
    provenReads: {
      proveRange: async () => new Uint8Array(1),
      prove: async (key) => new TextEncoder().encode(`proof of ${key}`),
    },
    fastRead: (question, full) => ({
      epoch: 0,
      seq: 1,
      since: 0,
      digest: hasher.sha256(question),
      ...(full && { result: question }),
    }),
    status: options.status ?? (() => ({ replica: 0, halted: null })),
    nowMs: options.nowMs ?? (() => 0),
    scheduler: {
      after: (ms, run) => {
        options.after?.(ms, run);
        return { stop: () => undefined };
      },
    },
    why: () => ({ headline: "Replica 0 is waiting for nothing" }),
  });
  const raw = async (method: string, params: Uint8Array): Promise<{ ok: boolean; value: unknown }> => {
    const connection = new FakeConnection();
    control.call(connection, { id: 5, method, params });
    for (let i = 0; i < 50 && connection.frames.length === 0; i++) await Promise.resolve();
    const message = tools.codec.decodeToClient(connection.frames[0] ?? new Uint8Array(0));
    if (!message.ok || message.value.type !== "call-result") throw new TypeError("no answer");
    expect(message.value.id).toBe(5);
    const value = decodePayload(message.value.value);
    return { ok: message.value.ok, value: value.ok ? value.value : value.rejection };
  };
  return { control, connections, raw, call: (method, params = {}) => raw(method, encodePayload(params)) };
}

describe("control calls", () => {
  test("status, why, head, session, block and app-query return their answers", async () => {
    const { call, connections } = setUp();
    expect(await call("status")).toEqual({ ok: true, value: { replica: 0, halted: null } });
    expect(await call("why")).toEqual({ ok: true, value: { headline: "Replica 0 is waiting for nothing" } });
    expect(await call("head")).toMatchObject({ ok: true, value: { seq: 1, timestampMs: 1_000 } });
    const client = "ab".repeat(32);
    expect(await call("session", { client })).toEqual({ ok: true, value: { seq: 1 } });
    expect(await call("session", { client, session: 7 })).toEqual({ ok: true, value: { seq: 1, open: true } });
    expect(await call("session", { client, session: 8 })).toEqual({ ok: true, value: { seq: 1, open: false } });
    expect(connections.of(client as never)).toHaveLength(3);
    const { value } = await call("block", { seq: 1 });
    expect(tools.codec.decodeBlock(value as Uint8Array).batch?.bundles).toHaveLength(1);
    expect(await call("app-query", { question: "last" })).toEqual({
      ok: true,
      value: { value: ["hello", 1], seq: 1, consistency: "local" },
    });
  });

  test.each([
    [
      "nothing",
      {},
      "METHOD_UNKNOWN",
      "status, why, session, outcomes, head, block, read, archived, prove, prove-range, events, epochs, app-query",
    ],
    ["block", { seq: 2 }, "NOT_FOUND", "block 2"],
    ["block", { seq: -1 }, "REQUEST_INVALID", "seq"],
    ["block", { seq: 1, also: 1 }, "REQUEST_INVALID", "also"],
    ["session", { client: "AB" }, "REQUEST_INVALID", "client"],
    ["session", null, "REQUEST_INVALID", "parameters"],
    ["app-query", { question: "boom" }, "INTERNAL", "log for the cause"],
    ["app-query", { question: "large" }, "REQUEST_TOO_LARGE", "bytes"],
  ])("%s %j is refused with %s", async (method, params, code, text) => {
    const { ok, value } = await setUp().call(method, params);
    expect([ok, value]).toEqual([false, { code, message: expect.stringContaining(text) as string }]);
    expect((value as { message: string }).message).not.toContain("secret");
  });

  test("a replica that may have signed the end of its epoch does not answer that there is no later one", async () => {
    const goesOn = await setUp({ hasEnded: () => false }).call("epochs", { after: 0 });
    expect(goesOn).toEqual({ ok: true, value: [] });
    const ending = await setUp({ hasEnded: () => true }).call("epochs", { after: 0 });
    expect(ending).toMatchObject({ ok: false, value: { code: "UNAVAILABLE" } });
  });

  test("a flood of status calls is limited to its share of time, is answered in order, and does not delay session calls", async () => {
    let ms = 0;
    let busyMs = 0;
    const asked: number[] = [];
    const timers: { readonly atMs: number; readonly run: () => void }[] = [];
    const { control, call } = setUp({
      nowMs: () => ms,
      after: (delay, run) => void timers.push({ atMs: ms + delay, run }),
      status: () => {
        ms += 5;
        busyMs += 5;
        return {};
      },
    });
    const connection = new FakeConnection();
    for (let id = 1; id <= CALLS_PER_CONNECTION_MAX; id++)
      control.call(connection, { id, method: "status", params: encodePayload({}) });
    const settle = async (): Promise<void> => {
      for (let i = 0; i < 1_000; i++) await Promise.resolve();
    };
    await settle();
    expect(connection.frames.length).toBeLessThan(CALLS_PER_CONNECTION_MAX / 4);
    expect(await call("session", { client: "ab".repeat(32) })).toMatchObject({ ok: true });
    for (let next = timers.shift(); next !== undefined; next = timers.shift()) {
      ms = Math.max(ms, next.atMs);
      next.run();
      await settle();
    }
    for (const frame of connection.frames) {
      const answer = tools.codec.decodeToClient(frame);
      if (answer.ok && answer.value.type === "call-result") asked.push(answer.value.id);
    }
    expect(asked).toEqual(Array.from({ length: CALLS_PER_CONNECTION_MAX }, (_, i) => i + 1));
    expect(busyMs).toBeLessThanOrEqual(CALL_BUSY_SHARE * ms + CALL_DEBT_MS_MAX + 5);
  });

  test("a replica that was paused for a minute inside a call answers again after two seconds", async () => {
    let ms = 0;
    const pausesMs = [60_000];
    const { call } = setUp({
      nowMs: () => ms,
      after: (delay, run) => {
        ms += delay;
        run();
      },
      status: () => {
        ms += pausesMs.shift() ?? 0;
        return {};
      },
    });
    await call("status");
    expect(await call("status")).toMatchObject({ ok: true });
    expect(ms - 60_000).toBe(2_000);
  });

  test("snapshots that have used up their time wait, and other calls do not", async () => {
    const snapshotTime = createTimeShare(0.5, 0, () => 0);
    snapshotTime.charge(100);
    const { control, call } = setUp({ snapshotTime, after: () => undefined });
    const taker = new FakeConnection();
    control.call(taker, { id: 1, method: "snapshot", params: encodePayload({ part: "head" }) });
    expect(await call("status", {})).toMatchObject({ ok: true });
    expect(taker.frames).toEqual([]);
  });

  test("parameters are bounded and strict", async () => {
    const { raw } = setUp();
    expect(await raw("status", new Uint8Array(CALL_PARAMS_BYTES_MAX + 1))).toMatchObject({
      ok: false,
      value: { code: "REQUEST_TOO_LARGE" },
    });
    expect(await raw("status", Uint8Array.of(0xc1))).toMatchObject({ ok: false, value: { code: "REQUEST_INVALID" } });
  });

  test("local queries can be switched off, and need a state machine with a query method", async () => {
    expect(await setUp({ localQueries: false }).call("app-query", { question: 1 })).toMatchObject({
      ok: false,
      value: { code: "NOT_ALLOWED" },
    });
    expect(await setUp({ machine: { apply: () => null } }).call("app-query", { question: 1 })).toMatchObject({
      ok: false,
      value: { code: "METHOD_UNKNOWN" },
    });
  });

  test("a connection's open calls are bounded, and answered calls free their slots", async () => {
    const { control } = setUp();
    const connection = new FakeConnection();
    const burst = (): void => {
      for (let id = 1; id <= CALLS_PER_CONNECTION_MAX + 2; id++)
        control.call(connection, { id, method: "head", params: encodePayload({}) });
    };
    const outcomes = async (): Promise<number> => {
      for (let i = 0; i < 50; i++) await Promise.resolve();
      const answers = connection.frames.splice(0).map((frame) => tools.codec.decodeToClient(frame));
      return answers.filter((answer) => answer.ok && answer.value.type === "call-result" && answer.value.ok).length;
    };
    burst();
    expect(await outcomes()).toBe(CALLS_PER_CONNECTION_MAX);
    burst();
    expect(await outcomes()).toBe(CALLS_PER_CONNECTION_MAX);
  });
});
