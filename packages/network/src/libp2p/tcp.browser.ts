/** A browser has no TCP transport, and libp2p's stand-in for it throws as soon as a node is created. */
import type { tcp } from "@libp2p/tcp";

export const tcpTransport: typeof tcp | undefined = undefined;
