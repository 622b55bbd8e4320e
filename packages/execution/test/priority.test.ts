/** What the rest of a block can do to an operation, and what it cannot. */
import { defineStateMachine, seqNum, type Bundle, type CommitCertificate, type Parameters } from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash, decodeResult, encodePayload } from "@narses/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { genesisHeader } from "../../runtime/src/startup/genesis.ts";
import { FakeState, recordingLogger } from "../../runtime/test/support/fakes.ts";
import { createExecutor } from "../src/executor/executor.ts";
import { apply, clientKey, query, testCluster } from "./support/cluster.ts";

const WORK_MAX = 10_000;
const tools = testCluster();
const [VICTIM, PRIMARY] = [clientKey("victim"), clientKey("primary")];
const perform = ([units, bytes]: [number, number], { charge }: { charge?: (units: number) => void }) => {
  charge?.(units);
  return new Uint8Array(bytes);
};
const app = defineStateMachine({ apply: perform, query: perform });
const job = (units: number, bytes = 0) => apply([units, bytes]);
const INVALID_CHANGE = { kind: "change", payload: encodePayload({ signatures: Array(100).fill(0) }) } as const;

function replica(given: Partial<Parameters> = {}) {
  const state = new FakeState();
  const header = genesisHeader(state.root());
  const parameters = { ...tools.cluster.parameters, workMax: WORK_MAX, ...given };
  const head = { header, hash: blockHash(hasher, header) };
  const executor = createExecutor({ state, hasher, app, parameters, head, logger: recordingLogger() });
  const results = (...bundles: Bundle[]) =>
    executor.execute(seqNum(executor.head.header.seq + 1), tools.batch(bundles), {} as CommitCertificate).block.results;
  const codeOf = (bytes: Uint8Array) => (decodeResult(bytes) as { value: { code?: string } }).value.code ?? "ok";
  return { results, codes: (...bundles: Bundle[]) => results(...bundles).map((own) => own.map(codeOf)) };
}

const attempt = (rid: number, operation = job(9_000), more = {}) =>
  tools.bundle([operation], { key: VICTIM, ridFirst: rid, ackLow: rid - 1, ...more });
const ofPrimary = (rid: number, operation: Bundle["operations"][number], session = 0) =>
  tools.bundle([operation], { key: PRIMARY, session, ridFirst: rid, ackLow: rid - 1 });

test("an invalid reconfiguration and an old bundle take a session's priority, but not that of its priority request", () => {
  const { codes } = replica();
  const old = attempt(1, job(1));
  codes(old);
  const outcome = (rid: number, more = {}) =>
    codes(ofPrimary(rid, INVALID_CHANGE), old, attempt(rid, job(9_000), more))[2];
  expect([outcome(2), outcome(3), outcome(4, { claimsTurn: true })].flat()).toEqual([
    "WORK_DEFERRED",
    "WORK_DEFERRED",
    "ok",
  ]);
});

test("the first operation of a priority request executes beside any other bundles, in any order", async () => {
  const operation = fc.constantFrom(job(1), job(9_000), job(20_000), job(0, 250_000), INVALID_CHANGE);
  const others = fc.array(fc.array(fc.tuple(fc.nat(5), operation), { maxLength: 70 }), { minLength: 1, maxLength: 3 });
  const holds = fc.property(others, fc.nat(), fc.boolean(), (slots, place, fifo) => {
    const { codes } = replica();
    const old = attempt(1, job(1));
    codes(old);
    let rid = 0;
    for (const [slot, drawn] of slots.entries()) {
      const batch = [old, ...drawn.map(([session, one]) => ofPrimary(++rid, one, session))];
      const request = attempt(slot + 2, job(7_900, 250_000), { fifo, claimsTurn: true });
      const index = place % (batch.length + 1);
      expect(codes(...batch.toSpliced(index, 0, request))[index]).toEqual(["ok"]);
    }
  });
  await fc.assert(holds, { seed: 64, numRuns: 12 });
});

test.each([
  [2, WORK_MAX, "WORK_DEFERRED"],
  [2, 0, "WORK_DEFERRED"],
  [1, WORK_MAX, "RESULT_TOO_LARGE"],
])(
  "with version %i and a budget of %i, a result beyond its share of the block gets %s",
  (executionVersion, workMax, code) => {
    const { codes } = replica({ executionVersion, workMax });
    const old = ofPrimary(1, job(1));
    codes(old);
    const copies = Array.from({ length: 1_999 }, () => old);
    const keyed = { ...job(0, 10_000), idempotency: new Uint8Array(32) };
    expect(codes(attempt(1, keyed), ...copies)[0]).toEqual([code]);
    // The session now has priority, and the key is still free.
    expect(codes(attempt(2, keyed), ...copies)[0]).toEqual([executionVersion === 2 ? "ok" : "IDEMPOTENCY_REPEATED"]);
    expect(codes(attempt(3, query([0, 10_000])), ...copies)[0]).toEqual([code]);
  },
);

test("the operations of a small block divide a quarter of a budget, whatever the others use", () => {
  const drained = [ofPrimary(1, job(9_900)), ofPrimary(2, job(9_900)), ofPrimary(3, job(9_900))];
  const outcome = (units: number, given = {}) => replica(given).codes(...drained, attempt(1, job(units)))[3];
  expect([outcome(600), outcome(630), outcome(600, { executionVersion: 1 })].flat()).toEqual([
    "ok",
    "WORK_DEFERRED",
    "WORK_DEFERRED",
  ]);
});

test("a result that no block could hold is refused for good", () => {
  expect(replica().codes(attempt(1, job(0, 300_000)))).toEqual([["RESULT_TOO_LARGE"]]);
});

test("the results that a block repeats count against its size", () => {
  const { results } = replica();
  const old = ofPrimary(1, job(0, 32_000));
  results(old);
  const bytes = results(...Array.from({ length: 2_000 }, () => old)).flat();
  expect(bytes.reduce((sum, { length }) => sum + length, 0)).toBeLessThan(17 << 20);
});
