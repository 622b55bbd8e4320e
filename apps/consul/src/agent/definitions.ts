/** Reads the services and checks that are registered with the agent, from requests and from settings files. */
import { validateHeaderName, validateHeaderValue } from "node:http";
import { isIP } from "node:net";
import { NS_PER_MS } from "../protocol/durations.ts";
import { badRequest, unsupported } from "../protocol/errors.ts";
import { undecodable, type Fields } from "../protocol/fields.ts";
import { checkSize, readService, readStatus } from "../protocol/registrations.ts";
import { GATEWAY_SERVICE, HEARTBEAT_CHECK } from "../state-machine/catalog-records.ts";
import { compareText, fold } from "../state-machine/names.ts";
import type { Pairs, ServiceSpec, Status } from "../state-machine/operations.ts";

/** A check with a shorter interval runs at this one, as in Consul. */
const INTERVAL_MS_MIN = 1_000;
/** A probe without a timeout of its own fails after this long, as in Consul. */
const PROBE_TIMEOUT_MS = 10_000;
/** A service is not removed before it has been critical for this long, as in Consul. */
const DEREGISTER_MS_MIN = 60_000;
/** The longest time that a timer of Node can wait, which is about 24 days. A longer duration counts as this one. */
const DURATION_MS_MAX: number = 2 ** 31 - 1;

/** Each of these applies only to some kinds of check. Consul accepts them on the others, where they change nothing. */
const PROBE_SETTINGS = [
  ...["Interval", "Timeout", "SuccessBeforePassing", "FailuresBeforeWarning", "FailuresBeforeCritical"],
  ...["Method", "Header", "Body", "DisableRedirects", "TLSSkipVerify", "TLSServerName"],
  ...["Shell", "GRPCUseTLS", "H2PingUseTLS"],
];

export interface Schedule {
  readonly intervalMs: number;
  readonly timeoutMs: number;
  /** The number of equal results in a row that change the status. */
  readonly successesToPass: number;
  readonly failuresToWarn: number;
  readonly failuresToFail: number;
}

export interface HttpProbe extends Schedule {
  readonly type: "http";
  readonly url: string;
  readonly method: string;
  readonly headers: Pairs<readonly string[]>;
  readonly body: string;
  readonly skipsVerification: boolean;
  readonly serverName: string;
  readonly followsRedirects: boolean;
}

export interface TcpProbe extends Schedule {
  readonly type: "tcp";
  readonly host: string;
  readonly port: number;
}

export type Probe =
  HttpProbe | TcpProbe | { readonly type: "ttl"; readonly ttlMs: number } | { readonly type: "maintenance" };

export interface CheckDefinition {
  readonly id: string;
  readonly name: string;
  readonly serviceId: string;
  readonly notes: string;
  /** The status with which the check starts. */
  readonly status: Status;
  readonly probe: Probe;
  /** With 0, the service is never removed. */
  readonly deregisterAfterMs: number;
  /** The registration's own limit on the length of the output. */
  readonly outputLength?: number;
}

export interface Definitions {
  readonly services: readonly ServiceSpec[];
  readonly checks: readonly CheckDefinition[];
}

const invalid = (problem: string): Error => badRequest(`Invalid check: ${problem}`);

const millisecondsIn = (fields: Fields, name: string): number =>
  Math.min(DURATION_MS_MAX, Math.ceil((fields.duration(name) ?? 0) / NS_PER_MS));

function readSchedule(fields: Fields): Schedule {
  const failuresToFail = fields.integer("FailuresBeforeCritical");
  return {
    intervalMs: Math.max(INTERVAL_MS_MIN, millisecondsIn(fields, "Interval")),
    timeoutMs: millisecondsIn(fields, "Timeout") || PROBE_TIMEOUT_MS,
    successesToPass: fields.integer("SuccessBeforePassing"),
    failuresToWarn: fields.integer("FailuresBeforeWarning") || failuresToFail,
    failuresToFail,
  };
}

function readHeaderValues(values: unknown, path: string): readonly string[] {
  if (values === null) return [];
  if (Array.isArray(values) && values.every((value) => typeof value === "string")) return values;
  throw undecodable(`${path} must be a list of strings`);
}

function readHttp(fields: Fields): HttpProbe {
  const url = fields.text("HTTP");
  if (!URL.canParse(url) || !/^https?:$/.test(new URL(url).protocol))
    throw invalid("HTTP must be a URL that begins with http:// or https://");
  const method = fields.text("Method") || "GET";
  const headers = fields.map("Header", readHeaderValues);
  try {
    validateHeaderName(method);
    for (const [name, values] of headers) {
      validateHeaderName(name);
      for (const value of values) validateHeaderValue(name, value);
    }
  } catch (error) {
    throw invalid(`the Method or a Header is not valid in HTTP (${(error as Error).message})`);
  }
  return {
    type: "http",
    url,
    method,
    headers,
    body: fields.text("Body"),
    skipsVerification: fields.flag("TLSSkipVerify"),
    serverName: fields.text("TLSServerName"),
    followsRedirects: !fields.flag("DisableRedirects"),
    ...readSchedule(fields),
  };
}

function readTcp(fields: Fields): TcpProbe {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]*)):(\d{1,5})$/.exec(fields.text("TCP")) ?? [];
  if (port === undefined || Number(port) > 65_535) throw invalid("TCP must be HOST:PORT");
  return { type: "tcp", host: bracketed ?? (plain || "localhost"), port: Number(port), ...readSchedule(fields) };
}

function readProbe(fields: Fields): Probe {
  if (["Args", "ScriptArgs", "Script", "DockerContainerID"].some((name) => fields.isSet(name)))
    throw unsupported("script checks", "let the script update a TTL check instead");
  for (const name of ["GRPC", "UDP", "H2PING", "OSService", "AliasService", "AliasNode"])
    if (fields.isSet(name)) throw unsupported(`checks with ${name}`, "use an HTTP, TCP or TTL check");
  fields.ignore(...PROBE_SETTINGS);
  const kinds = ["HTTP", "TCP", "TTL"].filter((name) => fields.isSet(name));
  if (kinds.length > 1) throw invalid(`${kinds.join(" and ")} cannot both be specified`);
  if (kinds[0] === "HTTP" || kinds[0] === "TCP") {
    if (millisecondsIn(fields, "Interval") === 0) throw invalid("Interval must be > 0 for Script, HTTP, or TCP checks");
    return kinds[0] === "HTTP" ? readHttp(fields) : readTcp(fields);
  }
  const ttlMs = millisecondsIn(fields, "TTL");
  if (ttlMs === 0) throw invalid("TTL must be > 0 for TTL checks");
  return { type: "ttl", ttlMs };
}

function readCheckBody(fields: Fields, id: string, serviceId: string): CheckDefinition {
  if (fold(id) === fold(HEARTBEAT_CHECK)) throw invalid(`the id ${HEARTBEAT_CHECK} belongs to the gateway itself`);
  const deregisterAfterMs = millisecondsIn(fields, "DeregisterCriticalServiceAfter");
  const outputLength = fields.integer("OutputMaxSize");
  fields.ignore("Token");
  return checkSize("check", {
    id,
    name: fields.text("Name"),
    serviceId,
    notes: fields.text("Notes"),
    status: readStatus(fields),
    probe: readProbe(fields),
    deregisterAfterMs: deregisterAfterMs && Math.max(DEREGISTER_MS_MIN, deregisterAfterMs),
    ...(outputLength > 0 && { outputLength }),
  });
}

/** Reads a check that is registered by itself. */
export function readCheck(fields: Fields): CheckDefinition {
  const name = fields.text("Name");
  if (name === "") throw badRequest("Missing check name");
  const [id, checkId] = [fields.text("ID"), fields.text("CheckID")];
  return readCheckBody(fields, id || checkId || name, fields.text("ServiceID"));
}

/** Returns the tags under which Consul lists an IP address, such as "lan_ipv4". */
export const tagsOfAddress = (address: string): string[] =>
  isIP(address) === 0 ? [] : ["lan", "wan"].map((network) => `${network}_ipv${isIP(address)}`);

function withDefaultAddresses(spec: ServiceSpec): ServiceSpec {
  const defaults = tagsOfAddress(spec.address).map((tag) => [tag, [spec.address, spec.port] as const] as const);
  const taggedAddresses = [...new Map([...defaults, ...spec.taggedAddresses])].sort(([a], [b]) => compareText(a, b));
  return { ...spec, taggedAddresses };
}

/** Reads a service with its checks. */
export function readServiceWithChecks(fields: Fields): Definitions {
  const spec = withDefaultAddresses(readService(fields, "Name"));
  if (fold(spec.id) === GATEWAY_SERVICE)
    throw badRequest(`the service id ${GATEWAY_SERVICE} belongs to the gateway itself`);
  // Consul's agent shows this token to its servers. A gateway signs with its own key instead.
  fields.ignore("Token");
  const read = (check: Fields): CheckDefinition => {
    check.ignore("ServiceID");
    const [id, checkId] = [check.text("ID"), check.text("CheckID")];
    return readCheckBody(check, checkId || id, spec.id);
  };
  const given = [fields.object("Check", read) ?? [], fields.objects("Checks", read)].flat();
  const checks = given.map((check, index) => ({
    ...check,
    id: check.id || `service:${spec.id}${given.length > 1 ? `:${index + 1}` : ""}`,
    name: check.name || `Service '${spec.name}' check`,
  }));
  return { services: [spec], checks };
}

export const joinDefinitions = (parts: readonly Definitions[]): Definitions => ({
  services: parts.flatMap(({ services }) => services),
  checks: parts.flatMap(({ checks }) => checks),
});
