/** Tests how backups judge a primary by the speed of the cluster, with the default timeouts. */
import { describe, expect, test } from "vitest";
import { type Input, mintVerified, type Parameters } from "@narses/core";
import { parametersOf } from "@narses/core/internal";
import {
  batchOf,
  type Bench,
  bundle,
  complaintOf,
  decideSlot,
  EPOCH,
  makeBatch,
  prePrepare,
  prePrepareOf,
  WALL_MS,
} from "./helpers.ts";
import { type Delay, Net } from "./net.ts";
import { backup, enter, only } from "./support/steps.ts";

const DEFAULTS = parametersOf("current");
const SECOND = 100;

const cluster = (delay: Delay = () => 1, parameters: Partial<Parameters> = {}, n = 4): Net =>
  new Net({ n, delay, parameters: { ...DEFAULTS, ...parameters } });

/** Submits one request after another to every replica, and waits until `site` has executed each. */
function serve(net: Net, ticks: number, site = 1): void {
  for (const end = net.tick + ticks; net.tick < end; ) {
    const executed = net.executed[site] ?? [];
    const before = executed.length;
    net.request(`at ${net.tick}`);
    net.run(end - net.tick, () => executed.length > before);
  }
}

const late =
  (types: RegExp, ticks: number, senders = [0]): Delay =>
  ({ from, message }) =>
    senders.includes(from) && types.test(message.type) ? ticks : 1;

const causes = (net: Net): readonly unknown[] => [
  ...new Set(net.effects.flatMap(({ effect }) => (effect.type === "view-left" ? [effect.code] : []))),
];

const leavesOneBehind: Delay = ({ from, to, message }) =>
  from === 0 && (message.type === "votes" || to === 3) ? 18 : 1;

describe("a slow primary is replaced within five seconds", () => {
  test.each([
    ["if it proposes late", late(/pre-prepare/, 15), {}, 4],
    ["if it proposes late to six backups", late(/pre-prepare/, 15), {}, 7],
    ["if it relays certificates late", late(/^(prepared|committed)$/, 15), { linear: true }, 4],
    ["if it slows commits by holding back its votes and one proposal", leavesOneBehind, {}, 4],
  ])("%s", (_how, delay, parameters, n) => {
    const net = cluster(delay, parameters, n);
    serve(net, 5 * SECOND);
    expect(net.view(1)).toBe(1);
    expect(causes(net)).toContain("PRIMARY_SLOW");
  });

  test.each([{ proposalDelayTicksMax: 0 }, { proposalDelayTicksMax: 500 }, { requestTimeoutTicks: 1_000 }])(
    "unless the operators have chosen %o",
    (parameters) => {
      const net = cluster(late(/pre-prepare/, 15), parameters);
      serve(net, 5 * SECOND);
      expect(net.view(1)).toBe(0);
      expect(net.status(1).turnaround).toMatchObject({ commitMs: 20, expectedMs: 90, loaded: false });
      expect(net.status(1).turnaround?.waitMs).toBeGreaterThan(120);
      expect(net.status(0).turnaround).toBeUndefined();
    },
  );
});

describe.each([{}, { linear: true }])("distance costs no view with %o", (parameters) => {
  test.each<[string, Delay]>([
    ["four distant sites", () => 10],
    ["two sites with two replicas each", ({ from, to }) => (from < 2 === to < 2 ? 1 : 10)],
    ["one replica far from the others", ({ from, to }) => (from === 3 || to === 3 ? 14 : 1)],
  ])("%s", (_layout, delay) => {
    const net = cluster(delay, parameters);
    serve(net, 10 * SECOND, 3);
    expect(causes(net)).toEqual([]);
  });
});

test("in linear mode, the slots with direct votes become rare, and a fast cluster has none", () => {
  const directSlots = (ticks: number): readonly number[] => {
    const net = cluster(() => ticks, { linear: true });
    serve(net, 500 * ticks);
    const sent = only(
      "send",
      net.effects.map(({ effect }) => effect),
    ).filter(({ to }) => to === "all");
    const frames = only(
      "votes",
      sent.map(({ message }) => message),
    );
    return [...new Set(frames.flatMap(({ signed }) => signed.body.votes.map(({ seq }) => seq)))];
  };
  expect(directSlots(1)).toEqual([]);
  expect(directSlots(3)).toEqual([2, 4, 6, 8, 12, 16, 32, 64]);
});

test("a cluster whose primaries are all slow settles, and becomes strict again after two calm minutes", () => {
  const net = cluster(late(/pre-prepare/, 30, [0, 1, 2, 3]));
  serve(net, 70 * SECOND);
  expect(net.view(2)).toBe(1);
  expect(net.status(2).turnaround).toMatchObject({ expectedMs: 90, allowedMs: 360 });
  net.run(70 * SECOND);
  expect(net.status(2).turnaround).toMatchObject({ waitMs: 0, allowedMs: 180 });
  net.run(120 * SECOND);
  expect(net.status(2).turnaround?.allowedMs).toBe(90);
});

test.each([
  ["about the primary", (view: number) => view % 4, 1],
  ["of amnesia", () => 0, 6],
])("a replica that was deposed as slow does not return by complaining %s", (_what, about, lastView) => {
  const net = cluster(late(/pre-prepare/, 15));
  serve(net, 3 * SECOND);
  net.down.add(0);
  for (let i = 0; i < 150; i++) {
    for (const to of [1, 2, 3]) net.send(0, to, complaintOf(net.view(to), about(net.view(to))));
    net.run(10);
  }
  expect(net.view(1)).toBe(lastView);
  expect(
    only(
      "view-left",
      net.effects.map(({ effect }) => effect),
    ).map(({ view }) => view),
  ).not.toContain(4);
});

describe("handing over", () => {
  const HAND_OVER = { type: "hand-over" } as unknown as Input;

  test.each([4, 7])("takes a few message delays with %i replicas, and loses no request", (n) => {
    const net = cluster(() => 1, {}, n);
    net.input(0, HAND_OVER);
    net.run(3);
    net.request("meanwhile", [0]);
    net.run(10);
    expect(net.status(1)).toMatchObject({ view: 1, active: true });
    expect(net.has(2, "meanwhile")).toBe(true);
    expect(causes(net)).toEqual(["ROTATION"]);
  });

  test("wakes an idle primary, and means nothing to a backup", () => {
    const net = cluster();
    net.run(5);
    net.input(2, HAND_OVER);
    net.run(10);
    expect(causes(net)).toEqual([]);
    net.input(0, HAND_OVER);
    expect(net.engines[0]?.idleTicks?.()).toBe(0);
  });
});

describe("a bundle may queue for three seconds", () => {
  /** Lets the primary serve another bundle every 100 ms. Returns the backup's complaint. */
  function queueBehind(bundlesOf: (seq: number) => ReturnType<typeof bundle>[], busyShare: number): unknown {
    const b = backup({ ...DEFAULTS, overtakenBundlesMax: 4_096 });
    b.request("queued");
    for (let tick = 1; tick <= 3 * SECOND; tick++) {
      b.step({ type: "tick", wallMs: WALL_MS, busyMs: busyShare * 10 * tick });
      if (tick % 10 === 0) decideSlot(b, 3, 0, tick / 10, makeBatch(EPOCH, WALL_MS, bundlesOf(tick)));
    }
    return b.status().complaint?.code;
  }
  const several = (count: number, bytes: number) => (seq: number) =>
    Array.from({ length: count }, (_, i) => bundle(`${seq} ${i}`, 1, bytes));

  test("while the backup itself is busy", () => {
    expect(queueBehind(several(64, 100), 0.8)).toBeUndefined();
    expect(queueBehind(several(64, 100), 0.2)).toBe("PRIMARY_SLOW");
  });

  test("while proposals fill a narrow uplink, which bundles that they only name do not", () => {
    expect(queueBehind(several(10, 8_000), 0)).toBeUndefined();
    expect(queueBehind(several(10, 9_000), 0)).toBe("PRIMARY_SLOW");
  });
});

describe("large bundles", () => {
  const large = (name: string) => bundle(name, 1, 10_000);
  const request = (b: Bench, name: string) => b.step({ type: "request", bundle: mintVerified(large(name)) });
  const batchWith = (name: string) => makeBatch(EPOCH, WALL_MS, [large(name)]);
  function announce(b: Bench, seq: number, name: string): void {
    const signed = prePrepareOf(0, seq, batchWith(name).digest);
    b.from(0, { type: "compact-pre-prepare", signed, timestampMs: WALL_MS, bundles: [large(name).digest] });
  }
  function measured(parameters: Partial<Parameters> = {}): Bench {
    const b = backup({ ...DEFAULTS, ...parameters });
    decideSlot(b, 3, 0, 1, batchOf("first"));
    return b;
  }

  test("are relayed at once only after one was proposed late", () => {
    const b = measured();
    expect(request(b, "a")).toEqual([]);
    b.tickAlone(5);
    b.from(0, prePrepare(0, 2, batchWith("a")));
    b.from(0, prePrepare(0, 3, batchOf("small")));
    expect(request(b, "b")).toMatchObject([{ to: 0, message: { type: "forward" } }]);
    b.from(0, prePrepare(0, 4, batchWith("b")));
    expect(request(b, "c")).toEqual([]);
  });

  test("are never relayed at once by a backup that does not judge the primary's speed", () => {
    const b = measured({ proposalDelayTicksMax: 0 });
    request(b, "a");
    b.tickAlone(5);
    b.from(0, prePrepare(0, 2, batchWith("a")));
    expect(request(b, "b")).toEqual([]);
  });

  test("are not relayed once the primary has named them", () => {
    const b = measured();
    announce(b, 2, "a");
    request(b, "a");
    expect(b.tick(30)).toEqual([]);
    enter(b, 1, [], 1);
    expect(b.tick(20)[0]).toMatchObject({ to: 1, message: { type: "forward" } });
  });

  test("cannot be censored by a primary that keeps naming them falsely", () => {
    const b = measured();
    request(b, "victim");
    for (let seq = 2; seq < 22; seq++) {
      const signed = prePrepareOf(0, seq, batchOf(`${seq}`).digest);
      b.from(0, { type: "compact-pre-prepare", signed, timestampMs: WALL_MS, bundles: [large("victim").digest] });
      b.tickAlone(10);
      decideSlot(b, 3, 0, seq, batchOf(`${seq}`));
    }
    expect(b.status().complaint?.code).toBe("PRIMARY_SLOW");
  });

  test("cannot keep the oldest one from being relayed", () => {
    const b = measured();
    request(b, "victim");
    request(b, "late");
    b.tickAlone(5);
    b.from(0, prePrepare(0, 2, batchWith("late")));
    expect(b.step({ type: "request", bundle: mintVerified(bundle("filler", 1, 250_000)) })).toHaveLength(1);
    expect(b.tick(20)).toMatchObject([{ message: { bundle: { digest: large("victim").digest } } }]);
  });

  test.each([
    [5, undefined],
    [30, "PRIMARY_SLOW"],
  ])("that the primary supplies %i ticks after naming them lead to the complaint %s", (ticks, code) => {
    const b = measured();
    for (let seq = 2; seq < 60; seq++) {
      announce(b, seq, `${seq}`);
      b.tickAlone(ticks);
      decideSlot(b, 3, 0, seq, batchWith(`${seq}`));
    }
    expect(b.status().complaint?.code).toBe(code);
  });
});
