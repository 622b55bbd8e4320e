/** Reads the JSON and base64 of proof files, within limits that a verifier in any language can keep too. */

/** The parsers of other languages run out of stack on deeply nested JSON. */
const DEPTH_MAX = 64;
/** An answer with the largest result has a quarter as many. */
const VALUES_MAX = 1 << 20;
const NUMBER_CHARACTERS = "0123456789.eE+-";

/** Returns the offset after the string that starts at `start`. */
function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); end >= 0; end = text.indexOf('"', end + 1)) {
    let escapes = 0;
    while (text[end - 1 - escapes] === "\\") escapes++;
    if (escapes % 2 === 0) return end + 1;
  }
  return text.length;
}

/** Returns the offset after the number that starts at `start`. */
function endOfNumber(text: string, start: number): number {
  let at = start;
  while (at < text.length && NUMBER_CHARACTERS.includes(text.charAt(at))) at++;
  return at;
}

/** @throws SyntaxError if the text is not JSON, or RangeError if it is too deep, too long or has an infinite number. */
export function parseProofJson(text: string): unknown {
  let depth = 0;
  let values = 0;
  let at = 0;
  while (at < text.length) {
    const start = at;
    const character = text.charAt(at++);
    if (character === '"') at = endOfString(text, start);
    else if (character === "[" || character === "{") depth++;
    else if (character === "]" || character === "}") depth--;
    else if (character >= "0" && character <= "9") {
      at = endOfNumber(text, start);
      // An infinity would be compared as null.
      if (Number(text.slice(start, at)) === Infinity) throw new RangeError("has a number that is too large");
    }
    if (character === "[" || character === "{" || character === ",") values++;
    if (values > VALUES_MAX) throw new RangeError(`has more than ${VALUES_MAX} values`);
    if (depth > DEPTH_MAX) throw new RangeError(`is nested deeper than ${DEPTH_MAX} levels`);
  }
  return JSON.parse(text);
}

/** Describes an error of `parseProofJson`, in words that follow the name of the text. */
export const jsonProblem = (error: unknown): string => (error instanceof RangeError ? error.message : "is not JSON");

/** Node's decoder would skip other characters silently. */
export function isBase64(text: string): boolean {
  const padding = text.search(/[^A-Za-z0-9+/]/);
  return padding < 0 ? text !== "" : padding > 0 && ["=", "=="].includes(text.slice(padding));
}
