/** The stored records of nodes, services and checks, and the ways to find them. */
import { ALL_NAMES, namesIn } from "@narses/coordination/machine";
import { defineTable, type AppReader, type OrderedReader, type Table } from "narses";
import { partOf, pathOf } from "./names.ts";
import type { CheckSpec, NodeSpec, ServiceSpec } from "./operations.ts";
import type { Indexes } from "./work.ts";

/** The check that fails when a gateway's heartbeats stop. Clients know it by this id. */
export const HEARTBEAT_CHECK = "serfHealth";
/** Each gateway is an instance of this service. */
export const GATEWAY_SERVICE = "consul";

export interface Registered<Spec> extends Indexes {
  readonly spec: Spec;
}

export interface NodeRecord extends Registered<NodeSpec> {
  /** The public key, in hex, that registered the node. */
  readonly owner: string;
  /** The party of that key, if there were grants. The party keeps the node when it replaces the key. */
  readonly party?: string;
  /** The lease of the last gateway that was the node's agent, which may have ended. */
  readonly lease: string | null;
  /** The ids of the checks of the node itself. */
  readonly checks: readonly string[];
  /** The number of its services and of all its checks. */
  readonly items: number;
}

export interface ServiceRecord extends Registered<ServiceSpec> {
  readonly checks: readonly string[];
}

export type CheckRecord = Registered<CheckSpec>;

const NODES = "node/";
const SERVICES = "service/";
const CHECKS = "check/";

/** The id of a node is its name. Services and checks are stored under their node and their own id. */
export const nodes: Table<NodeRecord> = defineTable(NODES);
export const services: Table<ServiceRecord> = defineTable(SERVICES);
export const checks: Table<CheckRecord> = defineTable(CHECKS);

export const nodeOf = (store: AppReader, name: string): NodeRecord | undefined => nodes.get(store, partOf(name));

export const ownerOfNode = (node: NodeRecord | undefined): string | undefined => node?.party ?? node?.owner;

export const serviceOf = (store: AppReader, node: string, id: string): ServiceRecord | undefined =>
  services.get(store, pathOf(node, id));

export const checkOf = (store: AppReader, node: string, id: string): CheckRecord | undefined =>
  checks.get(store, pathOf(node, id));

/** Reads each record only when it is asked for, so that the caller can pause or stop. */
export function* recordsUnder<Value>(store: OrderedReader, prefix: string): Generator<Value> {
  for (const id of namesIn(store, prefix, ALL_NAMES)) yield store.get(prefix + id) as Value;
}

export const allNodes = (store: OrderedReader): Iterable<NodeRecord> => recordsUnder(store, NODES);
export const servicesOn = (store: OrderedReader, node: string): Iterable<ServiceRecord> =>
  recordsUnder(store, `${SERVICES}${partOf(node)}/`);
export const checksOn = (store: OrderedReader, node: string): Iterable<CheckRecord> =>
  recordsUnder(store, `${CHECKS}${partOf(node)}/`);

const instancesPrefix = (service: string): string => `instance/${partOf(service)}/`;

/** Returns the key that lists an instance under the name of its service. */
export const instanceKey = (node: string, { id, name }: ServiceSpec): string =>
  instancesPrefix(name) + pathOf(node, id);

/** Iterates over the ids in the table `services` of all instances of a service. */
export const instanceIds = (store: OrderedReader, service: string, from = ""): Generator<string, void, undefined> =>
  namesIn(store, instancesPrefix(service), { from, to: null });
