/** Adds the defaults of a Node process to `connect`: the cluster file and the key may be given by their paths. */
import type { AppClient, AsyncSigningKey, ConnectOptions as ClientOptions } from "@narses/client";
import { NarsesError, type Application, type AppTypes, type ClusterConfig, type SigningKey } from "@narses/core";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { loadCluster } from "@narses/host";
import { connect as connectAnywhere } from "./anywhere.ts";

/** The options of `connect`. Only `cluster` is required. */
export interface ConnectOptions
  extends Omit<ClientOptions, "cluster" | "key" | "transport">,
    Partial<Pick<ClientOptions, "transport">> {
  /** The cluster configuration, or the path of the cluster file. */
  readonly cluster: ClusterConfig | string;
  /** The key that signs, or the path of a client's key file. */
  readonly key?: SigningKey | AsyncSigningKey | string;
  /** The passphrase of the key file, if it is encrypted. */
  readonly passphrase?: string;
}

function keyIn(path: string, passphrase: string | undefined): SigningKey {
  const { kind, seed } = loadKeyFile(path, passphrase === undefined ? {} : { passphrase });
  if (kind === "client") return signingKeyFromSeed(seed);
  const advice = "use a client's key, such as admin.key";
  throw new NarsesError("KEY_INVALID", `key file ${path}: is the key of a replica; ${advice}`, { field: "key", path });
}

/**
 * Connects to a cluster and returns a client. It resolves when a quorum of replicas (or `replicasNeeded`) is connected
 * and the client has chosen a session.
 *
 * Without a `key`, the client generates a new one. A cluster with listed clients does not admit such a key, and
 * `submit` refuses an `idempotencyKey` with it. Without a `transport`, the client dials the addresses in the cluster
 * file. Pass `app` to get typed operations and results.
 *
 * @throws NarsesError CONFIG_INVALID or KEY_INVALID if the cluster file is invalid or does not admit the key.
 * @throws NarsesError NOT_CONNECTED if too few replicas are reachable. The error names the missing replicas.
 * @throws NarsesError TIMEOUT if too few replicas report their progress, which the client needs to choose a session.
 * @throws NarsesError ACCESS_DENIED if the cluster restricts reading and does not admit the key.
 * @throws RangeError or TypeError if an option is invalid, and `signal.reason` if the signal is aborted.
 * @example
 * const client = await connect({ cluster: "cluster.json", key: "admin.key", app: counter });
 * const { result } = await client.submit({ type: "add", amount: 1 });
 * await client.close();
 */
export async function connect<
  Op = unknown,
  Result = unknown,
  Question = unknown,
  Answer = unknown,
  Types extends AppTypes = AppTypes,
>(
  options: ConnectOptions & { readonly app?: Application<Op, Result, Question, Answer, Types> },
): Promise<AppClient<Op, Result, Question, Answer, Types>> {
  if (typeof options !== "object" || options === null)
    throw new TypeError(`connect takes an options object: connect({ cluster: ${JSON.stringify(options) ?? "PATH"} })`);
  if (
    typeof options.cluster !== "string" &&
    !Array.isArray((options.cluster as Partial<ClusterConfig> | undefined)?.replicas)
  ) {
    throw new TypeError(
      "connect: `cluster` must be the path of cluster.json, the result of loadCluster, or the field `cluster` of the result of createCluster",
    );
  }
  const cluster = typeof options.cluster === "string" ? await loadCluster(options.cluster) : options.cluster;
  const { key: given, passphrase, ...rest } = options;
  const key = typeof given === "string" ? keyIn(given, passphrase) : given;
  return connectAnywhere<Op, Result, Question, Answer, Types>({ ...rest, cluster, ...(key !== undefined && { key }) });
}
