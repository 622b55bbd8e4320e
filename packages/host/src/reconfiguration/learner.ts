/**
 * Fetches a certified state while a joining replica waits, and stages the pages like those of an interrupted transfer.
 * When the replica's epoch begins, it needs to fetch only what has changed since. That shortens the time during which
 * the cluster tolerates one fault fewer.
 */
import { NarsesError, type Logger } from "@narses/core";
import {
  acceptSnapshotHead,
  ACCESS_DENIED,
  READ_DENIED,
  openSnapshot,
  systemTimers,
  type Client,
  type Epochs,
  type OpenSnapshot,
  type VerifiedSnapshotHead,
} from "@narses/client";
import { hasher } from "@narses/crypto";
import { treeOf, type SnapshotPage, type StateStaging } from "@narses/storage";
import { PageOrder } from "@narses/storage/portable";
import { LEARN_REST_MS } from "../limits.ts";
import { stagePages } from "../backup/restore.ts";
import { pause } from "./pause.ts";
import type { Learning } from "./readiness.ts";

/** The codes with which a replica refuses a snapshot: it has no checkpoint yet, or this key may not read the state. */
const GIVES_NONE: ReadonlySet<unknown> = new Set(["UNAVAILABLE", "NOT_ALLOWED", ACCESS_DENIED, READ_DENIED]);

/**
 * The members may get a preflight check later than the joining replica, so denials count only after this many rounds.
 */
const ROUNDS_AFTER_PREFLIGHT = 3;
/** A round waits this many times for a quorum to connect, so that it has a choice of donors. */
const CONNECT_POLLS = 20;
const CONNECT_POLL_MS = 50;

export class Learner {
  learning: Learning = { phase: "fetching", detail: "it has not reached a replica yet" };
  readonly #staging: Pick<StateStaging, "put">;
  readonly #epochs: Epochs;
  readonly #logger: Logger;
  #roundsOfPatience = 0;

  constructor(staging: Pick<StateStaging, "put">, epochs: Epochs, logger: Logger) {
    this.#staging = staging;
    this.#epochs = epochs;
    this.#logger = logger;
  }

  /**
   * In a cluster that restricts reading, a preflight check authorises this replica to fetch the state, so it retries.
   */
  onPreflight(): void {
    if (this.#epochs.current.cluster.reads === undefined || this.learning.phase === "done") return;
    this.#roundsOfPatience = ROUNDS_AFTER_PREFLIGHT;
    if (this.learning.phase === "refused") this.learning = { phase: "fetching", detail: "it asks for the state again" };
  }

  /**
   * Asks the replicas until the state is fetched or the signal is aborted.
   * @throws NarsesError DISK_FAILED.
   */
  async learn(client: Client, signal: AbortSignal): Promise<void> {
    while (this.learning.phase !== "done" && !signal.aborted) {
      const connected = await this.#connected(client, signal);
      let refusals = 0;
      let detail: string;
      const onFailure = (donor: number, error: unknown): void => {
        if (!(error instanceof NarsesError)) return;
        if (GIVES_NONE.has((error.data["answer"] as { readonly code?: unknown } | undefined)?.code)) refusals++;
        if (error.code === "SNAPSHOT_INVALID")
          this.#logger.warn({ donor }, `replica ${donor} sent an invalid snapshot: ${error.message}`);
      };
      // The order is random, so that a faulty replica is not preferred in every round.
      const first = Math.floor(Math.random() * connected.length);
      try {
        const snapshot = await openSnapshot({
          call: (...call) => client.call(...call),
          timers: systemTimers,
          signal,
          replicas: [...connected.slice(first), ...connected.slice(0, first)],
          f: this.#epochs.current.cluster.f,
          accept: (head) => acceptSnapshotHead(this.#epochs, head),
          onFailure,
        });
        return await this.#fetch(snapshot);
      } catch (error) {
        if (error instanceof NarsesError && error.code === "DISK_FAILED") throw error;
        detail = error instanceof Error ? error.message : String(error);
      }
      const { quorums, cluster } = this.#epochs.current;
      const refused = this.#roundsOfPatience === 0 && refusals >= Math.max(quorums.weak, connected.length - cluster.f);
      this.#roundsOfPatience = Math.max(0, this.#roundsOfPatience - 1);
      this.learning = refused
        ? {
            phase: "refused",
            detail: "the replicas have no checkpoint yet or serve none, so it fetches the state when its epoch begins",
          }
        : { phase: "fetching", detail };
      await pause(LEARN_REST_MS, signal);
    }
  }

  async #connected(client: Client, signal: AbortSignal): Promise<readonly number[]> {
    const { strong } = this.#epochs.current.quorums;
    for (let polls = 0; polls < CONNECT_POLLS && client.status().connected.length < strong; polls++)
      await pause(CONNECT_POLL_MS, signal);
    return client.status().connected;
  }

  async #fetch(snapshot: OpenSnapshot<VerifiedSnapshotHead>): Promise<void> {
    this.learning = { phase: "fetching", detail: `it waits for state pages from replica ${snapshot.reader.mainDonor}` };
    try {
      await stagePages(this.#staging, this.#checkedPages(snapshot));
      this.learning = { ...this.learning, phase: "done" };
      this.#logger.info({}, this.learning.detail);
    } finally {
      await snapshot.reader.close(false);
    }
  }

  async *#checkedPages({ state, reader }: OpenSnapshot<VerifiedSnapshotHead>): AsyncGenerator<SnapshotPage> {
    const { seq, header, bits } = state;
    const certified = { hasher, bits, root: header.stateRoot };
    const tree = await reader.table(bits, (table) => treeOf(table, certified, `of block ${seq}`));
    let pagesTotal = 0;
    for (let bucket = 0; bucket < 2 ** bits; bucket++) if (tree.hasPage(bucket)) pagesTotal++;
    let pages = 0;
    for await (const page of reader.allPages(new PageOrder(hasher, tree))) {
      if (page.subpage === undefined) pages++;
      this.learning = {
        phase: "fetching",
        detail: `it has ${pages} of ${pagesTotal} pages of the state after block ${seq}`,
      };
      yield page;
    }
  }
}
