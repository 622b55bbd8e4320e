/** Tests when a replica relays a large bundle, and what it relays at a rotation. */
import { describe, expect, test } from "vitest";
import { mintVerified, TODAYS_PARAMETERS, type Effect, type Parameters } from "@narses/core";
import {
  batchOf,
  type Bench,
  bench,
  bundle,
  configOf,
  decideSlot,
  EPOCH,
  makeBatch,
  prePrepareOf,
  statusOf,
  viewChangeOf,
  WALL_MS,
} from "../support/helpers.ts";
import { sent } from "../support/changing.ts";
import { backup, enter, only } from "../support/steps.ts";

const DEFAULTS = TODAYS_PARAMETERS;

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

  test("wait for half a timeout while slots execute, because the primary most likely has them", () => {
    const b = measured();
    expect([...request(b, "a"), ...b.tick(45)]).toEqual([]);
    expect(b.tick(10)).toMatchObject([{ to: 0, message: { type: "forward" } }]);
  });

  test("are not relayed once the primary has named them", () => {
    const b = measured();
    announce(b, 2, "a");
    request(b, "a");
    expect(b.tick(70)).toEqual([]);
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
    expect(b.status().complaint?.code).toBe("ROTATION");
  });
});

describe("while the view of a rotation has not begun", () => {
  const relayed = (effects: readonly Effect[]) => only("forward", sent(effects)).map((message) => message.bundle);

  function rotating(self: number): Bench {
    const b = bench(configOf(self));
    b.request("queued");
    for (const id of [1, 2]) b.from(id, statusOf({ viewChanges: Uint8Array.of(0b1110 ^ (1 << id)) }));
    expect(b.status()).toMatchObject({ view: 1, active: false, rotated: true });
    return b;
  }

  test("the former primary relays its queue, and new bundles for one request timeout", () => {
    const b = rotating(0);
    expect(relayed(b.own(viewChangeOf(0, 1)))).toEqual([bundle("queued")]);
    expect(relayed(b.request("new"))).toEqual([bundle("new")]);
    b.tickAlone(10);
    expect(relayed(b.request("late"))).toEqual([]);
  });

  test("a backup relays nothing", () => {
    const b = rotating(3);
    expect(relayed([...b.own(viewChangeOf(3, 1)), ...b.request("new")])).toEqual([]);
  });
});
