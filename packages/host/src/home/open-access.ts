/** Words the warning for a cluster that strangers on the network can use. */
import type { ClusterConfig } from "@narses/core";
import { isLoopbackAddress } from "./endpoints.ts";

/** Returns undefined if all `addresses` are on loopback, or if the cluster restricts both submitting and reading. */
export function openAccessOf({ clients, reads }: ClusterConfig, addresses: readonly string[]): string | undefined {
  // Only a reader can open a session, so restricted reading also keeps strangers from submitting.
  if (addresses.every(isLoopbackAddress) || reads !== undefined) return undefined;
  const what = clients === "open" ? "read the whole state and submit operations" : "read the whole state";
  return (
    `anybody who reaches a replica over the network may ${what}. To close that, create the cluster with ` +
    "--clients listed, or run: cluster plan FILE --clients listed --reads listed --admit KEY"
  );
}
