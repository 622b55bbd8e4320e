/** Finds out who has called a trapped API. */
import { dirname } from "node:path";

/** The guard looks through this many stack frames for the author's line. */
const FRAMES_MAX = 64;
/** A rules file names the source of a dependency by its package and version. */
const FOREIGN = /^node:|node_modules|@\d+\.\d+\.\d[^\\/@]*[\\/]/;

const usualFormat: unknown = Error.prepareStackTrace;

/** A line of a stack trace is "at POSITION" or "at NAME (POSITION)". */
function positionIn(line: string): readonly string[] {
  const text = line.trim();
  const position = text.endsWith(")") ? text.slice(text.indexOf(" (") + 2, -1) : text.slice("at ".length);
  return text.startsWith("at ") && /:\d+:\d+$/.test(position) ? [position] : [];
}

/** Returns the positions in the stack below the function `top`, each as "file:line:column". */
function positionsBelow(top: object, limit: number): readonly string[] {
  const { stackTraceLimit, prepareStackTrace } = Error;
  const probe = { stack: "" };
  // A sealed rules file runs with a format that has no frames.
  Object.assign(Error, { stackTraceLimit: limit, prepareStackTrace: usualFormat });
  Error.captureStackTrace(probe, top as () => void);
  const { stack } = probe;
  Object.assign(Error, { stackTraceLimit, prepareStackTrace });
  return String(stack).split("\n").flatMap(positionIn);
}

/** Node reads the environment and defers work for its own ends, for example while it formats or compiles a text. */
export const isCalledByNode = (trap: object): boolean => positionsBelow(trap, 1)[0]?.startsWith("node:") === true;

/** Returns the nearest line of the application's own code, or else that of a dependency, as "file:line". */
export function authorsLine(locate: (position: string) => string = (position) => position): string | undefined {
  const [own = "", ...positions] = positionsBelow(positionsBelow, FRAMES_MAX);
  const isOfNarses = (position: string): boolean =>
    dirname(position) === dirname(own) || /[\\/]packages[\\/](core|execution|rules)[\\/](src|dist)[\\/]/.test(position);
  const others = positions.filter((position) => !position.startsWith("node:") && !position.startsWith("eval at "));
  const first = others.findIndex((position) => !isOfNarses(position));
  const end = others.findIndex((position, index) => index > first && isOfNarses(position));
  const sources = first < 0 ? [] : others.slice(first, end < 0 ? undefined : end).map(locate);
  return (sources.find((position) => !FOREIGN.test(position)) ?? sources[0])?.replace(/:\d+$/, "");
}
