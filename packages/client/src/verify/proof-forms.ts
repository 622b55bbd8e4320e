/** Finds the proofs in a file, in every form in which Narses hands them out. It verifies nothing. */

/** Every proof starts with its format version. No text starts with this byte. */
const FORMAT_VERSION = 1;
/** The base64 of a proof starts with these letters. A tool that extracts it from JSON may keep the quotes. */
const BASE64_PROOF = /^\s*"?(AW[A-Za-z0-9+/]+)={0,2}"?\s*$/;

/** Returns the bytes of the proof if the file holds nothing else, either as it is or in base64. */
export function bareProofIn(file: Uint8Array, text: string): Uint8Array | undefined {
  if (file[0] === FORMAT_VERSION) return file;
  const digits = BASE64_PROOF.exec(text)?.[1];
  // A single last digit does not fill a byte.
  return digits === undefined
    ? undefined
    : Uint8Array.fromBase64(digits.length % 4 === 1 ? digits.slice(0, -1) : digits);
}

export interface DocumentText {
  /** The line on which the document starts, counted from 1. */
  readonly line: number;
  readonly text: string;
}

function endOfLine(text: string, offset: number): number {
  const end = text.indexOf("\n", offset);
  return end === -1 ? text.length : end;
}

/** A pretty-printed document runs from a line with only `{` to the next line that starts with `}`. */
function endOfDocument(text: string, start: number): number {
  const isIndented = text.startsWith("{\n", start) || text.startsWith("{\r\n", start);
  const closing = isIndented ? text.indexOf("\n}", start) : -1;
  return endOfLine(text, closing === -1 ? start : closing + 1);
}

/** Yields the texts of a file with several JSON documents, each of which is one line or is pretty-printed. */
export function* documentsIn(text: string): Generator<DocumentText> {
  const filled = /\S/g;
  let line = 1;
  let counted = 0;
  for (let found = filled.exec(text); found !== null; found = filled.exec(text)) {
    const start = text.lastIndexOf("\n", found.index) + 1;
    for (; counted < start; counted = endOfLine(text, counted) + 1) line++;
    filled.lastIndex = endOfDocument(text, start);
    yield { line, text: text.slice(start, filled.lastIndex) };
  }
}
