/** Describes the Consul service to the generic commands and to those that all services share. */
import { fileURLToPath } from "node:url";
import type { Service } from "@narses/coordination/gateway";
import { urlOf } from "@narses/gateway";
import type { StateMachine } from "narses";
import { integerOption } from "@narses/cli";
import { NOT_READY_ANSWER } from "../http/server.ts";
import { createConsulApp, DATACENTER_DEFAULT, type ConsulGenesis } from "../state-machine/app.ts";
import { TERMS } from "../state-machine/grants.ts";
import { QUOTA_BYTES_DEFAULT } from "../state-machine/work.ts";
import { requireAdvertise } from "./advertise.ts";
import { addServeOptions, datacenterOption, type ServeFlags } from "./options.ts";
import { serve } from "./serve.ts";

interface GenesisFlags {
  readonly datacenter: string;
  readonly quotaBytes: number;
}

export const CONSUL: Service<GenesisFlags, ServeFlags> = {
  name: "narses-consul",
  operation: "operation",
  directory: "./consul",
  script: fileURLToPath(
    new URL(import.meta.url.endsWith(".ts") ? "../main.ts" : "../../bin/narses-consul.js", import.meta.url),
  ),
  port: 8500,
  protocols: ["http/1.1"],
  notReadyAnswer: NOT_READY_ANSWER,
  loadApp: () => Promise.resolve(createConsulApp as () => StateMachine),
  terms: TERMS,
  rulesVersion: 3,
  repairOption: {
    flags: "--manager <PUBLIC_KEY>",
    subject: "the manager",
    description: "replace all keys that may change every node and run `allow` with this one",
  },
  addGenesisOptions: (command) => {
    const quota = "size of the data at which writes are refused (default: 2 GiB)";
    command
      .option(
        "--datacenter <NAME>",
        `name of this cluster's datacenter (default: ${DATACENTER_DEFAULT})`,
        datacenterOption,
      )
      .option("--quota-bytes <BYTES>", quota, integerOption(1, Number.MAX_SAFE_INTEGER));
  },
  genesisOf: ({ datacenter = DATACENTER_DEFAULT, quotaBytes = QUOTA_BYTES_DEFAULT }, admin): ConsulGenesis => ({
    datacenter,
    quotaBytes,
    ...(admin !== undefined && { manager: admin }),
  }),
  addServeOptions,
  checkCluster: requireAdvertise,
  checksTokens: ({ tokens }) => tokens !== undefined,
  endpointOf: urlOf,
  serve,
};
