/** One fixed valid value of every frame and record of Multi-Paxos, and arbitrary ones. */
import * as fc from "fast-check";
import {
  seqNum,
  view,
  type Paxos,
  type PaxosMessage,
  type PaxosRecord,
  type Prepare,
  type Snapshot,
} from "@narses/core";
import { createPaxosCodec, type Codec } from "../../src/index.ts";
import { CLUSTER_ID, EPOCH, hasher, PARAMETERS, REPLICAS } from "./cluster.ts";
import { batch, checkpoint, hash, type Sample, type StoredSample } from "./samples.ts";
import { arbBatch, arbBundle, arbCheckpoint, arbDigest, u53 } from "./values.ts";

export const paxosCodec: Codec<Paxos> = createPaxosCodec({
  hasher,
  clusterId: CLUSTER_ID,
  epoch: EPOCH,
  replicas: REPLICAS,
  parameters: PARAMETERS,
});

const ballot = view(5);
const target: Snapshot = { seq: seqNum(9), root: hash(0xcc) };
const question: Omit<Prepare, "type"> = {
  ballot,
  kind: "lead",
  left: view(4),
  after: seqNum(9),
  wallMs: 1_700_000_000_123,
};

const messages: readonly PaxosMessage[] = [
  { type: "prepare", ...question },
  {
    type: "promised",
    ballot,
    to: question,
    objection: undefined,
    votes: [
      { seq: seqNum(10), ballot: view(4), batch: undefined },
      { seq: seqNum(12), ballot: view(3), batch },
    ],
    more: true,
  },
  {
    type: "accept",
    ballot,
    proposals: [
      { seq: seqNum(10), batch: undefined },
      { seq: seqNum(12), batch },
    ],
    decided: seqNum(8),
    round: 3,
  },
  {
    type: "accepted",
    ballot,
    round: 3,
    voter: true,
    match: seqNum(9),
    beyond: [seqNum(11), seqNum(12)],
    fetching: false,
  },
  { type: "offer", ballot, round: 3, base: seqNum(7), target },
  { type: "campaign", ballot },
  { type: "remind", nonce: hash(0x1e) },
  { type: "reminder", ballot, nonce: hash(0x1e), voter: true, leads: true, last: seqNum(9) },
  { type: "checkpoint", signed: checkpoint(1) },
];

const records: readonly PaxosRecord[] = [
  { type: "promised", ballot },
  { type: "accepted", seq: seqNum(9), ballot, batch },
  { type: "decided", seq: seqNum(9) },
  { type: "base", target },
  { type: "target", target },
  { type: "lost" },
  { type: "whole" },
];

export const paxosFrames: readonly Sample[] = messages.map((m) => ({
  name: `paxos ${m.type}`,
  bytes: paxosCodec.encodePeer(m),
  decode: paxosCodec.decodePeer,
}));
export const paxosStored: readonly StoredSample[] = records.map((r) => ({
  name: `paxos record ${r.type}`,
  bytes: paxosCodec.encodeRecord(r),
  decode: paxosCodec.decodeRecord,
}));

type Arb<T> = fc.Arbitrary<T>;
const arbBallot = u53(0).map(view);
const arbSeq = u53(0).map(seqNum);
const arbSlot = u53(1).map(seqNum);
const arbTarget: Arb<Snapshot> = fc.record({ seq: arbSeq, root: arbDigest }, { noNullPrototype: true });
const arbOptional = fc.option(arbBatch, { nil: undefined });
const arbQuestion: Arb<Omit<Prepare, "type">> = fc.record(
  {
    ballot: arbBallot,
    kind: fc.constantFrom("ask" as const, "lead" as const, "handed-over" as const),
    left: arbBallot,
    after: arbSeq,
    wallMs: u53(0),
  },
  { noNullPrototype: true },
);

export const arbPaxos: { readonly [T in PaxosMessage["type"]]: Arb<Extract<PaxosMessage, { type: T }>> } = {
  prepare: arbQuestion.map((asked) => ({ type: "prepare", ...asked })),
  promised: fc
    .tuple(
      arbBallot,
      arbQuestion,
      fc.constantFrom(undefined, "higher ballot" as const, "lost its memory" as const),
      fc.array(fc.tuple(arbSlot, arbBallot, arbOptional), { maxLength: 3 }),
      fc.boolean(),
    )
    .map(([of, to, objection, votes, more]) => ({
      type: "promised",
      ballot: of,
      to,
      objection,
      votes: votes.map(([seq, in_, each]) => ({ seq, ballot: in_, batch: each })),
      more,
    })),
  accept: fc
    .tuple(arbBallot, fc.array(fc.tuple(arbSlot, arbOptional), { maxLength: 3 }), arbSeq, u53(0))
    .map(([of, proposals, decided, round]) => ({
      type: "accept",
      ballot: of,
      proposals: proposals.map(([seq, each]) => ({ seq, batch: each })),
      decided,
      round,
    })),
  accepted: fc
    .tuple(arbBallot, u53(0), fc.boolean(), arbSeq, fc.array(arbSlot, { maxLength: 3 }), fc.boolean())
    .map(([of, round, voter, match, beyond, fetching]) => ({
      type: "accepted",
      ballot: of,
      round,
      voter,
      match,
      beyond,
      fetching,
    })),
  offer: fc
    .tuple(arbBallot, u53(0), arbSeq, arbTarget)
    .map(([of, round, base, to]) => ({ type: "offer", ballot: of, round, base, target: to })),
  campaign: arbBallot.map((of) => ({ type: "campaign", ballot: of })),
  remind: arbDigest.map((nonce) => ({ type: "remind", nonce })),
  reminder: fc
    .tuple(arbBallot, arbDigest, fc.boolean(), fc.boolean(), arbSeq)
    .map(([of, nonce, voter, leads, last]) => ({ type: "reminder", ballot: of, nonce, voter, leads, last })),
  checkpoint: arbCheckpoint.map((signed) => ({ type: "checkpoint", signed })),
  forward: arbBundle.map((one) => ({ type: "forward", bundle: one })),
};

export const arbPaxosRecord: { readonly [T in PaxosRecord["type"]]: Arb<Extract<PaxosRecord, { type: T }>> } = {
  promised: arbBallot.map((of) => ({ type: "promised", ballot: of })),
  accepted: fc
    .tuple(arbSlot, arbBallot, arbOptional)
    .map(([seq, of, each]) => ({ type: "accepted", seq, ballot: of, ...(each === undefined ? {} : { batch: each }) })),
  decided: arbSlot.map((seq) => ({ type: "decided", seq })),
  base: arbTarget.map((to) => ({ type: "base", target: to })),
  target: arbTarget.map((to) => ({ type: "target", target: to })),
  lost: fc.constant({ type: "lost" }),
  whole: fc.constant({ type: "whole" }),
};
