/**
 * The schemas of the fields of operations, questions and genesis. Every error message is written here rather than taken
 * from zod, because a refusal is part of the replicated result.
 */
import * as z from "zod";
import { DECIMALS_MAX } from "../amount.ts";
import {
  ACCOUNTS_MAX,
  GRANT_ENTRIES_MAX,
  IDEMPOTENCY_KEY_LENGTH_MAX,
  MEMO_LENGTH_MAX,
  NAME_LENGTH_MAX,
  REFERENCE_LENGTH_MAX,
} from "./limits.ts";
import { ACCOUNT_ID_PATTERN, ASSET_CODE_PATTERN, IBAN_PREFIX_PATTERN, type Opening, type Party } from "./operations.ts";

const text = (rule: string, pattern: RegExp): z.ZodString => z.string({ error: rule }).regex(pattern, { error: rule });
export const accountId: z.ZodString = text(
  "must be an account id: 1 to 64 of A-Z a-z 0-9 . _ : @ -, starting with a letter or digit",
  ACCOUNT_ID_PATTERN,
);
export const assetCode: z.ZodString = text(
  "must be an asset code: 2 to 12 of A-Z 0-9, starting with a letter",
  ASSET_CODE_PATTERN,
);
export const publicKey: z.ZodString = text("must be a public key: 64 lower-case hex digits", /^[0-9a-f]{64}$/);
const printable = (max: number): z.ZodString =>
  text(
    `must be 1 to ${max} characters without control characters`,
    new RegExp(`^[^\\u0000-\\u001f\\u007f-\\u009f]{1,${max}}$`),
  );
export const name: z.ZodString = printable(NAME_LENGTH_MAX);
export const reference: z.ZodString = printable(REFERENCE_LENGTH_MAX);
export const memo: z.ZodString = printable(MEMO_LENGTH_MAX);
export const idempotencyKey: z.ZodString = text(
  `must be 1 to ${IDEMPOTENCY_KEY_LENGTH_MAX} printable ASCII characters without spaces`,
  new RegExp(`^[!-~]{1,${IDEMPOTENCY_KEY_LENGTH_MAX}}$`),
);
/** Checks only that the amount is a string. `parseAmount` validates it once the asset is known. */
export const amount: z.ZodString = z.string({
  error: 'must be decimal text in quotes, for example "12.50", never a JSON number',
});
export const integer = (min: number, max: number): z.ZodNumber => {
  const error = `must be an integer from ${min} to ${max}`;
  return z.number({ error }).int({ error }).min(min, { error }).max(max, { error });
};
export const decimals: z.ZodNumber = integer(0, DECIMALS_MAX);

/**
 * The schema of a list. `ifEmpty` is the error for an empty one. A refusal names only the first problem, so a long
 * list is cut behind it: describing 250,000 invalid entries would take seconds.
 */
export function listOf<T extends z.ZodType>(item: T, max: number, ifEmpty?: string): z.ZodType<z.output<T>[]> {
  const list = z.array(item, { error: "must be a list" }).max(max, { error: `must have at most ${max} entries` });
  const cut = (value: unknown): unknown => {
    if (!Array.isArray(value) || value.length <= max) return value;
    const invalid = value.findIndex((entry) => !item.safeParse(entry).success);
    return value.slice(0, Math.max(max, invalid) + 1);
  };
  return z.preprocess(cut, ifEmpty === undefined ? list : list.min(1, { error: ifEmpty }));
}

export const opening: z.ZodType<Opening> = z.strictObject({ asset: assetCode, amount });

export const digest: z.ZodString = text("must be 24 lower-case hex digits", /^[0-9a-f]{24}$/);
export const prefix: z.ZodString = text(
  "must be the beginning of an account id, or of an IBAN with ?? for its check digits",
  new RegExp(`${ACCOUNT_ID_PATTERN.source}|${IBAN_PREFIX_PATTERN.source}`),
);

export const signature: z.ZodString = text("must be a signature: 128 lower-case hex digits", /^[0-9a-f]{128}$/);

export function partiesWith(
  prefixSchema: z.ZodString,
  { hasManagers = false }: { readonly hasManagers?: boolean } = {},
): z.ZodType<readonly Party[]> {
  const party = z.strictObject(
    {
      name,
      keys: listOf(publicKey, GRANT_ENTRIES_MAX),
      prefixes: listOf(prefixSchema, GRANT_ENTRIES_MAX),
      accountsMax: integer(0, ACCOUNTS_MAX),
      ...(hasManagers && { manager: publicKey.optional() }),
    },
    { error: "must be a party: name, keys, prefixes, accountsMax" },
  );
  return listOf(party as z.ZodType<Party>, GRANT_ENTRIES_MAX);
}
export const parties: z.ZodType<readonly Party[]> = partiesWith(prefix, { hasManagers: true });
export const revision: z.ZodNumber = integer(0, Number.MAX_SAFE_INTEGER);
