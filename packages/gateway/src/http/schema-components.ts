/**
 * Turns an application's JSON Schema into components of an OpenAPI document. Generators of clients name their types
 * after the components, and cannot follow a reference into `$defs`. Each variant and each definition therefore becomes
 * a component.
 */
import { BYTES_MARK } from "./json-schema.ts";

type Schema = Readonly<Record<string, unknown>>;

const COMPONENTS = "#/components/schemas/";
/** These keywords do not change which values a schema accepts. */
const ANNOTATIONS = ["title", "description", "examples", "deprecated", "$comment", BYTES_MARK];
/** Generators name files after components, and those names are limited. */
const WORDS_LENGTH_MAX = 80;

const isSchema = (value: unknown): value is Schema =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const hasOnly = (schema: Schema, keyword: string): boolean =>
  keyword in schema && Object.keys(schema).every((key) => key === keyword || ANNOTATIONS.includes(key));

/** Copies a schema, and replaces each reference that points into it. */
function withReferences(schema: unknown, replace: (reference: string) => string): Schema {
  const revive = (key: string, value: unknown): unknown =>
    key === "$ref" && typeof value === "string" && value.startsWith("#") ? replace(value) : value;
  return JSON.parse(JSON.stringify(schema), revive) as Schema;
}

/** Turns "open-account" into "OpenAccount". A name is ASCII, so other letters lose accents or become numbers. */
function wordsOf(text: string): string {
  const plain = text.normalize("NFKD").replace(/\p{M}/gu, "");
  const words = plain.match(/[A-Za-z0-9]+|\p{L}/gu) ?? Array.from(text);
  const inAscii = words.map((word) => (/^[A-Za-z0-9]/.test(word) ? word : `u${word.codePointAt(0)?.toString(16)}`));
  const joined = inAscii.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join("");
  return joined.slice(0, WORDS_LENGTH_MAX);
}

/** Hands out names. Generators change the case and drop punctuation, so names must differ in more than that. */
export class ComponentNames {
  readonly #taken = new Set<string>();

  constructor(existing: readonly string[]) {
    for (const name of existing) this.take(name);
  }

  /** Returns the name, with a number at its end if it is taken. */
  take(wanted: string): string {
    const essenceOf = (name: string): string => name.toLowerCase().replace(/[^a-z0-9]/g, "");
    let name = wanted;
    for (let number = 2; this.#taken.has(essenceOf(name)); number++) name = `${wanted}${number}`;
    this.#taken.add(essenceOf(name));
    return name;
  }
}

interface Definition {
  readonly key: string;
  readonly schema: unknown;
}
/** The definitions by the references to them. */
type Definitions = ReadonlyMap<string, Definition>;

const forUri = (text: string): string => (/\p{Surrogate}/u.test(text) ? text : encodeURIComponent(text));

/** Libraries differ in how much of a key they escape. */
export function definitionsIn($defs: unknown): Definitions {
  const entries = Object.entries(isSchema($defs) ? $defs : {}).flatMap(([key, schema]) => {
    const definition = { key, schema };
    const escaped = key.replaceAll("~", "~0").replaceAll("/", "~1");
    return [key, escaped, forUri(escaped)].map((text) => [`#/$defs/${text}`, definition] as const);
  });
  return new Map(entries);
}

/** Returns the definition that a schema merely refers to. Any other schema is returned as it is. */
function resolved(schema: unknown, definitions: Definitions): unknown {
  if (!isSchema(schema) || !hasOnly(schema, "$ref")) return schema;
  const { $ref, ...annotations } = schema;
  const target = definitions.get($ref as string)?.schema;
  return isSchema(target) ? { ...target, ...annotations } : schema;
}

/** Returns the alternatives of a schema that is only a union. */
function alternativesOf(schema: unknown): readonly unknown[] | undefined {
  if (!isSchema(schema)) return undefined;
  const alternatives = ["oneOf", "anyOf"].filter((keyword) => hasOnly(schema, keyword)).map((key) => schema[key]);
  return alternatives.find(Array.isArray);
}

interface Variant {
  readonly schema: unknown;
  /** The one value of its property `type`, if it is an object with such a text. */
  readonly type?: string;
  readonly requiresType?: boolean;
}

/**
 * Lists the variants of a schema, also those of nested unions. An object with several types gives one variant for each,
 * because a generated client fills in the type by itself. `visited` ends the descent into a union that contains itself.
 */
function variantsOf(given: unknown, definitions: Definitions, visited: Set<unknown>): readonly Variant[] {
  const schema = resolved(given, definitions);
  const alternatives = alternativesOf(schema);
  if (alternatives !== undefined && !visited.has(alternatives)) {
    visited.add(alternatives);
    return alternatives.flatMap((alternative) => variantsOf(alternative, definitions, visited));
  }
  if (!isSchema(schema) || schema["type"] !== "object" || !isSchema(schema["properties"])) return [{ schema: given }];
  const { properties, required } = schema;
  const property = resolved(properties["type"], definitions);
  const { const: only, enum: types = [only], ...rest }: Schema = isSchema(property) ? property : {};
  if (!Array.isArray(types) || !types.every((type) => typeof type === "string")) return [{ schema: given }];
  return types.map((type) => ({
    schema: { ...schema, properties: { ...properties, type: { ...rest, type: "string", const: type } } },
    type,
    requiresType: Array.isArray(required) && required.includes("type"),
  }));
}

/** Returns the root and its named variants. A root that is no union of objects with a `type` stays as it is. */
function splitUnion(name: string, root: Schema, definitions: Definitions, names: ComponentNames): Schema {
  const variants = alternativesOf(root) === undefined ? [] : variantsOf(root, definitions, new Set());
  if (variants.every(({ type }) => type === undefined)) return { [name]: root };
  const named: Record<string, unknown> = {};
  const mapping = new Map<string, string>();
  const members = variants.map(({ schema, type, requiresType }) => {
    if (type === undefined) return schema;
    const own = names.take(`${wordsOf(type) || "Empty"}${name}`);
    named[own] = schema;
    if (requiresType === true) mapping.set(type, COMPONENTS + own);
    return { $ref: COMPONENTS + own };
  });
  const { oneOf: _oneOf, anyOf: _anyOf, ...annotations } = root;
  // A discriminator is valid only if every variant requires a type of its own.
  const union =
    mapping.size === variants.length
      ? { oneOf: members, discriminator: { propertyName: "type", mapping: Object.fromEntries(mapping) } }
      : { anyOf: members };
  return { [name]: { ...annotations, ...union }, ...named };
}

/** Returns the component `name`, and those of its variants and definitions. They accept what the schema does. */
export function componentsOf(name: string, schema: Schema, names: ComponentNames): Schema {
  const { $defs, ...top } = schema;
  const definitions = definitionsIn($defs);
  let hasOtherReferences = false;
  const inOnePiece = withReferences(schema, (reference) => {
    hasOtherReferences ||= reference !== "#" && !definitions.has(reference);
    return COMPONENTS + name + reference.slice(1);
  });
  // A reference to any other place would lose its target if the parts moved.
  if (hasOtherReferences) return { [name]: inOnePiece };

  const root = resolved(top, definitions) as Schema;
  const placed = new Map<Definition | undefined, string>([[undefined, name]]);
  if (root !== top) placed.set(definitions.get(top["$ref"] as string), name);
  // A Map also visits the entries that are added meanwhile, so only the definitions that are in use get a component.
  const components = new Map(Object.entries(splitUnion(name, root, definitions, names)));
  const moved = (reference: string): string => {
    if (reference.startsWith(COMPONENTS)) return reference;
    const definition = definitions.get(reference);
    if (definition !== undefined && !placed.has(definition)) {
      const own = names.take(name + wordsOf(definition.key));
      placed.set(definition, own);
      components.set(own, definition.schema);
    }
    return COMPONENTS + placed.get(definition);
  };
  for (const [own, component] of components) components.set(own, withReferences(component, moved));
  return Object.fromEntries(components);
}
