/**
 * An acceptor's votes by slot, after a base that stands for everything before them. The log may have gaps, because each
 * slot is voted on separately.
 */
import { type Proposal, type SeqNum, seqNum, type PaxosVote } from "@narses/core";

export interface Log {
  base: SeqNum;
  /** The highest slot with a vote, or the base if there is none. */
  last: SeqNum;
  readonly votes: Map<SeqNum, PaxosVote>;
}

export const next = (seq: SeqNum): SeqNum => seqNum(seq + 1);

export function put(log: Log, vote: PaxosVote): void {
  log.votes.set(vote.seq, vote);
  if (vote.seq > log.last) log.last = vote.seq;
}

/** Makes `seq` the base of the log. Votes above it always stay, because other replicas may rely on them. */
export function beginAfter(log: Log, seq: SeqNum): void {
  for (const slot of log.votes.keys()) if (slot <= seq) log.votes.delete(slot);
  log.base = seq;
  if (log.last < seq) log.last = seq;
}

/** The votes after `seq`, ascending. */
export function* votesAfter({ votes, last }: Log, seq: SeqNum): Generator<PaxosVote> {
  for (let slot = next(seq); slot <= last; slot = next(slot)) {
    const vote = votes.get(slot);
    if (vote !== undefined) yield vote;
  }
}

/** The approximate size of a slot in bytes, without its batch. */
const SLOT_BYTES = 64;

export const bytesOf = ({ batch }: Proposal): number => SLOT_BYTES + (batch?.bytes.length ?? 0);

/** Takes as many leading slots as fit into one message, and at least one. */
export function part<T extends Proposal>(
  slots: Iterable<T>,
  bytesMax: number,
): { readonly taken: readonly T[]; readonly bytes: number; readonly more: boolean } {
  const taken: T[] = [];
  let bytes = 0;
  for (const slot of slots) {
    const size = bytesOf(slot);
    if (taken.length > 0 && bytes + size > bytesMax) return { taken, bytes, more: true };
    taken.push(slot);
    bytes += size;
  }
  return { taken, bytes, more: false };
}
