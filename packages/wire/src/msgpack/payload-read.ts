/**
 * A fast path that validates and decodes small, plain payloads in one pass. It avoids the setup cost of the scan and of
 * msgpackr. Any other input goes to that general decoder, which also reports errors. The general decoder must accept
 * every input that is accepted here, and must give the same value.
 */
import { ASCII_LENGTH_MAX, asciiText, isText } from "../binary/ascii.ts";
import { fromUtf8, plain } from "../binary/host.ts";
import { FORBIDDEN_KEY } from "./payload-rules.ts";
import { follower, noteFollower, startOf, type Field } from "./shapes.ts";

/** Larger payloads go to the general decoder. A payload of this size cannot exceed the limit of elements. */
const BYTES_MAX = 64 << 10;
const DEPTH_MAX = 8;

/** Signals that the input needs the general decoder. No payload decodes to this value. */
const OTHER = Symbol("not plain");

const NOTHING = new Uint8Array(0);
let source: Uint8Array = NOTHING;
let at = 0;
let end = 0;
const float = new DataView(new ArrayBuffer(8));

/** Returns undefined if the input needs the general decoder. Byte strings are copied. */
export function decodePlain(
  bytes: Uint8Array,
  from = 0,
  to: number = bytes.length,
): { readonly value: unknown } | undefined {
  if (to - from > BYTES_MAX) return undefined;
  source = plain(bytes);
  at = from;
  end = to;
  const value = read(0, undefined);
  source = NOTHING; // Do not keep the caller's buffer alive.
  return value === OTHER || at !== end ? undefined : { value };
}

/** Reads `width` bytes as a number. The bounds are checked by the next read, or at the end of `decodePlain`. */
function unsigned(width: number): number {
  let value = 0;
  for (let i = 0; i < width; i++) value = value * 256 + (source[at + i] ?? 0);
  at += width;
  return value;
}

/** Reads one value. `field` is the object field to which the value belongs, if any. */
function read(depth: number, field: Field | undefined): unknown {
  if (at >= end) return OTHER;
  const token = source[at++] ?? 0;
  if (token < 0x80) return token;
  if (token >= 0xe0) return token - 0x100;
  if (token < 0x90) return readMap(token - 0x80, depth);
  if (token < 0xa0) return readArray(token - 0x90, depth);
  if (token < 0xc0) return readText(token - 0xa0, field);
  switch (token) {
    case 0xc0:
      return null;
    case 0xc2:
      return false;
    case 0xc3:
      return true;
    case 0xc4:
      return readBytes(unsigned(1));
    case 0xc5:
      return readBytes(unsigned(2));
    case 0xcb:
      return readFloat();
    case 0xcc:
      return unsigned(1);
    case 0xcd:
      return unsigned(2);
    case 0xce:
      return unsigned(4);
    case 0xd9:
      return readText(unsigned(1), field);
    default:
      return OTHER;
  }
}

function readFloat(): unknown {
  for (let i = 0; i < 8; i++) float.setUint8(i, source[at + i] ?? 0);
  at += 8;
  const value = float.getFloat64(0);
  return !Number.isFinite(value) || Object.is(value, -0) ? OTHER : value;
}

function readBytes(length: number): unknown {
  at += length;
  return at > end ? OTHER : source.slice(at - length, at);
}

function readText(length: number, field: Field | undefined): unknown {
  const start = at;
  at += length;
  if (at > end) return OTHER;
  if (field !== undefined && isText(field.text, source, start, at)) return field.text;
  const text = length <= ASCII_LENGTH_MAX ? asciiText(source, start, at) : longText(source.subarray(start, at));
  if (field !== undefined && text !== undefined) field.text = text;
  return text ?? OTHER;
}

function longText(bytes: Uint8Array): string | undefined {
  for (let i = 0; i < bytes.length; i++) if ((bytes[i] ?? 0) >= 0x80) return undefined;
  return fromUtf8(bytes);
}

function readArray(length: number, depth: number): unknown {
  if (depth >= DEPTH_MAX) return OTHER;
  const values: unknown[] = [];
  for (let i = 0; i < length; i++) {
    const value = read(depth + 1, undefined);
    if (value === OTHER) return OTHER;
    values.push(value);
  }
  return values;
}

function readMap(length: number, depth: number): unknown {
  if (depth >= DEPTH_MAX) return OTHER;
  const values: Record<string, unknown> = {};
  let field: Field | undefined = startOf(length);
  for (let i = 0; i < length; i++) {
    field = readField(field, values);
    const value = field === undefined ? OTHER : read(depth + 1, field);
    if (field === undefined || value === OTHER) return OTHER;
    values[field.name] = value;
  }
  return values;
}

/** Reads the name of the field after `before`. `values` holds the fields read so far. */
function readField(before: Field, values: Readonly<Record<string, unknown>>): Field | undefined {
  const token = at < end ? (source[at++] ?? 0) : 0;
  if (token < 0xa0 || token >= 0xc0) return undefined;
  const start = at;
  at += token - 0xa0;
  if (at > end) return undefined;
  const known = follower(before, source, start, at);
  if (known !== undefined) return known;
  const name = asciiText(source, start, at);
  // An inherited name such as `toString` also looks like a duplicate, and is left to the general decoder.
  return name === undefined || name === FORBIDDEN_KEY || values[name] !== undefined
    ? undefined
    : noteFollower(before, name);
}
