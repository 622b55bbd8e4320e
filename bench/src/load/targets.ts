/** Defines the targets, which are ratios to the release in `--baseline`. They were set against release 0.3. */
import { figure, type Target } from "@narses/complexity/internal";

/** The rate must reach its limit, and every other ratio must stay below its own. */
const LIMITS = {
  "CPU of a payment at 500,000, same cache": 0.5,
  "CPU of an etcd put": 0.75,
  "CPU of a put in the large state": 0.65,
  "Deleting three tenths of the keys": 0.5,
  "Saving a snapshot": 0.5,
  "First start of a gateway and its mirror": 0.55,
  "Restoring the snapshot into one home": 0.75,
  "CPU of a lone operation": 0.92,
  "Rate of bundles of 100": 1,
} as const;

export type TargetName = keyof typeof LIMITS;

export const isTarget = (name: string): name is TargetName => name in LIMITS;

/** Compares this checkout's value with the baseline's. A value that was not measured is NaN. */
export function targetOf(name: TargetName, own: number, baseline: number, ratio: number = own / baseline): Target {
  const isRate = name === "Rate of bundles of 100";
  const target = `${isRate ? "at least" : "at most"} ${LIMITS[name]}`;
  if (Number.isNaN(ratio)) return { name, target, measured: "not measured", met: undefined };
  const measured = `${figure(ratio)}, with ${figure(own)} against ${figure(baseline)}`;
  return { name, target, measured, met: isRate ? ratio >= LIMITS[name] : ratio <= LIMITS[name] };
}
