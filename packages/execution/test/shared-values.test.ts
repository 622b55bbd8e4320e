/** Shared values must be invisible: a replica's blocks may not depend on whether, or how much, it caches. */
import {
  AppRejection,
  seqNum,
  type Application,
  type CommitCertificate,
  type OperationContext,
  type Parameters,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash, decodeOwnPayload, decodeResult, encodePayload } from "@narses/wire";
import { expect, test } from "vitest";
import { genesisHeader } from "../../runtime/src/startup/genesis.ts";
import { FakeState, recordingLogger } from "../../runtime/test/support/fakes.ts";
import { Random } from "../../simulator/src/base/random.ts";
import { createExecutor } from "../src/executor/executor.ts";
import { guardDeterminism } from "../src/guard/guard.ts";
import { frozenCopy } from "../src/state/frozen.ts";
import { appKey } from "../src/state/state-keys.ts";
import { apply, testCluster } from "./support/cluster.ts";

const tools = testCluster(4);

function executorOf(app: Application, sharedBytes?: number, given: Partial<Parameters> = {}) {
  const state = new FakeState();
  const header = genesisHeader(state.root());
  const head = { header, hash: blockHash(hasher, header) };
  const parameters = { ...tools.cluster.parameters, ...given };
  const executor = createExecutor({ state, app, hasher, logger: recordingLogger(), parameters, head, sharedBytes });
  let ridFirst = 1;
  const run = (...operations: unknown[]) => {
    const batch = tools.batch([tools.bundle(operations.map(apply), { ridFirst })]);
    ridFirst += operations.length;
    const slot = executor.execute(seqNum(executor.head.header.seq + 1), batch, {} as CommitCertificate);
    return { header: slot.block.header, results: slot.block.results.flat().map((bytes) => decodeResult(bytes)) };
  };
  return { state, run, executor };
}

type Step = readonly ["get" | "put" | "grow" | "delete" | "huge" | "later" | "refuse" | "throw", string, unknown];

/** Performs a list of steps, and returns everything that it read. */
function perform(steps: readonly Step[], { store, schedule, time }: OperationContext): unknown {
  const seen: unknown[] = [];
  for (const [kind, key, value] of steps) {
    if (kind === "get") seen.push(store.get(key) ?? null);
    if (kind === "put") store.put(key, value);
    if (kind === "grow") store.put(key, { before: JSON.stringify(store.get(key) ?? null).length, zero: -0 });
    if (kind === "delete") store.delete(key);
    if (kind === "later")
      schedule(key, time, [
        ["get", key, null],
        ["put", key, value],
      ]);
    if (kind === "refuse") throw new AppRejection("NO", "the steps are undone");
    if (kind === "throw") throw new TypeError("a bug");
    if (kind === "huge") expect(() => store.put(key, "x".repeat(1 << 20))).toThrow("at most");
  }
  return seen;
}

const VALUES = [0, null, "é", [1, [2]], { a: { b: [true] } }, Uint8Array.of(1), { bytes: Uint8Array.of(2) }];
const KINDS = ["get", "get", "get", "get", "put", "put", "put", "grow", "delete", "later", "refuse", "throw"] as const;

test("caches of every size give the blocks of no cache, through refusals, timers and a full state", () => {
  for (let seed = 0; seed < 6; seed++) {
    const random = new Random(`shared ${seed}`);
    const app = { apply: perform } as Application;
    const plain = executorOf(app);
    const sharing = [0, 400, 1 << 20].map((bytes) => executorOf({ ...app, sharesValues: true }, bytes));
    const step = () => [
      random.chance(0.002) ? "huge" : random.pick(KINDS),
      `k${random.int(0, 5)}`,
      random.pick(VALUES),
    ];
    for (let slot = 0; slot < 40; slot++) {
      const operations = Array.from({ length: random.int(1, 3) }, () => Array.from({ length: 3 }, step));
      const full = random.chance(0.15) ? "a/" : undefined;
      for (const { state } of [plain, ...sharing]) state.full = full;
      const expected = plain.run(...operations);
      for (const { run } of sharing) expect(run(...operations), `seed ${seed}, slot ${slot}`).toEqual(expected);
    }
  }
}, 60_000);

test.each([0, 1 << 20])("changing a value that was read fails with a cache of %i bytes", (bytes) => {
  const app: Application = {
    sharesValues: true,
    apply(operation, { store }) {
      if (operation === "put") store.put("k", { list: [1], bytes: bytes > 0 ? null : Uint8Array.of(1) });
      else (store.get("k") as { list: number[] }).list.push(2);
    },
  };
  const { results } = executorOf(app, bytes).run("put", "change", "put", "change");
  expect(results.map((result) => result.ok && result.value.status)).toEqual(["ok", "rejected", "ok", "rejected"]);
});

test("no cached value outlives a state transfer", () => {
  const app = { sharesValues: true, apply: perform } as Application;
  const { state, run, executor } = executorOf(app);
  run([
    ["put", "k", "old"],
    ["get", "k"],
  ]);
  state.put(appKey("k"), encodePayload("fetched"));
  executor.reset(executor.head);
  expect(run([["get", "k"]]).results).toMatchObject([{ value: { value: ["fetched"] } }]);
});

test("an application may go on changing an object that it has stored", () => {
  const app: Application = {
    sharesValues: true,
    apply(_operation, { store }) {
      const before = store.get("k") ?? null;
      const own = { count: 1 };
      store.put("k", own);
      own.count++;
      return before;
    },
  };
  expect(executorOf(app).run(0, 0, 0).results.at(-1)).toMatchObject({ value: { value: { count: 1 } } });
});

test("the guard reports an application that compares shared values by identity", () => {
  const app: Application = {
    sharesValues: true,
    apply(_operation, { store }) {
      store.put("k", {});
      const first = store.get("k");
      return first === store.get("k");
    },
  };
  expect(() => executorOf(guardDeterminism(app)).run(0)).toThrow("returned true the first time");
});

test("a frozen copy equals what its bytes decode to, and other values get no copy", () => {
  const value = { 2: -0, b: [1.5, "é", null], 1: { [Symbol("hidden")]: 1 } };
  expect({ ok: true, value: frozenCopy(value) }).toStrictEqual(decodeOwnPayload(encodePayload(value)));
  const others = [
    new Date(0),
    [undefined],
    { a: Uint8Array.of(1) },
    Object.create(null),
    JSON.parse('{"__proto__":1}'),
  ];
  expect(others.map((other) => frozenCopy(other))).toEqual(others.map(() => undefined));
});

test("with checkpointRoots, only a checkpoint has a new state root", () => {
  const app: Application = { apply: (operation, { store }) => store.put("k", operation) };
  const [each, few] = [false, true].map((checkpointRoots) => {
    const { run } = executorOf(app, undefined, { checkpointRoots, checkpointInterval: 2 });
    return [1, 2, 3, 4].map((value) => run(value).header.stateRoot);
  });
  expect(few).toEqual([new FakeState().root(), each?.[1], each?.[1], each?.[3]]);
  expect(new Set(each).size).toBe(4);
});
