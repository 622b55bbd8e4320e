/** Converts an application's schemas to JSON Schema, if their library implements Standard JSON Schema, as Zod does. */
import type { Application, StandardSchema } from "@narses/core";

export type Schemas = Pick<Application, "operation" | "question">;

interface Converting {
  readonly jsonSchema?: { input(options: object): Record<string, unknown> };
}

/** Returns the JSON Schema of what a client sends. Without one, it returns the schema that allows any value. */
export function jsonSchemaOf(schema: StandardSchema | undefined): Record<string, unknown> {
  const options = { target: "draft-2020-12", libraryOptions: { unrepresentable: "any" } };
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
