/** Tests each rule of suspicion.ts: what it must not mistake for a fault, and how long a real fault lasts at most. */
import { describe, expect, test } from "vitest";
import { type Digest, seqNum } from "@narses/core";
import {
  batchOf,
  bench,
  type Bench,
  commit,
  configOf,
  decideSlot,
  EPOCH,
  frameOf,
  makeBatch,
  newViewOf,
  prePrepare,
  viewChangeOf,
  vote,
  WALL_MS,
} from "../support/helpers.ts";
import { Net, type Delay } from "../support/net.ts";

const suspected = (b: Bench): boolean => !b.status().active;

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
