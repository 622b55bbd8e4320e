/**
 * Reads the JSON objects of requests and settings files. As in Consul, field names ignore case and underscores. A field
 * that has a value and that nobody reads is refused by name, so no option is ever ignored.
 */
import { isLosslessNumber } from "lossless-json";
import { compareText } from "../state-machine/names.ts";
import type { Pairs } from "../state-machine/operations.ts";
import { parseDuration } from "./durations.ts";
import { badRequest, unsupported, type ConsulError } from "./errors.ts";

/** A value that is nested more deeply never counts as empty. */
const EMPTY_DEPTH_MAX = 4;

const normal = (name: string): string => name.toLowerCase().replaceAll("_", "");
const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Array.isArray(value) && !isLosslessNumber(value);

export const undecodable = (problem: string): ConsulError => badRequest(`Request decode failed: ${problem}`);

/** Go clients send every field of a structure, with these values for the ones that are not set. */
function isEmpty(value: unknown, depth = 0): boolean {
  if (isLosslessNumber(value)) return value.value === "0";
  if (typeof value !== "object" || value === null) return !value || value === "0s";
  return depth < EMPTY_DEPTH_MAX && Object.values(value).every((part) => isEmpty(part, depth + 1));
}

/** The default namespace and partition are the only ones, so naming them changes nothing. */
const isDefaultScope = (name: string, value: unknown): boolean =>
  value === "default" && ["namespace", "partition"].includes(normal(name));

export function parseJson(text: string, parse: (text: string) => unknown = JSON.parse): unknown {
  try {
    return parse(text);
  } catch (error) {
    throw undecodable(text.trim() === "" ? "EOF" : (error as Error).message);
  }
}

export class Fields {
  readonly #path: string;
  readonly #values = new Map<string, unknown>();
  /** The names of the fields that nobody has read, as the client wrote them. */
  readonly #unread = new Map<string, string>();

  private constructor(value: unknown, path: string) {
    this.#path = path;
    if (value === null) return;
    if (!isObject(value)) throw undecodable(`${path === "" ? "the body" : path.slice(0, -1)} must be an object`);
    for (const [name, field] of Object.entries(value)) {
      if (field === null) continue;
      this.#values.set(normal(name), field);
      if (!isEmpty(field) && !isDefaultScope(name, field)) this.#unread.set(normal(name), name);
    }
  }

  /** Calls `read` with the fields of an object, and then refuses those that it has left. */
  static read<T>(value: unknown, read: (fields: Fields) => T, path = ""): T {
    const fields = new Fields(value, path);
    const result = read(fields);
    const [unread] = fields.#unread.values();
    if (unread !== undefined) throw unsupported(`the field ${path}${unread}`);
    return result;
  }

  #take(name: string): unknown {
    this.#unread.delete(normal(name));
    return this.#values.get(normal(name));
  }

  #wrong(name: string, expected: string): ConsulError {
    return undecodable(`${this.#path}${name} must be ${expected}`);
  }

  /** Returns whether the field is there, even if it is empty. */
  has(name: string): boolean {
    return this.#values.has(normal(name));
  }

  /** Returns whether the object `name` has the field `inner`, even if that is empty. */
  hasInside(name: string, inner: string): boolean {
    const value = this.#values.get(normal(name));
    return isObject(value) && new Fields(value, "").has(inner);
  }

  isSet(name: string): boolean {
    return !isEmpty(this.#values.get(normal(name)));
  }

  /** Accepts fields that change nothing, such as those that a client has copied from an answer. */
  ignore(...names: readonly string[]): void {
    for (const name of names) this.#take(name);
  }

  text(name: string): string {
    const value = this.#take(name) ?? "";
    if (typeof value !== "string") throw this.#wrong(name, "a string");
    return wellFormed(value);
  }

  flag(name: string): boolean {
    const value = this.#take(name) ?? false;
    if (typeof value !== "boolean") throw this.#wrong(name, "true or false");
    return value;
  }

  integer(name: string, max: number = Number.MAX_SAFE_INTEGER): number {
    const value = this.#take(name) ?? 0;
    if (!Number.isInteger(value) || (value as number) < 0 || (value as number) > max)
      throw this.#wrong(name, `a whole number from 0 to ${max}`);
    return value as number;
  }

  /** Returns a number of a body that was parsed without loss, in decimal. */
  uint64(name: string): string {
    const value = this.#take(name);
    const decimal = value === undefined ? "0" : isLosslessNumber(value) && parseUint64(value.value);
    if (!decimal) throw this.#wrong(name, "a whole number from 0 to 18446744073709551615");
    return decimal;
  }

  /** Returns nanoseconds. `ofNumber` converts a plain number, which is otherwise taken as nanoseconds. */
  duration(name: string, ofNumber: (value: number) => number = Math.round): number | undefined {
    const value = this.#take(name);
    if (value === undefined || value === "") return undefined;
    const ns = typeof value === "number" ? ofNumber(value) : typeof value === "string" && parseDuration(value);
    if (typeof ns !== "number" || ns < 0) throw this.#wrong(name, 'a duration such as "10s"');
    return ns;
  }

  #list(name: string): readonly unknown[] {
    const value = this.#take(name) ?? [];
    if (!Array.isArray(value)) throw this.#wrong(name, "a list");
    return value;
  }

  texts(name: string): string[] {
    return this.#list(name).map((value) => {
      if (value === null) return "";
      if (typeof value !== "string") throw this.#wrong(name, "a list of strings");
      return wellFormed(value);
    });
  }

  /** Returns undefined if the object is missing or empty. */
  object<T>(name: string, read: (fields: Fields) => T): T | undefined {
    const value = this.#take(name);
    return isEmpty(value) ? undefined : Fields.read(value, read, `${this.#path}${name}.`);
  }

  objects<T>(name: string, read: (fields: Fields) => T): T[] {
    return this.#list(name).map((value, index) => Fields.read(value, read, `${this.#path}${name}[${index}].`));
  }

  /** Reads an object whose keys the user chooses. */
  map<T>(name: string, read: (value: unknown, path: string) => T): Pairs<T> {
    const value = this.#take(name) ?? {};
    if (!isObject(value)) throw this.#wrong(name, "an object");
    const entries = Object.entries(value).sort(([a], [b]) => compareText(a, b));
    return entries.map(([key, field]) => [wellFormed(key), read(field, `${this.#path}${name}.${key}`)]);
  }

  pairs(name: string): Pairs {
    return this.map(name, (value, path) => {
      if (value === null) return "";
      if (typeof value !== "string") throw undecodable(`${path} must be a string`);
      return wellFormed(value);
    });
  }
}

/** JSON can hold half of a surrogate pair, but UTF-8 cannot. Go replaces it in the same way. */
const wellFormed = (text: string): string => text.replace(/\p{Surrogate}/gu, "\ufffd");

/** Returns the number without leading zeros, or undefined if it is no unsigned 64-bit number. */
export function parseUint64(text: string): string | undefined {
  return /^\d{1,40}$/.test(text) && BigInt(text) < 2n ** 64n ? BigInt(text).toString() : undefined;
}
