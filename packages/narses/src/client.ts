/**
 * `narses/client` is a client that needs no Node module, so it also runs in browsers. A page reaches the replicas
 * with `connect`, or a gateway with `connectGateway`.
 */
export type { ConnectOptions } from "@narses/client";
export { connect } from "@narses/connect/anywhere";
export * from "./vocabulary.ts";
