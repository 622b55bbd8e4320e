import type { Application, AppTypes } from "@narses/core";
import type { AppClient } from "./app-client.ts";
import { ConnectedClient } from "./client.ts";
import { Epochs } from "./epochs/epochs.ts";
import { checkConnectOptions, resolveOptions, type ConnectOptions } from "./options.ts";

/**
 * Connects to a cluster over the given transport and returns a client. It resolves when a quorum of replicas (or
 * `replicasNeeded`) is connected and the client has chosen a session.
 *
 * @throws NarsesError CONFIG_INVALID or KEY_INVALID if the cluster file is invalid or does not admit the key.
 * @throws NarsesError NOT_CONNECTED if too few replicas are reachable. The error names the missing replicas.
 * @throws NarsesError TIMEOUT if too few replicas report their progress, which the client needs to choose a session.
 * @throws NarsesError ACCESS_DENIED if the cluster restricts reading and does not admit the key.
 * @throws RangeError or TypeError if an option is invalid, and `signal.reason` if the signal is aborted.
 * @example
 * const cluster = parseClusterFile(text);
 * const transport = createClientTransport({ cluster, clusterId: clusterIdOf(cluster) });
 * const client = await connect({ cluster, transport, key: signingKeyFromSeed(generateSeed()) });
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
  checkConnectOptions(options);
  const epochs = new Epochs(options.cluster);
  for (const link of options.links ?? []) epochs.adopt(link);
  const { current } = epochs;
  for (const replica of current.replicas) current.keyOf(replica);
  const client = new ConnectedClient(epochs, resolveOptions({ ...options, cluster: current.cluster }, current.quorums));
  await client.open(options.signal);
  return client as AppClient as AppClient<Op, Result, Question, Answer, Types>;
}
