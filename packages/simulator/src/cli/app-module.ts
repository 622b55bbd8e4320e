/**
 * Loads the module that `--app` names. It exports a state machine as `app` (or as its default export), a function
 * `operation` that generates operations, and optionally `genesis` and `invariant`.
 */
import { appPath, importModule, stateMachineOf } from "@narses/rules/sources";
import type { Application, Invariant, NextOperation } from "../application.ts";
import { ToolError } from "./tool-error.ts";

const loaded = new Map<string, Promise<Application>>();

/**
 * Loads an application, once per process.
 * @throws CommandError or ToolError APP_INVALID, with a message that names what the module lacks.
 */
export function loadApplication(path: string): Promise<Application> {
  const full = appPath(path);
  let module = loaded.get(full);
  if (module === undefined) loaded.set(full, (module = load(full)));
  return module;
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
