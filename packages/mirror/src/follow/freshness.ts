/**
 * Finds out when a mirror's state is new enough for a linearizable read. It asks the replicas for their marks, and waits
 * until it has executed the slot that a quorum of marks does not exceed. One round serves all reads that arrived before
 * it began. With Raft and Multi-Paxos only the leader has a mark, which is its read index.
 */
import { NarsesError, traitsOf } from "@narses/core";
import { MARK_CALL, Signal, type AppClient, type Timers } from "@narses/client";

/**
 * A prepared slot may never be decided, and a liar's mark may never be reached. After this long and `MARK_ROUND_TRIPS`,
 * an empty operation is ordered, and its slot is used.
 */
const MARK_MS = 250;
/** The round trips in which the marks arrive, their slot is decided, and its block reaches the mirror. */
const MARK_ROUND_TRIPS = 3;
/** A round without a result is abandoned this much later. A new one asks the replicas that have come back. */
const ROUND_MS_MIN = 1_000;
/** The time of a round doubles whenever it was too short, but not beyond this. */
const ROUND_MS_MAX = 16_000;
const RETRY_MS = 20;
/** A replica that owes this many answers is not asked again, so a silent one does not collect a call for each round. */
const UNANSWERED_MAX = 2;
/** Every release rejects this text as an invalid reconfiguration, without calling the state machine. */
export const EMPTY_OPERATION: Parameters<AppClient["change"]>[0] = { config: "read", signatures: [] };

export interface FreshnessOptions {
  readonly client: Pick<AppClient, "call" | "change" | "epochs">;
  readonly timers: Timers;
  /** Returns the mirror's last executed slot. */
  readonly executedSeq: () => number;
  /** Returns whether the mirror has executed the last slot of this epoch. */
  readonly hasEnded: (epoch: number) => boolean;
}

interface Round {
  readonly epoch: number;
  readonly needed: number;
  /** The number of marks that may be lies. */
  readonly f: number;
  readonly marks: number[];
  /** The number of replicas that have not answered yet. */
  open: number;
  /** The slot of an empty operation that was submitted after the round began, or Infinity until that is known. */
  orderedSeq?: number;
}

export class Freshness {
  readonly #options: FreshnessOptions;
  readonly #changed: Signal;
  /** The reads that wait for the next round. */
  #waiting = new Set<() => void>();
  /** The reads that the current round serves. */
  #served = new Set<() => void>();
  /** The number of unanswered calls, by replica. */
  readonly #unanswered = new Map<number, number>();
  #isRunning = false;
  /** How long the last quorum of marks took to arrive. */
  #roundTripMs = 0;
  #roundMs = ROUND_MS_MIN;
  /** The replica that last answered as the leader of a crash-fault cluster. */
  #leader: number | undefined;

  constructor(options: FreshnessOptions) {
    this.#options = options;
    this.#changed = new Signal(options.timers);
  }

  /** Calls `read` once the state includes every write that was acknowledged before now. Returns a way to cancel. */
  whenFresh(read: () => void): () => void {
    this.#waiting.add(read);
    if (!this.#isRunning) void this.#run();
    return () => {
      this.#waiting.delete(read);
      this.#served.delete(read);
    };
  }

  /** Call this when the mirror has executed more blocks, or has stopped. */
  onProgress(): void {
    this.#changed.notify();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    await Promise.resolve(); // Reads that begin together share the first round.
    while (this.#waiting.size + this.#served.size > 0) {
      for (const read of this.#waiting) this.#served.add(read);
      this.#waiting = new Set();
      if (!(await this.#round())) continue;
      const served = this.#served;
      this.#served = new Set();
      for (const read of served) read();
    }
    this.#isRunning = false;
  }

  /** Returns true as soon as the state is fresh, or false if another round is needed. */
  async #round(): Promise<boolean> {
    const { timers, executedSeq, hasEnded } = this.#options;
    const round = this.#ask();
    const startedMs = timers.now();
    let progress = { seq: executedSeq(), atMs: startedMs };
    while (this.#served.size > 0) {
      const seq = executedSeq();
      const isCovered = round.marks.filter((mark) => mark <= seq).length >= round.needed;
      // Past the end of the epoch that was asked, only the next epoch knows what was acknowledged.
      if (seq >= (round.orderedSeq ?? Infinity) || (isCovered && !hasEnded(round.epoch))) {
        if (4 * (timers.now() - startedMs) < this.#roundMs) this.#roundMs = Math.max(ROUND_MS_MIN, this.#roundMs / 2);
        return true;
      }
      if (round.orderedSeq === undefined && (isCovered || round.marks.length + round.open < round.needed)) {
        await new Signal(timers).wait(RETRY_MS); // Late answers must not cut this pause short.
        return false;
      }
      // New blocks extend the round only if they lead to a slot that surely exists. A busy cluster always has new ones.
      const isBehind = Number.isFinite(round.orderedSeq) || round.marks.filter((mark) => mark > seq).length > round.f;
      if (isBehind && seq > progress.seq) progress = { seq, atMs: timers.now() };
      const overdueMs = timers.now() - progress.atMs - this.#patienceMs;
      if (overdueMs >= this.#roundMs) {
        this.#roundMs = Math.min(ROUND_MS_MAX, 2 * this.#roundMs);
        return false;
      }
      if (overdueMs >= 0 && seq >= 0 && round.orderedSeq === undefined) this.#order(round);
      await this.#changed.wait(MARK_MS);
    }
    return false;
  }

  get #patienceMs(): number {
    return MARK_MS + MARK_ROUND_TRIPS * this.#roundTripMs;
  }

  #ask(): Round {
    const { client, timers } = this.#options;
    const askedMs = timers.now();
    const timeoutMs = this.#patienceMs + this.#roundMs;
    const { cluster, quorums, replicas } = client.epochs.current;
    const { leaderAnswers } = traitsOf(cluster);
    const candidates = this.#leader !== undefined && this.#leader < quorums.n ? [this.#leader] : replicas;
    const asked = candidates.filter((replica) => (this.#unanswered.get(replica) ?? 0) < UNANSWERED_MAX);
    this.#leader = undefined;
    const needed = leaderAnswers ? 1 : quorums.strong;
    const round: Round = {
      epoch: cluster.epoch,
      needed,
      f: leaderAnswers ? 0 : quorums.f,
      marks: [],
      open: asked.length,
    };
    const take = (replica: number, answer: unknown): void => {
      const { epoch, mark } = (answer ?? {}) as { readonly epoch?: unknown; readonly mark?: unknown };
      if (epoch === round.epoch && typeof mark === "number") {
        round.marks.push(mark);
        // The estimate is capped, because a liar that completes the quorum could raise it with each round.
        if (round.marks.length === needed) this.#roundTripMs = Math.min(timers.now() - askedMs, ROUND_MS_MAX / 4);
        if (leaderAnswers) this.#leader = replica;
      }
      round.open--;
      this.#unanswered.set(replica, (this.#unanswered.get(replica) ?? 1) - 1);
      this.#changed.notify();
    };
    for (const replica of asked) {
      this.#unanswered.set(replica, (this.#unanswered.get(replica) ?? 0) + 1);
      client.call(replica, MARK_CALL, {}, { timeoutMs }).then(
        (answer) => take(replica, answer),
        () => take(replica, undefined),
      );
    }
    return round;
  }

  /** A key that may not submit gets no slot this way, and its reads wait for the marks. */
  #order(round: Round): void {
    round.orderedSeq = Infinity;
    void this.#options.client
      .change(EMPTY_OPERATION, { timeoutMs: this.#roundMs })
      .catch((error: unknown) => {
        if (error instanceof NarsesError && error.code === "APP_REJECTED") round.orderedSeq = Number(error.data["seq"]);
      })
      .finally(() => this.#changed.notify());
  }
}
