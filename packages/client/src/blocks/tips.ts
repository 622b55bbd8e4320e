/**
 * Collects the hashes that the replicas report for the next blocks, and says on which enough of them agree. The
 * connections prove who reports, so the hashes need no signatures.
 */
import type { Membership } from "../cluster/membership.ts";
import { Signal } from "../support/signal.ts";
import type { Timers } from "../support/timers.ts";
import { FOLLOW_BLOCKS_MAX, followAnswerOf, refusalCodeOf, type FollowQuestion } from "./follow-call.ts";

/** How long a replica may hold a call open while it waits for a block. */
export const WAIT_MS = 2_000;
/** The pause before a replica is asked again after a failure. After an empty answer it is a tenth of this. */
export const RETRY_MS = 100;

export interface TipsOptions {
  /** Returns the members of the latest known epoch. */
  readonly members: () => Membership;
  readonly ask: (replica: number, question: FollowQuestion) => Promise<unknown>;
  readonly timers: Timers;
  readonly onChange: () => void;
}

interface Report {
  /** The hashes from slot `#next` on, by slot. There are at most two answers' worth. */
  readonly hashes: Map<number, string>;
  /** The last slot whose hash has arrived. */
  through: number;
  head: number | undefined;
  /** The code with which the replica refused its last call, and the slot that was asked for. */
  refused: { readonly code: unknown; readonly seq: number } | undefined;
}

export class Tips {
  readonly #options: TipsOptions;
  readonly #moved: Signal;
  readonly #closing: Signal;
  #members: Membership | undefined;
  #reports: readonly Report[] = [];
  #next: number;
  #isClosed = false;

  constructor(options: TipsOptions, next: number) {
    this.#options = options;
    this.#next = next;
    this.#moved = new Signal(options.timers);
    this.#closing = new Signal(options.timers);
  }

  /** Makes `seq` the lowest slot of interest. It must not decrease. */
  moveTo(seq: number): void {
    this.#next = seq;
    const members = this.#options.members();
    // A replica id may belong to another key in a new epoch, so the earlier reports are dropped.
    if (members !== this.#members) this.#askAll(members);
    for (const { hashes } of this.#reports) {
      for (const old of hashes.keys()) {
        if (old >= seq) break;
        hashes.delete(old);
      }
    }
    this.#moved.notify();
  }

  /** Returns the hash of block `seq` if as many replicas report it as a client needs to accept a result. */
  agreed(seq: number): string | undefined {
    const reported = this.#reports.flatMap(({ hashes }) => hashes.get(seq) ?? []);
    const needed = this.#members?.replyQuorum ?? Infinity;
    return reported.find((hash) => reported.filter((other) => other === hash).length >= needed);
  }

  /** A slot that a correct replica has executed, or undefined while fewer than f + 1 replicas have answered. */
  get head(): number | undefined {
    const heads = this.#reports.flatMap(({ head }) => head ?? []).sort((a, b) => b - a);
    return heads[this.#members?.quorums.f ?? 0];
  }

  /** Counts the replicas that refused with this code when they were asked for slot `seq`. */
  refusals(code: string, seq: number): number {
    return this.#reports.filter(({ refused }) => refused?.code === code && refused.seq === seq).length;
  }

  close(): void {
    this.#isClosed = true;
    this.#moved.notify();
    this.#closing.notify();
  }

  #askAll(members: Membership): void {
    this.#members = members;
    this.#reports = members.replicas.map(() => ({
      hashes: new Map(),
      through: -1,
      head: undefined,
      refused: undefined,
    }));
    for (const [replica, report] of this.#reports.entries()) void this.#keepAsking(replica, report, members);
  }

  async #keepAsking(replica: number, report: Report, members: Membership): Promise<void> {
    while (!this.#isClosed && members === this.#options.members()) {
      if (report.through >= this.#next + FOLLOW_BLOCKS_MAX) {
        await this.#moved.wait(WAIT_MS);
        continue;
      }
      const pauseMs = await this.#askOnce(replica, report, members);
      this.#options.onChange();
      if (pauseMs > 0 && !this.#isClosed) await this.#closing.wait(pauseMs);
    }
    // The epoch has changed. A caller that only waits for `head` would never move on to the new members.
    if (!this.#isClosed) this.moveTo(this.#next);
  }

  /** Returns how long to pause before the next call. */
  async #askOnce(replica: number, report: Report, members: Membership): Promise<number> {
    const after = Math.max(report.through, this.#next - 1);
    try {
      const waitMs = report.head === undefined ? 0 : WAIT_MS;
      const answer = followAnswerOf(await this.#options.ask(replica, { after, full: false, waitMs }));
      if (answer === undefined || members !== this.#options.members()) return RETRY_MS;
      for (const [i, hash] of answer.hashes.entries()) report.hashes.set(after + 1 + i, hash);
      Object.assign(report, { through: after + answer.hashes.length, head: answer.head, refused: undefined });
      return answer.hashes.length === 0 ? RETRY_MS / 10 : 0;
    } catch (error) {
      report.refused = { code: refusalCodeOf(error), seq: after + 1 };
      return RETRY_MS;
    }
  }
}
