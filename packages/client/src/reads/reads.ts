/**
 * Runs the reads that are not ordered. A fast read returns what a quorum agrees on now. A stale read returns what one
 * replica proves about a slightly older state.
 */
import { keyBounds, withoutAfter, NarsesError, replicaId, traitsOf, type KeyRange, type ReplicaId } from "@narses/core";
import { encodeOperation } from "../submit/bundle-size.ts";
import { requestCheckpoint } from "./checkpoint.ts";
import type { Calls } from "../connection/calls.ts";
import type { ClusterChange } from "@narses/membership";
import type { Epochs } from "../epochs/epochs.ts";
import { fastRead, type Agreed, type FastReadOptions } from "./fast-read.ts";
import type { Links } from "../connection/links.ts";
import type { Membership } from "../cluster/membership.ts";
import { checkFromZero, type ResolvedOptions } from "../options.ts";
import { notCutShort } from "../verify/range-receipt.ts";
import { staleRead, type ReadOptions, type StaleAnswer, type StaleRange, type StaleSource } from "./stale-read.ts";
import { acceptRange, acceptState } from "../verify/verifier.ts";

export interface ReadsOptions {
  readonly membership: Membership;
  readonly epochs: Epochs;
  readonly links: Links;
  readonly calls: Calls;
  readonly options: ResolvedOptions;
  /** Returns the reason why the client was closed, or undefined while it is open. */
  readonly closed: () => Error | undefined;
  /** Orders a reconfiguration, which is how a checkpoint is made. */
  readonly change: (change: ClusterChange, signal: AbortSignal | undefined) => Promise<unknown>;
  /** Returns the replica that is probably the primary. */
  readonly primary: () => ReplicaId;
  /** A replica claims to be in a later epoch than the client. */
  readonly onAhead: (replica: ReplicaId, epoch: number) => void;
  /** Called when a replica's answer is invalid. */
  readonly onInvalid: (replica: ReplicaId, problem: string) => void;
}

export class Reads {
  readonly #options: ReadsOptions;
  /** The number of unanswered fast reads. */
  #open = 0;
  #rotation = 0;
  /** The replica that answered as leader when the presumed leader did not. */
  #leader: ReplicaId | undefined;
  /** The last block in which an operation of this client has executed. */
  #writtenSeq = 0;

  constructor(options: ReadsOptions) {
    this.#options = options;
  }

  /** Call this before the caller learns that its operation has executed in this block. */
  onWritten(seq: number): void {
    this.#writtenSeq = Math.max(this.#writtenSeq, seq);
  }

  /** A read includes the client's own writes, unless the caller has chosen how old the state may be. */
  #withOwnWrites(options: ReadOptions): ReadOptions {
    const hasChosen = (options.atLeastSeq ?? options.maxStalenessMs) !== undefined;
    return hasChosen ? options : { ...options, atLeastSeq: this.#writtenSeq };
  }

  async read(key: string, given: ReadOptions): Promise<StaleAnswer> {
    this.#throwIfClosed();
    const options = this.#withOwnWrites(given);
    return this.#withCheckpoint(options, () =>
      staleRead({
        what: JSON.stringify(key),
        check: (bytes) => acceptState(this.#options.epochs, bytes, key),
        ...this.#staleSource("prove", { key }, options),
      }),
    );
  }

  async readRange(asked: KeyRange, given: ReadOptions): Promise<StaleRange> {
    this.#throwIfClosed();
    const options = this.#withOwnWrites(given);
    keyBounds(asked);
    const range = withoutAfter(asked);
    return notCutShort(
      range,
      await this.#withCheckpoint(options, () =>
        staleRead({
          what: `the range ${JSON.stringify(range)}`,
          check: (bytes) => acceptRange(this.#options.epochs, bytes, range),
          ...this.#staleSource("prove-range", { ...range }, options),
        }),
      ),
    );
  }

  /** Reads once more after a new checkpoint, if the cluster had none yet or none that reaches `atLeastSeq`. */
  async #withCheckpoint<T>({ atLeastSeq = 0, signal }: ReadOptions, read: () => Promise<T>): Promise<T> {
    try {
      return await read();
    } catch (error) {
      if (!(error instanceof NarsesError) || error.code !== "UNAVAILABLE") throw error;
      const { membership, links, calls, options } = this.#options;
      const { replicas } = await requestCheckpoint({
        membership,
        change: (change) => this.#options.change(change, signal),
        connected: () => links.connected,
        call: async (replica, method, params, limits) => {
          this.#throwIfClosed();
          return calls.call(replicaId(replica), method, params, limits);
        },
        seq: atLeastSeq,
        timeoutMs: options.timeouts.callMs,
        timers: options.timers,
        signal,
      });
      this.#throwIfClosed();
      if (replicas.length === 0) throw error;
      return read();
    }
  }

  /** Prepares a stale read. Each read starts with a different replica, to spread the cost of proofs. */
  #staleSource(method: string, params: Readonly<Record<string, unknown>>, wanted: ReadOptions): StaleSource {
    const { timers, timeouts } = this.#options.options;
    checkFromZero("maxStalenessMs", wanted.maxStalenessMs);
    checkFromZero("atLeastSeq", wanted.atLeastSeq);
    return {
      wanted,
      timers,
      replicas: this.#options.links.rotated(this.#rotation++),
      patienceMs: timeouts.fastReadMs,
      ask: async (replica, signal) => {
        this.#throwIfClosed();
        return this.#options.calls.call(replica, method, params, { signal });
      },
      onQuiet: (replica) => this.#options.links.quiet(replica),
      onInvalid: (replica, problem) => this.#options.onInvalid(replica, `stale read: ${problem}`),
    };
  }

  /**
   * Tries a fast read. Returns the result that a quorum agrees on (with Raft or Paxos, the leader's result), or the
   * reason why the question must be ordered.
   * @throws NarsesError CLOSED, and `signal.reason` if the signal is aborted.
   */
  async fast(question: unknown, signal: AbortSignal | undefined): Promise<Agreed | string> {
    const { quorums, cluster, start } = this.#options.membership;
    const { connected } = this.#options.links;
    const { timeouts, limits } = this.#options.options;
    const { payload } = encodeOperation("query", question);
    const isLed = traitsOf(cluster).leaderAnswers;
    if (!cluster.parameters.fastReads && !isLed) return "this cluster has no fast reads";
    if (this.#open >= limits.calls) return `${this.#open} fast reads are still unanswered`;
    signal?.throwIfAborted();
    this.#open++;
    const asking: Omit<FastReadOptions, "connected" | "quorums"> = {
      epoch: { number: cluster.epoch, startSeq: start.seq },
      onAhead: this.#options.onAhead,
      rotation: this.#rotation++,
      ask: (replica, full) =>
        this.#options.calls.ask(
          replica,
          "read",
          { question: payload, full },
          { timeoutMs: timeouts.fastReadMs, ...(signal && { signal }) },
        ),
      onInvalid: (replica, problem) => this.#options.onInvalid(replica, `fast read: ${problem}`),
    };
    const agreed = await (isLed ? this.#ofLeader(connected, asking) : fastRead({ ...asking, quorums, connected }));
    this.#open--;
    signal?.throwIfAborted();
    this.#throwIfClosed();
    return agreed;
  }

  /**
   * Reads from the leader of a Raft or Paxos cluster. One answer is enough, because a replica answers only after
   * confirming that it leads. If the presumed leader does not answer, the client asks the other replicas.
   */
  async #ofLeader(
    connected: readonly ReplicaId[],
    asking: Omit<FastReadOptions, "connected" | "quorums">,
  ): Promise<Agreed | string> {
    const quorums = { ...this.#options.membership.quorums, strong: 1, weak: connected.length };
    const presumed = this.#leader ?? this.#options.primary();
    const leader = connected.filter((replica) => replica === presumed);
    const others = connected.filter((replica) => replica !== presumed);
    const answer = await fastRead({ ...asking, quorums, connected: leader });
    if (typeof answer !== "string" || others.length === 0) return answer;
    const other = await fastRead({ ...asking, quorums, connected: others });
    if (typeof other !== "string") [this.#leader] = other.replicas;
    return other;
  }

  #throwIfClosed(): void {
    const reason = this.#options.closed();
    if (reason !== undefined) throw reason;
  }
}
