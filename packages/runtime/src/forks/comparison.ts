/**
 * Compares this replica's block hashes with those that its peers report. A block's hash covers all earlier blocks, so
 * one equal hash proves that the whole chains are equal up to there.
 *
 * Any f + 1 peers include a correct one. A replica that they contradict therefore knows of a real fork, and f liars can
 * never make it believe in one. It stays contradicted until a quorum agrees with it, or its state is replaced.
 */
import { FORK_HASHES_MAX, type Digest, type ForkReport, type Quorums, type ReplicaId } from "@narses/core";
import { COMPARED_HASHES_KEPT } from "../limits.ts";

export interface HashReport {
  readonly seq: number;
  readonly hash: Digest;
  readonly fork?: ForkReport | undefined;
}

/** The lowest block that is known to differ from a peer's. */
export interface Difference {
  readonly replica: ReplicaId;
  readonly seq: number;
  /** True once the block before it is known to be the same. */
  readonly isFirst: boolean;
  /** What the peer has last sent about the fork. */
  readonly report: ForkReport | undefined;
}

export interface Contradiction {
  /** The block in which f + 1 peers differ. */
  readonly difference: Difference;
  /** The last block whose results this replica may have signed. */
  readonly signedSeq: number;
}

interface Peer {
  /**
   * The oldest and the newest report above this replica's head. Without the oldest, a laggard would compare nothing.
   */
  waiting: readonly HashReport[];
  agreedSeq: number;
  difference: Difference | undefined;
}

export class Comparison {
  contradiction: Contradiction | undefined;
  readonly #quorums: Pick<Quorums, "weak" | "strong">;
  readonly #hashes = new Map<number, Digest>();
  readonly #peers = new Map<ReplicaId, Peer>();
  #head = 0;

  constructor(quorums: Pick<Quorums, "weak" | "strong">, head: HashReport) {
    this.#quorums = quorums;
    this.reset(head);
  }

  /** Forgets this replica's own chain, and all that was compared with it. */
  reset({ seq, hash }: HashReport): void {
    this.#hashes.clear();
    this.#peers.clear();
    this.contradiction = undefined;
    this.#hashes.set(seq, hash);
    this.#head = seq;
  }

  executed({ seq, hash }: HashReport): void {
    this.#hashes.set(seq, hash).delete(seq - COMPARED_HASHES_KEPT);
    this.#head = seq;
    for (const [replica, peer] of this.#peers) {
      const [report] = peer.waiting;
      if (report === undefined || report.seq > seq) continue;
      peer.waiting = peer.waiting.slice(1);
      this.#compare(replica, peer, report);
    }
  }

  /** Adds the hash of a block from before the start. */
  recalled({ seq, hash }: HashReport): void {
    if (seq > this.#head - COMPARED_HASHES_KEPT) this.#hashes.set(seq, hash);
  }

  reported(replica: ReplicaId, report: HashReport): void {
    const peer = this.#peers.get(replica) ?? { waiting: [], agreedSeq: 0, difference: undefined };
    this.#peers.set(replica, peer);
    // A peer whose head has gone back was restarted or repaired, so its higher reports are void.
    const lower = peer.waiting.filter(({ seq }) => seq < report.seq).slice(0, 1);
    peer.waiting = report.seq > this.#head ? [...lower, report] : [];
    if (report.seq <= this.#head) this.#compare(replica, peer, report);
  }

  differenceWith(replica: ReplicaId): Difference | undefined {
    return this.#peers.get(replica)?.difference;
  }

  /** The differences with all peers, lowest block first. */
  get differences(): readonly Difference[] {
    return [...this.#peers.values()].flatMap(({ difference }) => difference ?? []).sort((a, b) => a.seq - b.seq);
  }

  /** Returns the hashes up to a differing block, as many as the peer may need to find the first one. */
  hashesUpTo({ seq, isFirst }: Difference): readonly Digest[] {
    const hashes: Digest[] = [];
    for (let at = seq; hashes.length < (isFirst ? 2 : FORK_HASHES_MAX); at--) {
      const hash = this.#hashes.get(at);
      if (hash === undefined) break;
      hashes.push(hash);
    }
    return hashes.reverse();
  }

  #compare(replica: ReplicaId, peer: Peer, { seq, hash, fork }: HashReport): void {
    const own = this.#hashes.get(seq);
    if (own === undefined) return;
    if (own === hash) {
      peer.agreedSeq = seq;
      peer.difference = undefined;
    } else {
      const known = peer.difference ?? { replica, seq, isFirst: false };
      peer.difference = { ...known, ...(fork && this.#narrowed(known.seq, fork)), report: fork };
    }
    this.#judge();
  }

  /** Walks down the peer's hashes. Returns undefined if they show nothing new. */
  #narrowed(knownSeq: number, fork: ForkReport): Pick<Difference, "seq" | "isFirst"> | undefined {
    let lowest: number | undefined;
    for (const [below, hash] of fork.hashes.toReversed().entries()) {
      const own = this.#hashes.get(fork.seq - below);
      if (own === undefined) break;
      if (own === hash) return lowest === undefined ? undefined : { seq: lowest, isFirst: true };
      lowest = fork.seq - below;
    }
    return lowest === undefined || lowest >= knownSeq ? undefined : { seq: lowest, isFirst: lowest === 0 };
  }

  #judge(): void {
    // Liars may name earlier blocks, but a correct peer differs in this one.
    const difference = this.differences[this.#quorums.weak - 1] ?? this.contradiction?.difference;
    if (difference === undefined) return;
    const agreeing = [...this.#peers.values()].filter(
      (peer) => peer.difference === undefined && peer.agreedSeq >= difference.seq,
    );
    const signedSeq = this.contradiction?.signedSeq ?? this.#head;
    this.contradiction = agreeing.length + 1 >= this.#quorums.strong ? undefined : { difference, signedSeq };
  }
}
