/** The `connect` of `narses/client`. It adds the default that needs no Node module: a libp2p transport. */
import { connect as connectWith, Epochs, type AppClient, type ConnectOptions as ClientOptions } from "@narses/client";
import type { Application, AppTypes, ClientTransport, ClusterConfig, Logger } from "@narses/core";
import { createClientTransport } from "@narses/network";

/** Creates a transport to the replicas of the latest known epoch. Those of the first epoch may all be gone. */
function transportTo(cluster: ClusterConfig, logger: Logger | undefined): ClientTransport {
  const { clusterId, first, current } = new Epochs(cluster);
  return createClientTransport({
    cluster: current.cluster,
    clusterId,
    clientEpoch: first.cluster.epoch,
    ...(logger && { logger }),
  });
}

/**
 * Connects to a cluster from a browser or from Node, and returns a client. It resolves when a quorum of replicas is
 * connected. Without a `key`, the client generates a new one. A browser dials only the WebSocket addresses.
 *
 * @throws NarsesError CONFIG_INVALID if the cluster file is invalid, or has no address that a browser can dial.
 * @throws NarsesError NOT_CONNECTED, TIMEOUT, KEY_INVALID or ACCESS_DENIED, as the `connect` of `narses` does.
 * @example
 * const cluster = parseClusterFile(await (await fetch("/cluster.json")).text());
 * const client = await connect({ cluster, key: signingKeyFromSeed(generateSeed()) });
 */
export async function connect<
  Op = unknown,
  Result = unknown,
  Question = unknown,
  Answer = unknown,
  Types extends AppTypes = AppTypes,
>(
  options: Omit<ClientOptions, "transport"> &
    Partial<Pick<ClientOptions, "transport">> & {
      readonly app?: Application<Op, Result, Question, Answer, Types>;
    },
): Promise<AppClient<Op, Result, Question, Answer, Types>> {
  const transport = options.transport ?? transportTo(options.cluster, options.logger);
  return connectWith<Op, Result, Question, Answer, Types>({ ...options, transport });
}
