/** The budget of work: of one operation, of a slot, and of the timers. */
import { defineStateMachine, seqNum, type Bundle, type CommitCertificate, type OperationContext } from "@narses/core";
import { hasher } from "@narses/crypto";
import { addKey, APP_INDEX, blockHash, decodeResult, encodePayload, INDEX_PREFIX } from "@narses/wire";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { genesisHeader } from "../../runtime/src/startup/genesis.ts";
import { FakeState, recordingLogger } from "../../runtime/test/support/fakes.ts";
import { createExecutor } from "../src/executor/executor.ts";
import { guardDeterminism } from "../src/guard/guard.ts";
import { decodeSession, encodeSession } from "../src/sessions/session.ts";
import { appKey } from "../src/state/state-keys.ts";
import { valuePrice } from "../src/work/prices.ts";
import { apply, clientKey, query, testCluster } from "./support/cluster.ts";

const WORK_MAX = 10_000;
type Call = readonly [name: string, key: string, size: number];

function perform([name, key, size]: Call, { store, emit, schedule, cancel, charge }: OperationContext) {
  const value = () => Array.from({ length: size }, () => ({}));
  if (name === "get") store.get(key);
  if (name === "put") store.put(key, value());
  if (name === "delete") store.delete(key);
  if (name === "range") store.range({ from: key });
  if (name === "emit") emit(value());
  if (name === "schedule") schedule(key, 0, [["charge", "", size]]);
  if (name === "cancel") cancel(key);
  if (name === "charge") charge?.(size);
}

/** Performs each call of an operation, and tries to catch every error away. */
function performAll(calls: readonly Call[], context: unknown) {
  let failures = 0;
  for (const call of calls) {
    try {
      perform(call, context as OperationContext);
    } catch {
      failures++;
    }
  }
  return failures;
}

const tools = testCluster();
const keys = ["a", "b", "c", "d"].map(clientKey);
const spend = (units: number) => apply([["charge", "", units]]);
const from = (client: number, ridFirst: number, units: readonly number[], more = {}) =>
  tools.bundle(units.map(spend), { key: keys[client] as never, ridFirst, ackLow: ridFirst - 1, ...more });

function replica({ sharesValues = false, sharedBytes = 1 << 20, guard = false, workMax = WORK_MAX } = {}) {
  const state = new FakeState();
  const header = genesisHeader(state.root());
  const plain = defineStateMachine({ sharesValues, apply: performAll, query: performAll });
  const work: number[] = [];
  const executor = createExecutor({
    state,
    hasher,
    sharedBytes,
    app: guard ? guardDeterminism(plain) : plain,
    logger: recordingLogger(),
    parameters: { ...tools.cluster.parameters, orderedKeys: true, workMax },
    head: { header, hash: blockHash(hasher, header) },
    onWork: (units) => work.push(units),
  });
  const execute = (...bundles: Bundle[]) =>
    executor.execute(seqNum(executor.head.header.seq + 1), tools.batch(bundles), {} as CommitCertificate);
  const codes = (...bundles: Bundle[]) => execute(...bundles).block.results.map((results) => results.map(codeOf));
  return { state, work, execute, codes };
}

function codeOf(bytes: Uint8Array) {
  const decoded = decodeResult(bytes);
  if (!decoded.ok) throw new TypeError(decoded.rejection.detail);
  return decoded.value.status === "ok" ? "ok" : decoded.value.code.replace("WORK_", "");
}

test("an operation over its budget changes nothing, although the application catches the error", () => {
  const { state, codes } = replica();
  const calls = [
    ["put", "k", 1],
    ["schedule", "t", 1],
    ["charge", "", WORK_MAX],
  ];
  expect(codes(tools.bundle([apply([["put", "kept", 1]])]))).toEqual([["ok"]]);
  expect(codes(tools.bundle([apply(calls)], { ridFirst: 2 }))).toEqual([["EXCEEDED"]]);
  expect(["a/kept", "a/k", "t/t"].filter((key) => state.get(key) !== undefined)).toEqual(["a/kept"]);
});

test("a range over many valid values is refused before most of them are decoded", () => {
  const { codes, work } = replica();
  for (let i = 1; i <= 20; i++)
    expect(codes(tools.bundle([apply([["put", `k${i}`, 8_000]])], { ridFirst: i }))).toEqual([["ok"]]);
  expect(codes(tools.bundle([query([["range", "", 0]])], { ridFirst: 21 }))).toEqual([["EXCEEDED"]]);
  expect(work.at(-1)).toBeLessThan(1.5 * WORK_MAX);
});

test("a cluster without the parameter refuses nothing", () => {
  expect(replica({ workMax: 0 }).codes(from(0, 1, [1e9, 1e9]))).toEqual([["ok", "ok"]]);
});

test("replicas charge the same with any cache, and with or without the guard", async () => {
  const names = fc.constantFrom("get", "get", "put", "put", "delete", "range", "emit", "schedule", "cancel", "charge");
  const call = fc.tuple(names, fc.constantFrom("a", "b", "c", ""), fc.constantFrom(0, 3, 700, 5_000));
  const slots = fc.array(fc.array(fc.array(call, { maxLength: 12 }), { minLength: 1, maxLength: 4 }), {
    minLength: 4,
    maxLength: 6,
  });
  const seen = new Set<string>();
  const property = fc.property(slots, (drawn) => {
    const bundles = drawn.map((operations, i) =>
      tools.bundle(operations.map(apply), { ridFirst: 10 * i + 1, ackLow: 10 * i }),
    );
    const [first, ...others] = [
      {},
      { guard: true },
      { sharesValues: true },
      { sharesValues: true, sharedBytes: 0 },
      { sharesValues: true, guard: true },
    ].map((options) => {
      const { execute, work } = replica(options);
      const blocks = bundles.map((bundle) => execute(bundle));
      for (const { block } of blocks) for (const result of block.results.flat()) seen.add(codeOf(result));
      return { hashes: blocks.map(({ hash }) => hash), work };
    });
    for (const other of others) expect(other).toEqual(first);
  });
  await fc.assert(property, { seed: 43, numRuns: 15, endOnFailure: true });
  expect([...seen].sort()).toEqual(["DEFERRED", "EXCEEDED", "ok"]);
});

test("a slot defers the expensive operations beyond its reserve, and still executes the cheap ones of others", () => {
  expect(replica().codes(from(0, 1, [9_000, 9_000, 1]), from(1, 1, [9_000]), from(2, 1, [1, 1]))).toEqual([
    ["ok", "DEFERRED", "DEFERRED"],
    ["DEFERRED"],
    ["ok", "ok"],
  ]);
});

test("every session gets priority, although the primary always puts the same ones first", () => {
  const { codes } = replica();
  const winners = [1, 2, 3, 4, 5, 6, 7, 8].map((slot) =>
    codes(...keys.map((_, client) => from(client, 2 * slot - 1, [9_000, 9_000]))).findIndex(([code]) => code === "ok"),
  );
  expect(winners).toEqual([0, 0, 1, 2, 3, 0, 1, 2]);
});

test("a bundle that executes nothing cannot hold on to its priority", () => {
  const { codes } = replica();
  const repeated = from(0, 1, [9_000, 9_000]);
  codes(repeated);
  for (const [i, idle] of [repeated, from(0, 9, [1], { fifo: true, ackLow: 2 })].entries())
    expect(codes(idle, from(1, i + 1, [9_000]))[1]).toEqual(["ok"]);
});

test("a deferred operation stays unexecuted when its bundle is ordered again", () => {
  const { codes } = replica();
  const bundle = from(0, 1, [9_000, 9_000]);
  expect([codes(bundle), codes(bundle)].flat()).toEqual([
    ["ok", "DEFERRED"],
    ["ok", "DEFERRED"],
  ]);
});

test("no FIFO bundle overtakes a deferred operation before its client knows of the deferral", () => {
  const { codes } = replica();
  codes(from(0, 1, [9_000, 9_000], { fifo: true }));
  expect(codes(from(0, 3, [1], { fifo: true, ackLow: 0 }))).toEqual([["DEFERRED"]]);
  expect(codes(from(0, 4, [9_000, 1], { fifo: true }))).toEqual([["ok", "ok"]]);
});

test("the signatures of a stranger's reconfigurations count as work", () => {
  const signatures = Array.from({ length: 100 }, () => ({ key: "0".repeat(64), signature: new Uint8Array(64) }));
  const change = { kind: "change", payload: encodePayload({ config: "{}", signatures }) } as const;
  expect(replica().codes(tools.bundle([change, change]))).toEqual([["CHANGE_INVALID", "DEFERRED"]]);
});

test("expensive timers run one per slot, and one that fails is reported and stops no other", () => {
  const { codes, execute } = replica();
  codes(
    tools.bundle([
      apply([
        ["schedule", "a", 2 * WORK_MAX],
        ["schedule", "b", 9_000],
        ["schedule", "c", 1],
      ]),
    ]),
  );
  expect(execute().failedTimers).toMatchObject([{ id: "a", seq: 2, code: "WORK_EXCEEDED" }]);
  // Each list has the result of one timer, and the salt.
  expect([codes(), codes(), codes()]).toEqual([[["ok", "ok"]], [["ok", "ok"]], []]);
});

test("a price that is cut off passes the same limits as the whole price", async () => {
  const part = fc.constantFrom<unknown>(1, "text", new Uint8Array(3), [], { a: 1 });
  await fc.assert(
    fc.property(fc.array(part, { minLength: 300, maxLength: 600 }), fc.integer({ min: -3, max: 3 }), (parts, more) => {
      const bytes = encodePayload(parts);
      const left = valuePrice(bytes) + more;
      expect(Math.min(left + 1, valuePrice(bytes, 0, bytes.length, left))).toBe(Math.min(left + 1, valuePrice(bytes)));
    }),
  );
});

test.each([false, true])("a read that does not fit scans little of its value (sharesValues: %s)", (sharesValues) => {
  const { state, codes } = replica({ sharesValues });
  let scanned = 0;
  const counting = new Proxy(encodePayload(Array(250_000).fill(0)), {
    get(bytes, name) {
      scanned++;
      return Reflect.get(bytes, name);
    },
  });
  const get = state.get.bind(state);
  state.get = (key) => (key === appKey("large") ? counting : get(key));
  const reads = keys.map((key) => tools.bundle([apply([["get", "large", 0]])], { key }));
  expect(codes(...reads).flat()).toEqual(["EXCEEDED", "DEFERRED", "DEFERRED", "DEFERRED"]);
  // Each unit pays for four parts, and the block had one budget.
  expect(scanned).toBeLessThan(4 * WORK_MAX);
});

test("a listing that does not fit reads few nodes of the index", () => {
  const { state, codes } = replica();
  for (let i = 0; i < 1_000; i++) addKey(state, APP_INDEX, `${"k".repeat(100)}${i}`);
  const get = vi.spyOn(state, "get");
  const readsOf = (client: number, charged: number) => {
    get.mockClear();
    const calls = [
      ["charge", "", charged],
      ["range", "", 0],
    ];
    codes(tools.bundle([apply(calls)], { key: keys[client] as never }));
    return get.mock.calls.filter(([key]) => key.startsWith(INDEX_PREFIX)).length;
  };
  expect(readsOf(0, 0)).toBeGreaterThan(20);
  expect(readsOf(1, WORK_MAX - 10)).toBeLessThan(5);
});

test("the prices stay as stored blocks have paid them", () => {
  const parts = [1, 70_000, 0.5, null, "text", "t".repeat(40), new Uint8Array(3), [], { a: 1 }];
  const prices = parts.map((part) => valuePrice(encodePayload(Array.from({ length: 1_000 }, () => part))));
  expect(prices).toEqual([289, 321, 352, 289, 571, 860, 1_071, 539, 1_813]);
  const { codes, work } = replica({ workMax: 250_000 });
  const names = ["put", "put", "get", "range", "delete", "emit", "schedule", "cancel"];
  codes(tools.bundle(names.map((name) => apply([[name, "k", 0]]))));
  expect(work).toEqual([45, 15, 6, 22, 44, 3, 105, 62]);
});

test("a stored session with a deferral is read and written unchanged", () => {
  const stored = Uint8Array.of(4, 2, 0, 2, 0, 7, 0, 5, 2, 0);
  const session = decodeSession(stored, 64);
  expect(session).toMatchObject({ low: 2, active: { seq: 7 }, deferral: { sinceSeq: 5, ridLast: 2 } });
  expect(encodeSession(session)).toEqual(stored);
});
