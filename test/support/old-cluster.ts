/** Creates clusters with the old values that the tools refuse. It founds today's cluster, and then edits its files. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  DEFAULT_PARAMETERS,
  isSwitchedOn,
  REQUIRED_SWITCHES,
  withParameters,
  type ClusterConfig,
  type Parameters,
} from "@narses/core";
import { createCluster, loadCluster, type CreateClusterOptions, type CreatedCluster } from "@narses/host";

/** Changes parameters in a cluster file. That changes the cluster id, so no replica may have used the file yet. */
export function rewriteParameters(path: string, given: Partial<Parameters>): void {
  const file = JSON.parse(readFileSync(path, "utf8")) as ClusterConfig;
  const parameters = withParameters(DEFAULT_PARAMETERS, { ...file.parameters, ...given });
  writeFileSync(path, `${JSON.stringify({ ...file, parameters }, undefined, 2)}\n`);
}

/** Like `createCluster`, but the parameters may have old values. */
export async function createOldCluster(directory: string, options: CreateClusterOptions): Promise<CreatedCluster> {
  const { parameters = {} } = options;
  const allowed = { ...parameters };
  for (const name of REQUIRED_SWITCHES) if (!isSwitchedOn(allowed, name)) delete allowed[name];
  delete allowed.executionVersion;
  const made = await createCluster(directory, { ...options, parameters: allowed });
  for (const folder of [directory, ...made.homes]) rewriteParameters(join(folder, "cluster.json"), parameters);
  return { ...made, cluster: await loadCluster(made.clusterPath) };
}
