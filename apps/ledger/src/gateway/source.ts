/** The source of the gateway's data. It combines a cluster client, the status of the replicas and the recent blocks. */
import { NarsesError, type AppClient, type ClusterConfig, type Epochs } from "narses";
import { forwardBundle, HttpError, requireQuorum, type Connection } from "narses/cli";
import { LedgerClient } from "../client/ledger-client.ts";
import type { ClusterView, Outcome } from "./api.ts";
import { Feed, type EventProducer } from "./feed.ts";
import { Follower } from "./follower.ts";
import { History } from "./history.ts";
import { Questions } from "./questions.ts";
import { ClusterWatch } from "./watch.ts";

/** The maximum number of blocks in one feed event. */
const BLOCKS_PER_EVENT_MAX = 50;

export interface SourceOptions {
  /** The maximum number of past blocks to read at start-up. */
  readonly blocks: number;
  readonly onProblem: (replica: number, problem: string) => void;
}

export class Source {
  readonly history: History = new History();
  readonly feed: Feed = new Feed();
  readonly questions: Questions;
  readonly #epochs: Epochs;
  readonly #client: AppClient;
  readonly #connection: Connection;
  readonly #watch: ClusterWatch;
  readonly #follower: Follower;
  readonly #more = new Map<string, EventProducer>();

  constructor(connection: Connection, { blocks, onProblem }: SourceOptions) {
    this.#epochs = connection.epochs;
    this.#client = connection.client as AppClient;
    this.#connection = connection;
    const { history } = this;
    this.questions = new Questions({
      epochs: connection.epochs,
      history,
      ledger: new LedgerClient(connection.client),
      requireCluster: () => requireQuorum(connection),
    });
    this.#watch = new ClusterWatch(connection, {
      watched: () => this.feed.watched,
      hashOf: (seq) => this.history.hashOf(seq),
      onChange: (what) => {
        this.feed.notify(what);
        this.#follower.wake();
      },
    });
    this.#follower = new Follower({
      connection,
      watch: this.#watch,
      history: this.history,
      blocks,
      onBlocks: () => {
        this.feed.notify("blocks");
        this.feed.notify("cluster"); // The replicas can now be compared at a later block.
      },
      onProblem,
    });
    this.#watch.start();
  }

  /** The cluster file, including the links that lead to the current epoch. */
  get cluster(): ClusterConfig {
    return this.#epochs.file;
  }

  async close(): Promise<void> {
    this.feed.close();
    await Promise.all([this.#watch.close(), this.#follower.close()]);
  }

  view(): ClusterView {
    return this.#watch.view();
  }

  /**
   * Returns the cluster's status with a freshly queried head. Pages anchor their signing sessions at this head, and
   * replicas refuse an anchor that is older than the sessions they have closed, so the head must not be stale.
   */
  async viewNow(): Promise<ClusterView> {
    await this.#watch.renewed();
    return this.view();
  }

  /** Registers an additional event of the feed. */
  addEvent(event: string, producer: EventProducer): void {
    this.#more.set(event, producer);
  }

  /** Returns the event producers for one listener, which receives each block only once. */
  producers(): Readonly<Record<string, EventProducer>> {
    let lastSent = 0;
    return {
      cluster: () => this.view(),
      blocks: () => {
        const fresh = this.history.blocks({ limit: BLOCKS_PER_EVENT_MAX }).filter(({ seq }) => seq > lastSent);
        lastSent = fresh[0]?.seq ?? lastSent;
        return fresh.length === 0 ? undefined : { blocks: fresh, since: this.history.since };
      },
      messages: () => this.#watch.messages(),
      ...Object.fromEntries(this.#more),
    };
  }

  /**
   * Returns the bytes of a block.
   * @throws HttpError when the block does not exist, or the last failure when no replica supplies it.
   */
  async block(seq: number): Promise<Uint8Array> {
    const known = this.#watch.having(seq);
    try {
      // The block may be so new that no replica has reported it yet.
      return await this.#fromAny(known.length > 0 ? known : this.#client.status().connected, "block", { seq });
    } catch (error) {
      const { code } = ((error as Partial<NarsesError>).data?.["answer"] ?? {}) as { readonly code?: unknown };
      if (code !== "NOT_FOUND") throw error;
      throw new HttpError(
        404,
        "BLOCK_UNKNOWN",
        `there is no block ${seq} yet; the last one is ${this.#watch.head}`,
        "seq",
      );
    }
  }

  /** Returns the bytes of a proof of misbehaviour. It throws in the same way as `block`. */
  async evidence(name: string): Promise<Uint8Array> {
    const holders = this.view().evidence.find((proof) => proof.name === name)?.heldBy;
    if (holders === undefined)
      throw new HttpError(404, "EVIDENCE_UNKNOWN", `no replica has evidence ${JSON.stringify(name)}`, "name");
    return this.#fromAny(holders, "evidence", { name });
  }

  async #fromAny(replicas: readonly number[], method: string, params: unknown): Promise<Uint8Array> {
    let failure: unknown = new NarsesError("NOT_CONNECTED", "no replica is reachable", { method });
    for (const replica of replicas) {
      try {
        const answer = await this.#client.call(replica, method, params);
        if (answer instanceof Uint8Array) return answer;
        failure = new NarsesError(
          "CALL_FAILED",
          `replica ${replica} answered "${method}" with something other than bytes`,
          { replica },
        );
      } catch (error) {
        failure = error;
      }
    }
    throw failure;
  }

  /**
   * Submits a bundle that its own client has signed.
   * @throws NarsesError in the same cases as the client's `forward`.
   */
  forward(bundle: Uint8Array): Promise<readonly Outcome[]> {
    return forwardBundle(this.#connection, bundle);
  }
}
