/** Decides when a long-running command ends. */
import { once } from "node:events";
import { interrupted } from "@narses/cli";

/** Waits until the signal aborts. If a failure comes first, it throws that. */
export async function untilStopped(signal: AbortSignal, failures: readonly Promise<Error>[]): Promise<void> {
  if (signal.aborted) return;
  const failure = await Promise.race([once(signal, "abort").then(() => undefined), ...failures]);
  if (failure !== undefined) throw failure;
}

/**
 * Returns a signal that also aborts when the process that forked this one disconnects. A replica of `dev` therefore
 * ends with `dev`, even if that is killed.
 * @example
 * await runProcess((argv, given) => runCommandLine(argv, { ...given, signal: endWithParent(given.signal) }));
 */
export function endWithParent(signal: AbortSignal): AbortSignal {
  if (process.send === undefined) return signal;
  const stop = new AbortController();
  const onOrphaned = (): void => stop.abort(interrupted("the end of its parent process"));
  signal.addEventListener("abort", () => stop.abort(signal.reason));
  process.once("disconnect", onOrphaned);
  process.channel?.unref();
  if (!process.connected) onOrphaned();
  return stop.signal;
}
