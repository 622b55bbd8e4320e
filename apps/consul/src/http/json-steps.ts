/** Writes and indents long JSON in steps. */
import type { Steps } from "@narses/coordination/gateway";

const PART_BYTES: number = 64 << 10;

/** Joins texts with commas, between `before` and `after`. The caller has counted their memory. */
export function* joined(texts: readonly string[], before = "[", after = "]"): Steps<string | Buffer> {
  const parts: Buffer[] = [];
  let rest = before;
  for (const [index, text] of texts.entries()) {
    rest += index === 0 ? text : `,${text}`;
    if (rest.length < PART_BYTES) continue;
    parts.push(Buffer.from(rest));
    rest = "";
    yield 0;
  }
  return parts.length === 0 ? rest + after : yield* concatenated([...parts, Buffer.from(rest + after)]);
}

function* concatenated(parts: readonly Buffer[]): Steps<Buffer> {
  const all = Buffer.allocUnsafe(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    at += part.copy(all, at);
    yield 0;
  }
  return all;
}

/** Returns the JSON of each item's shape. `shapeOf` returns undefined for an item that the answer leaves out. */
export function* textsOf<T>(items: Iterable<T>, shapeOf: (item: T) => unknown, texts: string[] = []): Steps<string[]> {
  for (const item of items) {
    const text = JSON.stringify(shapeOf(item)) as string | undefined;
    if (text !== undefined) texts.push(text);
    yield text?.length ?? 0;
  }
  return texts;
}

export function* listOf<T>(items: Iterable<T>, shapeOf: (item: T) => unknown): Steps<string | Buffer> {
  return yield* joined(yield* textsOf(items, shapeOf));
}

/** Returns a JSON object with one field for each item. A field whose value is undefined is left out. */
export function* objectOf<T>(
  items: Iterable<T>,
  fieldOf: (item: T) => [string, unknown],
  before = "",
  after = "",
): Steps<string | Buffer> {
  const objects = yield* textsOf(items, (item) => {
    const field = fieldOf(item);
    return field[1] === undefined ? undefined : Object.fromEntries([field]);
  });
  return yield* joined(
    objects.map((text) => text.slice(1, -1)),
    `${before}{`,
    `}${after}`,
  );
}

const [QUOTE, BACKSLASH] = [0x22, 0x5c];

/** Returns the position after the string that begins at `start`. */
function endOfString(json: Buffer, start: number): number {
  for (let end = json.indexOf(QUOTE, start + 1); end >= 0; end = json.indexOf(QUOTE, end + 1)) {
    let escapes = 0;
    while (json[end - 1 - escapes] === BACKSLASH) escapes++;
    if (escapes % 2 === 0) return end + 1;
  }
  return json.length;
}

/** Indents JSON that has no white space. It parses no value, so large numbers stay exact. */
export function* indented(body: string | Uint8Array): Steps<Buffer> {
  const json = typeof body === "string" ? Buffer.from(body) : Buffer.from(body.buffer, body.byteOffset, body.length);
  const parts: Buffer[] = [];
  let [rest, depth, previous, counted] = ["", 0, "", 0];
  for (let at = 0; at < json.length;) {
    const token =
      json[at] === QUOTE ? json.toString("latin1", at, endOfString(json, at)) : String.fromCharCode(json[at] as number);
    at += token.length;
    const [hasOpened, closes] = [previous === "[" || previous === "{", token === "]" || token === "}"];
    depth += Number(hasOpened) - Number(closes);
    if (hasOpened !== closes || previous === ",") rest += `\n${"    ".repeat(depth)}`;
    rest += token === ":" ? ": " : token;
    previous = token;
    if (rest.length < PART_BYTES) continue;
    parts.push(Buffer.from(rest, "latin1"));
    // The result replaces the body, so only the white space counts.
    yield rest.length - (at - counted);
    [rest, counted] = ["", at];
  }
  return yield* concatenated([...parts, Buffer.from(`${rest}\n`, "latin1")]);
}
