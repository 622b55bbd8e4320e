/** Finds the external programs that tests run. `.ci/programs` installs them. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

const ENDING = process.platform === "win32" ? ".exe" : "";

export const isInstalled = (name: string): boolean =>
  (process.env["PATH"] ?? "").split(delimiter).some((directory) => existsSync(join(directory, name + ENDING)));

/** Returns whether all these programs are on PATH. If one is missing, it says why the caller's tests are skipped. */
export function hasPrograms(...names: readonly string[]): boolean {
  const missing = names.filter((name) => !isInstalled(name));
  if (missing.length === 0) return true;
  process.stderr.write(`skipped: PATH lacks ${missing.join(" and ")}; .ci/programs installs what the tests need\n`);
  return false;
}
