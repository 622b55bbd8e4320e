/** Answers the four-letter words, which operators and probes send as plain text. */
import { hostname } from "node:os";
import { metaOf } from "../state-machine/work.ts";
import type { Backend } from "./backend.ts";
import type { Session } from "./session.ts";

/** The version that the service reports. Clients choose features by its numbers, and some parsers need a date. */
const VERSION = "3.8.0-narses, built on 01/01/1970 00:00 GMT";

export type Served = ReadonlyMap<string, Session>;

export const outstanding = (served: Served): number =>
  [...served.values()].reduce((sum, { queued }) => sum + queued, 0);

const clientLines = (served: Served, isDetailed: boolean): string[] =>
  Array.from(served.values(), ({ client, queued, session, timeoutMs }) => {
    const details = isDetailed ? `,sid=0x${session.replace(/^0+/, "")},to=${timeoutMs}` : "";
    return ` /${client}[1](queued=${queued}${details})`;
  });

function serverLines(backend: Backend, served: Served): string[] {
  const { zxid, nodes } = backend.mirror.read(({ store }) => metaOf(store));
  const { min, average, max } = backend.latency.summary;
  return [
    `Latency min/avg/max: ${min}/${average}/${max}`,
    `Received: ${backend.packets.received}`,
    `Sent: ${backend.packets.sent}`,
    `Connections: ${served.size}`,
    `Outstanding: ${outstanding(served)}`,
    `Zxid: 0x${zxid.toString(16)}`,
    "Mode: standalone",
    `Node count: ${nodes}`,
  ];
}

function monitorLines(backend: Backend, served: Served): string[] {
  const meta = backend.mirror.read(({ store }) => metaOf(store));
  const { min, average, max } = backend.latency.summary;
  const values = {
    version: VERSION,
    server_state: "standalone",
    min_latency: min,
    avg_latency: average,
    max_latency: max,
    packets_received: backend.packets.received,
    packets_sent: backend.packets.sent,
    num_alive_connections: served.size,
    outstanding_requests: outstanding(served),
    znode_count: meta.nodes,
    watch_count: backend.watches.counts.watches,
    ephemerals_count: meta.ephemerals,
    global_sessions: meta.sessions,
    approximate_data_size: meta.bytes,
    uptime: Math.round(1_000 * process.uptime()),
  };
  return Object.entries(values).map(([name, value]) => `zk_${name}\t${value}`);
}

function settingLines({ settings: { port, tickMs } }: Backend): string[] {
  const timeouts = [`minSessionTimeout=${2 * tickMs}`, `maxSessionTimeout=${20 * tickMs}`];
  return [`clientPort=${port}`, `tickTime=${tickMs}`, ...timeouts, "serverId=0"];
}

function watchLines({ watches: { counts } }: Backend): string[] {
  return [`${counts.watchers} connections watching ${counts.paths} paths`, `Total watches:${counts.watches}`];
}

const TITLE = `Zookeeper version: ${VERSION}`;

/** These words are answered only while the gateway reaches a quorum. */
const REPORTS: ReadonlyMap<string, (backend: Backend, served: Served) => string[]> = new Map([
  ["srvr", (backend, served) => [TITLE, ...serverLines(backend, served)]],
  [
    "stat",
    (backend, served) => [TITLE, "Clients:", ...clientLines(served, false), "", ...serverLines(backend, served)],
  ],
  ["cons", (_backend, served) => [...clientLines(served, true), ""]],
  ["mntr", monitorLines],
  ["conf", settingLines],
  ["wchs", watchLines],
]);

export function answerWord(backend: Backend, served: Served, word: string): string {
  const { hasQuorum } = backend.quorum;
  if (word === "ruok") return "imok";
  if (word === "isro") return hasQuorum ? "rw" : "null";
  if (word === "envi") return `Environment:\nzookeeper.version=${VERSION}\nhost.name=${hostname()}\n`;
  const report = REPORTS.get(word);
  if (report === undefined) return `${word} is not executed because it is not in the whitelist.\n`;
  if (!hasQuorum) return "This ZooKeeper instance is not currently serving requests\n";
  return `${report(backend, served).join("\n")}\n`;
}
