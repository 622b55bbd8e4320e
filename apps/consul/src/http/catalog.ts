/** The endpoints under /v1/catalog/. */
import { AnswerBuilder, type Steps } from "@narses/coordination/gateway";
import { CATALOG_SERVICE, NODE, SERVICE, type FieldType } from "../filter/selectors.ts";
import { badRequest, ConsulError, unsupported } from "../protocol/errors.ts";
import type { Fields } from "../protocol/fields.ts";
import { checkMeta, checkSize, cutOutput, readService, readStatus } from "../protocol/registrations.ts";
import { catalogServiceShape, nodeShape, serviceShape, type Instance } from "../protocol/shapes.ts";
import { hasPairs, tagsOf } from "../service/instances.ts";
import { allNodes, nodeOf, servicesOn, type NodeRecord, type ServiceRecord } from "../state-machine/catalog-records.ts";
import { compareText, fold } from "../state-machine/names.ts";
import { CHECKS_MAX, type CheckSpec, type Registration, type ServiceSpec } from "../state-machine/operations.ts";
import { TOPIC } from "../state-machine/topics.ts";
import type { View } from "../state-machine/work.ts";
import {
  datacenterOf,
  filterOf,
  json,
  nodeMetaOf,
  readBody,
  subjectOf,
  type Call,
  type Reply,
  type Routes,
} from "./call.ts";
import { joined, listOf, objectOf, textsOf } from "./json-steps.ts";
import { answerTopic } from "./reads.ts";

function readCheck(fields: Fields, node: string): CheckSpec {
  if (fields.isSet("Definition"))
    throw unsupported("a check's Definition", "register the check with the gateway that is to run it");
  const own = fields.text("Node") || node;
  if (fold(own) !== fold(node)) throw new ConsulError(500, `check node "${own}" does not match node "${node}"`);
  fields.ignore("ServiceName", "ServiceTags", "CreateIndex", "ModifyIndex");
  const name = fields.text("Name");
  const id = fields.text("CheckID") || name;
  if (id === "") throw badRequest("Missing check name");
  return checkSize("check", {
    id,
    name,
    serviceId: fields.text("ServiceID"),
    type: fields.text("Type"),
    notes: fields.text("Notes"),
    status: readStatus(fields),
    output: cutOutput(fields.text("Output")),
  });
}

function readCatalogService(fields: Fields): ServiceSpec {
  fields.ignore("CreateIndex", "ModifyIndex", "Datacenter", "ContentHash");
  return readService(fields, "Service");
}

function nodeNameIn(fields: Fields): string {
  const name = checkSize("name", fields.text("Node"));
  if (name === "") throw new ConsulError(500, "Must provide node");
  return name;
}

function readRegistration(fields: Fields): Registration {
  const name = nodeNameIn(fields);
  fields.ignore("Token", "WriteRequest", "CreateIndex", "ModifyIndex");
  const keepsNode = fields.flag("SkipNodeUpdate");
  const address = fields.text("Address");
  if (address === "" && !keepsNode) throw new ConsulError(500, "Must provide address if SkipNodeUpdate is not set");
  const own = { id: fields.text("ID"), name, address, taggedAddresses: fields.pairs("TaggedAddresses") };
  const node = checkSize("node", { ...own, meta: checkMeta(fields.pairs("NodeMeta")) });
  const read = (check: Fields): CheckSpec => readCheck(check, name);
  const checks = [fields.objects("Checks", read), fields.object("Check", read) ?? []].flat();
  if (checks.length > CHECKS_MAX) throw badRequest(`a registration has at most ${CHECKS_MAX} checks`);
  return { type: "register", node, keepsNode, service: fields.object("Service", readCatalogService) ?? null, checks };
}

async function register(call: Call): Promise<Reply> {
  const [registration, inBody] = readBody(
    call,
    (fields) => [readRegistration(fields), fields.text("Datacenter")] as const,
  );
  const datacenter = datacenterOf(call, inBody);
  const outcome = await datacenter.submit(registration);
  if (registration.node.id !== "") await datacenter.removeFormerNames(registration.node.name);
  return json(outcome);
}

async function deregister(call: Call): Promise<Reply> {
  const { datacenter, ...subject } = readBody(call, (fields) => {
    fields.ignore("Address", "Token", "WriteRequest");
    const [service, check] = [fields.text("ServiceID"), fields.text("CheckID")];
    return { node: nodeNameIn(fields), service, check, datacenter: fields.text("Datacenter") };
  });
  return json(await datacenterOf(call, datacenter).deregister(subject));
}

/** Visits the nodes that have the metadata of the query. */
export function* forNodes(call: Call, { store }: View, visit: (node: NodeRecord) => Steps<unknown>): Steps<void> {
  const wanted = nodeMetaOf(call);
  for (const node of allNodes(store)) {
    if (hasPairs(node.spec.meta, wanted)) yield* visit(node);
    yield 0;
  }
}

/** Answers with the shapes of those instances of a service that have the tags and the metadata of the query. */
export function answerInstances(
  call: Call,
  type: FieldType,
  shapesOf: (instance: Instance, datacenter: string) => object[],
): Promise<Reply> {
  const name = subjectOf(call, "service name");
  const [tags, meta] = [call.query.getAll("tag"), nodeMetaOf(call)];
  return answerTopic(call, TOPIC.service(name), function* (view, datacenter) {
    const filter = filterOf(call, type);
    const texts: string[] = [];
    const matches = (instance: Instance): boolean =>
      tags.every(tagsOf(instance)) && hasPairs(instance.node.spec.meta, meta);
    for (const instance of yield* datacenter.instancesOf(view, name, matches))
      yield* textsOf(shapesOf(instance, datacenter.name), (shape) => filter.select(shape), texts);
    return yield* joined(texts);
  });
}

function* tagsByService(call: Call, view: View, datacenter: string): Steps<Reply["body"]> {
  const filter = call.query.has("filter") ? filterOf(call, CATALOG_SERVICE) : undefined;
  const tags = new Map<string, Set<string>>();
  yield* forNodes(call, view, function* (node) {
    for (const service of servicesOn(view.store, node.spec.name)) {
      if (filter !== undefined && filter.select(catalogServiceShape(node, service, datacenter)) === undefined) {
        yield 0;
        continue;
      }
      const { spec } = service;
      const known = tags.get(spec.name) ?? new Set();
      const added = spec.tags.filter((tag) => !known.has(tag));
      for (const tag of added) known.add(tag);
      yield added.reduce((sum, { length }) => sum + 64 + length, tags.has(spec.name) ? 0 : 256 + spec.name.length);
      tags.set(spec.name, known);
    }
  });
  const names = yield* AnswerBuilder.sorted([...tags.keys()], compareText);
  return yield* objectOf(names, (name) => [name, [...(tags.get(name) ?? [])]]);
}

function answerNode(call: Call, asMap: boolean): Promise<Reply> {
  const name = subjectOf(call, "node name");
  return answerTopic(call, TOPIC.node(name), function* ({ store }, datacenter) {
    const filter = filterOf(call, SERVICE);
    const shapeOf = (service: ServiceRecord): object | undefined => filter.select(serviceShape(service));
    const node = nodeOf(store, name);
    if (node === undefined) return "null";
    const before = `{"Node":${JSON.stringify(nodeShape(node, datacenter.name))},"Services":`;
    const own = servicesOn(store, name);
    if (asMap) return yield* objectOf(own, (service) => [service.spec.id, shapeOf(service)], before, "}");
    return yield* joined(yield* textsOf(own, shapeOf), `${before}[`, "]}");
  });
}

function listNodes(call: Call): Promise<Reply> {
  const wanted = nodeMetaOf(call);
  return answerTopic(call, TOPIC.nodes, ({ store }, { name }) => {
    const filter = filterOf(call, NODE);
    return listOf(allNodes(store), (node) =>
      hasPairs(node.spec.meta, wanted) ? filter.select(nodeShape(node, name)) : undefined,
    );
  });
}

const listServices = (call: Call): Promise<Reply> =>
  answerTopic(call, TOPIC.services, (view, { name }) => tagsByService(call, view, name));

function listInstances(call: Call): Promise<Reply> {
  return answerInstances(call, CATALOG_SERVICE, ({ node, service }, datacenter) => [
    catalogServiceShape(node, service, datacenter),
  ]);
}

export const CATALOG_ROUTES: Routes = {
  "/v1/catalog/register": { PUT: register },
  "/v1/catalog/deregister": { PUT: deregister },
  "/v1/catalog/datacenters": {
    GET: ({ gateway: { datacenters } }) => json([datacenters.local.name, ...datacenters.others]),
  },
  "/v1/catalog/nodes": { GET: listNodes, hasFilter: true },
  "/v1/catalog/node/": { GET: (call) => answerNode(call, true), hasFilter: true },
  "/v1/catalog/node-services/": { GET: (call) => answerNode(call, false), hasFilter: true },
  "/v1/catalog/services": { GET: listServices, hasFilter: true },
  "/v1/catalog/service/": { GET: listInstances, hasFilter: true },
};
