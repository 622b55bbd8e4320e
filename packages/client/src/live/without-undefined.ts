import { PAYLOAD_LIMITS } from "@narses/wire";

/** Returns a copy in which plain objects lack their undefined properties, such as the cursor of a list's first page. */
export function withoutUndefined(value: unknown, depth = 0): unknown {
  if (typeof value !== "object" || value === null) return value;
  // A value that contains itself ends here too.
  if (depth > PAYLOAD_LIMITS.depthMax) throw new RangeError(`the question is nested deeper than ${depth - 1}`);
  if (Array.isArray(value)) return value.map((item) => withoutUndefined(item, depth + 1));
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) return value;
  const present = Object.entries(value).filter(([, member]) => member !== undefined);
  return Object.fromEntries(present.map(([name, member]) => [name, withoutUndefined(member, depth + 1)]));
}
