/** Describes the cluster of a service, such as `narses-etcd`, so that it is measured like the system that it replaces. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { Peer } from "./peer.ts";
import { scriptOf } from "./variant.ts";
import { COLD_TURNS } from "./warm-up.ts";

/** Describes the replicas and one gateway, which listens on the first member's address for clients. */
export function servicePeer(
  name: string,
  engine: "raft" | "pbft",
  protocol: Pick<Peer, "client" | "serves">,
  gatewayFlags: readonly string[] = [],
  checkout?: string,
): Peer {
  const script = scriptOf(name, { checkout });
  return {
    ...protocol,
    program: process.execPath,
    versionArgument: "--version",
    n: engine === "raft" ? 3 : 4,
    coldTurns: engine === "raft" ? COLD_TURNS.jit : COLD_TURNS.pbft,
    commands(parent, members) {
      const directory = join(parent, "cluster");
      const hosts = members.map(({ peer }) => peer).join(",");
      execFileSync(process.execPath, [script, "init", directory, "--engine", engine, "--host", hosts]);
      return [
        ...members.map((_, id) => ["start", "--home", join(directory, `replica-${id}`)]),
        ["gateway", "--home", join(directory, "gateway-0"), "--listen", members[0]?.client ?? "", ...gatewayFlags],
      ].map((args) => ({ args: [script, ...args, "--log-level", "error"] }));
    },
  };
}
