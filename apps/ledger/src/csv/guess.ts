/**
 * Proposes a mapping from a file's header and cells, using the column names that banks commonly use. Anything that it
 * cannot infer is left as "?", which no import accepts.
 */
import { detached } from "./detached.ts";
import { dateFormatsOf } from "./date.ts";
import { HOME_BANK } from "./formats.ts";
import { TO_FILL_IN, type Source } from "./mapping.ts";
import { decimalMarkOf } from "./number.ts";
import { quoted, type LineProblem } from "./problem.ts";
import { statementProblem } from "./statements.ts";
import { columnKey, findTable, type Table } from "./table.ts";
import { readText } from "./text.ts";

/**
 * The column names for each role, in lower case with underscores. Roles are assigned in this order, and each takes the
 * first matching column that has no role yet.
 */
const NAMES = {
  direction: /^(soll\/haben|soll_haben|s\/h|dr\/cr|d\/c|debit\/credit|credit\/debit|af_bij|af\/bij|debitcredit)/,
  debit: /^(soll|d[ée]bit(?!or)|belastung|ausgang|ausgaben|paid_out|money_out|withdrawal|cargo|abhebung|dare)/,
  credit: /^(haben|cr[ée]dit(?!or)|gutschrift|eingang|einnahmen|paid_in|money_in|deposit|abono|avere)/,
  amount:
    /^(betrag|umsatz(?!art|typ)|amount|(transaction|payment|transfer)_amount|importe|importo|montant|bedrag|bel[oø]pp?|bel[øo]b|kwota|[čc][áa]stka|summe)/,
  date: /^(buchungstag|buchungsdatum|buchung$|booking_date|transaction_date|posting_date|date|datum|fecha|data|dato|completed_date|boekdatum)/,
  asset: /^(w[äa]e?hrung|currency|ccy|devise|divisa|moneda|valuta$|waluta|m[ěe]na)/,
  from: /^((debtor|payer|from|sender)_(account|iban)|account_from$)/,
  to: /^((creditor|payee|to|recipient|beneficiary)_(account|iban)|account_to$|empf[äa]e?nger_?iban|iban_(des_)?empf)/,
  fromName: /^(debtor|payer|from|sender)$/,
  toName: /^(creditor|payee|to|recipient|beneficiary)$/,
  fromBank: /^((debtor|payer|from|sender)_(bank(_code)?|sort_code)|bank_from)$/,
  toBank: /^((creditor|payee|to|recipient|beneficiary)_(bank(_code)?|sort_code)|bank_to)$/,
  account:
    /^(auftragskonto|eigene[sr]?_(konto|iban)|(own|my)_(account|iban)|iban_auftragskonto|rekening$|numer_rachunku)|(iban|kontonummer)((?!iban|kontonummer).)*(inhaber|holder)|(inhaber|holder)((?!inhaber|holder).)*iban/,
  other:
    /(gegenkonto|tegenrekening|counterparty_(account|iban)|counter_account|protistrany|contrapartida|other_account)/,
  // These names do not say whose account the column holds.
  iban: /(iban|kontonummer)/,
  number: /^(account_number|account(_no|_nr)?$)/,
  bank: /^(blz|bankleitzahl|bank_code|k[óo]d_banky)/,
  sortCode: /^(sort_code|routing_number|bsb)$/,
  reference:
    /^(verwendungszweck|reference|payment_reference|description|transaction_description|memo|details|narrative|purpose|concepto|causale|libell[ée]|mededelingen|zpr[áa]va)/,
  text: /^(buchungstext|omschrijving|text)$/,
  id: /^(payment|transaction|transaktions?|order|umsatz)_?(id|nummer|number|code|nr)$/,
  status: /^(status|state|zustand)$/,
} as const;
type Role = keyof typeof NAMES;
type Roles = Partial<Readonly<Record<Role, string>>>;

const PAYS = /^(s|soll|d|dr|debit|dbit|af|lastschrift|belastung)$/i;
const RECEIVES = /^(h|haben|c|cr|credit|crdt|bij|gutschrift)$/i;
const BOOKED = /^(gebucht|booked|completed?|abgeschlossen|cleared|posted|settled|executed|ausgeführt|paid|ok)$/i;
const PENDING = /^(vorgemerkt|pending|offen|reserved|reverted|declined|failed|cancell?ed|storniert)$/i;

/** Words may be joined in any way, as in AccountNumber, ACCOUNTNUMBER and Account.Number, so the joints are ignored. */
const PATTERNS = new Map(
  Object.entries(NAMES).map(([role, { source }]) => [role as Role, new RegExp(source.replace(/_\??/g, ""))]),
);
const withoutJoints = (name: string): string => columnKey(name).replace(/[_.]/g, "");
const isNamedAs = (role: Role, name: string): boolean => PATTERNS.get(role)?.test(withoutJoints(name)) === true;

/** Returns the roles of a row that names amounts, and that has at least `known` names with a role. */
function rolesOf(cells: readonly string[], known: number): Roles | undefined {
  const free = new Map([...new Set(cells)].map((cell) => [cell, withoutJoints(cell)]));
  const roles: Partial<Record<Role, string>> = {};
  for (const [role, pattern] of PATTERNS) {
    const [name] = free.entries().find(([, key]) => pattern.test(key)) ?? [];
    if (name === undefined) continue;
    roles[role] = name;
    free.delete(name);
  }
  // A column such as "Payee" holds the account only if no column is named more exactly.
  if (roles.fromName !== undefined) roles.from ??= roles.fromName;
  if (roles.toName !== undefined) roles.to ??= roles.toName;
  const hasAmount = roles.amount !== undefined || (roles.debit !== undefined && roles.credit !== undefined);
  return hasAmount && new Set(Object.values(roles)).size >= known ? roles : undefined;
}

/** Accepts a header of which only the amounts are known. A row such as "Amount;12,50" is a title, not a header. */
const sparseRolesOf = (cells: readonly string[]): Roles | undefined =>
  cells.length > 1 && !cells.some((cell) => /\d\d|^\W*\d/.test(cell)) ? rolesOf(cells, 1) : undefined;

export interface Guess {
  /** The content of a mapping file. The user must fill in the fields that hold "?". */
  readonly mapping: Readonly<Record<string, unknown>>;
  /** A hint for each field that must be filled in. */
  readonly toFillIn: readonly string[];
  /** The columns that the mapping does not read, each with its first few values. A fee or a status may be among them. */
  readonly unused: readonly { readonly column: string; readonly values: readonly string[] }[];
}

const VALUES_SHOWN = 3;

/** A table with what one pass over its rows has shown. */
interface Surveyed extends Table<Roles> {
  readonly rowCount: number;
  /** The different values of each column. Of a column whose values decide nothing, only the first few are kept. */
  readonly values: readonly (readonly string[])[];
  /** The position of the first column with each name. */
  readonly positions: ReadonlyMap<string, number>;
}

/** Returns a problem if the table exceeds a limit. The import reports a malformed row, so it is skipped here. */
function survey(table: Table<Roles>): Surveyed | LineProblem {
  const { debit, credit, direction, asset, status, date, id } = table.found;
  const deciding = new Set([debit, credit, direction, asset, status, date, id]);
  const positions = new Map<string, number>();
  const columns = table.header.cells.map((name, at) => {
    const isFirst = positions.getOrInsert(name, at) === at;
    const decides = isFirst && (deciding.has(name) || isNamedAs("amount", name));
    return { values: new Set<string>(), max: decides ? Infinity : VALUES_SHOWN };
  });
  let rowCount = 0;
  for (const row of table.rows()) {
    if ("reason" in row && row.column === undefined) return row;
    if ("reason" in row) continue;
    rowCount++;
    for (const [at, cell] of row.cells.entries()) {
      const column = columns[at];
      if (column === undefined) break;
      if (cell !== "" && column.values.size < column.max && !column.values.has(cell)) column.values.add(detached(cell));
    }
  }
  return { ...table, rowCount, values: columns.map(({ values }) => [...values]), positions };
}

interface Found {
  readonly table: Surveyed;
  readonly toFillIn: string[];
}

const valuesIn = ({ values, positions }: Surveyed, column: string | undefined): readonly string[] =>
  column === undefined ? [] : (values[positions.get(column) ?? -1] ?? []);

function unknown({ toFillIn }: Found, field: string, hint: string): { readonly value: string } {
  toFillIn.push(`${field}: ${hint}`);
  return { value: TO_FILL_IN };
}

/** Standing orders name only the payee's bank, because the payer is a customer of the bank that wrote the file. */
const areOrders = ({ from, to, fromBank, toBank }: Roles): boolean =>
  from !== undefined && to !== undefined && fromBank === undefined && toBank !== undefined;

const ofBank = (bank: string | undefined, number: string): Source => (bank === undefined ? number : [bank, number]);

/** Returns whether the rows say who pays, by a sign, by separate columns or by a column for the direction. */
function hasDirections({ table }: Found): boolean {
  const { amount, direction } = table.found;
  return amount === undefined || direction !== undefined || valuesIn(table, amount).some((cell) => /[-−–(]/.test(cell));
}

/** Proposes the parties of a list in which the same side pays in every row. */
function listParties(found: Found): Readonly<Record<string, Source>> {
  const { from, to, fromName, toName, fromBank, toBank, account, other, iban, number, bank, sortCode } =
    found.table.found;
  if (from !== undefined && to !== undefined) {
    return {
      from: areOrders(found.table.found) ? [{ value: HOME_BANK }, from] : ofBank(fromBank, from),
      to: ofBank(toBank, to),
    };
  }
  const columns = [account, other, iban, number].filter((column) => column !== undefined);
  const choice =
    columns.length === 0 ? "" : `, or a column such as ${columns.map((name) => quoted(name)).join(" or ")}`;
  const ask = (field: string, who: string): Source =>
    unknown(found, field, `who ${who}? The file does not say: give one account for all rows${choice}`);
  // Beside a column of account numbers, a column such as "Payee" holds names.
  const isAccount = (column: string, name: string | undefined): boolean => column !== name || columns.length === 0;
  return {
    from:
      from !== undefined && isAccount(from, fromName)
        ? ofBank(fromBank ?? bank ?? sortCode, from)
        : ask("from", "pays"),
    to: to !== undefined && isAccount(to, toName) ? ofBank(toBank ?? bank ?? sortCode, to) : ask("to", "is paid"),
  };
}

/**
 * Proposes the parties of a statement. If a column's name does not say whose account it holds, its values must: the
 * statement's own account is the same in every row, and the other party is not.
 */
function statementParties(found: Found): Readonly<Record<string, Source>> {
  const { table } = found;
  const { account, other, iban, number, bank, sortCode } = table.found;
  const varies = (column: string | undefined): boolean => valuesIn(table, column).length > 1;
  const isOwn = number !== undefined && table.rowCount > 1 && !varies(number);
  const own = account ?? (isOwn ? number : undefined);
  const party = other ?? (account !== undefined || varies(iban) ? iban : undefined);
  const partyBank = bank ?? (varies(sortCode) ? sortCode : undefined);
  return {
    account:
      own ??
      unknown(
        found,
        "account",
        "the ledger's id of the statement's own account, which pays the debits or negative amounts",
      ),
    other:
      party === undefined
        ? unknown(found, "other", "the other party: a column with account numbers, or one account for all rows")
        : ofBank(partyBank, party),
  };
}

function partiesOf(found: Found): Readonly<Record<string, Source>> {
  const { from, to, amount, direction } = found.table.found;
  const isList = from !== undefined && to !== undefined && amount !== undefined && direction === undefined;
  return isList || !hasDirections(found) ? listParties(found) : statementParties(found);
}

function amountsOf({ table, toFillIn }: Found): Readonly<Record<string, unknown>> {
  const { amount, debit, credit, direction } = table.found;
  if (amount === undefined) return { debit, credit };
  const rivals = table.header.cells.filter(
    (name) => isNamedAs("amount", name) && valuesIn(table, name).some((cell) => /\d/.test(cell)),
  );
  if (rivals.length > 1) toFillIn.push(`amount: the column to pay, ${rivals.map((name) => quoted(name)).join(" or ")}`);
  const column = rivals.length > 1 ? TO_FILL_IN : (rivals[0] ?? amount);
  if (direction === undefined) return { amount: column };
  const values = valuesIn(table, direction);
  const pays = values.filter((value) => PAYS.test(value));
  const isClear = pays.length > 0 && values.every((value) => PAYS.test(value) || RECEIVES.test(value));
  if (!isClear) toFillIn.push(`pays: the values of ${quoted(direction)} which mean that "account" pays`);
  return { amount: column, pays: { [direction]: isClear ? pays : [...pays, TO_FILL_IN] } };
}

function assetOf(found: Found): Source {
  const { table } = found;
  const { asset, amount, debit, credit } = table.found;
  const values = valuesIn(table, asset);
  if (values.length > 0 && values.every((value) => /^([A-Za-z]{3}|€)$/.test(value))) return asset ?? "";
  // A currency in another column, such as a reference, says nothing about the amounts.
  const texts = [amount, debit, credit].flatMap((name) => (name === undefined ? [] : [name, ...valuesIn(table, name)]));
  const named = (cells: readonly string[]): readonly string[] =>
    cells.flatMap((cell) => cell.match(/\p{Sc}|\b(?!BIC|BLZ)[A-Z]{3}\b/gu) ?? []);
  const own = named(texts);
  const currencies = own.length > 0 ? own : named(table.titles.flatMap(({ cells }) => cells));
  const isEuro =
    values.length === 0 && currencies.length > 0 && currencies.every((one) => one === "€" || one === "EUR");
  return isEuro ? { value: "EUR" } : unknown(found, "asset", "the currency, for example EUR");
}

function skippedOf({ table, toFillIn }: Found): Readonly<Record<string, unknown>> {
  const { status } = table.found;
  const values = valuesIn(table, status);
  const skipped = values.filter((value) => PENDING.test(value));
  const unclear = values.filter((value) => !PENDING.test(value) && !BOOKED.test(value));
  if (unclear.length > 0) {
    const shown = unclear.slice(0, 5).map((value) => quoted(value));
    toFillIn.push(`skipRows: those of ${shown.join(", ")} that mark a row which must not be paid, if any`);
    skipped.push(TO_FILL_IN);
  }
  return status === undefined || skipped.length === 0 ? {} : { skipRows: { [status]: skipped } };
}

function datesOf({ table, toFillIn }: Found): Readonly<Record<string, unknown>> {
  const { date } = table.found;
  const dates = valuesIn(table, date);
  if (dates.length === 0) return {};
  const formats = dateFormatsOf(dates);
  if (formats.length === 1) return { date, dateFormat: formats[0] };
  const example = quoted(dates[0] ?? "");
  const choice =
    formats.length === 0
      ? `${example} is not in a known date format; correct the dates, or remove "date" from the mapping`
      : `${formats.join(" or ")}? ${example} can be either`;
  toFillIn.push(`dateFormat: ${choice}`);
  return { date, dateFormat: TO_FILL_IN };
}

/** Returns the columns that a field of a mapping names. A key of an object is a column, unless it holds a fixed value. */
function columnsIn(source: unknown): readonly string[] {
  if (typeof source === "string") return [source];
  if (Array.isArray(source)) return source.flatMap(columnsIn);
  return typeof source === "object" && source !== null && !("value" in source) ? Object.keys(source) : [];
}

function unusedOf(table: Surveyed, mapping: Guess["mapping"]): Guess["unused"] {
  const { dateFormat: _format, decimal: _decimal, separator: _separator, encoding: _encoding, ...sources } = mapping;
  const used = new Set(Object.values(sources).flatMap(columnsIn));
  return table.header.cells.flatMap((column, at) => {
    const values = table.values[at] ?? [];
    const isUsed = used.has(column) && table.positions.get(column) === at;
    return isUsed || (column === "" && values.length === 0) ? [] : [{ column, values: values.slice(0, VALUES_SHOWN) }];
  });
}

/**
 * Proposes a mapping. Returns undefined if no row looks like a header with amounts, and a problem if the text cannot be
 * decoded.
 */
export function guessMapping(
  bytes: Uint8Array,
  givenEncoding?: string,
): Guess | { readonly line: number; readonly problem: string } | undefined {
  const text = readText(bytes, givenEncoding);
  if ("problem" in text) return { line: text.problem.line, problem: text.problem.reason };
  const statement = statementProblem(text.start);
  if (statement !== undefined) return { line: 1, problem: statement };
  const located =
    findTable(text, { accept: (cells) => rolesOf(cells, 3) }) ?? findTable(text, { accept: sparseRolesOf });
  if (located === undefined) return undefined;
  const table = "reason" in located ? located : survey(located);
  if ("reason" in table) return { line: table.line, problem: table.reason };
  const found: Found = { table, toFillIn: [] };
  const { amount, debit, credit, id } = table.found;
  const reference = table.found.reference ?? table.found.text;
  const amounts = [amount, debit, credit].flatMap((column) => valuesIn(table, column));
  const balances = table.titles
    .flatMap(({ cells }) => cells)
    .filter((cell) => /^\D*\d(?:[\d.,' ]*\d)?[.,]\d\d\D*$/.test(cell));
  const decimal = decimalMarkOf(amounts) ?? decimalMarkOf(balances);
  const ids = valuesIn(table, id);
  const mapping = {
    ...partiesOf(found),
    ...amountsOf(found),
    asset: assetOf(found),
    // The reference must match that of the built-in orders format, or the same orders would be paid again.
    ...(reference !== undefined && {
      reference: areOrders(table.found) && id !== undefined ? [{ value: "order" }, id, reference] : reference,
    }),
    ...(ids.length === table.rowCount && { id }),
    ...datesOf(found),
    ...(decimal !== undefined && { decimal }),
    separator: table.separator,
    ...(givenEncoding !== undefined && { encoding: givenEncoding }),
    ...skippedOf(found),
  };
  return { mapping, toFillIn: found.toFillIn, unused: unusedOf(table, mapping) };
}
