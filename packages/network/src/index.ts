/** `Transport` and `ClientTransport` of @narses/core over libp2p, and the same in memory for tests. */

export type { KnownPlaces } from "./connections/moved-addresses.ts";
export { createTransport } from "./replica/transport.ts";
export type { LastingTransport, NetworkTransport, PeerState, TransportOptions } from "./replica/transport-types.ts";
export {
  createClientTransport,
  type ClientTransportOptions,
  type NetworkClientTransport,
} from "./client/client-transport.ts";
export { createMemoryNetwork, type MemoryNetwork, type MemoryNetworkOptions } from "./in-memory/memory.ts";
export { DEFAULT_LIMITS, type NetworkLimits } from "./limits.ts";
export { checkAddresses, peerIdOf, type Tunnels } from "./connections/members.ts";
export { CLIENT_PROTOCOL, REPLICA_PROTOCOL } from "./framing/hello.ts";
export type { ClientTotals } from "./replica/inbound.ts";
export type { Counters } from "./connections/framed-stream.ts";
