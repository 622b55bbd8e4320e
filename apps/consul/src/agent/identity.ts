/** Describes a gateway as the catalog lists it: as a node, and as an instance of the service "consul". */
import { toHex } from "narses";
import { GATEWAY_SERVICE } from "../state-machine/catalog-records.ts";
import { compareText } from "../state-machine/names.ts";
import type { NodeSpec, Pairs, ServiceSpec } from "../state-machine/operations.ts";
import { tagsOfAddress } from "./definitions.ts";

/** Every node of Consul has this pair. */
const SEGMENT = ["consul-network-segment", ""] as const;

/** The node's id is the beginning of the gateway's public key, so it stays the same across restarts. */
export function nodeOfGateway(publicKey: Uint8Array, name: string, address: string, meta: Pairs): NodeSpec {
  const tags = ["lan", "wan", ...tagsOfAddress(address)].sort(compareText);
  return {
    id: toHex(publicKey).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, "$1-$2-$3-$4-$5"),
    name,
    address,
    taggedAddresses: tags.map((tag) => [tag, address]),
    meta: [...new Map([SEGMENT, ...meta])].sort(([a], [b]) => compareText(a, b)),
  };
}

export const serviceOfGateway = (port: number): ServiceSpec => ({
  id: GATEWAY_SERVICE,
  name: GATEWAY_SERVICE,
  tags: [],
  address: "",
  port,
  taggedAddresses: [],
  meta: [],
  weights: [1, 1],
  enableTagOverride: false,
});
