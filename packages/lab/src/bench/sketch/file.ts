/** Loads the file of a sketch, and blames that file for whatever goes wrong while it runs. This is no sandbox. */
import { Console } from "node:console";
import { existsSync } from "node:fs";
import { SourceMap, type SourceMapPayload, type SourceOrigin } from "node:module";
import { basename } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { compileFunction, createContext, Script } from "node:vm";
import { CommandError, EXIT } from "@narses/cli";
import type { Sketch } from "@narses/core";
import { bundleSketch, type SketchBundle } from "../../playground/build.ts";
import { SketchError } from "@narses/scenarios";
import { appPath } from "@narses/rules/sources";
import { SHIPPED, SKETCH_NAMES } from "./shipped.ts";

const SHIPPED_FOLDER = new URL("../../../../../apps/docs/examples/sketches/", import.meta.url);
/** Long work yields to the event loop this often, so that Ctrl-C gets through. */
const SLICE_MS = 50;
const STUCK_MS = 5_000;
/** What these start would happen outside the simulated time, and outside the guard. */
const REAL_TIMERS = ["setTimeout", "setInterval", "setImmediate", "queueMicrotask"];

/** Only the timeout of a script can end a loop that never returns. */
const WATCHED = new Script("work()");

const invalid = (name: string, problem: string): CommandError =>
  new CommandError("APP_INVALID", EXIT.setup, `the sketch ${name} ${problem}`, { file: name });

function refuseTimer(): never {
  throw new SketchError("it uses a real timer instead of its host's setTimer");
}

export class SketchFile {
  readonly name: string;
  readonly bundle: SketchBundle;
  readonly sketch: Sketch;
  private readonly context = createContext();

  /** `name` is a path, or the name of a shipped sketch. */
  static async load(name: string): Promise<SketchFile> {
    const path = SHIPPED.has(name) ? fileURLToPath(new URL(`${name}.ts`, SHIPPED_FOLDER)) : appPath(name);
    if (!existsSync(path)) throw invalid(name, `does not exist at ${path}; name ${SKETCH_NAMES}`);
    const bundle = await bundleSketch(path).catch((error: Error) => {
      throw invalid(name, `cannot be compiled: ${error.message}`);
    });
    return new SketchFile(name, bundle);
  }

  private constructor(name: string, bundle: SketchBundle) {
    this.name = name;
    this.bundle = bundle;
    this.sketch = this.guard(() => {
      const evaluate = compileFunction(bundle.body, ["console", ...REAL_TIMERS], { filename: "narses-sketch" });
      // A sketch's debugging output must not damage the JSON on stdout.
      return evaluate(new Console(process.stderr), ...REAL_TIMERS.map(() => refuseTimer)) as Sketch;
    });
    if (typeof this.sketch !== "function") throw invalid(name, "must export a function as its default");
  }

  /** Runs a short piece of work that calls the sketch. */
  guard<T>(work: () => T): T {
    this.context["work"] = work;
    try {
      return WATCHED.runInContext(this.context, { timeout: STUCK_MS, displayErrors: false }) as T;
    } catch (error) {
      throw invalid(this.name, this.explain(error));
    }
  }

  /** Runs long work, which must yield after each short piece. */
  async run<T>(work: Generator<void, T>, signal: AbortSignal): Promise<T> {
    for (;;) {
      await nextTurn();
      signal.throwIfAborted();
      const endMs = performance.now() + SLICE_MS;
      const last = this.guard(() => {
        let piece = work.next();
        while (piece.done !== true && performance.now() < endMs) piece = work.next();
        return piece;
      });
      if (last.done === true) return last.value;
    }
  }

  private explain(error: unknown): string {
    const { code, stack = "", message = String(error) } = Object(error) as Partial<NodeJS.ErrnoException>;
    if (code === "ERR_SCRIPT_EXECUTION_TIMEOUT")
      return `has not returned for ${STUCK_MS / 1_000} seconds; look for an endless loop`;
    const [, line, column] = /narses-sketch:(\d+):(\d+)/.exec(stack) ?? [];
    const map = new SourceMap(JSON.parse(this.bundle.map) as SourceMapPayload);
    const { fileName, lineNumber }: Partial<SourceOrigin> =
      line === undefined ? {} : map.findOrigin(Number(line), Number(column));
    const place = fileName === undefined ? "" : ` at ${basename(fileName)}:${lineNumber}`;
    const isFrozen = /read only property|not extensible|Cannot delete property/.test(message);
    return `fails${place}: ${isFrozen ? `it changes a message that has been sent (${message})` : message}`;
  }
}
