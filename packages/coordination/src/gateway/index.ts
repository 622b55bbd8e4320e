/** The parts of a gateway that do not depend on the service's protocol. */
export { addressOption, forkReplica, type ReplicaProcess } from "@narses/cli";
export { formatAddress, isLoopback, whyPageIsRefused, type Address, type Listener } from "@narses/gateway";
export { AnswerBuilder, type Steps } from "./answer-builder.ts";
export { repeatWhileBusy } from "./busy.ts";
export { Conditions, type WaitOptions } from "./conditions.ts";
export { requireGatewayHome } from "./gateway-command.ts";
export { endWithParent } from "./lifetime.ts";
export { openListener } from "./listener.ts";
export { RequestMetrics, stateMetrics } from "./metrics.ts";
export { serviceCommands } from "./program.ts";
export { QuorumMonitor } from "./quorum-monitor.ts";
export { Renewals } from "./renewals.ts";
export { startServiceGateway } from "./run-gateway.ts";
export { createServiceCluster } from "./service-cluster.ts";
export type { GatewayParts, Service } from "./service.ts";
export { WatchHub, WatchStream, type Change, type ChangeBatch, type History, type Watcher } from "./watch-hub.ts";
