/** Runs the text of a rules file. It takes the text and not a path, so that the bytes that were hashed are the ones run. */
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { NarsesError, type Application } from "@narses/core";
import { FROM_NARSES, FROM_NODE } from "./provided.ts";

const requireOfNode = createRequire(import.meta.url);
/** Unlike `vm`, an indirect `eval` lets Node apply the file's source map to stack traces. */
const evaluateGlobally = eval;

function provide(name: string): unknown {
  if (name === "narses") return FROM_NARSES;
  if (FROM_NODE.includes(name.replace(/^node:/, ""))) return requireOfNode(name);
  throw new TypeError(`rules cannot load the module ${name}`);
}

/**
 * Returns the application that the text exports. `path` names it in errors and stack traces.
 * @throws NarsesError APP_VERSION if the text does not run, or exports no state machine.
 */
export function evaluateRules(text: string, path: string): Application {
  const module: { exports: { app?: unknown } } = { exports: {} };
  const url = pathToFileURL(path).href;
  // The text begins on the first line, so its line numbers stay right.
  const wrapped = `(function (module, require) { "use strict"; ${text}\n})\n//# sourceURL=${url}`;
  try {
    (evaluateGlobally(wrapped) as (own: typeof module, require: typeof provide) => void)(module, provide);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const advice = "If it is a copy of a rules file, copy the approved file again";
    throw new NarsesError("APP_VERSION", `${path} cannot be loaded: ${reason}. ${advice}`, { path }, { cause: error });
  }
  const app = module.exports.app as Partial<Application> | undefined;
  if (typeof app?.apply === "function") return app as Application;
  throw new NarsesError("APP_VERSION", `${path} exports no state machine as \`app\``, { path });
}
