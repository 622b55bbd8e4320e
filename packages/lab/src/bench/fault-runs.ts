/** Runs the experiments of `bench faults`, and keeps the rates of those with which many faults are compared. */
import { FAULTS, measureService, type Experiment, type Service } from "@narses/simulator";

/** A run that has to be repeated for a longer comparison grows to a multiple of this, to serve further ones too. */
const STEP_SECONDS = 15;

/** Returns the length of the end of a run, which some figures cover instead of the whole. */
export const measuredSecondsOf = (seconds: number): number => Math.ceil(seconds / 3);

const meanOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0) / counts.length;

/** Returns the name of a run without a fault or with a crash, whatever its length. Other runs have none. */
function keyOf({ protocol, n, fault, load }: Experiment): string | undefined {
  const isReference = fault === undefined || fault.begin === FAULTS.crash.begin;
  return isReference ? JSON.stringify([protocol, n, fault?.strikes, load]) : undefined;
}

export class FaultRuns {
  private readonly signal: AbortSignal;
  /** The answers in each second. A simulation repeats exactly, so a long run contains every shorter one. */
  private readonly references = new Map<string | undefined, readonly number[]>();

  constructor(signal: AbortSignal) {
    this.signal = signal;
  }

  async measure(experiment: Experiment): ReturnType<typeof measureService> {
    const measurement = await measureService(experiment, this.signal);
    const key = keyOf(experiment);
    if (key !== undefined && measurement.seconds > (this.references.get(key)?.length ?? 0))
      this.references.set(key, measurement.groups[0].perSecond);
    return measurement;
  }

  /** Returns the rates of exactly `seconds` without a fault or with a crash. It simulates at most `secondsMax`. */
  async ratesOf(experiment: Experiment): Promise<Pick<Service, "rate" | "wholeRate">> {
    const { seconds, secondsMax = seconds } = experiment;
    const known = (): readonly number[] => this.references.get(keyOf(experiment)) ?? [];
    if (known().length < seconds) {
      const rounded = Math.min(secondsMax, STEP_SECONDS * Math.ceil(seconds / STEP_SECONDS));
      await this.measure({ ...experiment, seconds: rounded, secondsMax: undefined });
    }
    const counts = known().slice(0, seconds);
    return { rate: meanOf(counts.slice(-measuredSecondsOf(seconds))), wholeRate: meanOf(counts) };
  }
}
