/** Decides who may use a new cluster, and recognises a cluster that strangers on the network can use. */
import { rulesAt, versionOf, type Application, type ClusterConfig } from "@narses/core";
import { isLoopbackAddress } from "./endpoints.ts";

type Addressed = readonly { readonly addresses: readonly string[] }[];

export const addressesBeyondLoopback = (replicas: Addressed): readonly string[] =>
  replicas.flatMap(({ addresses }) => addresses).filter((address) => !isLoopbackAddress(address));

/** Returns who may use a new cluster whose founder has not chosen that. */
export function defaultClients(replicas: Addressed, app: Application | undefined): "open" | "listed" | "application" {
  if (addressesBeyondLoopback(replicas).length === 0) return "open";
  return app !== undefined && rulesAt(app, versionOf(app)).partyOf !== undefined ? "application" : "listed";
}

/** Says what strangers can do, or returns undefined if the `addresses` are on loopback or reading is restricted. */
export function openAccessOf({ clients, reads }: ClusterConfig, addresses: readonly string[]): string | undefined {
  // Only a reader can open a session, so restricted reading also keeps strangers from submitting.
  if (addresses.every(isLoopbackAddress) || reads !== undefined) return undefined;
  const what = clients === "open" ? "read the whole state and submit operations" : "read the whole state";
  return (
    `anybody who reaches a replica over the network may ${what}. To close that, run ` +
    "`cluster plan FILE --clients listed`, with `--admit KEY` for each client"
  );
}
