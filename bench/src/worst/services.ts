/** The most expensive valid requests to the services for etcd, ZooKeeper and Consul clients. */
import { once } from "node:events";
import { request, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { finished } from "node:stream/promises";
import { freePorts } from "@narses/cli";
import { field, GrpcConnection } from "../load/grpc.ts";
import { encoded, Session, type Field } from "../load/zookeeper-client.ts";
import type { Processes } from "./processes.ts";
import type { Subject, WorstRequest } from "./subject.ts";

const times = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i));
const together = async (answers: readonly Promise<string>[]): Promise<string> =>
  [...new Set(await Promise.all(answers))].sort().join(", ");

/** Sends requests one after the other. @throws RangeError if one is refused. */
async function must(count: number, send: (i: number) => Promise<string>): Promise<void> {
  for (let i = 0; i < count; i++) {
    const answer = await send(i);
    if (answer !== "ok") throw new RangeError(`an ordinary request got the answer ${answer}`);
  }
}

/** Starts four replicas and one gateway, which both clients share. Returns the gateway's address. */
async function startService(processes: Processes, name: string, ...flags: readonly string[]): Promise<string> {
  const script = `apps/${name}/bin/narses-${name}.js`;
  await processes.startReplicas(script, ["--replicas", "4"]);
  const address = `127.0.0.1:${await freePorts(1)}`;
  const home = join(processes.cluster, "gateway-0");
  await processes.start(script, ["gateway", "--home", home, "--listen", address, "--log-level", "error", ...flags]);
  return address;
}

async function open(method: string, url: string, body: unknown): Promise<IncomingMessage> {
  const call = request(url, { method, agent: false }).end(typeof body === "object" ? JSON.stringify(body) : body);
  return ((await once(call, "response")) as [IncomingMessage])[0];
}

/** The answer is read and dropped, so that this process does not delay the second client. */
async function http(method: string, url: string, body?: unknown): Promise<string> {
  const response = await open(method, url, body);
  await finished(response.resume());
  return response.statusCode === 200 ? "ok" : `HTTP ${response.statusCode}`;
}

function etcdRequests(address: string, grpc: GrpcConnection, tiny: boolean): readonly WorstRequest[] {
  const [keys, values] = tiny ? [250, 2] : [20_000, 64];
  const post = (path: string, body: object): Promise<string> => http("POST", `http://${address}/v3/${path}`, body);
  const txn = (success: object[], compare: object[] = []): Promise<string> => post("kv/txn", { compare, success });
  const under = (prefix: string): object => ({ key: btoa(`${prefix}/`), range_end: btoa(`${prefix}0`) });
  const put = (key: string, more = {}): object => ({ request_put: { key: btoa(key), ...more } });
  const nested = (width: number): Promise<string> =>
    txn(times(width, (i) => ({ request_txn: { success: times(width, (k) => put(`n/${i}/${k}`)) } })));
  const putLarge = (i: number): Promise<string> => txn([put(`l/${i}`, { value: btoa("x".repeat(1_500_000)) })]);
  const fill = async (): Promise<void> => {
    await must(1, () => post("lease/grant", { ID: 1, TTL: 3_600 }));
    await must(keys / 125, (i) => txn(times(125, (k) => put(`s/${i}/${k}`, { value: btoa(`${k}`), lease: 1 }))));
  };
  const replay = async (): Promise<string> => {
    await must(1, () => txn([put("the-end--")]));
    const create_request = { key: btoa("\0"), range_end: btoa("\0"), start_revision: 1, prev_kv: true };
    let tail = "";
    for await (const chunk of await open("POST", `http://${address}/v3/watch`, { create_request })) {
      tail = tail.slice(-16) + String(chunk);
      if (tail.includes(btoa("the-end--"))) return "ok";
    }
    return "ended early";
  };
  const large = Buffer.concat([field(1, Buffer.from("l/")), field(2, Buffer.from("l0"))]);
  const comparisons = times(128, () => ({ ...under("l"), target: "VALUE", result: "GREATER" }));
  return [
    { name: "a put of 1.5 MB", send: () => putLarge(0) },
    { name: "a transaction of 1,600 nested puts", send: () => nested(40) },
    { name: "a transaction of 4,096 nested puts", send: () => nested(64) },
    {
      name: `a gRPC range over ${values} values of 1.5 MB`,
      prepare: () => must(values, putLarge),
      send: () => grpc.call("/etcdserverpb.KV/Range", large).then(() => "ok"),
    },
    { name: "16 such ranges at once, as JSON", send: () => together(times(16, () => post("kv/range", under("l")))) },
    { name: "a transaction of 128 such ranges", send: () => txn(times(128, () => ({ request_range: under("l") }))) },
    { name: "a write that compares them 128 times", send: () => txn([put("k")], comparisons) },
    {
      name: "a write that copies them all",
      send: () => txn(times(values, (i) => put(`l/${i}`, { ignore_value: true }))),
    },
    { name: "a deletion that returns them all", send: () => post("kv/deleterange", { ...under("l"), prev_kv: true }) },
    {
      name: `a range that sorts ${keys} keys by value`,
      prepare: fill,
      send: () => post("kv/range", { ...under("s"), sort_target: "VALUE", sort_order: "DESCEND" }),
    },
    { name: "the hash of all keys", send: () => post("maintenance/hashkv", {}) },
    { name: `the end of a lease with ${keys} keys`, send: () => post("lease/revoke", { ID: 1 }) },
    { name: "a watch of the whole history", send: replay },
    {
      name: "a compaction of the whole history",
      async send() {
        const status = await json(await open("POST", `http://${address}/v3/maintenance/status`, {}));
        return post("kv/compaction", {
          revision: (status as { header: { revision: string } }).header.revision,
          physical: true,
        });
      },
    },
  ];
}

export const ETCD: Subject = {
  name: "etcd",
  async start(processes, tiny) {
    const address = await startService(processes, "etcd");
    const [first, second] = [new GrpcConnection(address), new GrpcConnection(address)];
    return {
      requests: etcdRequests(address, first, tiny),
      bystander: () => second.call("/etcdserverpb.KV/Put", field(1, Buffer.from("z"))),
      close: () => Promise.resolve([first.close(), second.close()]),
    };
  },
};

const OP = {
  CREATE: 1,
  GET_DATA: 4,
  SET_DATA: 5,
  SET_ACL: 7,
  CHILDREN: 8,
  CHECK: 13,
  MULTI: 14,
  MULTI_READ: 22,
  SET_WATCHES: 101,
  COUNT: 104,
  CLOSE: -11,
};
const [FALSE, TRUE] = [[Buffer.of(0)], [Buffer.of(1)]];
const ANYONE = [31, "world", "anyone"];

function zooKeeperRequests(session: Session, tiny: boolean): readonly WorstRequest[] {
  const [nodes, reads] = tiny ? [500, 64] : [20_000, 4_096];
  const call = (op: number, fields: readonly Field[]): Promise<string> =>
    session.call(op, fields.flatMap(encoded)).then(
      () => "ok",
      (error: Error) => `error ${error.message.split(": ")[1]}`,
    );
  const multi = (op: number, count: number, part: (i: number) => Field[], outer = OP.MULTI): Promise<string> =>
    call(outer, [...times(count, (i) => [op, FALSE, -1, ...part(i)]).flat(), -1, TRUE, -1]);
  const node = (path: string, flags = 0, data = ""): Field[] => [path, data, 1, ...ANYONE, flags];
  const acl = [2_701, ...times(2_700, (i) => [1, "ip", `1.1.${i >> 6}.${i & 63}`]).flat(), ...ANYONE];
  const longAcl = async (): Promise<void> => {
    await must(1, () => call(OP.CREATE, node("/a")));
    await must(1, () => multi(OP.CREATE, 128, (i) => node(`/a/${i}`, 1)));
    await must(1, () => call(OP.SET_ACL, ["/a", ...acl, -1]));
  };
  return [
    { name: "a node of 1 MB", send: () => call(OP.CREATE, node("/l", 0, "x".repeat(1_048_000))) },
    { name: "a multi of 2,000 creates", send: () => multi(OP.CREATE, 2_000, (i) => node(`/m${i}`)) },
    { name: "a multi of 4,096 ephemeral creates", send: () => multi(OP.CREATE, 4_096, (i) => node(`/e${i}`, 1)) },
    {
      name: "a multi of 4,096 checks of a long ACL",
      prepare: longAcl,
      send: () => multi(OP.CHECK, 4_096, () => ["/a", -1]),
    },
    {
      name: `${reads / 16} pipelined writes to that node`,
      send: () => together(times(reads / 16, () => call(OP.SET_DATA, ["/a", "", -1]))),
    },
    {
      name: `a multiRead of it, ${reads} times`,
      send: () => multi(OP.GET_DATA, reads, () => ["/a", FALSE], OP.MULTI_READ),
    },
    {
      name: `${reads} restored watches of it`,
      send: () => call(OP.SET_WATCHES, [0, 0, reads, ...times(reads, () => "/a"), 0, 0]),
    },
    {
      name: `a multiRead of ${nodes} children, ${reads} times`,
      prepare: () => must(nodes / 500, (i) => multi(OP.CREATE, 500, (k) => node(`/l/${i}-${k}`, 1))),
      send: () => multi(OP.CHILDREN, reads, () => ["/l", FALSE], OP.MULTI_READ),
    },
    { name: "the count of those children", send: () => call(OP.COUNT, ["/l"]) },
    { name: "the end of the session that owns them", send: () => call(OP.CLOSE, []) },
  ];
}

export const ZOOKEEPER: Subject = {
  name: "zookeeper",
  async start(processes, tiny) {
    const address = await startService(processes, "zookeeper");
    const [first, second] = [new Session(address), new Session(address)];
    await Promise.all([first.opened, second.opened]);
    return {
      requests: zooKeeperRequests(first, tiny),
      bystander: () => second.call(OP.SET_DATA, "/", "", -1),
      close: () => Promise.resolve([first.close(), second.close()]),
    };
  },
};

function consulRequests(base: string, tiny: boolean): readonly WorstRequest[] {
  const [keys, values, services] = tiny ? [250, 2, 4] : [10_000, 128, 200];
  const put = (path: string, body: unknown): Promise<string> => http("PUT", base + path, body);
  const get = (path: string): Promise<string> => http("GET", base + path);
  const txn = (count: number, step: (i: number) => object): Promise<string> =>
    put(
      "txn",
      times(count, (i) => ({ KV: step(i) })),
    );
  const putLarge = (i: number): Promise<string> => put(`kv/l/${i}`, "x".repeat(512 << 10));
  const register = (more: object): Promise<string> =>
    put("catalog/register", { Node: "n", Address: "10.0.0.1", ...more });
  const Tags = times(8_000, (i) => i.toString(36));
  const tree = { Verb: "get-tree", Key: "s/" };
  return [
    { name: "a put of 512 KiB", send: () => putLarge(0) },
    {
      name: `${values} such values, indented`,
      prepare: () => must(values, putLarge),
      send: () => get("kv/l?recurse&pretty"),
    },
    { name: "16 such reads at once", send: () => together(times(16, () => get("kv/l?recurse"))) },
    {
      name: "a transaction that overwrites all large values",
      send: () => txn(values, (i) => ({ Verb: "set", Key: `l/${i}` })),
    },
    {
      name: `a transaction that reads ${keys} keys 128 times`,
      prepare: () => must(keys / 125, (i) => txn(125, (k) => ({ Verb: "set", Key: `s/${i}/${k}` }))),
      send: () => txn(128, () => tree),
    },
    { name: "the same with a write", send: () => txn(128, (i) => (i === 0 ? { Verb: "set", Key: "k" } : tree)) },
    {
      name: `32 large checks for a node with ${services} services of 8,000 tags`,
      prepare: () => must(services, (i) => register({ Service: { ID: `s${i}`, Service: "web", Tags } })),
      send: () => register({ Checks: times(32, (i) => ({ Name: `c${i}`, Notes: "x".repeat(16_000) })) }),
    },
    { name: "the health of those services", send: () => get("health/service/web?pretty") },
    { name: "the list of all services", send: () => get("catalog/services") },
    { name: "the removal of that node", send: () => put("catalog/deregister", { Node: "n" }) },
    { name: "the deletion of all keys", send: () => http("DELETE", `${base}kv/?recurse`) },
  ];
}

export const CONSUL: Subject = {
  name: "consul",
  async start(processes, tiny) {
    const base = `http://${await startService(processes, "consul", "--no-dns")}/v1/`;
    let writes = 0;
    return {
      requests: consulRequests(base, tiny),
      bystander: () => must(1, () => http("PUT", `${base}kv/z`, String(writes++))),
      close: () => Promise.resolve(),
    };
  },
};
