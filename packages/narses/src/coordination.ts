/**
 * `narses/coordination` has the commands and the gateway of a service like `narses-etcd`, which serves existing clients
 * from a mirror. Start with `Service` and `serviceCommands`. Its declarations need `@types/node`.
 */
export {
  addressOption,
  AnswerBuilder,
  Conditions,
  createServiceCluster,
  endWithParent,
  formatAddress,
  isLoopback,
  openListener,
  QuorumMonitor,
  Renewals,
  repeatWhileBusy,
  RequestMetrics,
  requireGatewayHome,
  serviceCommands,
  startServiceGateway,
  stateMetrics,
  WatchHub,
  WatchStream,
  whyPageIsRefused,
  type Address,
  type Change,
  type ChangeBatch,
  type GatewayParts,
  type Listener,
  type Service,
  type Steps,
  type Watcher,
} from "@narses/coordination/gateway";
export {
  createHttpServer,
  gatewayPages,
  readBody,
  sendPage,
  urlOf,
  whenAnswered,
  type Metric,
  type Pages,
} from "@narses/gateway";
export { replaceFile } from "@narses/storage";
