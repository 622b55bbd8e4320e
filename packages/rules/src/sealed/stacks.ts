/**
 * Keeps stack traces from the rules, because they name files and frames of the machine. V8 formats a trace when it is
 * first read, so the replica's log still gets the trace of an error that the rules have not read.
 */
import type { Application, StandardSchema } from "@narses/core";

const FRAMES_MAX = 32;
const firstLine = (error: Error): string => Error.prototype.toString.call(error);
let usual: unknown;

export const isInRules = (): boolean => Error.prepareStackTrace === firstLine;

/** Returns the frames of the callers of `top`, innermost first. */
export function framesBelow(top: (...args: never[]) => unknown): readonly NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const probe = { stack: [] };
  Object.assign(Error, { stackTraceLimit: FRAMES_MAX, prepareStackTrace: (_: Error, frames: unknown) => frames });
  Error.captureStackTrace(probe, top);
  const { stack } = probe;
  Object.assign(Error, { stackTraceLimit, prepareStackTrace });
  return stack;
}

export function withoutStacks<T>(run: () => T): T {
  // A time limit may have ended the last call before it could restore the format.
  if (Error.prepareStackTrace !== firstLine) usual = Error.prepareStackTrace;
  Error.prepareStackTrace = firstLine;
  try {
    return run();
  } finally {
    Error.prepareStackTrace = usual as typeof Error.prepareStackTrace;
  }
}

function schemaWithoutStacks(schema: StandardSchema | undefined): StandardSchema | undefined {
  const standard = schema?.["~standard"];
  if (standard === undefined) return schema;
  return { "~standard": { ...standard, validate: (value) => withoutStacks(() => standard.validate(value)) } };
}

export function appWithoutStacks(app: Application): Application {
  const { version, oldestVersion, sharesValues } = app;
  const [operation, question] = [app.operation, app.question].map(schemaWithoutStacks);
  const own: Record<string, unknown> = { version, oldestVersion, sharesValues, operation, question };
  for (const name of ["apply", "query", "genesis", "upgrade", "mayRead", "partyOf", "notices"] as const) {
    const method: unknown = app[name];
    if (typeof method !== "function") continue;
    own[name] = (first: unknown, second: unknown, third: unknown): unknown =>
      withoutStacks(() => method.call(app, first, second, third));
  }
  return own as unknown as Application;
}
