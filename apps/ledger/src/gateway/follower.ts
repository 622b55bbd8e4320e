/**
 * Keeps the history in step with the cluster. One loop follows the new blocks, and another fetches the older blocks
 * that the history lacks. No block is ever given up: a gap stays on record, and the second loop keeps asking for it.
 */
import { setTimeout as pause } from "node:timers/promises";
import { NarsesError, syncDatabase, type AppClient, type DatabaseSync, type DecodedBlock } from "narses";
import { HttpError } from "@narses/cli";
import { originOf } from "@narses/core";
import type { BlockRange, Coverage } from "./api.ts";
import { describeCoverage } from "./coverage.ts";
import type { History } from "./history.ts";
import type { ClusterWatch } from "./watch.ts";

/** The history counts as catching up again once it trails the cluster by more than this many blocks. */
const LAG_BLOCKS = 50;
const LOOK_MS = 100;
const RETRY_MS = 2_000;
/** Pruned blocks rarely come back, so the gateway asks for them only this often. */
const RETRY_PRUNED_MS = 60_000;
/** How long a request to the ledger's gateway waits for the history to reach the block `atLeast`. */
const HISTORY_WAIT_MS_MAX = 2_000;

export interface FollowerOptions {
  readonly client: AppClient;
  readonly watch: Pick<ClusterWatch, "head" | "knowsHead" | "pruned" | "prunedClaims">;
  readonly history: History;
  /** An empty history begins with this many of the latest blocks, so that recent payments appear first. */
  readonly blocks: number;
  readonly signal: AbortSignal;
  readonly onChange: () => void;
  readonly note: (text: string) => void;
}

export const DAMAGED = "the gateway's copy of the history is damaged; its log says whether it is being rebuilt";

const hasCode = (error: unknown, code: string): boolean => error instanceof NarsesError && error.code === code;

export class Follower {
  /** Resolves after the signal is aborted, when nothing writes to the history any more. */
  readonly done: Promise<unknown>;
  readonly #options: FollowerOptions;
  #sync: DatabaseSync | undefined;
  /** Whether the stored blocks belong to the chain that the replicas have now. */
  #chain: "unchecked" | "same" | "other" = "unchecked";
  #hasCaughtUp = false;
  #problem: string | undefined;
  /** When each gap was last found to be pruned, by the gap's last block. */
  readonly #prunedAtMs = new Map<number, number>();
  #reported = "";

  constructor(options: FollowerOptions) {
    this.#options = options;
    this.done = Promise.all([this.#followNew(), this.#fillGaps(), this.#repairDamage()]);
  }

  get isChecked(): boolean {
    return this.#chain === "same";
  }

  /** Whether the history lacks the latest blocks, by more than the usual moment. */
  get isBehind(): boolean {
    const { watch, history } = this.#options;
    const lag = watch.head - history.progress.through;
    this.#hasCaughtUp = this.isChecked && this.#problem === undefined && lag <= (this.#hasCaughtUp ? LAG_BLOCKS : 0);
    return !this.#hasCaughtUp;
  }

  get coverage(): Coverage {
    const { history, client } = this.#options;
    const { through, damagedThrough = 0 } = history.progress;
    const gaps = history.progress.gaps.map((gap) => ({
      ...gap,
      pruned: this.#prunedAtMs.has(gap.last),
      ...(gap.first <= damagedThrough && { damaged: true }),
    }));
    return {
      since: (gaps.at(-1)?.last ?? 0) + 1,
      through,
      gaps,
      catchingUp: this.isBehind || gaps.some(({ pruned }) => !pruned),
      restored: originOf(client.epochs.file) !== undefined,
      problem: history.isDamaged ? DAMAGED : this.#problem,
    };
  }

  /**
   * Waits briefly for block `atLeast`, and returns what the history covers then.
   * @throws HttpError HISTORY_UNAVAILABLE if the history belongs to another chain.
   */
  async coverageAt(atLeast = 0): Promise<Coverage> {
    if (atLeast > this.#options.history.progress.through)
      await this.#sync?.reached(atLeast, { timeoutMs: HISTORY_WAIT_MS_MAX }).catch(() => undefined);
    if (this.#chain === "other") throw new HttpError(503, "HISTORY_UNAVAILABLE", this.#problem ?? "");
    return this.coverage;
  }

  async #followNew(): Promise<void> {
    const { client, watch, history, blocks, signal } = this.#options;
    while (!watch.knowsHead && !signal.aborted) await this.#wait(LOOK_MS);
    let from = history.progress.through === 0 ? Math.max(1, watch.head + 1 - blocks) : 1;
    // A repair may have lost the position.
    if (history.progress.position === null) from = Math.max(from, history.progress.through + 1);
    while (!signal.aborted) {
      try {
        const { through, position } = history.progress;
        if (!this.isChecked) await this.#checkChain();
        this.#sync = await syncDatabase(client, {
          from,
          after: from > through + 1 ? null : position,
          signal,
          onBlock: (block, next) => this.#store(block, next),
        });
        return await this.#sync.done;
      } catch (error) {
        if (signal.aborted) return;
        // A block may be missing only for now, so f + 1 replicas must confirm how far to skip.
        if (hasCode(error, "BLOCKS_PRUNED") && watch.pruned >= Math.max(from, history.progress.through + 1)) {
          from = watch.pruned + 1;
          continue;
        }
        const isUpToDate = this.isChecked && history.progress.through >= watch.head;
        if (!isUpToDate) this.#problem = (error as Error).message;
        this.#report();
        await this.#wait(RETRY_MS);
      }
    }
  }

  /** Replicas that all lost their data begin another chain under the same cluster id. Only the hashes reveal that. */
  async #checkChain(): Promise<void> {
    const { history, watch } = this.#options;
    const [last] = history.recent;
    try {
      this.#chain = last === undefined || (await this.#agreedHash(last.seq)) === last.hash ? "same" : "other";
    } catch (error) {
      if (!hasCode(error, "BLOCKS_PRUNED") || watch.pruned < history.progress.through) throw error;
      this.#chain = "same";
    }
    if (this.#chain === "other") {
      const problem = `the replicas do not have the block ${last?.seq} that the gateway stored, so they run another chain`;
      throw new NarsesError("POSITION_INVALID", `${problem}; restart the gateway with another --state`);
    }
    this.#problem = undefined;
    this.#options.onChange();
  }

  /** Returns undefined if the stored position is not in the replicas' chain. */
  async #agreedHash(seq: number): Promise<string | undefined> {
    const { client, history, signal } = this.#options;
    try {
      // The stream below would wait for a block beyond the head, but this call refuses such a position.
      const probe = await syncDatabase(client, { after: history.progress.position, signal, onBlock: () => undefined });
      await Promise.allSettled([probe.close(), probe.done]);
    } catch (error) {
      if (hasCode(error, "POSITION_INVALID")) return undefined;
      throw error;
    }
    for await (const { hash } of client.blocks({ from: seq, to: seq, signal })) return hash;
    return undefined;
  }

  /** It ends if a repair fails. The history then stays damaged, and answers nothing. */
  async #repairDamage(): Promise<void> {
    const { history, signal, note } = this.#options;
    try {
      while (!signal.aborted) {
        if (history.isDamaged) {
          await history.repair();
          this.#prunedAtMs.clear();
        }
        await this.#wait(LOOK_MS);
      }
    } catch (error) {
      note(`The history of payments has stopped: ${(error as Error).message}`);
    }
  }

  async #fillGaps(): Promise<void> {
    const { history, signal } = this.#options;
    const isDue = ({ last }: BlockRange): boolean =>
      performance.now() - (this.#prunedAtMs.get(last) ?? -Infinity) >= RETRY_PRUNED_MS;
    while (!signal.aborted) {
      if (this.isChecked && !history.isDamaged) {
        this.#report();
        // A gap that cannot be filled now stays in `coverage`, and a later round asks for it again.
        for (const gap of history.progress.gaps.filter(isDue).reverse())
          await this.#fill(gap).catch(() => this.#wait(RETRY_MS));
      }
      await this.#wait(LOOK_MS);
    }
  }

  /** Fetches as much of a gap as the replicas have. Their claims only suggest where to try, so a false one hides nothing. */
  async #fill({ first, last }: BlockRange): Promise<void> {
    const { client, watch, signal } = this.#options;
    const starts = watch.prunedClaims.map((seq) => seq + 1).filter((seq) => first < seq && seq <= last);
    for (const from of new Set([first, ...starts.sort((a, b) => a - b)])) {
      try {
        for await (const block of client.blocks({ from, to: last, signal })) {
          this.#prunedAtMs.delete(last);
          await this.#store(block, null);
        }
        return;
      } catch (error) {
        if (!hasCode(error, "BLOCKS_PRUNED")) throw error;
      }
    }
    if (watch.pruned >= last) this.#prunedAtMs.set(last, performance.now());
    else await this.#wait(RETRY_MS);
  }

  async #store(block: DecodedBlock, position: string | null): Promise<void> {
    const { history, onChange } = this.#options;
    await history.add(block, position).catch((error: unknown) => {
      if (hasCode(error, "DATA_CORRUPT")) throw new NarsesError("DATA_CORRUPT", DAMAGED);
      this.#problem = `the history cannot be written (${(error as Error).message}); repair the disk and restart the gateway`;
      throw new NarsesError("DISK_FAILED", this.#problem);
    });
    if (position !== null) this.#problem = undefined;
    onChange();
  }

  /** Notifies the operator when the history's state changes, but not of every block. */
  #report(): void {
    const { note, onChange } = this.#options;
    const { coverage } = this;
    const state = JSON.stringify([coverage.catchingUp, coverage.problem, coverage.gaps.filter(({ pruned }) => pruned)]);
    if (state === this.#reported) return;
    this.#reported = state;
    note(describeCoverage(coverage) || "The history of payments is complete.");
    onChange();
  }

  #wait(ms: number): Promise<void> {
    return pause(ms, undefined, { signal: this.#options.signal }).catch(() => undefined);
  }
}
