/**
 * Measures a service beside the system that it replaces. The clusters take turns, so a change in the machine's load
 * affects them alike.
 */
import { NarsesError } from "@narses/core";
import { figure, median, type Metric } from "@narses/complexity/internal";
import type { LoadRequest } from "./load-spec.ts";
import { PeerCluster, type Peer, type PeerMeasurement } from "./peer.ts";
import type { BenchOptions } from "./shapes.ts";
import { loadChild } from "./stage.ts";
import { BASELINE } from "./variant.ts";

const WARM_UP_MS = 3_000;
/** The JIT compilers of Node and Java need about this long under load. Before that, calls cost much more. */
export const COLD_START_MS = 45_000;

export type Case = Pick<LoadRequest, "arrival" | "payloadBytes" | "reads"> & {
  readonly name: string;
  readonly warmUpMs?: number;
  readonly turnMs?: number;
  /** Suspends the other clusters, which would otherwise finish their background work outside their own turns. */
  readonly runsAlone?: boolean;
};
export type Clusters = ReadonlyMap<string, PeerCluster>;
type Figure = (measured: PeerMeasurement) => number;

/** One CPU second per 100,000 operations is 10 µs per operation. */
export const serversUs: Figure = ({ cpuPer100k = NaN, clientCpuPer100k }) => 10 * (cpuPer100k - clientCpuPer100k);
const rateOf: Figure = ({ operationsPerSecond }) => operationsPerSecond;

/** The measurements, by names such as "Raft reads". */
export class Measurements {
  readonly byName: Map<string, readonly PeerMeasurement[]> = new Map();

  /** Returns NaN if the case was not measured. */
  median(name: string, what: Figure): number {
    const all = this.byName.get(name);
    return all === undefined ? NaN : median(all.map(what));
  }

  /** Returns a row for each case: its name, CPU time, rate and latencies. */
  rows(): (string | number)[][] {
    const figures: readonly Figure[] = [
      serversUs,
      rateOf,
      ({ load }) => load.latency.p50,
      ({ load }) => load.latency.p99,
    ];
    const names = [...this.byName.keys()].filter((name) => !name.startsWith(BASELINE));
    return names.map((name) => [name, ...figures.map((what) => this.median(name, what))]);
  }

  metrics(): Record<string, Metric> {
    const cpu = (name: string): Metric => ({
      value: this.median(name, serversUs),
      unit: "µs",
      kind: "cpu",
      better: "lower",
    });
    return Object.fromEntries([...this.byName.keys()].map((name) => [`${name} CPU`, cpu(name)]));
  }
}

/** The headings for `Measurements.rows`. */
export const COLUMNS: readonly string[] = ["calls", "CPU µs per call, all servers", "calls/s", "p50 ms", "p99 ms"];

/**
 * A case has all its turns before the next case, so the background work that a turn leaves counts for the same case.
 * The first turn warms the processes up and is not counted.
 */
export async function inTurns(
  clusters: Clusters,
  cases: readonly Case[],
  options: BenchOptions,
): Promise<Measurements> {
  const repeats = options.tiny || options.quick ? 1 : 3;
  const measurements = new Measurements();
  for (const { name: kind, warmUpMs = WARM_UP_MS, turnMs = 1_200, runsAlone = false, ...load } of cases) {
    const firstTurnMs = options.quick ? WARM_UP_MS : warmUpMs;
    for (let turn = 0; turn <= repeats; turn++) {
      for (const [system, cluster] of clusters) {
        const name = `${system} ${kind}`;
        for (const other of clusters.values()) other.signal(runsAlone && other !== cluster ? "SIGSTOP" : "SIGCONT");
        const measured = await cluster.measure({
          ...load,
          unit: 1,
          durationMs: options.tiny ? 300 : turn === 0 ? firstTurnMs : turnMs,
        });
        const { failed, firstFailure, operations } = measured.load;
        if (failed > 0) throw new NarsesError("CALL_FAILED", `${name}: ${String(firstFailure)}`);
        options.progress(`${name}: ${figure(operations)} calls, ${figure(serversUs(measured))} µs of CPU each`);
        if (turn > 0) measurements.byName.set(name, [...(measurements.byName.get(name) ?? []), measured]);
      }
    }
  }
  return measurements;
}

/** Starts all systems, each with one client in a process of its own, and stops them after `use`. */
export async function withClusters<T>(
  systems: ReadonlyMap<string, Peer>,
  options: BenchOptions,
  use: (clusters: Clusters) => Promise<T>,
): Promise<T> {
  const clusters = new Map<string, PeerCluster>();
  const loads = [...systems].map(([name, peer]) => ({ name, peer, child: loadChild(options.program) }));
  try {
    for (const { name, peer, child } of loads) clusters.set(name, await PeerCluster.open(peer, child, 1));
    return await use(clusters);
  } finally {
    for (const cluster of clusters.values()) await cluster.close();
    for (const { child } of loads) await child.end();
  }
}
