/** Estimates the memory of a decoded value. Its encoding is no guide, because an empty object takes one byte there. */

const NUMBER_BYTES = 16;
const TEXT_BYTES = 56;
/** An array that was filled one element at a time has spare room. */
const ARRAY_BYTES = 184;
const ELEMENT_BYTES = 12;
const OBJECT_BYTES = 64;
/** A field whose name no other object has needs that name and a hidden class of its own. */
const FIELD_BYTES = 128;

export function bytesOfValue(value: unknown): number {
  if (typeof value === "string") return TEXT_BYTES + 2 * value.length;
  if (typeof value !== "object" || value === null) return NUMBER_BYTES;
  if (Array.isArray(value))
    return value.reduce<number>((bytes, element) => bytes + ELEMENT_BYTES + bytesOfValue(element), ARRAY_BYTES);
  const fields = value as Readonly<Record<string, unknown>>;
  let bytes = OBJECT_BYTES;
  for (const name in fields) bytes += FIELD_BYTES + 2 * name.length + bytesOfValue(fields[name]);
  return bytes;
}
