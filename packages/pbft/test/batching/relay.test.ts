/** Tests when a backup relays a large bundle, with the default timeouts. */
import { describe, expect, test } from "vitest";
import { mintVerified, type Parameters } from "@narses/core";
import { parametersOf } from "@narses/core/internal";
import {
  batchOf,
  type Bench,
  bundle,
  decideSlot,
  EPOCH,
  makeBatch,
  prePrepareOf,
  WALL_MS,
} from "../support/helpers.ts";
import { backup, enter } from "../support/steps.ts";

const DEFAULTS = parametersOf("current");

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
    expect(b.status().complaint?.code).toBe("ROTATION");
  });
});
