/** Tests on one backup what counts against the primary, and what follows from its debt. */
import { describe, expect, test } from "vitest";
import { type Batch, type Bundle, type Effect, mintVerified, type Parameters, seqNum } from "@narses/core";
import { parametersOf } from "@narses/core/internal";
import {
  batchOf,
  type Bench,
  bench,
  bundle,
  commit,
  committedOf,
  complaintOf,
  configOf,
  decideSlot,
  EPOCH,
  frameOf,
  makeBatch,
  preparedOf,
  prepareSlot,
  prePrepare,
  statusOf,
  vote,
  WALL_MS,
} from "./helpers.ts";
import { A, backup, decisionOf, enter, executeTo, only, proveCheckpoint, upTo } from "./support/steps.ts";

const DEFAULTS = parametersOf("current");
/** A backup's complaint about a slow primary names the other backups. This one comes from replica 2. */
const FINDS_IT_SLOW = statusOf({ viewChanges: Uint8Array.of(0b1010) });

const messages = (effects: readonly Effect[]) => only("send", effects).map(({ message }) => message);
const pass = (b: Bench, ticks: number, busyMs = 0) => b.step({ type: "tick", wallMs: WALL_MS, ticks, busyMs });

/** Returns replica 3, which has seen a slot commit at once. It therefore allows three ticks. */
function measured(parameters: Partial<Parameters> = {}): Bench {
  const b = backup({ ...DEFAULTS, ...parameters });
  decideSlot(b, 3, 0, 1, A);
  return b;
}

/** Ends view 0, and returns what the backup allows the next primary. A debt of 75 ticks raises that from 30 ms. */
function nextAllowanceMs(b: Bench, isServing = true): number | undefined {
  if (isServing) for (const { seq } of only("execute", b.from(2, decisionOf(2)))) b.executed(seq);
  for (const id of [1, 2]) b.from(id, complaintOf(0, 0));
  enter(b, 1);
  b.from(2, decisionOf(b.status().highWatermark, A, 1));
  return b.status().turnaround?.allowedMs;
}

describe("a relayed bundle that waits for 80 ticks", () => {
  test.each<[string, (b: Bench) => unknown, number]>([
    ["counts against the primary", () => undefined, 120],
    [
      "does not count at a backup that is far behind",
      (b) => [1, 2].map((id) => b.from(id, statusOf({ executedSeq: seqNum(50) }))),
      30,
    ],
    ["does not count while the log is full", (b) => b.from(0, prePrepare(0, 256, A)), 30],
  ])("%s", (_what, prepare, allowedMs) => {
    const b = measured();
    prepare(b);
    b.request("waits");
    pass(b, 80);
    expect(nextAllowanceMs(b)).toBe(allowedMs);
  });

  test("does not count during a state transfer", () => {
    const b = measured();
    b.request("waits");
    pass(b, 60);
    executeTo(b, 2);
    proveCheckpoint(b, 512);
    pass(b, 20);
    expect(nextAllowanceMs(b)).toBe(30);
  });

  test("earns the next primary no tolerance if this one hangs", () => {
    const b = measured();
    b.request("waits");
    pass(b, 80);
    expect(nextAllowanceMs(b, false)).toBe(30);
  });

  test("counts after a burst of relayed bundles that a narrow link would still be carrying", () => {
    const b = measured();
    for (const i of upTo(200)) {
      const one = bundle(`${i}`, 1, 8_000);
      b.step({ type: "request", bundle: mintVerified(one) });
      b.from(2, decisionOf(1 + i, makeBatch(EPOCH, WALL_MS, [one])));
      b.executed(1 + i);
    }
    b.request("waits");
    pass(b, 20 + 80);
    executeTo(b, 202);
    expect(nextAllowanceMs(b)).toBe(120);
  });

  test("does not count if a commit takes 30 ticks", () => {
    const b = backup(DEFAULTS);
    b.from(0, prePrepare(0, 1, A));
    pass(b, 30);
    executeTo(b, 1);
    b.request("waits");
    pass(b, 80);
    expect(nextAllowanceMs(b)).toBe(30);
  });
});

test.each<[string, (b: Bench) => unknown, number]>([
  ["counts if a peer finds the primary slow too", () => undefined, 120],
  ["does not count if no peer does", (b) => b.from(2, statusOf()), 30],
  ["does not count if the primary has voted", (b) => b.from(0, commit(0, 0, 2, A.digest)), 30],
])("a prepared slot that waits for 80 ticks %s", (_what, change, allowedMs) => {
  const b = measured({ statusIntervalTicks: 100 });
  prepareSlot(b, 3, 0, 2, A);
  b.from(2, FINDS_IT_SLOW);
  change(b);
  pass(b, 80);
  expect(nextAllowanceMs(b)).toBe(allowedMs);
});

test("a slot that lacks the PREPAREs of other backups does not count, even if a peer finds the primary slow", () => {
  const b = measured({ statusIntervalTicks: 100 });
  b.from(0, prePrepare(0, 2, A));
  b.from(2, FINDS_IT_SLOW);
  pass(b, 80);
  expect(nextAllowanceMs(b)).toBe(30);
});

test("slots of earlier views and slots that were carried over do not show the speed of the cluster", () => {
  const b = backup(DEFAULTS);
  enter(b, 1, [preparedOf(0, 1, A.digest, [1, 2])]);
  executeTo(b, 1, 1);
  executeTo(b, 2, 0);
  expect(b.status().turnaround).toBeUndefined();
});

test("the complaint about a slow primary names the other backups, and nobody complains on behalf of its sender", () => {
  const b = measured();
  b.request("waits");
  pass(b, 90);
  executeTo(b, 2);
  expect(only("status", messages(pass(b, 60)))[0]?.status.viewChanges).toEqual(Uint8Array.of(0b0110));
  const other = measured({ statusIntervalTicks: 100 });
  other.from(2, FINDS_IT_SLOW);
  pass(other, 300);
  expect(other.status().active).toBe(true);
});

test("a backup whose complaint ends the view sends a VIEW-CHANGE in place of that complaint", () => {
  const b = measured({ statusIntervalTicks: 1_000 });
  pass(b, 1);
  b.request("waits");
  b.from(2, complaintOf(0, 0));
  const effects = pass(b, 100);
  expect(only("view-change", effects)).toHaveLength(1);
  expect(messages(effects)).toEqual([]);
});

describe("after a slow primary was replaced", () => {
  function deposing(): Bench {
    const b = measured({ statusIntervalTicks: 100 });
    b.request("waits");
    pass(b, 80);
    executeTo(b, 2);
    for (const id of [1, 2]) b.from(id, complaintOf(0, 0));
    enter(b, 1, [], 2);
    decideSlot(b, 3, 1, 3, batchOf("waits"));
    return b;
  }

  test("the allowance halves with each calm minute, down to the usual one", () => {
    const b = deposing();
    const allowances = upTo(6).map(() => {
      pass(b, 3_000);
      return b.status().turnaround?.allowedMs;
    });
    expect(allowances).toEqual([120, 60, 60, 30, 30, 30]);
  });

  test.each([
    { inView: 2, about: 2, afterTicks: 1, isHelped: false },
    { inView: 2, about: 2, afterTicks: 60_000, isHelped: true },
    { inView: 2, about: 0, afterTicks: 1, isHelped: true },
    { inView: 3, about: 0, afterTicks: 1, isHelped: true },
  ])("its complaint about $about in view $inView after $afterTicks ticks finds help: $isHelped", (one) => {
    const b = deposing();
    enter(b, one.inView, [], 3);
    pass(b, one.afterTicks);
    b.from(0, complaintOf(one.inView, one.about));
    pass(b, 200);
    expect(!b.status().active || b.status().complaint !== undefined).toBe(one.isHelped);
  });

  test("an accomplice cannot complain it back into office", () => {
    const b = deposing();
    enter(b, 3, [], 3);
    b.from(1, complaintOf(3, 3));
    pass(b, 200);
    expect(b.status().view).toBe(5);
  });

  test.each([
    ["on behalf of a peer skips its view", 3, 0, 5],
    ["because of the primary does not skip its view", 3, 3, 4],
    ["on behalf of a peer skips no other view", 1, 0, 2],
    ["on behalf of a peer does not skip this replica's view", 2, 0, 3],
  ])("a view change %s", (_what, inView, about, next) => {
    const b = deposing();
    enter(b, inView, [], 3);
    for (const id of [1, 2]) b.from(id, complaintOf(inView, about));
    expect(b.status().view).toBe(next);
  });
});

describe.each([
  ["under load", 1, false],
  ["without load", 0, true],
])("%s", (_what, busyShare, isIdle) => {
  /** Lets the primary serve one batch after another, each after 60 ticks. */
  function serve(b: Bench, batches: number, batchAt: (seq: number) => Batch): void {
    pass(b, 500, busyShare * 5_000);
    for (const seq of upTo(batches)) {
      const batch = batchAt(seq);
      pass(b, 60, busyShare * (5_000 + 600 * seq));
      decideSlot(b, 3, 0, seq, batch);
    }
  }

  test(`late proposals are a reason to complain: ${isIdle}`, () => {
    const b = backup(DEFAULTS);
    serve(b, 10, (seq) => {
      b.request(`${seq}`);
      return batchOf(`${seq}`);
    });
    expect(b.status().complaint !== undefined).toBe(isIdle);
  });

  test.each([
    [63, true],
    [64, isIdle],
  ])("batches of %i operations that pass a bundle while a timer is set are a reason to complain: %s", (size, is) => {
    const b = backup({ ...DEFAULTS, proposalDelayTicksMax: 0 });
    b.step({ type: "due", atMs: WALL_MS + 60_000 });
    serve(b, 4, (seq) => {
      b.request("waits");
      return makeBatch(EPOCH, WALL_MS, [bundle(`${seq}`, size)]);
    });
    expect(b.status().complaint !== undefined).toBe(is);
  });

  test("small batches are no reason to complain while a timer is set and no bundle waits", () => {
    const b = backup(DEFAULTS);
    b.step({ type: "due", atMs: WALL_MS + 60_000 });
    serve(b, 4, (seq) => batchOf(`${seq}`));
    expect(b.status()).toMatchObject({ executedSeq: 4, active: true });
    expect(b.status().complaint).toBeUndefined();
  });

  test(`a late large bundle lets one more be relayed at once: ${isIdle}`, () => {
    const b = backup({ ...DEFAULTS, statusIntervalTicks: 100 });
    const request = (name: string, bytes: number) =>
      b.step({ type: "request", bundle: mintVerified(bundle(name, 1, bytes)) });
    serve(b, 2, (seq) => {
      request(`${seq}`, 9_000);
      return makeBatch(EPOCH, WALL_MS, [bundle(`${seq}`, 1, 9_000)]);
    });
    expect([...request("a", 1 << 20), ...request("b", 1 << 20)]).toHaveLength(isIdle ? 1 : 0);
  });
});

test.each([
  ["has not relayed", 1_000],
  ["has only just relayed", 10],
])("under load, a skip of a bundle that the backup %s does not count against a later one", (_what, interval) => {
  const b = backup({ ...DEFAULTS, proposalDelayTicksMax: 0, statusIntervalTicks: interval });
  b.step({ type: "due", atMs: WALL_MS + 60_000 });
  pass(b, 1_000, 10_000);
  // A large bundle is relayed only with the next STATUS.
  const hidden = bundle("hidden", 1, 9_000);
  b.step({ type: "request", bundle: mintVerified(hidden) });
  b.request("queued");
  const queuedAhead = (name: string) => ({ ...bundle(name), client: bundle("queued").client });
  for (const seq of upTo(2)) {
    pass(b, 60, 10_000 + 600 * seq);
    decideSlot(b, 3, 0, seq, makeBatch(EPOCH, WALL_MS, [queuedAhead(`${seq}a`), queuedAhead(`${seq}b`)]));
  }
  decideSlot(b, 3, 0, 3, makeBatch(EPOCH, WALL_MS, [hidden, queuedAhead("3")]));
  pass(b, 1, 11_210);
  expect(b.status().complaint).toBeUndefined();
});

describe("under load, a relayed bundle that waits for 80 ticks", () => {
  const sentBy = (name: string, one: Bundle): Bundle => ({ ...one, client: bundle(name).client });
  const small = (name: string) => [bundle(name)];

  /** Returns a busy backup that has seen `count` proposals, `afterTicks` after it relayed a bundle. */
  function passedBy(count: number, bundlesOf: (name: string) => readonly Bundle[], afterTicks = 4): Bench {
    const b = measured();
    pass(b, 500, 5_000);
    b.request("waits");
    pass(b, afterTicks, 5_000);
    for (const i of upTo(count)) decideSlot(b, 3, 0, 1 + i, makeBatch(EPOCH, WALL_MS, bundlesOf(`${i}`)));
    return b;
  }

  function isBlamed(b: Bench): boolean {
    pass(b, 80, 6_000);
    executeTo(b, b.status().executedSeq + 1);
    return nextAllowanceMs(b, false) === 120;
  }

  test.each<[string, boolean, [number, (name: string) => readonly Bundle[], number?]]>([
    ["nine small batches", true, [9, small]],
    ["eight small batches, which the pipeline may have held", false, [8, small]],
    ["nine small batches that came before it was overdue", false, [9, small, 3]],
    ["nine small batches with other bundles of its client", false, [9, (name) => [sentBy("waits", bundle(name))]]],
    ["nine batches that many operations may have closed", false, [9, (name) => [bundle(name, 64)]]],
    ["nine batches that many bytes may have closed", false, [9, (name) => [bundle(name, 1, 8_192)]]],
    [
      "nine batches that have no room for a large bundle",
      false,
      [9, (name) => upTo(4).map((i) => bundle(`${name}.${i}`, 1, 250_000))],
    ],
    [
      "nine large batches in which another client has two turns",
      true,
      [9, (name) => upTo(2).map((i) => sentBy("busy", bundle(`${name}.${i}`, 256)))],
    ],
  ])("behind %s counts against the primary: %s", (_what, counts, args) => {
    expect(isBlamed(passedBy(...args))).toBe(counts);
  });

  test("does not inherit the skips of the bundle before it", () => {
    const b = passedBy(9, small);
    b.request("next");
    decideSlot(b, 3, 0, 11, batchOf("waits"));
    expect(isBlamed(b)).toBe(false);
  });
});

test.each([
  ["a backup votes directly on ever fewer of them", 3, {}, [2, 4, 6, 8, 12]],
  ["a backup that does not judge the primary's speed never votes directly", 3, { proposalDelayTicksMax: 0 }, []],
  ["the primary never votes directly", 0, {}, []],
])("when slots are slow in linear mode, %s", (_what, self, parameters, direct) => {
  const b = bench(configOf(self, 4, { ...DEFAULTS, linear: true, ...parameters }));
  const spread = upTo(12).filter((seq) => {
    const batch = batchOf(`${seq}`);
    if (self === 0) b.request(`${seq}`);
    else b.from(0, prePrepare(0, seq, batch));
    const sent = messages(b.own(frameOf(self, vote("commit", 0, seq, batch.digest))));
    pass(b, 10);
    b.from(1, decisionOf(seq, batch));
    b.executed(seq);
    return sent.length > 0;
  });
  expect(spread).toEqual(direct);
});

test("the payload of a slot that another view decided is fetched with the next STATUS", () => {
  const b = backup(DEFAULTS);
  b.from(1, { type: "decision", certificate: committedOf(1, 1, A.digest, [0, 1, 2]), batch: undefined });
  expect(only("fetch-batch", messages(pass(b, 1)))).toHaveLength(2);
});
