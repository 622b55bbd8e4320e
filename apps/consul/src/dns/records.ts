/** Makes the DNS records of nodes and of service instances. */
import { isIP, isIPv4 } from "node:net";
import type { Answer } from "dns-packet";
import type { Instance } from "../protocol/shapes.ts";
import { healthOf } from "../service/instances.ts";
import type { NodeSpec } from "../state-machine/operations.ts";

export const DOMAIN = "consul";

/** One record of the answer, with the additional records that belong to it. Truncation keeps them together. */
export interface Item {
  readonly answer: Answer;
  readonly additionals: readonly Answer[];
}

/** The question as it was asked, and the TTL in seconds of its records. */
export interface Asked {
  readonly name: string;
  readonly type: string;
  readonly ttl: number;
}

export type Failure = "NXDOMAIN" | "SERVFAIL" | "REFUSED";
export type Items = (Iterable<Item> | AsyncIterable<Item>) & object;

/** Returns the records of a name that exists, which may be none, or else the error code of the answer. */
export type Resolve = (asked: Asked) => Items | Failure | Promise<Items | Failure>;

export const isAddress = ({ type }: Answer): boolean => type === "A" || type === "AAAA";

const isHostName = (name: string): boolean => name.length <= 200 && /^[\w-]{1,63}(?:\.[\w-]{1,63})*\.?$/.test(name);

export function startOfAuthority(): Answer {
  const timers = { refresh: 3_600, retry: 600, expire: 86_400, minimum: 0 };
  const data = {
    mname: `ns.${DOMAIN}`,
    rname: `hostmaster.${DOMAIN}`,
    serial: Math.floor(Date.now() / 1_000),
    ...timers,
  };
  return { type: "SOA", name: DOMAIN, ttl: 0, data };
}

/** Returns the record of an address, unless the question asks for the other family. A host name gives a CNAME. */
export function addressRecord({ name, type, ttl }: Asked, address: string): Answer | undefined {
  const family = isIP(address);
  if (family === 0) return isHostName(address) ? { type: "CNAME", name, ttl, data: address } : undefined;
  const own = family === 4 ? "A" : "AAAA";
  // Consul answers a question for TXT records of a service with its addresses.
  return [own, "ANY", "SRV", "TXT"].includes(type) ? { type: own, name, ttl, data: address } : undefined;
}

/** A string of a TXT record has at most 255 bytes. */
function textRecord(name: string, ttl: number, text: string): Answer {
  const bytes = Buffer.from(text);
  const data = Array.from({ length: Math.ceil(bytes.length / 255) }, (_, part) =>
    bytes.subarray(255 * part, 255 * (part + 1)),
  );
  return { type: "TXT", name, ttl, data };
}

const metaRecords = (name: string, ttl: number, { meta }: NodeSpec): Answer[] =>
  meta.map(([key, value]) => textRecord(name, ttl, `${key}=${value}`));

const alone = (answer: Answer): Item => ({ answer, additionals: [] });

export function nodeItems(asked: Asked, node: NodeSpec): Item[] {
  const texts = metaRecords(asked.name, asked.ttl, node);
  if (asked.type === "TXT") return texts.map(alone);
  const address = asked.type === "SRV" ? undefined : addressRecord(asked, node.address);
  if (address === undefined) return [];
  return asked.type === "ANY" ? [address, ...texts].map(alone) : [{ answer: address, additionals: texts }];
}

/** Returns the bytes of an IP address in hex, as names under "addr" hold them. */
function hexOf(address: string): string {
  if (isIPv4(address)) return Buffer.from(address.split(".").map(Number)).toString("hex");
  // The URL parser also turns a trailing IPv4 address into groups.
  const [head = [], tail = []] = new URL(`http://[${address.replace(/%.*/, "")}]`).hostname
    .slice(1, -1)
    .split("::")
    .map((groups) => groups.split(":").filter(Boolean));
  const zeros = Array<string>(8 - head.length - tail.length).fill("0");
  return [...head, ...zeros, ...tail].map((group) => group.padStart(4, "0")).join("");
}

/** Returns undefined if the label is no address in hex. */
export function addressOfHex(label: string): string | undefined {
  if (/^[0-9a-f]{8}$/.test(label)) return Buffer.from(label, "hex").join(".");
  return /^[0-9a-f]{32}$/.test(label) ? label.replace(/.{4}(?!$)/g, "$&:") : undefined;
}

const addressOf = ({ node, service }: Instance): string => service.spec.address || node.spec.address;

function srvItem(asked: Asked, instance: Instance, datacenter: string): Item | undefined {
  const [node, service, address] = [instance.node.spec, instance.service.spec, addressOf(instance)];
  const nodeName = isHostName(node.name) ? `${node.name.replace(/\.$/, "")}.node.${datacenter}.${DOMAIN}` : undefined;
  const isName = isIP(address) === 0;
  if (isName && !isHostName(address)) return undefined;
  const target = isName
    ? address
    : (service.address === "" && nodeName) || `${hexOf(address)}.addr.${datacenter}.${DOMAIN}`;
  const weight = service.weights[healthOf(instance) === "passing" ? 0 : 1];
  const own = isName ? undefined : addressRecord({ ...asked, name: target }, address);
  return {
    answer: {
      type: "SRV",
      name: asked.name,
      ttl: asked.ttl,
      data: { priority: 1, weight, port: service.port, target },
    },
    additionals: [own ?? [], nodeName === undefined ? [] : metaRecords(nodeName, asked.ttl, node)].flat(),
  };
}

/** The records are made one by one, because a truncated answer needs only the first of them. */
export function* serviceItems(
  asked: Asked,
  instances: readonly Instance[],
  datacenter: string,
): Generator<Item, void, undefined> {
  const seen = new Set<string>();
  let alias: Answer | undefined;
  for (const instance of instances) {
    const address = addressOf(instance);
    const id = asked.type === "SRV" ? `${instance.node.spec.name} ${address} ${instance.service.spec.port}` : address;
    if (seen.has(id)) continue;
    const item = asked.type === "SRV" ? srvItem(asked, instance, datacenter) : undefined;
    const record = asked.type === "SRV" ? item?.answer : addressRecord(asked, address);
    if (record?.type === "CNAME") alias ??= record;
    if (record === undefined || record.type === "CNAME") continue;
    seen.add(id);
    yield item ?? alone(record);
  }
  // A name that has a CNAME may have no other record.
  if (seen.size === 0 && alias !== undefined) yield alone(alias);
}
