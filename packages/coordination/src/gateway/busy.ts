/** Repeats an operation that must wait for a job. A refused operation has changed nothing, so that is safe. */
import { setTimeout as delay } from "node:timers/promises";
import { NarsesError } from "@narses/core";

const FIRST_PAUSE_MS = 20;
const LAST_PAUSE_MS = 500;

/**
 * Calls `submit` again, after growing pauses, while the state machine refuses with BUSY.
 * @throws the last refusal after `timeoutMs` or once `signal` is aborted, and every other error at once.
 * @example
 * const { result } = await repeatWhileBusy(() => mirror.submit(operation), { timeoutMs: 10_000 });
 */
export async function repeatWhileBusy<T>(
  submit: () => Promise<T>,
  { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined },
): Promise<T> {
  const endMs = performance.now() + timeoutMs;
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(LAST_PAUSE_MS, 2 * pauseMs)) {
    try {
      return await submit();
    } catch (error) {
      const isBusy = error instanceof NarsesError && error.code === "APP_REJECTED" && error.data["code"] === "BUSY";
      if (!isBusy || performance.now() + pauseMs > endMs) throw error;
      await delay(pauseMs);
      if (signal?.aborted === true) throw error;
    }
  }
}
