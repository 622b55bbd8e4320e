/**
 * Parses a pain.001 message into its elements without interpreting them. The parser (saxes) checks that the XML is
 * well-formed, knows only XML's built-in entities and fetches nothing. A document type declaration, which could define
 * entities, is refused.
 */
import { SaxesParser } from "saxes";
import { CELL_LENGTH_MAX, ROW_LENGTH_MAX } from "../csv/parse.ts";
import { lineAt, lineProblem, quoted, type LineProblem } from "../csv/problem.ts";
import { visible } from "@narses/admin";

/**
 * The values inside an element, by relative path such as `PmtId/EndToEndId`. Attributes are named like
 * `Amt/InstdAmt@Ccy`. Repeated values are joined with spaces.
 */
export interface Group {
  readonly line: number;
  readonly leaves: ReadonlyMap<string, string>;
}

/** Receives the parts of a message as they end, so that the whole message is never in memory. */
export interface Pain001Listener {
  /** `group` is the enclosing PmtInf, with the values that stand above the transfer. */
  transfer(transfer: Group, group: Group): void;
  /** `hasLateValues` is true if some values of this PmtInf stand below a transfer, against the schema's order. */
  group(group: Group, hasLateValues: boolean): void;
}

/** The maximum nesting depth of elements. A valid message needs twelve levels. */
const DEPTH_MAX = 32;
/** The most characters in the path of an element or attribute. A valid message needs about a hundred. */
const PATH_LENGTH_MAX = 512;
/** The most attributes of an element, and the most different values of a group. */
const VALUES_MAX = 1_000;
/** The parser has no limits of its own, so it gets the text in pieces of this length. */
const PIECE_LENGTH = 65_536;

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

const refuseName = (line: number, name: string): never =>
  refuse(line, `has the name ${quoted(name)}, whose path is longer than ${PATH_LENGTH_MAX} characters`);

interface OpenGroup {
  readonly line: number;
  readonly leaves: Map<string, string>;
  readonly depth: number;
  readonly name: string;
  hasTransfers: boolean;
  hasLateValues: boolean;
}

/** Builds the groups of the message from the parser's events. */
class Reader {
  readonly #listener: Pain001Listener;
  /** The path of each open element, relative to its group. */
  readonly #paths: string[] = [];
  readonly #open: OpenGroup[] = [];
  header: Group | undefined;
  #text = "";

  constructor(listener: Pain001Listener) {
    this.#listener = listener;
  }

  open(name: string, line: number): void {
    this.#text = "";
    const depth = this.#paths.length + 1;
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
    if (isGroup) this.#open.push({ line, leaves: new Map(), depth, name, hasTransfers: false, hasLateValues: false });
    const parent = this.#paths.at(-1) ?? "";
    const path = parent === "" ? name : `${parent}/${name}`;
    if (path.length > PATH_LENGTH_MAX) refuseName(line, name);
    this.#paths.push(isGroup ? "" : path);
  }

  text(text: string): void {
    if (this.#open.length > 0) this.#text += text;
  }

  close(line: number): void {
    const group = this.#open.at(-1);
    if (group?.depth === this.#paths.length) this.#closeGroup(group);
    else if (this.#text.trim() !== "") this.keep("", this.#text.trim(), line);
    this.#text = "";
    this.#paths.pop();
  }

  #closeGroup(group: OpenGroup): void {
    this.#open.pop();
    const outer = this.#open.at(-1);
    if (group.name === "GrpHdr") this.header = group;
    else if (group.name === "PmtInf") this.#listener.group(group, group.hasLateValues);
    else if (outer?.name === "PmtInf") {
      outer.hasTransfers = true;
      this.#listener.transfer(group, outer);
    }
  }

  /** Stores a value of the open element. `suffix` names an attribute. */
  keep(suffix: string, value: string, line: number): void {
    const group = this.#open.at(-1);
    if (group === undefined) return;
    const name = (this.#paths.at(-1) ?? "") + suffix;
    if (name.length > PATH_LENGTH_MAX) refuseName(line, suffix);
    const before = group.leaves.get(name);
    const all = before === undefined ? value : `${before} ${value}`;
    if (all.length > CELL_LENGTH_MAX) refuse(line, `${name} is longer than ${CELL_LENGTH_MAX} characters`);
    group.leaves.set(name, all);
    if (group.leaves.size > VALUES_MAX) refuse(line, `${group.name} has more than ${VALUES_MAX} different values`);
    group.hasLateValues ||= group.hasTransfers;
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
        lineAt(text, at),
        `has ${quoted(text.slice(Math.max(0, at - 10), at + 10))}: in XML text, & must be written as &amp;`,
      );
}

/** Parses a pain.001 message, and returns its GrpHdr. Invalid content is returned as a problem and never thrown. */
export function readPain001(text: string, listener: Pain001Listener): Group | LineProblem {
  const parser = new SaxesParser({ xmlns: true, position: true });
  const reader = new Reader(listener);
  // XML allows nothing before its declaration, but a pasted file often starts with blank lines.
  const start = text.length - text.trimStart().length;
  const above = lineAt(text, start) - 1;
  let lastTagAt = 0;
  let lastTagLine = above + 1;
  const passTag = (): number => {
    lastTagAt = parser.position;
    lastTagLine = above + parser.line;
    return lastTagLine;
  };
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
    const line = passTag();
    reader.open(local, line);
    let count = 0;
    for (const name in attributes) {
      if (++count > VALUES_MAX) refuse(line, `${quoted(local)} has more than ${VALUES_MAX} attributes`);
      const attribute = attributes[name];
      if (attribute?.prefix === "") reader.keep(`@${attribute.local}`, attribute.value, line);
    }
  });
  parser.on("text", (part) => reader.text(part));
  parser.on("cdata", (part) => reader.text(part));
  parser.on("closetag", () => reader.close(passTag()));
  try {
    for (let at = start; at < text.length; at += PIECE_LENGTH) {
      if (at - start - lastTagAt > ROW_LENGTH_MAX)
        refuse(lastTagLine, `has a tag, text or comment that is longer than ${ROW_LENGTH_MAX} characters`, true);
      parser.write(text.slice(at, at + PIECE_LENGTH));
    }
    parser.close();
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return (error.isMalformed ? bareAmpersand(text) : undefined) ?? error.problem;
  }
  if (reader.header === undefined)
    return lineProblem(1, "has no GrpHdr, which says how many payments there are; export the file again");
  return reader.header;
}
