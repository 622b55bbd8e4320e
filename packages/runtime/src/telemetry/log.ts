/** Provides logger wrappers, including rate limits for the lines that peers and clients can provoke. */
import type { LogFields, Logger } from "@narses/core";
import { LOG_BURST_LINES, LOG_INTERVAL_MS, LOG_KINDS_MAX, LOG_LINES_MAX } from "../limits.ts";

/** A logger that discards every line. Pass it as `logger` to keep a replica quiet, for example in a test. */
export const silentLogger: Logger = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

/** Wraps a logger so that every line includes `fields`. */
export function withFields(logger: Logger, fields: LogFields): Logger {
  return {
    // Every slot has such a line, and a second spread costs several times as much as `assign`.
    debug: (more, message) => logger.debug(Object.assign({}, fields, more), message),
    info: (more, message) => logger.info({ ...fields, ...more }, message),
    warn: (more, message) => logger.warn({ ...fields, ...more }, message),
    error: (more, message) => logger.error({ ...fields, ...more }, message),
  };
}

export interface LogLimiter {
  /** Calls `write` at most once per `LOG_INTERVAL_MS` for each key, passing the number of lines left out since. */
  line(key: string, write: (leftOut: number) => void): void;
}

/** Creates a limiter. Keys are never forgotten, so they must come from a closed set such as codes or message types. */
export function createLogLimiter(nowMs: () => number): LogLimiter {
  const seen = new Map<string, { atMs: number; leftOut: number }>();
  return {
    line(key, write) {
      const entry = seen.get(key);
      const now = nowMs();
      if (entry !== undefined && now - entry.atMs < LOG_INTERVAL_MS) {
        entry.leftOut++;
        return;
      }
      seen.set(key, { atMs: now, leftOut: 0 });
      write(entry?.leftOut ?? 0);
    },
  };
}

/** Reduces a message to its kind by masking the variable parts: quoted text, words with digits, and camelCase words. */
const kindOf = (message: string): string => message.replace(/"[^"]*"|\b\w*?(?:\d|[a-z][A-Z])\w*/g, "#").slice(0, 200);

interface Kind {
  /** The start of the current interval. `lines` counts the lines logged in it. */
  sinceMs: number;
  lines: number;
  leftOut: number;
}

/**
 * Wraps a logger so that its warnings and errors are rate-limited. Each kind of line gets a burst, and then one line
 * per interval that reports how many were left out.
 *
 * Peers, clients and applications can provoke any number of lines, so all of a replica's logging passes through here.
 */
export function pacedLogger(logger: Logger, nowMs: () => number): Logger {
  const kinds = new Map<string, Kind>();
  const all: Kind = { sinceMs: -Infinity, lines: 0, leftOut: 0 };
  const pace =
    (level: "warn" | "error") =>
    (fields: LogFields, message: string): void => {
      const now = nowMs();
      const name = kindOf(message);
      const kind = kinds.get(name) ?? { sinceMs: -Infinity, lines: 0, leftOut: 0 };
      kinds.delete(name);
      kinds.set(name, kind);
      const [oldest] = kinds.keys();
      if (kinds.size > LOG_KINDS_MAX && oldest !== undefined) kinds.delete(oldest);
      const isNext = now - kind.sinceMs >= LOG_INTERVAL_MS;
      if (now - all.sinceMs >= LOG_INTERVAL_MS) Object.assign(all, { sinceMs: now, lines: 0 });
      if ((!isNext && (kind.lines >= LOG_BURST_LINES || kind.leftOut > 0)) || all.lines >= LOG_LINES_MAX) {
        kind.leftOut++;
        return;
      }
      if (isNext) Object.assign(kind, { sinceMs: now, lines: 0 });
      kind.lines++;
      all.lines++;
      const { leftOut } = kind;
      kind.leftOut = 0;
      logger[level](leftOut === 0 ? fields : { ...fields, leftOut }, message);
    };
  return {
    debug: (fields, message) => logger.debug(fields, message),
    info: (fields, message) => logger.info(fields, message),
    warn: pace("warn"),
    error: pace("error"),
  };
}
