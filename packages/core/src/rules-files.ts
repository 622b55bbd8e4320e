/**
 * Combines the rules files of an application into one `Application`, which picks a file by the state's version. It also
 * checks those files against the hashes that the parties have approved.
 */
import { AppRejection, oldestVersionOf, versionOf, type Application, type QueryContext } from "./application.ts";
import { conforming } from "./definition.ts";
import { NarsesError } from "./errors.ts";
import type { StandardSchema } from "./standard-schema.ts";

/** One file that `narses build` has made. It is the file of `versionOf(app)`. */
export interface RulesFile {
  readonly path: string;
  /** SHA-256 of the bytes from which `app` was loaded, in hex. */
  readonly hash: string;
  readonly app: Application;
}

/** The part of a configuration that names the application's rules. */
export interface Approval {
  readonly appVersion?: number | undefined;
  readonly appHash?: string | undefined;
}

/** The member is not enumerable, so a copy that replaces `apply` does not pass for the approved rules. */
const FILES = Symbol.for("narses.rulesFiles");

export const rulesFileName = (version: number): string => `v${version}.cjs`;

/** Returns the files of an application from `combineRules`, oldest first. Any other application has none. */
export const rulesFilesOf = (app: object): readonly RulesFile[] =>
  (app as { readonly [FILES]?: readonly RulesFile[] })[FILES] ?? [];

/** The file of an application that existed before rules files may hold several versions. The oldest such file wins. */
const fileHolding = (files: readonly RulesFile[], version: number): RulesFile | undefined =>
  files.find(({ app }) => oldestVersionOf(app) <= version && version <= versionOf(app));

/** Returns the rules of one version. An application without a file for it is returned as it is. */
export const rulesAt = (app: Application, version: number): Application =>
  fileHolding(rulesFilesOf(app), version)?.app ?? app;

function missingFile(files: readonly RulesFile[], { appVersion = 1, appHash }: Approval): NarsesError {
  const needed = `version ${appVersion} of the rules${appHash === undefined ? "" : ` with the hash ${appHash}`}`;
  const found =
    files.length === 0
      ? "this application was not loaded from rules files. Pass their folder to --app, or load it with `loadRules`"
      : `${rulesFileName(appVersion)} is missing. Put it beside ${files.at(-1)?.path}, and try again`;
  return new NarsesError("APP_VERSION", `the cluster needs ${needed}, but ${found}. No operation was executed`, {
    held: appVersion,
    hash: appHash,
  });
}

/**
 * Checks that the application has the file of a version, and that it is the approved one if there is a hash.
 * @throws NarsesError APP_VERSION, which names the version and the hash.
 */
export function checkRulesFile(app: Application, approval: Approval): void {
  const { appVersion = 1, appHash } = approval;
  const files = rulesFilesOf(app);
  if (appHash === undefined && files.length === 0) return;
  const file = fileHolding(files, appVersion);
  if (file === undefined || (appHash !== undefined && versionOf(file.app) !== appVersion))
    throw missingFile(files, approval);
  if (appHash === undefined || file.hash === appHash) return;
  throw new NarsesError(
    "APP_VERSION",
    `${file.path} has the hash ${file.hash}, but the parties approved ${appHash} for version ${appVersion}. ` +
      "No operation was executed. Install the approved file, and try again",
    { held: appVersion, hash: appHash, found: file.hash },
  );
}

/**
 * Returns what a configuration must name to approve one file of the application, by default the newest.
 * @throws NarsesError APP_VERSION if the application has no such file.
 */
export function approvalOf(
  app: Application,
  appVersion: number = versionOf(app),
): { appVersion: number; appHash: string } {
  const files = rulesFilesOf(app);
  const file = files.find((each) => versionOf(each.app) === appVersion);
  if (file !== undefined) return { appVersion, appHash: file.hash };
  const problem =
    files.length === 0
      ? "only a rules file can be approved: run `narses build`, and pass its folder to --app or to `loadRules`"
      : `there is no ${rulesFileName(appVersion)} beside ${files.at(-1)?.path}; run \`narses build\``;
  throw new NarsesError("APP_VERSION", problem, { version: appVersion });
}

/** A client does not know which version is in force, so it sends whatever one of them accepts. */
function anyOf(schemas: readonly (StandardSchema | undefined)[]): StandardSchema | undefined {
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
        return isRefused && schemas.slice(0, -1).some((old) => isValidFor(old, value)) ? { value } : result;
      },
    },
  };
}

/** `files` must be sorted by version, and must not be empty. */
export function combineRules(files: readonly RulesFile[]): Application {
  const apps = files.map(({ app }) => app);
  const oldestVersion = Math.min(...apps.map(oldestVersionOf));
  let last: { readonly version: number; readonly app: Application } | undefined;
  function at(version: number): Application {
    if (last?.version === version) return last.app;
    const file = fileHolding(files, version);
    if (file === undefined) throw missingFile(files, { appVersion: version });
    last = { version, app: file.app };
    return file.app;
  }
  const inForce = (context: object): Application => at((context as Pick<QueryContext, "version">).version);
  const [operation, question] = (["operation", "question"] as const).map((name) => anyOf(apps.map((app) => app[name])));
  const combined: Application = {
    version: Math.max(...apps.map(versionOf)),
    oldestVersion,
    genesis: (data, store) => at(oldestVersion).genesis?.(data, store),
    upgrade: (store, version) => at(version).upgrade?.(store, version),
    apply: (op, context) => inForce(context).apply(op, context),
    query(asked, context) {
      const app = inForce(context);
      // The result must not depend on the other files, so this is what the executor gives without a `query`.
      if (app.query === undefined) throw new AppRejection("BAD_OPERATION", "this state machine answers no queries");
      return app.query(asked, context);
    },
    ...(apps.some((app) => app.mayRead !== undefined) && {
      mayRead: (publicKey, context) => inForce(context).mayRead?.(publicKey, context) ?? false,
    }),
    ...(apps.some((app) => typeof app.notices === "function") && {
      notices: (context) => inForce(context).notices?.(context) ?? [],
    }),
    ...(operation !== undefined && { operation }),
    ...(question !== undefined && { question }),
  };
  return Object.defineProperty(combined, FILES, { value: files });
}
