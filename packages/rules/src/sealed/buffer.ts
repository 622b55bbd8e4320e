/** A `Buffer` in plain JavaScript, from the package `buffer`. It adds what Node has gained since that was written. */
import { Buffer as Library } from "buffer/index.js";
import { noteForbidden } from "@narses/execution";

type Method = (this: unknown, ...args: unknown[]) => unknown;

const isNamed = (encoding: unknown, names: RegExp): boolean => typeof encoding === "string" && names.test(encoding);
const isUrlSafe = (encoding: unknown): boolean => isNamed(encoding, /^base64url$/i);
const isOfDigits = (encoding: unknown): boolean => isNamed(encoding, /^(hex|base64(url)?)$/i);

/** Replaces a method with one that changes its arguments first. */
function adapt(owner: object, name: string, change: (args: unknown[]) => unknown[]): void {
  const method = Reflect.get(owner, name) as Method;
  Reflect.set(owner, name, function adapted(this: unknown, ...args: unknown[]): unknown {
    return method.apply(this, change(args));
  });
}

/** The library's decoder of base64 takes both alphabets. */
function decodable([text, ...rest]: unknown[]): unknown[] {
  if (typeof text !== "string") return [text, ...rest];
  if (rest.some(isOfDigits) && /[^\0-\x7f]/.test(text)) {
    const why = "versions of Node read it differently. Check the text first, for example in the schema";
    const api = "Buffer with hex or base64 that is not ASCII";
    noteForbidden(api, why);
    throw new TypeError(`${api} is refused: ${why}`);
  }
  // The library would read "1g" and "-1" as numbers, but Node stops at the first pair that is no hex.
  const digits = rest.some((arg) => isNamed(arg, /^hex$/i)) ? /^(?:[\da-f]{2})*/i.exec(text)?.[0] : text;
  return [digits, ...rest.map((arg) => (isUrlSafe(arg) ? "base64" : arg))];
}

/** Node takes any bytes where the library demands a `Buffer`. */
const withBuffer = ([first, ...rest]: unknown[]): unknown[] => [
  first instanceof Uint8Array ? Library.from(first.buffer as ArrayBuffer, first.byteOffset, first.length) : first,
  ...rest,
];

/** The library would take an end of -1 for 2^32 - 1, and write for minutes. Node refuses such an offset. */
function withOffsets(args: unknown[]): unknown[] {
  for (const offset of args.slice(1, 3)) {
    if (typeof offset === "string" && typeof args[0] === "string") break; // It names the encoding.
    if (offset !== undefined && !(Number.isSafeInteger(offset) && (offset as number) >= 0))
      throw new RangeError("the offsets of fill must be integers from 0");
  }
  return args;
}

const { prototype } = Library;
adapt(prototype, "fill", withOffsets);
for (const name of ["from", "byteLength"]) adapt(Library, name, decodable);
for (const name of ["write", "fill"]) adapt(prototype, name, decodable);
for (const name of ["equals", "copy", "indexOf", "lastIndexOf", "fill"]) adapt(prototype, name, withBuffer);
adapt(Library, "isEncoding", ([name]) => [isUrlSafe(name) ? "base64" : name]);

for (const name of Object.keys(prototype).filter((key) => key.includes("BigUInt")))
  Reflect.set(prototype, name.replace("UInt", "Uint"), Reflect.get(prototype, name));

/** The standard fixes how many replacement characters stand for invalid bytes, and the library differs from it. */
const utf8 = new TextDecoder("utf-8", { ignoreBOM: true });
const toText = Reflect.get(prototype, "toString") as Method;
Reflect.set(prototype, "toString", function toString(this: unknown, ...args: unknown[]): unknown {
  const [encoding = "utf8", start = 0, end] = args as [string?, number?, number?];
  if (isNamed(encoding, /^utf-?8$/i))
    return utf8.decode((this as Uint8Array).subarray(Math.max(0, start), end === undefined ? end : Math.max(0, end)));
  if (!isUrlSafe(args[0])) return toText.apply(this, args);
  const text = toText.call(this, "base64", ...args.slice(1)) as string;
  return text.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
});

export const SealedBuffer = Library as unknown as BufferConstructor;
