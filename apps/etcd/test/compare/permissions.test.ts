/**
 * Checks call by call who is let in. etcd 3.7.4 passes this test too: start an empty one, and set ETCD_REFERENCE to
 * its HOST:PORT.
 */
import { expect, test } from "vitest";
import { methodsOf } from "../../src/protocol/methods.ts";
import { EtcdClient, outcomeOf, prefix, type MethodName, type Stream } from "../support/client.ts";
import { newCluster } from "../support/in-process.ts";

/** Each caller may do all that the earlier ones may. The reader and the writer have their permission on "a". */
const CALLERS = ["anybody", "user", "reader", "writer", "root"] as const;
const key = "a/1";
const leader = { name: "a/e", key: "a/e/9", rev: 1, lease: 1 };
const missing = { name: "missing", user: "missing", role: "missing" };

/** The first caller that each request admits. Lease 1 has a key under "a", and lease 2 also gets one outside. */
const NEEDS: readonly [MethodName, (typeof CALLERS)[number], object?][] = [
  ["KV.Range", "reader", { key }],
  ["KV.RangeStream", "reader", { key }],
  ["KV.Put", "writer", { key, lease: 1 }],
  ["KV.DeleteRange", "writer", { key: "a/none" }],
  ["KV.Txn", "reader", { compare: [{ key }] }],
  ["KV.Txn", "writer", { failure: [{ request_txn: { success: [{ request_put: { key } }] } }] }],
  ["KV.Compact", "root", { revision: 1 }],
  ["Watch.Watch", "reader", { create_request: { key } }],
  ["Lease.LeaseGrant", "user", { TTL: 600 }],
  ["Lease.LeaseKeepAlive", "writer", { ID: 1 }],
  ["Lease.LeaseKeepAlive", "user", { ID: 2 }],
  ["Lease.LeaseTimeToLive", "user", { ID: 1 }],
  ["Lease.LeaseTimeToLive", "reader", { ID: 1, keys: true }],
  ["Lease.LeaseLeases", "reader"],
  ["KV.Put", "writer", { key: "a/2", lease: 2 }],
  ["KV.Put", "root", { key: "z", lease: 2 }],
  ["KV.Put", "root", { key: "a/3", lease: 2 }],
  ["Lease.LeaseKeepAlive", "root", { ID: 2 }],
  ["Lease.LeaseLeases", "root"],
  ["Lease.LeaseRevoke", "root", { ID: 2 }],
  ["Lock.Lock", "writer", { name: "a/l", lease: 1 }],
  ["Lock.Unlock", "writer", { key: "a/l/1" }],
  ["Election.Campaign", "writer", { name: "a/e", lease: 1 }],
  ["Election.Leader", "reader", { name: "a/e" }],
  ["Election.Observe", "reader", { name: "a/e" }],
  ["Election.Proclaim", "writer", { leader }],
  ["Election.Resign", "writer", { leader }],
  ["Lease.LeaseRevoke", "writer", { ID: 1 }],
  ["Cluster.MemberList", "user"],
  ["Cluster.MemberAdd", "root", { peerURLs: ["http://localhost:2380"] }],
  ["Cluster.MemberRemove", "root", { ID: 1 }],
  ["Cluster.MemberUpdate", "root", { ID: 1, peerURLs: ["http://localhost:2380"] }],
  ["Cluster.MemberPromote", "root", { ID: 1 }],
  ["Maintenance.Status", "user"],
  ["Maintenance.Alarm", "user"],
  ["Maintenance.Alarm", "root", { action: "DEACTIVATE" }],
  ["Maintenance.Defragment", "root"],
  ["Maintenance.Hash", "root"],
  ["Maintenance.HashKV", "root"],
  ["Maintenance.Snapshot", "root"],
  ["Maintenance.MoveLeader", "root"],
  ["Maintenance.Downgrade", "root"],
  ["Auth.AuthStatus", "anybody"],
  ["Auth.Authenticate", "anybody", missing],
  ["Auth.RoleGet", "reader", { role: "reader" }],
  ["Auth.UserAdd", "root", { name: "new", options: { no_password: true } }],
  ["Auth.RoleAdd", "root", { name: "new" }],
  ["Auth.RoleGrantPermission", "root", { name: "new", perm: { key } }],
  ["Auth.UserGet", "root", missing],
  ["Auth.UserDelete", "root", missing],
  ["Auth.UserChangePassword", "root", missing],
  ["Auth.UserGrantRole", "root", missing],
  ["Auth.UserRevokeRole", "root", missing],
  ["Auth.RoleGet", "root", missing],
  ["Auth.RoleDelete", "root", missing],
  ["Auth.RoleRevokePermission", "root", missing],
  ["Auth.UserList", "root"],
  ["Auth.RoleList", "root"],
  ["Auth.AuthEnable", "root"],
  ["Auth.AuthDisable", "root"],
];

async function connect(): Promise<EtcdClient> {
  const reference = process.env["ETCD_REFERENCE"];
  if (reference !== undefined) return new EtcdClient(reference);
  const cluster = await newCluster();
  await cluster.startReplica();
  return cluster.startGateway();
}

/** Returns the token of each caller. */
async function setUp(client: EtcdClient) {
  for (const ID of [1, 2]) await client.call("Lease.LeaseGrant", { ID, TTL: 600 });
  for (const [name, permType] of [
    ["reader", "READ"],
    ["writer", "WRITE"],
  ] as const) {
    await client.call("Auth.RoleAdd", { name });
    await client.call("Auth.RoleGrantPermission", { name, perm: { permType, ...prefix("a") } });
  }
  const users = { user: [], reader: ["reader"], writer: ["reader", "writer"], root: ["root"] };
  for (const [name, roles] of Object.entries(users)) {
    await client.call("Auth.UserAdd", { name, password: name });
    for (const role of roles) await client.call("Auth.UserGrantRole", { user: name, role });
  }
  await client.call("Auth.AuthEnable", {});
  const logins = Object.keys(users).map((name) => client.call("Auth.Authenticate", { name, password: name }));
  return [undefined, ...(await Promise.all(logins)).map(({ token }) => token)];
}

async function admits(client: EtcdClient, name: MethodName, request: object, token: string | undefined) {
  const stream = client.stream(name, { token }) as Stream<object, object>;
  stream.send(request);
  if (name !== "Watch.Watch") stream.end();
  // etcd ends a refused observation without any message.
  const outcome = await outcomeOf(stream.next()).catch(() => "permission denied");
  stream.cancel();
  return !/permission denied|user name is empty|invalid auth token/.test(JSON.stringify(outcome));
}

test("each call needs the same login and permission as in etcd 3.7", async () => {
  const all = methodsOf({} as never)
    .map(({ name }) => name)
    .filter((name) => !name.startsWith("Health."));
  expect(new Set(NEEDS.map(([name]) => name))).toEqual(new Set(all));
  const client = await connect();
  const tokens = await setUp(client);
  for (const [name, needed, request = {}] of NEEDS) {
    // The manual lists this one difference.
    const isOpen = name === "Cluster.MemberList" && process.env["ETCD_REFERENCE"] === undefined;
    expect.soft(await admits(client, name, request, "void.1"), name).toBe(isOpen || name === "Auth.Authenticate");
    let first = 0;
    while (first < CALLERS.length && !(await admits(client, name, request, tokens[first]))) first++;
    expect.soft(CALLERS[first], `${name} ${JSON.stringify(request)}`).toBe(isOpen ? "anybody" : needed);
  }
});
