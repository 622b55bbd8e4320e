/** Defines the result of one check of `doctor`. */
import { failureOf } from "../failure.ts";

/** A "failure" keeps a replica from starting, or from working safely. A "warning" does not. */
export type Level = "ok" | "warning" | "failure";

export interface Finding {
  readonly check: string;
  readonly level: Level;
  /** What was found, and for a problem what to do. */
  readonly text: string;
}

export const finding = (check: string, level: Level, text: string): Finding => ({ check, level, text });

/** Runs a check, and reports what it throws as its failure. */
export async function attempt(check: string, run: () => Finding | Promise<Finding>): Promise<Finding> {
  try {
    return await run();
  } catch (error) {
    return finding(check, "failure", failureOf(error).message);
  }
}
