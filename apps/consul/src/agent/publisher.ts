/**
 * Keeps the gateway's node in the catalog: it sends heartbeats, and repairs every difference from what the agent holds.
 * Each round compares the whole node, so a write that was lost or came late is corrected by the next one.
 */
import { isDeepStrictEqual } from "node:util";
import type { Logger } from "narses";
import { refusalIn } from "../protocol/errors.ts";
import type { Datacenter } from "../service/datacenter.ts";
import { checkOf, HEARTBEAT_CHECK, nodeOf } from "../state-machine/catalog-records.ts";
import type { NodeSpec } from "../state-machine/operations.ts";
import { indexOfTopic, TOPIC } from "../state-machine/topics.ts";
import type { View } from "../state-machine/work.ts";
import { differences, type Holdings } from "./differences.ts";

/** The pause between two heartbeats of a gateway. */
const HEARTBEAT_INTERVAL_MS = 2_000;
/** At its start, a gateway waits this long for the cluster to list its node. */
const JOIN_TIMEOUT_MS = 120_000;

export class Publisher {
  readonly #datacenter: Datacenter;
  readonly #node: NodeSpec;
  readonly #holdings: () => Holdings;
  readonly #logger: Logger;
  #mustJoin = true;
  /** The index of the node when it last had no differences. */
  #agreedIndex: number | undefined;
  #lastProblem: string | undefined;
  #round: Promise<unknown> = Promise.resolve();
  #nextRound: Promise<unknown> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(datacenter: Datacenter, node: NodeSpec, holdings: () => Holdings, logger: Logger) {
    this.#datacenter = datacenter;
    this.#node = node;
    this.#holdings = holdings;
    this.#logger = logger;
  }

  /** @throws the error of the join, such as that another gateway has the node's name. */
  async start(): Promise<void> {
    const first = this.#repair(JOIN_TIMEOUT_MS);
    this.#round = first.catch(() => undefined);
    this.#note(await first);
    this.#beatLater();
  }

  /**
   * Resolves once the catalog shows what the agent holds now, or the cluster has failed to answer. The agent then keeps
   * trying, as Consul's does.
   * @throws the state machine's refusal.
   */
  async publish(): Promise<void> {
    const failure = await this.#queueRound();
    if (refusalIn(failure) !== undefined) throw failure as Error;
  }

  publishLater(): void {
    void this.#queueRound();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  /** One round runs at a time, and all callers that come meanwhile share the next. It resolves with its failure. */
  #queueRound(): Promise<unknown> {
    this.#agreedIndex = undefined;
    this.#nextRound ??= this.#round.then(() => {
      this.#nextRound = undefined;
      this.#round = this.#repair()
        .catch((error: unknown) => error)
        .then((failure) => this.#note(failure));
      return this.#round;
    });
    return this.#nextRound;
  }

  #note(failure: unknown): unknown {
    const problem = (failure as Error | undefined)?.message;
    if (problem !== undefined && this.#lastProblem === undefined && !this.#isClosed)
      this.#logger.warn({ problem }, "the catalog lacks changes of this gateway's node; the gateway keeps trying");
    this.#lastProblem = problem;
    return failure;
  }

  #index(): number {
    return this.#datacenter.read((view) => indexOfTopic(view, TOPIC.node(this.#node.name)));
  }

  #isListedAlive({ store }: View): boolean {
    const { name } = this.#node;
    const status = checkOf(store, name, HEARTBEAT_CHECK)?.spec.status;
    return status === "passing" && isDeepStrictEqual(nodeOf(store, name)?.spec, this.#node);
  }

  /** Returns the first failure of a registration. The node turns alive last, when its checks are up to date. */
  async #repair(timeoutMs?: number): Promise<unknown> {
    if (this.#isClosed) return undefined;
    const datacenter = this.#datacenter;
    const held = this.#holdings();
    const publishing = [...held.unpublished];
    const operations = datacenter.read((view) => differences(view, this.#node, held));
    const mustJoin = this.#mustJoin || !datacenter.read((view) => this.#isListedAlive(view));
    if (operations.length === 0 && !mustJoin) this.#agreedIndex = this.#index();
    const outcomes = await Promise.allSettled(operations.map((operation) => datacenter.submit(operation, timeoutMs)));
    const failures = outcomes.flatMap((outcome) => (outcome.status === "rejected" ? [outcome.reason as unknown] : []));
    const unanswered = failures.find((failure) => refusalIn(failure) === undefined);
    if (unanswered !== undefined) throw unanswered as Error;
    if (failures.length === 0) for (const service of publishing) held.unpublished.delete(service);
    if (mustJoin) {
      await datacenter.submit({ type: "join", node: this.#node, sentAt: Date.now() }, timeoutMs);
      await datacenter.removeFormerNames(this.#node.name);
      this.#mustJoin = false;
    }
    return failures[0];
  }

  #beatLater(): void {
    if (!this.#isClosed) this.#timer = setTimeout(() => void this.#beat(), HEARTBEAT_INTERVAL_MS);
  }

  async #beat(): Promise<void> {
    try {
      const isAlive = await this.#datacenter.submit({ type: "heartbeat", node: this.#node.name, sentAt: Date.now() });
      if (isAlive === false) this.#mustJoin = true;
      if (this.#mustJoin || this.#index() !== this.#agreedIndex) this.publishLater();
    } catch (error) {
      this.#note(error);
      this.#agreedIndex = undefined;
    }
    this.#beatLater();
  }
}
