/** Keeps a gateway from telling other hosts that its services are at 127.0.0.1. */
import { usage } from "@narses/cli";
import { isLoopback } from "@narses/coordination/gateway";
import type { ClusterConfig } from "narses";
import type { ServeFlags } from "./options.ts";

/** @throws CommandError if a replica is beyond loopback, and the flags do not name the address of this host. */
export function requireAdvertise({ replicas, moved }: ClusterConfig, { advertise }: Partial<ServeFlags>): void {
  // An address has the form /ip4/HOST/tcp/PORT.
  const hosts = replicas.flatMap(({ id, addresses }) => moved?.[id] ?? addresses).map((own) => own.split("/")[2] ?? "");
  if (advertise !== undefined || hosts.every(isLoopback)) return;
  const problem = "the cluster reaches beyond this host, and other hosts cannot call its services at 127.0.0.1";
  throw usage(`${problem}; pass --advertise with the IP address of this host`, "advertise");
}
