/** The logger that applications use for a replica's log file. Its signature needs no types of pino. */
import type { Logger } from "@narses/core";
import { openLogDestination } from "./log-destination.ts";
import { createPinoLogger } from "./pino-logger.ts";

/**
 * Creates a logger that appends JSON lines to a file, given by its path or its descriptor. Logging never throws or
 * blocks: lines that cannot be written are dropped.
 * @throws NarsesError CONFIG_INVALID if the file cannot be opened.
 * @example
 * await startReplica({ home, app, logger: createFileLogger("replica.log") });
 */
export function createFileLogger(path: string | number, level: keyof Logger = "info"): Logger {
  return createPinoLogger({ level }, openLogDestination(path));
}
