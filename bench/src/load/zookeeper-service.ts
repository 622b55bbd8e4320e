/** Runs `bench zookeeper`, which compares `narses-zookeeper` with three ZooKeeper servers. */
import { existsSync, mkdirSync, realpathSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Table } from "@narses/complexity/internal";
import type { Peer } from "./peer.ts";
import { servicePeer } from "./service-peer.ts";
import {
  COLUMNS,
  inTurns,
  rateOf,
  secondsOf,
  serversUs,
  targetOf,
  withClusters,
  type Case,
  type Clusters,
  type Measurements,
  type Plan,
} from "./service-turns.ts";
import type { BenchOptions, Measured } from "./shapes.ts";
import { takesWrites } from "./zookeeper-client.ts";

/** Debian's package zookeeper installs this file, whose manifest names the other libraries. */
const JAR = "/usr/share/java/zookeeper.jar";
const VALUE_BYTES = 128;
const PROTOCOL = { client: "zookeeper", serves: takesWrites } as const;

const load = (inFlight: number): Omit<Case, "name"> => ({
  arrival: { type: "closed", inFlight },
  payloadBytes: VALUE_BYTES,
});

/** The writes come first, because they give the nodes their data. */
const CASES: readonly Case[] = [
  { name: "pipelined writes", ...load(1_000) },
  { name: "single writes", ...load(1) },
  { name: "reads", ...load(64), reads: "peer" },
  { name: "watch events", ...load(1), reads: "event" },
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

function planOf({ quick, tiny }: Pick<BenchOptions, "quick" | "tiny">): Plan {
  if (tiny) return { warmUpMs: 100, measureMs: 400, repeats: 1 };
  return quick ? { warmUpMs: 5_000, measureMs: 2_000, repeats: 1 } : { warmUpMs: 15_000, measureMs: 4_000, repeats: 3 };
}

export const zooKeeperServiceSeconds = (options: Pick<BenchOptions, "quick" | "tiny">): number =>
  secondsOf(CASES, planOf(options));

function reportOf(clusters: Clusters, measurements: Measurements, baseline: string): Measured {
  const calls: Table = {
    title: `Calls of one session, with values of ${VALUE_BYTES} bytes`,
    columns: COLUMNS,
    rows: measurements.rows(),
    note: `Raft has three replicas and PBFT has four. Their figures include the gateway. ${baseline}`,
  };
  const processes: Table = {
    title: "Memory after the load, and the time until a new cluster serves",
    columns: ["system", "MB, largest process", "MB, all processes", "start-up ms"],
    rows: [...clusters].map(([system, { startUpMs }]) => {
      const { rssBytes = NaN, totalRssBytes = NaN } = measurements.byName.get(`${system} watch events`)?.at(-1) ?? {};
      return [system, rssBytes / 1e6, totalRssBytes / 1e6, startUpMs];
    }),
  };
  const targets = Object.entries({ Raft: 1, PBFT: 0.5 }).flatMap(([system, least]) => {
    const reads = measurements.ratio(system, "ZooKeeper", "reads", serversUs);
    const writes = measurements.ratio(system, "ZooKeeper", "pipelined writes", rateOf);
    return [
      targetOf(`CPU of a read with ${system}, relative to ZooKeeper`, reads, "at most", 1.5),
      targetOf(`Rate of pipelined writes with ${system}, relative to ZooKeeper`, writes, "at least", least),
    ];
  });
  return { summary: [calls, processes], sections: [], targets, metrics: measurements.metrics() };
}

export function zooKeeperService(options: BenchOptions): Promise<Measured> {
  const systems = new Map<string, Peer>(existsSync(JAR) ? [["ZooKeeper", ZOOKEEPER]] : []);
  const baseline = systems.has("ZooKeeper")
    ? `${basename(realpathSync(JAR), ".jar")} has three servers, and its leader takes the load.`
    : `ZooKeeper was not measured, because ${JAR} is missing.`;
  systems.set("Raft", servicePeer("zookeeper", "raft", PROTOCOL));
  systems.set("PBFT", servicePeer("zookeeper", "pbft", PROTOCOL));
  return withClusters(systems, options, async (clusters) =>
    reportOf(clusters, await inTurns(clusters, CASES, planOf(options), options), baseline),
  );
}
