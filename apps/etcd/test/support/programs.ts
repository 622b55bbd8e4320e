/** Finds the external programs that the long tests run. `.ci/programs` installs them. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

const isInstalled = (name: string): boolean =>
  (process.env["PATH"] ?? "").split(delimiter).some((directory) => existsSync(join(directory, name)));

/**
 * Returns whether all these programs are on PATH. If one is missing, it says why the caller's tests are skipped.
 * @throws RangeError instead with NARSES_PROGRAMS=required, which CI sets.
 */
export function hasPrograms(...names: readonly string[]): boolean {
  const missing = names.filter((name) => !isInstalled(name));
  if (missing.length === 0) return true;
  const reason = `PATH lacks ${missing.join(" and ")}; .ci/programs installs what the long tests need`;
  if (process.env["NARSES_PROGRAMS"] === "required") throw new RangeError(reason);
  process.stderr.write(`skipped: ${reason}\n`);
  return false;
}
