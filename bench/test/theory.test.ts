/** Tests the closed forms that the benchmarks are checked against, and the protobuf reader for etcd's answers. */
import { describe, expect, test } from "vitest";
import { basicPaxosCase, Checks, multiPaxosCase, normalCase, pathHashes, raftCase, shapeOf } from "@narses/lab";
import { crash } from "../src/complexity/crash/scenarios.ts";
import { normal } from "../src/complexity/scenarios.ts";
import { field, fields } from "../src/load/grpc.ts";

describe("theory", () => {
  test("a wrong closed form is noticed", () => {
    const checks = new Checks();
    checks.equal(
      "off by one message",
      normal(4, new Checks()).messages,
      normalCase(4, shapeOf(1, 1, { payloadBytes: 128, resultBytes: 2 })).replicas.messages + 1,
    );
    expect(checks.failed).toHaveLength(1);
  });

  test("PBFT's closed forms give the published 2n(n−1) messages and 2n signatures", () => {
    const of = (n: number): ReturnType<typeof normalCase> =>
      normalCase(n, shapeOf(1, 1, { payloadBytes: 0, resultBytes: 0 }));
    expect([4, 7, 10, 31, 100].map((n) => of(n).replicas.messages)).toEqual([24, 84, 180, 1_860, 19_800]);
    expect([4, 7, 10].map((n) => of(n).replicas.made)).toEqual([8, 14, 20]);
    const allPaths = (leaves: number) => Array.from({ length: leaves }, (_, leaf) => pathHashes(leaf, leaves));
    expect([1, 2, 3, 4, 5].map((leaves) => allPaths(leaves).reduce((a, b) => a + b))).toEqual([0, 2, 5, 8, 13]);
  });

  test("tolerating f crashes costs 4f messages per batch with Raft and Multi-Paxos", () => {
    const raft = (n: number): ReturnType<typeof raftCase> =>
      raftCase(n, shapeOf(1, 1, { payloadBytes: 128, resultBytes: 2 }));
    expect([3, 5, 7].map((n) => raft(n).batch.messages)).toEqual([4, 8, 12]);
    expect(
      [3, 5, 7].map((n) => multiPaxosCase(n, shapeOf(1, 1, { payloadBytes: 128, resultBytes: 2 }), 0).batch.messages),
    ).toEqual([4, 8, 12]);
    expect([3, 5, 7].map((n) => basicPaxosCase(n).batch.messages)).toEqual([8, 16, 24]);
    expect([1, 3].map((n) => raft(n).election)).toEqual([
      { messages: 0, bytes: 0, fsyncs: 1, delays: 0 },
      { messages: 12, bytes: 436, fsyncs: 6, delays: 6 },
    ]);
  });

  test("Raft, Multi-Paxos and basic Paxos have the costs that their closed forms predict", () => {
    const checks = new Checks();
    const { raft } = crash(3, checks);
    expect(checks.failed).toEqual([]);
    expect(checks.all.length).toBeGreaterThan(40);
    // A batch that no other follows needs extra messages to announce its decision.
    expect([raft.batch.messages, raft.alone]).toEqual([4, 8]);
  });
});

describe("protobuf", () => {
  test("fields are read as they were written, and a truncated message is refused", () => {
    const inner = field(2, new Uint8Array(300).fill(7));
    const message = Buffer.concat([field(1, inner), Uint8Array.of(4 * 8, 0xac, 0x02)]);
    const read = fields(message);
    expect(read.get(4)).toBe(300n);
    expect(fields(read.get(1) as Uint8Array).get(2)).toEqual(inner.subarray(inner.length - 300));
    expect(() => fields(Uint8Array.of(4 * 8, 0xac))).toThrow(/ends in the middle/);
  });
});
