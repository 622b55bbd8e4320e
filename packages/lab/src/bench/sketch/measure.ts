/** Takes all measurements of one sketch at one size. */
import { CommandError } from "@narses/cli";
import { type CountedSketch, countSketch, type SketchCase } from "./count.ts";
import type { SketchFile } from "./file.ts";
import { measureCrashPace, measurePeriod } from "./pace.ts";
import { CYCLE_REPLICAS_MAX, type Pace } from "./pace-report.ts";

/** A sketch that fails only in these further runs keeps its counts, and the report quotes the failure. */
async function paceOf(file: SketchFile, one: SketchCase, signal: AbortSignal): Promise<Pace> {
  let period = NaN;
  try {
    period = await file.run(measurePeriod(file.sketch, one), signal);
    if (one.n > CYCLE_REPLICAS_MAX) return { period };
    return { period, crashedLeader: await file.run(measureCrashPace(file.sketch, one), signal) };
  } catch (error) {
    if (!(error instanceof CommandError && error.code === "APP_INVALID")) throw error;
    return { period, failure: error.message };
  }
}

export async function measureSketch(
  file: SketchFile,
  one: SketchCase,
  signal: AbortSignal,
): Promise<CountedSketch & { readonly pace?: Pace }> {
  const counted = await file.run(countSketch(file.sketch, one), signal);
  return one.scenario === "batch" ? { ...counted, pace: await paceOf(file, one, signal) } : counted;
}
