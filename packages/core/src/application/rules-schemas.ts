/** Combines the schemas of several rules files for a client. */
import type { Application } from "./application.ts";
import { conforming } from "./definition.ts";
import type { RulesFile, RulesFolder } from "./rules-folder.ts";
import type { StandardSchema } from "./standard-schema.ts";

export type Schemas = Pick<Application, "operation" | "question">;

export interface SchemaSources {
  /** The files, oldest first. */
  readonly files: readonly RulesFile[];
  /** Says whether a file may run. By default all may. */
  readonly isApproved?: (file: RulesFile) => boolean;
  /** Is asked about a value that all files refuse. */
  readonly acceptsAll?: () => boolean;
}

function isValidFor(schema: StandardSchema | undefined, value: unknown): boolean {
  try {
    conforming("operation", schema, value);
    return schema !== undefined;
  } catch {
    return false;
  }
}

/**
 * An upgrade can fail, so a client does not know which version is in force. It sends whatever one of them accepts. An
 * earlier file is loaded only for a value that all later ones refuse.
 */
export function schemasOf(
  folder: RulesFolder,
  { files, isApproved = () => true, acceptsAll = () => false }: SchemaSources,
): Schemas {
  const appOf = (file: RulesFile): Application | undefined => (isApproved(file) ? folder.sample(file) : undefined);
  const newestFirst = files.toReversed();
  const at = newestFirst.findIndex((file) => appOf(file) !== undefined);
  const newestFile = newestFirst[at];
  const earlier = newestFirst.slice(at + 1);

  function anyOf(name: keyof Schemas): StandardSchema | undefined {
    const newest = newestFile && appOf(newestFile)?.[name]?.["~standard"];
    if (newest === undefined) return undefined;
    return {
      "~standard": {
        ...newest,
        validate(value) {
          const result = newest.validate(value);
          if (!("issues" in result) || result.issues === undefined) return result;
          return earlier.some((file) => isValidFor(appOf(file)?.[name], value)) || acceptsAll() ? { value } : result;
        },
      },
    };
  }
  const [operation, question] = [anyOf("operation"), anyOf("question")];
  return { ...(operation !== undefined && { operation }), ...(question !== undefined && { question }) };
}
