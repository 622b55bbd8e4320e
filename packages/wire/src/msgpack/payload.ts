/**
 * Encodes operations, results and control data as msgpack. Values are validated before msgpackr encodes them, and bytes
 * are validated (`payload-scan.ts`) before it decodes them. Both directions accept the same values.
 *
 * Every platform uses the pure JavaScript build of msgpackr, because its Node entry loads a native string decoder.
 */
import { disown } from "@narses/core";
import { Packr } from "msgpackr/pack";
import { isWellFormed } from "../binary/host.ts";
import { decoding, Malformed, type Decoded } from "../binary/malformed.ts";
import { readOwn } from "./payload-own.ts";
import { encodePlain } from "./payload-plain.ts";
import { decodePlain } from "./payload-read.ts";
import { BYTE_ORDER_MARK, FORBIDDEN_KEY, PAYLOAD_LIMITS, type PayloadLimits } from "./payload-rules.ts";
import { decodeScalar, encodeScalar } from "./payload-scalar.ts";
import { scanPayload } from "./payload-scan.ts";
import { Reader } from "../binary/reader.ts";

/**
 * Disables records and extension types, and copies byte strings. 64-bit integers decode as numbers, because the scan
 * accepts only exact ones.
 */
const packr = new Packr({
  useRecords: false,
  variableMapSize: true,
  moreTypes: false,
  useToJSON: false,
  int64AsType: "number",
  copyBuffers: true,
});

// ── encoding ─────────────────────────────────────────────────────────────────────────────────────────────────────

type Path = (string | number)[];

const show = (path: Path): string =>
  path.reduce<string>((text, step) => (typeof step === "number" ? `${text}[${step}]` : `${text}.${step}`), "value");

function refuse(path: Path, problem: string): TypeError {
  return new TypeError(`payload: ${show(path)} ${problem}`);
}

function checkString(text: string, path: Path): void {
  if (!isWellFormed(text)) throw refuse(path, "holds a lone surrogate, which UTF-8 cannot carry");
  if (text.startsWith(BYTE_ORDER_MARK)) throw refuse(path, "starts with a byte order mark (U+FEFF)");
}

function checkNumber(value: number, path: Path): void {
  if (!Number.isFinite(value)) throw refuse(path, `is ${value}: numbers must be finite`);
}

/** Returns whether the value is an object literal, possibly from another realm. */
function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function className(value: object): string {
  const { constructor } = value as { constructor?: unknown };
  return typeof constructor === "function" ? constructor.name : "class instance";
}

interface Check {
  readonly limits: PayloadLimits;
  readonly path: Path;
  elements: number;
}

function enter(check: Check, elements: number): void {
  const { limits, path } = check;
  if (path.length >= limits.depthMax) throw refuse(path, `is nested deeper than ${limits.depthMax}`);
  check.elements += elements;
  if (check.elements > limits.elementsMax)
    throw new RangeError(`payload: ${show(path)} brings it above ${limits.elementsMax} elements`);
}

function checkArray(value: readonly unknown[], check: Check): void {
  enter(check, value.length);
  for (let i = 0; i < value.length; i++) {
    check.path.push(i);
    checkValue(value[i], check);
    check.path.pop();
  }
}

function checkObject(value: object, check: Check): void {
  if (!isPlainObject(value))
    throw refuse(check.path, `is a ${className(value)}: only plain objects, arrays and Uint8Array have an encoding`);
  const entries = Object.entries(value);
  enter(check, 2 * entries.length);
  for (const [key, member] of entries) {
    check.path.push(key);
    if (key === FORBIDDEN_KEY) throw refuse(check.path, "is a key that is not allowed");
    checkString(key, check.path);
    if (member === undefined) throw refuse(check.path, "is undefined: leave the property out, or use null");
    checkValue(member, check);
    check.path.pop();
  }
}

function checkValue(value: unknown, check: Check): void {
  switch (typeof value) {
    case "boolean":
      return;
    case "string":
      return checkString(value, check.path);
    case "number":
      return checkNumber(value, check.path);
    case "object":
      if (value === null || value instanceof Uint8Array) return;
      return Array.isArray(value) ? checkArray(value, check) : checkObject(value, check);
    default:
      throw refuse(
        check.path,
        `is ${typeof value === "undefined" ? "undefined" : `a ${typeof value}`}, which has no encoding`,
      );
  }
}

/**
 * Encodes a value. Equal values with the same key order give equal bytes. −0 becomes 0. Only an object's own enumerable
 * string keys are encoded.
 * @throws TypeError with the path of anything that `decodePayload` would refuse: undefined, BigInt, NaN, infinities,
 * class instances, lone surrogates, `__proto__`, or nesting above the limit.
 * @throws RangeError above `bytesMax` or `elementsMax`.
 */
export function encodePayload(value: unknown, limits: PayloadLimits = PAYLOAD_LIMITS): Uint8Array {
  // The fast path keeps within the usual limits, and knows no others.
  const isStricter = limits.depthMax < PAYLOAD_LIMITS.depthMax || limits.elementsMax < PAYLOAD_LIMITS.elementsMax;
  const bytes = encodeScalar(value) ?? (isStricter ? undefined : encodePlain(value));
  if (bytes !== undefined) return withinLimit(bytes, limits);
  try {
    checkValue(value, { limits, path: [], elements: 0 });
  } catch (error) {
    disown(value);
    throw error;
  }
  const packed: Uint8Array = packr.pack(value);
  return new Uint8Array(withinLimit(packed, limits)); // msgpackr's result is a view of a pool
}

function withinLimit(bytes: Uint8Array, { bytesMax }: PayloadLimits): Uint8Array {
  if (bytes.length > bytesMax) throw new RangeError(`payload has ${bytes.length} bytes, at most ${bytesMax}`);
  return bytes;
}

// ── decoding ─────────────────────────────────────────────────────────────────────────────────────────────────────

function unpack(r: Reader): unknown {
  // Pass a fresh view, because msgpackr adds a property to its input.
  const { buffer, byteOffset, length } = r.bytes;
  try {
    return packr.unpack(new Uint8Array(buffer, byteOffset, length));
  } catch (error) {
    return r.fail("payload", `msgpackr: ${error instanceof Error ? error.message : String(error)}`);
  }
}

/** Reads one value that fills all of `r`; throws Malformed. */
export function readPayload(r: Reader, limits: PayloadLimits): unknown {
  scanPayload(r, limits);
  return unpack(r);
}

/** Decodes a payload under the rules of `payload-rules.ts`. Never throws. Byte strings in the value are copies. */
export function decodePayload(bytes: Uint8Array, limits: PayloadLimits = PAYLOAD_LIMITS): Decoded<unknown> {
  const small =
    bytes.length <= limits.bytesMax
      ? (decodeScalar(bytes) ?? (limits === PAYLOAD_LIMITS ? decodePlain(bytes) : undefined))
      : undefined;
  if (small !== undefined) return { ok: true, value: small.value };
  return decoding(() => readPayload(new Reader(bytes, "REQUEST_INVALID"), limits));
}

/**
 * Like {@link decodePayload}, for the bytes from `from` to `to`. The caller gives up those bytes, because a payload
 * that is a single byte string is returned as a view of them.
 */
export function decodePart(bytes: Uint8Array, from: number, to: number): Decoded<unknown> {
  const small =
    to - from <= PAYLOAD_LIMITS.bytesMax
      ? (decodeScalar(bytes, from, to, true) ?? decodePlain(bytes, from, to))
      : undefined;
  return small === undefined ? decodePayload(bytes.subarray(from, to)) : { ok: true, value: small.value };
}

/**
 * Like {@link decodePayload}, but without the scan. Use it only for bytes from {@link encodePayload}, written either
 * locally or by another replica under a verified hash. Never throws.
 */
export function decodeOwnPayload(bytes: Uint8Array): Decoded<unknown> {
  const small = decodeScalar(bytes) ?? decodePlain(bytes);
  if (small !== undefined) return { ok: true, value: small.value };
  try {
    ownReader.begin(bytes);
    const value = readOwn(ownReader);
    ownReader.finish("payload");
    return { ok: true, value };
  } catch (error) {
    if (error instanceof Malformed) return { ok: false, rejection: error.rejection };
    throw error;
  }
}

/** One shared reader is safe, because {@link readOwn} is never re-entered through `decodeOwnPayload`. */
const ownReader = new Reader(new Uint8Array(0), "REQUEST_INVALID");
