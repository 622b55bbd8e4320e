/** Runs `bench etcd`, which compares the CPU time of `narses-etcd` with that of three etcd servers. */
import { figure, type Outcome } from "@narses/complexity/internal";
import { isLeader } from "./etcd-client.ts";
import { KEYS } from "./etcd-keys-client.ts";
import { ETCD } from "./etcd.ts";
import { versionOf, type Peer } from "./peer.ts";
import { servicePeer } from "./service-peer.ts";
import { COLUMNS, inTurns, serversUs, withClusters, type Case, type Measurements } from "./service-turns.ts";
import type { BenchOptions } from "./shapes.ts";
import { targetOf } from "./targets.ts";
import { BASELINE } from "./variant.ts";

const IN_FLIGHT = 64;
/** About the size of a Kubernetes object. */
const VALUE_BYTES = 3_000;
const LOAD = { arrival: { type: "closed", inFlight: IN_FLIGHT }, payloadBytes: VALUE_BYTES } as const;
const CASES: readonly Case[] = [
  // A checkpoint does much of the work of the puts before it, so a short turn would often miss that work.
  { name: "put", ...LOAD, turnMs: 4_000, runsAlone: true },
  { name: "get", ...LOAD, reads: "peer" },
];

/** These puts create the keys, and give the JIT compiler time to optimise the replicas. */
const WARM_UP_PUTS = 15_000;

/** A gateway that has a quorum names itself as the leader. */
const PROTOCOL = { client: "etcd-keys", serves: isLeader } as const;

function reportOf(measurements: Measurements, peer: string): Outcome {
  const table = {
    title: `Puts and linearizable gets of ${figure(VALUE_BYTES)} bytes, ${IN_FLIGHT} in flight`,
    columns: COLUMNS,
    rows: measurements.rows(),
    note: `Raft has three replicas and PBFT has four. Their CPU time includes the gateway's. ${peer}`,
  };
  return { summary: [table], metrics: measurements.metrics() };
}

export function etcdService(options: BenchOptions): Promise<Outcome> {
  const etcd = versionOf(ETCD);
  const peer =
    "version" in etcd
      ? `etcd ${etcd.version} has three servers, and its leader takes the load.`
      : `etcd was not measured, because ${etcd.absent}.`;
  const systems = new Map<string, Peer>();
  if ("version" in etcd) systems.set("etcd", { ...ETCD, client: "etcd-keys" });
  if (!options.onlyTargets) systems.set("Raft", servicePeer("etcd", "raft", PROTOCOL));
  systems.set("PBFT", servicePeer("etcd", "pbft", PROTOCOL));
  if (options.baseline !== undefined)
    systems.set(BASELINE, servicePeer("etcd", "pbft", PROTOCOL, [], options.baseline));
  return withClusters(systems, options, async (clusters) => {
    const operationsMax = options.tiny ? KEYS : WARM_UP_PUTS;
    for (const cluster of clusters.values())
      await cluster.run({ ...LOAD, unit: 1, durationMs: 120_000, operationsMax });
    const measurements = await inTurns(clusters, options.onlyTargets ? CASES.slice(0, 1) : CASES, options);
    const cpuOf = (system: string): number => measurements.median(`${system} put`, serversUs);
    const targets = systems.has(BASELINE) ? [targetOf("CPU of an etcd put", cpuOf("PBFT"), cpuOf(BASELINE))] : [];
    return { ...reportOf(measurements, peer), targets };
  });
}
