/** Idempotency keys in the replicated state. */
import {
  AppRejection,
  dated,
  defineStateMachine,
  seqNum,
  toHex,
  type CommitCertificate,
  type Operation,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash, decodeResult } from "@narses/wire";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { genesisHeader } from "../../runtime/src/startup/genesis.ts";
import { FakeState, recordingLogger } from "../../runtime/test/support/fakes.ts";
import { createExecutor } from "../src/executor/executor.ts";
import { keyHoldersIn } from "../src/sessions/key-counts.ts";
import { apply, clientKey, testCluster } from "./support/cluster.ts";

const KEPT_MS = 1_000;
/** An attempt may execute for this long after its call. */
const LIFETIME_MS = 600_000;
const tools = testCluster();
const clients = [clientKey("a"), clientKey("b")] as const;
const app = defineStateMachine({
  apply(units: number, { charge }) {
    if (units < 0) throw new AppRejection("NEGATIVE", "the units are negative");
    charge?.(units);
  },
});

function keyed(key: number, units = 0): Operation {
  const idempotency = new Uint8Array(Int32Array.of(key, 0, 0, 0, units, 0, 0, 0).buffer);
  return { ...apply(units), idempotency };
}

function replica(idempotencyMs = KEPT_MS, more = {}) {
  const state = new FakeState();
  const header = genesisHeader(state.root());
  const parameters = { ...tools.cluster.parameters, idempotencyMs, workMax: 10_000, ...more };
  const head = { header, hash: blockHash(hasher, header) };
  const executor = createExecutor({ state, hasher, app, parameters, head, logger: recordingLogger() });
  const used: [number, number] = [0, 0];
  const results = (time: number, lists: Operation[][], client: 0 | 1 = 0) => {
    const bundles = lists.map((operations) => {
      const ackLow = used[client];
      used[client] += operations.length;
      return tools.bundle(operations, { key: clients[client], ridFirst: ackLow + 1, ackLow });
    });
    const seq = seqNum(executor.head.header.seq + 1);
    const { block } = executor.execute(seq, tools.batch(bundles, time), {} as CommitCertificate);
    return block.results.flat().map((bytes) => (decodeResult(bytes) as { value: { code?: string } }).value);
  };
  const codes = (time: number, operations: Operation[], client: 0 | 1 = 0) =>
    results(time, [operations], client).map(({ code = "ok" }) => code.replace("IDEMPOTENCY_", ""));
  return { state, results, codes };
}

test("each client's key holds for exactly the stated time, however keys are used again", async () => {
  const step = fc.record({
    pause: fc.constantFrom(0, 1, 500, KEPT_MS),
    client: fc.constantFrom<0 | 1>(0, 1),
    uses: fc.array(fc.tuple(fc.nat(30), fc.nat(1)), { minLength: 1, maxLength: 20 }),
  });
  const holds = fc.property(fc.array(step, { minLength: 30 }), (steps) => {
    const { codes } = replica();
    const model = new Map<string, { time: number; units: number }>();
    let time = 1;
    for (const { pause, client, uses } of steps) {
      time += pause;
      const expected = uses.map(([key, units]) => {
        const first = model.get(`${client} ${key}`);
        if (first !== undefined && time - first.time <= KEPT_MS) return first.units === units ? "REPEATED" : "CONFLICT";
        model.set(`${client} ${key}`, { time, units });
        return "ok";
      });
      expect(
        codes(
          time,
          uses.map(([key, units]) => keyed(key, units)),
          client,
        ),
      ).toEqual(expected);
    }
  });
  await fc.assert(holds, { numRuns: 20 });
});

test("a repeat is not executed, and names the first use by its position in the block", () => {
  const { results } = replica();
  results(1, [
    [apply(0), apply(0)],
    [apply(0), keyed(1)],
  ]);
  const message = "the idempotency key was used by operation 3 of block 1 in epoch 0";
  expect(results(1, [[keyed(1)]])).toEqual([{ status: "not-executed", code: "IDEMPOTENCY_REPEATED", message }]);
});

test("a refusal uses up its key, and a deferral does not", () => {
  const { codes } = replica();
  const operations = [keyed(1, -1), keyed(2, 9_000), keyed(3, 9_000)];
  expect(codes(1, operations)).toEqual(["NEGATIVE", "ok", "WORK_DEFERRED"]);
  expect(codes(1, operations)).toEqual(["REPEATED", "REPEATED", "ok"]);
});

test.each([1, 2])("expired keys leave the state, with version %i", (executionVersion) => {
  const { state, codes } = replica(KEPT_MS, { executionVersion });
  const put = vi.spyOn(state, "put");
  for (let round = 0; round < 40; round++)
    codes(
      round * (2 * KEPT_MS + (executionVersion - 1) * LIFETIME_MS),
      Array.from({ length: 50 }, (_, i) => keyed(50 * round + i)),
    );
  const written = [...new Set(put.mock.calls.map(([key]) => key))].filter((key) => key.startsWith("c/key"));
  expect(written.length).toBeGreaterThan(2_000);
  expect(written.filter((key) => state.get(key) !== undefined).length).toBeLessThan(80);
});

test("a cluster without the parameter rejects a key as earlier releases do, which see invalid msgpack", () => {
  const { results } = replica(0);
  const [invalid] = results(1, [[{ kind: "apply", payload: Uint8Array.of(0xc1) }]]);
  expect(invalid).toHaveProperty("code", "BAD_OPERATION");
  for (const value of [0, null, "", "text", {}, [], { type: "add" }, new Uint8Array(2)]) {
    const operation = { ...keyed(1), ...apply(value) };
    expect(results(1, [[operation, operation]])).toEqual([invalid, invalid]);
  }
});

const calledAt = (ms: number, key = 1): Operation => ({
  ...apply(0),
  idempotency: dated(keyed(key).idempotency as Uint8Array, ms),
});
const others = (first: number, count: number) => Array.from({ length: count }, (_, i) => keyed(first + i));

test("an attempt that is held back never executes after another one, however long it is held", async () => {
  const START_MS = 1_800_000_000_000;
  const time = fc.constantFrom(0, 999, KEPT_MS + 1, LIFETIME_MS, LIFETIME_MS + KEPT_MS, LIFETIME_MS + 2_001, 1e9);
  const holds = fc.property(fc.constantFrom(-5_000, 0, KEPT_MS), time, (calledMs, heldMs) => {
    const { codes } = replica();
    expect(codes(START_MS, [calledAt(START_MS)])).toEqual(["ok"]);
    // Other keys remove the records that have expired.
    codes(START_MS, others(100, 40));
    codes(START_MS + heldMs, others(200, 40));
    expect(codes(START_MS + heldMs, [calledAt(START_MS + calledMs)])[0]).toMatch(/^(REPEATED|WORK_DEFERRED)$/);
  });
  await fc.assert(holds, { seed: 64, numRuns: 80 });
});

test("a call after the key's time executes, and a stale attempt leaves the key free", () => {
  const { codes } = replica();
  expect(codes(2 * LIFETIME_MS, [calledAt(0)])).toEqual(["WORK_DEFERRED"]);
  for (const time of [2 * LIFETIME_MS, 2 * LIFETIME_MS + 2 * KEPT_MS])
    expect(codes(time, [calledAt(time), calledAt(time)])).toEqual(["ok", "REPEATED"]);
});

test("a dated attempt repeats one from before the dates", () => {
  expect(replica().codes(1, [keyed(1), calledAt(1), keyed(1, 5)])).toEqual(["ok", "REPEATED", "CONFLICT"]);
});

test("a signer at its bound can repeat its keys, holds up nobody else, and gets room when they expire", () => {
  const { state, codes } = replica(KEPT_MS, { idempotencyKeysMax: 100 });
  const counts = () => keyHoldersIn(state).map(({ publicKey, keys }) => [publicKey, keys]);
  const [a, b] = clients.map(({ publicKey }) => toHex(publicKey));
  expect(codes(1, others(0, 101)).slice(99)).toEqual(["ok", "KEYS_FULL"]);
  expect([codes(1, [keyed(0)]), codes(1, [keyed(0)], 1)].flat()).toEqual(["REPEATED", "ok"]);
  expect(counts()).toEqual([
    [a, 100],
    [b, 1],
  ]);
  expect(codes(2 * LIFETIME_MS, [keyed(100)])).toEqual(["ok"]);
  expect(counts()[0]).toEqual([a, 100 - 64 + 1]);
});
