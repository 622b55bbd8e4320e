/** The one implementation of deadlines as abort signals. Unlike `AbortSignal.timeout`, it takes timers and can end. */
import { onAbort } from "./abort.ts";
import { systemTimers, TIMER_MS_MAX, type Timers } from "./timers.ts";

type Signals = readonly (AbortSignal | undefined)[];

export interface Deadline {
  readonly signal: AbortSignal;
  /** Frees the timer and the listeners. The signal then stays as it is. */
  readonly end: () => void;
}

/** The signal is aborted with a TimeoutError after `ms`, which may be Infinity, or as one of `signals` is. */
export function deadline(ms: number, signals: Signals, timers: Pick<Timers, "set" | "clear"> = systemTimers): Deadline {
  const controller = new AbortController();
  const undo: (() => void)[] = [];
  const end = (): void => {
    for (const step of undo.splice(0)) step();
  };
  const abort = (reason: unknown): void => {
    end();
    controller.abort(reason);
  };
  if (ms !== Infinity) {
    const late = (): void => abort(new DOMException(`the time limit of ${ms} ms has passed`, "TimeoutError"));
    const timer = timers.set(Math.min(ms, TIMER_MS_MAX), late);
    undo.push(() => timers.clear(timer));
  }
  for (const signal of signals) if (signal !== undefined) undo.push(onAbort(signal, () => abort(signal.reason)));
  const aborted = signals.find((signal) => signal?.aborted === true);
  if (aborted !== undefined) abort(aborted.reason);
  return { signal: controller.signal, end };
}

/** Runs `work` under a {@link deadline}, and ends that afterwards. */
export async function withDeadline<T>(
  ms: number,
  signals: Signals,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const { signal, end } = deadline(ms, signals);
  try {
    return await work(signal);
  } finally {
    end();
  }
}
