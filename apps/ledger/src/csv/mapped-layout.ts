/**
 * Reads the rows of any table through a mapping. The direction of a payment follows from the amount's sign or from its
 * column.
 */
import { hash } from "node:crypto";
import { REFERENCE_LENGTH_MAX } from "../state-machine/limits.ts";
import { DATE_FORMATS, dateFormatsOf, dueOn, hasFormat, readDate, type DateFormat } from "./date.ts";
import {
  checkPayment,
  withoutCurrency,
  type FormatOptions,
  type Layout,
  type Payment,
  type ReadRow,
  type Row,
} from "./formats.ts";
import { asAscii, characterName, idFault, ungroupedIban } from "./id-fault.ts";
import { columnsOf, partsOf, type Mapping, type Source } from "./mapping.ts";
import { quoted } from "./problem.ts";
import { asciiOf, textOf } from "./resaved.ts";

type Problem = { readonly field: string; readonly reason: string };

/** Returns the column that an error message should name. */
const columnOf = (source: Source | undefined): string =>
  partsOf(source).findLast((part) => typeof part === "string") ?? "";

const valueOf = (row: Row, source: Source | undefined, glue: string, tidy = (text: string): string => text): string =>
  partsOf(source)
    .map((part) => tidy(typeof part === "string" ? row.cell(part) : part.value))
    .filter((text) => text !== "")
    .join(glue);

/**
 * Removes the spaces between the digit groups of account numbers and IBANs. Names keep their spaces, so they are
 * refused as account ids.
 */
const withoutGroups = (text: string): string =>
  /^[A-Za-z]{0,4}[\d\s]+$/.test(text) || /^[A-Z]{2}\d{2}[\sA-Z0-9]+$/.test(text) ? text.replace(/\s/g, "") : text;

interface Signed {
  readonly column: string;
  readonly negative: boolean;
  /** The amount without its sign. */
  readonly text: string;
}

/**
 * Splits the sign from an amount written as -12,50 or 12,50- or (12,50) or −12,50 € or EUR -12.50. A foreign currency
 * sign stays in the text, so the amount is refused later.
 */
function signed(row: Row, m: Mapping, column: string): Signed {
  const bare = withoutCurrency(row.cell(column), valueOf(row, m.asset, ""));
  const negative = /^[-−–(]|[-−]$/.test(bare);
  return { column, negative, text: bare.replace(/^[-−–+(]|[-−+)]$/g, "").trim() };
}

/** An amount, and whether `account` pays it. */
type Movement = Signed & { readonly pays: boolean };

const isZero = (text: string): boolean => /^[0.,\s]*$/.test(text);

const REVERSAL = "is negative, although a column already gives the direction; if it is a reversal, enter it by hand";

/** Reads a single amount column. Either the sign or another column decides who pays. */
function fromOneColumn(row: Row, m: Mapping, column: string): Movement | Problem {
  const amount = signed(row, m, column);
  if (m.from !== undefined) {
    if (!amount.negative) return { ...amount, pays: true };
    return {
      field: column,
      reason: `${quoted(row.cell(column))} is negative; amounts are positive, the direction says who pays`,
    };
  }
  if (m.pays === undefined) return { ...amount, pays: amount.negative };
  if (amount.negative) return { field: column, reason: `${quoted(row.cell(column))} ${REVERSAL}` };
  const marks = Object.entries(m.pays);
  if (marks.some(([name, values]) => values.includes(row.cell(name)))) return { ...amount, pays: true };
  // Any other value means that the account is paid, so a mark in another spelling would reverse the payment.
  const [field] =
    marks.find(([name, values]) => values.some((value) => value.toLowerCase() === row.cell(name).toLowerCase())) ?? [];
  if (field === undefined) return { ...amount, pays: false };
  return {
    field,
    reason: `is ${quoted(row.cell(field))}, which "pays" in the mapping spells differently; add it there`,
  };
}

/** Reads separate debit and credit columns, of which exactly one must be filled. A debit may have a minus sign. */
function fromTwoColumns(
  row: Row,
  m: Mapping,
  [debitColumn, creditColumn]: readonly [string, string],
): Movement | Problem {
  const debit = signed(row, m, debitColumn);
  const credit = signed(row, m, creditColumn);
  if (isZero(debit.text) && isZero(credit.text))
    return { field: debitColumn, reason: `and ${creditColumn} are both empty` };
  if (!isZero(debit.text) && !isZero(credit.text))
    return { field: debitColumn, reason: `and ${creditColumn} both have an amount` };
  if (isZero(credit.text)) return { ...debit, pays: true };
  return credit.negative
    ? { field: creditColumn, reason: `${quoted(row.cell(creditColumn))} ${REVERSAL}` }
    : { ...credit, pays: false };
}

const movement = (row: Row, m: Mapping): Movement | Problem =>
  m.amount === undefined ? fromTwoColumns(row, m, [m.debit ?? "", m.credit ?? ""]) : fromOneColumn(row, m, m.amount);

const skips = (row: Row, m: Mapping): boolean =>
  Object.entries(m.skipRows ?? {}).some(([column, values]) => values.includes(row.cell(column)));

type Sides = {
  readonly from: readonly [column: string, id: string];
  readonly to: readonly [column: string, id: string];
};

function parties(row: Row, m: Mapping, pays: boolean): Sides | Problem {
  const sideOf = (source: Source | undefined): readonly [string, string] => [
    columnOf(source),
    withoutGroups(valueOf(row, source, ":", ungroupedIban)),
  ];
  const own = sideOf(m.from ?? m.account);
  const other = sideOf(m.to ?? m.other);
  for (const [[field, id], source] of [
    [own, m.from ?? m.account],
    [other, m.to ?? m.other],
  ] as const) {
    if (id === "") return { field, reason: "is empty, but it must name an account" };
    const fault = idFault(id);
    if (fault === undefined) continue;
    const columns = partsOf(source).filter((part) => typeof part === "string");
    const faulty = columns.find((column) => idFault(row.cell(column)) === fault);
    return { field: faulty ?? field, reason: `${quoted(id)} is not a valid account id: ${fault}` };
  }
  return pays ? { from: own, to: other } : { from: other, to: own };
}

const digest = (...parts: readonly unknown[]): string => hash("sha256", JSON.stringify(parts)).slice(0, 16);

/**
 * Derives an id from a line's content, with a counter that distinguishes identical lines in one file. `facts` are
 * further values, such as an invoice number, that make the line another payment and not another text for the same one.
 */
export function idFromContent(
  { from, to, asset, minor, reference }: Payment,
  date: string,
  counts: Map<string, number>,
  facts: readonly string[] = [],
): string {
  const moved = [from, to, asset, minor.toString(), ...facts];
  const content =
    date === "" ? [digest(...moved, asciiOf(reference))] : [date, digest(...moved), digest(textOf(reference))];
  // The first id also serves as the key, so that the counters hold no strings of their own.
  const first = [...content, 1].join(".");
  const nth = (counts.get(first) ?? 0) + 1;
  counts.set(first, nth);
  return nth === 1 ? first : [...content, nth].join(".");
}

/**
 * Returns the part of a derived id that covers the date, parties and amount. Banks and spreadsheets may change a
 * movement's text, but not these.
 */
export const movementOf = (id: string): string | undefined =>
  /^(\d{4}-\d\d-\d\d\.[0-9a-f]{16})\.[0-9a-f]{16}\.\d+$/.exec(id)?.[1];

/** Returns whether the id was derived by `idFromContent`, with or without a date. */
export const isDerivedId = (id: string): boolean => /^(?:\d{4}-\d\d-\d\d\.[0-9a-f]{16}\.)?[0-9a-f]{16}\.\d+$/.test(id);

/** Explains why a cell is no date in the mapping's format, and what would help. */
function dateFault(text: string, format: DateFormat): string {
  const fitting = dateFormatsOf([text]);
  const cause = `is ${quoted(text)}, which is not a date in the format ${format}`;
  if (fitting.length > 0) return `${cause}; set "dateFormat" in the mapping to ${fitting.join(" or ")}`;
  if (hasFormat(text, format)) return `is ${quoted(text)}, but there is no such day`;
  if (!/\d/.test(text)) return `${cause}; use "skipRows" to skip rows that are not payments`;
  return `${cause}; save the dates in a format that "dateFormat" can name: ${DATE_FORMATS.join(", ")}`;
}

function readMapped(
  row: Row,
  m: Mapping,
  { counts, options }: { readonly counts: Map<string, number>; readonly options: FormatOptions },
): ReadRow {
  if (skips(row, m)) return undefined;
  let date = "";
  if (m.date !== undefined && m.dateFormat !== undefined) {
    date = readDate(row.cell(m.date), m.dateFormat) ?? "";
    if (date === "") return { field: m.date, reason: dateFault(row.cell(m.date), m.dateFormat) };
  }
  const moved = movement(row, m);
  if ("reason" in moved) return moved;
  const sides = parties(row, m, moved.pays);
  if ("reason" in sides) return sides;
  const id = m.id === undefined ? "" : row.cell(m.id);
  const [foreign] = /[^ -~]/u.exec(asAscii(id)) ?? [];
  if (m.id !== undefined && foreign !== undefined)
    return {
      field: columnOf(m.id),
      reason: `is ${quoted(id)}, which has ${characterName(foreign)}; use only letters, digits and the marks of ASCII in an id`,
    };
  if (m.id !== undefined && !/^[!-9;-~]{1,64}$/.test(asAscii(id)))
    return {
      field: m.id,
      reason: `is ${quoted(id)}; an id has 1 to 64 printable characters without spaces and colons`,
    };
  const reference = valueOf(row, m.reference, " ").replace(/\s+/g, " ").slice(0, REFERENCE_LENGTH_MAX);
  const read = checkPayment(
    {
      id: [m.id ?? "", id],
      ...sides,
      asset: [columnOf(m.asset), valueOf(row, m.asset, "")],
      amount: [moved.column, moved.text],
      reference: [columnOf(m.reference), reference],
    },
    row,
    options,
  );
  if ("reason" in read) return read;
  const { payment } = read;
  return { payment: { ...payment, id: id === "" ? idFromContent(payment, date, counts) : payment.id, ...dueOn(date) } };
}

/** Creates a layout for one pass over one file. It cannot be reused, because it counts identical lines. */
export function mappedLayout(mapping: Mapping): Layout {
  const counts = new Map<string, number>();
  let withAsset: Mapping | undefined;
  return {
    name: "mapped",
    columns: columnsOf(mapping),
    idColumn: mapping.id,
    amounts: [mapping.amount, mapping.debit, mapping.credit].filter((column) => column !== undefined),
    lacksAsset: mapping.asset === undefined,
    read: (row, options) => {
      withAsset ??= { ...mapping, asset: mapping.asset ?? { value: options.asset ?? "" } };
      return readMapped(row, withAsset, { counts, options });
    },
  };
}
