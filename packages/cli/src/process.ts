/** Connects a command line to its process: arguments, signals and exit status. */
import { useLinkNotes } from "@narses/client";
import { EXIT, failureOf, interrupted, type Exit } from "./failure.ts";
import { linkCacheOf } from "./link-cache.ts";
import type { Surroundings } from "./program.ts";

/** The conventional exit status for each signal. */
const SIGNALS = { SIGINT: 130, SIGTERM: 143 } as const;

/** Runs `main` with this process's arguments, streams and signals, and sets its exit status. Never throws. */
export async function runProcess(
  main: (argv: readonly string[], surroundings: Surroundings) => Promise<Exit>,
): Promise<void> {
  const stop = new AbortController();
  for (const name of ["SIGINT", "SIGTERM"] as const) {
    process.on(name, () => {
      if (!stop.signal.aborted) return stop.abort(interrupted(name));
      // A second signal of either kind ends the process at once, by the default action.
      for (const each of ["SIGINT", "SIGTERM"]) process.removeAllListeners(each);
      process.kill(process.pid, name);
      process.exit(SIGNALS[name]); // Process 1 of a container ignores the signal.
    });
  }
  // A closed pipe, as after `head` or `less`, must neither stop the work nor hide its failure.
  for (const stream of [process.stdout, process.stderr]) {
    stream.on("error", (error: NodeJS.ErrnoException) => {
      if (error.code !== "EPIPE") throw error;
    });
  }
  const { stdout, stderr, env } = process;
  useLinkNotes(linkCacheOf(env));
  try {
    process.exitCode = await main(process.argv.slice(2), { stdout, stderr, env, signal: stop.signal });
  } catch (error) {
    const { code, message } = failureOf(error);
    stderr.write(`error: ${message} [${code}]\n`);
    process.exitCode = EXIT.internal;
  }
}
