/** Turns the bytes of a file into text. The encoding is never guessed, because a wrong one changes payments silently. */
import { lineFeedsIn, lineProblem, quoted, type LineProblem } from "./problem.ts";

/** The bytes that are decoded at a time. Small pieces are cheap to collect. */
const PIECE_BYTES = 32_768;
/** The beginning of a file, which must show its kind and hold a table's header. */
const START_BYTES = 1 << 20;

/** A text that is decoded on demand, because a large table would take up to twice its size in memory. */
export interface FileText {
  readonly start: string;
  readonly pieces: () => IteratorObject<string, undefined>;
  readonly whole: () => string;
  /** False for a file from an old Mac, whose lines end in carriage returns. */
  readonly hasLineFeeds: boolean;
  /** The name from the Encoding Standard. */
  readonly encoding: string;
}

export interface Undecoded {
  readonly problem: LineProblem;
  /** Set if naming the encoding can solve the problem. */
  readonly needsEncoding?: true;
}

/** Returns whether this machine can decode the encoding `name`. */
export function isEncoding(name: string): boolean {
  try {
    return new TextDecoder(name).encoding !== "replacement";
  } catch {
    return false;
  }
}

/** The magic numbers of new and old spreadsheet workbooks and of PDFs, which people try to import as CSV. */
const NO_TEXT = /^(PK\x03\x04|\xd0\xcf\x11\xe0|%PDF)/;

function markedEncoding(start: string): string | undefined {
  if (start.startsWith("\xff\xfe")) return "utf-16le";
  if (start.startsWith("\xfe\xff")) return "utf-16be";
  return start.startsWith("\xef\xbb\xbf") ? "utf-8" : undefined;
}

/** Returns the encoding in an XML declaration. A declaration that is legible as ASCII cannot be in UTF-16. */
function declaredEncoding(start: string): string | undefined {
  const name = /^\s*<\?xml[^>]*encoding\s*=\s*["']([\w.:-]+)["']/.exec(start)?.[1];
  return name === undefined || /^utf-?16/i.test(name) ? undefined : name;
}

const askForEncoding = (line: number, cause: string, examples = "windows-1252 or windows-1250"): Undecoded => ({
  problem: lineProblem(
    line,
    `${cause}; name its encoding with --encoding, for example ${examples}, or save the file as UTF-8`,
  ),
  needsEncoding: true,
});

function* piecesOf(bytes: Uint8Array, encoding: string, fatal = true): Generator<string, undefined> {
  const decoder = new TextDecoder(encoding, { fatal });
  for (let at = 0; at < bytes.length; at += PIECE_BYTES)
    yield decoder.decode(bytes.subarray(at, at + PIECE_BYTES), { stream: at + PIECE_BYTES < bytes.length });
}

/** Locates the first bytes that the encoding does not have. */
function invalidBytes(bytes: Uint8Array, encoding: string, isMarked: boolean): Undecoded {
  let line = 1;
  let valid = "";
  for (const piece of piecesOf(bytes, encoding, false)) {
    const at = piece.indexOf("\ufffd");
    const end = at < 0 ? piece.length : at;
    line += lineFeedsIn(piece, 0, end);
    valid = (valid + piece.slice(0, end)).slice(-20);
    if (at >= 0) break;
  }
  const before = valid.split(/[\r\n]/);
  const cause = `the file is not ${encoding.toUpperCase()} text after ${quoted(before.at(-1) ?? "")}`;
  if (isMarked)
    return { problem: lineProblem(line, `${cause}, although its byte order mark says so; export the file again`) };
  return bytes.subarray(0, 2).includes(0) ? zeroBytes() : askForEncoding(line, cause);
}

/** UTF-16 without a byte order mark can be valid UTF-8, and would be refused only for its illegible header. */
const zeroBytes = (): Undecoded => askForEncoding(1, "the file's text begins with zero bytes", "utf-16le or utf-16be");

/** Decodes a file by its byte order mark, or else by `given`, or else by its XML declaration, or else as UTF-8. */
export function readText(bytes: Uint8Array, given?: string): FileText | Undecoded {
  const magic = String.fromCharCode(...bytes.subarray(0, 200));
  if (NO_TEXT.test(magic))
    return {
      problem: lineProblem(1, "the file is a workbook, an archive or a PDF, not text; open it and save it as CSV"),
    };
  const marked = markedEncoding(magic);
  const name = marked ?? given ?? declaredEncoding(magic) ?? "utf-8";
  if (!isEncoding(name)) return askForEncoding(1, `the file's encoding ${quoted(name)} is unknown`);
  const { encoding } = new TextDecoder(name);
  let hasLineFeeds = false;
  try {
    for (const piece of piecesOf(bytes, encoding)) hasLineFeeds ||= piece.includes("\n");
  } catch {
    return invalidBytes(bytes, encoding, marked !== undefined);
  }
  const pieces = (): Generator<string, undefined> => piecesOf(bytes, encoding);
  const start = [...pieces().take(START_BYTES / PIECE_BYTES)].join("");
  if (start.slice(0, 2).includes("\0"))
    return marked === undefined
      ? zeroBytes()
      : { problem: lineProblem(1, "the file is UTF-32 or no text at all; save it as UTF-8") };
  return { start, pieces, whole: () => new TextDecoder(encoding).decode(bytes), hasLineFeeds, encoding };
}
