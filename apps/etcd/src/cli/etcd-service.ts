/** Describes the etcd service to the generic commands and to those that all services share. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { GatewayParts, Service } from "@narses/coordination/gateway";
import { urlOf } from "@narses/gateway";
import type { StateMachine } from "narses";
import { integerOption, Option, usage } from "@narses/cli";
import { STARTING_PAGES } from "../protocol/monitoring.ts";
import type { EtcdMirror } from "../service/index.ts";
import { TERMS } from "../state-machine/grants.ts";
import { etcdApp, QUOTA_BYTES_DEFAULT, type EtcdGenesis } from "../state-machine/index.ts";
import { TXN_TOTAL_MAX } from "../state-machine/operations.ts";
import { durationOption, retentionOf, urlsOption } from "./options.ts";

interface GenesisFlags {
  readonly quotaBackendBytes: number;
}

interface ServeFlags {
  readonly name: string;
  readonly advertiseClientUrls: readonly string[];
  /** In milliseconds. */
  readonly watchProgressNotifyInterval: number;
  readonly maxTxnOps: number;
  readonly autoCompactionMode: string;
  readonly autoCompactionRetention: string;
}

async function serve(parts: GatewayParts, flags: Partial<ServeFlags>): Promise<() => void> {
  const { mirror, listener, logger } = parts;
  const { name = parts.name, advertiseClientUrls, watchProgressNotifyInterval } = flags;
  const [{ openService }, { serveEtcd }] = await Promise.all([
    import("../service/index.ts"),
    import("../protocol/server.ts"),
  ]);
  const service = await openService({
    mirror: mirror as EtcdMirror,
    name,
    clientUrls: advertiseClientUrls,
    logger,
    progressNotifyMs: watchProgressNotifyInterval,
    maxTxnOps: flags.maxTxnOps,
    retention: retentionOf(flags),
    seal: parts.loadSeal?.(),
  });
  const stopServers = serveEtcd(listener, service, logger, parts.setPages);
  return () => {
    stopServers();
    service.close();
  };
}

async function secretIn(file: string): Promise<string> {
  const [password = ""] = readFileSync(file, "utf8")
    .replace(/^\uFEFF/, "")
    .split(/\r?\n/, 1);
  if (password === "") throw usage(`${file}: put the new password on its first line`, "root-password-file");
  const { Passwords } = await import("../service/passwords.ts");
  return new Passwords().secretOf(password);
}

export const ETCD: Service<GenesisFlags, ServeFlags> = {
  name: "narses-etcd",
  operation: "operation",
  directory: "./etcd",
  script: fileURLToPath(
    new URL(import.meta.url.endsWith(".ts") ? "../main.ts" : "../../bin/narses-etcd.js", import.meta.url),
  ),
  port: 2379,
  ownedLease: "lease",
  // A client that can speak both, such as curl, wants JSON. gRPC clients offer only HTTP/2.
  protocols: ["http/1.1", "h2"],
  loadApp: () => Promise.resolve(() => etcdApp as StateMachine),
  terms: TERMS,
  rulesVersion: 3,
  repairOption: {
    flags: "--root-password-file <FILE>",
    subject: "root's password",
    description: "replace a lost password of the user root with the first line of FILE",
    read: secretIn,
  },
  addGenesisOptions: (command) => {
    const text = "size of the data at which writes are refused (default: 2 GiB)";
    command.option("--quota-backend-bytes <BYTES>", text, integerOption(1, Number.MAX_SAFE_INTEGER));
  },
  genesisOf: ({ quotaBackendBytes = QUOTA_BYTES_DEFAULT }): EtcdGenesis => ({ quotaBytes: quotaBackendBytes }),
  addServeOptions: (command) => {
    command
      .option("--name <NAME>", "name of this gateway in the member list (default: the name of its home directory)")
      .option("--advertise-client-urls <URL,…>", "its addresses in the member list (default: --listen)", urlsOption)
      .option(
        "--max-txn-ops <N>",
        "most operations in one branch of a transaction (default: 128)",
        integerOption(1, TXN_TOTAL_MAX),
      )
      .option(
        "--watch-progress-notify-interval <DURATION>",
        "time between the progress notices of an idle watch (default: 10m)",
        durationOption,
      )
      .option(
        "--auto-compaction-retention <AMOUNT>",
        "history to keep, as hours, a duration or revisions (default: 0, which keeps all)",
      )
      .addOption(
        new Option(
          "--auto-compaction-mode <MODE>",
          "whether the retention is a time or revisions (default: periodic)",
        ).choices(["periodic", "revision"]),
      );
  },
  checkFlags: (flags) => void retentionOf(flags),
  startingPages: STARTING_PAGES,
  endpointOf: urlOf,
  serve,
};
