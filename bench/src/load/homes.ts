/** Creates the files of a temporary local cluster: keys, the cluster file and a home directory per replica. */
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "@narses/cli";
import { faultsTolerated, type ClusterConfig, type EngineName, type Parameters } from "@narses/core";
import { createKeyFile } from "@narses/crypto";
import { loadCluster } from "@narses/host";

export interface Homes {
  /** The directory that holds everything. The caller removes it at the end. */
  readonly directory: string;
  readonly cluster: ClusterConfig;
  /** The home directories, by replica id. */
  readonly homes: readonly string[];
}

/**
 * Creates the homes of `n` replicas. `engine` defaults to PBFT. The other engines tolerate no Byzantine replica, so
 * they get `f` = 0.
 */
export async function createHomes(n: number, parameters: Partial<Parameters>, engine?: EngineName): Promise<Homes> {
  const directory = mkdtempSync(join(tmpdir(), "narses-bench-"));
  const port = await freePorts(n);
  const homes = Array.from({ length: n }, (_, id) => join(directory, `replica-${id}`));
  const replicas = homes.map((home, id) => {
    mkdirSync(home, { mode: 0o700 });
    const key = createKeyFile(join(home, "replica.key"), { kind: "replica" });
    return {
      id,
      publicKey: key.publicKey,
      networkKey: key.kind === "replica" ? key.networkKey : "",
      addresses: [`/ip4/127.0.0.1/tcp/${port + id}`],
    };
  });
  const json = JSON.stringify({
    version: 1,
    name: "bench",
    ...(engine !== undefined && { engine }),
    f: engine === undefined ? faultsTolerated(n) : 0,
    replicas,
    parameters,
  });
  homes.forEach((home, id) => {
    writeFileSync(join(home, "cluster.json"), json);
    writeFileSync(join(home, "replica.json"), JSON.stringify({ replica: id }));
  });
  return { directory, cluster: await loadCluster(join(homes[0] ?? directory, "cluster.json")), homes };
}
