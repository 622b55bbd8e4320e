/** Runs replicas and gateways in the test's own process. */
import { join } from "node:path";
import { silentLogger, startReplica } from "narses";
import { createServiceCluster, openListener, startServiceGateway } from "@narses/coordination/gateway";
import { onTestFinished } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { freePorts } from "@narses/cli";
import { ETCD } from "../../src/cli/etcd-service.ts";
import { etcdApp } from "../../src/state-machine/index.ts";
import { EtcdClient } from "./client.ts";

/** The cluster has homes for two gateways. Whatever is started stops with the current test. */
export async function newCluster(layout: { replicas: number; engine?: "raft" } = { replicas: 1 }) {
  const [directory, logger] = [temporaryDirectory(), silentLogger];
  await createServiceCluster(directory, 2, {
    ...layout,
    port: await freePorts(layout.replicas),
    appVersion: 3,
    genesis: ETCD.genesisOf({}),
  });
  return {
    directory,
    async startReplica(id = 0) {
      const replica = await startReplica({ home: join(directory, `replica-${id}`), app: etcdApp, logger });
      onTestFinished(() => replica.stop());
      return replica;
    },
    startGateway: (index = 0, flags = {}, host = "127.0.0.1") =>
      startGatewayIn(join(directory, `gateway-${index}`), flags, host),
  };
}

/** The service is told that it listens on `host`, but the port is always on loopback. */
export async function startGatewayIn(home: string, flags = {}, host = "127.0.0.1") {
  const logger = silentLogger;
  const real = await openListener({ address: { host: "127.0.0.1", port: 0 }, tls: {}, logger });
  onTestFinished(() => real.close());
  const { port } = real.address;
  const listener = { ...real, address: { host, port } };
  const { signal } = new AbortController();
  const gateway = await startServiceGateway(ETCD, { home, listener, flags, logger, signal });
  onTestFinished(() => gateway.stop());
  return Object.assign(new EtcdClient(`127.0.0.1:${port}`), { port });
}
