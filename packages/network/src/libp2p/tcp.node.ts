/** The TCP transport, which only Node has. */
import { tcp } from "@libp2p/tcp";

export const tcpTransport: typeof tcp | undefined = tcp;
