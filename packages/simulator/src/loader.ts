/**
 * The entry `@narses/simulator/loader`. It loads an application from a file, for every command that takes `--app`,
 * without loading the simulator itself.
 */
import { statSync } from "node:fs";
import { resolve } from "node:path";
import process from "node:process";
import { logApp, type StateMachine } from "@narses/core";
import { noteReloader, watchLoading } from "@narses/execution";
import { loadRules } from "@narses/rules";
import type { NextOperation } from "./application.ts";
import { Random } from "./base/random.ts";
import { importModule, userDirectory, stateMachineOf } from "./cli/app-module.ts";
import { compilerConflictOf } from "./cli/tsconfig.ts";
import { misspeltMembers } from "./cli/misspelt.ts";
import { ToolError } from "./cli/tool-error.ts";

export { genesisFor } from "./application.ts";
export { readSources, type Sources, type SourceProblem } from "./cli/sources.ts";

/** The exports of an application module. */
export interface AppModule {
  readonly app: StateMachine;
  /** The genesis data of a new cluster, or null if the module exports none. */
  readonly genesis: unknown;
  /** Returns a client's next operation, if the module exports `operation`. The sequence is the same in every run. */
  readonly nextOperation?: (client: number, keys: readonly string[]) => unknown;
}

/** Resolves a path from the command line against the directory in which the user ran the command. */
export const appPath = (path: string): string => resolve(userDirectory(), path);

function builtInModule(name: string): AppModule {
  if (name === "narses:log") return { app: logApp, genesis: null };
  throw new ToolError("APP_INVALID", `there is no built-in application ${name}; the only one is narses:log`);
}

/**
 * Loads a folder of rules files, or imports a module that exports a state machine as `app` or as its default export.
 * With `guard`, it warns of what the module takes from its machine while it loads, and lets the guard load it again.
 * @throws ToolError APP_INVALID with a message that names the problem and its location.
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
    await (await import("@narses/rules")).reloaderOf(full).then(
      (load) => noteReloader(app, load),
      (error: Error) => warn(`the guard cannot compare it with a fresh instance, because ${error.message}`),
    );
  const module = { app, genesis: exports["genesis"] ?? null };
  const { operation } = exports;
  if (typeof operation !== "function") return module;
  const random = new Random("operations");
  return { ...module, nextOperation: (client, keys) => (operation as NextOperation)(random, client, keys) };
}
