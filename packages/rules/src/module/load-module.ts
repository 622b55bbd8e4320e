/** Loads an application from a file or a folder, for every command that takes `--app`. */
import { statSync } from "node:fs";
import process from "node:process";
import { logApp, type StateMachine } from "@narses/core";
import { noteReloader, watchLoading } from "@narses/execution";
import { reloaderOf } from "../build/reload.ts";
import { loadRules } from "../load.ts";
import { refusal } from "../refusal.ts";
import { appPath, importModule, stateMachineOf } from "./import-module.ts";
import { misspeltMembers } from "./misspelt.ts";
import { compilerConflictOf } from "./tsconfig.ts";

/** The exports of an application module. */
export interface AppModule {
  readonly app: StateMachine;
  /** The genesis data of a new cluster, or null if the module exports none. */
  readonly genesis: unknown;
  /** The module's export `operation`, with which a benchmark generates its load. */
  readonly operation?: unknown;
}

function builtInModule(name: string): AppModule {
  if (name === "narses:log") return { app: logApp, genesis: null };
  throw refusal(`there is no built-in application ${name}; the only one is narses:log`);
}

/**
 * Loads a folder of rules files, or imports a module that exports a state machine as `app` or as its default export.
 * With `guard`, it warns of what the module takes from its machine while it loads, and lets the guard load it again.
 * @throws CommandError APP_INVALID with a message that names the problem and its location.
 */
export async function loadAppModule(
  path: string,
  { guard }: { readonly guard?: boolean | undefined } = {},
): Promise<AppModule> {
  if (path.startsWith("narses:")) return builtInModule(path);
  const full = appPath(path);
  if (statSync(full, { throwIfNoEntry: false })?.isDirectory() === true)
    return { app: await loadRules(full), genesis: null };
  const warn = (text: string): void => process.emitWarning(`${path}: ${text}`);
  const exports = await (guard ? watchLoading(() => importModule(full), warn) : importModule(full));
  const conflict = compilerConflictOf(full);
  if (conflict !== undefined) warn(conflict);
  const app = stateMachineOf(exports, full);
  for (const text of misspeltMembers(app)) warn(text);
  if (guard === true)
    await reloaderOf(full).then(
      (load) => noteReloader(app, load),
      (error: Error) => warn(`the guard cannot compare it with a fresh instance, because ${error.message}`),
    );
  return { app, genesis: exports["genesis"] ?? null, operation: exports["operation"] };
}
