/**
 * Parses the JSON text of a cluster file and fills in the defaults, without a file system or a schema library. It must
 * accept the same files as `loadCluster` does, and give them the same cluster id.
 */
import {
  checkCluster,
  DEFAULT_PARAMETERS,
  defaultParameters,
  epoch,
  faultsTolerated,
  fromHex,
  IF_NEWER,
  NarsesError,
  PARAMETER_DEFAULTS,
  quorums,
  READS_CHOICES,
  replicaId,
  SIGNATURE_SUITE,
  skippableIn,
  withParameters,
  type Admins,
  type ClusterConfig,
  type Digest,
  type Parameters,
  type ReplicaInfo,
} from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";
import { clusterId } from "@narses/wire";

/** The maximum length of a cluster file without links, in characters. A longer file is refused. */
const CLUSTER_FILE_LENGTH_MAX: number = 16 << 20;

type Fields = Readonly<Record<string, unknown>>;

function invalid(source: string, problem: string, field?: string): NarsesError {
  return new NarsesError("CONFIG_INVALID", `${source}: ${field === undefined ? "" : `${field} `}${problem}`, {
    source,
    ...(field !== undefined && { field }),
  });
}

/** Reads the fields of one JSON object by name. An unknown field is an error. */
class ObjectReader {
  readonly #source: string;
  readonly #at: string;
  readonly #fields: Fields;

  constructor(source: string, at: string, value: unknown) {
    if (typeof value !== "object" || value === null || Array.isArray(value))
      throw invalid(source, "must be a JSON object", at === "" ? undefined : at);
    this.#source = source;
    this.#at = at;
    this.#fields = value as Fields;
  }

  only(names: readonly string[]): this {
    const known = new Set(names);
    const extra = Object.keys(this.#fields).find((name) => !known.has(name));
    if (extra !== undefined) throw this.#wrong(extra, `is not a field of this file; ${IF_NEWER}`);
    return this;
  }

  text(name: string, lengthMax: number = CLUSTER_FILE_LENGTH_MAX): string {
    const value = this.#fields[name];
    if (typeof value !== "string" || value.length === 0 || value.length > lengthMax)
      throw this.#wrong(name, `must be text of 1 to ${lengthMax} characters`);
    return value;
  }

  number(name: string, fallback?: number): number {
    const value = this.#valueOf(name, fallback);
    if (typeof value !== "number" || !Number.isFinite(value)) throw this.#wrong(name, "must be a number");
    return value;
  }

  /** Reads a number or a boolean, whichever type `example` has. */
  like(name: string, example: number | boolean): number | boolean {
    return typeof example === "number" ? this.number(name) : this.oneOf(name, [true, false]);
  }

  integer(name: string, max: number, fallback?: number): number {
    const value = this.number(name, fallback);
    if (!Number.isSafeInteger(value) || value < 0 || value > max)
      throw this.#wrong(name, `must be an integer from 0 to ${max}`);
    return value;
  }

  oneOf<T extends string | number | boolean>(name: string, allowed: readonly T[], fallback?: T): T {
    const value = this.#valueOf(name, fallback);
    const found = allowed.find((candidate) => candidate === value);
    if (found === undefined)
      throw this.#wrong(
        name,
        `must be ${allowed.map((candidate) => JSON.stringify(candidate)).join(" or ")}; ${IF_NEWER}`,
      );
    return found;
  }

  list<T>(name: string, read: (item: unknown, at: string) => T, fallback?: readonly T[]): readonly T[] {
    const value = this.#fields[name];
    if (value === undefined && fallback !== undefined) return fallback;
    if (!Array.isArray(value)) throw this.#wrong(name, "must be a list");
    return value.map((item: unknown, i) => read(item, `${this.#path(name)}[${i}]`));
  }

  has(name: string): boolean {
    return this.#fields[name] !== undefined;
  }

  raw(name: string): unknown {
    return this.#fields[name];
  }

  /** Only an omitted field gets the fallback. A null does not. */
  #valueOf(name: string, fallback: unknown): unknown {
    const value = this.#fields[name];
    return value === undefined ? fallback : value;
  }

  #path(name: string): string {
    return this.#at === "" ? name : `${this.#at}.${name}`;
  }

  #wrong(name: string, problem: string): NarsesError {
    return invalid(this.#source, problem, this.#path(name));
  }
}

const readReplica = (source: string, value: unknown, at: string): ReplicaInfo => {
  const fields = new ObjectReader(source, at, value).only(["id", "publicKey", "networkKey", "addresses"]);
  return {
    id: replicaId(fields.integer("id", 255)),
    publicKey: fields.text("publicKey"),
    networkKey: fields.text("networkKey"),
    addresses: fields.list("addresses", (item, where) => textItem(source, item, where)),
  };
};

function textItem(source: string, item: unknown, at: string): string {
  if (typeof item !== "string" || item === "") throw invalid(source, "must be text", at);
  return item;
}

function readMoved(source: string, value: unknown): Readonly<Record<string, readonly string[]>> {
  const fields = new ObjectReader(source, "moved", value);
  return Object.fromEntries(
    Object.keys(value as Fields).map((id) => [id, fields.list(id, (item, at) => textItem(source, item, at))]),
  );
}

function readAdmins(source: string, value: unknown): Admins {
  const fields = new ObjectReader(source, "admins", value).only(["threshold", "keys"]);
  return {
    threshold: fields.integer("threshold", 0xffff),
    keys: fields.list("keys", (item, at) => textItem(source, item, at)),
  };
}

function readParameters(source: string, value: unknown, defaults: Parameters): Parameters {
  const names = Object.keys(PARAMETER_DEFAULTS) as (keyof Parameters)[];
  const skipped = skippableIn(value);
  const fields = new ObjectReader(source, "parameters", value === undefined ? {} : value);
  fields.only([...names, ...Object.keys(skipped)]);
  return withParameters(
    { ...defaults, ...skipped },
    Object.fromEntries(
      names.filter((name) => fields.has(name)).map((name) => [name, fields.like(name, PARAMETER_DEFAULTS[name])]),
    ),
  );
}

function parseJson(text: string, source: string): unknown {
  // The links grow with every plan, and only the longest possible string bounds them.
  if (text.length > CLUSTER_FILE_LENGTH_MAX && !text.includes('"links"'))
    throw invalid(source, `has ${text.length} characters, but at most ${CLUSTER_FILE_LENGTH_MAX} are allowed`);
  try {
    return JSON.parse(text);
  } catch (error) {
    throw invalid(source, `is not JSON: ${error instanceof Error ? error.message : String(error)}`);
  }
}

/**
 * Parses and validates the text of a cluster file, and fills in the defaults. It also works in a browser. `source`
 * names the file in error messages. It keeps a later release's parameters that only replicas must understand.
 *
 * @throws NarsesError CONFIG_INVALID if a field is malformed or conflicts with another field. The error names the
 * field.
 * @throws NarsesError KEY_INVALID if the signature suite refuses a public key.
 * @example
 * const response = await fetch("/cluster.json");
 * const cluster = parseClusterFile(await response.text(), "cluster.json");
 */
export function parseClusterFile(text: string, source = "cluster file"): ClusterConfig {
  const names = [
    "version",
    "name",
    "engine",
    "epoch",
    "f",
    "signatureSuite",
    "replicas",
    "clients",
    "clientKeys",
    "admins",
    "appVersion",
    "appHash",
    "parameters",
    "genesis",
    "moved",
    "links",
    "reads",
  ];
  const fields = new ObjectReader(source, "", parseJson(text, source)).only(names);
  const replicas = fields.list("replicas", (item, at) => readReplica(source, item, at));
  const f = fields.integer("f", faultsTolerated(256));
  const fits = replicas.length > 3 * f;
  const named = fields.oneOf("engine", ["pbft", "raft", "paxos"] as const, "pbft");
  const engine = named === "pbft" ? undefined : named;
  const reads = fields.oneOf("reads", READS_CHOICES, "open");
  const cluster: ClusterConfig = {
    version: fields.oneOf("version", [1]),
    name: fields.text("name", 200),
    ...(engine !== undefined && { engine }),
    epoch: epoch(fields.integer("epoch", 0xffff_ffff, 0)),
    f,
    signatureSuite: fields.oneOf("signatureSuite", [SIGNATURE_SUITE], SIGNATURE_SUITE),
    replicas,
    clients: fields.oneOf("clients", ["open", "listed"] as const, "open"),
    clientKeys: fields.list("clientKeys", (item, at) => textItem(source, item, at), []),
    ...(reads !== "open" && { reads }),
    ...(fields.has("admins") && { admins: readAdmins(source, fields.raw("admins")) }),
    ...(fields.has("appVersion") && { appVersion: fields.integer("appVersion", 0xffff_ffff) }),
    ...(fields.has("appHash") && { appHash: fields.text("appHash") }),
    parameters: readParameters(
      source,
      fields.raw("parameters"),
      fits ? defaultParameters(quorums(replicas.length, f), engine) : DEFAULT_PARAMETERS,
    ),
    genesis: fields.raw("genesis") ?? null,
    ...(fields.has("moved") && { moved: readMoved(source, fields.raw("moved")) }),
    ...(fields.has("links") && { links: fields.list("links", (item, at) => textItem(source, item, at)) }),
  };
  checkCluster(cluster);
  for (const { publicKey, networkKey } of cluster.replicas)
    for (const key of [publicKey, networkKey]) verifyingKey(fromHex(key));
  for (const key of [...cluster.clientKeys, ...(cluster.admins?.keys ?? [])]) verifyingKey(fromHex(key));
  return cluster;
}

/**
 * Returns the cluster id, which is the hash of the first epoch's configuration without `moved` and `links`. Two cluster
 * files describe the same cluster exactly when their ids are equal. For the configuration of a later epoch, use
 * `Epochs.clusterId` instead.
 *
 * @example
 * console.log(`this is cluster ${clusterIdOf(cluster)}`);
 */
export const clusterIdOf = (cluster: ClusterConfig): Digest => clusterId(hasher, cluster);
