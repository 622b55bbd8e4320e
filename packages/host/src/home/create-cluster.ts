/**
 * Creates the cluster file, the keys and the home directories of a new cluster. It never replaces an existing cluster.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { isIPv4, isIPv6 } from "node:net";
import { basename, join, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import {
  faultsTolerated,
  isEngineName,
  NarsesError,
  PARAMETER_DEFAULTS,
  REPLICAS_MAX,
  toHex,
  type ClusterConfig,
  type EngineName,
  type Parameters,
} from "@narses/core";
import {
  createKeyFile,
  deriveReplicaSeeds,
  generateSeed,
  loadKeyFile,
  signingKeyFromSeed,
  type KeyKind,
} from "@narses/crypto";
import { makeSyncedDirectory, replaceFile } from "@narses/storage";
import { loadCluster, parseCluster } from "./cluster-file.ts";

/** The options of `createCluster`. */
export interface CreateClusterOptions {
  /**
   * The ordering engine, "pbft" by default. "raft" and "paxos" tolerate only crashes: 2c+1 replicas survive c crashes,
   * but no Byzantine replica.
   */
  readonly engine?: "pbft" | EngineName;
  /**
   * The number of replicas. With PBFT, 3f+1 replicas tolerate f faults. The default is one per host if several hosts
   * are given. On a single host it is 4, or 3 for Raft and Multi-Paxos.
   */
  readonly replicas?: number;
  /**
   * The number of Byzantine faults to tolerate. The default is the most that `replicas` allows, or 0 for Raft and
   * Multi-Paxos.
   */
  readonly f?: number;
  /**
   * The hosts at which peers and clients reach the replicas, `127.0.0.1` by default. With one host, the replicas' ports
   * count up from `port`. With one host per replica, they all use `port`. Each entry is an IP address or a name, and
   * may have its own port, as in `host:port` or `[::1]:port`.
   */
  readonly hosts?: readonly string[];
  /** The first port, 7100 by default. */
  readonly port?: number;
  /** Adds a WebSocket address for browsers to each replica. On a single host, the ports count up from this one. */
  readonly websocketPort?: number;
  /** A human-readable name for the cluster. The default is the directory's name. */
  readonly name?: string;
  /**
   * The JSON value that the state machine receives at genesis, or a function that builds this value from the public key
   * in `admin.key`.
   */
  readonly genesis?: unknown;
  /**
   * Which keys may submit operations. With "open", the default, any key may submit and the application decides. With
   * "listed", only the admin's key and `clientKeys` may.
   */
  readonly clients?: "open" | "listed";
  /**
   * Which keys may read: any ("open"), the admin's and `clientKeys` ("listed"), or those that `mayRead` of the state
   * machine admits ("application"). The default is the value of `clients`.
   */
  readonly reads?: "open" | ClusterConfig["reads"];
  /** The public keys of the listed clients, 64 hex digits each. */
  readonly clientKeys?: readonly string[];
  /** The keys that approve reconfigurations. By default a quorum of the replicas approves them. */
  readonly admins?: ClusterConfig["admins"];
  /** The number of the first epoch. It is 0 unless the cluster continues another cluster. */
  readonly epoch?: number;
  /** The initial version of the state machine's rules. The default is the oldest version that the program has. */
  readonly appVersion?: number;
  /** The parameters that differ from the defaults. `orderedKeys` defaults to true here, and cannot be changed later. */
  readonly parameters?: Partial<Parameters>;
  /** Encrypts every key file with this passphrase. */
  readonly passphrase?: string;
}

/** The configuration and the paths of a cluster that `createCluster` made or found. */
export interface CreatedCluster {
  /** The contents of the cluster file. */
  readonly cluster: ClusterConfig;
  /**
   * The path of the cluster file. The file is public: every replica and client needs it, and receipts verify against
   * it.
   */
  readonly clusterPath: string;
  /** The home directories, in order of replica id. Pass each to `startReplica` as `home`. */
  readonly homes: readonly string[];
  /** The path of `admin.key`, a client key with which the first operations can be submitted. */
  readonly adminKeyPath: string;
  /** The public key in `admin.key`, as 64 hex digits. */
  readonly adminPublicKey: string;
  /** False if the directory already held this cluster. */
  readonly created: boolean;
}

/** The parameters that new clusters turn on unless the options say otherwise. */
const NEW_CLUSTERS: Partial<Parameters> = { orderedKeys: true, eventsOnce: true };
export const PORT_DEFAULT = 7_100;
const HOST_DEFAULT = "127.0.0.1";
const IGNORED = "# Keys and data stay out of commits. cluster.json is public.\n*.key\ndata/\n*.log\n";

const invalid = (message: string, data: Readonly<Record<string, unknown>>): NarsesError =>
  new NarsesError("CONFIG_INVALID", message, data);

interface Endpoint {
  readonly address: string;
  readonly listen: string;
}

interface Host {
  readonly kind: "ip4" | "ip6" | "dns";
  readonly host: string;
  readonly port: number | undefined;
}

export function readHost(text: string): Host {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(text) ?? [];
  const host = isIPv6(text) ? text : (bracketed ?? plain ?? "");
  const kind = isIPv4(host) ? "ip4" : isIPv6(host) ? "ip6" : "dns";
  // A name has no empty label and does not end in a number. "10.0.0.256" is a mistyped IP address.
  const isName = /^[A-Za-z0-9.-]{1,253}$/.test(host) && !/^\.|\.\.|(^|\.)\d+\.?$/.test(host);
  if (kind === "dns" && !isName)
    throw invalid(`host ${JSON.stringify(text)} is neither an IP address nor a host name; write HOST or HOST:PORT`, {
      field: "hosts",
    });
  return { kind, host, port: port === undefined ? undefined : Number(port) };
}

/**
 * Returns the address at which others reach a replica, and the address on which it listens. `shared` is true if all
 * replicas run on one host.
 *
 * On separate machines a replica listens on all interfaces, because a machine may not own the address that others use
 * for it. The same goes for any host name except "localhost", because many machines resolve their own name to a
 * loopback address.
 */
export function endpointOf({ kind, host }: Host, port: number, shared: boolean): Endpoint {
  if (port < 1 || port > 65_535)
    throw invalid(`port ${port} of host ${host} must be from 1 to 65535; ports count up from the one given`, {
      field: "port",
    });
  const address = `/${kind}/${host}/tcp/${port}`;
  const known = shared && (kind !== "dns" || host === "localhost");
  return { address, listen: known ? address : `/${kind === "ip6" ? "ip6/::" : "ip4/0.0.0.0"}/tcp/${port}` };
}

/** Checks the types of the options. A number from the environment is a string, and `+` would concatenate it. */
function checkOptions(options: CreateClusterOptions): void {
  if (typeof options !== "object" || options === null)
    throw invalid(`createCluster: the options must be an object, got ${JSON.stringify(options)}`, {});
  for (const field of ["port", "websocketPort", "replicas", "f"] as const) {
    const value: unknown = options[field];
    if (value === undefined || Number.isSafeInteger(value)) continue;
    throw invalid(
      `${field} must be a whole number, got ${JSON.stringify(value)}${typeof value === "string" ? ": convert it with Number(…)" : ""}`,
      { field },
    );
  }
  const { hosts } = options as { readonly hosts?: unknown };
  if (hosts === undefined || (Array.isArray(hosts) && hosts.every((host) => typeof host === "string"))) return;
  throw invalid(`hosts must be an array of strings, got ${JSON.stringify(hosts)}`, { field: "hosts" });
}

/** Returns the endpoints of each replica: one for TCP, and then one for WebSockets if the options ask for it. */
function endpointsOf({ port = PORT_DEFAULT, websocketPort, ...options }: CreateClusterOptions): readonly Endpoint[][] {
  const hosts = (options.hosts ?? [HOST_DEFAULT]).map(readHost);
  const [only] = hosts;
  const n = options.replicas ?? (hosts.length > 1 ? hosts.length : isEngineName(options.engine) ? 3 : 4);
  if (!Number.isSafeInteger(n) || n < 1 || n > REPLICAS_MAX)
    throw invalid(`replicas must be from 1 to ${REPLICAS_MAX}, got ${n}`, { field: "replicas" });
  if (only === undefined || (hosts.length > 1 && hosts.length !== n))
    throw invalid(`${hosts.length} hosts for ${n} replicas: give one host for all of them, or one for each`, {
      field: "hosts",
    });
  const shared = hosts.length === 1;
  const endpoints = Array.from({ length: n }, (_, i) => {
    const host = hosts[i] ?? only;
    const tcp = endpointOf(host, (host.port ?? port) + (shared ? i : 0), shared);
    if (websocketPort === undefined) return [tcp];
    const earlierOnHost = shared ? i : hosts.slice(0, i).filter((other) => other.host === host.host).length;
    const { address, listen } = endpointOf(host, websocketPort + earlierOnHost, shared);
    return [tcp, { address: `${address}/ws`, listen: `${listen}/ws` }];
  });
  const sockets = endpoints.flat().map(({ address }) => address.replace(/\/ws$/, ""));
  const twice = sockets.find((socket, i) => sockets.indexOf(socket) !== i);
  if (twice !== undefined)
    throw invalid(`two replicas have the address ${twice}: give each its own host or port`, { field: "hosts" });
  return endpoints;
}

const addressesOf = (endpoints: readonly Endpoint[] = []): string[] => endpoints.map(({ address }) => address);

interface Key {
  readonly path: string;
  readonly publicKey: string;
  readonly networkKey: string;
  /** Writes the key file if the key is new. */
  save(): void;
}

/** Loads the key that an earlier call left at `path`, or generates a new key without writing it yet. */
export function keyAt(path: string, kind: KeyKind, passphrase: string | undefined): Key {
  const secret = passphrase === undefined ? {} : { passphrase };
  if (existsSync(path)) {
    const key = loadKeyFile(path, secret);
    return {
      path,
      publicKey: key.publicKey,
      networkKey: key.kind === "replica" ? key.networkKey : "",
      save: () => undefined,
    };
  }
  const seed = generateSeed();
  const { signing, network } = kind === "replica" ? deriveReplicaSeeds(seed) : { signing: seed, network: seed };
  const publicOf = (own: Uint8Array): string => toHex(signingKeyFromSeed(own).publicKey);
  return {
    path,
    publicKey: publicOf(signing),
    networkKey: publicOf(network),
    save: () => void createKeyFile(path, { kind, seed, ...secret }),
  };
}

export const json = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`;

/** Refuses a directory that holds unrelated files, so that keys are not mixed in with them. */
function refuseForeign(directory: string, replicas: number): void {
  const own = new Set([
    "admin.key",
    ".gitignore",
    "cluster.json.new",
    ...Array.from({ length: replicas }, (_, i) => `replica-${i}`),
  ]);
  const foreign = existsSync(directory) ? readdirSync(directory).find((name) => !own.has(name)) : undefined;
  if (foreign !== undefined)
    throw invalid(
      `${directory} has no cluster.json, but contains other files (${foreign}); use a new or an empty directory`,
      { directory },
    );
}

/** Returns a readable description of each difference between the existing cluster and the requested one. */
function differences(found: ClusterConfig, wanted: ClusterConfig): readonly string[] {
  const show = (value: unknown): string => {
    const text = value === undefined ? "none" : JSON.stringify(value);
    return text.length > 80 ? `${text.slice(0, 80)}…` : text;
  };
  const addressOf = (cluster: ClusterConfig, id: number): string | undefined =>
    cluster.replicas[id]?.addresses.join(", ");
  const moved = found.replicas.findIndex((_, id) => addressOf(found, id) !== addressOf(wanted, id));
  const pairs: readonly (readonly [string, unknown, unknown])[] = [
    ["replicas", found.replicas.length, wanted.replicas.length],
    [`address of replica ${moved}`, addressOf(found, moved), addressOf(wanted, moved)],
    ["engine", found.engine ?? "pbft", wanted.engine ?? "pbft"],
    ["reads", found.reads ?? "open", wanted.reads ?? "open"],
    ...(["name", "f", "clients", "clientKeys", "admins", "appVersion", "genesis"] as const).map(
      (field) => [field, found[field], wanted[field]] as const,
    ),
    ...(Object.keys({ ...found.parameters, ...wanted.parameters }) as (keyof Parameters)[]).map(
      (name) =>
        [
          `parameters.${name}`,
          found.parameters[name] ?? PARAMETER_DEFAULTS[name],
          wanted.parameters[name] ?? PARAMETER_DEFAULTS[name],
        ] as const,
    ),
  ];
  return pairs
    .filter(([, is, asked]) => !isDeepStrictEqual(is, asked))
    .map(([name, is, asked]) => `${name} is ${show(is)}, but ${show(asked)} was requested`);
}

function configOf(
  directory: string,
  options: CreateClusterOptions,
  admin: string,
  replicas: readonly unknown[],
): ClusterConfig {
  const {
    genesis = null,
    clients = "open",
    clientKeys = [],
    name = basename(resolve(directory)) || "cluster",
    engine,
  } = options;
  const { f = isEngineName(engine) ? 0 : faultsTolerated(replicas.length) } = options;
  const { reads = clients } = options;
  const file = {
    version: 1,
    name,
    ...(engine !== undefined && { engine }),
    epoch: options.epoch,
    f,
    replicas,
    clients,
    reads,
    ...(options.admins !== undefined && { admins: options.admins }),
    clientKeys: clients === "listed" || reads === "listed" ? [...new Set([admin, ...clientKeys])] : clientKeys,
    ...(options.appVersion !== undefined && { appVersion: options.appVersion }),
    parameters: { ...NEW_CLUSTERS, ...options.parameters },
    genesis: typeof genesis === "function" ? (genesis as (admin: string) => unknown)(admin) : genesis,
  };
  return parseCluster(file, "new cluster");
}

/** Returns the cluster that the directory already holds, provided that it matches the options. */
async function existing(
  directory: string,
  options: CreateClusterOptions,
  endpoints: readonly Endpoint[][],
  paths: Paths,
): Promise<CreatedCluster> {
  const cluster = await loadCluster(paths.clusterPath);
  if (cluster.replicas.length !== endpoints.length)
    throw another(directory, [`it has ${cluster.replicas.length} replicas, but ${endpoints.length} were requested`]);
  const missing = [paths.adminKeyPath, ...paths.homes.map((home) => join(home, "replica.json"))].find(
    (path) => !existsSync(path),
  );
  if (missing !== undefined)
    throw invalid(
      `${directory} holds a cluster, but ${missing} was moved away; use that file ` +
        "from its new location, or choose another directory",
      { directory, missing },
    );
  const { publicKey: admin } = JSON.parse(readFileSync(paths.adminKeyPath, "utf8")) as { readonly publicKey: string };
  const replicas = cluster.replicas.map((replica, i) => ({ ...replica, addresses: addressesOf(endpoints[i]) }));
  // Release 0.2 made clusters with listed clients and open reads. The options that made them must still match.
  const reads = options.reads ?? cluster.reads ?? "open";
  const differing = differences(cluster, configOf(directory, { ...options, reads }, admin, replicas));
  if (differing.length > 0) throw another(directory, differing);
  return { cluster, ...paths, adminPublicKey: admin, created: false };
}

const another = (directory: string, differing: readonly string[]): NarsesError =>
  invalid(
    `${directory} holds another cluster: ${differing.join("; ")}. Choose another ` +
      "directory, or pass the options that this cluster was created with",
    { directory, differing },
  );

type Paths = Pick<CreatedCluster, "clusterPath" | "adminKeyPath" | "homes">;

/**
 * Creates a new cluster in `directory`: the public `cluster.json`, a client key `admin.key`, and one home directory per
 * replica. It starts no replica. Key files have mode 0600, and a `.gitignore` keeps them out of commits.
 *
 * The directory must be new, empty, or made by this function. A second call with the same options changes nothing and
 * returns the existing cluster.
 *
 * @throws NarsesError CONFIG_INVALID if the options are invalid, or if the directory holds other files or a different
 * cluster. The message says what differs.
 * @throws NarsesError KEY_INVALID or KEY_PASSPHRASE if an existing key cannot be read, or DISK_FAILED.
 *
 * @example
 * ```ts
 * const { homes } = await createCluster("cluster", { replicas: 4 });
 * const replicas = await Promise.all(homes.map((home) => startReplica({ home, app })));
 * ```
 */
export async function createCluster(directory: string, options: CreateClusterOptions = {}): Promise<CreatedCluster> {
  checkOptions(options);
  const endpoints = endpointsOf(options);
  const homes = endpoints.map((_, i) => join(directory, `replica-${i}`));
  const paths: Paths = {
    clusterPath: join(directory, "cluster.json"),
    adminKeyPath: join(directory, "admin.key"),
    homes,
  };
  if (existsSync(paths.clusterPath)) return existing(directory, options, endpoints, paths);
  refuseForeign(directory, endpoints.length);
  const admin = keyAt(paths.adminKeyPath, "client", options.passphrase);
  const keys = homes.map((home) => keyAt(join(home, "replica.key"), "replica", options.passphrase));
  const replicas = keys.map(({ publicKey, networkKey }, i) => ({
    id: i,
    publicKey,
    networkKey,
    addresses: addressesOf(endpoints[i]),
  }));
  const cluster = configOf(directory, options, admin.publicKey, replicas);
  // Nothing is written until every check has passed.
  for (const home of homes) makeSyncedDirectory(home);
  replaceFile(join(directory, ".gitignore"), IGNORED);
  for (const key of [admin, ...keys]) key.save();
  homes.forEach((home, i) => {
    replaceFile(join(home, "cluster.json"), json(cluster));
    replaceFile(
      join(home, "replica.json"),
      json({
        replica: i,
        cluster: "cluster.json",
        key: "replica.key",
        data: "data",
        listen: endpoints[i]?.map(({ listen }) => listen),
      }),
    );
  });
  // This file is written last, so its presence means that the cluster is complete.
  replaceFile(paths.clusterPath, json(cluster));
  return { cluster, ...paths, adminPublicKey: admin.publicKey, created: true };
}
