/** Tests what an operation can use besides single keys: ranges, events, timers, versions of the rules and schemas. */
import {
  allEntries,
  AppRejection,
  defineStateMachine,
  fromHex,
  RANGE_LIMIT_MAX,
  type OrderedReader,
  seqNum,
  toHex,
  type Application,
  type Batch,
  type CommitCertificate,
  type OperationContext,
  type StandardSchema,
} from "@narses/core";
import { hasher, merkleRoot } from "@narses/crypto";
import { blockHash, decodeResult, encodePayload, resultLeaves, type OperationResult } from "@narses/wire";
import * as fc from "fast-check";
import { describe, expect, test, vi } from "vitest";
import { createExecutor, digestOf, type ExecutedSlot } from "../src/executor/executor.ts";
import { nextTimer } from "../src/timers/timers.ts";
import { CONFIG_KEY, guardDeterminism } from "../src/index.ts";
import { genesisHeader } from "../../runtime/src/startup/genesis.ts";
import { checkAppVersion, noteAppVersion } from "../src/executor/app-version.ts";
import { DECODED_VALUES_MAX, TIMERS_PER_SLOT_MAX } from "../src/limits.ts";
import { apply, clientKey, query, testCluster } from "./support/cluster.ts";
import { FakeState, recordingLogger } from "../../runtime/test/support/fakes.ts";

const tools = testCluster(4);

interface Rig {
  readonly state: FakeState;
  readonly logger: ReturnType<typeof recordingLogger>;
  /** Executes a slot at `time` with one bundle of these operations, or an empty batch. */
  slot(time: number, ...operations: unknown[]): ExecutedSlot;
  /** The results of the operations. */
  run(time: number, ...operations: unknown[]): readonly unknown[];
}

function rigOf(app: Application, { orderedKeys = true } = {}): Rig {
  const state = new FakeState();
  const logger = recordingLogger();
  const header = genesisHeader(state.root());
  const parameters = { ...tools.cluster.parameters, orderedKeys };
  const executor = createExecutor({
    state,
    app,
    hasher,
    logger,
    parameters,
    head: { header, hash: blockHash(hasher, header) },
  });
  let rid = 1;
  const rig: Rig = {
    state,
    logger,
    slot(time, ...operations) {
      const bundles =
        operations.length === 0
          ? []
          : [
              tools.bundle(
                operations.map((op) => apply(op)),
                { ridFirst: rid },
              ),
            ];
      rid += operations.length;
      const batch: Batch = tools.batch(bundles, time);
      return executor.execute(seqNum(executor.head.header.seq + 1), batch, {} as CommitCertificate);
    },
    run: (time, ...operations) =>
      (rig.slot(time, ...operations).bundles[0]?.results ?? []).map((bytes) => valueOf(bytes)),
  };
  return rig;
}

function resultOf(bytes: Uint8Array): OperationResult {
  const decoded = decodeResult(bytes);
  if (!decoded.ok) throw new TypeError(decoded.rejection.detail);
  return decoded.value;
}
const valueOf = (bytes: Uint8Array): unknown => {
  const result = resultOf(bytes);
  return result.status === "ok" ? result.value : result.code;
};

type Do = (context: OperationContext<string>) => unknown;
/** Runs functions that the test supplies. An operation names the function to run. */
const doing = (acts: Readonly<Record<string, Do>>): Application =>
  defineStateMachine<string, unknown>({ apply: (name, context) => acts[name]?.(context) ?? null }) as Application;

describe("the cache of values that a bundle reads repeatedly", () => {
  const record = (n: number) => ({ n, list: [{ n }], bytes: Uint8Array.of(n), constructor: null });
  const read = ({ store }: OperationContext<string>) => store.get("k") as ReturnType<typeof record> | undefined;
  const acts: Readonly<Record<string, Do>> = {
    read,
    put: ({ store, rid }) => store.put("k", record(rid)),
    delete: ({ store }) => store.delete("k"),
    spoil(context) {
      const value = read(context);
      value?.bytes.fill(0);
      value?.list.forEach((item) => item.n++);
      value?.list.push({ n: value.n++ });
    },
    undone(context) {
      context.store.put("k", record(0));
      throw new AppRejection(`SAW_${String(read(context)?.n)}`, "no");
    },
    others: ({ store }) => Array.from({ length: DECODED_VALUES_MAX }, (_, i) => store.put(`other/${i}`, i)).length,
  };

  test("gives the same values as separate bundles see, despite writes, rollbacks and mutated values", async () => {
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...Object.keys(acts), "read"), { minLength: 2, maxLength: 8 }), (names) => {
        const together = rigOf(doing(acts));
        const alone = rigOf(doing(acts));
        for (const { run } of [together, alone]) run(1, "put");
        expect(together.run(2, ...names)).toEqual(names.flatMap((name) => alone.run(2, name)));
      }),
    );
  });

  test("fetches a value from the state only once", () => {
    const { run, state } = rigOf(doing(acts));
    run(1, "put");
    const get = vi.spyOn(state, "get");
    expect(run(2, "spoil", "spoil", "read").at(-1)).toEqual(record(1));
    expect(get.mock.calls.filter(([key]) => key.endsWith("/k"))).toHaveLength(1);
  });
});

describe("ranges", () => {
  test("are in byte order, include the operation's own writes, and exclude those of a failed operation", () => {
    const keys: Do = ({ store }) => store.range({ prefix: "k/" }).map(({ key, value }) => `${key}=${String(value)}`);
    const { run } = rigOf(
      doing({
        fill: ({ store }) => ["k/b", "k/a", "k/😀", "k/\uffee", "j", "l"].forEach((key, i) => store.put(key, i)),
        keys,
        change: (context) => {
          context.store.delete("k/a");
          context.store.put("k/0", "new");
          context.store.put("k/b", "set");
          return keys(context);
        },
        fail: ({ store }) => {
          store.put("k/never", 1);
          store.delete("k/b");
          throw new AppRejection("NO", "no");
        },
        ends: ({ store }) => [
          store.range({ from: "j", to: "k/b", limit: 2 }),
          store.range({ reverse: true, limit: 1 }),
          store.range({ prefix: "zz" }),
        ],
      }),
    );
    const changed = ["k/0=new", "k/b=set", "k/\uffee=3", "k/😀=2"];
    expect(run(1, "fill", "keys", "change", "fail", "keys")).toEqual([
      null,
      ["k/a=1", "k/b=0", "k/\uffee=3", "k/😀=2"],
      changed,
      "NO",
      changed,
    ]);
    expect(run(2, "ends")).toEqual([
      [
        [
          { key: "j", value: 4 },
          { key: "k/0", value: "new" },
        ],
        [{ key: "l", value: 5 }],
        [],
      ],
    ]);
  });

  test("of keys read no values, with and without the guard", () => {
    const app = doing({
      fill: ({ store }) => ["k/b", "k/a", "k/c", "l"].forEach((key, i) => store.put(key, i)),
      keys: ({ store }) => {
        store.put("k/0", 1);
        store.delete("k/c");
        return [store.keys({ prefix: "k/" }), store.keys({ after: "l", reverse: true, limit: 1 })];
      },
    });
    for (const machine of [app, guardDeterminism(app) as Application]) {
      const { run, state } = rigOf(machine);
      run(1, "fill");
      const get = vi.spyOn(state, "get");
      expect(run(2, "keys")).toEqual([[["k/0", "k/a", "k/b"], ["k/b"]]]);
      expect(get.mock.calls.filter(([key]) => /k\/[ab]$/.test(key))).toEqual([]);
    }
  });

  test("work under the guard on a store that lacks `keys`", () => {
    const app = guardDeterminism({ apply: () => null, query: (_, { store }) => (store as OrderedReader).keys() });
    const store = { get: () => 1, range: () => [{ key: "a", value: 1 }] };
    expect(app.query?.(null, { store } as never)).toEqual(["a"]);
  });

  test("an oversized range is refused unless it has a limit, and allEntries returns all of it in either direction", () => {
    const app = doing({
      fill: ({ store }) => {
        for (let i = 0; i < RANGE_LIMIT_MAX; i++) store.put(`k\uffff${String(i).padStart(5, "0")}`, i);
      },
      one: ({ store }) => {
        store.put("k\uffffa", -1);
        store.put("k😀", 0);
        return store.put("k", 0);
      },
      whole: ({ store }) => store.range({ prefix: "k\uffff" }).length,
      part: ({ store }) => store.range({ prefix: "k\uffff", limit: RANGE_LIMIT_MAX }).length,
      all: ({ store }) =>
        [false, true].map((reverse) => {
          const keys = [...allEntries(store, { prefix: "k\uffff", reverse })].map(({ key }) => key);
          return [keys.length, keys.at(0), keys.at(-1)];
        }),
      bounded: ({ store }) => [
        [...allEntries(store)].length,
        [...allEntries(store, { from: "k\uffff00999", to: "k😀" })].length,
        [...allEntries(store, { prefix: "\u{10ffff}" })].length,
      ],
    });
    const all = [
      [1_001, "k\uffff00000", "k\uffffa"],
      [1_001, "k\uffffa", "k\uffff00000"],
    ];
    for (const machine of [app, guardDeterminism(app) as Application]) {
      const { run, slot } = rigOf(machine);
      expect(run(1, "fill", "whole", "one", "whole", "part", "all", "bounded")).toEqual([
        null,
        1_000,
        null,
        "RANGE_TOO_LONG",
        1_000,
        all,
        [1_003, 2, 0],
      ]);
      expect(slot(2, "whole").bundles[0]?.results.map(resultOf)).toEqual([
        expect.objectContaining({ message: expect.stringContaining("`limit`") as string }),
      ]);
    }
  });

  test("work in an ordered query, and fail with a clear error in a cluster without ordered keys", () => {
    const app = defineStateMachine<string, unknown, string, unknown>({
      apply: (key, { store }) => store.put(key, 1),
      query: (prefix, { store }) => store.range({ prefix }).length,
    });
    const ask = (orderedKeys: boolean): { readonly answer: unknown; readonly logged: string } => {
      const { slot, state, logger } = rigOf(app, { orderedKeys });
      slot(1, "a1", "a2");
      const header = genesisHeader(state.root());
      const executor = createExecutor({
        state,
        app,
        hasher,
        logger,
        parameters: { ...tools.cluster.parameters, orderedKeys },
        head: { header, hash: blockHash(hasher, header) },
      });
      const executed = executor.execute(
        seqNum(1),
        tools.batch([tools.bundle([query("a")], { key: clientKey("other") })]),
        {} as CommitCertificate,
      );
      return { answer: valueOf(executed.bundles[0]?.results[0] as Uint8Array), logged: JSON.stringify(logger.lines) };
    };
    expect(ask(true).answer).toBe(2);
    expect(ask(false)).toEqual({ answer: "INTERNAL", logged: expect.stringContaining("orderedKeys") });
  });

  test("a cluster without ordered keys writes no index, so its state roots match release 0.1", () => {
    const { slot, state } = rigOf(
      defineStateMachine<string>({ apply: (key, { store }) => store.put(key, 1) }) as Application,
      { orderedKeys: false },
    );
    slot(1, "a", "b");
    expect([...state.entries.keys()].filter((key) => !/^[sr]\//.test(key))).toEqual(["a/a", "a/b"]);
  });
});

describe("events", () => {
  test("are part of the result as they were when emitted, and a refused operation emits none", () => {
    const { slot } = rigOf(
      doing({
        two: ({ emit }) => {
          const event = { n: 1 };
          emit(event);
          event.n = 2;
          emit(event);
          return "done";
        },
        none: () => "quiet",
        refused: ({ emit }) => {
          emit("never");
          throw new AppRejection("NO", "no");
        },
      }),
    );
    const results = slot(1, "two", "none", "refused").bundles[0]?.results.map(resultOf);
    expect(results).toEqual([
      { status: "ok", value: "done", events: [{ n: 1 }, { n: 2 }] },
      { status: "ok", value: "quiet" },
      expect.objectContaining({ code: "NO" }),
    ]);
  });
});

describe("timers", () => {
  const acts: Readonly<Record<string, Do>> = {
    later: ({ schedule, time }) => schedule("t", time + 100, "ring"),
    soon: ({ schedule, time }) => schedule("t", time + 10, "ring"),
    ring: ({ store, timer, time, seq, emit }) => {
      const rings = [...((store.get("rings") as unknown[] | undefined) ?? []), [timer, time, seq]];
      store.put("rings", rings);
      emit(`ring ${String(timer)}`);
      return rings.length;
    },
    rings: ({ store }) => store.get("rings") ?? [],
    cancel: ({ cancel }) => [cancel("t"), cancel("t")],
    fail: ({ schedule }) => {
      schedule("t", 0, "ring");
      throw new AppRejection("NO", "no");
    },
    again: ({ schedule, time }) => schedule("loop", time, "again"),
    many: ({ schedule, time }) =>
      Array.from({ length: TIMERS_PER_SLOT_MAX + 5 }, (_, i) => schedule(`m${String(i)}`, time + 1, "ring")).length,
    broken: ({ schedule, time }) => schedule("bad", time + 1, "explode"),
    explode: () => {
      throw new TypeError("a bug");
    },
  };

  /** The last result is the salt. */
  const timersOf = ({ block }: ExecutedSlot) => block.results.at(-1)?.slice(0, -1) ?? [];

  test("end with a salt that depends on the rest of the state, and that no header shows", () => {
    const salts = ["one secret", "another secret"].map((secret) => {
      const { run, slot, state } = rigOf(doing(acts));
      state.put("a/secret", encodePayload(secret));
      state.put(CONFIG_KEY, fromHex(tools.clusterId));
      run(1_000, "later");
      const rootBefore = state.root();
      const { block } = slot(1_100);
      const salt = toHex(valueOf(block.results[0]?.[1] as Uint8Array) as Uint8Array);
      expect([rootBefore, block.header.stateRoot]).not.toContain(salt);
      expect(state.get(CONFIG_KEY)).toEqual(fromHex(tools.clusterId));
      return salt;
    });
    expect(new Set(salts).size).toBe(2);
  });

  test("run once, in the first block at or after their time, before that block's bundles", () => {
    const { run, slot, state } = rigOf(doing(acts));
    run(1_000, "later");
    expect([nextTimer(state), nextTimer(state, 1_099), nextTimer(state, 1_100)]).toEqual([1_100, 1_100, 0]);
    expect(run(1_099, "rings")).toEqual([[]]);
    const due = slot(1_100, "rings");
    expect(due.bundles[0]?.results.map(valueOf)).toEqual([[["t", 1_100, 3]]]);
    expect(timersOf(due).map(resultOf)).toEqual([{ status: "ok", value: 1, events: ["ring t"] }]);
    expect(due.block.header.resultRoot).toBe(digestOf(merkleRoot(resultLeaves(hasher, due.block, true))));
    expect(run(9_000, "rings")).toEqual([[["t", 1_100, 3]]]);
    expect(nextTimer(state)).toBeUndefined();
  });

  test("run in an empty batch, even after a long outage, and can see how long the outage was", () => {
    const { run, slot } = rigOf(doing({ ...acts, ring: ({ time, previousTime }) => time - previousTime }));
    run(1_000, "later");
    expect(timersOf(slot(90_000)).map(valueOf)).toEqual([89_000]);
  });

  test("can be rescheduled by id or cancelled, and are undone with the operation that set them", () => {
    const { run, state } = rigOf(doing(acts));
    run(1_000, "later", "soon");
    expect(nextTimer(state)).toBe(1_010);
    expect(run(1_001, "fail", "cancel")).toEqual(["NO", [true, false]]);
    expect([nextTimer(state), run(5_000, "rings")]).toEqual([undefined, [[]]]);
  });

  test("do not run again after failing, and run in the next block if they are due again at once", () => {
    const { run, slot, state } = rigOf(doing(acts));
    run(1_000, "broken");
    expect(timersOf(slot(1_001)).map(valueOf)).toEqual(["INTERNAL"]);
    expect(nextTimer(state)).toBeUndefined();
    run(2_000, "again");
    expect([slot(2_000), slot(2_000)].map((each) => timersOf(each).length)).toEqual([1, 1]);
  });

  test("that fill a slot leave a block that can be read again", () => {
    const { run, slot } = rigOf(doing({ ...acts, ring: () => null }));
    run(1_000, "many");
    const block = { ...slot(1_001).block, certificate: undefined };
    expect(tools.codec.decodeBlock(tools.codec.encodeBlock(block)).results).toEqual(block.results);
  });

  test("that do not fit in one slot run in the following slots, in order", () => {
    const { run, slot, state } = rigOf(doing({ ...acts, ring: () => null }));
    run(1_000, "many");
    expect([slot(1_001), slot(1_001), slot(1_001)].map((each) => timersOf(each).length)).toEqual([
      TIMERS_PER_SLOT_MAX - 1,
      6,
      0,
    ]);
    expect(nextTimer(state)).toBeUndefined();
  });

  test.each([
    ["", 1],
    ["x".repeat(256), 1],
    ["t", Number.NaN],
    ["t", -1],
    ["t", "soon"],
  ])("id %j at time %s is refused", (id, at) => {
    const { run } = rigOf(doing({ set: ({ schedule }) => schedule(id, at as number, "ring") }));
    expect(run(1, "set")).toEqual(["INTERNAL"]);
  });

  test("run with the identity of the client that scheduled them", () => {
    const who: Do = ({ client, publicKey, rid }) => [client, publicKey, rid];
    const { run, slot } = rigOf(doing({ ...acts, ring: who, who }));
    const [set, own] = run(1_000, "later", "who");
    expect(set).toBeNull();
    expect(timersOf(slot(2_000)).map(valueOf)).toEqual([[...(own as unknown[]).slice(0, 2), 1]]);
  });
});

describe("under the determinism guard", () => {
  test("ranges, events and timers behave as they do without the guard", () => {
    const app = doing({
      work: ({ store, emit, schedule, cancel, time }) => {
        for (const key of ["a", "b", "c"]) store.put(key, time);
        store.delete("b");
        emit(store.range().map(({ key }) => key));
        schedule("x", time + 5, "work");
        return [cancel("y"), cancel("x"), store.range({ reverse: true, limit: 1 })];
      },
      set: ({ schedule, time }) => schedule("y", time + 50, "work"),
      left: ({ store, cancel }) => [store.range().length, cancel("y")],
    });
    const run = (machine: Application): unknown => {
      const rig = rigOf(machine);
      return [rig.slot(1, "set", "work", "left").bundles[0]?.results.map(resultOf), rig.state.root()];
    };
    expect(run(guardDeterminism(app) as Application)).toEqual(run(app));
  });

  test("events that differ between the two runs are detected", () => {
    let calls = 0;
    const app = doing({ work: ({ emit }) => emit(++calls) });
    expect(() => rigOf(guardDeterminism(app) as Application).run(1, "work")).toThrow(/emitted/);
  });
});

describe("the version of the rules", () => {
  const machine = (version?: number): Application => ({ apply: () => null, ...(version !== undefined && { version }) });
  test.each([
    [undefined, undefined, true],
    [undefined, 1, true],
    [1, undefined, true],
    [2, 2, true],
    [1, 2, false],
    [3, 2, false],
    [2, undefined, false],
  ])("a state of version %s and a program of version %s are compatible: %s", (made, own, fits) => {
    const state = new FakeState();
    noteAppVersion(state, machine(made), {});
    const check = (): void => checkAppVersion(state, machine(own), {});
    if (fits) expect(check).not.toThrow();
    else
      expect(check).toThrow(
        expect.objectContaining({ code: "APP_VERSION", data: { held: made ?? 1, version: own ?? 1 } }) as Error,
      );
  });
});

describe("a schema", () => {
  /** A validator with the Standard Schema interface, as zod, valibot and others offer it. */
  const amount: StandardSchema<{ add: number | string }, { add: number }> = {
    "~standard": {
      version: 1,
      vendor: "test",
      validate: (value) => {
        const add = Number((value as { add?: unknown } | null)?.add);
        return Number.isInteger(add)
          ? { value: { add } }
          : { issues: [{ message: "must be a whole number", path: ["add"] }] };
      },
    },
  };

  test("refuses a malformed operation by field in validator-independent words, and passes valid ones on as parsed", () => {
    const { slot } = rigOf(
      defineStateMachine({
        operation: amount,
        apply: ({ add }, { store }) => {
          store.put("total", add);
          return add + 1;
        },
      }) as Application,
    );
    const results = slot(1, { add: "5" }, { add: "x" }, "hello").bundles[0]?.results.map(resultOf);
    const refusal = {
      status: "rejected",
      code: "OPERATION_INVALID",
      message: "add: does not fit the schema of operations",
      data: { issues: [{ field: "add", reason: "does not fit the schema of operations" }] },
    };
    expect(results).toEqual([{ status: "ok", value: 6 }, refusal, refusal]);
  });

  test("an invalid state machine is refused when it is defined", () => {
    expect(() => defineStateMachine({ apply: async () => 1 })).toThrow(/synchronous/);
    expect(() => defineStateMachine({ version: 0, apply: () => 1 })).toThrow(/version/);
    expect(() => defineStateMachine({} as never)).toThrow(/apply/);
  });
});
