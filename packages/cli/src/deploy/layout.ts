/** Checks that the replicas and jobs of systemd or Compose can share one machine. */
import { existsSync, statSync } from "node:fs";
import { formatAddress, type Address } from "@narses/gateway";
import type { HomeFiles } from "@narses/host";
import { usage } from "../failure.ts";
import {
  addressesOf,
  jobsOf,
  shellWord,
  socketOf,
  type GatewayJob,
  type HostDeployment,
  type Job,
} from "./deployment.ts";

interface Port extends Address {
  readonly user: string;
  readonly remedy: string;
  /** The host by which other replicas know this one. */
  readonly machine?: string;
}

export const adminOnHost = ({ flags }: HostDeployment, { admin, self }: HomeFiles): Address =>
  admin ?? { host: "127.0.0.1", port: flags.adminPort + self };

export const isWildcard = (host: string): boolean => host === "0.0.0.0" || host === "::";

export const hasPrivilegedPort = ({ listen, dns = listen }: GatewayJob): boolean =>
  Math.min(listen.port, dns.port) < 1_024;

function portsOf(deployment: HostDeployment): readonly Port[] {
  const replicas = deployment.homes.flatMap((home) => {
    const own = { user: `replica ${home.self}`, machine: socketOf(addressesOf(home)[0] ?? "").host };
    const remedy = `deploy each home on its own machine, or give each its own "listen" in replica.json`;
    return [
      ...home.listen.map((address) => ({ ...own, ...socketOf(address), remedy })),
      { ...own, ...adminOnHost(deployment, home), remedy: `change --admin-port, or "admin" in replica.json` },
    ];
  });
  const gateways = deployment.gateways.flatMap(({ name: user, listen, dns, probePort }) => [
    { user, ...listen, remedy: "give --gateway another address" },
    { user, host: "127.0.0.1", port: probePort, remedy: "change --admin-port" },
    ...(dns === undefined ? [] : [{ user, ...dns, remedy: "add --dns-listen or --no-dns to --gateway" }]),
  ]);
  return [...replicas, ...gateways];
}

function overlaps(a: Port, b: Port): boolean {
  // A replica may list one port for both IPv4 and IPv6.
  if (a.port !== b.port || a.port === 0 || (a.user === b.user && a.remedy === b.remedy)) return false;
  const covers = (wide: string, host: string): boolean => wide === "::" || (wide === "0.0.0.0" && !host.includes(":"));
  return a.host === b.host || covers(a.host, b.host) || covers(b.host, a.host);
}

/**
 * Refuses two processes on one port. With `maySpread`, each file can go to a machine of its own, so replicas with
 * different hosts only cause the warning that this returns.
 */
export function checkPorts(deployment: HostDeployment, maySpread: boolean): readonly string[] {
  const ports = portsOf(deployment);
  const warnings: string[] = [];
  for (const [index, port] of ports.entries()) {
    if (port.port > 65_535) throw usage(`${port.user} would need the port ${port.port}; ${port.remedy}`, "admin-port");
    for (const other of ports.slice(0, index).filter((each) => overlaps(each, port))) {
      const problem = `${port.user} cannot listen on ${formatAddress(port)}, because ${other.user} uses that port; ${port.remedy}`;
      if (!maySpread || port.machine === undefined || port.machine === other.machine) throw usage(problem, "dir");
      warnings.push(`on one machine, ${problem}`);
    }
  }
  return warnings.slice(0, 1);
}

/** A job runs as the owner of its directory. A new directory goes to the owner of the first home, or else of --dir. */
export const ownerOf = (
  { flags, homes }: HostDeployment,
  { directory }: Job,
): { readonly uid: number; readonly gid: number } =>
  statSync(existsSync(directory) ? directory : (homes[0]?.home ?? flags.dir));

/** A job may be unable to create its directory, and Docker would create it for root. */
export function directoryCommands(deployment: HostDeployment): readonly string[] {
  return jobsOf(deployment)
    .filter(({ directory }) => !existsSync(directory))
    .map((job) => {
      const { uid, gid } = ownerOf(deployment, job);
      const { user } = deployment.flags;
      const owner = user === undefined ? `-o ${uid} -g ${gid}` : `-o ${shellWord(user)}`;
      return `sudo install -d -m 700 ${owner} ${shellWord(job.directory)}`;
    });
}

/** These are only warnings, because a further group or an access list may let the user in. */
export function jobWarnings(deployment: HostDeployment): readonly string[] {
  return jobsOf(deployment).flatMap((job) => {
    const { user } = deployment.flags;
    const sources = job.files.map(({ source }) => source);
    if (user !== undefined) return `for ${job.name}, ${user} must own ${job.directory}, and read ${sources.join(", ")}`;
    const owner = ownerOf(deployment, job);
    if (owner.uid === 0) return `${job.name} would run as root; give ${job.directory} to another user`;
    return sources.flatMap((source) => {
      const { uid, gid, mode } = statSync(source);
      if (uid === owner.uid || (mode & (gid === owner.gid ? 0o040 : 0o004)) !== 0) return [];
      return `${job.name} runs as user ${owner.uid}, who cannot read ${source}; give that user the file or a copy`;
    });
  });
}
