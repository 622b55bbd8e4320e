/** Converts an application's schemas to JSON Schema, if their library implements Standard JSON Schema, as Zod does. */
import type { Application, StandardSchema } from "@narses/core";

export type Schemas = Pick<Application, "operation" | "question">;

interface Converting {
  readonly jsonSchema?: { input(options: object): Record<string, unknown> };
}

/** A schema with this keyword takes bytes. With the value false, no text within that schema becomes bytes. */
export const BYTES_MARK = "x-bytes";
/** `contentEncoding` only annotates, so the pattern says what is valid. A group in it would overflow some validators' stacks. */
const BYTES = { type: "string", contentEncoding: "base16", pattern: "^[0-9a-fA-F]*$", [BYTES_MARK]: true };

interface ZodSchema {
  readonly _zod: {
    readonly bag: { readonly Class?: unknown };
    readonly def: { readonly type: string; readonly in?: ZodSchema };
    /** The schema that this one refines. */
    readonly parent?: ZodSchema;
  };
}

const isBytes = (schema: ZodSchema | undefined): boolean =>
  schema !== undefined && (schema._zod.bag.Class === Uint8Array || isBytes(schema._zod.parent));

/** Zod calls this for each part of a schema. By itself, it has no description for `z.instanceof(Uint8Array)`. */
function override({ zodSchema, jsonSchema }: { zodSchema: ZodSchema; jsonSchema: Record<string, unknown> }): void {
  if (isBytes(zodSchema)) Object.assign(jsonSchema, BYTES);
  if (zodSchema._zod.def.in?._zod.def.type !== "transform") return;
  // Zod describes `z.preprocess` by its output. Its function may well decode a text in its own way.
  if (jsonSchema[BYTES_MARK] === true) for (const keyword of Object.keys(BYTES)) delete jsonSchema[keyword];
  jsonSchema[BYTES_MARK] = false;
}

/** Returns the JSON Schema of what a client sends. Without one, it returns the schema that allows any value. */
export function jsonSchemaOf(schema: StandardSchema | undefined): Record<string, unknown> {
  const options = { target: "draft-2020-12", libraryOptions: { unrepresentable: "any", override } };
  try {
    const { $schema: _dialect, ...converted } = (schema?.["~standard"] as Converting).jsonSchema?.input(options) ?? {};
    return converted;
  } catch {
    return {};
  }
}

/** Wraps a JSON Schema that another process has converted, so that it can stand in for the schema. */
export const fromJsonSchema = (converted: Record<string, unknown>): StandardSchema =>
  ({ "~standard": { jsonSchema: { input: () => converted } } }) as unknown as StandardSchema;
