/** Decides which skipped tests the gate expects. */
import type { Skipped } from "./summary-reporter.ts";
import { hasHistory } from "../releases/history.ts";

/** `env` is the environment of the run that skipped the test. */
export function isExpected({ file, name }: Skipped, env: NodeJS.ProcessEnv): boolean {
  if (file.startsWith("test/releases/")) return !hasHistory();
  // These tests run in the addon's own stage.
  if (file === "packages/crypto/test/addon.test.ts")
    return env["NARSES_ADDON"] === "off" && name.startsWith("the addon >");
  // These tests exist only at full size.
  return env["NARSES_E2E"] !== "full" && name.endsWith("(at full size)");
}
