/** Runs one replica and a gateway in the test's own process. */
import { join } from "node:path";
import { createServiceCluster, openListener, startServiceGateway } from "@narses/coordination/gateway";
import { silentLogger, startReplica, type Logger } from "narses";
import { onTestFinished } from "vitest";
import { reservePorts } from "../../../../test/support/ports.ts";
import { ZOOKEEPER } from "../../src/cli/zookeeper-service.ts";
import { createZooKeeperApp } from "../../src/state-machine/app.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";

type Tls = Parameters<typeof openListener>[0]["tls"];

export interface Gateway {
  readonly port: number;
  /** The warnings and errors in the gateway's log. */
  readonly log: readonly string[];
}

export function recordingLogger(log: string[]): Logger {
  const record = (_fields: object, message: string): void => void log.push(message);
  return { ...silentLogger, warn: record, error: record };
}

/** Returns the cluster's directory. The replica stops with the current test. */
export async function startLoneReplica(): Promise<string> {
  const directory = temporaryDirectory();
  const [port = 0] = await reservePorts(1);
  const { homes } = await createServiceCluster(directory, 1, {
    replicas: 1,
    port,
    appVersion: 3,
    genesis: ZOOKEEPER.genesisOf({}),
  });
  const replica = await startReplica({ home: homes[0] as string, app: createZooKeeperApp(), logger: silentLogger });
  onTestFinished(() => replica.stop());
  return directory;
}

export async function startGateway(directory: string, tls: Tls = {}, flags = {}): Promise<Gateway> {
  const log: string[] = [];
  const logger = recordingLogger(log);
  const address = { host: "127.0.0.1", port: 0 };
  const listener = await openListener({ address, tls, protocols: ZOOKEEPER.protocols, logger });
  onTestFinished(() => listener.close());
  const [home, { signal }] = [join(directory, "gateway-0"), new AbortController()];
  const gateway = await startServiceGateway(ZOOKEEPER, { home, listener, flags, logger, signal });
  onTestFinished(() => gateway.stop());
  return { port: listener.address.port, log };
}

export const startInProcess = async (tls: Tls = {}, flags = {}): Promise<Gateway> =>
  startGateway(await startLoneReplica(), tls, flags);
