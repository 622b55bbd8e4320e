/** Runs `bench consul`, which compares `narses-consul` with three Consul servers. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Outcome } from "@narses/lab";
import { takesLoad, WATCHERS } from "./consul-client.ts";
import { versionOf, type Peer } from "./peer.ts";
import { servicePeer } from "./service-peer.ts";
import { inTurns, reportCalls, withClusters, type Case } from "./service-turns.ts";
import type { BenchOptions } from "./shapes.ts";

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

const TITLE = `Calls with values of ${VALUE_BYTES} bytes, ${IN_FLIGHT} in flight. A waking is a write that wakes ${WATCHERS} queries`;

export function consulService(options: BenchOptions): Promise<Outcome> {
  const consul = versionOf(CONSUL);
  const baseline =
    "version" in consul
      ? `Consul ${consul.version} has three servers, and its leader takes the load.`
      : `Consul was not measured, because ${consul.absent}.`;
  const systems = new Map<string, Peer>("version" in consul ? [["Consul", CONSUL]] : []);
  const flags = ["--dns-listen", "127.0.0.1:0"];
  systems.set("Raft", servicePeer("consul", "raft", PROTOCOL, flags));
  systems.set("PBFT", servicePeer("consul", "pbft", PROTOCOL, flags));
  return withClusters(systems, options, async (clusters) =>
    reportCalls(await inTurns(clusters, CASES, options), TITLE, baseline),
  );
}
