/**
 * A mapping is a small, strictly validated JSON file that turns the columns of a bank's export into payments. A source
 * is a column name, a constant { "value": … }, or a list of both whose values are joined.
 */
import * as z from "zod";
import { firstProblem } from "../state-machine/schemas.ts";
import { DATE_FORMATS, type DateFormat } from "./date.ts";
import type { DecimalMark } from "./number.ts";
import { SEPARATORS, type Separator } from "./parse.ts";
import { visible } from "@narses/admin";
import { isEncoding } from "./text.ts";

type Part = string | { readonly value: string };
export type Source = Part | readonly Part[];
/** Returns the parts of a source as a list. */
export const partsOf = (source: Source | undefined): readonly Part[] =>
  source === undefined ? [] : Array.isArray(source) ? (source as readonly Part[]) : [source as Part];

export interface Mapping {
  /** The payer and the payee. The alternative is `account` and `other`. */
  readonly from?: Source | undefined;
  readonly to?: Source | undefined;
  /** The account whose movements the file lists, and the other party of each. */
  readonly account?: Source | undefined;
  readonly other?: Source | undefined;
  /** Either one signed `amount` column, in which a minus means that `account` pays, or `debit` and `credit` columns. */
  readonly amount?: string | undefined;
  readonly debit?: string | undefined;
  readonly credit?: string | undefined;
  /** For unsigned amounts, the values by column which mean that `account` pays, such as { "S/H": ["S"] }. */
  readonly pays?: Readonly<Record<string, readonly string[]>> | undefined;
  /** By default the asset is that of `--asset`, or the only one of the ledger. */
  readonly asset?: Source | undefined;
  readonly reference?: Source | undefined;
  /** The column of ids, which must be unique in the file. Without it, a payment is identified by its content. */
  readonly id?: string | undefined;
  readonly date?: string | undefined;
  readonly dateFormat?: DateFormat | undefined;
  /** By default the decimal mark is inferred from the amounts. */
  readonly decimal?: DecimalMark | undefined;
  readonly separator?: Separator | undefined;
  readonly encoding?: string | undefined;
  /** The number of lines above the header. By default the header is found by its column names. */
  readonly skipLines?: number | undefined;
  /** The rows to skip, as values by column, such as { "Status": ["Pending"] }. */
  readonly skipRows?: Readonly<Record<string, readonly string[]>> | undefined;
}

/** The placeholder for a value that `--guess` could not infer. */
export const TO_FILL_IN = "?";

const column = z.string({ error: "must be the name of a column" }).min(1, { error: "must be the name of a column" });
const part = z.union([column, z.strictObject({ value: z.string() })]);
const source = z.union([part, z.array(part).min(1)], {
  error: 'must be the name of a column, {"value": "…"}, or a list of them',
});
const valuesOf = z.record(column, z.array(z.string()), { error: 'must be like {"Status": ["Pending"]}' });
const oneOf = <T extends string>(values: readonly [T, ...T[]]): z.ZodType<T> =>
  z.enum(values, {
    error: `must be one of ${values.map((value) => JSON.stringify(value)).join(", ")}`,
  }) as unknown as z.ZodType<T>;

const SCHEMA: z.ZodType<Mapping> = z.strictObject({
  from: source.optional(),
  to: source.optional(),
  account: source.optional(),
  other: source.optional(),
  amount: column.optional(),
  debit: column.optional(),
  credit: column.optional(),
  pays: valuesOf.optional(),
  asset: source.optional(),
  reference: source.optional(),
  id: column.optional(),
  date: column.optional(),
  dateFormat: oneOf(DATE_FORMATS as unknown as [DateFormat, ...DateFormat[]]).optional(),
  decimal: oneOf([".", ","]).optional(),
  separator: oneOf(Object.keys(SEPARATORS) as [Separator, ...Separator[]]).optional(),
  encoding: z
    .string()
    .refine(isEncoding, { error: "is not an encoding that this machine supports; use a name such as windows-1252" })
    .optional(),
  skipLines: z.int({ error: "must be a number of lines" }).min(0).max(1_000).optional(),
  skipRows: valuesOf.optional(),
});

/** Checks that the fields are consistent with each other. Returns the first problem, or undefined. */
function contradiction(m: Mapping): string | undefined {
  const sources = { from: m.from, to: m.to, account: m.account, other: m.other, asset: m.asset };
  const open = Object.entries(sources).find(([, source]) =>
    partsOf(source).some((part) => typeof part === "object" && part.value === TO_FILL_IN),
  );
  if (open !== undefined) return `"${open[0]}" is still to be filled in`;
  const lists = { amount: [m.amount], pays: Object.values(m.pays ?? {}), skipRows: Object.values(m.skipRows ?? {}) };
  const openList = Object.entries(lists).find(([, values]) => values.flat().includes(TO_FILL_IN));
  if (openList !== undefined) return `"${openList[0]}" is still to be filled in`;
  const named = (...fields: readonly (keyof Mapping)[]): boolean => fields.every((field) => m[field] !== undefined);
  const statement = named("account", "other") && !named("from") && !named("to");
  const list = named("from", "to") && !named("account") && !named("other");
  if (statement === list) return 'give either "from" and "to", or "account" (whose statement it is) and "other"';
  if (named("amount") ? named("debit") || named("credit") : !named("debit", "credit"))
    return 'give either "amount", or "debit" and "credit"';
  if (list && !named("amount"))
    return '"debit" and "credit" need "account" and "other": the two columns decide which of these accounts pays';
  if (named("pays") && !(statement && named("amount"))) return '"pays" needs "account", "other" and "amount"';
  if (named("date") !== named("dateFormat")) return '"date" and "dateFormat" go together';
  return undefined;
}

export type ReadMapping = { readonly mapping: Mapping } | { readonly problem: string };

/** The most characters in a mapping file. */
const MAPPING_LENGTH_MAX = 65_536;

/** Parses a mapping file. A problem is a clause that follows the file's name in a message. */
export function readMapping(text: string): ReadMapping {
  if (text.length > MAPPING_LENGTH_MAX)
    return { problem: `is longer than ${MAPPING_LENGTH_MAX} characters, which is too long for a mapping` };
  let value: unknown;
  try {
    value = JSON.parse(text.replace(/^\uFEFF/, ""));
  } catch (error) {
    return { problem: `is not JSON: ${visible(error instanceof Error ? error.message : String(error))}` };
  }
  const parsed = SCHEMA.safeParse(value);
  if (!parsed.success) {
    const { field, problem } = firstProblem(parsed.error);
    return {
      problem:
        field === ""
          ? problem
          : `${JSON.stringify(field)} ${problem === "Invalid input" ? "is missing or malformed" : problem}`,
    };
  }
  const problem = contradiction(parsed.data);
  return problem === undefined ? { mapping: parsed.data } : { problem };
}

/** Every column that a mapping names. */
export function columnsOf(m: Mapping): readonly string[] {
  const sources = [m.from, m.to, m.account, m.other, m.asset, m.reference]
    .flatMap(partsOf)
    .filter((part) => typeof part === "string");
  const single = [m.amount, m.debit, m.credit, m.id, m.date].filter((name) => name !== undefined);
  return [...new Set([...sources, ...single, ...Object.keys(m.pays ?? {}), ...Object.keys(m.skipRows ?? {})])];
}
