/** Searches the history. One request reads a bounded part of it, and says where the next request goes on. */
import type { RecordStore } from "@narses/storage";
import { LEGS_MAX } from "../state-machine/limits.ts";
import type { BlockSummary, Hit, Movement } from "./api.ts";
import { cursorKey, latestOf, seqKey, under } from "./history-keys.ts";
import type { Cursor, StoredAccount, StoredTexts } from "./history-keys.ts";

/** The number of matches in one answer of the ledger's search. */
export const HITS_MAX = 50;
/** The number of blocks with payments that one search request reads. */
const SEARCHED_BLOCKS_MAX = 20_000;
/** One search request reads no further block after this many characters of references and idempotency keys. */
export const SEARCHED_CHARACTERS_MAX = 8_000_000;
/** The number of accounts in whose ids and names a search looks. It finds the others by the beginning of their id. */
const SEARCHED_ACCOUNTS_MAX = 50_000;
const HASH_PREFIX = /^[0-9a-f]{6,64}$/;

export interface Searched {
  readonly hits: readonly Hit[];
  /** True if there may be further matches. */
  readonly truncated: boolean;
  /** The payments before this location have not been searched. */
  readonly next?: Cursor | undefined;
}

async function findBlocks(records: RecordStore, wanted: string): Promise<readonly Hit[]> {
  const byHash = HASH_PREFIX.test(wanted) ? await latestOf<number>(records, under(`hash/${wanted}`), HITS_MAX) : [];
  const numbers = new Set(/^[1-9]\d*$/.test(wanted) ? [Number(wanted), ...byHash] : byHash);
  const stored = await records.get([...numbers].map((seq) => `block/${seqKey(seq)}`));
  return stored
    .flatMap((text) => (text === undefined ? [] : [JSON.parse(text) as BlockSummary]))
    .map(({ seq, hash }) => ({ kind: "block", seq, text: `block ${seq}, ${hash.slice(0, 16)}…` }));
}

async function findAccounts(records: RecordStore, wanted: string): Promise<Searched> {
  const hits = new Map<string, Hit>();
  for (const prefix of [wanted, ""]) {
    let read = 0;
    for await (const [key, value] of records.entries(under(`name/${prefix}`))) {
      if (hits.size >= HITS_MAX || read++ >= SEARCHED_ACCOUNTS_MAX)
        return { hits: [...hits.values()], truncated: true };
      const id = key.slice(key.lastIndexOf("/") + 1);
      const { name = "" } = JSON.parse(value) as StoredAccount;
      if (id.toLowerCase().includes(wanted) || name.toLowerCase().includes(wanted))
        hits.set(id, { kind: "account", account: id, text: id, ...(name !== "" && { name }) });
    }
  }
  return { hits: [...hits.values()], truncated: false };
}

const hitOf = ({ seq, amount, asset, from, to, reference, idempotencyKey }: Movement): Hit => ({
  kind: "movement",
  seq,
  text: `${amount} ${asset} from ${from} to ${to}: ${reference ?? idempotencyKey ?? ""}`,
});

/** Adds the matching payments to `hits`, latest first. Returns where it stopped, unless it reached the oldest. */
async function addPayments(
  records: RecordStore,
  wanted: string,
  before: Cursor | undefined,
  hits: Hit[],
): Promise<Cursor | undefined> {
  const escaped = JSON.stringify(wanted).slice(1, -1);
  const range = under("texts/", before && seqKey(before.seq + Math.sign(before.position)));
  let blocks = 0;
  let characters = 0;
  for await (const [key, value] of records.entries({ ...range, reverse: true })) {
    const seq = Number(key.slice(range.gte.length));
    if (blocks++ >= SEARCHED_BLOCKS_MAX || characters >= SEARCHED_CHARACTERS_MAX) return { seq: seq + 1, position: 0 };
    characters += value.length;
    if (!value.includes(escaped)) continue;
    for (const [position, reference, idempotencyKey] of (JSON.parse(value) as StoredTexts).toReversed()) {
      if (seq === before?.seq && position >= before.position) continue;
      if (!reference.includes(wanted) && !idempotencyKey.includes(wanted)) continue;
      const legs = await latestOf<Movement>(records, under(`all/${cursorKey({ seq, position })}`), LEGS_MAX);
      if (hits.length > 0 && hits.length + legs.length > HITS_MAX) return { seq, position: position + 1 };
      hits.push(...legs.map(hitOf));
    }
  }
  return undefined;
}

/**
 * Finds blocks by number or hash prefix, accounts by part of their id or name, and payments by part of their reference
 * or idempotency key. `wanted` is in lower case. With `before`, it finds only payments.
 */
export async function search(records: RecordStore, wanted: string, before: Cursor | undefined): Promise<Searched> {
  const accounts = before === undefined ? await findAccounts(records, wanted) : undefined;
  const hits = accounts === undefined ? [] : [...(await findBlocks(records, wanted)), ...accounts.hits];
  const next = await addPayments(records, wanted, before, hits);
  const truncated = next !== undefined || hits.length > HITS_MAX || accounts?.truncated === true;
  return { hits: hits.slice(0, HITS_MAX), truncated, next };
}
