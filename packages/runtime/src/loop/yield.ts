/**
 * Lets replicas with a long execution backlog yield to the event loop. Replicas in one process take turns, with a pause
 * between turns. Otherwise none of them could connect, vote or answer until all had caught up.
 *
 * This uses real timers. A simulation in which execution takes time gives its scheduler a `pause`.
 */
import { YIELD_MS } from "../limits.ts";

const waiting: (() => void)[] = [];
let taken = false;

/** Resolves when the event loop has been free for `YIELD_MS` and it is the caller's turn. */
export function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => {
    waiting.push(resolve);
    if (!taken) next();
  });
}

function next(): void {
  taken = waiting.length > 0;
  if (!taken) return;
  setTimeout(() => {
    waiting.shift()?.();
    setImmediate(() => setImmediate(next)); // Start the next pause after the woken replica has executed.
  }, YIELD_MS);
}
