/** Runs `bench etcd`, which compares the CPU time of `narses-etcd` with that of three etcd servers. */
import { figure, type Outcome } from "@narses/lab";
import { isLeader } from "./etcd-client.ts";
import { KEYS } from "./etcd-keys-client.ts";
import { ETCD } from "./etcd.ts";
import { versionOf, type Peer } from "./peer.ts";
import { BASELINES, ratiosOfRounds } from "./ratios.ts";
import { servicePeer } from "./service-peer.ts";
import { inTurns, reportCalls, withClusters, type Case } from "./service-turns.ts";
import type { BenchOptions } from "./shapes.ts";

const IN_FLIGHT = 64;
/** About the size of a Kubernetes object. */
const VALUE_BYTES = 3_000;
const LOAD = { arrival: { type: "closed", inFlight: IN_FLIGHT }, payloadBytes: VALUE_BYTES } as const;
const CASES: readonly Case[] = [
  // A checkpoint does much of the work of the puts before it, so a short turn would often miss that work.
  { name: "put", ...LOAD, turnMs: 4_000, runsAlone: true },
  { name: "get", ...LOAD, reads: "peer" },
];

/** A gateway that has a quorum names itself as the leader. */
const PROTOCOL = { client: "etcd-keys", serves: isLeader } as const;

const TITLE = `Puts and linearizable gets of ${figure(VALUE_BYTES)} bytes, ${IN_FLIGHT} in flight`;

export function etcdService(options: BenchOptions): Promise<Outcome> {
  const { baseline, onlyRatios } = options;
  const etcd = onlyRatios && baseline !== undefined ? { absent: "the baseline takes its place" } : versionOf(ETCD);
  const original =
    "version" in etcd
      ? `etcd ${etcd.version} has three servers, and its leader takes the load.`
      : `etcd was not measured, because ${etcd.absent}.`;
  const systems = new Map<string, Peer>();
  if ("version" in etcd) systems.set("etcd", { ...ETCD, client: "etcd-keys" });
  if (!onlyRatios) systems.set("Raft", servicePeer("etcd", "raft", PROTOCOL));
  systems.set("PBFT", servicePeer("etcd", "pbft", PROTOCOL));
  if (baseline !== undefined)
    for (const name of BASELINES) systems.set(name, servicePeer("etcd", "pbft", PROTOCOL, [], baseline));
  return withClusters(systems, options, async (clusters) => {
    // These puts create the keys.
    for (const cluster of clusters.values())
      await cluster.run({ ...LOAD, unit: 1, durationMs: 120_000, operationsMax: KEYS });
    const measured = await inTurns(clusters, onlyRatios ? CASES.slice(0, 1) : CASES, options);
    const calls = reportCalls(measured, TITLE, original);
    if (baseline === undefined) return calls;
    return { ...calls, sections: [ratiosOfRounds("PBFT", measured), ...calls.sections] };
  });
}
