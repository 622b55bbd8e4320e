/** The commands that write keys, homes and cluster files. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { loadHome, loadMember } from "@narses/host";
import { loadCluster, loadKeyFile } from "narses";
import { expect } from "vitest";
import { homesIn } from "../../../packages/cli/src/locations.ts";
import { createServiceCluster } from "../../../packages/coordination/src/gateway/service-cluster.ts";
import type { Scenario } from "../scenario.ts";
import { narses } from "./command.ts";

type Texts = Readonly<Record<string, string>>;

/** No process listens on the addresses of these clusters, and none dials them. */
const commandsOn = (disk: string): Readonly<Record<string, readonly string[]>> => ({
  init: ["init", join(disk, "clusters/first")],
  member: ["member", "new", join(disk, "party"), "--host=127.0.0.1:7100", "--name=party"],
  assembly: ["init", join(disk, "assembled"), "--member", join(disk, "party/member.json")],
  key: ["key", "new", join(disk, "client.key")],
});

function textsIn(disk: string): Texts {
  const names = readdirSync(disk, { recursive: true, encoding: "utf8" });
  const files = names.filter((name) => statSync(join(disk, name)).isFile());
  return Object.fromEntries(files.map((name) => [name, readFileSync(join(disk, name), "utf8")]));
}

export const founding: Scenario = {
  name: "founding",
  cuts: { sample: 20, full: 60 },
  controls: [
    { without: /^\/clusters$/, after: "init", failure: /files of init/ },
    { without: /^\/client\.key/, after: "key", failure: /files of key/ },
  ],
  async record(recording) {
    for (const [name, args] of Object.entries(commandsOn(recording.disk))) {
      await recording.run("narses", ...args);
      recording.acknowledge(name, textsIn(recording.disk));
    }
  },
  async check({ disk, acknowledged }) {
    const key = join(disk, "client.key");
    for (const [name, args] of Object.entries(commandsOn(disk))) {
      const [texts] = acknowledged<Texts>(name);
      if (texts !== undefined) expect(textsIn(disk), `the files of ${name}`).toMatchObject(texts);
      // An unfinished command is run again. A key file is never overwritten, so it must be whole if it exists.
      else if (name !== "key" || !existsSync(key)) await narses(...args);
    }
    loadKeyFile(key);
    await loadMember(join(disk, "party/member.json"));
    for (const home of homesIn(join(disk, "clusters/first"))) await loadHome(home);
  },
};

/** `init` of the etcd, ZooKeeper and Consul services also makes a home for each gateway. */
export const serviceFounding: Scenario = {
  name: "service-founding",
  cuts: { sample: 10, full: 30 },
  controls: [{ without: /gateway-1/, after: "init", failure: /files of init/ }],
  async record(recording) {
    await recording.run("service-init", join(recording.disk, "service"));
    recording.acknowledge("init", textsIn(recording.disk));
  },
  async check({ disk, acknowledged }) {
    for (const texts of acknowledged<Texts>("init")) expect(textsIn(disk), "the files of init").toMatchObject(texts);
    const { cluster, gateways } = await createServiceCluster(join(disk, "service"), 2, { replicas: 1 });
    for (const home of gateways) {
      expect(cluster.clientKeys).toContain(loadKeyFile(join(home, "gateway.key")).publicKey);
      expect(await loadCluster(join(home, "cluster.json"))).toEqual(cluster);
    }
  },
};
