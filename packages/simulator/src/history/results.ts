/** Describes how the operations of a run ended. */
import type { Counts } from "../coverage/coverage.ts";

/** Lists the counts by result, most frequent first, for example "ok ×12, TOO_LITTLE ×3". */
export const resultsText = (results: Counts): string =>
  Object.entries(results)
    .sort(([, a], [, b]) => b - a)
    .map(([result, count]) => `${result} ×${count}`)
    .join(", ") || "none was executed";

/** Returns a warning if no operation succeeded, because such a run says nothing about the application. */
export function nothingSucceeded(results: Counts): string | undefined {
  if ((results["ok"] ?? 0) > 0) return undefined;
  const advice =
    "WORK_EXCEEDED" in results
      ? "Split the operations that exceed the budget of work, or raise `workMax`"
      : "If it refuses unknown keys, or gives them no party, make `genesis` a function, which receives the public keys of the simulated clients";
  return `NOTHING SUCCEEDED, so the application was not tested (results: ${resultsText(results)}). ${advice}`;
}
