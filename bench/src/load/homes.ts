/** Creates a temporary local cluster with the product's own `init`, so that it has the defaults that users get. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "@narses/cli";
import type { ClusterConfig, EngineName } from "@narses/core";
import { loadCluster } from "@narses/host";
import { runCommand, settingsOf, type Variant } from "./variant.ts";

export interface Homes {
  /** The directory that holds everything. The caller removes it at the end. */
  readonly directory: string;
  readonly cluster: ClusterConfig;
  /** The home directories, by replica id. */
  readonly homes: readonly string[];
}

/** Creates the homes of `n` replicas. `engine` defaults to PBFT. */
export async function createHomes(product: string, n: number, variant: Variant, engine?: EngineName): Promise<Homes> {
  const directory = mkdtempSync(join(tmpdir(), "narses-bench-"));
  try {
    const flags = ["--replicas", String(n), "--port", String(await freePorts(n)), "--engine", engine ?? "pbft"];
    await runCommand(product, variant, ["init", directory, ...flags, ...settingsOf(variant)]);
    const homes = Array.from({ length: n }, (_, id) => join(directory, `replica-${id}`));
    return { directory, cluster: await loadCluster(join(directory, "cluster.json")), homes };
  } catch (error) {
    rmSync(directory, { recursive: true, force: true });
    throw error;
  }
}
