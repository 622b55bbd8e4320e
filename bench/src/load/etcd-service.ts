/**
 * Runs `bench etcd`, which compares the CPU time of `narses-etcd` with that of three etcd servers. The clusters take
 * turns, so a change in the machine's load affects them alike.
 */
import { NarsesError } from "@narses/core";
import { figure, median, type Metric, type Target } from "../result.ts";
import { isLeader } from "./etcd-client.ts";
import { KEYS } from "./etcd-keys-client.ts";
import { ETCD } from "./etcd.ts";
import type { LoadRequest } from "./load-spec.ts";
import { PeerCluster, versionOf, type Peer, type PeerMeasurement } from "./peer.ts";
import { servicePeer } from "./service-peer.ts";
import { STAGE_SECONDS, type BenchOptions, type Measured } from "./shapes.ts";
import { loadChild } from "./stage.ts";

const IN_FLIGHT = 64;
/** About the size of a Kubernetes object. */
const VALUE_BYTES = 3_000;
const CALLS = ["put", "get"] as const;
type CallName = (typeof CALLS)[number];

/** The most CPU time that a call may take, relative to etcd. */
const RATIOS_MAX = [
  ["Raft", "get", 1.5],
  ["PBFT", "get", 1.5],
  ["Raft", "put", 2.5],
  ["PBFT", "put", 5],
] as const;

interface Plan {
  readonly warmUpMs: number;
  readonly measureMs: number;
  readonly repeats: number;
}

function planOf({ quick, tiny }: Pick<BenchOptions, "quick" | "tiny">): Plan {
  if (tiny) return { warmUpMs: 100, measureMs: 500, repeats: 1 };
  return quick ? { warmUpMs: 6_000, measureMs: 3_000, repeats: 1 } : { warmUpMs: 10_000, measureMs: 5_000, repeats: 3 };
}

export function etcdServiceSeconds(options: Pick<BenchOptions, "quick" | "tiny">): number {
  const { warmUpMs, measureMs, repeats } = planOf(options);
  return 3 * (STAGE_SECONDS + (CALLS.length * (warmUpMs + repeats * measureMs)) / 1_000);
}

/** A gateway that has a quorum names itself as the leader. */
const PROTOCOL = { client: "etcd-keys", serves: isLeader } as const;

const loadOf = (call: CallName, durationMs: number): LoadRequest => ({
  arrival: { type: "closed", inFlight: IN_FLIGHT },
  unit: 1,
  payloadBytes: VALUE_BYTES,
  durationMs,
  ...(call === "get" && { reads: "peer" }),
});

/** One CPU second per 100,000 operations is 10 µs per operation. */
const serversUs = ({ cpuPer100k = NaN, clientCpuPer100k }: PeerMeasurement): number =>
  10 * (cpuPer100k - clientCpuPer100k);

/** Returns the measurements by names such as "Raft put". The first turn warms the processes up and is not counted. */
async function inTurns(
  clusters: ReadonlyMap<string, PeerCluster>,
  options: BenchOptions,
): Promise<ReadonlyMap<string, readonly PeerMeasurement[]>> {
  const { warmUpMs, measureMs, repeats } = planOf(options);
  const measurements = new Map<string, readonly PeerMeasurement[]>();
  for (const cluster of clusters.values()) await cluster.run({ ...loadOf("put", 120_000), operationsMax: KEYS });
  for (let turn = 0; turn <= repeats; turn++) {
    for (const [system, cluster] of clusters) {
      for (const call of CALLS) {
        const name = `${system} ${call}`;
        const measured = await cluster.measure(loadOf(call, turn === 0 ? warmUpMs : measureMs));
        const { failed, firstFailure, operations } = measured.load;
        if (failed > 0) throw new NarsesError("CALL_FAILED", `${name}: ${String(firstFailure)}`);
        options.progress(`${name}: ${figure(operations)} calls, ${figure(serversUs(measured))} µs of CPU each`);
        if (turn > 0) measurements.set(name, [...(measurements.get(name) ?? []), measured]);
      }
    }
  }
  return measurements;
}

function reportOf(measurements: ReadonlyMap<string, readonly PeerMeasurement[]>, baseline: string): Measured {
  const of = (name: string, what: (measured: PeerMeasurement) => number): number =>
    measurements.has(name) ? median(measurements.get(name)?.map(what) ?? []) : NaN;
  const names = [...measurements.keys()];
  const targets = RATIOS_MAX.map(([system, call, most]): Target => {
    const ratio = of(`${system} ${call}`, serversUs) / of(`etcd ${call}`, serversUs);
    return {
      name: `CPU of a ${call} with ${system}, relative to etcd`,
      target: `at most ${most}`,
      ...(Number.isNaN(ratio)
        ? { measured: "not measured", met: undefined }
        : { measured: figure(ratio), met: ratio <= most }),
    };
  });
  const table = {
    title: `Puts and linearizable gets of ${figure(VALUE_BYTES)} bytes, ${IN_FLIGHT} in flight`,
    columns: ["call", "CPU µs per call, all servers", "calls/s", "p50 ms"],
    rows: names.map((name) => [
      name,
      of(name, serversUs),
      of(name, ({ operationsPerSecond }) => operationsPerSecond),
      of(name, ({ load }) => load.latency.p50),
    ]),
    note: `Raft has three replicas and PBFT has four. Their CPU time includes the gateway's. ${baseline}`,
  };
  const cpu = (name: string): Metric => ({ value: of(name, serversUs), unit: "µs", kind: "cpu", better: "lower" });
  const metrics = Object.fromEntries(names.map((name) => [`${name} CPU`, cpu(name)]));
  return { summary: [table], sections: [], targets, metrics };
}

export async function etcdService(options: BenchOptions): Promise<Measured> {
  const etcd = versionOf(ETCD);
  const systems = new Map<string, Peer>();
  if ("version" in etcd) systems.set("etcd", { ...ETCD, client: "etcd-keys" });
  systems.set("Raft", servicePeer("etcd", "raft", PROTOCOL));
  systems.set("PBFT", servicePeer("etcd", "pbft", PROTOCOL));
  const clusters = new Map<string, PeerCluster>();
  const loads = [...systems].map(([name, peer]) => ({ name, peer, child: loadChild(options.program) }));
  try {
    for (const { name, peer, child } of loads) clusters.set(name, await PeerCluster.open(peer, child, 1));
    const baseline =
      "version" in etcd ? `etcd ${etcd.version} has three servers, and its leader takes the load.` : `${etcd.absent}.`;
    return reportOf(await inTurns(clusters, options), baseline);
  } finally {
    for (const cluster of clusters.values()) await cluster.close();
    for (const { child } of loads) await child.end();
  }
}
