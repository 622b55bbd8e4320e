/**
 * Tests large bundles, which clients send to every replica: how they are relayed, and how a replica that lacks one gets
 * it.
 */
import { describe, expect, test } from "vitest";
import {
  type Batch,
  type Bundle,
  type Digest,
  type Effect,
  mintVerified,
  type PeerMessage,
  seqNum,
} from "@narses/core";
import {
  bench,
  type Bench,
  bundle,
  codes,
  configOf,
  EPOCH,
  makeBatch,
  prePrepare,
  prePrepareOf,
  send,
  WALL_MS,
} from "../support/helpers.ts";

const LARGE = 1_000;
const PARAMETERS = { largeBundleBytes: LARGE, statusIntervalTicks: 5, requestTimeoutTicks: 100 };
const large = (name: string, bytes: number = LARGE + 1): Bundle => bundle(name, 1, bytes);
const request = (b: Bench, of: Bundle): readonly Effect[] => b.step({ type: "request", bundle: mintVerified(of) });
const forwarded = (effects: readonly Effect[]): readonly Digest[] =>
  effects.flatMap((e) => (e.type === "send" && e.message.type === "forward" ? [e.message.bundle.digest] : []));
const ask = (...bundles: readonly Bundle[]): PeerMessage => ({
  type: "fetch-bundles",
  seq: seqNum(1),
  digest: batch.digest,
  bundles: bundles.map(({ digest }) => digest),
});
const batch = makeBatch(EPOCH, WALL_MS, [large("a"), bundle("small"), large("b")]);

describe("relaying", () => {
  test("a bundle up to `largeBundleBytes` is relayed at once, and a larger one is not", () => {
    const b = bench(configOf(1, 4, PARAMETERS));
    expect(request(b, large("a"))).toEqual([]);
    expect(forwarded(request(b, large("exact", LARGE)))).toEqual([bundle("exact").digest]);
  });

  test("the oldest large bundles are relayed with STATUS after one interval, within a share of the link", () => {
    const b = bench(configOf(1, 4, PARAMETERS));
    b.tick(3);
    for (const name of ["a", "b", "c", "d"]) request(b, large(name, 16_000));
    expect(forwarded(b.tick(3))).toEqual([]);
    for (let i = 0; i < 2; i++) expect(forwarded(b.tick(5))).toEqual(["a", "b"].map((name) => large(name).digest));
  });

  test("a bundle that a proposal carries is not relayed and does not hold up later bundles", () => {
    const b = bench(configOf(1, 4, PARAMETERS));
    for (const name of ["a", "b", "c"]) request(b, large(name, 256 << 10));
    b.from(0, prePrepare(0, 1, makeBatch(EPOCH, WALL_MS, [large("a", 256 << 10)])));
    expect(forwarded(b.tick(10))).toEqual([large("b").digest]);
  });

  test("large bundles do not keep later small ones from being relayed", () => {
    const b = bench(configOf(1, 4, PARAMETERS));
    for (const name of ["a", "b"]) request(b, large(name, 256 << 10));
    request(b, bundle("small"));
    expect(forwarded(b.tick(10)).slice(-2)).toEqual([large("a").digest, bundle("small").digest]);
  });

  test("a primary that never proposes a large bundle is still suspected", () => {
    const b = bench(configOf(1, 4, PARAMETERS));
    request(b, large("a"));
    expect(b.tick(101).filter((e) => e.type === "view-left")).toHaveLength(1);
  });
});

describe("fetch-bundles", () => {
  const proposed = (): Bench => {
    const b = bench(configOf(1, 4, PARAMETERS));
    b.from(0, prePrepare(0, 1, batch));
    return b;
  };

  test("returns each requested bundle of a held batch once, and nothing else", () => {
    const b = proposed();
    expect(b.from(2, ask(large("a"), large("unknown"), large("b"), large("a")))).toEqual([
      send(2, { type: "forward", bundle: large("a") }),
      send(2, { type: "forward", bundle: large("b") }),
    ]);
  });

  test("also returns bundles that are only waiting here", () => {
    const b = bench(configOf(1, 4, PARAMETERS));
    request(b, large("a"));
    expect(b.from(2, ask(large("a"), large("b")))).toEqual([send(2, { type: "forward", bundle: large("a") })]);
  });

  test("one peer gets a bounded number of answers and of bytes in a status interval, whatever it asks for", () => {
    const often = proposed();
    const answers = Array.from({ length: 40 }, () => often.from(2, ask(large("a")))).flat();
    expect(forwarded(answers)).toHaveLength(32);
    expect(codes(answers)).toEqual(Array.from({ length: 8 }, () => "RATE_LIMITED"));
    expect(forwarded(often.from(3, ask(large("a"))))).toHaveLength(1);
    often.tick(5);
    expect(forwarded(often.from(2, ask(large("a"))))).toHaveLength(1);

    const names = Array.from({ length: 9 }, (_, i) => large(`huge ${i}`, 1 << 20));
    const much = bench(configOf(1, 4, PARAMETERS));
    for (const of of names) request(much, of);
    expect(forwarded(much.from(2, ask(...names)))).toHaveLength(4);
    expect(codes(much.from(2, ask(...names)))).toEqual(["RATE_LIMITED"]);
  });

  test("returns nothing for a slot whose payload is missing here", () => {
    expect(bench(configOf(1, 4, PARAMETERS)).from(2, ask(large("a")))).toEqual([]);
  });
});

const compactOf = (seq: number, of: Batch, view = 0): Extract<PeerMessage, { type: "compact-pre-prepare" }> => ({
  type: "compact-pre-prepare",
  signed: prePrepareOf(view, seq, of.digest),
  timestampMs: WALL_MS,
  bundles: of.bundles.map(({ digest }) => digest),
});
const left = (effects: readonly Effect[]): boolean => effects.some(({ type }) => type === "view-left");

describe("a compact pre-prepare, before its payload is here", () => {
  const other = makeBatch(EPOCH, WALL_MS, [large("other")]);

  test("causes no vote and no write, and STATUS reports the slot as missing", () => {
    const b = bench(configOf(1, 4, PARAMETERS));
    expect(b.from(0, compactOf(1, batch))).toEqual([]);
    expect(b.status()).toMatchObject({ openSlots: 1, slots: [{ seq: 1, phase: "payload", digest: batch.digest }] });
    const reported = b
      .tickAll(5)
      .flatMap((e) => (e.type === "send" && e.message.type === "status" ? [e.message.status.slots[0]] : []));
    expect(reported).toEqual([0]);
    const effects = b.from(0, prePrepare(0, 1, batch));
    expect(effects.map((e) => (e.type === "vote" ? e.vote : e.type))).toEqual([
      "persist",
      { phase: "prepare", view: 0, seq: 1, digest: batch.digest },
    ]);
  });

  test("binds its primary, so a different proposal for the slot is evidence of equivocation, in any form and order, also above H", () => {
    for (const seq of [1, 6]) {
      const proposals = [compactOf(seq, batch), prePrepare(0, seq, batch)];
      const others = [compactOf(seq, other), prePrepare(0, seq, other)];
      for (const first of proposals) {
        for (const second of others) {
          if (first.type === "pre-prepare" && second.type === "pre-prepare") continue;
          const b = bench(configOf(1, 4, { ...PARAMETERS, logWindow: 4, checkpointInterval: 2 }));
          b.from(0, first);
          const effects = b.from(0, second);
          expect(codes(effects)).toEqual(["EQUIVOCATION"]);
          expect(effects.flatMap((e) => (e.type === "rejected" ? [e.evidence?.type] : []))).toEqual(["pair"]);
          expect(left(effects)).toBe(true);
        }
      }
    }
  });

  test("has no effect when it is repeated", () => {
    const b = bench(configOf(2, 4, PARAMETERS));
    for (let i = 0; i < 2; i++) expect(b.from(0, compactOf(1, batch))).toEqual([]);
    b.from(0, prePrepare(0, 1, batch));
    expect(b.from(0, compactOf(1, batch))).toEqual([]);
  });

  test("starts the request timer, so a primary that withholds the named bundles is replaced even if no request waits", () => {
    const b = bench(configOf(1, 4, PARAMETERS));
    b.from(0, compactOf(1, batch));
    expect(left(b.tick(99))).toBe(false);
    expect(left(b.tick(1))).toBe(true);
  });
});

test("a compact pre-prepare is screened like a whole one", () => {
  const b = bench(configOf(1, 4, PARAMETERS));
  const compact = (v: number, n: number, sender?: number): PeerMessage => ({
    type: "compact-pre-prepare",
    signed: prePrepareOf(v, n, batch.digest, sender),
    timestampMs: WALL_MS,
    bundles: batch.bundles.map(({ digest }) => digest),
  });
  const screened = (message: PeerMessage): string | undefined => b.engine.screen(message)?.code;
  expect([compact(0, 1), compact(1, 1), compact(0, 1, 2), compact(0, 99)].map(screened)).toEqual([
    undefined,
    "VIEW_FUTURE",
    "NOT_PRIMARY",
    "SEQ_ABOVE_WINDOW",
  ]);
  b.from(0, prePrepare(0, 1, batch));
  expect(screened(compact(0, 1))).toBe("DUPLICATE");
});
