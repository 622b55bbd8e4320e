/** The child process that runs the clients, so their CPU time is measured apart from the replicas'. */
import { generate, type LoadClient } from "@narses/lab/load";
import { connect, type AppClient, type ConnectOptions } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import { hasher, signingKeyFromSeed, generateSeed } from "@narses/crypto";
import { openMirror, type Mirror } from "@narses/mirror";
import { createClientTransport } from "@narses/network";
import { clusterId } from "@narses/wire";
import { app } from "../app.ts";
import { baseline } from "./baseline.ts";
import { cometClient } from "./cometbft-client.ts";
import { consulClients } from "./consul-client.ts";
import { etcdClient } from "./etcd-client.ts";
import { etcdKeysClient } from "./etcd-keys-client.ts";
import { serve } from "./ipc.ts";
import type { BaselineRequest, FollowRequest, LoadReport, LoadRequest, OpenRequest, PeerRequest } from "./load-spec.ts";
import { sampleProcess } from "./sample.ts";
import { zooKeeperClients } from "./zookeeper-client.ts";

const CONNECT_MS = 60_000;
let clients: readonly LoadClient[] = [];
/** The same clients, when they run against Narses. */
let connected: readonly AppClient[] = [];
let mirrors: readonly Mirror[] = [];
let peerReaders: readonly LoadClient[] = [];
let resolvers: readonly LoadClient[] = [];
let notifiers: readonly LoadClient[] = [];

const connectTo = (cluster: ClusterConfig, options: Pick<ConnectOptions, "limits"> = {}): Promise<AppClient> =>
  connect({
    cluster,
    key: signingKeyFromSeed(generateSeed()),
    transport: createClientTransport({ cluster, clusterId: clusterId(hasher, cluster) }),
    session: 0,
    timeouts: { connectMs: CONNECT_MS },
    ...options,
  });

function writing(client: AppClient): LoadClient {
  return {
    async submit(payloads, timeoutMs) {
      if (payloads.length === 1) {
        await client.submit(payloads[0], { timeoutMs });
        return;
      }
      for (const answer of await client.submitMany(payloads, { timeoutMs }))
        if (answer.status === "rejected") throw answer.reason;
    },
    resent: () => client.status().retransmissions,
    close: () => client.close(),
  };
}

function reading(
  reader: Pick<Mirror, "close"> & { query(question: null, options: object): Promise<unknown> },
): LoadClient {
  return {
    submit: async (_, timeoutMs) => void (await reader.query(null, { timeoutMs })),
    resent: () => 0,
    close: () => reader.close(),
  };
}

async function open({ cluster, clients: count, bundlesInFlight }: OpenRequest): Promise<void> {
  connected = await Promise.all(
    Array.from({ length: count }, () => connectTo(cluster, { limits: { bundlesInFlight } })),
  );
  clients = connected.map(writing);
}

async function follow({ cluster, mirrors: count }: FollowRequest): Promise<void> {
  for (const mirror of mirrors) {
    await mirror.close();
    // A mirror that has failed costs the replicas nothing, which would flatter the measurement.
    const failure = await mirror.stopped;
    if (failure !== undefined) throw failure;
  }
  mirrors = await Promise.all(
    Array.from({ length: count }, async () => openMirror(await connectTo(cluster), app, { startMs: CONNECT_MS })),
  );
}

function clientsFor(reads: LoadRequest["reads"]): readonly LoadClient[] {
  if (reads === undefined) return clients;
  if (reads === "peer") return peerReaders;
  if (reads === "dns") return resolvers;
  if (reads === "event") return notifiers;
  return (reads === "mirror" ? mirrors : connected).map(reading);
}

function run(request: LoadRequest): Promise<LoadReport> {
  const payloads = Array.from({ length: request.unit }, (_, i) => new Uint8Array(request.payloadBytes).fill(i));
  return generate(clientsFor(request.reads), request, () => payloads);
}

serve({
  open: (request: OpenRequest) => open(request),
  openPeer: async ({ client, address, clients: count }: PeerRequest) => {
    if (client === "zookeeper") {
      const { writer, reader, notifier } = await zooKeeperClients(address);
      [clients, peerReaders, notifiers] = [[writer], [reader], [notifier]];
      return;
    }
    if (client === "consul") {
      const { writer, reader, resolver, notifier } = await consulClients(address);
      [clients, peerReaders, resolvers, notifiers] = [[writer], [reader], [resolver], [notifier]];
      return;
    }
    if (client === "etcd-keys") {
      const pairs = Array.from({ length: count }, () => etcdKeysClient(address));
      clients = pairs.map(({ writer }) => writer);
      peerReaders = pairs.map(({ reader }) => reader);
      return;
    }
    // The clients share one CometBFT client, so the blocks are read only once.
    const shared = client === "cometbft" ? cometClient(address, count === 1) : undefined;
    clients = Array.from({ length: count }, (_, i) => shared ?? etcdClient(address, `client ${i}`));
  },
  follow,
  run,
  baseline: (request: BaselineRequest) => baseline(request),
  sample: () => sampleProcess(),
  close: async () => {
    await Promise.all(clients.map((client) => client.close()));
    clients = [];
  },
});
