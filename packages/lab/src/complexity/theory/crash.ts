/** The costs of Raft, Multi-Paxos and basic Paxos. They tolerate only crashes, so replicas do not sign messages. */
import { batchBytes, type BatchShape, HEADER, sum } from "./sizes.ts";

/** The size of a slot number and a term. */
const POINT = 16;
/** The size of an append without entries: term, round, commit index, previous point and number of entries. */
const APPEND_BYTES = HEADER + 24 + POINT + 2;
/** The size of the term and the length that precede an entry's batch. */
const ENTRY_BYTES = 12;
export const APPENDED_BYTES: number = HEADER + 26;
const VOTE_REQUEST_BYTES = HEADER + 17 + POINT;
const VOTE_REPLY_BYTES = HEADER + 18;

/** The size of a prepare's fields: ballot, kind, the ballot that its sender left, slot and time. */
const QUESTION = 33;
const PREPARE_BYTES = HEADER + QUESTION;
/**
 * The size of a promise without votes: ballot, the prepare's fields, objection, the `more` flag and number of votes.
 */
const PROMISED_BYTES = HEADER + 12 + QUESTION;
/** The size of the slot, ballot and length that precede a vote's batch. */
const PAXOS_VOTE_BYTES = 20;
/** The size of an accept without proposals: ballot, round, commit index and number of proposals. */
const ACCEPT_BYTES = HEADER + 26;
/** The size of the slot and the length that precede a proposal's batch. */
const PROPOSAL_BYTES = 12;
export const ACCEPTED_BYTES: number = HEADER + 28;

export interface CrashCost {
  readonly messages: number;
  /** Undefined for an engine that has no wire format. */
  readonly bytes: number | undefined;
  /** Waits for the disk, over all replicas. */
  readonly fsyncs: number;
  readonly delays: number;
}

export interface CrashCase {
  /**
   * The cost from a client's request to its answer. The followers learn of the decision from the next batch, if there
   * is one.
   */
  readonly batch: CrashCost;
  /** The cost of notifying the followers of a decision when no batch follows. */
  readonly push: CrashCost;
  /**
   * The cost from a candidate's timeout until it leads and its whole log is decided. It is undefined for a protocol
   * without leaders.
   */
  readonly election: CrashCost | undefined;
  /** The cost of a linearizable read from request to answer. All reads that wait together share it. */
  readonly read: CrashCost;
}

/**
 * Returns the message delays of a client's request and answer, plus `trips` round trips between replicas. A single
 * replica needs no round trips.
 */
const answeredAfter = (n: number, trips: number): number => 2 + (n === 1 ? 0 : 2 * trips);

/** Returns the disk waits when each replica writes `times` times. A single replica does all its writes at once. */
const writes = (n: number, times: number): number => (n === 1 ? 1 : times * n);

/** Returns the bytes that a candidate sends to one replica in an election, and the bytes of that replica's answers. */
export function electionBytes(
  protocol: "raft" | "paxos",
  shape: BatchShape,
  open: number,
): Record<"asked" | "answered", number> {
  if (protocol === "raft")
    return {
      asked: 2 * VOTE_REQUEST_BYTES + APPEND_BYTES + ENTRY_BYTES,
      answered: 2 * VOTE_REPLY_BYTES + APPENDED_BYTES,
    };
  return {
    asked: 2 * PREPARE_BYTES + ACCEPT_BYTES + open * (PROPOSAL_BYTES + batchBytes(shape)),
    answered: 2 * PROMISED_BYTES + ACCEPTED_BYTES + open * (PAXOS_VOTE_BYTES + batchBytes(shape)),
  };
}

/**
 * Returns Raft's costs. A batch takes one APPEND to each follower and its answer, and one write to each log. A
 * heartbeat is an APPEND without entries.
 */
export function raftCase(n: number, shape: BatchShape): CrashCase {
  const others = n - 1;
  const heartbeat = others * (APPEND_BYTES + APPENDED_BYTES);
  return {
    batch: {
      messages: 2 * others,
      bytes: heartbeat + others * (ENTRY_BYTES + batchBytes(shape)),
      fsyncs: n,
      delays: answeredAfter(n, 1),
    },
    push: { messages: 2 * others, bytes: heartbeat, fsyncs: 0, delays: Math.min(others, 1) },
    // An election takes three round trips: the pre-vote, the vote, and the null batch that begins the term and decides
    // all slots that were open.
    election: {
      messages: 6 * others,
      bytes: others * sum(Object.values(electionBytes("raft", shape, 0))),
      fsyncs: writes(n, 2),
      delays: n === 1 ? 0 : 6,
    },
    read: { messages: 2 * others, bytes: heartbeat, fsyncs: 0, delays: answeredAfter(n, 1) },
  };
}

/**
 * Returns the costs of Multi-Paxos. A batch takes one ACCEPT to each other replica and its ACCEPTED, and one write of
 * each vote. A heartbeat is an ACCEPT without proposals.
 */
export function multiPaxosCase(n: number, shape: BatchShape, open: number): CrashCase {
  const others = n - 1;
  const heartbeat = others * (ACCEPT_BYTES + ACCEPTED_BYTES);
  return {
    batch: {
      messages: 2 * others,
      bytes: heartbeat + others * (PROPOSAL_BYTES + batchBytes(shape)),
      fsyncs: n,
      delays: answeredAfter(n, 1),
    },
    push: { messages: 2 * others, bytes: heartbeat, fsyncs: 0, delays: Math.min(others, 1) },
    // An election takes three round trips: the pre-vote, one promise for all slots with the votes of the `open` ones,
    // and the first heartbeat, which proposes those slots again.
    election: {
      messages: 6 * others,
      bytes: others * sum(Object.values(electionBytes("paxos", shape, open))),
      fsyncs: writes(n, open === 0 ? 1 : 2),
      delays: n === 1 ? 0 : open === 0 ? 4 : 6,
    },
    read: { messages: 2 * others, bytes: heartbeat, fsyncs: 0, delays: answeredAfter(n, 1) },
  };
}

/**
 * Returns the costs of basic Paxos. Every value takes PREPARE, PROMISE, ACCEPT and ACCEPTED. The proposer may then
 * notify the others of what was chosen.
 */
export function basicPaxosCase(n: number): CrashCase {
  const others = n - 1;
  const value = { messages: 4 * others, bytes: undefined, fsyncs: writes(n, 2), delays: answeredAfter(n, 2) };
  return {
    batch: value,
    push: { messages: others, bytes: undefined, fsyncs: 0, delays: Math.min(others, 1) },
    election: undefined,
    read: value,
  };
}
