/** Every encoded value decodes to itself, and has exactly one encoding. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { codec, hasher } from "./support/cluster.ts";
import { rebuildClient, rebuildPeer } from "./support/rebuild.ts";
import {
  arbBatch,
  arbBlock,
  arbBundle,
  arbClient,
  arbPeer,
  arbReceipt,
  arbRecord,
  arbState,
  arbToClient,
} from "./support/values.ts";
import {
  NULL_DIGEST,
  seqNum,
  view,
  type ClientMessage,
  type LogRecord,
  type PaxosMessage,
  type PaxosRecord,
  type PeerMessage,
  type RaftMessage,
  type RaftRecord,
  type ReplicaToClientMessage,
  type StateMessage,
} from "@narses/core";
import { arbPaxos, arbPaxosRecord, paxosCodec } from "./support/paxos.ts";
import { arbRaft, arbRaftRecord, raftCodec } from "./support/raft.ts";
import { encodedResultLeaf, resultLeaf, type Decoded } from "../src/index.ts";

const RUNS = { numRuns: 40 };

function accepted<T>(decoded: Decoded<T>): T {
  if (!decoded.ok) throw new TypeError(`refused: ${decoded.rejection.code} ${decoded.rejection.detail}`);
  return decoded.value;
}

describe("peer messages", () => {
  test.each(Object.entries({ ...arbPeer, ...arbState }))("%s round trips", async (_type, arb) => {
    await fc.assert(
      fc.property(arb as fc.Arbitrary<PeerMessage | StateMessage>, (message) => {
        const frame = codec.encodePeer(message).slice();
        const decoded = accepted(codec.decodePeer(frame));
        expect(decoded).toStrictEqual(message);
        expect(codec.encodePeer(rebuildPeer(decoded))).toStrictEqual(frame);
      }),
      RUNS,
    );
  });
});

describe("Raft", () => {
  test.each(Object.entries(arbRaft))("%s round trips", async (_type, arb) => {
    await fc.assert(
      fc.property(arb as fc.Arbitrary<RaftMessage>, (message) => {
        const frame = raftCodec.encodePeer(message).slice();
        const decoded = accepted(raftCodec.decodePeer(frame));
        expect(decoded).toStrictEqual(message);
        expect(raftCodec.encodePeer(decoded)).toStrictEqual(frame);
      }),
      RUNS,
    );
  });

  test.each(Object.entries(arbRaftRecord))("record %s round trips", async (_type, arb) => {
    await fc.assert(
      fc.property(
        arb as fc.Arbitrary<RaftRecord>,
        (record) => void expect(raftCodec.decodeRecord(raftCodec.encodeRecord(record))).toStrictEqual(record),
      ),
      RUNS,
    );
  });

  test("state transfer frames are the same for every engine, and Raft and PBFT refuse each other's frames", () => {
    const gone: StateMessage = { type: "state-gone", seq: seqNum(8), oldest: seqNum(0) };
    expect(raftCodec.encodePeer(gone)).toStrictEqual(codec.encodePeer(gone));
    expect(raftCodec.decodePeer(codec.encodePeer({ type: "fetch-batch", digest: NULL_DIGEST }))).toMatchObject({
      ok: false,
    });
    expect(
      codec.decodePeer(raftCodec.encodePeer({ type: "campaign", term: 1, last: { seq: seqNum(0), term: 0 } })),
    ).toMatchObject({ ok: false });
  });
});

describe("Multi-Paxos", () => {
  test.each(Object.entries(arbPaxos))("%s round trips", async (_type, arb) => {
    await fc.assert(
      fc.property(arb as fc.Arbitrary<PaxosMessage>, (message) => {
        const frame = paxosCodec.encodePeer(message).slice();
        const decoded = accepted(paxosCodec.decodePeer(frame));
        expect(decoded).toStrictEqual(message);
        expect(paxosCodec.encodePeer(decoded)).toStrictEqual(frame);
      }),
      RUNS,
    );
  });

  test.each(Object.entries(arbPaxosRecord))("record %s round trips", async (_type, arb) => {
    await fc.assert(
      fc.property(
        arb as fc.Arbitrary<PaxosRecord>,
        (record) => void expect(paxosCodec.decodeRecord(paxosCodec.encodeRecord(record))).toStrictEqual(record),
      ),
      RUNS,
    );
  });

  test("Multi-Paxos and Raft refuse each other's frames", () => {
    expect(raftCodec.decodePeer(paxosCodec.encodePeer({ type: "campaign", ballot: view(1) }))).toMatchObject({
      ok: false,
    });
    expect(
      paxosCodec.decodePeer(raftCodec.encodePeer({ type: "campaign", term: 1, last: { seq: seqNum(0), term: 0 } })),
    ).toMatchObject({ ok: false });
  });
});

describe("client messages", () => {
  test.each(Object.entries(arbClient))("%s round trips", async (_type, arb) => {
    await fc.assert(
      fc.property(arb as fc.Arbitrary<ClientMessage>, (message) => {
        const frame = codec.encodeClient(message).slice();
        const decoded = accepted(codec.decodeClient(frame));
        expect(decoded).toStrictEqual(message);
        expect(codec.encodeClient(rebuildClient(decoded))).toStrictEqual(frame);
      }),
      RUNS,
    );
  });

  test.each(Object.entries(arbToClient))("%s round trips", async (_type, arb) => {
    await fc.assert(
      fc.property(arb as fc.Arbitrary<ReplicaToClientMessage>, (message) => {
        const frame = codec.encodeToClient(message);
        const decoded = accepted(codec.decodeToClient(frame));
        if (message.type === "answers" && decoded.type === "answers") {
          // What the results were made from comes with them.
          const replies = decoded.answers.replies.map(({ resultsBytes, ...read }) => {
            expect(encodedResultLeaf(hasher, read.bundleDigest, resultsBytes ?? new Uint8Array(0))).toEqual(
              resultLeaf(hasher, read.bundleDigest, read.results),
            );
            return read;
          });
          expect({ ...decoded.answers, replies }).toStrictEqual(message.answers);
        } else expect(decoded).toStrictEqual(message);
        expect(codec.encodeToClient(decoded)).toStrictEqual(frame);
      }),
      RUNS,
    );
  });
});

describe("stored values", () => {
  test.each(Object.entries(arbRecord))("record %s round trips", async (_type, arb) => {
    await fc.assert(
      fc.property(arb as fc.Arbitrary<LogRecord>, (record) => {
        const bytes = codec.encodeRecord(record);
        const decoded = codec.decodeRecord(bytes);
        expect(decoded).toStrictEqual(record);
        expect(codec.encodeRecord(decoded)).toStrictEqual(bytes);
      }),
      RUNS,
    );
  });

  test("blocks round trip", async () => {
    await fc.assert(
      fc.property(arbBlock, (block) => {
        const bytes = codec.encodeBlock(block);
        const decoded = codec.decodeBlock(bytes);
        expect(decoded).toStrictEqual(block);
        expect(codec.encodeBlock(decoded)).toStrictEqual(bytes);
      }),
      RUNS,
    );
  });

  test("receipts round trip", async () => {
    await fc.assert(
      fc.property(arbReceipt, (receipt) => {
        const bytes = codec.encodeReceipt(receipt);
        const decoded = accepted(codec.decodeReceipt(bytes));
        expect(decoded).toStrictEqual(receipt);
        expect(codec.encodeReceipt(decoded)).toStrictEqual(bytes);
      }),
      RUNS,
    );
  });
});

describe("bundles and batches", () => {
  test("round trip by themselves", async () => {
    await fc.assert(
      fc.property(arbBundle, (bundle) => void expect(accepted(codec.decodeBundle(bundle.bytes))).toStrictEqual(bundle)),
      RUNS,
    );
    await fc.assert(
      fc.property(arbBatch, (batch) => void expect(accepted(codec.decodeBatch(batch.bytes))).toStrictEqual(batch)),
      RUNS,
    );
  });

  test("decoded payloads are views of the frame, in plain Uint8Arrays even when the frame is a Buffer", async () => {
    const [bundle] = await fc.sample(arbBundle, { numRuns: 1, seed: 1 });
    const frame = Buffer.from(bundle?.bytes ?? []);
    const decoded = accepted(codec.decodeBundle(frame));
    expect(decoded.bytes.constructor).toBe(Uint8Array);
    for (const { payload } of decoded.operations) {
      expect(payload.constructor).toBe(Uint8Array);
      expect(payload.buffer).toBe(frame.buffer);
    }
  });

  test("the pre-prepare of a proposal is a copy: a certificate that keeps it does not keep the batch", async () => {
    const [message] = await fc.sample(arbPeer["pre-prepare"], { numRuns: 1, seed: 1 });
    if (message === undefined) throw new TypeError("one proposal expected");
    const frame = codec.encodePeer(message);
    const decoded = accepted(codec.decodePeer(frame));
    if (decoded.type !== "pre-prepare") throw new TypeError(decoded.type);
    expect(decoded.signed.bytes.buffer.byteLength).toBe(message.signed.bytes.length);
    expect(decoded.batch.bytes.buffer).toBe(frame.buffer);
  });
});
