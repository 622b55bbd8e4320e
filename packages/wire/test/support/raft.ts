/** One fixed valid value of every frame and record of Raft, and arbitrary ones. */
import * as fc from "fast-check";
import {
  replicaId,
  seqNum,
  type Entry,
  type Point,
  type Raft,
  type RaftMessage,
  type RaftRecord,
  type Target,
} from "@narses/core";
import { createRaftCodec, type Codec } from "../../src/index.ts";
import { CLUSTER_ID, EPOCH, hasher, PARAMETERS, REPLICAS } from "./cluster.ts";
import { batch, checkpoint, hash, type Sample, type StoredSample } from "./samples.ts";
import { arbBatch, arbBundle, arbCheckpoint, arbDigest, u53 } from "./values.ts";

export const raftCodec: Codec<Raft> = createRaftCodec({
  hasher,
  clusterId: CLUSTER_ID,
  epoch: EPOCH,
  replicas: REPLICAS,
  parameters: PARAMETERS,
});

const point: Point = { seq: seqNum(9), term: 4 };
const target: Target = { ...point, root: hash(0xcc) };

const messages: readonly RaftMessage[] = [
  { type: "vote-request", term: 5, last: point, kind: "vote", wallMs: 1_700_000_000_123 },
  { type: "vote-reply", term: 5, to: { term: 5, kind: "ask" }, refusal: "longer log" },
  {
    type: "append",
    term: 5,
    prev: point,
    entries: [
      { seq: seqNum(10), term: 5, batch: undefined },
      { seq: seqNum(11), term: 5, batch },
    ],
    commit: seqNum(8),
    round: 3,
  },
  { type: "offer", term: 5, round: 3, base: seqNum(8), target },
  { type: "appended", term: 5, round: 3, voter: true, match: seqNum(9), fetching: false },
  { type: "mismatch", term: 5, round: 3, voter: true, prev: seqNum(9), hint: point },
  { type: "campaign", term: 5, last: point },
  { type: "remind", nonce: hash(0x1e) },
  { type: "reminder", term: 5, nonce: hash(0x1e), voter: true, last: seqNum(9) },
  { type: "checkpoint", signed: checkpoint(1) },
];

const records: readonly RaftRecord[] = [
  { type: "term", term: 5, vote: replicaId(2) },
  { type: "entry", seq: seqNum(9), term: 5, prevTerm: 4, batch },
  { type: "base", target },
  { type: "target", target },
  { type: "lost" },
  { type: "whole" },
];

export const raftFrames: readonly Sample[] = messages.map((m) => ({
  name: `raft ${m.type}`,
  bytes: raftCodec.encodePeer(m),
  decode: raftCodec.decodePeer,
}));
export const raftStored: readonly StoredSample[] = records.map((r) => ({
  name: `raft record ${r.type}`,
  bytes: raftCodec.encodeRecord(r),
  decode: raftCodec.decodeRecord,
}));

type Arb<T> = fc.Arbitrary<T>;
const arbSeq = u53(0).map(seqNum);
const arbPoint: Arb<Point> = fc.record({ seq: arbSeq, term: u53(0) }, { noNullPrototype: true });
const arbTarget: Arb<Target> = fc.tuple(arbPoint, arbDigest).map(([at, root]) => ({ ...at, root }));
const arbKind = fc.constantFrom("ask" as const, "vote" as const, "handed-over" as const);
const arbAnswer = fc.record({ term: u53(0), round: u53(0), voter: fc.boolean() }, { noNullPrototype: true });
const arbEntries = fc.array(fc.tuple(u53(0), fc.option(arbBatch, { nil: undefined })), { maxLength: 3 });

export const arbRaft: { readonly [T in RaftMessage["type"]]: Arb<Extract<RaftMessage, { type: T }>> } = {
  "vote-request": fc
    .tuple(u53(0), arbPoint, arbKind, u53(0))
    .map(([term, last, kind, wallMs]) => ({ type: "vote-request", term, last, kind, wallMs })),
  "vote-reply": fc
    .tuple(u53(0), u53(0), arbKind, fc.constantFrom(undefined, "old term" as const, "lost its memory" as const))
    .map(([term, asked, kind, refusal]) => ({ type: "vote-reply", term, to: { term: asked, kind }, refusal })),
  append: fc
    .tuple(u53(0), fc.nat(99), u53(0), arbEntries, arbSeq, u53(0))
    .map(([term, seq, of, entries, commit, round]) => ({
      type: "append",
      term,
      prev: { seq: seqNum(seq), term: of },
      commit,
      round,
      entries: entries.map(([each, of_], i): Entry => ({ seq: seqNum(seq + 1 + i), term: each, batch: of_ })),
    })),
  offer: fc
    .tuple(u53(0), u53(0), arbSeq, arbTarget)
    .map(([term, round, base, to]) => ({ type: "offer", term, round, base, target: to })),
  appended: fc
    .tuple(arbAnswer, arbSeq, fc.boolean())
    .map(([answer, match, fetching]) => ({ type: "appended", ...answer, match, fetching })),
  mismatch: fc
    .tuple(arbAnswer, arbSeq, arbPoint)
    .map(([answer, prev, hint]) => ({ type: "mismatch", ...answer, prev, hint })),
  campaign: fc.tuple(u53(0), arbPoint).map(([term, last]) => ({ type: "campaign", term, last })),
  remind: arbDigest.map((nonce) => ({ type: "remind", nonce })),
  reminder: fc
    .tuple(u53(0), arbDigest, fc.boolean(), arbSeq)
    .map(([term, nonce, voter, last]) => ({ type: "reminder", term, nonce, voter, last })),
  checkpoint: arbCheckpoint.map((signed) => ({ type: "checkpoint", signed })),
  forward: arbBundle.map((one) => ({ type: "forward", bundle: one })),
};

export const arbRaftRecord: { readonly [T in RaftRecord["type"]]: Arb<Extract<RaftRecord, { type: T }>> } = {
  term: fc
    .tuple(u53(0), fc.option(fc.nat(REPLICAS - 1).map(replicaId), { nil: undefined }))
    .map(([term, vote]) => ({ type: "term", term, vote })),
  entry: fc
    .tuple(arbPoint, u53(0), fc.option(arbBatch, { nil: undefined }))
    .map(([at, prevTerm, of]) => ({ type: "entry", ...at, prevTerm, ...(of === undefined ? {} : { batch: of }) })),
  base: arbTarget.map((to) => ({ type: "base", target: to })),
  target: arbTarget.map((to) => ({ type: "target", target: to })),
  lost: fc.constant({ type: "lost" }),
  whole: fc.constant({ type: "whole" }),
};
