/**
 * Shares one abort listener among all waiters on a signal. Adding a listener takes time proportional to the number of
 * existing listeners, and one signal may serve thousands of operations.
 */
const waiting = new WeakMap<AbortSignal, { readonly calls: Set<() => void>; readonly listener: () => void }>();

/** Runs `call` when the signal is aborted. Returns a function that unregisters it, which must be called only once. */
export function onAbort(signal: AbortSignal, call: () => void): () => void {
  let shared = waiting.get(signal);
  if (shared === undefined) {
    const calls = new Set<() => void>();
    shared = { calls, listener: () => calls.forEach((each) => each()) };
    waiting.set(signal, shared);
    signal.addEventListener("abort", shared.listener, { once: true });
  }
  const { calls, listener } = shared;
  calls.add(call);
  return () => {
    calls.delete(call);
    if (calls.size > 0) return;
    waiting.delete(signal);
    signal.removeEventListener("abort", listener);
  };
}

/** Waits for the promise, but rejects with the signal's reason as soon as the signal is aborted. */
export function untilAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    if (signal.aborted) abort();
    void promise.then(resolve, reject).finally(onAbort(signal, abort));
  });
}
