/** Combines the schemas of several rules files for a client. */
import type { Application } from "./application.ts";
import { conforming } from "./definition.ts";
import type { RulesFile, RulesFolder } from "./rules-folder.ts";
import type { StandardSchema } from "./standard-schema.ts";

/** An upgrade can fail, so a client does not know which version is in force. It sends whatever one of them accepts. */
function anyOf(
  schemas: readonly (StandardSchema | undefined)[],
  acceptsAll: () => boolean,
): StandardSchema | undefined {
  const newest = schemas.at(-1)?.["~standard"];
  if (newest === undefined) return undefined;
  const isValidFor = (schema: StandardSchema | undefined, value: unknown): boolean => {
    try {
      conforming("operation", schema, value);
      return schema !== undefined;
    } catch {
      return false;
    }
  };
  return {
    "~standard": {
      ...newest,
      validate(value) {
        const result = newest.validate(value);
        const isRefused = "issues" in result && result.issues !== undefined;
        return isRefused && (schemas.slice(0, -1).some((old) => isValidFor(old, value)) || acceptsAll())
          ? { value }
          : result;
      },
    },
  };
}

export type Schemas = Pick<Application, "operation" | "question">;

/** `files` are sorted by version. `acceptsAll` is asked about a value that all of them refuse. */
export function schemasOf(
  folder: RulesFolder,
  files: readonly RulesFile[],
  acceptsAll: () => boolean = () => false,
): Schemas {
  const apps = files.flatMap((file) => folder.sample(file) ?? []);
  const [operation, question] = (["operation", "question"] as const).map((name) =>
    anyOf(
      apps.map((app) => app[name]),
      acceptsAll,
    ),
  );
  return { ...(operation !== undefined && { operation }), ...(question !== undefined && { question }) };
}
