/**
 * Defines the project's performance targets. They apply to four replicas on two cores, with durable writes and
 * everything signed.
 */
import { figure, type BenchResult, type Metric, type Target } from "@narses/complexity/internal";

export interface Goal {
  readonly name: string;
  readonly limit: number;
  readonly unit: string;
  readonly kind: Metric["kind"];
  readonly better: Metric["better"];
}

const goal = (
  name: string,
  limit: number,
  unit: string,
  kind: Metric["kind"],
  better: Metric["better"] = "lower",
): Goal => ({ name, limit, unit, kind, better });

type GoalName =
  | "alone"
  | "bundledCpu"
  | "bundledRate"
  | "p50"
  | "p50ToEtcd"
  | "p99"
  | "singleCpu"
  | "pause"
  | "memory"
  | "start"
  | "ledgerRate"
  | "ledgerCpu"
  | "ledgerMemory";

/** The goals, in the order of the target table. */
export const GOALS: Readonly<Record<GoalName, Goal>> = {
  alone: goal("every operation signed alone, many clients", 40, "CPU-s / 100k op", "cpu"),
  bundledCpu: goal("bundles of 100", 2.2, "CPU-s / 100k op", "cpu"),
  bundledRate: goal("bundles of 100", 90_000, "op/s", "time", "higher"),
  p50: goal("one client, one operation at a time, p50", 2.5, "ms", "time"),
  p50ToEtcd: goal("one client, one operation at a time, p50", 2.5, "times etcd's", "time"),
  p99: goal("one client, one operation at a time, p99", 8, "ms", "time"),
  singleCpu: goal("one client, one operation at a time, all processes", 5, "CPU-ms / op", "cpu"),
  pause: goal("kill -9 of the primary under load, longest pause of all runs", 700, "ms", "time"),
  memory: goal("memory of the largest replica after 1,000,000 operations", 200, "MB RSS", "memory"),
  start: goal("four processes to the first committed operation, median", 1_000, "ms", "time"),
  ledgerRate: goal("the ledger: payments by import", 15_000, "payments/s", "time", "higher"),
  ledgerCpu: goal("the ledger: CPU of the four replicas", 12, "CPU-s / 100k payments", "cpu"),
  ledgerMemory: goal("the ledger: memory of the largest replica", 250, "MB RSS", "memory"),
};

const wanted = ({ limit, unit, better }: Goal): string => `${better === "lower" ? "≤" : "≥"} ${figure(limit)} ${unit}`;

/** Compares a measured value with its goal. `how` is an optional note on how the value was measured. */
export function reached(g: Goal, value: number, how?: string): Target {
  const met = g.better === "lower" ? value <= g.limit : value >= g.limit;
  const times = figure(value / g.limit);
  return {
    name: g.name,
    target: wanted(g),
    measured: `${figure(value >= 100 ? Math.round(value) : value)} ${g.unit}, ${times} of the target${how === undefined ? "" : `; ${how}`}`,
    met,
  };
}

export const unmeasured = (g: Goal, why: string): Target => ({
  name: g.name,
  target: wanted(g),
  measured: why,
  met: undefined,
});

/** Sorts targets into the order of `GOALS`. */
export function sortTargets(targets: readonly Target[]): readonly Target[] {
  const order = Object.values(GOALS).map((g) => `${g.name} ${wanted(g)}`);
  const rank = ({ name, target }: Target): number => order.indexOf(`${name} ${target}`);
  return [...targets].sort((a, b) => rank(a) - rank(b));
}

export const measuredGoals = (
  values: readonly (readonly [Goal, number])[],
): Pick<BenchResult, "targets" | "metrics"> => ({
  targets: values.map(([g, value]) => reached(g, value)),
  metrics: Object.fromEntries(
    values.map(([{ name, unit, kind, better }, value]) => [`${name}, ${unit}`, { value, unit, kind, better }]),
  ),
});
