/**
 * Tests when fast reads succeed, when they fall back to ordering, and why agreement on the value alone is not enough.
 */
import { quorums, replicaId, type ReplicaId } from "@narses/core";
import { hasher } from "@narses/crypto";
import { decodePayload, encodeResult } from "@narses/wire";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { findAgreed, parseVote, type FastVote } from "../src/reads/fast-read.ts";
import type { FakeClusterOptions } from "./support/fake-cluster.ts";
import { open, type Opened } from "./support/open.ts";

interface ReadAnswer {
  readonly value: unknown;
  readonly seq: number;
  readonly since?: number;
  readonly epoch?: number;
}

/** Opens a client to a cluster whose replicas answer fast reads as `answerOf` dictates. */
async function openWith(
  answerOf: (replica: ReplicaId, full: boolean) => ReadAnswer | "refuses" | "silent" | { readonly raw: unknown },
  options: FakeClusterOptions = { parameters: { fastReads: true } },
): Promise<Opened> {
  const opened = await open({ n: 4, ...options });
  opened.cluster.calls = (replica, method, params) => {
    if (method === "epochs") return { ok: true, value: [] };
    expect(method).toBe("read");
    const { question, full } = params as { question: Uint8Array; full: boolean };
    expect(decodePayload(question)).toEqual({ ok: true, value: "question" });
    const response = answerOf(replica, full);
    if (response === "silent") return undefined;
    if (response === "refuses") return { ok: false, value: { code: "UNAVAILABLE", message: "replaying" } };
    if ("raw" in response) return { ok: true, value: response.raw };
    const result = encodeResult({ status: "ok", value: response.value });
    return {
      ok: true,
      value: {
        epoch: response.epoch ?? 0,
        seq: response.seq,
        since: response.since ?? response.seq,
        digest: hasher.sha256(result),
        ...(full && { result }),
      },
    };
  };
  return opened;
}

describe("client.query with fast consistency", () => {
  it("returns a fast answer when a quorum agrees", async () => {
    const { client, cluster } = await openWith(() => ({ value: 7, seq: 5 }));
    expect(await client.query("question", { consistency: "fast" })).toMatchObject({
      result: 7,
      seq: 5,
      consistency: "fast",
    });
    expect(cluster.bundles()).toEqual([]);
  });

  it("gives the right answer although f replicas are faulty", async () => {
    for (const response of [{ value: "lie", seq: 5 }, { value: 7, seq: 9 }, "refuses" as const, { raw: { seq: -1 } }]) {
      const { client } = await openWith((id) => (id === 0 ? response : { value: 7, seq: 5 }));
      expect(await client.query("question", { consistency: "fast" })).toMatchObject({
        result: 7,
        seq: 5,
        consistency: "fast",
        replicas: [1, 2, 3],
      });
    }
  });

  it("replicas at different slots agree when nothing they read was written in between", async () => {
    const { client } = await openWith((id) => ({ value: 7, since: 3, seq: 5 + id }));
    expect(await client.query("question", { consistency: "fast" })).toMatchObject({
      result: 7,
      seq: 5,
      consistency: "fast",
      replicas: [0, 1, 2],
    });
  });

  it("reads from the leader alone with Raft, and remembers a newly found leader", async () => {
    const asked: number[] = [];
    const { client } = await openWith(
      (id) => {
        asked.push(id);
        return id === 2 ? { value: 7, seq: 5 } : "refuses";
      },
      {
        engine: "raft",
        f: 0,
      },
    );
    for (let i = 0; i < 2; i++)
      expect(await client.query("question", { consistency: "fast" })).toMatchObject({
        result: 7,
        seq: 5,
        consistency: "fast",
        replicas: [2],
      });
    expect(asked).toEqual([0, 1, 2, 3, 2]);
  });

  it("does not count answers from a later epoch, whose quorums may be larger", async () => {
    const { client, cluster } = await openWith((id) => ({ value: "stale", seq: 5, epoch: id === 0 ? 0 : 1 }));
    const asked = new Set<string>();
    const { calls } = cluster;
    cluster.calls = (replica, method, params) => {
      asked.add(method);
      return calls?.(replica, method, params);
    };
    const answer = await client.query("question", { consistency: "fast" });
    expect(answer).toMatchObject({ consistency: "ordered", fallback: expect.stringContaining("is not in epoch 0") });
    expect(asked).toContain("epochs");
  });

  it("falls back to ordering when the replicas disagree, and reports why", async () => {
    const { client, cluster } = await openWith((id) => ({ value: 7, seq: 5 + id }));
    const answer = await client.query("question", { consistency: "fast" });
    expect(answer).toMatchObject({
      result: "question",
      consistency: "ordered",
      fallback: expect.stringContaining("fewer than 3 agree") as string,
    });
    expect(cluster.executed).toEqual(["question"]);
  });

  it("falls back to ordering when too few replicas answer in time", async () => {
    const { client, timers } = await openWith((id) => (id < 2 ? "silent" : { value: 7, seq: 5 }));
    const answer = client.query("question", { consistency: "fast" });
    await timers.advance(250);
    expect(await answer).toMatchObject({
      consistency: "ordered",
      fallback: expect.stringMatching(/2 replicas answered.*did not answer/) as string,
    });
  });

  it("asks f + 1 replicas for the full result, in rotation", async () => {
    const bodies: number[][] = [[], [], [], []];
    const { client } = await openWith((id, full) => {
      if (full) bodies[id]?.push(1);
      return { value: 7, seq: 5 };
    });
    for (let i = 0; i < 4; i++) await client.query("question", { consistency: "fast" });
    expect(bodies.map(({ length }) => length)).toEqual([2, 2, 2, 2]);
  });

  it("falls back to ordering if the result is missing or does not match its digest", async () => {
    const { client } = await openWith(() => ({
      raw: { epoch: 0, seq: 5, since: 5, digest: hasher.sha256(encodeResult({ status: "ok", value: 7 })) },
    }));
    expect(await client.query("question", { consistency: "fast" })).toMatchObject({ consistency: "ordered" });
    const swapped = await openWith((_, full) => ({
      raw: {
        epoch: 0,
        seq: 5,
        since: 5,
        digest: hasher.sha256(encodeResult({ status: "ok", value: 7 })),
        ...(full && { result: encodeResult({ status: "ok", value: 8 }) }),
      },
    }));
    expect(await swapped.client.query("question", { consistency: "fast" })).toMatchObject({ consistency: "ordered" });
    expect(Object.values(swapped.client.status().rejected)).toEqual([
      { CERTIFICATE_INVALID: 1 },
      { CERTIFICATE_INVALID: 1 },
    ]);
  });

  it("rejects with APP_REJECTED when a quorum agrees that the state machine refuses", async () => {
    const result = encodeResult({ status: "rejected", code: "NO_ACCOUNT", message: "none", data: { id: "x" } });
    const { client } = await openWith((_, full) => ({
      raw: { epoch: 0, seq: 5, since: 5, digest: hasher.sha256(result), ...(full && { result }) },
    }));
    await expect(client.query("question", { consistency: "fast" })).rejects.toMatchObject({
      code: "APP_REJECTED",
      data: { code: "NO_ACCOUNT", seq: 5, consistency: "fast" },
    });
  });

  it("orders the question directly in a cluster without fast reads", async () => {
    const { client, cluster } = await open();
    cluster.calls = () => {
      throw new TypeError("asked");
    };
    expect(await client.query("question", { consistency: "fast" })).toMatchObject({
      consistency: "ordered",
      fallback: "this cluster has no fast reads",
    });
    expect(await client.query("question")).toEqual(expect.objectContaining({ consistency: "ordered", seq: 2 }));
  });

  it("rejects when the signal is aborted or the client is closed", async () => {
    const { client } = await openWith(() => "silent");
    const abort = new AbortController();
    const aborted = client.query("question", { consistency: "fast", signal: abort.signal });
    abort.abort(new RangeError("enough"));
    await expect(aborted).rejects.toThrow("enough");
    const open = client.query("question", { consistency: "fast" });
    const closed = expect(open).rejects.toMatchObject({ code: "CLOSED" });
    await client.close();
    await closed;
  });
});

describe("parseVote", () => {
  it.each([
    null,
    7,
    {},
    { seq: 1, since: 2, digest: new Uint8Array(32) },
    { seq: 1.5, since: 0, digest: new Uint8Array(32) },
    { seq: 1, since: -1, digest: new Uint8Array(32) },
    { seq: 1, since: 0, digest: new Uint8Array(31) },
    { seq: 1, since: 0, digest: "0".repeat(64) },
    { seq: 1, since: 0, digest: new Uint8Array(32), result: "text" },
    { seq: 1, since: 0, digest: new Uint8Array(32), result: new Uint8Array(4) },
  ])("refuses %o", (answer) => {
    expect(typeof parseVote(replicaId(0), answer)).toBe("string");
  });
});

/**
 * The histories have n = 4 and f = 1. Replica 3 is Byzantine, and the others execute the same slots at their own pace.
 */
const QUORUMS = quorums(4);
/** `values[s][k]` is the value of key k after slot s. There are only two values, so that earlier values recur. */
const histories = fc.record({
  values: fc.array(fc.tuple(fc.integer({ min: 0, max: 1 }), fc.integer({ min: 0, max: 1 })), {
    minLength: 2,
    maxLength: 8,
  }),
  steps: fc.array(
    fc.oneof(
      fc.record({ type: fc.constant("execute" as const), replica: fc.integer({ min: 0, max: 2 }) }),
      fc.record({
        type: fc.constant("read" as const),
        key: fc.integer({ min: 0, max: 1 }),
        absent: fc.integer({ min: 0, max: 2 }),
        forgedSeq: fc.integer({ min: 0, max: 7 }),
        forgedValue: fc.integer({ min: 0, max: 1 }),
      }),
    ),
    { maxLength: 24 },
  ),
});
type History = typeof histories extends fc.Arbitrary<infer T> ? T : never;

const bodies = [0, 1].map((value) => Uint8Array.of(value));

/** Returns whether the reads can be assigned non-decreasing slots at which the key had the value that they returned. */
function isLinearizable({ values, steps }: History, valueOnly: boolean): boolean {
  const at = [0, 0, 0];
  let point = 0;
  for (const step of steps) {
    if (step.type === "execute") {
      at[step.replica] = Math.min(values.length - 1, (at[step.replica] ?? 0) + 1);
      continue;
    }
    const valueAt = (seq: number): number => values[seq]?.[step.key] ?? 0;
    const votes = [0, 1, 2]
      .filter((id) => id !== step.absent)
      .map((id): FastVote => {
        const seq = at[id] ?? 0;
        let since = seq;
        while (since > 0 && valueAt(since - 1) === valueAt(seq)) since--;
        return {
          from: replicaId(id),
          epoch: 0,
          seq,
          since,
          digest: String(valueAt(seq)),
          result: bodies[valueAt(seq)],
        };
      });
    votes.push({
      from: replicaId(3),
      epoch: 0,
      since: 0,
      seq: step.forgedSeq,
      digest: String(step.forgedValue),
      result: bodies[step.forgedValue],
    });
    const agreed = findAgreed(valueOnly ? votes.map((vote) => ({ ...vote, since: 0, seq: 0 })) : votes, QUORUMS);
    if (agreed === undefined) continue;
    while (point < values.length && valueAt(point) !== agreed.result[0]) point++;
    if (point > Math.max(...at)) return false;
  }
  return true;
}

describe("linearizability of fast reads", () => {
  it("holds with replicas at different slots, recurring values and one Byzantine replica", async () => {
    await fc.assert(
      fc.property(histories, (history) => isLinearizable(history, false)),
      { numRuns: 3_000 },
    );
  });

  it("fails if a quorum need only agree on the value (negative control)", () => {
    const execute = (...replicas: readonly number[]): History["steps"] =>
      replicas.map((replica) => ({ type: "execute", replica }));
    const read = (key: number, absent: number, forgedValue: number): History["steps"][number] => ({
      type: "read",
      key,
      absent,
      forgedSeq: 0,
      forgedValue,
    });
    // Key 0 is 1 after slots 3 and 4 only, key 1 is 1 from slot 4 on.
    const values: History["values"] = [
      [0, 0],
      [0, 0],
      [0, 0],
      [1, 0],
      [1, 1],
      [0, 1],
    ];
    const steps = [
      ...execute(0, 1, 1, 1, 2, 2, 2),
      read(0, 0, 1), // replicas 1 and 2, both after slot 3: key 0 is 1
      ...execute(1, 1),
      read(0, 2, 0), // replicas 0 and 1, after slots 1 and 5: key 0 is 0 again, so slot 5 is over
      ...execute(0),
      read(1, 1, 0), // replicas 0 and 2, after slots 2 and 3: key 1 is 0, which it has not been since slot 4
    ];
    expect(isLinearizable({ values, steps }, true)).toBe(false);
    expect(isLinearizable({ values, steps }, false)).toBe(true);
  });
});
