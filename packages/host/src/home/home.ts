/** Loads a replica's home directory: replica.json and the files that it points to. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import {
  NarsesError,
  replicaId,
  requireKnownParameters,
  toHex,
  type ClusterConfig,
  type ReplicaId,
  type SigningKey,
} from "@narses/core";
import { clusterIdOf, type Epochs } from "@narses/client";
import { deriveReplicaSeeds, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import type { Tunnels } from "@narses/network";
import { CACHE_BYTES_DEFAULT, CACHE_BYTES_MIN } from "@narses/storage";
import * as z from "zod";
import { DISK_RESERVE_BYTES_DEFAULT, OPERATION_TIMEOUT_MS_DEFAULT, type KeepBlocks } from "@narses/runtime";
import { readEpochs } from "./epochs-file.ts";
import { loadCluster, readJson, shapeError } from "./cluster-file.ts";
import { parseAddress, type Address, type CertificateFiles } from "@narses/gateway";

/** `replica.json` is read up to this size. */
export const REPLICA_FILE_BYTES_MAX: number = 1 << 20;

const archive = z
  .string()
  .regex(/^(?:[0-9a-f]{64}|none)$/, 'must be the 64 hex digits that the `archive` command prints, or "none"')
  .optional();

const schema = z.strictObject({
  /** The id of this replica in the cluster file. */
  replica: z.int().min(0).max(255),
  /** Paths are relative to the home directory. */
  cluster: z.string().min(1).default("cluster.json"),
  /** The id of the cluster that was reviewed. `member join` sets it, and a cluster file with another id is refused. */
  clusterId: z.string().optional(),
  key: z.string().min(1).default("replica.key"),
  data: z.string().min(1).default("data"),
  /**
   * The directory for what must survive the loss of the data directory: `replica.voted` and a copy of the links
   * between epochs. It must be writable and on another volume than the data. Set it if the home is read-only.
   */
  marker: z.string().min(1).default("."),
  /** True for a joining replica, which waits until the cluster admits its key under this id. See `narses cluster`. */
  joins: z.boolean().default(false),
  /** The multiaddrs to listen on. The default is the replica's addresses in the cluster file. */
  listen: z.array(z.string().min(1)).min(1).optional(),
  /** Maps addresses of the cluster file to the addresses that this replica dials in their place. */
  tunnels: z.record(z.string(), z.string()).optional(),
  /**
   * Whether the replica answers the control calls `app-query` and `snapshot`. Both expose the application's state to
   * any connected client that may read.
   */
  localQueries: z.boolean().default(true),
  /** The replica freezes when its data directory's file system has fewer free bytes than this. 0 disables the check. */
  diskReserveBytes: z.int().min(0).default(DISK_RESERVE_BYTES_DEFAULT),
  /**
   * The replica interrupts an operation or a query after this many milliseconds, and stops before an operation that
   * needs longer. 0 disables the limit.
   */
  operationTimeoutMs: z.int().min(0).max(0x7fff_ffff).default(OPERATION_TIMEOUT_MS_DEFAULT),
  /** The bytes of state pages that the replica keeps in memory. Changed pages may take a quarter more. */
  cacheBytes: z.int().min(CACHE_BYTES_MIN).default(CACHE_BYTES_DEFAULT),
  /**
   * Old blocks are removed: `{ "days": 90 }` keeps those of the last 90 days, `{ "blocks": 1000000 }` the last million.
   * `"archive": "KEY"` beside it keeps a block until that archive has it, and `"none"` does not. By default all are kept.
   */
  keepBlocks: z
    .union(
      [z.strictObject({ days: z.int().min(1), archive }), z.strictObject({ blocks: z.int().min(1), archive })],
      'must be like { "days": 90, "archive": "KEY" } or { "blocks": 1000000, "archive": "none" }',
    )
    .optional(),
  /** Where health, metrics, status and `why` are served over HTTP; nowhere by default. A port alone means 127.0.0.1. */
  admin: z.string().optional(),
  /** The PEM files with which the admin endpoint serves HTTPS. A client certificate from `ca` admits a client. */
  adminTls: z
    .strictObject({ cert: z.string().min(1), key: z.string().min(1), ca: z.string().min(1).optional() })
    .optional(),
  /** The file with the bearer token that admits a client of the admin endpoint. */
  adminTokenFile: z.string().min(1).optional(),
});

/** The settings of a home directory, without the private key. */
export interface HomeFiles {
  /** The path of the home directory. */
  readonly home: string;
  /** The id of this replica. */
  readonly self: ReplicaId;
  /** The configuration of the latest epoch that this home knows. */
  readonly cluster: ClusterConfig;
  /** The verified chain of epochs that this home knows. */
  readonly epochs: Epochs;
  /** True for a joining replica, whose key the cluster may not know yet. */
  readonly joins: boolean;
  /** The path of the replica's key file. */
  readonly keyPath: string;
  /** The directory with the vote log, the state and the blocks. */
  readonly dataDirectory: string;
  /** The directory for the files that must survive the loss of the data directory, such as `replica.voted`. */
  readonly markerDirectory: string;
  /** The multiaddrs on which the replica listens. */
  readonly listen: readonly string[];
  /** The `listen` of replica.json. If undefined, the listening addresses follow the cluster's configuration. */
  readonly ownListen: readonly string[] | undefined;
  /** Every transport that the replica opens must get these, or its connections bypass the tunnels. */
  readonly tunnels?: Tunnels | undefined;
  /** Whether the replica answers the control calls `app-query` and `snapshot`. */
  readonly localQueries: boolean;
  /** The replica freezes when its data directory's file system has fewer free bytes than this. */
  readonly diskReserveBytes: number;
  /** The time limit of an operation, in milliseconds. Zero means none. */
  readonly operationTimeoutMs: number;
  /** The bytes of state pages that the replica keeps in memory. */
  readonly cacheBytes: number;
  /** Which old blocks are kept. Undefined means all of them. */
  readonly keepBlocks: KeepBlocks | undefined;
  /** The address of the admin endpoint, or undefined if it is off. */
  readonly admin: { readonly host: string; readonly port: number } | undefined;
  /** The paths of the admin endpoint's certificate. */
  readonly adminTls?: CertificateFiles | undefined;
  /** The path of the admin endpoint's token. */
  readonly adminTokenFile?: string | undefined;
}

/** The settings and the private keys of a home directory, as `loadHome` returns them. */
export interface ReplicaHome extends HomeFiles {
  /** The key that signs the replica's protocol messages. */
  readonly signingKey: SigningKey;
  /** The seed of the libp2p identity. */
  readonly networkSeed: Uint8Array;
}

/**
 * Reads a replica's home directory: its settings, its cluster file, the stored links between epochs and its private
 * key. It checks that the key belongs to this replica. It takes no lock, so it also works while the replica runs.
 *
 * @param passphrase The passphrase of the key file, if the file is encrypted.
 * @throws NarsesError CONFIG_INVALID naming the file and the field, KEY_INVALID or KEY_PASSPHRASE.
 *
 * @example
 * ```ts
 * const { self, cluster, dataDirectory } = await loadHome("cluster/replica-0");
 * console.log(`Replica ${self} of ${cluster.name} keeps its data in ${dataDirectory}`);
 * ```
 */
export async function loadHome(home: string, passphrase?: string): Promise<ReplicaHome> {
  const files = await loadHomeFiles(home);
  return { ...files, ...loadReplicaKey({ path: files.keyPath, passphrase, ...files }) };
}

function noHome(home: string, path: string): NarsesError {
  if (existsSync(join(home, "member.json")))
    return new NarsesError("CONFIG_INVALID", `${home} has not joined a cluster yet; run \`member join\` first`, {
      source: path,
    });
  const first = join(home, "replica-0");
  const advice = existsSync(join(first, "replica.json"))
    ? `${home} holds the homes of a cluster; pass one of them, such as ${first}`
    : "`createCluster` and `narses init` make a home for each replica; pass one of those";
  return new NarsesError("CONFIG_INVALID", `${path}: there is no such file: ${advice}`, { source: path });
}

/**
 * Like {@link loadHome}, but does not open the key file.
 * @throws NarsesError CONFIG_INVALID naming the file and the field.
 */
export function loadHomeFiles(home: string): Promise<HomeFiles> {
  return readHomeFiles(home, { mayBeRetired: false });
}

/** With `mayBeRetired`, it also reads the home of a replica that has been removed from the cluster. */
export async function readHomeFiles(
  home: string,
  { mayBeRetired }: { readonly mayBeRetired: boolean },
): Promise<HomeFiles> {
  const path = join(home, "replica.json");
  const json = await readJson(path, REPLICA_FILE_BYTES_MAX).catch((error: unknown) => {
    // Only a missing file means that this is not a home. An unreadable file keeps its own error.
    throw error instanceof Error && (error.cause as NodeJS.ErrnoException | undefined)?.code === "ENOENT"
      ? noHome(home, path)
      : error;
  });
  const parsed = schema.safeParse(json);
  if (!parsed.success) throw shapeError(path, parsed.error);
  const file = parsed.data;
  const clusterPath = resolve(home, file.cluster);
  const dataDirectory = resolve(home, file.data);
  const markerDirectory = resolve(home, file.marker);
  const founded = await loadCluster(clusterPath);
  requireKnownParameters(founded, clusterPath);
  if (file.clusterId !== undefined && file.clusterId !== clusterIdOf(founded)) {
    const problem = `${clusterPath} is not the cluster file that this home has joined, whose id is ${file.clusterId}`;
    throw new NarsesError("CONFIG_INVALID", `${problem}; restore that file`, { source: path, field: "clusterId" });
  }
  const epochs = readEpochs(founded, dataDirectory, markerDirectory);
  const { adminTls: tls, adminTokenFile } = file;
  const { cluster } = epochs.current;
  const info = cluster.replicas[file.replica];
  if (info === undefined && !file.joins && !mayBeRetired) {
    if (file.replica < epochs.first.cluster.replicas.length) throw retired("CONFIG_INVALID", home, file.replica);
    const listed = `${clusterPath} lists replicas 0 to ${cluster.replicas.length - 1}`;
    throw new NarsesError("CONFIG_INVALID", `${path}: replica: is ${file.replica}, but ${listed}`, {
      source: path,
      field: "replica",
    });
  }
  return {
    home,
    self: replicaId(file.replica),
    cluster,
    epochs,
    joins: file.joins,
    keyPath: resolve(home, file.key),
    dataDirectory,
    markerDirectory,
    listen: file.listen ?? cluster.moved?.[file.replica] ?? info?.addresses ?? [],
    ownListen: file.listen,
    localQueries: file.localQueries,
    diskReserveBytes: file.diskReserveBytes,
    operationTimeoutMs: file.operationTimeoutMs,
    cacheBytes: file.cacheBytes,
    keepBlocks: file.keepBlocks,
    tunnels: file.tunnels,
    admin: file.admin === undefined ? undefined : adminOf(file.admin, `${path}: admin`),
    adminTls: tls && {
      cert: resolve(home, tls.cert),
      key: resolve(home, tls.key),
      ca: tls.ca && resolve(home, tls.ca),
    },
    adminTokenFile: adminTokenFile && resolve(home, adminTokenFile),
  };
}

/**
 * Parses the address of the admin endpoint.
 * @throws NarsesError CONFIG_INVALID, with a message that begins with `where`.
 */
export function adminOf(text: string, where: string): Address {
  const address = parseAddress(text);
  if (address !== undefined) return address;
  throw new NarsesError(
    "CONFIG_INVALID",
    `${where}: must be HOST:PORT or a port, for example "127.0.0.1:9100", got ${JSON.stringify(text)}`,
    { field: "admin" },
  );
}

/** Returns whether the latest known epoch lists this replica's key under its id. */
export const isMember = ({ epochs, self, signingKey }: ReplicaHome): boolean =>
  epochs.current.cluster.replicas[self]?.publicKey === toHex(signingKey.publicKey);

function retired(code: "CONFIG_INVALID" | "KEY_INVALID", home: string, replica: number): NarsesError {
  const advice =
    "its key can never be used again. Keep any client key in this home, such as admin.key, because it keeps its " +
    "rights. To let this machine join again, create a new home with `member new` or `cluster member`. If the members " +
    `lack blocks that this home has, run: archive ${home} --restore`;
  return new NarsesError(
    code,
    `${home} was the home of replica ${replica}, which has been removed from the cluster; ${advice}`,
    { home, replica, retired: true },
  );
}

/**
 * @throws NarsesError KEY_INVALID if the key had this replica id in an earlier epoch and has since left the cluster.
 */
export function refuseRetired(
  { home, epochs, self }: Pick<HomeFiles, "home" | "epochs" | "self">,
  publicKey: string,
): void {
  const had = Array.from(
    { length: epochs.count },
    (_, i) => epochs.of(epochs.first.cluster.epoch + i)?.cluster.replicas[self]?.publicKey === publicKey,
  );
  if (had.includes(true) && had.at(-1) === false) throw retired("KEY_INVALID", home, self);
}

interface KeyRequest extends HomeFiles {
  readonly path: string;
  readonly passphrase: string | undefined;
}

function loadReplicaKey({
  path,
  passphrase,
  home,
  epochs,
  self,
  cluster,
  joins,
}: KeyRequest): Pick<ReplicaHome, "signingKey" | "networkSeed"> {
  const key = loadKeyFile(path, passphrase === undefined ? {} : { passphrase });
  if (key.kind !== "replica") {
    throw new NarsesError(
      "KEY_INVALID",
      `key file ${path} holds a ${key.kind}'s key, but a replica's key is needed: check "key" in replica.json`,
      { path },
    );
  }
  refuseRetired({ home, epochs, self }, key.publicKey);
  const expected = cluster.replicas[self];
  if (!joins && (key.publicKey !== expected?.publicKey || key.networkKey !== expected.networkKey)) {
    const owner = cluster.replicas.find(({ publicKey }) => publicKey === key.publicKey);
    const others = owner?.id === self ? "but another network key" : `which is replica ${owner?.id}'s`;
    const whose = owner === undefined ? "which is not in the cluster file" : others;
    throw new NarsesError(
      "KEY_INVALID",
      `key file ${path} has public key ${key.publicKey}, ${whose}; replica ${self} has public key ${String(expected?.publicKey)}: ` +
        'check "replica" and "key" in replica.json',
      { path, replica: self, found: key.publicKey, expected: expected?.publicKey },
    );
  }
  const { signing, network } = deriveReplicaSeeds(key.seed);
  return { signingKey: signingKeyFromSeed(signing), networkSeed: network };
}
