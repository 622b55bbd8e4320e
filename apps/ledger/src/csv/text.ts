/**
 * Decodes the bytes of a file. A byte order mark determines the encoding. Without one, the file is read as UTF-8, or as
 * a Latin code page if all of those agree on its non-ASCII letters. Other encodings are not guessed, and the error
 * message shows the possible readings.
 */
import { garbledIn, LATIN } from "./garbled.ts";
import { quoted } from "./problem.ts";

/** `encoding` is the name from the Encoding Standard. */
export type FileText =
  { readonly text: string; readonly encoding: string } | { readonly line: number; readonly problem: string };

const decode = (label: string, bytes: Uint8Array): string => new TextDecoder(label, { fatal: true }).decode(bytes);

/**
 * For each byte, whether all Latin code pages decode it to the same letter. This holds for ASCII, the umlauts, ß, á, é,
 * í, ó, ú, ç and a few more.
 */
const SHARED_LETTERS: readonly boolean[] = Array.from({ length: 256 }, (_, byte) => {
  if (byte < 0x80) return true;
  const readings = new Set(LATIN.map((label) => new TextDecoder(label).decode(Uint8Array.of(byte))));
  return readings.size === 1 && /\p{L}/u.test([...readings].join(""));
});

/** Returns whether this machine can decode the encoding `name`. */
export function isEncoding(name: string): boolean {
  try {
    return new TextDecoder(name).encoding !== "replacement";
  } catch {
    return false;
  }
}

/** Detects UTF-16 without a byte order mark, in which every other byte of ASCII text is 0. */
function unmarkedUtf16(bytes: Uint8Array): string | undefined {
  const start = bytes.subarray(0, 64);
  const zeros = [0, 1].map((parity) => start.filter((byte, i) => byte === 0 && i % 2 === parity).length) as [
    number,
    number,
  ];
  const many = start.length / 4;
  if (start.length < 4 || (zeros[0] < many && zeros[1] < many)) return undefined;
  return zeros[1] > zeros[0] ? "utf-16le" : "utf-16be";
}

function marked(bytes: Uint8Array): string | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
  return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? "utf-8" : unmarkedUtf16(bytes);
}

/** The magic numbers of new and old spreadsheet workbooks and of PDFs, which people try to import as CSV. */
const NO_TEXT = /^(PK\x03\x04|\xd0\xcf\x11\xe0|%PDF)/;

const lineAt = (text: string, at: number): number => text.slice(0, at).split("\n").length;
const countOf = (text: string, letters: RegExp): number => text.match(letters)?.length ?? 0;

/** Reports a file that is UTF-8 apart from an invalid sequence, such as a truncated or pasted character. */
function damagedUtf8(bytes: Uint8Array): FileText | undefined {
  const text = new TextDecoder().decode(bytes);
  if (countOf(text, /[\u0080-\ufffc]/g) < countOf(text, /\ufffd/g)) return undefined;
  const at = text.indexOf("\ufffd");
  const before = quoted(text.slice(Math.max(0, at - 20), at).replace(/^.*[\r\n]/s, ""));
  return {
    line: lineAt(text, at),
    problem:
      `the file is UTF-8, but the character after ${before} is not valid UTF-8; ` +
      "retype it, or export the file again if it is cut off there",
  };
}

function unclear(bytes: Uint8Array, at: number): FileText {
  const lineStart = bytes.lastIndexOf(0x0a, at) + 1;
  const line = bytes.subarray(0, lineStart).filter((byte) => byte === 0x0a).length + 1;
  const near = bytes.subarray(Math.max(lineStart, at - 12), at + 8);
  const reading = (label: string): string =>
    `${quoted(new TextDecoder(label).decode(near).replace(/[\r\n].*/s, ""))} in ${label}`;
  const readings = ["windows-1252", "windows-1250", "windows-1251", "ibm866", "macintosh"].map(reading).join(", ");
  const problem =
    `the file is not UTF-8, and its letters depend on the encoding: ${readings}; ` +
    "pass the right one with --encoding, or save the file as UTF-8";
  return { line, problem };
}

function decoded(bytes: Uint8Array, encoding: string | undefined): FileText {
  const wide = marked(bytes) ?? encoding;
  if (wide !== undefined) {
    try {
      return { text: decode(wide, bytes), encoding: wide };
    } catch {
      const expected = wide === encoding ? "was declared to be" : "begins in that encoding";
      return {
        line: 1,
        problem: `the file is not ${wide.toUpperCase()} text throughout, although it ${expected}; save it as UTF-8`,
      };
    }
  }
  try {
    return { text: decode("utf-8", bytes), encoding: "utf-8" };
  } catch {
    const at = bytes.findIndex((byte) => SHARED_LETTERS[byte] !== true);
    return at < 0
      ? { text: decode("windows-1252", bytes), encoding: "windows-1252" }
      : (damagedUtf8(bytes) ?? unclear(bytes, at));
  }
}

/**
 * Decodes a file and drops its byte order mark. `encoding` is the user's choice, which a byte order mark overrides. By
 * default the encoding is inferred from the bytes.
 */
export function readText(bytes: Uint8Array, encoding?: string): FileText {
  if (NO_TEXT.test(String.fromCharCode(...bytes.subarray(0, 4))))
    return { line: 1, problem: "the file is a workbook, an archive or a PDF, not text; open it and save it as CSV" };
  const read = decoded(bytes, encoding);
  const [letters, original] = ("text" in read ? garbledIn(read.text) : undefined) ?? [];
  if (letters === undefined || original === undefined || !("text" in read)) return read;
  const advice =
    encoding === undefined
      ? "correct the text, or export the file again"
      : `the file is not ${encoding}, so do not specify that encoding`;
  return {
    line: lineAt(read.text, read.text.indexOf(letters)),
    problem: `its text was decoded with the wrong encoding: ${quoted(letters)} stands for ${quoted(original)}; ${advice}`,
  };
}
