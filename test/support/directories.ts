/** Temporary directories that remove themselves. Make one before the processes that use it, so that they end first. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, onTestFinished } from "vitest";

function directoryUntil(onEnd: (remove: () => void) => void): string {
  const directory = mkdtempSync(join(tmpdir(), "narses-test-"));
  onEnd(() => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));
  return directory;
}

/** Returns a directory that lasts until the current test ends. */
export const temporaryDirectory = (): string => directoryUntil(onTestFinished);

/** Returns a directory for all tests of a file. Call it at the top of the test file, before its other hooks. */
export const suiteDirectory = (): string => directoryUntil(afterAll);
