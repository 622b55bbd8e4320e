/** Supplies the freshly loaded instances with which the guard compares a running one. */
import type { Application } from "@narses/core";
import { silently } from "./logging.ts";

/** The guard loads a new instance for each of this many first calls, which covers most tests. */
const EARLY_CALLS_MAX = 100;
/** Later, one fresh instance serves this many calls. A prime number does not keep step with the loop of a test. */
const CALLS_PER_LOAD_MAX = 31;

const reloaders = new WeakMap<object, () => Application>();

/** Tells the guard how to load an application again that has no rules file. */
export const noteReloader = (app: object, load: () => Application): void => void reloaders.set(app, load);

export const reloaderFor = (app: object): (() => Application) | undefined => reloaders.get(app);

/** Returns a function that is called once for each call, and says whether that call gets the slow checks. */
export function thoroughCalls(): () => boolean {
  let calls = 0;
  return () => ++calls <= EARLY_CALLS_MAX || calls % CALLS_PER_LOAD_MAX === 0;
}

/** Returns a function that gives the instance for the next call. */
export function freshInstances(load: () => Application): () => Application {
  const isThorough = thoroughCalls();
  let instance: Application | undefined;
  return () => {
    if (isThorough() || instance === undefined) instance = silently(load);
    return instance;
  };
}
