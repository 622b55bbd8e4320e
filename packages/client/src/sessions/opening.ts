/**
 * Asks the replicas for their progress until a quorum has answered. The client does this when it connects, and whenever
 * it needs to confirm or replace its session.
 */
import { NarsesError, typoHint, type Logger, type ReplicaId } from "@narses/core";
import type { Links } from "../connection/links.ts";
import type { Membership } from "../cluster/membership.ts";
import type { ResolvedOptions } from "../options.ts";
import { createTimed, type Pending } from "../support/pending.ts";
import { parseSessionAnswer, type SessionAnswer } from "./session-choice.ts";
import { clip, listed } from "../support/text.ts";

export interface OpeningOptions {
  readonly membership: Membership;
  readonly links: Links;
  readonly options: ResolvedOptions;
  readonly signal: AbortSignal | undefined;
  /** With `Infinity`, the attempt continues until it succeeds or {@link Opening.fail} is called. */
  readonly timeoutMs: number;
  /** If true, the caller needs only connections and no quorum of answers. */
  readonly connectOnly: boolean;
  /** Asks a connected replica. */
  readonly ask: (replica: ReplicaId) => Promise<unknown>;
}

export class Opening {
  readonly #membership: Membership;
  readonly #links: Links;
  readonly #options: ResolvedOptions;
  readonly #timeoutMs: number;
  readonly #connectOnly: boolean;
  readonly #ask: OpeningOptions["ask"];
  readonly #pending: Pending<readonly SessionAnswer[]>;
  readonly #answers = new Map<ReplicaId, SessionAnswer>();
  /** The reason why each replica's last answer was unusable. */
  readonly #failures = new Map<ReplicaId, string>();
  readonly #timers = new Set<unknown>();

  constructor({ membership, links, options, signal, timeoutMs, connectOnly, ask }: OpeningOptions) {
    this.#membership = membership;
    this.#links = links;
    this.#options = options;
    this.#timeoutMs = timeoutMs;
    this.#connectOnly = connectOnly;
    this.#ask = ask;
    this.#pending = createTimed<readonly SessionAnswer[]>({
      timers: options.timers,
      timeoutMs,
      signal,
      timeoutError: () => this.#timeoutError(),
      onGivenUp: () => this.#clearTimers(),
    });
    // The promise may reject before anything awaits it.
    this.#pending.promise.catch(() => undefined);
  }

  /** Resolves with the replicas' answers. Rejects with NOT_CONNECTED, TIMEOUT or the signal's reason. */
  get done(): Promise<readonly SessionAnswer[]> {
    return this.#pending.promise;
  }

  /** Asks the replicas that are connected already. */
  start(): void {
    for (const replica of this.#links.connected) this.onConnected(replica);
  }

  fail(reason: unknown): void {
    this.#clearTimers();
    this.#pending.reject(reason);
  }

  /** Asks the replica even if no answer is needed, so that it learns where to send this client's replies. */
  onConnected(replica: ReplicaId): void {
    this.#ask(replica).then(
      (answer) => this.#onAnswer(replica, answer),
      (error: unknown) => this.#onFailure(replica, error instanceof Error ? error.message : String(error)),
    );
    this.#check();
  }

  /** The new epoch may have a smaller quorum, which the answers so far already reach. */
  onEpoch(): void {
    for (const replica of this.#answers.keys()) if (!this.#links.isMember(replica)) this.#answers.delete(replica);
    this.#check();
  }

  #onAnswer(replica: ReplicaId, value: unknown): void {
    const answer = parseSessionAnswer(value);
    if (typeof answer === "string") {
      this.#onFailure(replica, `its answer is malformed: ${answer}`);
      return;
    }
    this.#failures.delete(replica);
    this.#answers.set(replica, answer);
    this.#check();
  }

  #onFailure(replica: ReplicaId, reason: string): void {
    if (this.#pending.settled) return;
    this.#failures.set(replica, clip(reason));
    log(this.#options.logger, replica, reason);
    this.#after(this.#options.timeouts.retransmitMs, () => {
      if (this.#links.isConnected(replica) && !this.#answers.has(replica)) this.onConnected(replica);
    });
    this.#check();
  }

  /** The number of connections to wait for. The default is a quorum of the latest known epoch. */
  get #needed(): number {
    return this.#options.replicasNeeded ?? this.#membership.quorums.strong;
  }

  #check(): void {
    const replicasNeeded = this.#needed;
    if (this.#pending.settled || this.#links.connected.length < replicasNeeded) return;
    // Even with `connectOnly` the client waits for answers, because they announce later epochs. A failed call counts
    // too, so a silent replica causes only a short delay.
    const heard = this.#connectOnly
      ? this.#answers.size + this.#failures.size >= replicasNeeded
      : this.#answers.size >= this.#membership.quorums.strong;
    if (!heard) return;
    this.#clearTimers();
    this.#pending.resolve([...this.#answers.values()]);
  }

  #after(ms: number, callback: () => void): void {
    const handle = this.#options.timers.set(ms, () => {
      this.#timers.delete(handle);
      callback();
    });
    this.#timers.add(handle);
  }

  #clearTimers(): void {
    for (const handle of this.#timers) this.#options.timers.clear(handle);
    this.#timers.clear();
  }

  #timeoutError(): NarsesError {
    const { cluster, quorums } = this.#membership;
    const timeoutMs = this.#timeoutMs;
    const { connected, missing } = this.#links;
    const notReached = missing
      .map((replica) => `${replica} (${cluster.replicas[replica]?.addresses.join(", ") ?? ""})`)
      .join(", ");
    if (connected.length < this.#needed) {
      const text =
        `${connected.length} of ${quorums.n} replicas connected within ${timeoutMs} ms, ${this.#needed} are needed; ` +
        `not reached: ${notReached}; check that they run and that the cluster file has their addresses`;
      return new NarsesError("NOT_CONNECTED", text + typoHint(cluster), { connected, missing, needed: this.#needed });
    }
    const failures = [...this.#failures]
      .sort(([a], [b]) => a - b)
      .map(([replica, reason]) => `; replica ${replica}: ${reason}`);
    const answered = [...this.#answers.keys()].sort((a, b) => a - b);
    const text =
      `${answered.length === 0 ? "no replicas" : `replicas ${listed(answered)}`} ` +
      `reported their progress within ${timeoutMs} ms, but ` +
      `${quorums.strong} are needed to choose a session; connected replicas: ${listed(connected)}${failures.join("")}`;
    return new NarsesError("TIMEOUT", text, { connected, missing, needed: quorums.strong });
  }
}

const log = (logger: Logger, replica: ReplicaId, reason: string): void =>
  logger.debug({ replica, reason: clip(reason) }, "replica did not report its progress");
