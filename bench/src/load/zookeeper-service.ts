/**
 * Runs `bench zookeeper`, which compares `narses-zookeeper` with three ZooKeeper servers. The clusters take turns, so a
 * change in the machine's load affects them alike.
 */
import { existsSync, mkdirSync, realpathSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { NarsesError } from "@narses/core";
import { figure, median, type Metric, type Table, type Target } from "../result.ts";
import type { LoadRequest } from "./load-spec.ts";
import { PeerCluster, type Peer, type PeerMeasurement } from "./peer.ts";
import { servicePeer } from "./service-peer.ts";
import { STAGE_SECONDS, type BenchOptions, type Measured } from "./shapes.ts";
import { loadChild } from "./stage.ts";
import { takesWrites } from "./zookeeper-client.ts";

/** Debian's package zookeeper installs this file, whose manifest names the other libraries. */
const JAR = "/usr/share/java/zookeeper.jar";
const VALUE_BYTES = 128;
const PROTOCOL = { client: "zookeeper", serves: takesWrites } as const;

/** The writes come first, because they give the nodes their data. */
const CASES: readonly (Pick<LoadRequest, "reads"> & { readonly name: string; readonly inFlight: number })[] = [
  { name: "pipelined writes", inFlight: 1_000 },
  { name: "single writes", inFlight: 1 },
  { name: "reads", inFlight: 64, reads: "peer" },
  { name: "watch events", inFlight: 1, reads: "event" },
];

const ZOOKEEPER: Peer = {
  ...PROTOCOL,
  program: "java",
  versionArgument: "--version",
  n: 3,
  commands(parent, members) {
    const servers = members.map(({ peer, election }, index) => `server.${index + 1}=${peer}:${election.split(":")[1]}`);
    return members.map(({ client }, index) => {
      const [host, port] = client.split(":");
      const directory = join(parent, `server-${index + 1}`);
      const own = [`dataDir=${directory}`, `clientPortAddress=${host}`, `clientPort=${port}`];
      const common = ["tickTime=2000", "initLimit=10", "syncLimit=5", "admin.enableServer=false"];
      const file = join(directory, "zoo.cfg");
      mkdirSync(directory);
      writeFileSync(join(directory, "myid"), String(index + 1));
      writeFileSync(file, [...own, ...common, ...servers].join("\n"));
      // This is the heap that ZooKeeper's own start script allows.
      return { args: ["-Xmx1000m", "-cp", JAR, "org.apache.zookeeper.server.quorum.QuorumPeerMain", file] };
    });
  },
};

type Plan = Readonly<Record<"warmUpMs" | "measureMs" | "repeats", number>>;
type Measurements = ReadonlyMap<string, readonly PeerMeasurement[]>;

function planOf({ quick, tiny }: Pick<BenchOptions, "quick" | "tiny">): Plan {
  if (tiny) return { warmUpMs: 100, measureMs: 400, repeats: 1 };
  return quick ? { warmUpMs: 5_000, measureMs: 2_000, repeats: 1 } : { warmUpMs: 15_000, measureMs: 4_000, repeats: 3 };
}

export function zooKeeperServiceSeconds(options: Pick<BenchOptions, "quick" | "tiny">): number {
  const { warmUpMs, measureMs, repeats } = planOf(options);
  return 3 * (STAGE_SECONDS + (CASES.length * (warmUpMs + repeats * measureMs)) / 1_000);
}

/** One CPU second per 100,000 operations is 10 µs per operation. */
const serversUs = ({ cpuPer100k = NaN, clientCpuPer100k }: PeerMeasurement): number =>
  10 * (cpuPer100k - clientCpuPer100k);
const rateOf = ({ operationsPerSecond }: PeerMeasurement): number => operationsPerSecond;

/** Returns the measurements by names such as "Raft reads". The first turn warms the processes up and is not counted. */
async function inTurns(clusters: ReadonlyMap<string, PeerCluster>, options: BenchOptions): Promise<Measurements> {
  const { warmUpMs, measureMs, repeats } = planOf(options);
  const measurements = new Map<string, readonly PeerMeasurement[]>();
  for (let turn = 0; turn <= repeats; turn++) {
    for (const { name: kind, inFlight, ...reads } of CASES) {
      for (const [system, cluster] of clusters) {
        const name = `${system} ${kind}`;
        const durationMs = turn === 0 ? warmUpMs : measureMs;
        const arrival = { type: "closed", inFlight } as const;
        const measured = await cluster.measure({ arrival, unit: 1, payloadBytes: VALUE_BYTES, durationMs, ...reads });
        const { failed, firstFailure, operations } = measured.load;
        if (failed > 0) throw new NarsesError("CALL_FAILED", `${name}: ${String(firstFailure)}`);
        options.progress(`${name}: ${figure(operations)} calls, ${figure(serversUs(measured))} µs of CPU each`);
        if (turn > 0) measurements.set(name, [...(measurements.get(name) ?? []), measured]);
      }
    }
  }
  return measurements;
}

function targetOf(name: string, ratio: number, bound: "at most" | "at least", limit: number): Target {
  const target = { name: `${name}, relative to ZooKeeper`, target: `${bound} ${limit}` };
  if (Number.isNaN(ratio)) return { ...target, measured: "not measured", met: undefined };
  return { ...target, measured: figure(ratio), met: bound === "at most" ? ratio <= limit : ratio >= limit };
}

function reportOf(clusters: ReadonlyMap<string, PeerCluster>, measurements: Measurements, baseline: string): Measured {
  const of = (name: string, what: (measured: PeerMeasurement) => number): number =>
    median(measurements.get(name)?.map(what) ?? []);
  const ratio = (system: string, kind: string, what: typeof rateOf): number =>
    of(`${system} ${kind}`, what) / of(`ZooKeeper ${kind}`, what);
  const names = [...measurements.keys()];
  const calls: Table = {
    title: `Calls of one session, with values of ${VALUE_BYTES} bytes`,
    columns: ["calls", "CPU µs per call, all servers", "calls/s", "p50 ms", "p99 ms"],
    rows: names.map((name) => [
      name,
      of(name, serversUs),
      of(name, rateOf),
      of(name, ({ load }) => load.latency.p50),
      of(name, ({ load }) => load.latency.p99),
    ]),
    note: `Raft has three replicas and PBFT has four. Their figures include the gateway. ${baseline}`,
  };
  const processes: Table = {
    title: "Memory after the load, and the time until a new cluster serves",
    columns: ["system", "MB, largest process", "MB, all processes", "start-up ms"],
    rows: [...clusters].map(([system, { startUpMs }]) => {
      const { rssBytes = NaN, totalRssBytes = NaN } = measurements.get(`${system} watch events`)?.at(-1) ?? {};
      return [system, rssBytes / 1e6, totalRssBytes / 1e6, startUpMs];
    }),
  };
  const targets = Object.entries({ Raft: 1, PBFT: 0.5 }).flatMap(([system, least]) => [
    targetOf(`CPU of a read with ${system}`, ratio(system, "reads", serversUs), "at most", 1.5),
    targetOf(`Rate of pipelined writes with ${system}`, ratio(system, "pipelined writes", rateOf), "at least", least),
  ]);
  const cpu = (name: string): Metric => ({ value: of(name, serversUs), unit: "µs", kind: "cpu", better: "lower" });
  const metrics = Object.fromEntries(names.map((name) => [`${name} CPU`, cpu(name)]));
  return { summary: [calls, processes], sections: [], targets, metrics };
}

export async function zooKeeperService(options: BenchOptions): Promise<Measured> {
  const systems = new Map<string, Peer>(existsSync(JAR) ? [["ZooKeeper", ZOOKEEPER]] : []);
  const baseline = systems.has("ZooKeeper")
    ? `${basename(realpathSync(JAR), ".jar")} has three servers, and its leader takes the load.`
    : `ZooKeeper was not measured, because ${JAR} is missing.`;
  systems.set("Raft", servicePeer("zookeeper", "raft", PROTOCOL));
  systems.set("PBFT", servicePeer("zookeeper", "pbft", PROTOCOL));
  const clusters = new Map<string, PeerCluster>();
  const loads = [...systems].map(([name, peer]) => ({ name, peer, child: loadChild(options.program) }));
  try {
    for (const { name, peer, child } of loads) clusters.set(name, await PeerCluster.open(peer, child, 1));
    return reportOf(clusters, await inTurns(clusters, options), baseline);
  } finally {
    for (const cluster of clusters.values()) await cluster.close();
    for (const { child } of loads) await child.end();
  }
}
