/** Imports the module that `--app` names, and finds the state machine among its exports. */
import { existsSync, realpathSync } from "node:fs";
// An older Node would fail on a named import before it could be refused.
import nodeModule from "node:module";
import { dirname, resolve } from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import type { StateMachine } from "@narses/core";
import { isStateMachine } from "../exports.ts";
import { refusal } from "../refusal.ts";

/**
 * Returns the directory in which the user ran the command. A package script runs in its package's directory, so
 * `INIT_CWD` applies there. A program that such a script starts in another directory uses that directory.
 */
function userDirectory(): string {
  const { INIT_CWD: called, npm_package_json: manifest } = process.env;
  const inScript =
    manifest !== undefined && existsSync(manifest) && dirname(realpathSync(manifest)) === realpathSync(".");
  return inScript ? (called ?? ".") : ".";
}

/** Resolves a path from the command line against the directory in which the user ran the command. */
export const appPath = (path: string): string => resolve(userDirectory(), path);

let typeScriptHooks: Promise<unknown> | undefined;

/** The hooks load esbuild, which an application in JavaScript does not need. */
const useTypeScriptHooks = async (): Promise<unknown> =>
  nodeModule.registerHooks(await import("./typescript-hooks.ts"));

/**
 * Imports the TypeScript or JavaScript module at an absolute path.
 * @throws CommandError APP_INVALID if the file is missing or cannot be loaded.
 */
export async function importModule(path: string): Promise<Readonly<Record<string, unknown>>> {
  if (!existsSync(path))
    throw refusal(
      `${path} does not exist: --app must name a module that exports a state machine as \`app\`, or a folder of rules files`,
    );
  try {
    if (/\.m?tsx?$/.test(path)) await (typeScriptHooks ??= useTypeScriptHooks());
    return (await import(pathToFileURL(path).href)) as Record<string, unknown>;
  } catch (error) {
    throw refusal(`cannot load ${path}: ${error instanceof Error ? error.message : String(error)}`);
  }
}

/** @throws CommandError APP_INVALID if the module exports no state machine. */
export function stateMachineOf(exports: Readonly<Record<string, unknown>>, path: string): StateMachine {
  const app = exports["app"] ?? exports["default"];
  if (isStateMachine(app)) return app;
  const names = Object.keys(exports);
  const listed = names.length === 0 ? "it exports nothing" : `it exports ${names.slice(0, 5).join(", ")}`;
  const found =
    typeof app === "function"
      ? "it exports a function, but a state machine is an object with an `apply` method"
      : listed;
  throw refusal(`${path} exports no state machine (${found}): export const app = { apply(operation, context) { … } }`);
}
