/** Searches the history. One request reads a bounded part of it, and says where the next request goes on. */
import type { RecordStore } from "@narses/storage";
import { LEGS_MAX } from "../state-machine/limits.ts";
import { accountHit, type AccountNames } from "./account-names.ts";
import type { BlockSummary, Hit, Movement } from "./api.ts";
import { cursorKey, latestOf, seqKey, under } from "./history-keys.ts";
import type { Cursor, StoredTexts } from "./history-keys.ts";

/** The number of matches in one answer of the ledger's search. */
export const HITS_MAX = 50;
/** The number of blocks with payments that one search request reads. */
const SEARCHED_BLOCKS_MAX = 20_000;
/** One search request reads no further block after this many characters of references and idempotency keys. */
export const SEARCHED_CHARACTERS_MAX = 8_000_000;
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

/** The accounts whose id begins with the text come first. */
async function findAccounts(records: RecordStore, names: AccountNames, wanted: string): Promise<Searched> {
  const hits = new Map<string, Hit>();
  for await (const [key, json] of records.entries({ ...under(`name/${wanted}`), limit: HITS_MAX + 1 })) {
    const hit = accountHit(key, json);
    // A text with a slash can match a key without matching its id.
    if (hit.text.toLowerCase().startsWith(wanted)) hits.set(hit.text, hit);
  }
  for (const hit of names.containing(wanted)) hits.set(hit.text, hit);
  return { hits: [...hits.values()].slice(0, HITS_MAX), truncated: hits.size > HITS_MAX || names.isPartial };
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
export async function search(
  records: RecordStore,
  names: AccountNames,
  wanted: string,
  before: Cursor | undefined,
): Promise<Searched> {
  const accounts = before === undefined ? await findAccounts(records, names, wanted) : undefined;
  const hits = accounts === undefined ? [] : [...(await findBlocks(records, wanted)), ...accounts.hits];
  const next = await addPayments(records, wanted, before, hits);
  const truncated = next !== undefined || hits.length > HITS_MAX || accounts?.truncated === true;
  return { hits: hits.slice(0, HITS_MAX), truncated, next };
}
