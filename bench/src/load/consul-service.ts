/** Runs `bench consul`, which compares `narses-consul` with three Consul servers. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { takesLoad, WATCHERS } from "./consul-client.ts";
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
const VALUE_BYTES = 128;
const LOAD = { arrival: { type: "closed", inFlight: IN_FLIGHT }, payloadBytes: VALUE_BYTES } as const;
const PROTOCOL = { client: "consul", serves: takesLoad } as const;

/** The wakings come once a second, so that all queries are waiting again before the next one. */
const CASES: readonly Case[] = [
  { name: "writes", ...LOAD },
  { name: "reads", ...LOAD, reads: "peer" },
  { name: "DNS answers", ...LOAD, reads: "dns" },
  { name: "wakings", ...LOAD, arrival: { type: "open", operationsPerSecond: 1 }, reads: "event" },
];

/** The most CPU time that a call may take, relative to Consul. */
const RATIOS_MAX = {
  Raft: { reads: 1.5, "DNS answers": 1.5, writes: 2.5 },
  PBFT: { reads: 1.5, "DNS answers": 1.5, writes: 5 },
} as const;

/** The benchmark reserves its ports by binding them for UDP on 127.0.0.1, and Consul needs UDP itself. */
const UDP_HOST = "127.0.0.2";

const portOf = (address: string): number => Number(address.split(":")[1]);

const CONSUL: Peer = {
  ...PROTOCOL,
  program: "consul",
  versionArgument: "version",
  n: 3,
  commands: (parent, members) =>
    members.map(({ client, peer, election, spare }, index) => {
      const file = join(parent, `server-${index}.json`);
      const settings = {
        server: true,
        bootstrap_expect: members.length,
        node_name: `server-${index}`,
        data_dir: join(parent, `server-${index}`),
        bind_addr: UDP_HOST,
        addresses: { dns: UDP_HOST },
        client_addr: "127.0.0.1",
        ports: {
          http: portOf(client),
          server: portOf(peer),
          serf_lan: portOf(election),
          dns: portOf(spare),
          serf_wan: -1,
        },
        retry_join: members.map((member) => `${UDP_HOST}:${portOf(member.election)}`),
        retry_interval: "1s",
        limits: { http_max_conns_per_client: 4 * WATCHERS },
        disable_update_check: true,
        log_level: "err",
      };
      writeFileSync(file, JSON.stringify(settings));
      return { args: ["agent", "-config-file", file] };
    }),
};

function planOf({ quick, tiny }: Pick<BenchOptions, "quick" | "tiny">): Plan {
  if (tiny) return { warmUpMs: 100, measureMs: 400, repeats: 1 };
  return quick ? { warmUpMs: 4_000, measureMs: 2_000, repeats: 1 } : { warmUpMs: 10_000, measureMs: 4_000, repeats: 3 };
}

export const consulServiceSeconds = (options: Pick<BenchOptions, "quick" | "tiny">): number =>
  secondsOf(CASES, planOf(options));

function reportOf(measurements: Measurements, baseline: string): Measured {
  const targets = Object.entries(RATIOS_MAX).flatMap(([system, limits]) =>
    Object.entries(limits).map(([kind, most]) => {
      const ratio = measurements.ratio(system, "Consul", kind, serversUs);
      return targetOf(`CPU of ${kind} with ${system}, relative to Consul`, ratio, "at most", most);
    }),
  );
  const table = {
    title: `Calls with values of ${VALUE_BYTES} bytes, ${IN_FLIGHT} in flight. A waking is a write that wakes ${WATCHERS} queries`,
    columns: COLUMNS,
    rows: measurements.rows(),
    note: `Raft has three replicas and PBFT has four. Their CPU time includes the gateway's. ${baseline}`,
  };
  return { summary: [table], sections: [], targets, metrics: measurements.metrics() };
}

export function consulService(options: BenchOptions): Promise<Measured> {
  const consul = versionOf(CONSUL);
  const baseline =
    "version" in consul
      ? `Consul ${consul.version} has three servers, and its leader takes the load.`
      : `${consul.absent}.`;
  const systems = new Map<string, Peer>("version" in consul ? [["Consul", CONSUL]] : []);
  const flags = ["--dns-listen", "127.0.0.1:0"];
  systems.set("Raft", servicePeer("consul", "raft", PROTOCOL, flags));
  systems.set("PBFT", servicePeer("consul", "pbft", PROTOCOL, flags));
  return withClusters(systems, options, async (clusters) =>
    reportOf(await inTurns(clusters, CASES, planOf(options), options), baseline),
  );
}
