/** Tells which behaviour comes with the parameter `executionVersion`. */
import type { ClusterConfig } from "./config.ts";
import { traitsOf } from "./engines.ts";
import type { Parameters } from "./parameters.ts";

export const hasVersion2 = ({ executionVersion = 1 }: Pick<Parameters, "executionVersion">): boolean =>
  executionVersion >= 2;

/**
 * Returns whether the cluster accepts priority requests. A crash engine needs none, because its leader is not hostile.
 */
export const acceptsPriorityRequests = (cluster: Pick<ClusterConfig, "engine" | "parameters">): boolean =>
  traitsOf(cluster).faults !== "crash" && hasVersion2(cluster.parameters);
