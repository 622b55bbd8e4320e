/** Describes the ZooKeeper service to the generic commands and to those that all services share. */
import { fileURLToPath } from "node:url";
import { formatAddress, type GatewayParts, type Service } from "@narses/coordination/gateway";
import type { StateMachine } from "narses";
import { integerOption, usage } from "@narses/cli";
import { BUNDLE_RESERVE_BYTES, REQUEST_BYTES_MAX } from "../protocol/frames.ts";
import { openService, type ZooKeeperMirror } from "../service/index.ts";
import { createZooKeeperApp, type ZooKeeperApp, type ZooKeeperGenesis } from "../state-machine/app.ts";
import { TERMS } from "../state-machine/grants.ts";
import { QUOTA_BYTES_DEFAULT } from "../state-machine/work.ts";

/** ZooKeeper's default tick in milliseconds. */
const TICK_MS_DEFAULT = 2_000;

interface GenesisFlags {
  readonly quotaBytes: number;
}

interface ServeFlags {
  readonly tickTime: number;
  readonly maxRequestBytes: number;
}

function checkRequestBytes({ client }: GatewayParts["mirror"], bytes: number | undefined): number | undefined {
  const most = client.epochs.current.cluster.parameters.bundleBytesMax - BUNDLE_RESERVE_BYTES;
  if (bytes === undefined || bytes <= most) return bytes;
  const advice = `pass at most ${most}, or first raise bundleBytesMax with \`cluster plan --set\``;
  throw usage(`--max-request-bytes ${bytes} does not fit into the cluster's bundles; ${advice}`, "max-request-bytes");
}

async function serve(
  { mirror, app, listener, logger, setPages }: GatewayParts,
  flags: Partial<ServeFlags>,
): Promise<() => void> {
  const service = await openService({
    mirror: mirror as ZooKeeperMirror,
    app: app as ZooKeeperApp,
    logger,
    tickMs: flags.tickTime ?? TICK_MS_DEFAULT,
    requestBytesMax: checkRequestBytes(mirror, flags.maxRequestBytes),
    port: listener.address.port,
  });
  setPages?.(service.pages);
  listener.accept((socket) => service.accept(socket));
  return () => service.close();
}

export const ZOOKEEPER: Service<GenesisFlags, ServeFlags> = {
  name: "narses-zookeeper",
  operation: "operation",
  directory: "./zookeeper",
  script: fileURLToPath(
    new URL(import.meta.url.endsWith(".ts") ? "../main.ts" : "../../bin/narses-zookeeper.js", import.meta.url),
  ),
  port: 2181,
  ownedLease: "session",
  protocols: [],
  loadApp: () => Promise.resolve(createZooKeeperApp as () => StateMachine),
  terms: TERMS,
  rulesVersion: 3,
  repairOption: {
    flags: "--super-digest <USER:HASH>",
    subject: "the super user",
    description: 'let this user of the scheme digest pass every ACL; "none" removes the super user',
  },
  addGenesisOptions: (command) => {
    const text = "size of the tree at which writes are refused (default: 2 GiB)";
    command.option("--quota-bytes <BYTES>", text, integerOption(1, Number.MAX_SAFE_INTEGER));
  },
  genesisOf: ({ quotaBytes = QUOTA_BYTES_DEFAULT }): ZooKeeperGenesis => ({ quotaBytes }),
  addServeOptions: (command) => {
    const text = `session timeouts are kept between 2 and 20 ticks of this length (default: ${TICK_MS_DEFAULT})`;
    command.option("--tick-time <MS>", text, integerOption(500, 600_000));
    const size = `size of the longest request, like jute.maxbuffer (default: ${REQUEST_BYTES_MAX})`;
    command.option("--max-request-bytes <BYTES>", size, integerOption(1_024, 2 ** 31 - 1));
  },
  endpointOf: ({ address }) => formatAddress(address),
  serve,
};
