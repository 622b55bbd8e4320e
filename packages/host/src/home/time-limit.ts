/**
 * Ends a function that runs for too long, and keeps the process. The time limit of `node:vm` works everywhere, but starts
 * a thread for each call. The process's watchdog is cheaper, so it takes over wherever it can.
 */
import { createContext, Script, type Context } from "node:vm";
import { loadLazyGlobals } from "./lazy-globals.ts";
import { startWatchdog, type Watchdog } from "./watchdog.ts";

const CALL = new Script("run()");
let context: Context | undefined;
let starting: Promise<void> | undefined;
let watchdog: Watchdog | undefined;

/** Returns undefined if `run` was ended. A limit of 0 means none. */
export function within<T>(limitMs: number, run: () => T): { readonly value: T } | undefined {
  if (limitMs === 0) return { value: run() };
  starting ??= startWatchdog().then((started) => {
    watchdog = started;
  });
  return watchdog?.canWatch(limitMs) === true ? watchdog.within(limitMs, run) : withinVm(limitMs, run);
}

function withinVm<T>(limitMs: number, run: () => T): { readonly value: T } | undefined {
  if (context === undefined) loadLazyGlobals();
  context ??= createContext();
  context["run"] = run;
  try {
    return { value: CALL.runInContext(context, { timeout: limitMs, displayErrors: false }) as T };
  } catch (error) {
    if ((error as { code?: unknown } | null)?.code === "ERR_SCRIPT_EXECUTION_TIMEOUT") return undefined;
    throw error;
  } finally {
    context["run"] = undefined;
  }
}
