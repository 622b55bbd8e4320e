/** Tests the timers that decide when the primary is suspected and when a view is given up. */
import { describe, expect, test } from "vitest";
import { type Input, rejection, replicaId, seqNum } from "@narses/core";
import {
  acts,
  batchOf,
  bench,
  type Bench,
  bundle,
  configOf,
  decideSlot,
  leaving,
  newViewOf,
  prePrepare,
  statusOf,
  types,
  viewChangeOf,
} from "./support/helpers.ts";

/** A reason to leave view 0 that is not a timeout. */
const MISBEHAVIOUR: Input = {
  type: "misbehaviour",
  replica: replicaId(0),
  rejection: rejection("SIGNATURE_INVALID", "forged"),
};
const suspected = (b: Bench): boolean => !b.status().active;

describe("request timer", () => {
  test("a backup suspects the primary when its oldest bundle is requestTimeoutTicks old, not before", () => {
    const b = bench(configOf(1));
    b.request("a");
    expect(b.tick(9)).toEqual([]);
    expect(acts(b.tick())).toEqual(leaving(1));
  });

  test("allows the oldest bundle ten timeouts without terms, while the view executes other slots", () => {
    const b = bench(configOf(1, 4, { logWindow: 64, proposalDelayTicksMax: 0 }));
    b.request("starved");
    for (let n = 1; n <= 19; n++) {
      b.tick(5);
      decideSlot(b, 1, 0, n, batchOf(`other ${n}`));
    }
    expect(suspected(b)).toBe(false);
    b.tick(4);
    expect(suspected(b)).toBe(false);
    b.tick();
    expect(suspected(b)).toBe(true);
  });

  test("expires one timeout after progress stops", () => {
    const b = bench(configOf(1));
    b.request("a");
    b.tick(8);
    decideSlot(b, 1, 0, 1, batchOf("other"));
    b.tick(9);
    expect(suspected(b)).toBe(false);
    b.tick();
    expect(suspected(b)).toBe(true);
  });

  test("stops when the bundle is executed", () => {
    const b = bench(configOf(1));
    b.request("a");
    b.tick(6);
    decideSlot(b, 1, 0, 1, batchOf("a"));
    expect(b.tick(20)).toEqual([]);
  });

  test("also runs for a proposed slot that is not executed", () => {
    const b = bench(configOf(1));
    b.from(0, prePrepare(0, 1, batchOf("a")));
    b.tick(9);
    expect(suspected(b)).toBe(false);
    b.tick();
    expect(suspected(b)).toBe(true);
  });

  test("does not run while nothing waits", () => {
    expect(bench(configOf(1)).tick(100)).toEqual([]);
  });

  test("the primary does not suspect itself", () => {
    const b = bench(configOf(0));
    b.request("a");
    b.tick(100);
    expect(suspected(b)).toBe(false);
  });

  test("does not run while the view is being changed", () => {
    const b = bench(configOf(2));
    b.request("a");
    b.tick(10);
    expect(b.status().view).toBe(1);
    b.tick(100);
    expect(b.status().view).toBe(1);
  });

  test("restarts on entering a view", () => {
    const b = bench(configOf(2));
    b.request("a");
    b.step(MISBEHAVIOUR);
    const entered = b.from(1, {
      type: "new-view",
      signed: newViewOf(
        1,
        [0, 1, 3].map((id) => viewChangeOf(id, 1)),
      ),
    });
    expect(entered).toContainEqual({ type: "send", to: 1, message: { type: "forward", bundle: bundle("a") } });
    b.tick(9);
    expect(suspected(b)).toBe(false);
    b.tick();
    expect(b.status().view).toBe(2);
  });

  test("doubles after a view timed out without progress, because the network may be slower than the timeout", () => {
    const b = bench(configOf(2));
    b.request("a");
    b.tick(10);
    b.from(1, {
      type: "new-view",
      signed: newViewOf(
        1,
        [0, 1, 3].map((id) => viewChangeOf(id, 1)),
      ),
    });
    b.tick(19);
    expect(suspected(b)).toBe(false);
    b.tick();
    expect(b.status().view).toBe(2);
  });
});

describe("lost connection to the primary", () => {
  test("shortens the timer to disconnectTimeoutTicks, counted from the loss", () => {
    const b = bench(configOf(1));
    b.request("a");
    b.tick(5);
    b.peer(0, false);
    b.tick(3);
    expect(suspected(b)).toBe(false);
    b.tick();
    expect(suspected(b)).toBe(true);
  });

  test("has no effect while nothing waits, or after reconnection", () => {
    const b = bench(configOf(1));
    b.peer(0, false);
    b.tick(50);
    expect(suspected(b)).toBe(false);
    b.peer(0, true);
    b.request("a");
    b.tick(9);
    expect(suspected(b)).toBe(false);
  });

  test("a lost connection to another backup has no effect", () => {
    const b = bench(configOf(1));
    b.request("a");
    b.peer(2, false);
    b.tick(9);
    expect(suspected(b)).toBe(false);
  });
});

describe("new-view timer", () => {
  const left = (): Bench => {
    const b = bench(configOf(2));
    b.request("a");
    b.step(MISBEHAVIOUR);
    b.own(viewChangeOf(2, 1));
    return b;
  };
  const quorum = (b: Bench, v: number): void => {
    for (const id of [0, 3]) b.from(id, { type: "view-change", signed: viewChangeOf(id, v) });
  };

  test("starts when a quorum of VIEW-CHANGEs is held, not when the replica sends its own", () => {
    const b = left();
    b.tick(50);
    expect(b.status().view).toBe(1);
    quorum(b, 1);
    b.tick(7);
    expect(b.status().view).toBe(1);
    expect(acts(b.tick())).toEqual(leaving(2));
  });

  test("doubles with each failed view, up to the cap", () => {
    const b = bench(configOf(6, 7));
    b.step(MISBEHAVIOUR);
    const waits: number[] = [];
    for (let v = 1; v <= 5; v++) {
      for (const id of [0, 1, 2, 3]) b.from(id, { type: "view-change", signed: viewChangeOf(id, v) });
      b.own(viewChangeOf(6, v));
      let ticks = 0;
      for (; b.status().view === v && ticks < 1_000; ticks++) b.tick();
      waits.push(ticks);
    }
    expect(waits).toEqual([8, 16, 32, 64, 64]);
  });

  test("also lengthens the next view's request timer, until that view makes progress", () => {
    const b = left();
    quorum(b, 1);
    b.tick(8);
    expect(b.status().view).toBe(2);
    b.from(3, {
      type: "new-view",
      signed: newViewOf(
        3,
        [0, 1, 3].map((id) => viewChangeOf(id, 3)),
      ),
    });
    b.tick(19);
    expect(suspected(b)).toBe(false);
    decideSlot(b, 2, 3, 1, batchOf("x"));
    b.tick(9);
    expect(suspected(b)).toBe(false);
    b.tick();
    expect(suspected(b)).toBe(true);
  });

  test("status names the timer that runs", () => {
    const b = left();
    quorum(b, 1);
    expect(b.status().waitingFor.join("; ")).toContain("new-view timer of view 1: 8 ticks left");
    expect(types(b.tick(8))).toContain("view-change");
  });
});

describe("a replica that knows it is far behind", () => {
  const claims = (ids: readonly number[]): Bench => {
    const b = bench(configOf(1));
    b.request("a");
    for (const id of ids) b.from(id, statusOf({ executedSeq: seqNum(40) }));
    b.tick(30);
    return b;
  };

  test("does not blame the primary for requests that are late because of its own lag", () => {
    expect(suspected(claims([2, 3]))).toBe(false);
  });

  test("needs the claims of f + 1 peers to consider itself behind", () => {
    expect(suspected(claims([3]))).toBe(true);
  });
});
