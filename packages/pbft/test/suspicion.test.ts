/** Tests each rule of suspicion.ts: what it must not mistake for a fault, and how long a real fault lasts at most. */
import { describe, expect, test } from "vitest";
import { type Bundle, type Digest, mintVerified, seqNum, verdict } from "@narses/core";
import {
  acts,
  batchOf,
  bench,
  type Bench,
  bundle,
  commit,
  configOf,
  decideSlot,
  EPOCH,
  frameOf,
  leaving,
  makeBatch,
  newViewOf,
  prePrepare,
  viewChangeOf,
  vote,
  WALL_MS,
} from "./helpers.ts";
import { Net, type Delay } from "./net.ts";

const suspected = (b: Bench): boolean => !b.status().active;

describe("a primary that stays just under the timeout", () => {
  const T = 20;
  const LATE = 16;
  const parameters = {
    requestTimeoutTicks: T,
    proposalDelayTicksMax: 8,
    checkpointInterval: 8,
    logWindow: 32,
    pipelineDepth: 4,
  };
  /** Sends requests to all replicas one after another. Returns how many were submitted within `ticks`. */
  const serve = (net: Net, ticks: number, prefix: string): number => {
    let done = 0;
    for (let passed = 0; passed < ticks; done++) {
      net.request(`${prefix}${done}`);
      passed += net.run(ticks - passed, () => net.ids.every((id) => net.has(id, `${prefix}${done}`)));
    }
    return done;
  };
  const lateFrom =
    (primaries: readonly number[]): Delay =>
    ({ from, message }) =>
      primaries.includes(from) && message.type === "pre-prepare" ? LATE : 1;

  test("is replaced within 8 proposals, or 8·T at most, without being accused of misbehaviour", () => {
    const net = new Net({ parameters, delay: lateFrom([0]) });
    serve(net, 8 * T, "a");
    expect(net.ids.map((id) => net.view(id))).toEqual([1, 1, 1, 1]);
    expect(
      net.effects.filter(({ effect }) => effect.type === "rejected" && verdict(effect.rejection) === "misbehaviour"),
    ).toEqual([]);
    expect(serve(net, 100, "b")).toBeGreaterThan(15);
  });

  test("f slow primaries in a row are each replaced, and the backoff does not grow", () => {
    const net = new Net({ n: 7, parameters, delay: lateFrom([0, 1]) });
    serve(net, 2 * 8 * T * 2, "a");
    expect(net.ids.map((id) => net.view(id))).toEqual([2, 2, 2, 2, 2, 2, 2]);
    net.down.add(2);
    net.request("x", [3, 4, 5, 6]);
    expect(net.run(10 * T, () => net.has(3, "x"))).toBeLessThan(2 * T);
  });

  test("a slow network causes no view change, because proposing may take eight times as long as committing", () => {
    const net = new Net({ parameters: { ...parameters, requestTimeoutTicks: 200 }, delay: () => 10 });
    expect(serve(net, 1_000, "a")).toBeGreaterThan(20);
    expect(net.view(1)).toBe(0);
  });

  test("a primary whose pipeline is full is not suspected, however long bundles wait", () => {
    const b = bench(
      configOf(1, 4, {
        logWindow: 64,
        checkpointInterval: 32,
        requestTimeoutTicks: 1_000,
        proposalDelayTicksMax: 2,
        pipelineDepth: 1,
      }),
    );
    for (let n = 1; n <= 20; n++) {
      b.request(`w${n}`);
      b.from(0, prePrepare(0, n, batchOf(`w${n}`)));
      b.request(`w${n + 1}`);
      b.tick(5);
      for (const id of [0, 2, 3]) b.from(id, commit(id, 0, n, batchOf(`w${n}`).digest));
      b.executed(n);
    }
    expect(suspected(b)).toBe(false);
  });

  test("is tolerated when proposalDelayTicksMax is 0", () => {
    const net = new Net({ parameters: { ...parameters, proposalDelayTicksMax: 0 }, delay: lateFrom([0]) });
    serve(net, 8 * T, "a");
    expect(net.view(1)).toBe(0);
  });
});

describe("a primary that skips slots", () => {
  const at = (): Bench => bench(configOf(1, 4, { requestTimeoutTicks: 1_000, statusIntervalTicks: 2 }));

  test("is left when a slot half a window below its highest proposal is missing for 4 status intervals", () => {
    const b = at();
    b.from(0, prePrepare(0, 2, batchOf("b")));
    b.from(0, prePrepare(0, 3, batchOf("c")));
    b.tick(8);
    expect(suspected(b)).toBe(false);
    expect(acts(b.tick())).toEqual(leaving(1));
  });

  test("is not suspected for a gap of less than half a window, or for a proposal that was only late", () => {
    const b = at();
    b.from(0, prePrepare(0, 2, batchOf("b")));
    b.tick(20);
    b.from(0, prePrepare(0, 3, batchOf("c")));
    b.tick(8);
    b.from(0, prePrepare(0, 1, batchOf("a")));
    b.tick(20);
    expect(suspected(b)).toBe(false);
  });

  test("is not suspected for a missing proposal if the others have decided that slot", () => {
    const b = at();
    b.from(0, prePrepare(0, 2, batchOf("b")));
    b.from(0, prePrepare(0, 3, batchOf("c")));
    for (const id of [0, 2, 3]) b.from(id, commit(id, 0, 1, batchOf("a").digest));
    b.tick(20);
    expect(suspected(b)).toBe(false);
  });

  test("is suspected also when the gap is below a proposal above the high watermark", () => {
    const b = at();
    b.from(0, prePrepare(0, 8, batchOf("h")));
    b.tick(9);
    expect(suspected(b)).toBe(true);
  });
});

describe("fairness", () => {
  const parameters = { logWindow: 64, checkpointInterval: 32, overtakenBundlesMax: 5 };

  test("bundles of other clients count as overtaking a waiting bundle, even if they first arrive in a proposal", () => {
    const b = bench(configOf(1, 4, parameters));
    b.request("starved");
    for (let n = 1; n <= 6; n++) {
      b.tick(1);
      decideSlot(b, 1, 0, n, batchOf(`unheard ${n}`));
    }
    b.tick(3);
    expect(suspected(b)).toBe(false);
    b.tick(1);
    expect(suspected(b)).toBe(true);
  });

  test("the request timer runs on the oldest waiting bundle, however recent the others are", () => {
    const b = bench(configOf(1, 4, parameters));
    b.request("starved");
    for (let n = 1; n <= 9; n++) {
      b.request(`young ${n}`);
      b.tick(1);
      decideSlot(b, 1, 0, n, batchOf(`young ${n}`));
    }
    expect(suspected(b)).toBe(false);
    b.request("young 10");
    b.tick(1);
    expect(suspected(b)).toBe(true);
  });

  test("later bundles of the same client do not count as overtaking", () => {
    const own = (name: string): Bundle => ({ ...bundle(name), client: bundle("starved").client });
    const b = bench(configOf(1, 4, parameters));
    b.request("starved");
    for (let n = 1; n <= 6; n++) {
      b.tick(1);
      b.step({ type: "request", bundle: mintVerified(own(`own ${n}`)) });
      decideSlot(b, 1, 0, n, makeBatch(EPOCH, WALL_MS, [own(`own ${n}`)]));
    }
    b.tick(9);
    expect(suspected(b)).toBe(false);
  });

  test("slots that were proposed before a large bundle was relayed to the primary do not count as overtaking it", () => {
    const own = (name: string): Bundle => ({ ...bundle(name), client: bundle("large").client });
    const b = bench(configOf(1, 4, { ...parameters, largeBundleBytes: 1 }));
    b.request("large");
    b.tick(1);
    for (let n = 1; n <= 6; n++) decideSlot(b, 1, 0, n, batchOf(`unheard ${n}`));
    for (let n = 7; n <= 36; n++) {
      b.tick(1);
      decideSlot(b, 1, 0, n, makeBatch(EPOCH, WALL_MS, [own(`own ${n}`)]));
    }
    expect(suspected(b)).toBe(false);
  });

  test("after a view was left despite progress, the next gets twice the time, because view changes do not cure overload", () => {
    const b = bench(configOf(2, 4, { logWindow: 64, checkpointInterval: 32, proposalDelayTicksMax: 0 }));
    b.request("starved");
    let ticks = 0;
    const busy = (v: number, first: number): number => {
      for (ticks = 0; b.status().view === v; ticks++) {
        b.tick();
        if (ticks % 5 === 0 && b.status().view === v) decideSlot(b, 2, v, first + ticks / 5, batchOf(`${v}/${ticks}`));
      }
      return ticks;
    };
    expect(busy(0, 1)).toBe(80);
    b.from(1, {
      type: "new-view",
      signed: newViewOf(
        1,
        [0, 1, 3].map((id) => viewChangeOf(id, 1)),
      ),
    });
    expect(busy(1, 17)).toBe(160);
  });
});

describe("carry-over", () => {
  test("executing the slots that NEW-VIEW carried over counts as progress", () => {
    const b = bench(configOf(2, 4, { logWindow: 64, checkpointInterval: 32 }));
    const batches = Array.from({ length: 6 }, (_, i) => batchOf(`c${i}`));
    const certificates = batches.map((batch, i) => ({
      prePrepare: prePrepareSigned(i + 1, batch.digest),
      prepares: [1, 3].map((id) => ({ frame: frameOf(id, vote("prepare", 0, i + 1, batch.digest)), index: 0 })),
    }));
    b.request("waits");
    b.from(1, {
      type: "new-view",
      signed: newViewOf(1, [viewChangeOf(0, 1), viewChangeOf(1, 1), viewChangeOf(3, 1, certificates)]),
    });
    batches.forEach((batch, i) => {
      b.tick(4);
      b.from(0, { type: "batch", batch });
      for (const id of [0, 1, 3]) b.from(id, commit(id, 1, i + 1, batch.digest));
      b.executed(i + 1);
    });
    expect(b.status()).toMatchObject({ view: 1, active: true, executedSeq: 6 });
  });
  const prePrepareSigned = (
    n: number,
    digest: Digest,
  ): Extract<ReturnType<typeof prePrepare>, { type: "pre-prepare" }>["signed"] => {
    const message = prePrepare(0, n, { ...batchOf("any"), digest });
    if (message.type !== "pre-prepare") throw new RangeError("unreachable");
    return message.signed;
  };
});

describe("heartbeats", () => {
  const parameters = { heartbeatTicks: 20, requestTimeoutTicks: 30 };

  test("an idle primary proposes an empty batch at every heartbeat and is not suspected", () => {
    const net = new Net({ parameters });
    net.run(210);
    expect(net.executed[2]?.length).toBeGreaterThanOrEqual(8);
    expect(net.executed[2]?.every(({ batch }) => batch?.bundles.length === 0)).toBe(true);
    expect(net.view(2)).toBe(0);
  });

  test("a dead primary is detected within a heartbeat and a timeout, even with no request waiting", () => {
    const net = new Net({ parameters });
    net.run(100);
    net.down.add(0);
    expect(net.run(200, () => net.view(1) === 1)).toBeLessThanOrEqual(20 + 30 + 1);
  });

  test("a primary whose window is full is not suspected for missing heartbeats", () => {
    const b = bench(configOf(1, 4, { ...parameters, statusIntervalTicks: 1_000 }));
    for (let n = 1; n <= 4; n++) decideSlot(b, 1, 0, n, batchOf(`s${n}`));
    b.tick(200);
    expect(suspected(b)).toBe(false);
  });

  test("a flood of empty batches ends the view, but twice the heartbeat rate plus some jitter does not", () => {
    const flood = (spacing: number): Bench => {
      const b = bench(configOf(1, 4, { ...parameters, logWindow: 64, checkpointInterval: 32 }));
      for (let n = 1; n <= 30; n++) {
        b.tick(spacing);
        if (suspected(b)) return b;
        decideSlot(b, 1, 0, n, makeBatch(EPOCH, WALL_MS + n, []));
      }
      return b;
    };
    expect(suspected(flood(10))).toBe(false);
    expect(suspected(flood(1))).toBe(true);
  });

  test("with heartbeats off, an idle cluster proposes nothing and suspects nobody", () => {
    const net = new Net();
    net.run(500);
    expect(net.executed[1]).toEqual([]);
    expect(net.view(1)).toBe(0);
  });
});

describe("rotation", () => {
  test("every view ends after its checkpoints, so each replica leads in turn, with no loss, no suspicion and no backoff", () => {
    const net = new Net({ parameters: { rotationCheckpoints: 1, checkpointInterval: 4, logWindow: 8 } });
    for (let i = 0; i < 40; i++) {
      net.request(`r${i}`);
      expect(net.run(100, () => net.ids.every((id) => net.has(id, `r${i}`)))).toBeLessThan(20);
    }
    net.agree();
    const entered = net.effects.flatMap(({ id, effect }) =>
      id === 3 && effect.type === "view-entered" ? [effect.primary] : [],
    );
    expect(new Set(entered)).toEqual(new Set([0, 1, 2, 3]));
    const reasons = net.effects.flatMap(({ effect }) => (effect.type === "view-left" ? [effect.code] : []));
    expect(reasons.filter((code) => code !== "ROTATION" && code !== "PEERS_AHEAD")).toEqual([]);
  });

  test("a primary that is slow within the allowance lasts only one rotation", () => {
    const late: Delay = ({ from, message }) => (from === 0 && message.type === "pre-prepare" ? 6 : 1);
    const net = new Net({
      parameters: { rotationCheckpoints: 1, checkpointInterval: 4, logWindow: 8, proposalDelayTicksMax: 8 },
      delay: late,
    });
    for (let i = 0; i < 5; i++) {
      net.request(`r${i}`);
      net.run(100, () => net.ids.every((id) => net.has(id, `r${i}`)));
    }
    expect(net.view(1)).toBe(1);
    expect(net.status(1).executedSeq).toBe(seqNum(5));
  });
});

describe("disks that are slower than the cluster is", () => {
  test("an idle cluster with heartbeats and slow checkpoints keeps its view and leaves room in the window for a request", () => {
    const parameters = {
      checkpointInterval: 2,
      logWindow: 6,
      pipelineDepth: 1,
      heartbeatTicks: 30,
      requestTimeoutTicks: 49,
      viewChangeTimeoutTicks: 27,
    };
    const net = new Net({ n: 7, parameters, checkpointTicks: (id) => (id === 0 ? 350 : 200) });
    net.run(6_000);
    expect(net.ids.map((id) => net.view(id))).toEqual([0, 0, 0, 0, 0, 0, 0]);
    expect(net.executed[1]?.length).toBeGreaterThan(20);
    net.request("a");
    expect(net.run(100, () => net.ids.every((id) => net.has(id, "a")))).toBeLessThan(10);
  });

  test("a decided slot that waits for local execution does not count against the primary", () => {
    const b = bench(configOf(1));
    b.request("a");
    b.from(0, prePrepare(0, 1, batchOf("a")));
    for (const id of [0, 2, 3]) b.from(id, commit(id, 0, 1, batchOf("a").digest));
    b.tick(50);
    expect(suspected(b)).toBe(false);
  });
});
