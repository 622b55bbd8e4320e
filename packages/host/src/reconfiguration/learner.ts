/**
 * Fetches a certified state while a joining replica waits, and stages the pages like those of an interrupted transfer.
 * When the replica's epoch begins, it needs to fetch only what has changed since. That shortens the time during which
 * the cluster tolerates one fault fewer.
 */
import { NarsesError, type Logger } from "@narses/core";
import { ACCESS_DENIED, type Client, type Epochs } from "@narses/client";
import { acceptSnapshotHead } from "@narses/client/internal";
import { hasher } from "@narses/crypto";
import { treeOf, type SnapshotPage, type StateStaging } from "@narses/storage";
import { PageOrder } from "@narses/storage/portable/internal";
import { LEARN_REST_MS } from "../limits.ts";
import { stagePages } from "../backup/restore.ts";
import { runningSource, type StateSource } from "../backup/source.ts";
import { pause } from "./pause.ts";
import type { Learning } from "./readiness.ts";

/** The codes with which a replica refuses a snapshot: it has no checkpoint yet, or this key may not read the state. */
const GIVES_NONE: ReadonlySet<unknown> = new Set(["UNAVAILABLE", "NOT_ALLOWED", ACCESS_DENIED]);

/**
 * The members may get a preflight check later than the joining replica, so denials count only after this many rounds.
 */
const ROUNDS_AFTER_PREFLIGHT = 3;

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
   * Asks one replica after another until the state is fetched or the signal is aborted.
   * @throws NarsesError DISK_FAILED.
   */
  async learn(client: Client, signal: AbortSignal): Promise<void> {
    while (this.learning.phase !== "done" && !signal.aborted) {
      const { connected } = client.status();
      let refusals = 0;
      let detail = "it cannot reach any replica";
      // Start with a random replica, so that a restart can get past one that is slow on purpose.
      const first = Math.floor(Math.random() * connected.length);
      for (const replica of [...connected.slice(first), ...connected.slice(0, first)]) {
        try {
          return await this.#fetch(await runningSource(client, replica, signal));
        } catch (error) {
          if (error instanceof NarsesError && error.code === "DISK_FAILED") throw error;
          if (
            error instanceof NarsesError &&
            GIVES_NONE.has((error.data["answer"] as { readonly code?: unknown } | undefined)?.code)
          )
            refusals++;
          detail = error instanceof Error ? error.message : String(error);
          if (error instanceof NarsesError && error.code === "SNAPSHOT_INVALID")
            this.#logger.warn({ donor: replica }, `replica ${replica} sent an invalid snapshot: ${detail}`);
        }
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

  async #fetch(source: StateSource): Promise<void> {
    this.learning = { phase: "fetching", detail: `it waits for state pages from ${source.name}` };
    try {
      await stagePages(this.#staging, this.#checkedPages(source));
      this.learning = { ...this.learning, phase: "done" };
      this.#logger.info({}, this.learning.detail);
    } finally {
      await source.close(false);
    }
  }

  async *#checkedPages(source: StateSource): AsyncGenerator<SnapshotPage> {
    const {
      header: { seq, stateRoot: root },
      bits,
    } = acceptSnapshotHead(this.#epochs, source.head);
    const tree = treeOf(await source.table(), { hasher, bits, root }, `from ${source.name}`);
    let pagesTotal = 0;
    for (let bucket = 0; bucket < 2 ** bits; bucket++) if (tree.hasPage(bucket)) pagesTotal++;
    const order = new PageOrder(hasher, tree);
    let pages = 0;
    for await (const bytes of source.pages(tree)) {
      if (!order.isNext(bytes)) break;
      const page = order.pass(bytes);
      if (page.subpage === undefined) pages++;
      this.learning = {
        phase: "fetching",
        detail: `it has ${pages} of ${pagesTotal} pages of the state after block ${seq}`,
      };
      yield page;
    }
    if (order.next !== undefined)
      throw new NarsesError("SNAPSHOT_INVALID", `${source.name} sent pages that do not match the certified state`, {
        seq,
      });
  }
}
