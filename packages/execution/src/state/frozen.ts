/** Makes the frozen values that an application with `sharesValues` reads. */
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
 * consists of object literals, arrays, strings, numbers, booleans and null.
 */
export function frozenCopy(value: unknown, depth = 0): unknown {
  if (typeof value === "string" || typeof value === "boolean" || value === null) return value;
  // Adding zero turns −0 into 0, as the encoder does.
  if (typeof value === "number") return value + 0;
  if (typeof value !== "object" || depth >= PAYLOAD_LIMITS.depthMax) return undefined;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (Array.isArray(value)) return prototype === Array.prototype ? frozenArray(value, depth) : undefined;
  return prototype === Object.prototype ? frozenLiteral(value as Record<string, unknown>, depth) : undefined;
}

function frozenArray(values: readonly unknown[], depth: number): unknown {
  const copy: unknown[] = [];
  for (let i = 0; i < values.length; i++) {
    const element = frozenCopy(values[i], depth + 1);
    if (element === undefined) return undefined;
    copy.push(element);
  }
  return Object.freeze(copy);
}

function frozenLiteral(fields: Readonly<Record<string, unknown>>, depth: number): unknown {
  const copy: Record<string, unknown> = {};
  for (const name of Object.keys(fields)) {
    const field = frozenCopy(fields[name], depth + 1);
    if (field === undefined || name === "__proto__") return undefined;
    copy[name] = field;
  }
  return Object.freeze(copy);
}
