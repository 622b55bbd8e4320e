/** Holds what several systems have measured under one load, and reports their warm-up. */
import { figure, median, type Metric, type Section } from "@narses/lab";
import type { WarmUp } from "./warm-up.ts";

type Figure = "rate" | "cpuUs" | "serversUs" | "mainThreadUs" | "p50" | "p99" | "rssMb" | "totalRssMb";

/** The figures of one turn. A figure that a system does not have is NaN. */
export type Turn = Readonly<Record<Figure, number>>;

export const FIGURES: Readonly<Record<keyof Turn, Omit<Metric, "value">>> = {
  p50: { unit: "median latency, ms", kind: "time", better: "lower" },
  p99: { unit: "99th percentile, ms", kind: "time", better: "lower" },
  rate: { unit: "operations/s", kind: "time", better: "higher" },
  cpuUs: { unit: "CPU µs per operation", kind: "cpu", better: "lower" },
  serversUs: { unit: "CPU µs without the client", kind: "cpu", better: "lower" },
  mainThreadUs: { unit: "busiest main thread, µs", kind: "cpu", better: "lower" },
  rssMb: { unit: "memory, MB", kind: "memory", better: "lower" },
  totalRssMb: { unit: "memory of all servers, MB", kind: "memory", better: "lower" },
};

export class Rounds {
  readonly load: string;
  /** The turns of each system, in the order of the rounds. */
  readonly turns: Map<string, readonly Turn[]> = new Map();
  /** Why a system has dropped out, by its name. */
  readonly failures: Map<string, string> = new Map();
  warmUps: readonly WarmUp[] = [];

  constructor(load: string) {
    this.load = load;
  }

  /** Returns NaN if the system was not measured. */
  median(system: string, of: keyof Turn): number {
    return median(this.turns.get(system)?.map((turn) => turn[of]) ?? []);
  }

  /** Returns one ratio for each round, or none if either system was not measured. */
  ratios(system: string, baseline: string, of: keyof Turn): readonly number[] {
    const others = this.turns.get(baseline);
    if (others === undefined) return [];
    return this.turns.get(system)?.map((turn, round) => turn[of] / (others[round]?.[of] ?? NaN)) ?? [];
  }

  /** Returns a sentence for each of the systems that has no figures, or whose figures are not warm. */
  warnings(systems: readonly string[]): readonly string[] {
    return systems.flatMap((system) => {
      if (!this.turns.has(system)) return `${system} failed under the load "${this.load}".`;
      if (this.warmUps.some(({ name, wasLevel }) => name === system && wasLevel)) return [];
      return `The cost of ${system} never became level in the warm-up for "${this.load}".`;
    });
  }
}

export function warmUpSection(all: readonly Rounds[]): Section {
  const rows = all.flatMap(({ load, warmUps }) =>
    warmUps.map(({ name, costs, wasLevel }) => [load, name, wasLevel ? "yes" : "no", costs.map(figure).join(" ")]),
  );
  const columns = ["load", "system", "level", "µs per operation"];
  return { title: "Warm-up", tables: [{ title: "The cost in each turn", columns, rows }] };
}
