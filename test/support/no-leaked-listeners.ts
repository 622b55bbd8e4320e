/**
 * A setup file of Vitest. It fails the run when a test's process collects too many listeners, which Node only prints.
 * The stack of the error shows who added the last one.
 */
function failOnLeakedListeners(warning: Error): void {
  if (warning.name === "MaxListenersExceededWarning") throw warning;
}

// Vitest runs this file again for each test file of a shared process.
if (!process.listeners("warning").some(({ name }) => name === failOnLeakedListeners.name))
  process.on("warning", failOnLeakedListeners);
