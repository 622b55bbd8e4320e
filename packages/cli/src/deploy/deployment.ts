/** Describes what is to be deployed, for the three platforms alike. */
import { isAbsolute, relative, resolve, sep } from "node:path";
import { formatAddress, type Address } from "@narses/gateway";
import type { ClusterConfig } from "@narses/core";
import type { HomeFiles } from "@narses/host";
import { readJsonFile } from "@narses/storage/input-file";
import { MEMBER_FILE_BYTES_MAX, REPLICA_FILE_BYTES_MAX } from "@narses/host";
import type { AppFlags, Product } from "../product.ts";

/** The files that `deploy` copies have the same place in a checkout and in the installed package. */
export const TEMPLATES: URL = new URL("../../deploy/", import.meta.url);

export type Platform = "systemd" | "compose" | "kubernetes";

export interface DeployFlags extends AppFlags {
  readonly dir: string;
  readonly adminPort: number;
  readonly passphraseFile?: string;
  readonly user?: string;
  readonly image?: string;
  readonly include?: readonly string[];
  readonly gateway?: readonly string[];
  readonly snapshot?: string;
  readonly archive?: string;
  readonly force?: boolean;
}

/** In a container, a job finds its files in this read-only folder. Other users must not be able to read them. */
export const JOB_FILES = "/secret";
/** In a container, a job has its persistent volume here. */
export const JOB_STATE = "/state";

/** The name of the cluster file in a home, and of a job's cluster file in a pod. */
export const CLUSTER_FILE = "cluster.json";

/** A file that a job reads: a cluster file, a key, a passphrase, tokens or a certificate. */
export interface JobFile {
  /** The name is unique within the job, and is valid as a key of a Kubernetes Secret. */
  readonly name: string;
  /** The absolute path on this machine. */
  readonly source: string;
  /**
   * The path at which the job opens it. In a container, that is its name within JOB_FILES. Only the gateway of a
   * service has two files within JOB_STATE, which is its home.
   */
  readonly path: string;
}

/** A process beside the replicas. It gets these files and this directory, and nothing of a replica. */
export interface Job {
  /** "gateway-N", "snapshot" or "archive". */
  readonly name: string;
  /** The program's arguments, with the paths of the platform. */
  readonly args: readonly string[];
  readonly files: readonly JobFile[];
  /** The job's cluster file, with all its links. */
  readonly cluster: ClusterConfig;
  /** The job's writable directory on this machine. On Kubernetes, snapshots and archives name a volume claim. */
  readonly directory: string;
}

/**
 * Only one process may run a gateway at a time. Its alerts need the target label narses_role="gateway", within the
 * scrape job of the replicas.
 */
export interface GatewayJob extends Job {
  readonly listen: Address;
  /** Consul's gateway also answers DNS here, over UDP and TCP. */
  readonly dns: Address | undefined;
  /**
   * Serves /live, /ready and /metrics over plain HTTP, without a token. `serve` opens it once it has connected, and
   * exits with status 5 if that takes longer than its --timeout of 30 seconds.
   */
  readonly probePort: number;
}

/** Returns all arguments of a gateway. The platform chooses the hosts on which it listens. */
export function gatewayArgs(
  { args, listen, probePort }: GatewayJob,
  hosts: { readonly clients: string; readonly probes: string },
): readonly string[] {
  const probes = `http://${formatAddress({ host: hosts.probes, port: probePort })}`;
  return [...args, "--listen", formatAddress({ ...listen, host: hosts.clients }), "--listen-metrics-urls", probes];
}

export const appOnHost = ({ app }: AppFlags): readonly string[] =>
  app === undefined ? [] : ["--app", app.startsWith("narses:") ? app : resolve(app)];

export interface Deployment {
  readonly out: string;
  readonly flags: DeployFlags;
  readonly product: Product;
  /** The cluster's name as a DNS label, which names the units, containers and Kubernetes objects. */
  readonly name: string;
  /** The homes of one cluster, in order of replica id. */
  readonly homes: readonly [HomeFiles, ...HomeFiles[]];
  /** The files of the project that go into the image. */
  readonly contents: readonly string[];
  readonly gateways: readonly GatewayJob[];
  /** The platform runs this job once a day. It saves one snapshot, removes the oldest, and exits. */
  readonly snapshot: Job | undefined;
  /** The platform keeps exactly one process of this job running. It stores each new block. */
  readonly archive: Job | undefined;
}

type Jobs = Pick<Deployment, "gateways" | "snapshot" | "archive">;

/** Returns the jobs that write backups, into a directory or a volume claim that the user has named. */
export const backupJobsOf = ({ snapshot, archive }: Jobs): readonly Job[] =>
  [snapshot, archive].filter((job) => job !== undefined);

export const jobsOf = (jobs: Jobs): readonly Job[] => [...jobs.gateways, ...backupJobsOf(jobs)];

/** Under systemd and Compose, a machine may run jobs without any replica. */
export type HostDeployment = Omit<Deployment, "homes"> & { readonly homes: readonly HomeFiles[] };

/** What a platform makes of a deployment. */
export interface Written {
  /** The contents of the files, by their paths within OUT. */
  readonly files: ReadonlyMap<string, string>;
  /** The shell commands that put the files to use. */
  readonly commands: readonly string[];
  readonly warnings?: readonly string[];
  /** The shell command that shows the archive's log. It is printed only if there is an archive. */
  readonly archiveLog: string;
}

export function labelOf(clusterName: string): string {
  const label = clusterName
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, 40)
    .replace(/^[^a-z]+|-$/g, "");
  return label === "" ? "narses" : label;
}

/** Quotes a word for a POSIX shell, if it needs that. */
export const shellWord = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

/** Returns the host and the port of a multiaddr. */
export function socketOf(address: string): { readonly host: string; readonly port: number } {
  const [, , host = "", , port] = address.split("/");
  return { host, port: Number(port) };
}

/** Returns the addresses at which others reach a home's replica. A joining replica has them only in its member file. */
export function addressesOf({ home, joins, cluster, self }: HomeFiles): readonly string[] {
  if (!joins) return cluster.moved?.[self] ?? cluster.replicas[self]?.addresses ?? [];
  return (
    readJsonFile(resolve(home, "member.json"), MEMBER_FILE_BYTES_MAX) as { readonly addresses: readonly string[] }
  ).addresses;
}

export function isInside(directory: string, path: string): boolean {
  const way = relative(directory, path);
  return way.split(sep)[0] !== ".." && !isAbsolute(way);
}

/** Returns the files and folders that a replica opens, wherever replica.json puts them. */
export function pathsOf({
  keyPath,
  dataDirectory,
  markerDirectory,
  adminTls,
  adminTokenFile,
}: HomeFiles): readonly string[] {
  const paths = [keyPath, dataDirectory, markerDirectory, adminTls?.cert, adminTls?.key, adminTls?.ca, adminTokenFile];
  return paths.filter((path) => path !== undefined);
}

/** Returns a home's replica.json as it is written, with its paths unresolved. */
export const settingsIn = ({ home }: HomeFiles): Readonly<Record<string, unknown>> =>
  readJsonFile(resolve(home, "replica.json"), REPLICA_FILE_BYTES_MAX) as Record<string, unknown>;
