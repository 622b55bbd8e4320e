/** The source of the gateway's data. It combines a cluster client, the status of the replicas and the history. */
import { fetchAgreedBlock, NarsesError, verifyEvidence, type AppClient, type ClusterConfig, type Epochs } from "narses";
import { forwardBundle, HttpError, receiptText, requireQuorum, type Connection } from "@narses/cli";
import { originOf } from "@narses/core";
import { LedgerClient } from "../client/ledger-client.ts";
import type { ClusterView, Outcome, Owned } from "./api.ts";
import { Feed, type EventProducer } from "./feed.ts";
import { Follower } from "./follower.ts";
import type { History } from "./history.ts";
import { Lists } from "./lists.ts";
import { Owners } from "./owners.ts";
import { Questions } from "./questions.ts";
import type { BlockBytes } from "./schemas.ts";
import { ClusterWatch, type WatchOptions } from "./watch.ts";

/** The maximum number of blocks in one feed event. */
const BLOCKS_PER_EVENT_MAX = 50;

export interface SourceOptions extends Pick<WatchOptions, "otherClients"> {
  readonly history: History;
  /** The number of latest blocks that an empty history reads first. */
  readonly blocks: number;
  /** Logs a line for the operator. */
  readonly note: (text: string) => void;
}

export class Source {
  readonly lists: Lists;
  readonly feed: Feed = new Feed();
  readonly questions: Questions;
  readonly #epochs: Epochs;
  readonly #client: AppClient;
  readonly #connection: Connection;
  readonly #watch: ClusterWatch;
  readonly #history: History;
  readonly #follower: Follower;
  readonly #owners: Owners;
  readonly #closing = new AbortController();
  readonly #note: SourceOptions["note"];
  readonly #more = new Map<string, EventProducer>();

  constructor(connection: Connection, { history, blocks, note, otherClients }: SourceOptions) {
    this.#note = note;
    this.#epochs = connection.epochs;
    this.#client = connection.client as AppClient;
    this.#connection = connection;
    this.#history = history;
    this.questions = new Questions({
      epochs: connection.epochs,
      changed: () => (this.#follower.isBehind ? Math.max(history.changed, this.#watch.head) : history.changed),
      ledger: new LedgerClient(connection.client),
      requireCluster: () => requireQuorum(connection),
    });
    this.#owners = new Owners(this.questions, history);
    this.#watch = new ClusterWatch(connection, {
      otherClients,
      watched: () => this.feed.watched,
      hashOf: (seq) => this.#recent.find((block) => block.seq === seq)?.hash,
      onChange: (what) => this.feed.notify(what),
    });
    this.#follower = new Follower({
      client: this.#client,
      signal: this.#closing.signal,
      watch: this.#watch,
      history,
      blocks,
      onChange: () => {
        this.feed.notify("blocks");
        this.feed.notify("cluster"); // The replicas can now be compared at a later block.
      },
      note,
    });
    const { first, clusterId } = connection.epochs;
    const mark = originOf(first.cluster)?.hasOwnIds === true ? `@${clusterId.slice(0, 16)}` : "";
    this.lists = new Lists(history, this.#follower, mark);
    this.#watch.start();
  }

  get #recent(): History["recent"] {
    return this.#follower.isChecked ? this.#history.recent : [];
  }

  /** The cluster file, including the links that lead to the current epoch. */
  get cluster(): ClusterConfig {
    return this.#epochs.file;
  }

  async close(): Promise<void> {
    this.feed.close();
    this.#closing.abort();
    await Promise.all([this.#watch.close(), this.#follower.done]);
  }

  view(): ClusterView {
    return { ...this.#watch.view(), history: this.#follower.coverage };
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
        const fresh = this.#recent.slice(0, BLOCKS_PER_EVENT_MAX).filter(({ seq }) => seq > lastSent);
        lastSent = fresh[0]?.seq ?? lastSent;
        return fresh.length === 0 ? undefined : { blocks: fresh, ...this.#follower.coverage };
      },
      messages: () => this.#watch.messages(),
      ...Object.fromEntries(this.#more),
    };
  }

  /**
   * Returns an agreed block, with the receipt that proves its results to a browser.
   * @throws HttpError when the block does not exist, and the errors of `fetchAgreedBlock`.
   */
  async block(seq: number): Promise<BlockBytes> {
    try {
      const { bytes } = await fetchAgreedBlock(this.#connection, seq, (replica, problem) =>
        this.#note(`warning: replica ${replica} sent an invalid block: ${problem}`),
      );
      const block = bytes.toBase64();
      if ((this.#epochs.at(seq).codec.decodeBlock(bytes).batch?.bundles.length ?? 0) === 0) return { seq, block };
      const receipt = await this.receipt(seq, 0).catch(() => undefined);
      return { seq, block, ...(receipt !== undefined && { receipt }) };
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

  /**
   * Returns the receipt of an operation, as base64.
   * @throws HttpError when there is no such operation, and the errors of the client's `receipt`.
   */
  async receipt(seq: number, position: number): Promise<string> {
    try {
      return receiptText(await this.#client.receipt({ seq, operation: position }), this.cluster);
    } catch (error) {
      if (!(error instanceof NarsesError)) throw error;
      const { reason } = error.data;
      const isUnknown = reason === "NOT_FOUND" || reason === "NOT_IN_BLOCK";
      throw isUnknown ? new HttpError(404, "OPERATION_UNKNOWN", error.message) : error;
    }
  }

  async accountsOf(publicKey: string, atLeast: number): Promise<Owned> {
    // Only the history shows that an account has got another owner.
    await this.#follower.coverageAt(atLeast);
    return this.#owners.accountsOf(publicKey, atLeast);
  }

  /** Returns the bytes of a verified proof of misbehaviour. */
  async evidence(name: string): Promise<Uint8Array> {
    const holders = this.view().evidence.find((proof) => proof.name === name)?.heldBy;
    if (holders === undefined)
      throw new HttpError(404, "EVIDENCE_UNKNOWN", `no replica has evidence ${JSON.stringify(name)}`, "name");
    for (const replica of holders) {
      try {
        const bytes = (await this.#client.call(replica, "evidence", { name })) as Uint8Array;
        verifyEvidence(bytes, this.cluster);
        return bytes;
      } catch (error) {
        this.#note(`warning: replica ${replica} sent no valid evidence: ${(error as Error).message}`);
      }
    }
    throw new NarsesError("UNAVAILABLE", `no replica has sent valid evidence ${JSON.stringify(name)}`);
  }

  /**
   * Submits a bundle that its own client has signed.
   * @throws NarsesError in the same cases as the client's `forward`.
   */
  forward(bundle: Uint8Array): Promise<readonly Outcome[]> {
    return forwardBundle(this.#connection, bundle);
  }
}
