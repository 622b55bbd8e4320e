/** Tests leases, and a gateway's answers, while the primary changes and while the whole cluster is down. */
import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { FULL } from "../../../../test/support/size.ts";
import { EtcdClient, outcomeOf, prefix } from "../support/client.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { startCluster } from "../support/servers.ts";

const TTL = 15;
/** A faulty primary may end a lease early by `timestampPrecisionMs`. */
const EARLY_MS_MAX = 1_000;
/** etcd gives up after 7 seconds. The rest is for a busy machine. */
const REFUSAL_MS_MAX = 15_000;
const NO_LEADER = { code: 14, message: "etcdserver: no leader" };

/** Grants a lease that holds the key `leased/ID`. */
async function grant(client: EtcdClient, ID: number): Promise<void> {
  await client.call("Lease.LeaseGrant", { ID, TTL });
  await client.call("KV.Put", { key: `leased/${ID}`, lease: ID });
}

/** Renews a lease until the test ends. Like etcd's clients, it opens a new stream after a failure. */
async function keepAlive(client: EtcdClient, ID: number): Promise<void> {
  let isOver = false;
  onTestFinished(() => void (isOver = true));
  while (!isOver) {
    const stream = client.stream("Lease.LeaseKeepAlive");
    stream.send({ ID });
    await outcomeOf(stream.next());
    stream.cancel();
    await delay(500);
  }
}

async function leasedKeys(client: EtcdClient): Promise<readonly (string | undefined)[]> {
  const { kvs = [] } = await eventually(() => client.call("KV.Range", prefix("leased/")));
  return kvs.map(({ key }) => key);
}

/** Expects the answers of an etcd server that has lost its quorum. */
async function expectRefusals(client: EtcdClient): Promise<void> {
  const options = { timeoutMs: REFUSAL_MS_MAX };
  const outcomes = await Promise.all([
    outcomeOf(client.call("KV.Range", { key: "k" }, options)),
    outcomeOf(client.call("KV.Put", { key: "k" }, options)),
    outcomeOf(client.call("Lease.LeaseGrant", { TTL }, options)),
  ]);
  for (const { error } of outcomes) expect(error).toEqual({ code: 14, message: "etcdserver: request timed out" });
  const strict = await outcomeOf(client.call("KV.Range", { key: "k" }, { ...options, requireLeader: true }));
  expect(strict.error).toEqual(NO_LEADER);
  expect((await client.call("KV.Range", { ...prefix("leased/"), serializable: true }, options)).count).toBe(2);
}

test.each(FULL ? (["pbft", "raft", "paxos"] as const) : (["pbft"] as const))(
  "%s: leases survive a change of primary and an outage, and end when nobody renews them",
  async (engine) => {
    const cluster = await startCluster(engine);
    const first = new EtcdClient(cluster.addressOfGateway(0));
    const second = new EtcdClient(cluster.addressOfGateway(1));

    // Lease 1 is renewed through the other gateway, and lease 2 is not renewed.
    const primary = await cluster.primary();
    await grant(first, 1);
    void keepAlive(second, 1);
    const grantedMs = performance.now();
    await grant(first, 2);
    await cluster.processOf(primary).kill();
    await eventually(async () => expect(await leasedKeys(second)).not.toContain("leased/2"));
    expect(performance.now() - grantedMs).toBeGreaterThan(TTL * 1_000 - EARLY_MS_MAX);
    expect(await leasedKeys(first)).toEqual(["leased/1"]);

    const watch = first.stream("Watch.Watch", { requireLeader: true });
    watch.send({ create_request: { key: "k" } });
    await watch.next();
    await grant(first, 3);
    await Promise.all(cluster.ids.map((id) => cluster.processOf(id).kill()));
    await Promise.all([expectRefusals(first), delay(TTL * 1_000)]);
    expect((await outcomeOf(watch.next())).error).toEqual(NO_LEADER);

    const started = Promise.all(cluster.ids.map((id) => cluster.startReplica(id)));
    // The write moves the agreed time past both deadlines.
    await eventually(() => second.call("KV.Put", { key: "k" }));
    expect(await leasedKeys(second)).toEqual(["leased/1", "leased/3"]);
    await started;
    await eventually(async () => expect(await leasedKeys(second)).not.toContain("leased/3"));
    expect(await leasedKeys(first)).toEqual(["leased/1"]);
  },
);
