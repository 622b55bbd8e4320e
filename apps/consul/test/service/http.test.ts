/** Tests what an HTTP client sees after bad input, and with tokens. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readTokens } from "@narses/cli";
import { expect, test } from "vitest";
import { upload, UPLOADS } from "../../../../test/support/upload.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { parseDuration } from "../../src/protocol/durations.ts";
import { startInProcess } from "../support/in-process.ts";

const NO_SESSION = "11111111-1111-1111-1111-111111111111";
const service = (more: object) => ({ Name: "web", ...more });

const REFUSALS: [request: string, body: unknown, status: number, text: string][] = [
  ["PUT kv/k?flags=18446744073709551616", "", 500, "value out of range"],
  ["PUT kv/k?flags=-1", "", 500, "invalid syntax"],
  ["PUT kv/k?cas=1&acquire=x", "", 400, "Conflicting flags"],
  [`PUT kv/k?acquire=${NO_SESSION}`, "", 500, `invalid session "${NO_SESSION}"`],
  [`PUT kv/${"k".repeat(4_097)}`, "", 400, "the most is 4096"],
  ["PUT kv/%ff", "", 400, "UTF-8"],
  ["POST kv/k", "", 405, "method POST not allowed"],
  ["GET kv/k?index=x", undefined, 400, "Invalid index"],
  ["GET kv/k?index=1&wait=5", undefined, 400, "Invalid wait time"],
  ["GET kv/k?stale&consistent", undefined, 400, "conflicting semantics"],
  ["PUT txn", "[{", 400, "Request decode failed"],
  ["PUT txn", "[".repeat(200_000), 400, "Request decode failed"],
  ["PUT txn", [{ KV: { Verb: "set", Key: "k", Value: "!" } }], 400, "not base64"],
  ["PUT txn", [{ KV: { Verb: "set", Key: "k", Value: btoa("x".repeat(524_289)) } }], 413, "too large"],
  ["PUT txn", [{ Node: { Verb: "get" } }], 400, "transactions on nodes"],
  ["PUT session/create", "{", 400, "Request decode failed"],
  ["PUT session/create", { Checks: ["none"] }, 500, "Missing check 'none' registration"],
  ["PUT agent/service/register", "", 400, "Request decode failed: EOF"],
  ["PUT agent/service/register", service({ Port: 65_536 }), 400, "Port must be"],
  [
    "PUT agent/service/register",
    `{"Name":"web","Extra":${"[".repeat(9_000)}${"]".repeat(9_000)}}`,
    400,
    "the field Extra",
  ],
  ["PUT agent/service/register", service({ Tags: ["x".repeat(50_000)] }), 400, "the most is 49152"],
  ["PUT agent/service/register", service({ Connect: { SidecarService: {} } }), 400, "the service mesh"],
  ["PUT agent/service/register", service({ Check: { Args: ["/bin/true"], Interval: "1s" } }), 400, "script checks"],
  ["PUT agent/service/register", service({ Check: { HTTP: "file:///tmp/x", Interval: "1s" } }), 400, "must be a URL"],
  ["PUT agent/service/register", service({ Checks: Array(33).fill({ TTL: "1s" }) }), 400, "at most 32 checks"],
  ["PUT agent/check/register", { Name: "serfHealth", TTL: "1s" }, 400, "belongs to the gateway"],
  ["PUT agent/check/register", { Name: "c", ServiceID: "none", TTL: "1s" }, 404, 'ServiceID "none" does not exist'],
  ["PUT agent/check/pass/none", "", 404, 'Unknown check ID "none"'],
  ["PUT agent/force-leave/gateway-0", "", 500, "is alive"],
  ["POST query", { Service: { Service: "web" }, Template: { Regexp: "^a" } }, 400, "the field Template.Regexp"],
  [
    "POST query",
    { Service: { Service: "${match(1)}" }, Template: { Type: "name_prefix_match" } },
    400,
    "this variable",
  ],
  ["PUT agent/service/register", service({ Namespace: "team" }), 400, "the field Namespace"],
  ["GET query/none/execute", undefined, 404, "Query not found"],
  ["GET session/list?filter=Name==a", undefined, 400, "the option ?filter"],
  ["GET catalog/nodes?near=_agent", undefined, 400, "the option ?near"],
  ["GET agent/connect/ca/roots", undefined, 501, "the service mesh"],
  ["PUT acl/bootstrap", "", 501, "--tokens"],
  ["PUT agent/token/default", "", 501, "--tokens"],
  ["GET snapshot", undefined, 501, "narses-consul snapshot save"],
];

test("bad input is refused with its cause, and changes nothing", async () => {
  const api = await startInProcess();
  const before = await api.get("agent/self");
  for (const [request, body, status, text] of REFUSALS) {
    const [method, path] = request.split(" ") as [string, string];
    expect(await api.call(method, path, body), request.slice(0, 80)).toMatchObject({
      status,
      text: expect.stringContaining(text),
    });
  }
  for (const how of UPLOADS)
    expect(await upload("PUT", `http://${api.address}/v1/kv/k`, how)).toMatch(/^HTTP\/1.1 413 .*max size: 524288/s);
  expect((await api.call("GET", "kv/k", undefined, { origin: "https://example.com" })).status).toBe(403);
  expect((await api.get("agent/self")).json).toEqual(before.json);
});

test("flags above 2^63 and the largest value keep every bit, also in a transaction", async () => {
  const api = await startInProcess();
  const value = "abcd".repeat(128 << 10);
  await api.put("kv/a?flags=16210313421097356768", value);
  const txn = `[{"kv":{"verb":"set","key":"b","flags":18446744073709551615,"value":"${btoa(value)}"}},{"KV":{"Verb":"get-tree"}}]`;
  const { text, json } = await api.call("PUT", "txn?pretty", txn);
  expect(text.match(/(?<="Flags": )\d+/g)).toEqual([
    "18446744073709551615",
    "16210313421097356768",
    "18446744073709551615",
  ]);
  expect(json.Results.map(({ KV }: { KV: { Value: string } }) => KV.Value && atob(KV.Value) === value)).toEqual([
    null,
    true,
    true,
  ]);
});

test("fields that change no answer are accepted, and a check keeps its own limit on the output", async () => {
  const api = await startInProcess();
  const Checks = [
    { CheckID: "ttl", TTL: "1h", FailuresBeforeCritical: 3, ServiceID: "web", OutputMaxSize: 4 },
    { TCP: api.address, Interval: "1h", TLSSkipVerify: true, Method: "GET", OutputMaxSize: 4_096 },
  ];
  await api.put(
    "agent/service/register",
    service({ token: "any", Namespace: "default", Meta: { zone: null }, Checks }),
  );
  await api.put("agent/check/pass/ttl?note=123456");
  expect((await api.get("agent/service/web")).json.Meta).toEqual({ zone: "" });
  expect((await api.get("agent/checks")).json.ttl.Output).toBe("1234");
  await api.put("catalog/register", { Node: "ext", Address: "10.0.0.1", WriteRequest: { Token: "any" } });
});

test("the root page answers, and the gateway's statistics name the leader", async () => {
  const api = await startInProcess();
  expect((await fetch(`http://${api.address}/`)).status).toBe(200);
  expect((await api.get("agent/self")).json.Stats.consul.leader_addr).toBe(api.address);
});

test("get-or-empty answers for a missing key, alone and beside a write", async () => {
  const api = await startInProcess();
  const read = { KV: { Verb: "get-or-empty", Key: "k" } };
  const empty = { KV: { Key: "k", Value: null, Flags: 0, LockIndex: 0, CreateIndex: 0, ModifyIndex: 0 } };
  expect((await api.put("txn", [read])).Results).toEqual([empty]);
  const { Results } = await api.put("txn", [read, { KV: { Verb: "set", Key: "k", Value: "eA==" } }, read]);
  expect(Results).toMatchObject([empty, {}, { KV: { Value: "eA==" } }]);
});

test("a read with doubled slashes is redirected, unless a key was written with them", async () => {
  const api = await startInProcess();
  await api.put("kv/config/a%3F", "clean");
  for (const [path, target] of [
    ["kv//config/a%3F", "kv/config/a%3F"],
    ["kv/config/.//?recurse=1", "kv/config/?recurse=1"],
    ["kv?keys=1", "kv/?keys=1"],
    ["/catalog//nodes", "catalog/nodes"],
  ] as const)
    expect(await api.get(path)).toMatchObject({ status: 301, headers: { location: `/v1/${target}` } });
  expect((await api.get("kv/config//none")).status).toBe(404);
  await api.put("kv/config//a%3F", "doubled");
  expect((await api.get("kv/config//a%3F?raw")).text).toBe("doubled");
  await api.put("kv/config/a%3F", "", "DELETE");
  expect((await api.get("kv//config/a%3F")).status).toBe(301);
});

test("names that mean something to JavaScript stay plain names", async () => {
  const api = await startInProcess();
  await api.put("agent/service/register", '{"Name":"__proto__","Tags":["\\ud800"],"Meta":{"__proto__":"x"}}');
  expect((await api.get("catalog/services")).text).toBe('{"__proto__":["\ufffd"],"consul":[]}');
  expect((await api.get("agent/services")).text).toContain('"Meta":{"__proto__":"x"}');
});

test("with tokens, a reader may only read, and a client without a known token may do nothing", async () => {
  const [reader, writer, file] = ["r".repeat(24), "w".repeat(24), join(temporaryDirectory(), "tokens")];
  writeFileSync(file, `reader ${reader}\nwriter ${writer}\n`, { mode: 0o600 });
  const api = await startInProcess({ tokens: readTokens(file) });
  const statusesWith = async (headers: object) => {
    const txn = (Verb: string) => api.call("PUT", "txn", [{ KV: { Verb, Key: "k" } }], headers);
    const calls = [
      api.call("GET", "catalog/nodes", undefined, headers),
      txn("get-tree"),
      txn("set"),
      api.call("DELETE", "kv/k", "", headers),
    ];
    return (await Promise.all(calls)).map(({ status }) => status);
  };
  expect(await statusesWith({})).toEqual([403, 403, 403, 403]);
  expect(await statusesWith({ "x-consul-token": "x".repeat(24) })).toEqual([403, 403, 403, 403]);
  expect(await statusesWith({ "x-consul-token": reader })).toEqual([200, 200, 403, 403]);
  expect(await statusesWith({ authorization: `Bearer ${writer}` })).toEqual([200, 200, 200, 200]);
});

test.each([
  ["15.0s", 15e9],
  ["1.7195606231689453s", 1_719_560_623],
  ["1h30m", 5_400e9],
  ["15000ms", 15e9],
  ["15", undefined],
  ["1s ", undefined],
  ["", undefined],
])("the duration %j has %s nanoseconds", (text, ns) => expect(parseDuration(text)).toBe(ns));
