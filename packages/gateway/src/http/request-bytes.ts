/**
 * JSON has no bytes, so a request carries them as hex text, like an answer. The application's schema tells which texts
 * are bytes. A text that the schema might also accept as a text stays one.
 */
import type { StandardSchema } from "@narses/core";
import { PAYLOAD_LIMITS } from "@narses/wire";
import { invalidRequest } from "./http-error.ts";
import { BYTES_MARK, jsonSchemaOf } from "./json-schema.ts";
import { definitionsIn } from "./schema-components.ts";

/** The keywords of JSON Schema that lead to bytes. */
interface Schema {
  readonly [BYTES_MARK]?: boolean;
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: Schema;
  readonly prefixItems?: readonly Schema[];
  readonly items?: Schema;
}

/** Returns the request with its bytes. @throws HttpError if the text in the place of bytes is not hex. */
export type BytesReader = (request: unknown) => unknown;

const ANYTHING: Schema = {};

function propertyOf({ properties = {}, additionalProperties = ANYTHING }: Schema, key: string): Schema {
  return (Object.hasOwn(properties, key) ? properties[key] : undefined) ?? additionalProperties;
}

const itemOf = ({ prefixItems, items = ANYTHING }: Schema, index: number): Schema => prefixItems?.[index] ?? items;

const allowsText = (schema: Schema, text: string): boolean =>
  "const" in schema ? schema.const === text : (schema.enum?.includes(text) ?? true);

/** Returns one object for the parts of an intersection. A field may have the schema that any of them gives it. */
function withFieldsOf(parts: readonly Schema[]): Schema {
  const fields = new Map<string, { readonly anyOf: Schema[] }>();
  for (const { properties = {} } of parts)
    for (const [name, schema] of Object.entries(properties)) fields.getOrInsert(name, { anyOf: [] }).anyOf.push(schema);
  return { properties: Object.fromEntries(fields) };
}

function bytesOf(text: string, path: readonly string[]): Uint8Array {
  try {
    return Uint8Array.fromHex(text);
  } catch {
    const field = path.join(".") || "body";
    throw invalidRequest(`${field} takes bytes, so send hex text with two digits for each byte`, field);
  }
}

function createReader(root: Record<string, unknown>): BytesReader {
  const definitions = definitionsIn(root["$defs"]);
  const known = new Map<Schema, readonly Schema[]>();

  /** Follows references and unions. */
  function alternativesOf(schema: Schema): readonly Schema[] {
    if (!known.has(schema)) {
      known.set(schema, []); // A union may contain itself.
      known.set(schema, expanded(schema));
    }
    return known.get(schema) ?? [];
  }

  function expanded(schema: Schema | boolean): readonly Schema[] {
    if (typeof schema === "boolean") return schema ? [ANYTHING] : [];
    const { $ref, anyOf, oneOf, allOf } = schema;
    if (schema[BYTES_MARK] === false) return [ANYTHING];
    if ($ref !== undefined) return alternativesOf(($ref === "#" ? root : definitions.get($ref)?.schema) ?? ANYTHING);
    if (allOf === undefined) return (anyOf ?? oneOf)?.flatMap(alternativesOf) ?? [schema];
    return [withFieldsOf(allOf.flatMap(alternativesOf))];
  }

  /** Returns false only if the schema surely refuses the value. In an object, it looks only at texts such as `type`. */
  function mayAccept(schema: Schema, value: string | object): boolean {
    // No name of a type is a part of another, so `includes` serves one name as it serves a list.
    if (schema.type?.includes(Array.isArray(value) ? "array" : typeof value) === false) return false;
    if (typeof value === "string") return allowsText(schema, value);
    for (const name in schema.properties) {
      const field = (value as Readonly<Record<string, unknown>>)[name];
      if (typeof field !== "string") continue;
      if (!alternativesOf(propertyOf(schema, name)).some((one) => allowsText(one, field))) return false;
    }
    return true;
  }

  /** An object that lacks a field still gets its bytes, so that the schema's refusal names only that field. */
  function candidatesFor(value: string | object, schemas: readonly Schema[]): readonly Schema[] {
    const possible: Schema[] = [];
    for (const schema of new Set(schemas))
      for (const one of alternativesOf(schema)) if (mayAccept(one, value)) possible.push(one);
    if (possible.length === 1 || typeof value === "string") return possible;
    const complete = possible.filter(({ required = [] }) => required.every((name) => Object.hasOwn(value, name)));
    return complete.length > 0 ? complete : possible;
  }

  function read(value: unknown, schemas: readonly Schema[], path: readonly string[]): unknown {
    if (value === null || (typeof value !== "string" && typeof value !== "object")) return value;
    if (path.length > PAYLOAD_LIMITS.depthMax) return value;
    const possible = candidatesFor(value, schemas);
    if (possible.length === 0 || possible.includes(ANYTHING)) return value;
    if (typeof value === "string") return possible.every((schema) => schema[BYTES_MARK]) ? bytesOf(value, path) : value;
    const readPart = (part: unknown, name: string, schemaIn: (schema: Schema) => Schema): unknown =>
      read(part, possible.map(schemaIn), [...path, name]);
    if (Array.isArray(value)) return value.map((item, i) => readPart(item, String(i), (schema) => itemOf(schema, i)));
    return Object.fromEntries(
      Object.entries(value).map(([name, field]) => [name, readPart(field, name, (schema) => propertyOf(schema, name))]),
    );
  }

  return (request) => read(request, [root], []);
}

const unchanged: BytesReader = (request) => request;
const readers = new WeakMap<StandardSchema, BytesReader>();

/** Returns the reader for the requests that have this schema. */
export function bytesReaderOf(schema: StandardSchema | undefined): BytesReader {
  if (schema === undefined) return unchanged;
  return readers.getOrInsertComputed(schema, () => {
    const converted = jsonSchemaOf(schema);
    return JSON.stringify(converted).includes(`"${BYTES_MARK}":true`) ? createReader(converted) : unchanged;
  });
}
