/**
 * Loads the module that `--app` names. It exports a state machine as `app` (or as its default export), a function
 * `operation` that generates operations, and optionally `genesis` and `invariant`.
 */
import { existsSync, realpathSync } from "node:fs";
import nodeModule from "node:module";
import { dirname, resolve } from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import type { StateMachine } from "@narses/core";
import { isStateMachine, type Application, type Invariant, type NextOperation } from "../application.ts";
import { ToolError } from "./tool-error.ts";

const loaded = new Map<string, Promise<Application>>();

/**
 * Returns the directory in which the user ran the command. A package script runs in its package's directory, so
 * `INIT_CWD` applies there. A program that such a script starts in another directory uses that directory.
 */
export function userDirectory(): string {
  const { INIT_CWD: called, npm_package_json: manifest } = process.env;
  const inScript =
    manifest !== undefined && existsSync(manifest) && dirname(realpathSync(manifest)) === realpathSync(".");
  return inScript ? (called ?? ".") : ".";
}

/**
 * Loads an application, once per process.
 * @throws ToolError with a message that names what the module lacks.
 */
export function loadApplication(path: string): Promise<Application> {
  const full = resolve(userDirectory(), path);
  let module = loaded.get(full);
  if (module === undefined) loaded.set(full, (module = load(full)));
  return module;
}

/** Node deprecates `module.register` from this version on. */
const SYNCHRONOUS_HOOKS_SINCE = 25;
let typeScriptHooks: Promise<void> | undefined;

async function registerHooks(): Promise<void> {
  if (import.meta.url.endsWith(".ts")) return; // This file was itself loaded as TypeScript.
  if (Number.parseInt(process.versions.node, 10) < SYNCHRONOUS_HOOKS_SINCE)
    return nodeModule.register(new URL("./typescript-hooks.js", import.meta.url));
  const { synchronousHooks } = await import("./typescript-hooks.ts");
  (nodeModule as unknown as { registerHooks(hooks: object): void }).registerHooks(synchronousHooks);
}

async function load(path: string): Promise<Application> {
  const exports = await importModule(path);
  const app = stateMachineOf(exports, path);
  const operation = exports["operation"];
  if (typeof operation !== "function") {
    throw new ToolError(
      "APP_INVALID",
      `${path} exports no operation generator. Add \`export const operation = (random, client) => …\`, ` +
        "which returns a client's next operation",
    );
  }
  return {
    app,
    operation: operation as NextOperation,
    genesis: exports["genesis"] ?? null,
    invariant: exports["invariant"] as Invariant | undefined,
  };
}

/**
 * Imports the TypeScript or JavaScript module at an absolute path.
 * @throws ToolError APP_INVALID if the file is missing or cannot be loaded.
 */
export async function importModule(path: string): Promise<Readonly<Record<string, unknown>>> {
  if (!existsSync(path))
    throw new ToolError(
      "APP_INVALID",
      `${path} does not exist: --app must name a module that exports a state machine as \`app\`, or a folder of rules files`,
    );
  try {
    if (/\.m?tsx?$/.test(path)) await (typeScriptHooks ??= registerHooks());
    return (await import(pathToFileURL(path).href)) as Record<string, unknown>;
  } catch (error) {
    throw new ToolError(
      "APP_INVALID",
      `cannot load ${path}: ${error instanceof Error ? error.message : String(error)}`,
      { cause: error },
    );
  }
}

/** @throws ToolError APP_INVALID if the module exports no state machine. */
export function stateMachineOf(exports: Readonly<Record<string, unknown>>, path: string): StateMachine {
  const app = exports["app"] ?? exports["default"];
  if (isStateMachine(app)) return app;
  const names = Object.keys(exports);
  const listed = names.length === 0 ? "it exports nothing" : `it exports ${names.slice(0, 5).join(", ")}`;
  const found =
    typeof app === "function"
      ? "it exports a function, but a state machine is an object with an `apply` method"
      : listed;
  throw new ToolError(
    "APP_INVALID",
    `${path} exports no state machine (${found}): export const app = { apply(operation, context) { … } }`,
  );
}
