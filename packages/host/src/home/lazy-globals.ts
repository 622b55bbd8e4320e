/**
 * Node loads some globals on their first use. A termination during that load leaves the global undefined for the rest
 * of the process, in which the replica then starts again. So they are loaded before any call can be terminated.
 */

/** The lazy globals that a replica needs, and those that synchronous code has a use for. */
const NAMES = [
  "AbortController",
  "atob",
  "Blob",
  "btoa",
  "crypto",
  "DOMException",
  "MessageChannel",
  "performance",
  "structuredClone",
  "TextDecoder",
  "TextEncoder",
] as const;

export function loadLazyGlobals(): void {
  for (const name of NAMES) Reflect.get(globalThis, name);
}
