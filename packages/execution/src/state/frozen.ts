/** Makes the frozen values that an application with `sharesValues` reads. */
import { ownText } from "@narses/core";
import { PAYLOAD_LIMITS } from "@narses/wire";

/** Freezes a decoded value in place. Returns false if it holds bytes, which cannot be frozen and must not be shared. */
export function freezeDecoded(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return true;
  if (value instanceof Uint8Array) return false;
  let isShareable = true;
  for (const part of Object.values(value)) isShareable = freezeDecoded(part) && isShareable;
  Object.freeze(value);
  return isShareable;
}

/**
 * Returns a frozen copy that equals what decoding the copy's encoding gives. Returns undefined unless the value
 * consists of object literals, arrays, strings, numbers, booleans and null. A string may be a slice of a long one, so it
 * is copied too, unless the `earlier` copy has the same string in its place.
 */
export function frozenCopy(value: unknown, earlier?: unknown, depth = 0): unknown {
  if (typeof value === "string") return value === earlier ? earlier : ownText(value);
  if (typeof value === "boolean" || value === null) return value;
  // Adding zero turns −0 into 0, as the encoder does.
  if (typeof value === "number") return value + 0;
  if (typeof value !== "object" || depth >= PAYLOAD_LIMITS.depthMax) return undefined;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (Array.isArray(value)) return prototype === Array.prototype ? frozenArray(value, earlier, depth) : undefined;
  return prototype === Object.prototype ? frozenLiteral(value as Record<string, unknown>, earlier, depth) : undefined;
}

function frozenArray(values: readonly unknown[], earlier: unknown, depth: number): unknown {
  const copy: unknown[] = [];
  for (let i = 0; i < values.length; i++) {
    const element = frozenCopy(values[i], (earlier as typeof values | undefined)?.[i], depth + 1);
    if (element === undefined) return undefined;
    copy.push(element);
  }
  return Object.freeze(copy);
}

function frozenLiteral(fields: Readonly<Record<string, unknown>>, earlier: unknown, depth: number): unknown {
  const copy: Record<string, unknown> = {};
  for (const name of Object.keys(fields)) {
    const field = frozenCopy(fields[name], (earlier as typeof fields | undefined)?.[name], depth + 1);
    if (field === undefined || name === "__proto__") return undefined;
    copy[name] = field;
  }
  return Object.freeze(copy);
}
