/** Tests the terms of the primaries on a cluster of engines, with the default timeouts. */
import { describe, expect, test } from "vitest";
import { replicaId, TODAYS_PARAMETERS, type Bundle, type Input, type Parameters } from "@narses/core";
import { bundle, complaintOf, decideSlot, EPOCH, makeBatch, WALL_MS } from "../support/helpers.ts";
import { type Delay, Net } from "../support/net.ts";
import { backup, enter, upTo } from "../support/steps.ts";

const DEFAULTS = TODAYS_PARAMETERS;
const SECOND = 100;

const cluster = (delay: Delay = () => 1, parameters: Partial<Parameters> = {}, n = 4): Net =>
  new Net({ n, delay, parameters: { ...DEFAULTS, ...parameters } });

/** Submits ten requests a second, by default to every replica. */
function serve(net: Net, seconds: number, meanwhile = (): void => net.request(`at ${net.tick}`)): void {
  for (let i = 0; i < 10 * seconds; i++) {
    meanwhile();
    net.run(SECOND / 10);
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

/** Returns each finished term as its primary and its length in whole seconds, as replica 2 saw it. */
function termsOf(net: Net): readonly string[] {
  const entered = net.effects.flatMap(({ id, tick, effect }) =>
    id === 2 && effect.type === "view-entered" ? [{ tick, primary: effect.primary }] : [],
  );
  const starts = [{ tick: 0, primary: 0 }, ...entered];
  return entered.map(({ tick }, i) => `${starts[i]?.primary}: ${Math.round((tick - (starts[i]?.tick ?? 0)) / SECOND)}`);
}

/** Replica 3 blames each primary at every other replica. */
function blame(net: Net): void {
  for (const to of [0, 1, 2]) net.send(3, to, complaintOf(net.view(to), net.status(to).primary));
}

describe("every term ends", () => {
  test.each([{}, { linear: true }])(
    "after ten timeouts, and no replica takes that for a failure (%o)",
    (parameters) => {
      const net = cluster(({ from, to }) => 1 + ((from + to) % 2), parameters);
      serve(net, 41);
      expect(termsOf(net)).toEqual(["0: 10", "1: 10", "2: 10", "3: 10"]);
      expect(causes(net)).toEqual(["ROTATION"]);
      net.agree();
    },
  );

  test("although the primary never resigns, and the backups see only its rare proposals", () => {
    const net = cluster(({ from, message }) => (from === 0 && message.type === "status" ? undefined : 1));
    serve(net, 11, () => net.tick % 90 === 0 && net.request(`at ${net.tick}`, [0]));
    expect(termsOf(net)).toEqual(["0: 10"]);
  });

  test.each([
    [180, 100],
    [400, 500],
  ])("up to two timeouts sooner if its NEW-VIEW is %i ticks late", (ticks, viewChangeTimeoutTicks) => {
    const clings: Delay = (sent) =>
      sent.from === 1 && sent.message.type === "status" && sent.message.status.view === 1
        ? undefined
        : late(/new-view/, ticks, [1])(sent);
    const net = cluster(clings, { viewChangeTimeoutTicks });
    serve(net, 23);
    expect(termsOf(net)[1]).toBe("1: 8");
  });

  test("after n timeouts in a large cluster", () => {
    const net = cluster(() => 1, { linear: true }, 13);
    serve(net, 14, () => net.tick % 90 === 0 && net.request(`at ${net.tick}`, [0]));
    expect(termsOf(net)).toEqual(["0: 13"]);
  });

  test.each<[string, (seq: number) => readonly Bundle[]]>([
    ["are empty", () => []],
    ["serve other clients", (seq) => [bundle(`other ${seq}`)]],
  ])("by the clock, while expensive slots that %s pass a request, and no term may end early", (_what, bundlesOf) => {
    const b = backup(DEFAULTS);
    enter(b, 1);
    b.step({ type: "due", atMs: WALL_MS });
    b.request("renewal");
    const complaints = upTo(11).map((seq) => {
      decideSlot(b, 3, 1, seq, makeBatch(EPOCH, WALL_MS, bundlesOf(seq)));
      b.step({ type: "tick", wallMs: WALL_MS, monotonicMs: 1_000 * (seq - 1) });
      return b.status().complaint?.code;
    });
    expect(complaints.indexOf("ROTATION")).toBe(10);
  });

  test.each([
    ["proposalDelayTicksMax is 0", { proposalDelayTicksMax: 0 }, 4],
    ["the cluster tolerates no fault", {}, 3],
  ])("unless %s", (_when, parameters, n) => {
    const net = cluster(late(/pre-prepare/, 60), parameters, n);
    serve(net, 12);
    expect(causes(net)).toEqual([]);
    expect(net.status(1).turnaround?.waitMs).toBeGreaterThan(net.status(1).turnaround?.expectedMs ?? NaN);
  });
});

describe("a slow term ends early", () => {
  test.each([
    ["if the primary proposes late", late(/pre-prepare/, 8), {}],
    ["if it relays certificates late", late(/^(prepared|committed)$/, 8), { linear: true }],
    ["if it holds back its votes and one proposal", leavesOneBehind, {}],
  ])("%s", (_how, delay, parameters) => {
    const net = cluster(delay, parameters);
    serve(net, 44);
    expect(termsOf(net)).toEqual(["0: 10", "1: 10", "2: 10", "3: 10", "0: 1"]);
    expect(causes(net)).toEqual(["ROTATION"]);
  });

  test("without a comparison, if requests wait longer than proposalDelayTicksMax", () => {
    const net = cluster(late(/pre-prepare/, 90));
    serve(net, 3);
    expect(termsOf(net)).toEqual(["0: 2"]);
  });

  test("if the primary proposes the slots of a timer, but ignores the request that renews a lease", () => {
    const b = backup(DEFAULTS);
    b.step({ type: "due", atMs: WALL_MS });
    b.request("renewal");
    const complaints = upTo(4).map((seq) => {
      decideSlot(b, 3, 0, seq, makeBatch(EPOCH, WALL_MS, []));
      b.step({ type: "tick", wallMs: WALL_MS, monotonicMs: 1_000 * (seq - 1) });
      return b.status().complaint?.code;
    });
    // The ticks are one second apart.
    expect(complaints.indexOf("ROTATION")).toBe(1);
  });

  test("for only f primaries of a cycle, and from the second cycle on for the slowest", () => {
    const net = cluster(({ from, message }) => (message.type === "pre-prepare" && [1, 8, 1, 40][from]) || 1);
    serve(net, 64);
    expect(termsOf(net)).toEqual(["0: 10", "1: 1", "2: 10", "3: 10", "0: 10", "1: 10", "2: 10", "3: 1"]);
  });
});

test.each([
  ["and casts no votes shortens one term of a cycle", false, ["0: 2", "1: 10", "2: 10"]],
  ["but votes needs no help, and shortens no term", true, ["0: 10", "1: 10"]],
])("a backup that blames every primary %s", (_what, votes, terms) => {
  const net = cluster(({ from, message }) => {
    const isContent = message.type === "status" && message.status.viewChanges.length === 0;
    return from === 3 && (isContent || (message.type === "votes" && !votes)) ? undefined : 1;
  });
  serve(net, 23, () => {
    blame(net);
    net.request(`at ${net.tick}`);
  });
  expect(termsOf(net)).toEqual(terms);
});

describe("an idle cluster", () => {
  test.each([{}, { heartbeatTicks: 20 }])("does not rotate (%o)", (parameters) => {
    const net = cluster(() => 1, parameters);
    serve(net, 8);
    net.run(30 * SECOND);
    expect(causes(net)).toEqual([]);
    expect(net.status(1).turnaround?.waitMs).toBe(0);
  });

  test("keeps its timeouts, and changes its view ever more rarely, while a backup blames all and never leads", () => {
    const net = cluster();
    net.down.add(3);
    serve(net, 170, () => blame(net));
    expect(termsOf(net).slice(8)).toEqual([expect.stringMatching(/: 6[01]$/)]);
    serve(net, 50, () => blame(net));
    net.request("late", [2]);
    expect(net.status(2).timer?.ticksLeft).toBe(SECOND);
  });
});

describe("a rotation waits for no timeout", () => {
  test("if the successor has hung", () => {
    const net = cluster();
    net.down.add(1);
    serve(net, 11);
    expect([net.view(2), causes(net)]).toEqual([2, ["ROTATION"]]);
  });

  test("if the successor has just crashed", () => {
    const net = cluster();
    serve(net, 9);
    net.down.add(1);
    for (const id of net.ids) net.input(id, { type: "peer", replica: replicaId(1), connected: false });
    serve(net, 2);
    expect([net.view(2), causes(net)]).toEqual([2, ["ROTATION"]]);
  });

  test("if the successor is 300 ms away", () => {
    const net = cluster(({ from, to }) => (from === 1 || to === 1 ? 30 : 1));
    serve(net, 14);
    expect([net.view(2), causes(net)]).toEqual([2, ["ROTATION"]]);
  });

  test("if the successor's clock is wrong", () => {
    const net = new Net({ parameters: DEFAULTS, clock: (id) => (id === 1 ? 60_000 : 0) });
    serve(net, 10.5);
    expect(net.status(2)).toMatchObject({ view: 2, active: true });
  });
});

test("a replica that has lost more than f links skips no successor, so that it does not leave alone", () => {
  const b = backup();
  for (const id of [0, 1]) b.step({ type: "peer", replica: replicaId(id), connected: false });
  for (const id of [1, 2]) b.from(id, complaintOf(0, 0));
  expect(b.status().view).toBe(1);
});

describe("handing over", () => {
  const HAND_OVER = { type: "hand-over" } as unknown as Input;

  test.each([4, 7])("takes a few message delays with %i replicas, and loses no request", (n) => {
    const net = cluster(() => 1, {}, n);
    net.input(0, HAND_OVER);
    net.run(3);
    for (const i of upTo(40)) net.request(`meanwhile ${i}`, [0]);
    net.run(10);
    expect(net.status(1)).toMatchObject({ view: 1, active: true });
    expect(net.has(2, "meanwhile 40")).toBe(true);
    expect(causes(net)).toEqual(["ROTATION"]);
  });

  test("passes on the primary's queue", () => {
    const net = cluster(() => 1, { pipelineDepth: 1 });
    net.delay = ({ from, message }) => (from === 0 && message.type === "pre-prepare" ? undefined : 1);
    for (const i of upTo(60)) net.request(`queued ${i}`, [0]);
    net.input(0, HAND_OVER);
    net.run(12);
    expect(net.has(2, "queued 60")).toBe(true);
  });

  test("counts as a rotation only until it has taken a request timeout", () => {
    const net = cluster(({ message }) => (message.type === "view-change" ? undefined : 1));
    net.input(0, HAND_OVER);
    net.run(5);
    expect(net.status(2)).toMatchObject({ active: false, rotated: true });
    net.run(SECOND);
    expect(net.status(2).rotated).toBeUndefined();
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
