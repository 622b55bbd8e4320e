/** Finds what a name under "consul" stands for. It reads the mirrors as they are, as Consul's DNS does by default. */
import { parseDuration } from "../protocol/durations.ts";
import type { Datacenter } from "../service/datacenter.ts";
import type { Datacenters } from "../service/datacenters.ts";
import { healthOf, shuffled, tagsOf } from "../service/instances.ts";
import { execute } from "../service/prepared-queries.ts";
import { nodeOf } from "../state-machine/catalog-records.ts";
import { fold } from "../state-machine/names.ts";
import { withAliases } from "./aliases.ts";
import {
  addressOfHex,
  addressRecord,
  DOMAIN,
  nodeItems,
  serviceItems,
  startOfAuthority,
  type Asked,
  type Failure,
  type Item,
  type Items,
} from "./records.ts";

type Resolution = (Iterable<Item> & object) | Failure;

const KINDS = ["service", "node", "query", "addr"];
/** The longest TTL that DNS allows. */
const TTL_MAX: number = 2 ** 31 - 1;

interface Name {
  readonly kind: string;
  /** The labels before the kind. */
  readonly labels: readonly string[];
  readonly datacenter: string;
}

/** Splits LABELS.KIND[.DATACENTER]. The form _NAME._TAG needs no kind. */
function parseName(labels: readonly string[]): Name | undefined {
  const at = labels.findLastIndex((label) => KINDS.includes(label));
  if (at > 0 && at >= labels.length - 2)
    return { kind: labels[at] as string, labels: labels.slice(0, at), datacenter: labels[at + 1] ?? "" };
  if (labels.length > 3 || !isServiceForm(labels.slice(0, 2))) return undefined;
  return { kind: "service", labels: labels.slice(0, 2), datacenter: labels[2] ?? "" };
}

/** Returns whether the labels have the form of RFC 2782. */
const isServiceForm = (labels: readonly string[]): boolean =>
  labels.length === 2 && labels.every((label) => label.startsWith("_"));

async function resolveService(asked: Asked, labels: readonly string[], datacenter: Datacenter): Promise<Resolution> {
  const [name = "", tag = ""] = isServiceForm(labels)
    ? labels.map((label, position) => (position === 1 && label === "_tcp" ? "" : label.slice(1)))
    : [labels.at(-1), labels.slice(0, -1).join(".")];
  const healthy = await datacenter.readInTurns((view) =>
    datacenter.instancesOf(view, name, (own) => healthOf(own) !== "critical" && (tag === "" || tagsOf(own)(tag))),
  );
  return healthy.length === 0 ? "NXDOMAIN" : serviceItems(asked, shuffled(healthy), datacenter.name);
}

async function resolveQuery(
  asked: Asked,
  labels: readonly string[],
  all: Datacenters,
  home: Datacenter,
): Promise<Resolution> {
  const name = isServiceForm(labels) ? (labels[0] as string).slice(1) : labels.join(".");
  const found = await execute(all, home, name, true);
  if (found === undefined || found.instances.length === 0) return "NXDOMAIN";
  const ttl = Math.min(TTL_MAX, Math.floor((parseDuration(found.query.dnsTtl) ?? 0) / 1e9));
  return serviceItems({ ...asked, ttl }, found.instances, found.datacenter);
}

function resolveAddress(asked: Asked, labels: readonly string[]): Resolution {
  const address = addressOfHex(labels.join("."));
  if (address === undefined) return "NXDOMAIN";
  const answer = addressRecord(asked, address);
  return answer === undefined ? [] : [{ answer, additionals: [] }];
}

function resolveName(all: Datacenters, asked: Asked): Resolution | Promise<Resolution> {
  const labels = fold(asked.name).split(".");
  if (labels.pop() !== DOMAIN) return "REFUSED";
  if (labels.length === 0) return asked.type === "SOA" ? [{ answer: startOfAuthority(), additionals: [] }] : [];
  const name = parseName(labels);
  // Names such as "service.consul" exist, or a resolver that asks label by label would give up there.
  if (name === undefined)
    return labels.length <= 2 && (KINDS.includes(labels[0] ?? "") || all.isKnown(labels.join("."))) ? [] : "NXDOMAIN";
  if (name.kind === "addr") return resolveAddress(asked, name.labels);
  const datacenter = all.find(name.datacenter);
  if (datacenter === undefined) return all.isKnown(name.datacenter) ? "SERVFAIL" : "NXDOMAIN";
  if (name.kind === "service") return resolveService(asked, name.labels, datacenter);
  if (name.kind === "query") return resolveQuery(asked, name.labels, all, datacenter);
  const node = datacenter.read(({ store }) => nodeOf(store, name.labels.join(".")));
  return node === undefined ? "NXDOMAIN" : nodeItems(asked, node.spec);
}

export async function resolve(all: Datacenters, asked: Asked): Promise<Items | Failure> {
  const found = await resolveName(all, asked);
  return typeof found === "string" ? found : withAliases(asked, found, (target) => resolveName(all, target));
}
