/** Tests when a replica sends STATUS, and to whom. The interval is 5 ticks, so an idle replica waits for 50. */
import { describe, expect, test } from "vitest";
import { seqNum, TICK_MS, type Memory, type Parameters } from "@narses/core";
import {
  batchOf,
  type Bench,
  bench,
  bundle,
  commit,
  committedOf,
  digestOf,
  frameOf,
  GENESIS,
  newViewOf,
  prePrepare,
  prePrepareOf,
  recoveredOf,
  stableOf,
  statusOf,
  under,
  viewChangeOf,
  vote,
  WALL_MS,
} from "../support/helpers.ts";
import { leave } from "../support/changing.ts";
import type { ReleaseName } from "../../../../test/support/old-parameters.ts";

const a = batchOf("a");
const PARAMETERS = { statusIntervalTicks: 5, requestTimeoutTicks: 300 };

interface Setting {
  readonly n?: number;
  readonly self?: number;
  readonly release?: ReleaseName;
  readonly parameters?: Partial<Parameters>;
  readonly memory?: Memory;
}

/** Returns a replica that has just sent its first STATUS. */
function started({ n = 4, self = 2, release = "current", parameters, memory }: Setting = {}): Bench {
  const config = under(release).configOf(self, n, { ...PARAMETERS, ...parameters });
  const b = bench(config, memory && { ...recoveredOf(0), memory });
  b.tickAlone();
  return b;
}

/** Lets time pass, and returns each STATUS with its tick, counted from now. */
function told(b: Bench, ticks: number): readonly { tick: number; to: number | "all" }[] {
  return Array.from({ length: ticks }, () => b.tickAlone()).flatMap((effects, i) =>
    effects.flatMap((e) => (e.type === "send" && e.message.type === "status" ? [{ tick: i + 1, to: e.to }] : [])),
  );
}
const ticksOf = (b: Bench, ticks: number, receiver: number | "all" = "all") =>
  told(b, ticks)
    .filter(({ to }) => to === receiver)
    .map(({ tick }) => tick);

function claim(b: Bench, ids: readonly number[], seq = 1): void {
  for (const id of ids) b.from(id, statusOf({ executedSeq: seqNum(seq) }));
}
const decide = (b: Bench, seq: number) =>
  b.from(0, { type: "decision", certificate: committedOf(0, seq, a.digest, [0, 1, 3]), batch: a });
function execute(b: Bench, seq: number): void {
  decide(b, seq);
  b.executed(seq);
}
function begin(b: Bench, done = 0, n = 4): void {
  const reports = Array.from({ length: n }, (_, id) => viewChangeOf(id, 1, [], GENESIS, done));
  b.from(1, { type: "new-view", signed: newViewOf(1, reports, n) });
}
/** Returns a replica that misses the primary's heartbeats, just after a periodic STATUS. No request waits. */
function complaining(n: number): Bench {
  const b = started({ n, parameters: { heartbeatTicks: 1 } });
  b.tickAlone(310);
  expect(b.status().complaint?.code).toBe("PRIMARY_SILENT");
  return b;
}

type Case = readonly [string, (b: Bench) => unknown];

describe("a replica sends STATUS in every interval", () => {
  test.each<Case>([
    ["a NEW-VIEW", leave],
    ["the decisions up to the base", (b) => begin(b, 1)],
    ["a proposal for a request", (b) => b.request("a")],
    ["the slots of a certified checkpoint", (b) => b.from(0, { type: "stable", stable: stableOf(2, [0, 1, 3]) })],
    [
      "the proof of its own checkpoint",
      (b) => {
        for (const seq of [1, 2]) execute(b, seq);
        b.checkpointed(2);
      },
    ],
    ["votes", (b) => b.from(0, prePrepare(0, 1, a))],
    [
      "the bundles of a proposal",
      (b) =>
        b.from(0, {
          type: "compact-pre-prepare",
          signed: prePrepareOf(0, 1, a.digest),
          timestampMs: WALL_MS,
          bundles: [bundle("a").digest],
        }),
    ],
    ["a slot that f + 1 peers have committed", (b) => [0, 1].map((id) => b.from(id, commit(id, 0, 1, a.digest)))],
    ["the slot below a decided one", (b) => decide(b, 2)],
    ["a slot that f + 1 peers claim to have executed", (b) => claim(b, [0, 1])],
  ])("while it waits for %s", (_name, arrange) => {
    const b = started();
    arrange(b);
    expect(b.engine.idleTicks?.()).toBe(0);
    expect(ticksOf(b, 10)).toEqual([5, 10]);
  });

  test("while it complains", () => {
    expect(ticksOf(complaining(4), 10)).toEqual([5, 10]);
  });

  test("while it has amnesia", () => {
    const b = started({ memory: { nonce: digestOf("nonce"), lost: { view: undefined } } });
    expect(ticksOf(b, 10)).toEqual([5, 10]);
  });

  test("while a single peer claims to be ahead (release 0.3)", () => {
    const b = started({ release: "0.3" });
    claim(b, [3]);
    expect(ticksOf(b, 10)).toEqual([5, 10]);
  });
});

describe("an idle replica", () => {
  test.each<Case>([
    ["a COMMIT of one peer", (b) => b.from(3, commit(3, 0, 1, a.digest))],
    ["one peer that claims to be ahead", (b) => claim(b, [3])],
    ["peers that are level", (b) => claim(b, [0, 1, 3], 0)],
  ])("stays idle in spite of %s", (_name, arrange) => {
    const b = started();
    arrange(b);
    b.tickAlone(10);
    expect(b.engine.idleTicks?.()).toBe(40);
    expect(ticksOf(b, 90)).toEqual([40, 90]);
  });

  test("may always sleep for a whole idle interval if it has no peers", () => {
    expect(started({ n: 1, self: 0 }).engine.idleTicks?.()).toBe(50);
  });

  test("has no decision to forward for fast reads if it has no peers", () => {
    const b = started({ n: 1, self: 0, parameters: { fastReads: true } });
    b.request("a");
    b.own(prePrepareOf(0, 1, a.digest));
    b.own(frameOf(0, vote("commit", 0, 1, a.digest)));
    b.executed(1);
    expect(b.engine.idleTicks?.()).toBe(50);
  });

  test("of a large cluster tells everybody once after it was busy, even if its position is the same", () => {
    const b = started({ n: 8 });
    claim(b, [0, 1, 3]);
    expect(ticksOf(b, 5)).toEqual([5]);
    claim(b, [0, 1, 3], 0);
    expect(told(b, 100).map(({ to }) => to)).toEqual(["all", 3]);
  });

  test("asks a peer that claims to be ahead ever less often, and starts over after progress", () => {
    const b = started();
    claim(b, [3], 2);
    expect(ticksOf(b, 180, 3)).toEqual([5, 15, 35, 75, 125, 175]);
    execute(b, 1);
    expect(ticksOf(b, 20, 3)).toEqual([6, 16]);
  });

  test("does not ask a claimant that is disconnected", () => {
    const b = started();
    claim(b, [3]);
    b.peer(3, false);
    expect(ticksOf(b, 20, 3)).toEqual([]);
  });

  test("of a large cluster tells one peer at a time, and reports how long a round takes", () => {
    const b = started({ n: 8 });
    expect(told(b, 400).map(({ to }) => to)).toEqual([3, 4, 5, 6, 7, 0, 1, 3]);
    expect([b.status().statusRoundMs, started({ n: 7 }).status().statusRoundMs]).toEqual([350 * TICK_MS, undefined]);
  });

  test.each<Setting>([{ n: 7 }, { n: 8, self: 0 }, { n: 8, release: "0.3" }])("tells everybody with %o", (setting) => {
    expect(ticksOf(started(setting), 100)).toEqual([50, 100]);
  });

  test.each<Case>([
    ["view", (b) => begin(b, 0, 8)],
    [
      "slot",
      (b) => {
        b.from(0, { type: "decision", certificate: committedOf(0, 1, a.digest, [0, 1, 3, 4, 5, 6]), batch: a });
        b.executed(1);
      },
    ],
  ])("of a large cluster tells everybody once of a new %s", (_name, arrange) => {
    const b = started({ n: 8 });
    arrange(b);
    expect(told(b, 100).map(({ to }) => to)).toEqual(["all", 3]);
  });
});

describe("a replica with a waiting request", () => {
  test.each<readonly [Setting, readonly number[]]>([
    [{ n: 8 }, [15, 20]],
    [{ parameters: { linear: true } }, [15, 20]],
    [{ n: 8, parameters: { requestTimeoutTicks: 30 } }, [10, 15, 20]],
    [{ n: 7 }, [5, 10, 15, 20]],
    [{ n: 8, release: "0.3" }, [5, 10, 15, 20]],
  ])("and %j sends STATUS at the ticks %j", (setting, expected) => {
    const b = started(setting);
    b.request("x");
    expect(ticksOf(b, 20)).toEqual(expected);
  });

  test.each<readonly [string, () => Bench]>([
    [
      "has left its view",
      () => {
        const b = started({ n: 8 });
        leave(b);
        return b;
      },
    ],
    ["complains", () => complaining(8)],
    ["is silent", () => started({ n: 8, memory: { nonce: digestOf("nonce") } })],
    [
      "is far behind",
      () => {
        const b = started({ n: 8 });
        claim(b, [0, 1, 3], 10);
        return b;
      },
    ],
  ])("does not stay quiet in a large cluster if it %s", (_name, make) => {
    const b = make();
    b.request("x");
    expect(ticksOf(b, 10)).toEqual([5, 10]);
  });

  test("sends STATUS as often as an idle one while slots complete in linear mode", () => {
    const b = started({ parameters: { linear: true, checkpointInterval: 32, logWindow: 64 } });
    b.request("x");
    const counts: number[] = [];
    for (let seq = 1; seq <= 10; seq++) {
      execute(b, seq);
      counts.push(ticksOf(b, 10).length);
    }
    expect(counts).toEqual([0, 0, 0, 0, 1, 0, 0, 0, 0, 1]);
  });
});
