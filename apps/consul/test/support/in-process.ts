/** Runs one replica and its gateways in the test's own process. */
import { join } from "node:path";
import { createServiceCluster, openListener, startServiceGateway } from "@narses/coordination/gateway";
import { silentLogger, startReplica } from "narses";
import { expect, onTestFinished } from "vitest";
import { reservePorts } from "../../../../test/support/ports.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { CONSUL } from "../../src/cli/consul-service.ts";
import type { ServeFlags } from "../../src/cli/options.ts";
import { createConsulApp } from "../../src/state-machine/app.ts";
import { Api } from "./api.ts";

const ANY_PORT = { host: "127.0.0.1", port: 0 };

/** The cluster has homes for two gateways. The replica stops with the current test. */
export async function startLoneReplica(genesisFlags = {}) {
  const directory = temporaryDirectory();
  const [port = 0] = await reservePorts(1);
  const genesis = (admin: string) => CONSUL.genesisOf(genesisFlags, admin);
  const options = { replicas: 1, port, appVersion: 3, genesis };
  const { homes } = await createServiceCluster(directory, 2, options);
  const replica = await startReplica({ home: homes[0] as string, app: createConsulApp(), logger: silentLogger });
  onTestFinished(() => replica.stop());
  return { directory, replica, homes: [join(directory, "gateway-0"), join(directory, "gateway-1")] as const };
}

/** The test fails if the gateway logs a defect. */
export async function startGateway(home: string, own: Partial<ServeFlags> = {}) {
  const defects: unknown[] = [];
  const logger = {
    ...silentLogger,
    error: ({ stack }: Record<string, unknown>) => void (stack && defects.push(stack)),
  };
  const listener = await openListener({ address: ANY_PORT, tls: {}, protocols: CONSUL.protocols, logger });
  onTestFinished(() => listener.close());
  const flags = { logLevel: "silent", dnsListen: ANY_PORT, ...own } as const;
  const gateway = await startServiceGateway(CONSUL, {
    home,
    listener,
    flags,
    logger,
    signal: new AbortController().signal,
  });
  onTestFinished(async () => {
    await gateway.stop();
    expect(defects).toEqual([]);
  });
  return Object.assign(new Api(`127.0.0.1:${listener.address.port}`), { stop: () => gateway.stop() });
}

export const startInProcess = async (flags: Partial<ServeFlags> = {}) =>
  startGateway((await startLoneReplica()).homes[0], flags);
