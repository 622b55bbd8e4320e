import { deepStrictEqual } from "node:assert";
import { inspect } from "node:util";
import { decodeAgreedBlock, type AgreedBlock } from "@narses/client";
import { encodePayload, encodeResult } from "@narses/wire";
import { expect, test, vi } from "vitest";
import { lazyBlock } from "../src/follow/lazy-block.ts";

function sample(): AgreedBlock {
  const operations = [{ kind: "apply", payload: encodePayload({ add: 1 }) }];
  const bundles = [{ client: "c", publicKey: new Uint8Array(32), session: 1, ridFirst: 1, operations }];
  const results = [[encodeResult({ status: "ok", value: 1, events: ["added"] })]];
  const block = { header: { seq: 7, timestampMs: 9 }, batch: { bundles }, results };
  return { hash: "ab", block } as unknown as AgreedBlock;
}

test("a listener's block compares, copies and prints like a decoded one", () => {
  const plain = decodeAgreedBlock(sample());
  deepStrictEqual(lazyBlock(sample()), plain);
  deepStrictEqual(structuredClone(lazyBlock(sample())), plain);
  expect(JSON.stringify(Object.freeze(lazyBlock(sample())))).toBe(JSON.stringify(plain));
  expect(inspect(lazyBlock(sample()))).toBe(inspect(plain));
  expect(Object.assign(lazyBlock(sample()), { events: [] })).toEqual({ ...plain, events: [] });
});

test("a block is decoded once, when a listener first looks into it", () => {
  const agreed = sample();
  const bundle = agreed.block.batch!.bundles[0]!;
  const operations = vi.fn().mockReturnValue(bundle.operations);
  Object.defineProperty(bundle, "operations", { get: operations });
  const block = lazyBlock(agreed);
  expect([block.seq, operations.mock.calls.length]).toEqual([7, 0]);
  expect([block.events, block.operations.length, operations.mock.calls.length]).toEqual([["added"], 1, 1]);
});
