/** The endpoints under /v1/agent/ that register services and checks with this gateway. */
import { readCheck, readServiceWithChecks } from "../agent/definitions.ts";
import { CHECK, SERVICE } from "../filter/selectors.ts";
import { badRequest, ConsulError } from "../protocol/errors.ts";
import { cutOutput, statusOf } from "../protocol/registrations.ts";
import { checkShape, serviceFields } from "../protocol/shapes.ts";
import { fold } from "../state-machine/names.ts";
import { STATUSES, type ServiceSpec, type Status } from "../state-machine/operations.ts";
import {
  EMPTY,
  filterOf,
  json,
  jsonText,
  readBody,
  subjectOf,
  switchOf,
  type Call,
  type Handler,
  type Reply,
  type Routes,
} from "./call.ts";
import { objectOf } from "./json-steps.ts";

/** Makes the handler of a change, which answers with an empty body. */
const change = (make: (call: Call) => Promise<void>): { readonly PUT: Handler } => ({
  PUT: (call) => make(call).then(() => EMPTY),
});

const shapeOf = ({ gateway }: Call, service: ServiceSpec): object => ({
  ...serviceFields(service),
  Datacenter: gateway.datacenters.local.name,
});

async function listServices(call: Call): Promise<Reply> {
  const filter = filterOf(call, SERVICE);
  const steps = objectOf(call.gateway.agent.services, (service) => [service.id, filter.select(shapeOf(call, service))]);
  return jsonText(await call.answer.run(steps));
}

async function listChecks(call: Call): Promise<Reply> {
  const { agent } = call.gateway;
  const filter = filterOf(call, CHECK);
  const shapes = agent.checks.map((spec) => {
    const service = spec.serviceId === "" ? undefined : agent.serviceOf(spec.serviceId);
    return [spec.id, checkShape(agent.node.name, { spec }, service)] as const;
  });
  return jsonText(await call.answer.run(objectOf(shapes, ([id, shape]) => [id, filter.select(shape)])));
}

const STATUS_CODES: Readonly<Record<Status, number>> = { passing: 200, warning: 429, critical: 503 };

const worstOf = (statuses: readonly Status[]): Status =>
  STATUSES.findLast((status) => statuses.includes(status)) ?? "passing";

/** Load balancers ask this for the local instances with an id or a name. The HTTP status tells their worst health. */
function localHealth(call: Call, field: "id" | "name"): Reply {
  const { agent } = call.gateway;
  const subject = subjectOf(call, `service ${field}`);
  const found = agent.services.filter((service) => fold(service[field]) === fold(subject));
  if (found.length === 0) throw new ConsulError(404, `Service${field === "id" ? "Id" : "Name"} ${subject} Not Found`);
  const shapes = found.map((service) => {
    const checks = agent.checks.filter(({ serviceId }) => serviceId === "" || fold(serviceId) === fold(service.id));
    const Checks = checks.map((spec) =>
      checkShape(agent.node.name, { spec }, spec.serviceId === "" ? undefined : service),
    );
    return { AggregatedStatus: worstOf(checks.map(({ status }) => status)), Service: shapeOf(call, service), Checks };
  });
  const worst = worstOf(shapes.map(({ AggregatedStatus }) => AggregatedStatus));
  if (call.query.get("format") === "text")
    return { status: STATUS_CODES[worst], headers: { "content-type": "text/plain" }, body: worst };
  return { ...json(field === "id" ? shapes[0] : shapes), status: STATUS_CODES[worst] };
}

function setMaintenance(call: Call, serviceId: string): Promise<void> {
  if (!call.query.get("enable")) throw badRequest("Missing value for enable");
  const reason = switchOf(call, "enable") ? cutOutput(call.query.get("reason") ?? "") : undefined;
  return call.gateway.agent.setMaintenance(serviceId, reason);
}

const report = (call: Call, status: Status): Promise<void> =>
  call.gateway.agent.report(subjectOf(call, "check ID"), { status, output: call.query.get("note") ?? "" });

function update(call: Call): Promise<void> {
  const { text, output } = readBody(call, (fields) => ({ text: fields.text("Status"), output: fields.text("Output") }));
  const status = statusOf(text);
  if (status === undefined) throw badRequest(`Invalid check status: '${text}'`);
  return call.gateway.agent.report(subjectOf(call, "check ID"), { status, output });
}

export const AGENT_ROUTES: Routes = {
  "/v1/agent/services": { GET: listServices, hasFilter: true },
  "/v1/agent/service/": {
    GET: (call) => json(shapeOf(call, call.gateway.agent.serviceOf(subjectOf(call, "service ID")))),
  },
  "/v1/agent/service/register": change((call) =>
    call.gateway.agent.register(readBody(call, readServiceWithChecks), switchOf(call, "replace-existing-checks")),
  ),
  "/v1/agent/service/deregister/": change((call) =>
    call.gateway.agent.deregisterService(subjectOf(call, "service ID")),
  ),
  "/v1/agent/service/maintenance/": change((call) => setMaintenance(call, subjectOf(call, "service ID"))),
  "/v1/agent/maintenance": change((call) => setMaintenance(call, "")),
  "/v1/agent/health/service/id/": { GET: (call) => localHealth(call, "id") },
  "/v1/agent/health/service/name/": { GET: (call) => localHealth(call, "name") },
  "/v1/agent/checks": { GET: listChecks, hasFilter: true },
  "/v1/agent/check/register": change((call) =>
    call.gateway.agent.register({ services: [], checks: [readBody(call, readCheck)] }),
  ),
  "/v1/agent/check/deregister/": change((call) => call.gateway.agent.deregisterCheck(subjectOf(call, "check ID"))),
  "/v1/agent/check/pass/": change((call) => report(call, "passing")),
  "/v1/agent/check/warn/": change((call) => report(call, "warning")),
  "/v1/agent/check/fail/": change((call) => report(call, "critical")),
  "/v1/agent/check/update/": change(update),
};
