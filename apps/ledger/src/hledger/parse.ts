/**
 * Parses a plain-text journal as hledger does: transactions, their postings and the directives for number formats.
 * Unsupported syntax that would change the meaning is reported with its line. Syntax that only affects reports is
 * ignored.
 */
import { CELL_LENGTH_MAX, CSV_ROWS_MAX } from "../csv/parse.ts";
import { lineProblem, PROBLEMS_MAX, quoted, type LineProblem } from "../csv/problem.ts";
import { amountIn, readPosted, type PostedAmount } from "./amount.ts";
import { datesIn, journalDate } from "./date.ts";
import { Directives, symbolOf } from "./directives.ts";

export interface Posting extends PostedAmount {
  readonly line: number;
  /** The name with each kind of space written as a plain one. */
  readonly account: string;
  /** The posting's own date as YYYY-MM-DD, if its comment gives one. */
  date?: string;
}

export interface Transaction {
  readonly line: number;
  /** YYYY-MM-DD. */
  readonly date: string;
  readonly text: string;
  readonly postings: Posting[];
}

export interface ParsedJournal {
  /** Reads the transactions and the problems in order. None is kept, so each call reads the text again. */
  readonly entries: () => IteratorObject<Transaction | LineProblem, undefined>;
  readonly directives: Pick<Directives, "commodities" | "defaults" | "marks">;
  /** False if no posting asserts a balance. */
  readonly mayAssert: boolean;
  /** Notes about skipped content that the user may have wanted imported. */
  readonly remarks: readonly string[];
}

const HEADER =
  /^(?<date>\d[\d./-]*\d)(?:=[\d./-]+)?(?=\s|$)\s*(?:[*!]\s*)?(?:\([^)]*\)\s*)?(?<text>[^;]*)(?:;(?<comment>.*))?$/su;
/** Only two spaces end an account's name. A single space, a single tab and a semicolon are all part of it. */
const POSTING = /^(?:[*!]\s*)?(?<name>\S(?:\s?\S)*)(?<amounts>[^;]*)(?:;(?<comment>.*))?$/su;

/**
 * Returns the `reference:"…"` tag of a comment. An export uses this tag for a reference that cannot be a description,
 * for example because it contains `;`.
 */
export function referenceIn(comment: string | undefined): string | undefined {
  const [, json] = /(?:^|[\s,])reference:("(?:[^"\\]|\\.)*")/.exec(comment ?? "") ?? [];
  try {
    return json === undefined ? undefined : (JSON.parse(json) as string);
  } catch {
    return undefined;
  }
}

const withoutComment = (text: string): string => text.replace(/;.*/s, "").trim();

/** Returns why an account's name is probably not what its writer meant, if there is a reason. */
function nameProblem(account: string, hasAmount: boolean): string | undefined {
  if (/^[([]/.test(account))
    return (
      "is in brackets, which marks a virtual posting; " +
      "the ledger supports only double entries (hledger print --real leaves it out)"
    );
  const hidden = hasAmount ? undefined : amountIn(withoutComment(account));
  if (hidden !== undefined)
    return `is read as an account with ${quoted(hidden)} in its name; if that is the amount, put two spaces before it`;
  if (account.includes(";"))
    return 'is read as an account with ";" in its name; if a comment begins there, put two spaces before it';
  return undefined;
}

/** Reads an indented line, given without the spaces around it. */
type IndentedReader = (text: string, line: number) => void;
const skip: IndentedReader = () => undefined;

class Reader {
  /** The transactions that have ended and the problems, until the caller takes them. */
  readonly entries: (Transaction | LineProblem)[] = [];
  readonly directives = new Directives();
  /** The number of periodic and automatic posting rules. They are skipped, as hledger does by default. */
  rules = 0;
  mayAssert = false;
  readonly #skipsTransactions: boolean;
  #isComment = false;
  /** The transaction whose postings are being read, unless it is invalid. */
  #open: Transaction | undefined;
  /** Reads the indented lines of the current entry. A blank line and any line that is not indented end the entry. */
  #indented: IndentedReader | undefined;

  constructor({ skipsTransactions }: { readonly skipsTransactions: boolean }) {
    this.#skipsTransactions = skipsTransactions;
  }

  line(text: string, line: number): void {
    if (text.length > CELL_LENGTH_MAX) this.#refuse(line, `is longer than ${CELL_LENGTH_MAX} characters`);
    else if (this.#isComment) this.#commented(text, line);
    else if (/^\s+\S/.test(text)) (this.#indented ?? this.#stray)(text.trim(), line);
    else this.#indented = this.#begin(text.trimEnd(), line);
  }

  #refuse(line: number, reason: string): void {
    this.entries.push(lineProblem(line, reason));
  }

  #commented(text: string, line: number): void {
    if (!text.startsWith("end comment")) return;
    this.#isComment = false;
    if (text.trimEnd() !== "end comment") this.#refuse(line, `${quoted(text)} must have nothing after "end comment"`);
  }

  readonly #stray: IndentedReader = (text, line) => {
    if (/^[;#*]/.test(text)) return;
    this.#refuse(
      line,
      `${quoted(text)} is indented, but belongs to no transaction; ` +
        "a blank line, or a comment that is not indented, ends a transaction",
    );
  };

  readonly #skim: IndentedReader = (text) => {
    this.mayAssert ||= text.includes("=");
  };

  /** Reads a line that is not indented, and returns the reader for the indented lines below it. */
  #begin(text: string, line: number): IndentedReader | undefined {
    if (this.#open !== undefined) this.entries.push(this.#open);
    this.#open = undefined;
    if (text === "comment") this.#isComment = true;
    if (this.#isComment || /^(?:[;#*]|$)/.test(text)) return undefined;
    if (/^\d/.test(text)) return this.#skipsTransactions ? this.#skim : this.#transaction(text, line);
    if (!/^[~=]/.test(text)) return this.#directive(withoutComment(text), line);
    this.rules++;
    return skip;
  }

  #directive(text: string, line: number): IndentedReader | undefined {
    const reason = this.directives.apply(text);
    if (reason !== undefined) this.#refuse(line, `${quoted(text)} ${reason}`);
    if (reason !== undefined || /^(?:account|payee|tag)\s/.test(text)) return skip;
    const commodity = symbolOf(/^commodity\s+(.*)/.exec(text)?.[1] ?? "");
    if (commodity === undefined) return undefined;
    return (below, at) => {
      const [, sample] = /^format\s+(.*)/.exec(withoutComment(below)) ?? [];
      const wrong = sample === undefined ? undefined : this.directives.format(commodity, sample);
      if (wrong !== undefined) this.#refuse(at, `${quoted(below)} ${wrong}`);
    };
  }

  #transaction(text: string, line: number): IndentedReader {
    const { date = "", text: description = "", comment } = HEADER.exec(text)?.groups ?? {};
    const day = journalDate(date, this.directives.year);
    const transaction = { line, date: day ?? "", text: referenceIn(comment) ?? description.trim(), postings: [] };
    if (day === undefined)
      this.#refuse(
        line,
        `${quoted(date === "" ? text : date)} is not a valid date; ` +
          "a transaction must begin with a date such as 2026-01-31",
      );
    else this.#open = transaction;
    // The postings are read even if the date is invalid, so that their problems are reported too.
    return (below, at) => {
      const reason = below.startsWith(";")
        ? this.#comment(transaction, below.slice(1))
        : this.#posting(transaction, below, at);
      if (reason === undefined) return;
      this.#refuse(at, reason);
      // The transaction is dropped, because it cannot be checked without this posting.
      this.#open = undefined;
    };
  }

  /** Adds a posting to the transaction. Returns the reason if it is invalid. */
  #posting(transaction: Transaction, text: string, line: number): string | undefined {
    if (transaction.postings.length >= CSV_ROWS_MAX) return `the transaction has more than ${CSV_ROWS_MAX} postings`;
    const { name = "", amounts = "", comment = "" } = POSTING.exec(text)?.groups ?? {};
    const account = name.replace(/\s/g, " ");
    const wrongName = nameProblem(account, amounts.trim() !== "");
    if (wrongName !== undefined) return `${quoted(account)} ${wrongName}`;
    const posted = readPosted(amounts, (written) => this.directives.complete(written));
    if ("reason" in posted) return `${quoted(account)} ${posted.reason}`;
    transaction.postings.push({ line, account, ...posted });
    return this.#comment(transaction, comment);
  }

  /** Gives the date in a comment to the posting that the comment follows. Returns the reason if it is invalid. */
  #comment({ date, postings }: Transaction, comment: string): string | undefined {
    const posting = postings.at(-1);
    if (posting === undefined || date === "") return undefined;
    for (const written of datesIn(comment)) {
      const day = journalDate(written, date.slice(0, 4));
      if (day === undefined)
        return `${quoted(written)} is not a valid date for a posting; write it like date:2026-01-31`;
      if (posting.date !== undefined) return `${quoted(posting.account)} has two dates; remove one of them`;
      posting.date = day;
    }
    return undefined;
  }
}

function* entriesOf(text: string, reader: Reader): Generator<Transaction | LineProblem, undefined> {
  // A carriage return alone ends a line only in files from old Macs, which have no line feeds.
  const lineEnd = text.includes("\n") ? "\n" : "\r";
  let line = 1;
  for (let start = 0; start < text.length; line++) {
    const found = text[start] === lineEnd ? start : text.indexOf(lineEnd, start);
    const end = found < 0 ? text.length : found;
    // Every empty line after the first has no effect.
    if (end > start || text[start - 2] !== lineEnd)
      reader.line(text.slice(start, end > start && text[end - 1] === "\r" ? end - 1 : end), line);
    start = end + 1;
    if (reader.entries.length > 0) yield* reader.entries.splice(0);
  }
  reader.line("", line);
  yield* reader.entries;
}

/** Reads the directives first, because a commodity that is declared anywhere affects every transaction. */
export function parseJournal(text: string): ParsedJournal {
  const reader = new Reader({ skipsTransactions: true });
  entriesOf(text, reader).drop(PROBLEMS_MAX).next();
  const { directives, rules, mayAssert } = reader;
  const remark = `its ${rules} rules for periodic or automatic postings are skipped, as hledger does by default`;
  return {
    entries: () => entriesOf(text, new Reader({ skipsTransactions: false })),
    directives,
    mayAssert,
    remarks: rules === 0 ? [] : [remark],
  };
}
