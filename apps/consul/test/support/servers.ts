/** Starts servers in processes of their own: `narses-consul`, or a real Consul to compare it with. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { reservePorts } from "../../../../test/support/ports.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { Api } from "./api.ts";

export const SCRIPT = fileURLToPath(new URL("../../bin/narses-consul.js", import.meta.url));

/** Its node has the name n1. */
export async function startConsul(): Promise<Api> {
  const directory = temporaryDirectory();
  const [http, dns, serf_lan, server] = await reservePorts(4);
  const settings = {
    ...{ server: true, bootstrap: true, node_name: "n1", data_dir: directory, disable_update_check: true },
    ...{ bind_addr: "127.0.0.1", client_addr: "127.0.0.1", performance: { raft_multiplier: 1 } },
    ports: { http, dns, serf_lan, server, serf_wan: -1 },
  };
  const file = join(directory, "settings.json");
  writeFileSync(file, JSON.stringify(settings));
  new Child("consul", ["agent", "-config-file", file]).logOnFailure();
  const api = new Api(`127.0.0.1:${http}`);
  // The agent adds the node's tagged addresses a moment after the leader has listed it.
  await eventually(async () =>
    expect((await api.get("health/service/consul")).json[0].Node.TaggedAddresses.lan).toBeDefined(),
  );
  return api;
}

/** Runs `narses-consul dev`. Its node has the name n1. */
export async function startDev(...flags: readonly string[]) {
  const own = [
    "--listen=127.0.0.1:0",
    "--dns-listen=127.0.0.1:0",
    "--node=n1",
    `--data-dir=${join(temporaryDirectory(), "data")}`,
  ];
  const child = new Child(process.execPath, [SCRIPT, "dev", ...own, ...flags]).logOnFailure();
  const ready = /^ready https?:\/\/(\S+) pid/m;
  await child.printed(ready);
  return Object.assign(new Api(ready.exec(child.stdout)![1]!), { child });
}
