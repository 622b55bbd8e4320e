/** Tests the gateway as an agent: its checks, its memory across a restart, and its settings files. */
import { once } from "node:events";
import { copyFileSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { readCheck } from "../../src/agent/definitions.ts";
import { readSettings, readSettingsFile, loadRegistrations } from "../../src/agent/files.ts";
import { RunningCheck } from "../../src/agent/running-check.ts";
import { Fields } from "../../src/protocol/fields.ts";
import type { Api } from "../support/api.ts";
import { startGateway, startInProcess, startLoneReplica } from "../support/in-process.ts";

async function startTarget(listener: RequestListener) {
  const server = createServer(listener).listen(0, "127.0.0.1");
  const close = () => void server.close().closeAllConnections();
  onTestFinished(close);
  await once(server, "listening");
  return { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, close };
}

/** Returns "STATUS OUTPUT" by the id of each check of a service, as the catalog lists them. */
async function checksOf(api: Api, service: string): Promise<Record<string, string>> {
  const { json } = await api.get(`health/checks/${service}`);
  return Object.fromEntries(
    json.map(({ CheckID, Status, Output }: Record<string, string>) => [CheckID, `${Status} ${Output}`]),
  );
}

function fileWith(content: string | Buffer): string {
  const path = join(temporaryDirectory(), "services.json");
  writeFileSync(path, content);
  return path;
}

test("HTTP and TCP checks follow their targets, and one that hangs holds up no other", {
  timeout: 60_000,
}, async () => {
  const api = await startInProcess();
  const { address, close } = await startTarget(({ url, method, headers }, response) => {
    if (url === "/moved" || url === "/loop")
      response.writeHead(302, { location: url === "/loop" ? url : "/200" }).end();
    else if (url === "/endless") response.write("x".repeat(10_000));
    else if (url !== "/hangs") response.writeHead(Number(url!.slice(1))).end(`${method} ${headers["x-probe"]}`);
  });
  const http = (path: string, more = {}) => ({
    CheckID: path,
    HTTP: `http://${address}/${path}`,
    Interval: "1s",
    ...more,
  });
  const Checks = [
    http("200", { Method: "POST", Header: { "X-Probe": ["yes"] } }),
    ...["429", "503", "moved", "loop", "endless"].map((path) => http(path)),
    http("hangs", { Timeout: "100ms", Status: "passing" }),
    http("hangs", { CheckID: "patient", Timeout: "1h" }),
    { CheckID: "tcp", TCP: address, Interval: "1s" },
  ];
  await api.put("agent/service/register", { Name: "web", Checks });
  await eventually(async () =>
    expect(await checksOf(api, "web")).toEqual({
      200: `passing HTTP POST http://${address}/200: 200 OK Output: POST yes`,
      429: expect.stringMatching(/^warning .*429/),
      503: expect.stringMatching(/^critical .*503/),
      moved: expect.stringMatching(/^passing /),
      loop: expect.stringMatching(/^critical .*stopped after 10 redirects/),
      endless: expect.stringMatching(/^passing .{4096}$/),
      hangs: expect.stringMatching(/^critical .*no answer within 100 ms/),
      patient: "critical ",
      tcp: `passing TCP connect ${address}: Success`,
    }),
  );
  close();
  await eventually(async () => expect((await checksOf(api, "web"))["tcp"]).toMatch(/^critical .*ECONNREFUSED/));
});

test("a check changes its status only after as many results in a row as it asks for", { timeout: 60_000 }, async () => {
  const answers = [500, 200, 500, 500, 500, 200, 200];
  const before: string[] = [];
  const { address } = await startTarget((_, response) => {
    before.push(check.current.status);
    response.writeHead(answers.shift() ?? 200).end();
  });
  const thresholds = { SuccessBeforePassing: 2, FailuresBeforeWarning: 2, FailuresBeforeCritical: 3 };
  const definition = Fields.read({ Name: "c", HTTP: `http://${address}`, Interval: "1s", ...thresholds }, readCheck);
  const hurried = { ...definition, probe: { ...definition.probe, intervalMs: 1 } };
  const check = new RunningCheck(
    hurried,
    { status: "passing", output: "" },
    { onChange: vi.fn(), onAbandoned: vi.fn() },
  );
  onTestFinished(() => check.stop());
  await eventually(() =>
    expect(before.slice(1, 8).join(" ")).toBe("passing passing passing warning critical critical passing"),
  );
});

test("a TTL check turns critical by itself, and a service that stays critical is given up", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const listener = { onChange: vi.fn(), onAbandoned: vi.fn() };
  const definition = Fields.read(
    { name: "alive", service_id: "web", ttl: "10s", DeregisterCriticalServiceAfter: "1s" },
    readCheck,
  );
  const check = new RunningCheck(definition, { status: "critical", output: "" }, listener);
  for (let second = 0; second < 90; second += 9) {
    check.report({ status: "passing", output: `at ${second}` });
    vi.advanceTimersByTime(9_000);
  }
  expect([listener.onChange.mock.calls.length, check.spec("published").output]).toEqual([1, "at 0"]);
  vi.advanceTimersByTime(60_999);
  expect(check.spec("published")).toMatchObject({
    status: "critical",
    output: "TTL expired (last output before timeout follows): at 81",
  });
  expect(listener.onAbandoned).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(listener.onAbandoned).toHaveBeenCalledWith("web");
});

test("a restart keeps registrations, statuses and maintenance, and drops what left the settings file", async () => {
  const { homes } = await startLoneReplica();
  const services = [
    readSettings(dirname(fileWith('{"service": {"name": "db", "port": 5432, "enable_tag_override": true}}'))),
  ];
  const first = await startGateway(homes[0], { services });
  await first.put("agent/service/register", { id: "cluster/a", name: "web", check: { ttl: "1h" } });
  await first.put("agent/check/pass/service:cluster/a?note=fine");
  await first.put("agent/service/maintenance/cluster/a?enable=true");
  const before = await first.get("health/service/web");
  expect((await first.get("catalog/service/db")).json).toMatchObject([
    { ServicePort: 5432, ServiceEnableTagOverride: true },
  ]);
  await first.stop();

  const second = await startGateway(homes[0]);
  expect(await second.get("health/service/web")).toMatchObject({ json: before.json, index: before.index });
  expect((await second.get("catalog/service/db")).json).toEqual([]);
  await second.put("agent/service/deregister/cluster/a");
  expect((await second.get("health/state/any")).json).toMatchObject([{ CheckID: "serfHealth" }]);
});

test("with EnableTagOverride, the catalog's tags stay until the application registers again, as Patroni does", async () => {
  const api = await startInProcess();
  const tags = async () => (await api.get("catalog/service/db")).json[0].ServiceTags;
  await api.put("agent/service/register", { Name: "db", Tags: ["replica"], EnableTagOverride: true });
  const Service = { Service: "db", Tags: ["edited"], EnableTagOverride: true };
  await api.put("catalog/register", { Node: "gateway-0", SkipNodeUpdate: true, Service });
  await api.put("agent/service/register", { Name: "other" });
  expect(await tags()).toEqual(["edited"]);
  await api.put("agent/service/register", { Name: "db", Tags: ["primary"], EnableTagOverride: true });
  expect(await tags()).toEqual(["primary"]);
});

test("the HTTP status of agent/health tells the worst health of the local instances", async () => {
  const api = await startInProcess();
  for (const Status of ["passing", "warning"])
    await api.put("agent/service/register", { ID: Status, Name: "web", Check: { TTL: "1h", Status } });
  const statuses = () =>
    Promise.all(
      ["id/passing", "name/web", "name/none"].map(
        async (path) => (await api.get(`agent/health/service/${path}`)).status,
      ),
    );
  expect(await statuses()).toEqual([200, 429, 404]);
  await api.put("agent/maintenance?enable=true");
  expect(await statuses()).toEqual([503, 503, 404]);
});

test("a gateway opens registrations of format 1, and names a damaged file", async () => {
  const { homes } = await startLoneReplica();
  copyFileSync(new URL("registrations-1.json", import.meta.url), join(homes[0], "registrations.json"));
  const api = await startGateway(homes[0]);
  expect((await api.get("agent/service/web1")).json).toMatchObject({
    Service: "web",
    Tags: ["v1"],
    Meta: { zone: "a" },
  });
  const types = Object.values<{ Type: string }>((await api.get("agent/checks")).json).map(({ Type }) => Type);
  expect(types).toEqual(["ttl", "http", "tcp", "maintenance"]);
  writeFileSync(join(homes[1], "registrations.json"), '{"format":1,"services":[],"checks":[],"checksum":2053994388}');
  expect(loadRegistrations(homes[1])).toEqual({ services: [], checks: [] });
  writeFileSync(join(homes[1], "registrations.json"), '{"format": 1, "serv');
  await expect(startGateway(homes[1])).rejects.toThrow(/registrations\.json cannot be read .* delete it/);
});

test("a gateway cannot take another's node, and the owner repairs changes to its own", {
  timeout: 60_000,
}, async () => {
  const { homes } = await startLoneReplica();
  const owner = await startGateway(homes[0], { node: "n1" });
  await expect(startGateway(homes[1], { node: "N1" })).rejects.toThrow("pass another name to --node");
  const other = await startGateway(homes[1]);
  await owner.put("agent/service/register", { Name: "web" });
  expect((await other.call("PUT", "catalog/deregister", { Node: "n1" })).status).toBe(403);
  await owner.put("catalog/deregister", { Node: "n1" });
  await eventually(async () =>
    expect((await other.get("health/service/web")).json).toMatchObject([
      { Checks: [{ CheckID: "serfHealth", Status: "passing" }] },
    ]),
  );
});

test("a known ID with a new name renames the node, but never the node of another gateway", async () => {
  const { homes } = await startLoneReplica();
  const [first, other] = await Promise.all([startGateway(homes[0], { node: "before" }), startGateway(homes[1])]);
  const names = async () => (await other.get("catalog/nodes")).json.map(({ Node }: { Node: string }) => Node);
  const node = { ID: "11111111-2222-3333-4444-555555555555", Address: "10.0.0.1", Service: { Service: "db" } };
  for (const Node of ["old", "old", "new", "new"]) await first.put("catalog/register", { ...node, Node });
  await other.put("catalog/register", { ...node, Node: "copy" });
  expect((await first.call("PUT", "catalog/register", { ...node, Node: "gateway-1" })).status).toBe(403);
  expect(await names()).toEqual(["before", "copy", "gateway-1", "new"]);

  await first.stop();
  await startGateway(homes[0], { node: "after" });
  expect(await names()).toEqual(["after", "copy", "gateway-1", "new"]);
});

describe("a settings file", () => {
  const text = '\ufeff{"services": [{"name": "wéb", "checks": [{"ttl": "5s"}, {"tcp": ":80", "interval": "5s"}]}]}\r\n';

  test.each(["utf8", "utf16le"] as const)("is read in %s with a byte order mark", (encoding) => {
    expect(readSettingsFile(fileWith(Buffer.from(text, encoding))).checks.map(({ id }) => id)).toEqual([
      "service:wéb:1",
      "service:wéb:2",
    ]);
  });

  test.each([
    ['service { name = "web" }', "HCL is not read"],
    ['{"service": {"name": "web", "prot": 80}}', "the field service.prot"],
    ['{"services": [{"name": "web", "port": "80"}]}', "services[0].Port must be a whole number"],
    ['{"check": {"name": "c", "args": ["/bin/true"], "interval": "1s"}}', "script checks"],
  ])("%s is refused with its cause", (content, cause) => {
    const path = fileWith(content);
    expect(() => readSettingsFile(path)).toThrow(new RegExp(`^--services ${path}: `));
    expect(() => readSettingsFile(path)).toThrow(cause);
  });
});
