/**
 * Parses a pain.001 message into its elements without interpreting them. The parser (saxes) checks that the XML is
 * well-formed, knows only XML's built-in entities and fetches nothing. A document type declaration, which could define
 * entities, is refused.
 */
import { SaxesParser } from "saxes";
import { CELL_LENGTH_MAX } from "../csv/parse.ts";
import { lineProblem, quoted, type LineProblem } from "../csv/problem.ts";
import { visible } from "@narses/admin";

/**
 * The values inside an element, by relative path such as `PmtId/EndToEndId`. Attributes are named like
 * `Amt/InstdAmt@Ccy`. Repeated values are joined with spaces.
 */
export interface Group {
  readonly line: number;
  readonly leaves: ReadonlyMap<string, string>;
}

export interface PaymentGroup extends Group {
  readonly transfers: readonly Group[];
}

export interface Pain001 {
  readonly header: Group;
  readonly groups: readonly PaymentGroup[];
}

/** The maximum nesting depth of elements. A valid message needs twelve levels. */
const DEPTH_MAX = 32;

/** Other bank messages that people mistake for pain.001, by the element that identifies them. */
const OTHER_MESSAGES: Readonly<Record<string, string>> = {
  "pain.001.001.02": "pain.001.001.02, which banks no longer accept; export it as pain.001.001.03 or later",
  CstmrDrctDbtInitn: "pain.008, a file of direct debits; only credit transfers (pain.001) can be imported",
  CstmrPmtStsRpt: "pain.002, a status report about payments, not the payments themselves",
  BkToCstmrStmt: "camt.053, a bank's statement; export it as CSV and read that with --guess",
  BkToCstmrAcctRpt: "camt.052, a bank's report; export it as CSV and read that with --guess",
  BkToCstmrDbtCdtNtfctn: "camt.054, a bank's notice; export it as CSV and read that with --guess",
  FIToFICstmrCdtTrf: "pacs.008, which banks send each other",
};

class Refused extends Error {
  readonly problem: LineProblem;
  readonly isMalformed: boolean;

  constructor(problem: LineProblem, isMalformed: boolean) {
    super(problem.reason);
    this.problem = problem;
    this.isMalformed = isMalformed;
  }
}

const refuse = (line: number, reason: string, isMalformed = false): never => {
  throw new Refused(lineProblem(line, reason), isMalformed);
};

interface OpenGroup {
  readonly line: number;
  readonly leaves: Map<string, string>;
  readonly depth: number;
  readonly transfers: Group[];
}

/** Builds the groups of the message from the parser's events. */
class Reader {
  readonly #path: string[] = [];
  readonly #open: OpenGroup[] = [];
  readonly groups: PaymentGroup[] = [];
  header: Group | undefined;
  #text = "";

  open(name: string, attributes: readonly (readonly [string, string])[], line: number): void {
    this.#path.push(name);
    this.#text = "";
    const depth = this.#path.length;
    if (depth > DEPTH_MAX)
      refuse(line, `has more than ${DEPTH_MAX} levels of nested elements, which is too many for a credit transfer`);
    if (depth === 1 && name !== "Document")
      refuse(
        line,
        `begins with ${quoted(name)}; the only XML that can be imported is a bank credit transfer (pain.001)`,
      );
    if (depth === 2 && name !== "CstmrCdtTrfInitn")
      refuse(line, `is ${OTHER_MESSAGES[name] ?? `a message ${quoted(name)}, not a credit transfer (pain.001)`}`);
    const isGroup = depth === 3 ? name === "GrpHdr" || name === "PmtInf" : depth === 4 && name === "CdtTrfTxInf";
    if (isGroup) this.#open.push({ line, leaves: new Map(), depth, transfers: [] });
    for (const [attribute, value] of attributes) this.#keep(`@${attribute}`, value, line);
  }

  text(text: string): void {
    if (this.#open.length > 0) this.#text += text;
  }

  close(line: number): void {
    const group = this.#open.at(-1);
    if (group?.depth === this.#path.length) {
      this.#open.pop();
      if (group.depth === 4) this.#open.at(-1)?.transfers.push(group);
      else if (this.#path.at(-1) === "PmtInf") this.groups.push(group);
      else this.header = group;
    } else if (this.#text.trim() !== "") this.#keep("", this.#text.trim(), line);
    this.#text = "";
    this.#path.pop();
  }

  #keep(suffix: string, value: string, line: number): void {
    const group = this.#open.at(-1);
    if (group === undefined) return;
    const name = this.#path.slice(group.depth).join("/") + suffix;
    const before = group.leaves.get(name);
    const all = before === undefined ? value : `${before} ${value}`;
    if (all.length > CELL_LENGTH_MAX) refuse(line, `${name} is longer than ${CELL_LENGTH_MAX} characters`);
    group.leaves.set(name, all);
  }
}

/**
 * Finds an unescaped &, which is common in hand-edited text. The parser would report it only at the end of the file.
 */
function bareAmpersand(text: string): LineProblem | undefined {
  const at = text.search(/&(?!#?[\w.-]+;)/);
  return at < 0
    ? undefined
    : lineProblem(
        text.slice(0, at).split("\n").length,
        `has ${quoted(text.slice(Math.max(0, at - 10), at + 10))}: in XML text, & must be written as &amp;`,
      );
}

/** Parses a pain.001 message. Invalid content is returned as a problem and never thrown. */
export function readPain001(text: string): Pain001 | LineProblem {
  const parser = new SaxesParser({ xmlns: true, position: true });
  const reader = new Reader();
  const blank = /^\s*/.exec(text)?.[0] ?? "";
  const above = blank.split("\n").length - 1;
  parser.on("error", (error) =>
    refuse(
      above + parser.line,
      `is not well-formed XML: ${visible(error.message.replace(/^(?:\d+:)+ /, ""))}; export the file again`,
      true,
    ),
  );
  parser.on("doctype", () =>
    refuse(
      above + parser.line,
      "declares a document type, which banking software never does; " +
        "remove the declaration and every use of its entities",
    ),
  );
  parser.on("opentag", ({ local, attributes }) => {
    const own = Object.values(attributes).filter(({ prefix }) => prefix === "");
    reader.open(
      local,
      own.map((one) => [one.local, one.value] as const),
      above + parser.line,
    );
  });
  parser.on("text", (part) => reader.text(part));
  parser.on("cdata", (part) => reader.text(part));
  parser.on("closetag", () => reader.close(above + parser.line));
  try {
    // XML allows nothing before its declaration, but a pasted file often starts with blank lines.
    parser.write(text.slice(blank.length)).close();
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return (error.isMalformed ? bareAmpersand(text) : undefined) ?? error.problem;
  }
  if (reader.header === undefined)
    return lineProblem(1, "has no GrpHdr, which says how many payments there are; export the file again");
  return { header: reader.header, groups: reader.groups };
}
