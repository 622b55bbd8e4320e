/**
 * Decides whether a tab may hold an HTTP stream. All tabs of a site share six connections to a gateway, and a write
 * needs one of them. A tab that may hold none polls instead. Outside a browser, every stream may be held.
 */
import { onAbort } from "../support/abort.ts";
import { Signal } from "../support/signal.ts";
import { systemTimers } from "../support/timers.ts";
import type { Attempt } from "./attempt.ts";

const HELD_STREAMS = 4;
const POLL_VISIBLE_MS = 2_000;
const POLL_HIDDEN_MS = 8_000;

interface Browser {
  readonly document?: EventTarget & { readonly hidden: boolean };
  readonly navigator?: {
    /** Only a page from HTTPS or from localhost has locks. */
    readonly locks?: { request(name: string, options: object, use: (lock: unknown) => unknown): Promise<unknown> };
  };
}

const browser = globalThis as Browser;

function onVisibility(listener: () => void): () => void {
  browser.document?.addEventListener("visibilitychange", listener);
  return () => browser.document?.removeEventListener("visibilitychange", listener);
}

/** Resolves with whether the lock was free. It is then held until the attempt ends. */
function lock(name: string, { signal }: Attempt): Promise<boolean> {
  return new Promise((resolve) => {
    const use = (granted: unknown): unknown => {
      resolve(granted !== null);
      return granted === null || signal.aborted || new Promise<void>((release) => onAbort(signal, release));
    };
    // A page without locks still gives up the streams of its hidden tabs.
    (browser.navigator?.locks?.request(name, { ifAvailable: true }, use) ?? Promise.resolve()).then(
      () => resolve(true),
      () => resolve(true),
    );
  });
}

/** Returns whether the attempt may hold a connection. If so, `onHidden` is called when it must give that up. */
export async function mayHoldStream(attempt: Attempt, onHidden: () => void): Promise<boolean> {
  const { document } = browser;
  if (document === undefined) return true;
  for (let place = 0; place < HELD_STREAMS && !document.hidden; place++) {
    if (!(await lock(`narses ${attempt.url} ${place}`, attempt)) || document.hidden || attempt.signal.aborted) continue;
    onAbort(attempt.signal, onVisibility(onHidden));
    return true;
  }
  return false;
}

/** Waits until the next poll is due, the tab is shown, or `changed` is notified. */
export async function untilNextPoll(signal: AbortSignal, changed: Signal = new Signal(systemTimers)): Promise<void> {
  signal.throwIfAborted();
  const wake = (): void => changed.notify();
  const ends = [onVisibility(wake), onAbort(signal, wake)];
  await changed.wait(browser.document?.hidden === true ? POLL_HIDDEN_MS : POLL_VISIBLE_MS);
  for (const end of ends) end();
}
