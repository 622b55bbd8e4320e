/** The endpoints under /v1/query. */
import { randomUUID } from "node:crypto";
import { parseDuration } from "../protocol/durations.ts";
import { badRequest, ConsulError, unsupported } from "../protocol/errors.ts";
import { Fields } from "../protocol/fields.ts";
import { checkSize } from "../protocol/registrations.ts";
import { instanceShape, queryShape } from "../protocol/shapes.ts";
import { execute, render, TEMPLATE_VARIABLE } from "../service/prepared-queries.ts";
import type { QuerySpec } from "../state-machine/operations.ts";
import { findQuery, allQueries, queryOf } from "../state-machine/queries.ts";
import { indexOfTopic, TOPIC } from "../state-machine/topics.ts";
import {
  datacenterOf,
  EMPTY,
  json,
  jsonText,
  readBody,
  subjectOf,
  type Call,
  type Reply,
  type Routes,
} from "./call.ts";
import { joined, listOf, textsOf } from "./json-steps.ts";
import { answerTopic, freshnessHeaders, modeOf } from "./reads.ts";

const notFound = (): ConsulError => new ConsulError(404, "Query not found");

function readFailover(fields: Fields): Pick<QuerySpec, "nearestN" | "datacenters"> {
  return { nearestN: fields.integer("NearestN"), datacenters: fields.texts("Datacenters") };
}

function readSelection(fields: Fields): Omit<QuerySpec, "id" | "name" | "dnsTtl"> {
  return {
    service: fields.text("Service"),
    onlyPassing: fields.flag("OnlyPassing"),
    ignoredChecks: fields.texts("IgnoreCheckIDs"),
    tags: fields.texts("Tags"),
    nodeMeta: fields.pairs("NodeMeta"),
    serviceMeta: fields.pairs("ServiceMeta"),
    ...(fields.object("Failover", readFailover) ?? Fields.read(null, readFailover)),
  };
}

function readQuery(fields: Fields, id: string): QuerySpec {
  fields.ignore("ID", "RaftIndex", "CreateIndex", "ModifyIndex");
  const selection = fields.object("Service", readSelection);
  if (!selection?.service) throw new ConsulError(500, "Invalid prepared query: Must provide a Service name to query");
  const dnsTtl = fields.object("DNS", (dns) => dns.text("TTL")) ?? "";
  if (dnsTtl !== "" && (parseDuration(dnsTtl) ?? -1) < 0)
    throw new ConsulError(500, `Invalid prepared query: Bad DNS TTL '${dnsTtl}'`);
  const type = fields.object("Template", (template) => template.text("Type"));
  const query = checkSize("query", {
    id,
    name: fields.text("Name"),
    ...selection,
    dnsTtl,
    isTemplate: type !== undefined,
  });
  if (type === undefined) return query;
  if (type !== "name_prefix_match") throw unsupported(`the template type ${JSON.stringify(type)}`);
  const { service, tags, ...others } = selection;
  const unfilled = JSON.stringify([service, tags]).replace(TEMPLATE_VARIABLE, "") + JSON.stringify(others);
  if (unfilled.includes("${"))
    throw unsupported("this variable", "Service and Tags may hold ${name.full}, ${name.prefix} and ${name.suffix}");
  return query;
}

async function put(call: Call, id: string, isNew: boolean): Promise<void> {
  const query = readBody(call, (fields) => readQuery(fields, id));
  await datacenterOf(call).submit({ type: "put-query", query, isNew });
}

async function create(call: Call): Promise<Reply> {
  const id = randomUUID();
  await put(call, id, true);
  return json({ ID: id });
}

function idOf(call: Call): string {
  const id = subjectOf(call, "query ID").toLowerCase();
  if (!/^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(id)) throw badRequest("the query must be named by its ID");
  return id;
}

async function run(call: Call, idOrName: string): Promise<Reply> {
  const limit = call.query.get("limit") || "0";
  if (!/^\d+$/.test(limit)) throw badRequest("Bad limit");
  const home = datacenterOf(call);
  const mode = modeOf(call, home);
  if (mode !== "stale") await home.sync();
  const execution = await execute(call.gateway.datacenters, home, idOrName, mode === "stale");
  if (execution === undefined) throw notFound();
  const { query, datacenter, instances, failovers } = execution;
  const index = home.read((view) => indexOfTopic(view, TOPIC.service(query.service)));
  const headers = freshnessHeaders(call, home, mode, index);
  const chosen = instances.slice(0, Number(limit) || undefined);
  const nodes = await call.answer.run(textsOf(chosen, (instance) => instanceShape(instance, datacenter, null)));
  const rest = JSON.stringify({
    DNS: { TTL: query.dnsTtl },
    Datacenter: datacenter,
    PeerName: "",
    Failovers: failovers,
    Index: index,
    LastContact: 1e6 * Number(headers["x-consul-lastcontact"]),
    KnownLeader: headers["x-consul-knownleader"] === "true",
    ConsistencyLevel: mode,
    NotModified: false,
    Backend: 0,
    ResultsFilteredByACLs: false,
  });
  const before = `{"Service":${JSON.stringify(query.service)},"Nodes":[`;
  const reply = jsonText(await call.answer.run(joined(nodes, before, `],${rest.slice(1)}`)));
  return { ...reply, headers: { ...reply.headers, ...headers } };
}

async function get(call: Call): Promise<Reply> {
  const [, subject = "", action] = /^(.*?)(?:\/(execute|explain))?$/s.exec(subjectOf(call, "query ID")) ?? [];
  if (action === "execute") return run(call, subject);
  const reply = await answerTopic(call, TOPIC.queries, function* ({ store }) {
    const query = action === "explain" ? findQuery(store, subject) : queryOf(store, subject);
    if (query === undefined) return undefined;
    if (action !== "explain") return yield* listOf([query], queryShape);
    return JSON.stringify({ Query: queryShape({ ...query, spec: render(query.spec, subject) }) });
  });
  if (reply.status === 404) throw notFound();
  return reply;
}

const list = (call: Call): Promise<Reply> =>
  answerTopic(call, TOPIC.queries, ({ store }) => listOf(allQueries(store), queryShape));

export const QUERY_ROUTES: Routes = {
  "/v1/query": { GET: list, POST: create },
  "/v1/query/": {
    GET: get,
    PUT: (call) => put(call, idOf(call), false).then(() => EMPTY),
    DELETE: (call) =>
      datacenterOf(call)
        .submit({ type: "delete-query", id: idOf(call) })
        .then(() => EMPTY),
  },
};
