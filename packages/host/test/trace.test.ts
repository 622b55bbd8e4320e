/** Tests the record of messages between replicas that an explorer draws, and how a client fetches it. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { digest, replicaId, seqNum, view, type ReplicaId, type TransportHandlers } from "@narses/core";
import { afterEach, expect, test } from "vitest";
import { traceCalls } from "../../runtime/src/calls/trace-calls.ts";
import { TRACE_KEPT_MAX, TRACE_PER_ANSWER_MAX } from "../../runtime/src/limits.ts";
import { evidenceDirectory } from "../src/telemetry/evidence-directory.ts";
import { Trace } from "../../runtime/src/telemetry/trace.ts";
import { testCluster } from "../../execution/test/support/cluster.ts";

const tools = testCluster(4);
const self = replicaId(1);
const A = digest("aa".repeat(32));

const vote = (sender: number, phase: "prepare" | "commit", seq: number): Uint8Array =>
  tools.codec.encodePeer({
    type: "votes",
    signed: tools.votes(sender, [{ phase, view: view(0), seq: seqNum(seq), digest: A }]),
  });

/** A trace with the transport it is tapped into: what comes in is handed to `receive`. */
function tapped(taken = true): {
  trace: Trace;
  send(to: number, frame: Uint8Array): boolean;
  receive(from: number, frame: Uint8Array): void;
  seen: readonly ReplicaId[];
} {
  let ms = 0;
  let handlers: TransportHandlers | undefined;
  const seen: ReplicaId[] = [];
  const trace = new Trace({ self, codec: tools.codec, nowMs: () => ++ms });
  const transport = trace.tap({
    start: async (given) => void (handlers = given),
    send: () => taken,
    stop: async () => undefined,
  });
  void transport.start({
    onPeerFrame: (from) => void seen.push(from),
    onPeer: () => undefined,
    onClientFrame: () => undefined,
    onClientGone: () => undefined,
  });
  return {
    trace,
    seen,
    send: (to, frame) => transport.send(replicaId(to), frame),
    receive: (from, frame) => handlers?.onPeerFrame(replicaId(from), frame),
  };
}

test("votes are recorded with phase, sender, receiver, slot and time, and are still delivered", () => {
  const { trace, send, receive, seen } = tapped();
  receive(2, vote(2, "prepare", 7));
  const own = vote(1, "commit", 7);
  for (const to of [0, 2]) expect(send(to, own)).toBe(true);
  receive(3, new Uint8Array([1, 2, 3]));
  const about = { view: 0, seq: 7, digest: A };
  expect(trace.read(0)).toEqual({
    last: 4,
    messages: [
      { n: 1, atMs: 1, from: 2, to: 1, type: "prepare", ...about },
      { n: 2, atMs: 2, from: 1, to: 0, type: "commit", ...about },
      { n: 3, atMs: 3, from: 1, to: 2, type: "commit", ...about },
      { n: 4, atMs: 4, from: 3, to: 1, type: "malformed" },
    ],
  });
  expect(trace.read(3).messages).toHaveLength(1);
  expect(seen).toEqual([2, 3]);
});

test("a frame that the transport refused is not recorded", () => {
  const dropped = tapped(false);
  expect(dropped.send(0, vote(1, "prepare", 1))).toBe(false);
  expect(dropped.trace.read(0)).toEqual({ messages: [], last: 0 });
});

test("the trace keeps the latest messages, and returns them in parts", () => {
  const { trace, receive } = tapped();
  const count = 2 * TRACE_KEPT_MAX + 1;
  const frame = vote(2, "prepare", 1);
  for (let i = 0; i < count; i++) receive(2, frame);
  const { messages, last } = trace.read(0);
  expect([last, messages.length, messages[0]?.n]).toEqual([count, TRACE_PER_ANSWER_MAX, count - TRACE_KEPT_MAX + 1]);
});

const directory = mkdtempSync(join(tmpdir(), "narses-trace-"));
afterEach(() => rmSync(directory, { recursive: true, force: true }));

test("clients can fetch proofs of misbehaviour by name, but no other file", async () => {
  const evidence = evidenceDirectory(join(directory, "evidence"));
  const [[, ask] = ["", () => undefined]] = traceCalls({ evidence });
  expect(await ask({})).toEqual([]);
  await evidence.put("replica-2.evidence", new Uint8Array([7]));
  expect(await ask({})).toEqual(["replica-2.evidence"]);
  expect(new Uint8Array((await ask({ name: "replica-2.evidence" })) as Uint8Array)).toEqual(new Uint8Array([7]));
  for (const name of ["../replica.key", "/etc/hostname", ""])
    await expect(ask({ name })).rejects.toMatchObject({ code: "NOT_FOUND" });
  expect(traceCalls({})).toEqual([]);
});
