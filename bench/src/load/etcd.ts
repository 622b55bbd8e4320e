/**
 * Defines the crash-tolerant baseline: three etcd servers, each with its log on disk. They sign and encrypt nothing.
 */
import { join } from "node:path";
import { isLeader } from "./etcd-client.ts";
import type { Peer } from "./peer.ts";

export const ETCD: Peer = {
  program: "etcd",
  client: "etcd",
  versionArgument: "--version",
  n: 3,
  commands(directory, members) {
    const initial = members.map(({ peer }, i) => `m${i}=http://${peer}`).join(",");
    return members.map(({ client, peer }, i) => ({
      args: [
        "--name",
        `m${i}`,
        "--data-dir",
        join(directory, `m${i}`),
        "--logger",
        "zap",
        "--log-level",
        "error",
        "--listen-client-urls",
        `http://${client}`,
        "--advertise-client-urls",
        `http://${client}`,
        "--listen-peer-urls",
        `http://${peer}`,
        "--initial-advertise-peer-urls",
        `http://${peer}`,
        "--initial-cluster",
        initial,
        "--initial-cluster-state",
        "new",
      ],
    }));
  },
  // Clients talk to the leader, which is etcd's best case.
  serves: isLeader,
};
