/**
 * Tracks the addresses of replicas that have moved since the cluster file was written.
 *
 * When a replica connects from another host or listens on another port, its peers try that address. A peer that reaches
 * it there reports the address to the other replicas and to clients. Every dial verifies the replica's key, so a wrong
 * address only wastes a dial.
 *
 * A Byzantine replica cannot direct connections to an unrelated host. For itself, it can report only ports. An address
 * that it reports for another replica counts only if f + 1 replicas agree, or if the cluster file names the host.
 */
import { multiaddr, type Multiaddr } from "@multiformats/multiaddr";
import type { ReplicaId } from "@narses/core";
import type { Member } from "./members.ts";

/** Addresses by replica. */
export type AddressMap = ReadonlyMap<number, readonly string[]>;

/** Stores learned addresses across restarts, as encoded by `encodeAddresses`. Empty bytes mean that none are known. */
export interface KnownPlaces {
  read(): Uint8Array;
  keep(byReplica: Uint8Array): void;
}

/** The most bytes of addresses in one heartbeat. Replicas that do not fit are left out. */
export const ADDRESS_BYTES_MAX: number = 4 << 10;
/** The most learned addresses that are dialled for one replica, in addition to those in the cluster file. */
const ADDRESSES_MAX = 4;
const ADDRESS = /^\/(?:ip4|ip6|dns|dns4|dns6)\/[^/]{1,253}(\/tcp\/\d{1,5}(?:\/ws)?)$/;

const hostOf = (address: string): string => /^\/[^/]+\/[^/]+/.exec(address)?.[0] ?? "";

export const withoutKey = (address: Multiaddr | string): string => String(address).replace(/\/p2p\/.*/, "");

/** Encodes as many entries as fit into `ADDRESS_BYTES_MAX`. */
export function encodeAddresses(byReplica: AddressMap): Uint8Array {
  const all = [...byReplica];
  for (let count = all.length; count > 0; count--) {
    const bytes = new TextEncoder().encode(JSON.stringify(all.slice(0, count)));
    if (bytes.length <= ADDRESS_BYTES_MAX) return bytes;
  }
  return new Uint8Array(0);
}

/** Decodes the output of `encodeAddresses`, and skips malformed entries and addresses. */
export function decodeAddresses(bytes: Uint8Array): AddressMap {
  const byReplica = new Map<number, readonly string[]>();
  if (bytes.length === 0) return byReplica;
  try {
    for (const entry of JSON.parse(new TextDecoder().decode(bytes)) as unknown[]) {
      const [replica, addresses] = Array.isArray(entry) ? (entry as unknown[]) : [];
      if (!Number.isInteger(replica) || !Array.isArray(addresses)) continue;
      byReplica.set(
        replica as number,
        addresses.slice(0, ADDRESSES_MAX).filter((address) => typeof address === "string" && ADDRESS.test(address)),
      );
    }
  } catch {
    // Addresses are only hints, so malformed ones are ignored.
  }
  return byReplica;
}

export class MovedAddresses {
  readonly #members: ReadonlyMap<number, Member>;
  /** The number of replicas that may be Byzantine. */
  readonly #f: number;
  readonly #hosts: ReadonlySet<string>;
  /** The addresses that were known before this object was created, such as those of an earlier run. */
  readonly #before: AddressMap;
  /** The addresses derived from each replica's own inbound connection. */
  readonly #seen = new Map<number, readonly string[]>();
  /** The addresses that other replicas reported, by reporting replica. */
  readonly #reported = new Map<number, AddressMap>();

  constructor(members: readonly Member[], f: number, before: AddressMap = new Map()) {
    this.#members = new Map(members.map((member) => [member.replica, member]));
    this.#f = f;
    this.#hosts = new Set(members.flatMap(({ addresses }) => addresses.map((address) => hostOf(String(address)))));
    this.#before = before;
  }

  /** Records that the replica connected from `from`. Combines that host with the ports in `listens`. */
  recordInbound(replica: ReplicaId, from: Multiaddr, listens: readonly string[]): void {
    this.#seen.set(
      replica,
      [...new Set(listens.flatMap((address) => ADDRESS.exec(address)?.[1] ?? []))].map(
        (port) => hostOf(String(from)) + port,
      ),
    );
  }

  /** Replaces the addresses that `reporter` reports for other replicas. */
  recordReport(reporter: ReplicaId, byReplica: AddressMap): void {
    this.#reported.set(reporter, byReplica);
  }

  /** Returns the addresses at which the replica may be, other than those in the cluster file. */
  of(replica: ReplicaId): readonly Multiaddr[] {
    const member = this.#members.get(replica);
    if (member === undefined) return [];
    const known = new Set(member.addresses.map(withoutKey));
    const votes = new Map<string, number>();
    for (const [reporter, reported] of this.#reported) {
      if (reporter !== replica)
        for (const address of new Set(reported.get(replica))) votes.set(address, (votes.get(address) ?? 0) + 1);
    }
    const agreed = [...votes].flatMap(([address, count]) =>
      count > this.#f || this.#hosts.has(hostOf(address)) ? [address] : [],
    );
    return [...new Set([...(this.#seen.get(replica) ?? []), ...agreed, ...(this.#before.get(replica) ?? [])])]
      .filter((address) => !known.has(address))
      .slice(0, ADDRESSES_MAX)
      .map((address) => multiaddr(`${address}/p2p/${member.peerId.toString()}`));
  }
}
