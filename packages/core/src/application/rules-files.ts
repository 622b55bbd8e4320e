/**
 * Combines the rules files of an application into one `Application`, which picks a file by the state's version. It also
 * checks those files against the hashes that the parties have approved.
 */
import { AppRejection, type Application, type QueryContext } from "./application.ts";
import { NarsesError } from "../errors/errors.ts";
import { RulesFolder, type RulesFile } from "./rules-folder.ts";
import { schemasOf, type Schemas } from "./rules-schemas.ts";

/** The part of a configuration that names the application's rules. */
export interface Approval {
  readonly appVersion?: number | undefined;
  readonly appHash?: string | undefined;
}

/** Returns what runs in the place of a file's instance. */
type Wrap = (app: Application, file: RulesFile) => Application;

interface Parts {
  readonly folder: RulesFolder;
  readonly wrap: Wrap;
  readonly at: (version: number) => Application;
}

/** The member is not enumerable, so a copy that replaces `apply` does not pass for the approved rules. */
const PARTS = Symbol.for("narses.rulesFolder");
const partsOf = (app: object): Parts | undefined => (app as { readonly [PARTS]?: Parts })[PARTS];

export const rulesFileName = (version: number): string => `v${version}.cjs`;

/** Returns the folder of an application from `combineRules`. Any other application has none. */
export const rulesFolderOf = (app: object | undefined): RulesFolder | undefined => app && partsOf(app)?.folder;

/**
 * Returns the rules of one version. An application without rules files is returned as it is.
 * @throws NarsesError APP_VERSION if the file is missing or broken.
 */
export const rulesAt = (app: Application, version: number): Application => partsOf(app)?.at(version) ?? app;

/** Returns the same rules with new instances. An application without rules files is returned as it is. */
export function withNewInstances(app: Application): Application {
  const parts = partsOf(app);
  if (parts === undefined) return app;
  const { path, files } = parts.folder;
  return combineRules(new RulesFolder(path, () => files), parts.wrap);
}

function missingFile(folder: RulesFolder | undefined, { appVersion = 1, appHash }: Approval): NarsesError {
  const needed = `version ${appVersion} of the rules${appHash === undefined ? "" : ` with the hash ${appHash}`}`;
  const found =
    folder === undefined
      ? "this application was not loaded from rules files. Pass their folder to --app, or load it with `loadRules`"
      : `${rulesFileName(appVersion)} is missing or unreadable. Put it into ${folder.path}, and try again`;
  return new NarsesError("APP_VERSION", `the cluster needs ${needed}, but ${found}. No operation was executed`, {
    held: appVersion,
    hash: appHash,
  });
}

/**
 * Checks that the application has the file of a version, and that it is the approved one if there is a hash. Only then
 * does it load the file, so these very bytes will run.
 * @throws NarsesError APP_VERSION, which names the version and the hash.
 */
export function checkRulesFile(app: Application, approval: Approval): void {
  const { appVersion = 1, appHash } = approval;
  if (appHash !== undefined) {
    const folder = rulesFolderOf(app);
    const file = folder?.named(appVersion, appHash);
    if (file?.hash === undefined) throw missingFile(folder, approval);
    if (file.hash !== appHash)
      throw new NarsesError(
        "APP_VERSION",
        `${file.path} has the hash ${file.hash}, but the parties approved ${appHash} for version ${appVersion}. ` +
          "No operation was executed. Install the approved file, and try again",
        { held: appVersion, hash: appHash, found: file.hash },
      );
  }
  rulesAt(app, appVersion);
}

/**
 * Returns what a configuration must name to approve one file of the application, by default the newest.
 * @throws NarsesError APP_VERSION if the application has no such file, or if it is broken.
 */
export function approvalOf(app: Application, version?: number): { appVersion: number; appHash: string } {
  const folder = rulesFolderOf(app);
  const files = folder?.refresh() ?? [];
  const appVersion = version ?? app.version ?? 1;
  const file = files.find((each) => each.version === appVersion);
  file?.load();
  if (file?.hash !== undefined) return { appVersion, appHash: file.hash };
  const problem =
    folder === undefined
      ? "only a rules file can be approved: run `narses build`, and pass its folder to --app or to `loadRules`"
      : `there is no ${rulesFileName(appVersion)} in ${folder.path}; run \`narses build\``;
  throw new NarsesError("APP_VERSION", problem, { version: appVersion });
}

/**
 * The folder must not be empty. Reading `oldestVersion` or using a schema of the result may run any file, so a party that
 * knows the approved hashes avoids those members.
 */
export function combineRules(folder: RulesFolder, wrap: Wrap = (app) => app): Application {
  const byVersion = new Map<number, Application>();
  function at(version: number): Application {
    const known = byVersion.get(version);
    if (known !== undefined) return known;
    const file = folder.holding(version);
    if (file === undefined) throw missingFile(folder, { appVersion: version });
    const app = wrap(folder.run(file), file);
    byVersion.set(version, app);
    return app;
  }
  const inForce = (context: object): Application => at((context as Pick<QueryContext, "version">).version);
  const newest = (): RulesFile => folder.files.at(-1) as RulesFile;
  const oldest = (): number =>
    folder.files[0]?.version === 1 ? 1 : Math.min(...folder.files.map((file) => folder.oldestIn(file)));
  /** Nobody knows the members of a file before it runs. */
  const mayHave = (name: "mayRead" | "partyOf" | "notices"): boolean =>
    !folder.running.has(newest()) || [...folder.running.values()].some((app) => typeof app[name] === "function");
  const mayRead: Application["mayRead"] = (key, context) => inForce(context).mayRead?.(key, context) ?? false;
  const partyOf: Application["partyOf"] = (key, context) => {
    const app = inForce(context);
    if (app.partyOf === undefined) throw new TypeError("the application has no function partyOf");
    return app.partyOf(key, context);
  };
  const notices: Application["notices"] = (context) => inForce(context).notices?.(context) ?? [];
  const combined: Application = {
    genesis: (data, store) => at(oldest()).genesis?.(data, store),
    upgrade: (store, version, context) => at(version).upgrade?.(store, version, context),
    apply: (op, context) => inForce(context).apply(op, context),
    query(asked, context) {
      const app = inForce(context);
      // The result must not depend on the other files, so this is what the executor gives without a `query`.
      if (app.query === undefined) throw new AppRejection("BAD_OPERATION", "this state machine answers no queries");
      return app.query(asked, context);
    },
  };
  let cached: { readonly files: readonly RulesFile[]; readonly schemas: Schemas } | undefined;
  function schemas(): Schemas {
    const { files } = folder;
    if (cached?.files !== files) cached = { files, schemas: schemasOf(folder, { files }) };
    return cached.schemas;
  }
  const getters = {
    version: () => newest().version,
    oldestVersion: oldest,
    mayRead: () => (mayHave("mayRead") ? mayRead : undefined),
    partyOf: () => (mayHave("partyOf") ? partyOf : undefined),
    notices: () => (mayHave("notices") ? notices : undefined),
    operation: () => schemas().operation,
    question: () => schemas().question,
  };
  for (const [name, get] of Object.entries(getters)) {
    // A program may assign its own `mayRead`, as it could when these members were plain values.
    function set(this: object, value: unknown): void {
      Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
    }
    Object.defineProperty(combined, name, { get, set, enumerable: true, configurable: true });
  }
  return Object.defineProperty(combined, PARTS, { value: { folder, wrap, at } satisfies Parts });
}
