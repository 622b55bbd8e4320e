/** Checks the parts of `bench figures` that measure ZooKeeper, Consul and mirrors. */
import { measureFigures, SERVICE_PARTS } from "./tiny-runs.ts";

measureFigures(SERVICE_PARTS, [
  "zookeeper: Raft pipelined writes CPU",
  "zookeeper: PBFT watch events CPU",
  "consul: Raft DNS answers CPU",
  "consul: PBFT wakings CPU",
  "mirrors: from a mirror CPU",
  "mirrors: 64 in flight, 16 following CPU",
]);
