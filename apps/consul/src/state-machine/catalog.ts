/** Changes the catalog. `nodeToChange` decides who may change what is on a node. */
import { isDeepStrictEqual } from "node:util";
import { getLease } from "@narses/coordination/machine";
import { toHex } from "narses";
import { behavioursOf } from "./behaviours.ts";
import {
  checkOf,
  checks,
  checksOn,
  instanceIds,
  instanceKey,
  nodeOf,
  nodes,
  ownerOfNode,
  serviceOf,
  services,
  servicesOn,
  type CheckRecord,
  type NodeRecord,
  type ServiceRecord,
} from "./catalog-records.ts";
import { endLease } from "./leases.ts";
import { compareText, fold, partOf, pathOf } from "./names.ts";
import {
  CHECKS_MAX,
  type CheckSpec,
  type NodeSpec,
  type OperationOf,
  type Registration,
  type ServiceSpec,
} from "./operations.ts";
import { endSessionsOf } from "./sessions.ts";
import { retire, TOPIC, touch } from "./topics.ts";
import { checkQuota, checkSpecs, denial, fitsReserve, indexesAfter, refusal, save, sizeOf, type Work } from "./work.ts";

/** The most services and checks of one node together. A further one gets status 400. */
export const NODE_ITEMS_MAX = 1_024;
/** After reading this many bytes of a node's services, an operation raises the index of every service instead. */
const SERVICE_BYTES_MAX: number = 64 << 10;
/** The most keys that may change all nodes. Every operation reads their list, so a further one is refused. */
const MANAGERS_MAX = 256;

/** Returns the node if it exists. Its party may change it, or without grants, its key and the managers. */
export function nodeToChange({ store, meta, context, signer }: Work, name: string): NodeRecord | undefined {
  const node = nodeOf(store, name);
  if (node === undefined) return undefined;
  if (!signer.owns(ownerOfNode(node))) throw denial(`node "${name}" belongs to another party`);
  const sender = toHex(context.publicKey);
  if (node.owner === sender) return node;
  if (signer.isBound) {
    // Two gateways of one party with the same name would remove each other's services.
    if (node.lease === null || getLease(store, node.lease) === undefined) return node;
    throw denial(`node "${name}" belongs to another gateway; stop that one, and wait until its serfHealth fails`);
  }
  if (meta.managers.includes(sender)) return node;
  const advice = `to let this one change all nodes, run: narses-consul allow ${sender} --dir DIR`;
  throw denial(`node "${name}" belongs to another gateway; ${advice}`);
}

/** Returns the fields that make a node the sender's. */
export const claimOf = ({ context, signer: { party } }: Work): Pick<NodeRecord, "owner" | "party"> => ({
  owner: toHex(context.publicKey),
  ...(party !== undefined && { party }),
});

/** Changes the fields of an existing node that clients do not see. */
export function amendNode(work: Work, name: string, amend: (node: NodeRecord) => Partial<NodeRecord>): void {
  const node = nodeOf(work.store, name) as NodeRecord;
  save(work, nodes, partOf(name), { ...node, ...amend(node) });
}

function countItem(work: Work, node: string, change: 1 | -1): void {
  amendNode(work, node, ({ items }) => {
    if (items + change > NODE_ITEMS_MAX)
      throw refusal("INVALID", `node "${node}" has ${NODE_ITEMS_MAX} services and checks, which is the most`);
    return { items: items + change };
  });
}

/** The answers about each service of a node include the node and its own checks. */
function touchServicesOn(work: Work, node: string): void {
  const topics = new Set<string>();
  for (const { spec } of servicesOn(work.store, node)) {
    work.serviceBytes += sizeOf(spec);
    if (behavioursOf(work.context).limitsServiceTopics && work.serviceBytes > SERVICE_BYTES_MAX)
      return touch(work, TOPIC.everyService);
    topics.add(TOPIC.service(spec.name));
  }
  touch(work, ...topics);
}

export function putNode(work: Work, spec: NodeSpec, old: NodeRecord | undefined): void {
  if (isDeepStrictEqual(old?.spec, spec)) return;
  const hidden = old ?? { ...claimOf(work), lease: null, checks: [], items: 0 };
  save(work, nodes, partOf(spec.name), { ...hidden, spec, ...indexesAfter(work, old) });
  touch(work, TOPIC.nodes, TOPIC.services, TOPIC.checks, TOPIC.node(spec.name));
  touchServicesOn(work, spec.name);
}

function unlistInstance(work: Work, node: string, spec: ServiceSpec): void {
  const topic = TOPIC.service(spec.name);
  work.store.delete(instanceKey(node, spec));
  touch(work, topic);
  if (instanceIds(work.store, spec.name).next().done === true) retire(work, topic, work.index);
}

function putService(work: Work, node: string, spec: ServiceSpec): void {
  const old = serviceOf(work.store, node, spec.id);
  if (isDeepStrictEqual(old?.spec, spec)) return;
  if (old === undefined) countItem(work, node, 1);
  else if (fold(old.spec.name) !== fold(spec.name)) unlistInstance(work, node, old.spec);
  save(work, services, pathOf(node, spec.id), { spec, checks: old?.checks ?? [], ...indexesAfter(work, old) });
  work.store.put(instanceKey(node, spec), true);
  touch(work, TOPIC.services, TOPIC.checks, TOPIC.node(node), TOPIC.service(spec.name));
}

/** Adds a check to the list of its service or node, or takes it from there. */
function listCheck(work: Work, node: string, { id, serviceId }: CheckSpec, isListed: boolean): void {
  const changed = (ids: readonly string[]): string[] => {
    const others = ids.filter((other) => other !== fold(id));
    if (others.length >= CHECKS_MAX) throw refusal("INVALID", `a service or a node has at most ${CHECKS_MAX} checks`);
    return isListed ? [...others, fold(id)].sort(compareText) : others;
  };
  countItem(work, node, isListed ? 1 : -1);
  if (serviceId === "") return amendNode(work, node, (record) => ({ checks: changed(record.checks) }));
  const service = serviceOf(work.store, node, serviceId);
  if (service === undefined) throw refusal("FAILED", "failed inserting check: Missing service registration");
  save(work, services, pathOf(node, serviceId), { ...service, checks: changed(service.checks) });
}

function touchCheck(work: Work, node: string, { serviceId }: CheckSpec): void {
  touch(work, TOPIC.checks, TOPIC.node(node));
  if (serviceId === "") touchServicesOn(work, node);
  else touch(work, TOPIC.service((serviceOf(work.store, node, serviceId) as ServiceRecord).spec.name));
}

export function putCheck(work: Work, node: string, spec: CheckSpec): void {
  const old = checkOf(work.store, node, spec.id);
  if (isDeepStrictEqual(old?.spec, spec)) return;
  if (old?.spec.serviceId !== spec.serviceId) {
    if (old !== undefined) {
      listCheck(work, node, old.spec, false);
      touchCheck(work, node, old.spec);
    }
    listCheck(work, node, spec, true);
  }
  save(work, checks, pathOf(node, spec.id), { spec, ...indexesAfter(work, old) });
  touchCheck(work, node, spec);
  if (spec.status === "critical") endSessionsOf(work, node, spec.id);
}

function removeCheck(work: Work, node: string, { spec }: CheckRecord): void {
  listCheck(work, node, spec, false);
  save(work, checks, pathOf(node, spec.id), undefined);
  touchCheck(work, node, spec);
  endSessionsOf(work, node, spec.id);
}

function removeService(work: Work, node: string, { spec, checks: ids }: ServiceRecord): void {
  for (const id of ids) removeCheck(work, node, checkOf(work.store, node, id) as CheckRecord);
  countItem(work, node, -1);
  save(work, services, pathOf(node, spec.id), undefined);
  unlistInstance(work, node, spec);
  touch(work, TOPIC.services, TOPIC.node(node));
}

function removeNode(work: Work, { spec: { name }, lease }: NodeRecord): void {
  endSessionsOf(work, name, "");
  for (const service of servicesOn(work.store, name)) removeService(work, name, service);
  for (const check of checksOn(work.store, name)) removeCheck(work, name, check);
  if (lease !== null) endLease(work, lease);
  save(work, nodes, partOf(name), undefined);
  touch(work, TOPIC.nodes, TOPIC.node(name));
  retire(work, TOPIC.node(name), work.index);
}

export function register(work: Work, registration: Registration): void {
  const { node, keepsNode, service } = registration;
  checkQuota(work);
  checkSpecs(work, node, service, ...registration.checks);
  const old = nodeToChange(work, node.name);
  if (old === undefined || !keepsNode) putNode(work, node, old);
  if (service !== null) putService(work, node.name, service);
  for (const check of registration.checks) putCheck(work, node.name, check);
}

/** Changes the status of a check. A full quota can only drop the output, so that a failure is always published. */
export function report(work: Work, { node, check, status, output }: OperationOf<"report">): void {
  nodeToChange(work, node);
  const old = checkOf(work.store, node, check);
  if (old === undefined) return;
  const spec = {
    ...old.spec,
    status,
    output: fitsReserve(work, sizeOf(output) - sizeOf(old.spec.output)) ? output : "",
  };
  checkSpecs(work, spec);
  putCheck(work, node, spec);
}

export function deregister(work: Work, operation: OperationOf<"deregister">): void {
  const node = nodeToChange(work, operation.node);
  if (node === undefined) return;
  if (operation.service !== "") {
    const service = serviceOf(work.store, operation.node, operation.service);
    if (service !== undefined) removeService(work, operation.node, service);
  } else if (operation.check !== "") {
    const check = checkOf(work.store, operation.node, operation.check);
    if (check !== undefined) removeCheck(work, operation.node, check);
  } else {
    removeNode(work, node);
  }
}

/** A manager cannot remove itself, so one always remains. */
export function allow({ meta, context }: Work, { key, isAllowed }: OperationOf<"allow">): void {
  const sender = toHex(context.publicKey);
  if (!meta.managers.includes(sender))
    throw refusal(
      "FORBIDDEN",
      "only a key that may change all nodes can allow another one; pass --key with the admin.key that `init` made",
    );
  if (key === sender && !isAllowed) throw refusal("INVALID", "a key cannot revoke itself; use another allowed key");
  if (behavioursOf(context).limitsManagers && isAllowed && meta.managers.length >= MANAGERS_MAX)
    throw refusal("INVALID", `${MANAGERS_MAX} keys may change all nodes, which is the most; revoke one`);
  meta.managers = [...meta.managers.filter((other) => other !== key), ...(isAllowed ? [key] : [])];
}
