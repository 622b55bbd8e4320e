/** Runs `bench etcd`, which compares the CPU time of `narses-etcd` with that of three etcd servers. */
import { figure } from "@narses/complexity/internal";
import { isLeader } from "./etcd-client.ts";
import { KEYS } from "./etcd-keys-client.ts";
import { ETCD } from "./etcd.ts";
import { versionOf, type Peer } from "./peer.ts";
import { servicePeer } from "./service-peer.ts";
import {
  COLUMNS,
  inTurns,
  secondsOf,
  serversUs,
  targetOf,
  withClusters,
  type Case,
  type Measurements,
  type Plan,
} from "./service-turns.ts";
import type { BenchOptions, Measured } from "./shapes.ts";

const IN_FLIGHT = 64;
/** About the size of a Kubernetes object. */
const VALUE_BYTES = 3_000;
const LOAD = { arrival: { type: "closed", inFlight: IN_FLIGHT }, payloadBytes: VALUE_BYTES } as const;
const CASES: readonly Case[] = [
  { name: "put", ...LOAD },
  { name: "get", ...LOAD, reads: "peer" },
];

/** The most CPU time that a call may take, relative to etcd. */
const RATIOS_MAX = [
  ["Raft", "get", 1.5],
  ["PBFT", "get", 1.5],
  ["Raft", "put", 2.5],
  ["PBFT", "put", 5],
] as const;

/** A gateway that has a quorum names itself as the leader. */
const PROTOCOL = { client: "etcd-keys", serves: isLeader } as const;

function planOf({ quick, tiny }: Pick<BenchOptions, "quick" | "tiny">): Plan {
  if (tiny) return { warmUpMs: 100, measureMs: 500, repeats: 1 };
  return quick ? { warmUpMs: 6_000, measureMs: 3_000, repeats: 1 } : { warmUpMs: 10_000, measureMs: 5_000, repeats: 3 };
}

export const etcdServiceSeconds = (options: Pick<BenchOptions, "quick" | "tiny">): number =>
  secondsOf(CASES, planOf(options));

function reportOf(measurements: Measurements, baseline: string): Measured {
  const targets = RATIOS_MAX.map(([system, call, most]) => {
    const ratio = measurements.ratio(system, "etcd", call, serversUs);
    return targetOf(`CPU of a ${call} with ${system}, relative to etcd`, ratio, "at most", most);
  });
  const table = {
    title: `Puts and linearizable gets of ${figure(VALUE_BYTES)} bytes, ${IN_FLIGHT} in flight`,
    columns: COLUMNS,
    rows: measurements.rows(),
    note: `Raft has three replicas and PBFT has four. Their CPU time includes the gateway's. ${baseline}`,
  };
  return { summary: [table], sections: [], targets, metrics: measurements.metrics() };
}

export function etcdService(options: BenchOptions): Promise<Measured> {
  const etcd = versionOf(ETCD);
  const baseline =
    "version" in etcd ? `etcd ${etcd.version} has three servers, and its leader takes the load.` : `${etcd.absent}.`;
  const systems = new Map<string, Peer>();
  if ("version" in etcd) systems.set("etcd", { ...ETCD, client: "etcd-keys" });
  systems.set("Raft", servicePeer("etcd", "raft", PROTOCOL));
  systems.set("PBFT", servicePeer("etcd", "pbft", PROTOCOL));
  return withClusters(systems, options, async (clusters) => {
    for (const cluster of clusters.values())
      await cluster.run({ ...LOAD, unit: 1, durationMs: 120_000, operationsMax: KEYS });
    return reportOf(await inTurns(clusters, CASES, planOf(options), options), baseline);
  });
}
