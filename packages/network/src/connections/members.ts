/** Turns the cluster file's network keys and addresses into libp2p peer ids and addresses to dial. */
import { publicKeyFromRaw } from "@libp2p/crypto/keys";
import type { PeerId } from "@libp2p/interface";
import { peerIdFromPublicKey } from "@libp2p/peer-id";
import { multiaddr, type Multiaddr } from "@multiformats/multiaddr";
import { fromHex, NarsesError, type ClusterConfig, type ReplicaId } from "@narses/core";

export interface Member {
  readonly replica: ReplicaId;
  readonly peerId: PeerId;
  /** The key behind `peerId`, as 64 hex digits. */
  readonly networkKey: string;
  /** Each address ends in /p2p/<peer id>, so libp2p refuses a peer that answers with another key. */
  readonly addresses: readonly Multiaddr[];
}

/**
 * Maps an address, written as in the cluster file, to the address that is dialled in its place.
 * @example { "/dns4/c2.example/tcp/7100": "/ip4/127.0.0.1/tcp/7202" }
 */
export type Tunnels = Readonly<Record<string, string>>;

/**
 * Returns the libp2p peer id of an Ed25519 public key, given as 64 hex digits like `networkKey` in the cluster file.
 */
export const peerIdOf = (networkKey: string): string => peerId(networkKey).toString();

const peerId = (networkKey: string): PeerId => peerIdFromPublicKey(publicKeyFromRaw(fromHex(networkKey)));

/** @throws NarsesError CONFIG_INVALID naming the address that cannot be used. */
export function membersOf(cluster: ClusterConfig, tunnels: Tunnels = {}): readonly Member[] {
  // Entries for future members are checked too, so that a typo fails now and not during a reconfiguration.
  for (const [listed, dialled] of Object.entries(tunnels)) {
    parseAddress(listed, "a key of tunnels");
    parseAddress(dialled, `tunnels["${listed}"]`);
  }
  return cluster.replicas.map((info, i) => {
    const id = peerId(info.networkKey);
    const moved = cluster.moved?.[info.id] ?? [];
    const addresses = [
      ...moved.map((text, j) => memberAddress(tunnels[text] ?? text, id, `moved.${info.id}[${j}]`)),
      ...info.addresses.map((text, j) => memberAddress(tunnels[text] ?? text, id, `replicas[${i}].addresses[${j}]`)),
    ];
    return { replica: info.id, peerId: id, networkKey: info.networkKey, addresses };
  });
}

/** @throws NarsesError CONFIG_INVALID naming the first address of the cluster that no transport could use. */
export function checkAddresses(cluster: ClusterConfig): void {
  membersOf(cluster);
}

/** Returns whether two members have the same key and the same addresses. */
export const isSameMember = (a: Member, b: Member): boolean =>
  a.peerId.equals(b.peerId) && a.addresses.map(String).join(" ") === b.addresses.map(String).join(" ");

/** Returns the largest number of addresses that any member has, and at least 1. */
export const addressesMax = (members: readonly Member[]): number =>
  Math.max(1, ...members.map(({ addresses }) => addresses.length));

function memberAddress(text: string, id: PeerId, field: string): Multiaddr {
  const address = parseAddress(text, field);
  const named = address.getComponents().find((component) => component.name === "p2p")?.value;
  if (named === undefined) return address.encapsulate(`/p2p/${id.toString()}`);
  if (named !== id.toString()) {
    const problem = `cluster file: ${field} ends in /p2p/${named}, but the networkKey beside it is ${id.toString()}`;
    throw new NarsesError("CONFIG_INVALID", problem, { field });
  }
  return address;
}

/** @throws NarsesError CONFIG_INVALID naming `field` when `text` is not a TCP or websocket multiaddr. */
export function parseAddress(text: string, field: string): Multiaddr {
  let address: Multiaddr;
  try {
    address = multiaddr(text);
  } catch (cause) {
    const problem = `${field} is not a multiaddr: ${JSON.stringify(text)}; write it like /ip4/127.0.0.1/tcp/7100`;
    throw new NarsesError("CONFIG_INVALID", problem, { field }, { cause });
  }
  const names = address
    .getComponents()
    .map((component) => component.name)
    .filter((name) => name !== "p2p")
    .join("/");
  if (!/^(ip4|ip6|dns|dns4|dns6)\/tcp(\/ws|\/wss|\/tls\/ws|\/tls\/sni\/ws)?$/.test(names)) {
    const problem = `${field} must be /ip4|ip6|dns…/<host>/tcp/<port>, optionally with /ws, got ${JSON.stringify(text)}`;
    throw new NarsesError("CONFIG_INVALID", problem, { field });
  }
  return address;
}
