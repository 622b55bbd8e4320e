/** Runs the text of a rules file. It takes the text and not a path, so that the bytes that were hashed are the ones run. */
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { NarsesError, type Application } from "@narses/core";
import { FROM_NARSES, FROM_NARSES_0_7, FROM_NODE, NARSES_0_7, NARSES_0_8, SEALED_MARK } from "./provided.ts";
import { hideLocalesFrom } from "./sealed/locales.ts";
import { sealed, type Exports, type Provide } from "./sealed/seal.ts";

const requireOfNode = createRequire(import.meta.url);
/** Unlike `vm`, an indirect `eval` lets Node apply the file's source map to stack traces. */
const evaluateGlobally = eval;

function provide(name: string): unknown {
  if (name === "narses") return FROM_NARSES;
  if (name === NARSES_0_7) return FROM_NARSES_0_7;
  if (name === NARSES_0_8) return {};
  if (FROM_NODE.includes(name.replace(/^node:/, ""))) return requireOfNode(name);
  throw new TypeError(`rules cannot load the module ${name}`);
}

type Compiled = (module: Exports, require: Provide) => void;

/** The text begins on the first line, so its line numbers stay right. */
function compile(text: string, path: string): Compiled {
  const evaluate = (source: string): unknown =>
    evaluateGlobally(`${source}\n//# sourceURL=${pathToFileURL(path).href}`);
  if (text.startsWith(SEALED_MARK)) return sealed(text, evaluate);
  return evaluate(`(function (module, require) { "use strict"; ${text}\n})`) as Compiled;
}

/**
 * Returns a function that runs the text anew at each call, and returns the application that it exports. The text is
 * compiled only once. `path` names it in errors and stack traces.
 *
 * The function throws NarsesError APP_VERSION if the text does not run, or exports no state machine.
 */
export function evaluatorOf(text: string | Buffer, path: string): () => Application {
  // This changes the real built-ins, so it must not count among the changes that a file makes while it loads.
  if (text.slice(0, SEALED_MARK.length).toString() === SEALED_MARK) hideLocalesFrom(pathToFileURL(path).href);
  let compiled: Compiled | undefined;
  return () => {
    const module: Exports = { exports: {} };
    try {
      compiled ??= compile(text.toString(), path);
      compiled(module, provide);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      const advice = "If it is a copy of a rules file, copy the approved file again";
      throw new NarsesError(
        "APP_VERSION",
        `${path} cannot be loaded: ${reason}. ${advice}`,
        { path },
        { cause: error },
      );
    }
    const app = module.exports?.app;
    if (typeof app?.apply === "function") return app as Application;
    throw new NarsesError("APP_VERSION", `${path} exports no state machine as \`app\``, { path });
  };
}
