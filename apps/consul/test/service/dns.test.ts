/** Tests the DNS port, and prepared queries across two datacenters. */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import os from "node:os";
import type { Answer } from "dns-packet";
import { silentLogger } from "narses";
import { expect, onTestFinished, test, vi } from "vitest";
import { eventually } from "../../../../test/support/wait.ts";
import { answerMessage } from "../../src/dns/messages.ts";
import { serveDns } from "../../src/dns/server.ts";
import { ask, askOverTcp, dataOf, decoded, exchange, questionOf, type Api } from "../support/api.ts";
import { startGateway, startInProcess, startLoneReplica } from "../support/in-process.ts";

const register = (api: Api, Service: object, Status = "passing", Node = "ext") =>
  api.put("catalog/register", {
    Node,
    Address: "10.0.0.1",
    Service,
    Check: { Name: `of-${JSON.stringify(Service)}`, ServiceID: (Service as { ID: string }).ID, Status },
  });

test("each kind of address gives its own records, and critical instances are left out", async () => {
  const api = await startInProcess();
  const port = await api.dnsPort();
  await register(
    api,
    { ID: "a", Service: "web", Port: 1, Tags: ["v1.2"], Weights: { Passing: 9, Warning: 3 } },
    "warning",
  );
  await register(api, { ID: "b", Service: "web", Port: 2, Address: "2001:db8::1" });
  await register(api, { ID: "c", Service: "web", Port: 3, Address: "10.0.0.3" }, "critical");
  await register(api, { ID: "d", Service: "far", Port: 4, Address: "db.example.com" });
  await register(api, { ID: "e", Service: "odd", Port: 5 }, "passing", "no host name");
  const data = async (name: string, type = "A") => dataOf((await ask(port, `${name}.consul`, type)).answers);
  const v6 = "20010db8000000000000000000000001.addr.dc1";

  expect(await data("WEB.Service")).toEqual(["10.0.0.1"]);
  expect([await data("web.service", "AAAA"), await data(v6, "AAAA")]).toEqual([["2001:db8::1"], ["2001:db8::1"]]);
  expect(await data("v1.2.web.service", "SRV")).toEqual([
    { priority: 1, weight: 3, port: 1, target: "ext.node.dc1.consul" },
  ]);
  expect(await data("_web._tcp", "SRV")).toContainEqual({ priority: 1, weight: 1, port: 2, target: `${v6}.consul` });
  expect((await ask(port, "far.service.consul")).answers).toMatchObject([{ type: "CNAME", data: "db.example.com" }]);
  expect(await data("odd.service", "SRV")).toMatchObject([{ target: "0a000001.addr.dc1.consul" }]);
  const codes = ["ext.node.consul", "service.consul", "x.consul", "web.service.nowhere.consul", "example.com"];
  const answers = await Promise.all(codes.map((name) => ask(port, name, "AAAA")));
  expect(answers.map(({ rcode }) => rcode)).toEqual(["NOERROR", "NOERROR", "NXDOMAIN", "NXDOMAIN", "REFUSED"]);
});

test("a template answers for the names that begin with its own, and the longest one wins", async () => {
  const api = await startInProcess();
  await register(api, { ID: "a", Service: "web", Address: "10.0.0.2" });
  const template = { type: "name_prefix_match" };
  await api.put("query", { name: "", template, service: { service: "${name.full}" } }, "POST");
  await api.put("query", { name: "geo-", template, service: { service: "${name.suffix}" } }, "POST");
  await api.put("query", { name: "ge", service: { service: "consul" } }, "POST");
  await api.put(`query/${(await api.put("query", { service: { service: "web" } }, "POST")).ID}`, "", "DELETE");
  const port = await api.dnsPort();
  const answers = await Promise.all(["web", "geo-web", "ge", "get"].map((name) => ask(port, `${name}.query.consul`)));
  expect(answers.map((answer) => dataOf(answer.answers))).toEqual([["10.0.0.2"], ["10.0.0.2"], ["127.0.0.1"], []]);
});

test("a large answer has the instances that fit, each with its address, and no truncation flag", async () => {
  const api = await startInProcess();
  const port = await api.dnsPort();
  await Promise.all(
    Array.from({ length: 80 }, (_, i) =>
      register(api, { ID: `w${i}`, Service: "web", Address: `10.0.1.${i}`, Port: 80 }),
    ),
  );
  for (const [type, udpPayloadSize, count] of [
    ["A", 512, 29],
    ["A", 4_096, 80],
    ["SRV", 512, 7],
    ["SRV", 8_192, 80],
  ] as const) {
    const edns = udpPayloadSize === 512 ? [] : [{ type: "OPT", name: ".", udpPayloadSize } as Answer];
    const message = await exchange(port, questionOf("web.service.consul", type, edns));
    const { flag_tc, answers = [], additionals = [] } = decoded(message);
    expect([flag_tc, answers.length, message.length <= udpPayloadSize]).toEqual([false, count, true]);
    const targets = answers.flatMap((record) => (record.type === "SRV" ? record.data.target : []));
    expect(additionals.flatMap((record) => (record.type === "A" ? record.name : []))).toEqual(targets);
  }
  const whole = await askOverTcp(port, "web.service.consul", "SRV");
  expect([whole.flag_tc, whole.answers?.length, whole.additionals?.length]).toEqual([false, 80, 80]);
});

test("names stay right beyond the reach of a pointer, and a record that cannot fit sets the flag", async () => {
  const name = "web.service.consul";
  const hosts = Array.from({ length: 2_000 }, (_, i) => `host-${i}.node.consul`);
  const items = hosts.map((target) => ({
    answer: { type: "SRV", name, data: { port: 80, target } } as const,
    additionals: [{ type: "A", name: target, data: "10.0.0.1" } as const],
  }));
  const message = (await answerMessage(questionOf(name, "SRV"), true, () => items))!;
  const { answers = [], additionals = [] } = decoded(message);
  expect([message.length > 65_400, message.length <= 65_535]).toEqual([true, true]);
  expect(additionals.map((record) => record.name)).toEqual(hosts.slice(0, answers.length));

  const answer: Answer = { type: "TXT", name, data: Array(3).fill("x".repeat(200)) };
  const cut = await answerMessage(questionOf(name, "TXT"), false, () => [{ answer, additionals: [] }]);
  expect(decoded(cut!)).toMatchObject({ flag_tc: true, answers: [] });
});

test("an alias under consul comes with its address, and neither a loop nor many aliases are followed far", async () => {
  const api = await startInProcess();
  const port = await api.dnsPort();
  await register(api, { ID: "a", Service: "db", Address: "ext.node.consul" });
  await register(api, { ID: "b", Service: "store", Address: "db.service.consul." });
  await register(api, { ID: "c", Service: "loop", Address: "loop.service.consul" });
  const chain = ["db.service.consul", "ext.node.consul", "10.0.0.1"];
  expect(dataOf((await ask(port, "store.service.consul")).answers)).toEqual(chain);
  expect(dataOf((await ask(port, "store.service.consul", "SRV")).additionals)).toEqual(chain.slice(1));
  expect(dataOf((await ask(port, "loop.service.consul")).answers)).toEqual(["loop.service.consul"]);

  const Tags = Array.from({ length: 10 }, (_, i) => `t${i}`);
  await register(api, { ID: "d", Service: "end", Tags });
  await Promise.all(Tags.map((ID) => register(api, { ID, Service: "many", Address: `${ID}.end.service.consul` })));
  const { answers, additionals } = await askOverTcp(port, "many.service.consul", "SRV");
  expect([answers?.length, additionals?.length]).toEqual([10, 8]);
});

test.runIf(process.platform === "linux")("a wildcard port replies from the asked address, also a new one", async () => {
  const interfaces = vi.spyOn(os, "networkInterfaces").mockReturnValue({});
  const server = await serveDns({ host: "0.0.0.0", port: 0 }, () => "NXDOMAIN", silentLogger);
  const client = createSocket("udp4").bind(0, "127.0.0.1");
  onTestFinished(() => {
    server.close();
    client.close();
    interfaces.mockRestore();
  });
  interfaces.mockReturnValue({ added: [{ address: "127.0.9.9" } as os.NetworkInterfaceInfo] });
  for (const address of ["127.0.0.2", "127.0.9.9"]) {
    await eventually(async () => {
      client.send(questionOf("x.consul"), server.address.port, address);
      const [, sender] = await once(client, "message", { signal: AbortSignal.timeout(200) });
      expect(sender.address).toBe(address);
    });
  }
});

test("a malformed packet gets FORMERR or no answer, and the port goes on", async () => {
  const port = await (await startInProcess()).dnsPort();
  const good = questionOf("consul.service.consul");
  const withBytes = (at: number, ...bytes: number[]) =>
    Buffer.from(good).fill(Buffer.from(bytes), at, at + bytes.length);
  const [pointerLoop, manyQuestions, notUtf8] = [
    withBytes(12, 0xc0, 12),
    withBytes(4, 0xff, 0xff),
    withBytes(13, 0xff),
  ];
  for (const packet of [good.subarray(0, 20), pointerLoop, manyQuestions, notUtf8])
    expect(decoded(await exchange(port, packet))).toMatchObject({ id: 7, rcode: "FORMERR" });
  expect(decoded(await exchange(port, withBytes(2, 0x28))).rcode).toBe("NOTIMP");
  const [tooShort, anAnswer] = [good.subarray(0, 5), withBytes(0, 0, 9, 0x80)];
  expect(decoded(await exchange(port, tooShort, anAnswer, good))).toMatchObject({
    id: 7,
    answers: [{ data: "127.0.0.1" }],
  });
});

test("a prepared query fails over in its order, and a datacenter that is down is named", {
  timeout: 120_000,
}, async () => {
  const [near, far, never] = await Promise.all(
    ["dc1", "dc2", "dc3"].map((datacenter) => startLoneReplica({ datacenter })),
  );
  await never!.replica.stop();
  const peer = [
    { name: "dc3", home: never!.homes[1] },
    { name: "dc2", home: far!.homes[1] },
  ];
  const api = await startGateway(near!.homes[0], { peer });
  const port = await api.dnsPort();
  await eventually(() => api.put("kv/key?dc=dc2", "far"));
  expect([(await api.get("kv/key")).status, (await api.get("kv/key?dc=dc2&raw")).text]).toEqual([404, "far"]);
  await api.put("catalog/register", {
    Datacenter: "dc2",
    Node: "ext",
    Address: "10.2.0.1",
    Service: { Service: "web" },
  });
  await register(api, { ID: "a", Service: "web", Tags: ["canary"] });
  const query = {
    Name: "web",
    Service: { Service: "web", Failover: { NearestN: 1, Datacenters: ["unknown", "dc2"] } },
  };
  const { ID } = await api.put("query", query, "POST");
  expect((await api.get("query/web/execute")).json).toMatchObject({ Datacenter: "dc1", Failovers: 0 });
  await api.put(`query/${ID}`, { ...query, Service: { ...query.Service, Tags: ["!canary"] } });
  expect((await api.get(`query/${ID}/execute`)).json).toMatchObject({
    Datacenter: "dc2",
    Failovers: 2,
    Nodes: [{ Node: { Datacenter: "dc2" } }],
  });
  for (const name of ["web.query.consul", "web.service.dc2.consul"])
    expect(dataOf((await ask(port, name)).answers)).toEqual(["10.2.0.1"]);

  await far!.replica.stop();
  await eventually(async () => expect((await ask(port, "web.service.dc2.consul")).rcode).toBe("SERVFAIL"));
  for (const dc of ["dc2", "dc3"])
    expect(await api.get(`kv/key?dc=${dc}`)).toMatchObject({
      status: 500,
      text: expect.stringMatching(`^No path to datacenter.*${dc}`),
    });
  expect((await api.get("query/web/execute")).json).toMatchObject({ Nodes: [], Failovers: 2 });
  await api.put(`query/${ID}`, "", "DELETE");
  expect((await api.get("query")).json).toEqual([]);
});
