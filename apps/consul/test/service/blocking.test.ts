/** Tests when blocking queries wake. */
import { connect } from "node:net";
import { expect, test } from "vitest";
import { eventually } from "../../../../test/support/wait.ts";
import { Api } from "../support/api.ts";
import { startGateway, startInProcess, startLoneReplica } from "../support/in-process.ts";

const register = (ID: string, Tags: string[] = [], Port = 80) => ({
  Node: "ext",
  Address: "10.0.0.1",
  Service: { ID, Service: "web", Tags, Port },
});
const waitsFor = (api: Api, count: number) => eventually(async () => expect(await api.waitingQueries()).toBe(count));

test("a query sleeps through changes beside its result, and wakes for a change by another gateway", async () => {
  const { homes } = await startLoneReplica();
  const [api, other] = [await startGateway(homes[0]), await startGateway(homes[1])];
  for (const key of ["dir/a", "key", "keys", "doomed/x"]) await other.put(`kv/${key}`, "1");
  await other.put("catalog/register", register("blue", ["blue"]));
  const cases: [path: string, change: () => Promise<unknown>][] = [
    ["kv/key?raw", () => other.put("kv/key", "2")],
    ["kv/missing?stale", () => other.put("kv/missing", "here")],
    ["kv/dir/?keys", () => other.put("kv/dir/b", "1")],
    ["kv/doomed/x?consistent", () => other.put("kv/doom?recurse", "", "DELETE")],
    ["kv/dir/b?recurse", () => other.put("kv/dir/b", "2")],
    ["health/service/WEB?tag=blue", () => other.put("catalog/register", register("blue", ["blue"], 81))],
    ["catalog/services?stale", () => other.put("catalog/register", register("green", ["green"]))],
    ["session/node/gateway-1?stale", () => other.put("session/create")],
  ];
  let noise = 0;
  for (const [path, change] of cases) {
    await api.get("kv/key");
    const before = await api.get(path);
    const waking = api.get(`${path}&index=${before.index}`);
    await waitsFor(api, 1);
    noise++;
    await other.put("kv/keys", "", "DELETE");
    for (const key of ["keys", "dir/a"]) await other.put(`kv/${key}`, String(noise));
    await other.put("catalog/register", register("plain", [], noise));
    await api.put("session/create");
    expect(await api.waitingQueries(), path).toBe(1);
    await change();
    const after = await waking;
    expect(after.index, path).toBeGreaterThan(before.index);
    expect([after.status, after.text], path).not.toEqual([before.status, before.text]);
    expect(after.text, path).toBe((await api.get(path)).text);
  }
});

test("a wait without an index does not block, and an old index is answered at once", async () => {
  const api = await startInProcess();
  await api.put("kv/key", "1");
  const { index, json } = await api.get("kv/key?wait=10m");
  expect(index).toBe(json[0].ModifyIndex);
  expect((await api.get(`kv/key?index=${index - 1}`)).index).toBe(index);
  expect((await api.get(`kv/key?index=${index}&wait=0.001s`)).index).toBe(index);
});

test("the gateway frees the queries of clients that have gone, and wakes all the others", async () => {
  const api = await startInProcess();
  const [staying, leaving] = [new Api(api.address), new Api(api.address)];
  const { index } = await api.get("kv/key");
  const answers = Array.from({ length: 100 }, (_, i) =>
    staying.get(`kv/key?index=${index}&${i % 2 ? "recurse" : "stale"}`),
  );
  for (let i = 0; i < 100; i++) leaving.get(`kv/key${i % 2 ? i : ""}?index=${index}`).catch(() => undefined);
  const pipelining = connect(Number(api.address.split(":")[1]), "127.0.0.1");
  pipelining.write(`GET /v1/kv/key?index=${index} HTTP/1.1\r\nHost: localhost\r\n\r\n`.repeat(20));
  await waitsFor(api, 220);
  pipelining.destroy();
  leaving.close();
  await waitsFor(api, 100);
  await api.put("kv/key", "now");
  expect(new Set((await Promise.all(answers)).map(({ json }) => json[0].Value))).toEqual(new Set([btoa("now")]));
  expect(await api.waitingQueries()).toBe(0);
});

test("without a quorum, only stale reads are answered, and they say how old they are", {
  timeout: 120_000,
}, async () => {
  const { homes, replica } = await startLoneReplica();
  const api = await startGateway(homes[0]);
  await api.put("kv/key", "1");
  const waiting = api.get(`kv/key?index=${(await api.get("kv/key")).index}`);
  await waitsFor(api, 1);
  await replica.stop();
  const failing = [waiting, api.get("kv/key"), api.call("PUT", "kv/key", "2")];
  for (const { status, text } of await Promise.all(failing))
    expect([status, text]).toEqual([500, expect.stringMatching(/^No cluster leader/)]);
  const { text, headers } = await api.get("kv/key?raw&stale");
  expect([text, headers["x-consul-knownleader"], (await api.get("status/leader")).json]).toEqual(["1", "false", ""]);
  expect(Number(headers["x-consul-lastcontact"])).toBeGreaterThanOrEqual(5_000);
});

test("forgotten deletions move the index only of the prefixes that they have changed", {
  timeout: 60_000,
}, async () => {
  const api = await startInProcess();
  for (const key of ["quiet/a", "busy/a", "busy/b"]) await api.put(`kv/${key}`, "x");
  const indexOf = async (prefix: string, more = "") => (await api.get(`kv/${prefix}/?recurse${more}`)).index;
  const [quiet, empty, busy] = [await indexOf("quiet"), await indexOf("empty"), await indexOf("busy")];
  await api.put("kv/busy/a", "", "DELETE");
  const churn = Array.from({ length: 128 }, (_, i) => ({
    KV: { Verb: i < 64 ? "set" : "delete", Key: `job/${i % 64}` },
  }));
  await Promise.all(Array.from({ length: 65 }, () => api.put("txn", churn)));
  expect([await indexOf("quiet"), await indexOf("empty")]).toEqual([quiet, empty]);
  expect(await indexOf("busy")).toBeGreaterThan(busy);
  // This client has seen more at another gateway, so it must not wait for a deletion that has already happened.
  expect(await indexOf("quiet", `&index=${quiet + 1}`)).toBeGreaterThan(quiet + 1);
});
