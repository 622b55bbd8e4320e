/** A libp2p node set up for a fixed membership: TCP and websockets, noise, yamux, no discovery, no identify. */
import { yamux } from "@chainsafe/libp2p-yamux";
import { noise } from "@chainsafe/libp2p-noise";
import type { ConnectionGater, Ed25519PrivateKey, Libp2p, Transport } from "@libp2p/interface";
import { NarsesError, type Logger } from "@narses/core";
import { createLibp2p } from "libp2p";
import { noiseCrypto } from "#noise-crypto";
import { tcpTransport } from "#tcp";
import { describe, reset, settledWithin } from "../connections/describe.ts";
import { guarded, joined, STREAMS_PER_CONNECTION_MAX } from "./guard.ts";
import { withSocketsClosed } from "./sockets.ts";
import { webSocketTransport } from "./websockets.ts";
import type { NetworkLimits } from "../limits.ts";

/** `stopNode` waits up to `FLUSH_MS` for queues to empty, then up to `STOP_MS` for libp2p. */
const FLUSH_MS = 400;
const STOP_MS = 1_200;

interface NodeOptions {
  readonly privateKey: Ed25519PrivateKey;
  readonly listen: readonly string[];
  readonly limits: NetworkLimits;
  /**
   * The largest number of addresses that any peer has. The dial timeout is divided among them, because an address may
   * never answer.
   */
  readonly addressesMax: number;
  /** The most connections, inbound and outbound together. */
  readonly connectionsMax: number;
  readonly gater?: ConnectionGater;
  /** Called when a peer exceeded a limit of the muxer or of a negotiation, and was disconnected. */
  readonly onMisbehaviour: (reason: string) => void;
}

/** Creates a node that is not listening yet. Register its handlers, then call {@link startNode}. */
export async function createNode(options: NodeOptions): Promise<Libp2p> {
  const { limits } = options;
  const refused: Refusal[] = [];
  // Our own pings detect idle sockets. This timeout is only a backstop.
  const inactivityMs = 3 * limits.silenceMs;
  const streams = STREAMS_PER_CONNECTION_MAX;
  // libp2p's TCP transport disables Nagle's algorithm by default, on both sides.
  const tcp = tcpTransport?.({
    inboundSocketInactivityTimeout: inactivityMs,
    outboundSocketInactivityTimeout: inactivityMs,
  });
  const websocket = await webSocketTransport(options.listen, limits);
  const node = await createLibp2p({
    privateKey: options.privateKey,
    addresses: { listen: [...options.listen] },
    transports: [
      ...(tcp === undefined ? [] : [noting(withSocketsClosed(tcp, options.onMisbehaviour), refused)]),
      noting(withSocketsClosed(websocket, options.onMisbehaviour), refused),
    ],
    connectionEncrypters: [joined(noise({ crypto: noiseCrypto }))],
    streamMuxers: [guarded(yamux({ maxInboundStreams: streams, maxOutboundStreams: streams }), options.onMisbehaviour)],
    connectionGater: { denyDialMultiaddr: () => false, ...options.gater },
    connectionMonitor: { enabled: false },
    connectionManager: {
      maxConnections: options.connectionsMax,
      maxParallelDials: options.connectionsMax,
      inboundConnectionThreshold: limits.connectionsPerSecondMax,
      maxIncomingPendingConnections: limits.pendingConnectionsMax,
      dialTimeout: limits.dialMs,
      addressDialTimeout: Math.max(1, Math.floor(limits.dialMs / Math.max(1, options.addressesMax))),
      inboundUpgradeTimeout: limits.dialMs,
      outboundStreamProtocolNegotiationTimeout: limits.dialMs,
      inboundStreamProtocolNegotiationTimeout: limits.dialMs,
    },
    start: false,
  });
  refusals.set(node, refused);
  return node;
}

interface Refusal {
  readonly address: string;
  readonly cause: unknown;
}

/**
 * The addresses on which each node failed to listen. If all IPv4 addresses work, libp2p does not report a taken IPv6
 * port, because it assumes that the machine has no IPv6.
 */
const refusals = new WeakMap<Libp2p, Refusal[]>();

function noting<C>(create: (components: C) => Transport, refused: Refusal[]): (components: C) => Transport {
  return (components) => {
    const transport = create(components);
    const createListener = transport.createListener.bind(transport);
    transport.createListener = (options) => {
      const listener = createListener(options);
      const listen = listener.listen.bind(listener);
      listener.listen = (address) =>
        listen(address).catch((cause: unknown) => {
          refused.push({ address: address.toString(), cause });
          throw cause;
        });
      return listener;
    };
    return transport;
  };
}

const codeOf = ({ cause }: Refusal): string | undefined =>
  /\b(?:EADDRINUSE|EACCES|EADDRNOTAVAIL|ENOTFOUND|EAFNOSUPPORT|EINVAL)\b/.exec(describe(cause))?.[0];
/** The error codes that a machine without IPv6 gives. */
const NO_IPV6 = new Set<string | undefined>(["EAFNOSUPPORT", "EADDRNOTAVAIL"]);

/** @throws NarsesError PORT_IN_USE or CONFIG_INVALID, naming the address. */
export async function startNode(node: Libp2p, listen: readonly string[]): Promise<void> {
  const refused = refusals.get(node) ?? [];
  try {
    await node.start();
  } catch (cause) {
    throw listenError(
      refused.find((refusal) => codeOf(refusal) === "EADDRINUSE") ??
        refused[0] ?? { address: listen.join(", "), cause },
    );
  }
  const serious = refused.find((refusal) => !NO_IPV6.has(codeOf(refusal)));
  if (serious === undefined) return;
  await node.stop();
  throw listenError(serious);
}

function listenError(refusal: Refusal): NarsesError {
  const { address, cause } = refusal;
  if (codeOf(refusal) !== "EADDRINUSE") {
    const reason = describe(cause).replace(/^listen /, "");
    return new NarsesError(
      "CONFIG_INVALID",
      `cannot listen on ${address}: ${reason}; check "listen"`,
      { field: "listen" },
      { cause },
    );
  }
  const port = Number(/\/tcp\/(\d+)/.exec(address)?.[1]);
  return new NarsesError(
    "PORT_IN_USE",
    `cannot listen on ${address}: the port is taken; stop the process that holds it, or change "listen"`,
    { address, port },
    { cause },
  );
}

/**
 * Returns a handle that cancels libp2p's pending address update. libp2p delays that update by a second, even while it
 * stops, and the timer would keep the process alive. This uses a private field, and a test detects its removal.
 */
export function addressUpdateOf(node: Libp2p): { stop(): void } | undefined {
  const { components } = node as {
    components?: { addressManager?: { _updatePeerStoreAddresses?: { stop?: () => void } } };
  };
  const update = components?.addressManager?._updatePeerStoreAddresses;
  return typeof update?.stop === "function" ? { stop: () => update.stop?.() } : undefined;
}

/** Waits briefly for `flushed`, then ends every connection and the node. Never rejects, and resolves within 2 s. */
export async function stopNode(node: Libp2p | undefined, flushed: Promise<unknown>, logger: Logger): Promise<void> {
  await settledWithin(FLUSH_MS, flushed);
  if (node === undefined) return;
  for (const connection of node.getConnections()) reset(connection, "stopped");
  const stopped = async (): Promise<void> => {
    try {
      await node.stop();
      addressUpdateOf(node)?.stop();
    } catch (problem) {
      logger.warn({ problem: describe(problem) }, "libp2p did not stop cleanly");
    }
  };
  await settledWithin(STOP_MS, stopped());
}
