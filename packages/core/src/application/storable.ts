/** Prepares the values of a typed application for storage, where only plain data has an encoding. */
import { AppRejection } from "./application.ts";

/** Deeper values are passed on unchanged, and the encoder refuses them. */
const DEPTH_MAX = 64;

const isPlainObject = (value: object): boolean =>
  Object.getPrototypeOf(value) === null || Object.getPrototypeOf(Object.getPrototypeOf(value)) === null;

function refusal(path: string, problem: string): AppRejection {
  // This text becomes part of a block, so it must never change.
  return new AppRejection("VALUE_INVALID", `${path} ${problem}`, { field: path });
}

function prepared(value: unknown, path: string, depth: number): unknown {
  if (typeof value === "bigint") throw refusal(path, "is a bigint; convert it with String(value)");
  if (value === undefined) throw refusal(path, "is undefined; use null");
  if (typeof value === "number" && !Number.isFinite(value)) throw refusal(path, "is not a finite number");
  if (typeof value === "function" || typeof value === "symbol") throw refusal(path, `is a ${typeof value}`);
  if (typeof value !== "object" || value === null || value instanceof Uint8Array || depth > DEPTH_MAX) return value;
  if (Array.isArray(value)) return Array.from(value, (item, i) => prepared(item, `${path}[${i}]`, depth + 1));
  if (!isPlainObject(value)) throw refusal(path, "is an instance of a class; use a plain object, an array or bytes");
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(fields.map(([name, field]) => [name, prepared(field, `${path}.${name}`, depth + 1)]));
}

/**
 * Returns a copy of the value without its undefined fields. `name` says in a refusal which value is meant.
 * @throws AppRejection VALUE_INVALID for a bigint or any other value that has no encoding.
 */
export const storable = (value: unknown, name: string): unknown => prepared(value, name, 0);
