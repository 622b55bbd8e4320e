/**
 * The index of blocks and movements on disk, for lists, statements and search. Clients need not trust the index,
 * because each line names the block that proves it.
 */
import type { DecodedBlock } from "narses";
import type { RecordStore } from "@narses/storage";
import type { Effect } from "../postings/movements.ts";
import { LEGS_MAX } from "../state-machine/limits.ts";
import type { LedgerOperation } from "../state-machine/operations.ts";
import { AccountNames, NAMES } from "./account-names.ts";
import type { BlockRange, BlockSummary, Movement } from "./api.ts";
import { contentsOf } from "./contents.ts";
import { cursorKey, latestOf, movementKeys, nameKey, seqKey, under } from "./history-keys.ts";
import type { Cursor, StoredAccount, StoredTexts } from "./history-keys.ts";
import { search, type Searched } from "./search.ts";

/** The number of lines that a request may ask for. A page has more if it would otherwise end within a transfer. */
export const LINES_MAX = 200;
/** The number of block summaries that stay in memory, for the feed and for comparing the replicas. */
export const BLOCKS_REMEMBERED_MAX = 1_000;

export interface MovementQuery {
  readonly limit: number;
  /** Restricts the result to movements before this position. */
  readonly before?: Cursor | undefined;
  /** If an account is given, `asset` is ignored. */
  readonly account?: string | undefined;
  readonly asset?: string | undefined;
}

export interface Progress {
  /** The latest block, or 0. `position` is what `syncDatabase` gave for it. */
  readonly through: number;
  readonly position: string | null;
  /** The missing blocks below `through`, oldest first. */
  readonly gaps: readonly BlockRange[];
  /** The latest block at the last repair. A gap up to there may still have most of its records. */
  readonly damagedThrough?: number;
}

/** The changes of one atomic write. A key without a value is deleted. */
type Changes = Map<string, string | undefined>;

function withBlock(progress: Progress, seq: number, position: string | null): Progress {
  const { through, gaps } = progress;
  const isSome = ({ first, last }: BlockRange): boolean => first <= last;
  if (seq > through)
    return {
      ...progress,
      through: seq,
      position,
      gaps: [...gaps, { first: through + 1, last: seq - 1 }].filter(isSome),
    };
  const around = gaps.flatMap(({ first, last }) => [
    { first, last: Math.min(last, seq - 1) },
    { first: Math.max(first, seq + 1), last },
  ]);
  return { ...progress, gaps: around.filter(isSome) };
}

/** The operations that are known to leave the owner of every existing account as it is. */
const KEEPS_OWNERS = /^(transfer(\..+)?|issue|redeem|account\.create|run\.begin)$/;

const mayReassign = ({ kind, operation, result }: DecodedBlock["operations"][number]): boolean =>
  kind === "apply" && result.status === "ok" && !KEEPS_OWNERS.test((operation as LedgerOperation).type);

function textsOf(effects: readonly Effect[]): StoredTexts {
  return effects.flatMap(({ at, movements }) => {
    const { reference = "", idempotencyKey = "" } = movements[0] ?? {};
    return reference + idempotencyKey === ""
      ? []
      : [[at.position, reference.toLowerCase(), idempotencyKey.toLowerCase()] as const];
  });
}

async function storedProgress(records: RecordStore): Promise<Progress> {
  const [stored] = await records.get(["progress"]);
  return stored === undefined ? { through: 0, position: null, gaps: [] } : (JSON.parse(stored) as Progress);
}

function allInDoubt({ through, position }: Omit<Progress, "gaps">): Progress {
  return { through, position, gaps: through === 0 ? [] : [{ first: 1, last: through }], damagedThrough: through };
}

/** Writes down that any block of a repaired history may lack records. Even the progress may be lost or outdated. */
export async function admitLoss(records: RecordStore): Promise<void> {
  const stored = await storedProgress(records);
  const [latest] = await latestOf<BlockSummary>(records, under("block/"), 1);
  const through = latest?.seq ?? 0;
  const progress = allInDoubt({ through, position: through === stored.through ? stored.position : null });
  await records.write(new Map([["progress", JSON.stringify(progress)]]));
}

export class History {
  #records: RecordStore;
  readonly #recent: BlockSummary[];
  #progress: Progress;
  #changed: number;
  #reassigned = 0;
  /** The first search loads them. */
  #names: AccountNames | undefined;
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(records: RecordStore, progress: Progress, recent: BlockSummary[]) {
    this.#records = records;
    this.#progress = progress;
    this.#recent = recent;
    this.#changed = progress.through;
  }

  static async open(records: RecordStore): Promise<History> {
    return new History(
      records,
      await storedProgress(records),
      await latestOf(records, under("block/"), BLOCKS_REMEMBERED_MAX),
    );
  }

  /** While this is true, every read and write fails. */
  get isDamaged(): boolean {
    return this.#records.damage !== undefined;
  }

  /**
   * Keeps the intact records of a damaged history, and counts every block as missing until it is read again.
   * @throws NarsesError DATA_CORRUPT if the history keeps failing, or DISK_FAILED.
   */
  repair(): Promise<void> {
    return this.#inTurn(async () => {
      this.#records = await this.#records.reopen();
      this.#progress = allInDoubt(this.#progress);
      this.#names = undefined;
    });
  }

  close(): Promise<void> {
    return this.#inTurn(() => this.#records.close());
  }

  get directory(): string {
    return this.#records.directory;
  }

  get progress(): Progress {
    return this.#progress;
  }

  /** The latest blocks, latest first. */
  get recent(): readonly BlockSummary[] {
    return this.#recent;
  }

  /** No later block of the history contains anything other than questions, so none has changed the state. */
  get changed(): number {
    return this.#changed;
  }

  /** The latest block since the history was opened with which an account may have got another owner, or 0. */
  get reassigned(): number {
    return this.#reassigned;
  }

  /** Stores a block and the progress in one atomic write. A block that fills a gap has no position. */
  add(block: DecodedBlock, position: string | null): Promise<void> {
    return this.#inTurn(() => this.#write(block, position));
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#writing.then(work);
    this.#writing = done.catch(() => undefined);
    return done;
  }

  async #write(block: DecodedBlock, position: string | null): Promise<void> {
    const { seq, hash } = block;
    const { summary, effects } = contentsOf(block);
    const progress = withBlock(this.#progress, seq, position);
    const changes = await this.#changesOf(effects);
    const texts = textsOf(effects);
    if (texts.length > 0) changes.set(`texts/${seqKey(seq)}`, JSON.stringify(texts));
    changes.set(`block/${seqKey(seq)}`, JSON.stringify(summary));
    changes.set(`hash/${hash}`, String(seq));
    changes.set("progress", JSON.stringify(progress));
    await this.#records.write(changes);

    for (const [key, json] of changes)
      if (json !== undefined && key.startsWith(NAMES.gte)) this.#names?.note(key, json);
    const { through } = this.#progress;
    this.#progress = progress;
    if (seq <= through) return;
    if (this.#recent.unshift(summary) > BLOCKS_REMEMBERED_MAX) this.#recent.pop();
    if (summary.operations > summary.questions || seq > through + 1) this.#changed = seq;
    if (seq > through + 1 || block.operations.some(mayReassign)) this.#reassigned = seq;
  }

  async #changesOf(effects: readonly Effect[]): Promise<Changes> {
    const named = effects.flatMap(({ opened, movements }) => [
      ...(opened === undefined ? [] : [opened.id]),
      ...movements.flatMap(({ from, to }) => [from, to]),
    ]);
    const keys = [...new Set(named)].map(nameKey);
    const stored = await this.#records.get(keys);
    const accounts = new Map(keys.map((key, i) => [key, stored[i]]));
    const changes: Changes = new Map(keys.flatMap((key, i) => (stored[i] === undefined ? [[key, "{}"]] : [])));
    for (const { at, opened, movements } of effects) {
      if (opened !== undefined) {
        // A repeated result of "account.create" does not name its first block, so the earliest one counts.
        const other = (JSON.parse(accounts.get(nameKey(opened.id)) ?? "{}") as StoredAccount).opened;
        if (other !== undefined && other.seq < at.seq) {
          // A repair can bring back the movements of a repetition.
          for (const key of movements.flatMap(movementKeys)) changes.set(key, undefined);
          continue;
        }
        const repeated = other === undefined ? [] : movements.map((movement) => ({ ...movement, ...other }));
        for (const key of repeated.flatMap(movementKeys)) changes.set(key, undefined);
        changes.set(nameKey(opened.id), JSON.stringify({ name: opened.name, opened: at } satisfies StoredAccount));
      }
      for (const [leg, movement] of movements.entries()) {
        const value = JSON.stringify(movement);
        for (const key of movementKeys(movement, leg)) changes.set(key, value);
      }
    }
    return changes;
  }

  /** Returns the blocks before block `before`, latest first. */
  blocks({
    before,
    limit,
  }: {
    readonly before?: number | undefined;
    readonly limit: number;
  }): Promise<readonly BlockSummary[]> {
    return latestOf(this.#records, under("block/", before === undefined ? undefined : seqKey(before)), limit);
  }

  /** Returns a page of movements, latest first. `next` is the `before` of the next page, if there is one. */
  async movements({
    limit,
    before,
    account,
    asset,
  }: MovementQuery): Promise<{ readonly movements: readonly Movement[]; readonly next?: Cursor }> {
    const ofAsset = asset === undefined ? "all/" : `asset/${asset}/`;
    const range = under(account === undefined ? ofAsset : `account/${account}/`, before && cursorKey(before));
    const found = await latestOf<Movement>(this.#records, range, limit + LEGS_MAX);
    const last = found[limit - 1];
    // One operation can have several movements at the same position. A page never ends between them.
    const end = found.findIndex(
      ({ seq, position }, i) => i >= limit && (seq !== last?.seq || position !== last.position),
    );
    return last === undefined || end < 0 ? { movements: found } : { movements: found.slice(0, end), next: last };
  }

  async search(text: string, before?: Cursor): Promise<Searched> {
    const names =
      this.#names ?? (await this.#inTurn(async () => (this.#names ??= await AccountNames.load(this.#records))));
    return search(this.#records, names, text.toLowerCase(), before);
  }
}
