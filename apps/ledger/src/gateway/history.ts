/**
 * A bounded in-memory index of the latest blocks and their movements, for lists, statements and search. The oldest
 * entries are dropped. Clients need not trust the index, because each line names the block that proves it.
 */
import type { BlockSummary, Hit, Movement, Movements } from "./api.ts";
import type { Contents } from "./contents.ts";

/** The number of block summaries that are kept. The bytes of a block of any age are fetched from the replicas. */
export const BLOCKS_REMEMBERED_MAX = 20_000;
/** The number of movements that are kept. Those of the oldest blocks are dropped first. */
export const MOVEMENTS_REMEMBERED_MAX = 200_000;
/** The maximum number of newly opened accounts that search knows. The oldest are dropped first. */
export const ACCOUNTS_REMEMBERED_MAX = 50_000;
/** The maximum number of lines in one response. */
export const LINES_MAX = 200;
export const HITS_MAX = 50;

export interface Cursor {
  readonly seq: number;
  readonly position: number;
}

export interface MovementQuery {
  readonly limit: number;
  /** Restricts the result to movements before this position. */
  readonly before?: Cursor | undefined;
  readonly account?: string | undefined;
  readonly asset?: string | undefined;
}

const isBefore = (movement: Movement, { seq, position }: Cursor): boolean =>
  movement.seq < seq || (movement.seq === seq && movement.position < position);

export class History {
  readonly #blocks: BlockSummary[] = [];
  readonly #movements: Movement[] = [];
  readonly #accounts = new Set<string>();
  #requests = new Set<string>();
  #olderRequests = new Set<string>();
  #since = 0;
  #changed = 0;

  /** The first block that is known. */
  get since(): number {
    return this.#since;
  }

  get last(): BlockSummary | undefined {
    return this.#blocks.at(-1);
  }

  /** The last block that contains anything other than questions, and so may have changed the state. */
  get changed(): number {
    return this.#changed;
  }

  /** Adds a block. Blocks must be added in order. After a gap, the history begins anew. */
  add({ summary, movements, opened }: Contents): void {
    if (this.last?.seq !== summary.seq - 1) {
      this.#blocks.length = 0;
      this.#movements.length = 0;
      this.#since = summary.seq;
      this.#changed = summary.seq - 1;
    }
    this.#blocks.push(summary);
    this.#movements.push(...movements);
    if (summary.operations > summary.questions) this.#changed = summary.seq;
    for (const id of opened) this.#accounts.add(id);
    this.#forget();
  }

  /** Returns true only the first time that it sees a request. It remembers at least as many requests as movements. */
  isFirst(request: string): boolean {
    if (this.#requests.has(request) || this.#olderRequests.has(request)) return false;
    if (this.#requests.size >= MOVEMENTS_REMEMBERED_MAX)
      [this.#olderRequests, this.#requests] = [this.#requests, new Set()];
    this.#requests.add(request);
    return true;
  }

  /** Returns the hash of a block, or undefined if the block is too old or has not arrived yet. */
  hashOf(seq: number): string | undefined {
    return this.#blocks[seq - this.#since]?.hash;
  }

  /** Returns the blocks before block `before`, latest first. */
  blocks({ before, limit }: { readonly before?: number | undefined; readonly limit: number }): readonly BlockSummary[] {
    const end =
      before === undefined ? this.#blocks.length : Math.max(0, Math.min(this.#blocks.length, before - this.#since));
    return this.#blocks.slice(Math.max(0, end - limit), end).reverse();
  }

  /** Returns a page of movements, latest first. */
  movements({ limit, before, account, asset }: MovementQuery): Movements {
    const found: Movement[] = [];
    for (let i = this.#movements.length - 1; i >= 0; i--) {
      const movement = this.#movements[i];
      if (movement === undefined || (before !== undefined && !isBefore(movement, before))) continue;
      if (account !== undefined && movement.from !== account && movement.to !== account) continue;
      if (asset !== undefined && movement.asset !== asset) continue;
      const last = found.at(-1);
      // One operation can have several movements at the same position. A page never ends between them.
      if (
        last !== undefined &&
        found.length >= limit &&
        (last.seq !== movement.seq || last.position !== movement.position)
      ) {
        return { movements: found, before: `${last.seq}.${last.position}`, since: this.#since };
      }
      found.push(movement);
    }
    return { movements: found, since: this.#since };
  }

  /**
   * Finds blocks by number or hash prefix, accounts by part of their id, and payments by part of their reference or
   * idempotency key. The search ignores letter case.
   */
  search(text: string): readonly Hit[] {
    const wanted = text.toLowerCase();
    const hits: Hit[] = this.#blocks
      .filter(({ seq, hash }) => String(seq) === wanted || (wanted.length >= 6 && hash.startsWith(wanted)))
      .map(({ seq, hash }) => ({ kind: "block", seq, text: `block ${seq}, ${hash.slice(0, 16)}…` }));
    const accounts = new Set([...this.#accounts].filter((id) => id.toLowerCase().includes(wanted)));
    const movements: Hit[] = [];
    for (let i = this.#movements.length - 1; i >= 0 && movements.length < HITS_MAX; i--) {
      const movement = this.#movements[i];
      if (movement === undefined) continue;
      const { from, to, reference, idempotencyKey, amount, asset, seq } = movement;
      for (const id of [from, to]) if (accounts.size < HITS_MAX && id.toLowerCase().includes(wanted)) accounts.add(id);
      if (![reference, idempotencyKey].some((field) => field?.toLowerCase().includes(wanted) === true)) continue;
      movements.push({
        kind: "movement",
        seq,
        text: `${amount} ${asset} from ${from} to ${to}: ${reference ?? idempotencyKey ?? ""}`,
      });
    }
    return [
      ...hits,
      ...[...accounts].map((id): Hit => ({ kind: "account", account: id, text: id })),
      ...movements,
    ].slice(0, HITS_MAX);
  }

  #forget(): void {
    // Entries are dropped in batches, because shifting the arrays for every new block would be expensive.
    const tooMany =
      this.#blocks.length > 1.1 * BLOCKS_REMEMBERED_MAX || this.#movements.length > 1.1 * MOVEMENTS_REMEMBERED_MAX;
    if (tooMany) {
      const byMovements = this.#movements.at(-MOVEMENTS_REMEMBERED_MAX)?.seq ?? 0;
      const byBlocks = this.#blocks.at(-BLOCKS_REMEMBERED_MAX)?.seq ?? 0;
      this.#since = Math.min(Math.max(byMovements + 1, byBlocks), this.last?.seq ?? 0);
      this.#blocks.splice(
        0,
        this.#blocks.findIndex(({ seq }) => seq >= this.#since),
      );
      const first = this.#movements.findIndex(({ seq }) => seq >= this.#since);
      this.#movements.splice(0, first < 0 ? this.#movements.length : first);
    }
    for (const id of this.#accounts) {
      if (this.#accounts.size <= ACCOUNTS_REMEMBERED_MAX) return;
      this.#accounts.delete(id);
    }
  }
}
