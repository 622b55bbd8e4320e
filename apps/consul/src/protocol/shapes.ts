/** Gives records the fields that they have in the JSON of Consul 1.14. */
import type { CheckRecord, NodeRecord, ServiceRecord } from "../state-machine/catalog-records.ts";
import type { Entry } from "../state-machine/entries.ts";
import type { CheckSpec, Pairs, ServiceSpec } from "../state-machine/operations.ts";
import type { QueryRecord } from "../state-machine/queries.ts";
import type { Session } from "../state-machine/session-records.ts";
import type { Indexes } from "../state-machine/work.ts";

const NO_PROXY = { Mode: "", MeshGateway: {}, Expose: {} };

const indexesOf = ({ createIndex, modifyIndex }: Indexes): object => ({
  CreateIndex: createIndex,
  ModifyIndex: modifyIndex,
});
const mapOrNull = (pairs: Pairs): object | null => (pairs.length === 0 ? null : Object.fromEntries(pairs));
const listOrNull = <T>(list: readonly T[]): readonly T[] | null => (list.length === 0 ? null : list);
const weightsOf = ({ weights: [Passing, Warning] }: ServiceSpec): object => ({ Passing, Warning });

function taggedAddressesOf({ taggedAddresses }: ServiceSpec): object | undefined {
  if (taggedAddresses.length === 0) return undefined;
  return Object.fromEntries(taggedAddresses.map(([tag, [Address, Port]]) => [tag, { Address, Port }]));
}

/** Returns JSON text, because `Flags` may be too large for a number. */
export function entryJson(entry: Entry, value: Uint8Array | undefined): string {
  const { key, flags, lockIndex, holder, createIndex, modifyIndex } = entry;
  const base64 = value?.length
    ? `"${Buffer.from(value.buffer, value.byteOffset, value.length).toString("base64")}"`
    : "null";
  const session = holder === null ? "" : `"Session":${JSON.stringify(holder.session)},`;
  const indexes = `"CreateIndex":${createIndex},"ModifyIndex":${modifyIndex}`;
  return `{"LockIndex":${lockIndex},"Key":${JSON.stringify(key)},"Flags":${flags},"Value":${base64},${session}${indexes}}`;
}

export function sessionShape({ spec, createIndex }: Session): object {
  return {
    ID: spec.id,
    Name: spec.name,
    Node: spec.node,
    LockDelay: spec.lockDelayNs,
    Behavior: spec.behavior,
    TTL: spec.ttl,
    Checks: listOrNull(spec.checks) ?? undefined,
    NodeChecks: listOrNull(spec.nodeChecks),
    ServiceChecks: listOrNull(spec.serviceChecks.map((ID) => ({ ID, Namespace: "" }))),
    ...indexesOf({ createIndex, modifyIndex: createIndex }),
  };
}

function nodeFields({ spec }: NodeRecord, datacenter: string): object {
  const { id, name, address, taggedAddresses } = spec;
  return { ID: id, Node: name, Address: address, Datacenter: datacenter, TaggedAddresses: mapOrNull(taggedAddresses) };
}

export function nodeShape(node: NodeRecord, datacenter: string): object {
  return { ...nodeFields(node, datacenter), Meta: mapOrNull(node.spec.meta), ...indexesOf(node) };
}

/** Returns the fields that the agent and the catalog both show. */
export function serviceFields(spec: ServiceSpec): object {
  return {
    ID: spec.id,
    Service: spec.name,
    Tags: spec.tags,
    Address: spec.address,
    TaggedAddresses: taggedAddressesOf(spec),
    Meta: Object.fromEntries(spec.meta),
    Port: spec.port,
    Weights: weightsOf(spec),
    EnableTagOverride: spec.enableTagOverride,
  };
}

export function serviceShape(service: ServiceRecord): object {
  return { ...serviceFields(service.spec), Proxy: NO_PROXY, Connect: {}, PeerName: "", ...indexesOf(service) };
}

/** Returns a node and one of its services as one flat object. */
export function catalogServiceShape(node: NodeRecord, service: ServiceRecord, datacenter: string): object {
  const { spec } = service;
  return {
    ...nodeFields(node, datacenter),
    NodeMeta: mapOrNull(node.spec.meta),
    ServiceKind: "",
    ServiceID: spec.id,
    ServiceName: spec.name,
    ServiceTags: spec.tags,
    ServiceAddress: spec.address,
    ServiceTaggedAddresses: taggedAddressesOf(spec),
    ServiceWeights: weightsOf(spec),
    ServiceMeta: Object.fromEntries(spec.meta),
    ServicePort: spec.port,
    ServiceSocketPath: "",
    ServiceEnableTagOverride: spec.enableTagOverride,
    ServiceProxy: NO_PROXY,
    ServiceConnect: {},
    ...indexesOf(service),
  };
}

/** `service` is the one that the check belongs to, and `noTags` stands for the tags of a check without one. */
export function checkShape(
  node: string,
  check: Partial<CheckRecord> & { readonly spec: CheckSpec },
  service: ServiceSpec | undefined,
  noTags: readonly [] | null = [],
): object {
  const { spec, createIndex = 0, modifyIndex = 0 } = check;
  return {
    Node: node,
    CheckID: spec.id,
    Name: spec.name,
    Status: spec.status,
    Notes: spec.notes,
    Output: spec.output,
    ServiceID: spec.serviceId,
    ServiceName: service?.name ?? "",
    ServiceTags: service?.tags ?? noTags,
    Type: spec.type,
    Interval: "",
    Timeout: "",
    ExposedPort: 0,
    Definition: {},
    ...indexesOf({ createIndex, modifyIndex }),
  };
}

/** An instance of a service, with the checks of its node and its own. */
export interface Instance {
  readonly node: NodeRecord;
  readonly service: ServiceRecord;
  readonly checks: readonly CheckRecord[];
}

export function instanceShape(
  { node, service, checks }: Instance,
  datacenter: string,
  noTags: readonly [] | null,
): object {
  return {
    Node: nodeShape(node, datacenter),
    Service: serviceShape(service),
    Checks: checks.map((check) =>
      checkShape(node.spec.name, check, check.spec.serviceId === "" ? undefined : service.spec, noTags),
    ),
  };
}

export function queryShape(query: QueryRecord): object {
  const { spec } = query;
  return {
    ID: spec.id,
    Name: spec.name,
    Session: "",
    Token: "",
    Template: { Type: spec.isTemplate === true ? "name_prefix_match" : "", Regexp: "", RemoveEmptyTags: false },
    Service: {
      Service: spec.service,
      Failover: { NearestN: spec.nearestN, Datacenters: listOrNull(spec.datacenters) },
      OnlyPassing: spec.onlyPassing,
      IgnoreCheckIDs: listOrNull(spec.ignoredChecks),
      Near: "",
      Tags: listOrNull(spec.tags),
      NodeMeta: mapOrNull(spec.nodeMeta),
      ServiceMeta: mapOrNull(spec.serviceMeta),
      Connect: false,
    },
    DNS: { TTL: spec.dnsTtl },
    RaftIndex: indexesOf(query),
  };
}
