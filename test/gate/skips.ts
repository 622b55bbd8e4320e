/** Decides which skipped tests the gate expects. */
import type { Skipped } from "./summary-reporter.ts";
import type { Case } from "./select.ts";
import { hasHistory } from "../releases/history.ts";

/** Returns false for a test that was not chosen, because the run has only another test of its file. */
export const wasChosen = (test: Skipped, cases: readonly Case[]): boolean =>
  !cases.some(({ file, title }) => file === test.file && title !== undefined && !test.name.endsWith(title));

/** `env` is the environment of the run that skipped the test. */
export function isExpected({ file, name }: Skipped, env: NodeJS.ProcessEnv): boolean {
  if (file.startsWith("test/releases/")) return !hasHistory();
  // These tests run in the addon's own stage.
  if (file === "packages/crypto/test/addon.test.ts")
    return env["NARSES_ADDON"] === "off" && name.startsWith("the addon >");
  // These tests exist only at full size.
  return env["NARSES_E2E"] !== "full" && name.endsWith("(at full size)");
}
