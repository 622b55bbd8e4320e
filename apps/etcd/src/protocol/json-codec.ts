/** Converts between messages and the JSON of etcd's gateway: bytes are base64, and 64-bit numbers are strings. */
import type { Steps } from "@narses/coordination/gateway";
import {
  assign,
  checkDepth,
  clamp,
  enumName,
  isFlat,
  isOmitted,
  type Field,
  type Message,
  type Schema,
} from "./schema.ts";
import { EtcdError } from "./service.ts";

const BASE64 = /^[\w+/-]*={0,2}$/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"?|-?\d[\d.eE+-]*/g;
const LONG_INTEGER = /^-?\d{16,}$/;

export class JsonTooLarge extends EtcdError {
  constructor(bytesMax: number) {
    super(8, `the JSON message is larger than ${bytesMax} bytes; split the work into several requests`);
  }
}

function invalid(field: Field, expected: string): EtcdError {
  return new EtcdError(3, `the field ${field.name} must be ${expected}`);
}

function readInteger(field: Field, json: unknown): bigint {
  const isInteger = typeof json === "string" ? /^-?\d{1,20}$/.test(json) : Number.isSafeInteger(json);
  if (isInteger) {
    const value = BigInt(json as string | number);
    if (value === (field.isUnsigned ? BigInt.asUintN(64, value) : BigInt.asIntN(64, value))) return value;
  }
  throw invalid(field, "a 64-bit integer");
}

function readValue(field: Field, json: unknown, depth: number): unknown {
  switch (field.kind) {
    case "bytes": {
      const isBase64 = typeof json === "string" && BASE64.test(json) && json.length % 4 !== 1;
      if (!isBase64) throw invalid(field, "a string in base64");
      return new Uint8Array(Buffer.from(json, "base64"));
    }
    case "string":
      if (typeof json !== "string") throw invalid(field, "a string");
      return json;
    case "bool":
      if (typeof json !== "boolean") throw invalid(field, "true or false");
      return json;
    case "uint32":
    case "number":
      return clamp(Number(readInteger(field, json)));
    case "id":
      return readInteger(field, json);
    case "enum":
      if (typeof json === "number") return enumName(field, json);
      if (!field.names.includes(json as string)) throw invalid(field, `one of ${field.names.join(", ")}`);
      return json;
    case "message":
      if (typeof json !== "object" || json === null || Array.isArray(json)) throw invalid(field, "an object");
      return readMessage(field.schema as Schema, json as Message, depth + 1);
  }
}

function readMessage(schema: Schema, json: Message, depth: number): Message {
  checkDepth(depth);
  const message = { ...schema.defaults };
  for (const field of schema.fields) {
    const given = json[field.name] ?? json[field.camelName];
    if (given === undefined || given === null) continue;
    const items: unknown = field.isRepeated ? given : [given];
    if (!Array.isArray(items)) throw invalid(field, "an array");
    for (const item of items) assign(message, field, readValue(field, item, depth));
  }
  return message;
}

/**
 * Decodes the text of one object, as `splitObjects` yields it. Unknown fields are ignored.
 * @throws EtcdError if the text is no such message.
 */
export function fromJson(schema: Schema, text: string): Message {
  // `JSON.parse` would round a lease id that is written as a number.
  const exact = text.replace(STRING_OR_NUMBER, (token) => (LONG_INTEGER.test(token) ? `"${token}"` : token));
  let json: Message;
  try {
    json = JSON.parse(exact) as Message;
  } catch (error) {
    throw new EtcdError(3, `the body is not JSON: ${(error as Error).message}`);
  }
  return readMessage(schema, json, 0);
}

function writeValue(field: Field, value: unknown): unknown {
  switch (field.kind) {
    case "bytes": {
      const { buffer, byteOffset, length } = value as Uint8Array;
      return Buffer.from(buffer, byteOffset, length).toString("base64");
    }
    case "number":
    case "id":
      return String(value);
    case "message":
      return toJson(field.schema as Schema, value as Message);
    default:
      return value;
  }
}

/** Returns the value for `JSON.stringify`. Zeroes are left out, and clients rely on that. */
export function toJson(schema: Schema, message: object): Message {
  const json: Message = {};
  for (const field of schema.fields) {
    const value = (message as Message)[field.name];
    if (isOmitted(field, value)) continue;
    json[field.name] = field.isRepeated
      ? (value as readonly unknown[]).map((item) => writeValue(field, item))
      : writeValue(field, value);
  }
  return json;
}

function* textsOf(schema: Schema, message: Message): Generator<string> {
  yield "{";
  for (const [position, field] of schema.fields.filter((own) => !isOmitted(own, message[own.name])).entries()) {
    const value = message[field.name];
    yield `${position > 0 ? "," : ""}"${field.name}":${field.isRepeated ? "[" : ""}`;
    for (const [index, item] of (field.isRepeated ? (value as readonly unknown[]) : [value]).entries()) {
      if (index > 0) yield ",";
      if (isFlat(field)) yield JSON.stringify(writeValue(field, item));
      else yield* textsOf(field.schema as Schema, item as Message);
    }
    if (field.isRepeated) yield "]";
  }
  yield "}";
}

/** Returns the text of `toJson` in parts. */
export function* toJsonInSteps(schema: Schema, message: object): Steps<Buffer[]> {
  const parts: Buffer[] = [];
  let rest = "";
  for (const text of textsOf(schema, message as Message)) {
    rest += text;
    if (rest.length < 2 ** 16) continue;
    parts.push(Buffer.from(rest));
    rest = "";
    yield 0;
  }
  return [...parts, Buffer.from(rest)];
}

const [QUOTE, BACKSLASH, OPEN, CLOSE] = Buffer.from('"\\{}');
const SPACE = new Set(Buffer.from(" \t\r\n"));
/** This many chunks of a body are joined, because a tiny chunk takes far more memory than its bytes. */
const JOINED_CHUNKS = 1_024;

/**
 * Yields the text of each JSON object in a body, as soon as the object is complete.
 * @throws EtcdError if an object exceeds `bytesMax`, or if the body holds anything else.
 */
export async function* splitObjects(body: AsyncIterable<Buffer>, bytesMax: number): AsyncGenerator<string> {
  let parts: Buffer[] = [];
  let size = 0;
  let depth = 0;
  let isInString = false;
  let isEscaped = false;
  for await (const chunk of body) {
    let start = 0;
    for (let at = 0; at < chunk.length; at++) {
      const byte = chunk[at] as number;
      if (++size > bytesMax) throw new JsonTooLarge(bytesMax);
      if (depth === 0 && byte !== OPEN && !SPACE.has(byte)) throw new EtcdError(3, "the body is not a JSON object");
      if (isEscaped) isEscaped = false;
      else if (byte === QUOTE) isInString = !isInString;
      else if (isInString) isEscaped = byte === BACKSLASH;
      else if (byte === OPEN) depth++;
      else if (byte === CLOSE && --depth === 0) {
        yield Buffer.concat([...parts, chunk.subarray(start, at + 1)]).toString();
        parts = [];
        size = 0;
        start = at + 1;
      }
    }
    if (depth > 0) parts.push(chunk.subarray(start));
    if (parts.length === JOINED_CHUNKS) parts = [Buffer.concat(parts)];
  }
  if (depth > 0) throw new EtcdError(3, "the body ends inside a JSON object");
}
