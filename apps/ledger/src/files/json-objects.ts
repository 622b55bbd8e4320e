/** Finds the objects of a JSON file without parsing them, so that each is parsed alone and has a line. */
import { ROW_LENGTH_MAX } from "../csv/parse.ts";
import { lineFeedsIn, lineProblem, quoted, type LineProblem } from "../csv/problem.ts";

export interface Slice {
  readonly line: number;
  readonly text: string;
}

/** Returns the position of the quote that closes the string at `opening`, or the end of the text. */
function endOfString(text: string, opening: number): number {
  let at = opening + 1;
  while (at < text.length && text[at] !== '"') at += text[at] === "\\" ? 2 : 1;
  return Math.min(at, text.length);
}

/** Returns the beginning of what stands between two objects, apart from commas and white space. */
function strayIn(gap: string, mayOpenList: boolean): string {
  const at = gap.search(/[^\s,]/);
  if (at < 0) return "";
  return mayOpenList && gap[at] === "[" ? strayIn(gap.slice(at + 1), false) : gap.slice(at, at + 40).trimEnd();
}

/** Splits a text into its objects by matching braces. It stops with a problem where the structure is broken. */
function* slicesOf(text: string): Generator<Slice | LineProblem, undefined> {
  const outer = text.trimStart().startsWith("[") ? 1 : 0;
  let mayOpenList = outer === 1;
  let line = 1;
  let depth = 0;
  let end = 0;
  let start = 0;
  let startLine = 1;
  for (let at = 0; at < text.length && depth >= 0; at++) {
    const character = text[at];
    if (character === "\n") line++;
    else if (character === '"') {
      const closing = endOfString(text, at);
      line += lineFeedsIn(text, at, closing);
      at = closing;
    } else if (character === "{" || character === "[") {
      if (depth++ !== outer) continue;
      const stray = strayIn(text.slice(end, at), mayOpenList);
      if (stray !== "") {
        yield lineProblem(line, `has ${quoted(stray)} where an object should begin`);
        return;
      }
      mayOpenList = false;
      start = at;
      startLine = line;
    } else if (character === "}" || character === "]") {
      if (--depth > outer || depth < 0) continue;
      end = at + 1;
      if (depth === outer) yield { line: startLine, text: text.slice(start, end) };
    }
  }
  const stray = strayIn(text.slice(end), mayOpenList);
  if (depth > outer)
    yield lineProblem(startLine, "begins an object that never ends: the file is cut off, or a brace is missing");
  else if (depth > 0) yield lineProblem(line, "the list never ends: the file is cut off");
  else if (stray !== "") yield lineProblem(line, `has ${quoted(stray)} after the last object`);
}

/** Yields the lines that have text. They may end in LF, CRLF or CR. */
function* linesOf(text: string): Generator<Slice, undefined> {
  let line = 1;
  let at = 0;
  for (const { 0: content, index } of text.matchAll(/\S[^\r\n]*/g)) {
    for (; at < index; at++) if (text[at] === "\n" || (text[at] === "\r" && text[at + 1] !== "\n")) line++;
    at += content.length;
    yield { line, text: content.trimEnd() };
  }
}

function isWholeObject(line: Slice | undefined): boolean {
  if (line === undefined || !line.text.startsWith("{") || line.text.length > ROW_LENGTH_MAX) return false;
  try {
    JSON.parse(line.text);
    return true;
  } catch {
    return false;
  }
}

/** Yields the objects. A file with one object per line is split into lines, so a damaged one does not affect the rest. */
export function objectsIn(text: string): Generator<Slice | LineProblem, undefined> {
  const [first, second, third] = linesOf(text);
  return isWholeObject(first) || (third !== undefined && isWholeObject(second)) ? linesOf(text) : slicesOf(text);
}
