/** Runs checks side by side. */
import type { Check } from "./checks.ts";

/** Runs every check, at most `slots` at a time. */
export async function runChecks(
  checks: readonly Check[],
  slots: number,
  run: (check: Check) => Promise<unknown>,
): Promise<void> {
  // The checks that need the stored ports run one after another, so together they are the longest and begin first.
  const withPorts = checks.filter(({ hasStoredPorts }) => hasStoredPorts);
  const others = checks.filter(({ hasStoredPorts }) => !hasStoredPorts);
  const series = [withPorts, ...others.map((check) => [check])].values();
  // All slots take from one iterator, so each series runs once.
  const work = async (): Promise<void> => {
    for (const inTurn of series) for (const check of inTurn) await run(check);
  };
  await Promise.all(Array.from({ length: slots }, work));
}
