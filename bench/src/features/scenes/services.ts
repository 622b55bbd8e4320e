/** The scene of the three services. A watch is N watchers of one key that changes once, and a lock is taken in turn. */
import { OP, OPEN_ACL, Session } from "../../load/zookeeper-client.ts";
import { bareHttp, inTurn, request, type Feature, type Scene } from "../feature.ts";
import type { Stage } from "../stage.ts";

const GATEWAY_FLAGS = { etcd: "", consul: " --no-dns", zookeeper: "" };
const EPHEMERAL = 1;

const each = <T>(count: number, make: () => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length: count }, make));
const keyOf = (stage: Stage): string => `key-${stage.random.int(0, 1e9)}`;

/** Opens a watch, and returns a function that waits for its first event. */
async function etcdWatch(url: string, key: string): Promise<() => Promise<void>> {
  const { body } = await fetch(`${url}/v3/watch`, {
    method: "POST",
    body: JSON.stringify({ create_request: { key } }),
  });
  const messages = (body as ReadableStream<Uint8Array<ArrayBuffer>>).pipeThrough(new TextDecoderStream()).values();
  await messages.next(); // The first message confirms the watch.
  return async () => {
    for await (const message of messages) if (message.includes('"events"')) return;
    throw new RangeError("a watch ended without an event");
  };
}

async function etcdWatches(url: string, size: number, name: string): Promise<void> {
  const key = btoa(name);
  const watches = await each(size, () => etcdWatch(url, key));
  await request(`${url}/v3/kv/put`, "POST", { key, value: key });
  await Promise.all(watches.map((event) => event()));
}

async function etcdLocks(url: string, size: number, name: string): Promise<void> {
  const { ID: lease } = JSON.parse(await request(`${url}/v3/lease/grant`, "POST", { TTL: 600 })) as { ID: string };
  await inTurn(size, async () => {
    const { key } = JSON.parse(await request(`${url}/v3/lock/lock`, "POST", { name: btoa(name), lease })) as {
      key: string;
    };
    await request(`${url}/v3/lock/unlock`, "POST", { key });
  });
}

async function consulWatches(url: string, size: number, name: string): Promise<void> {
  const key = `${url}/v1/kv/${name}`;
  await request(key, "PUT", 0);
  const [{ ModifyIndex: index }] = JSON.parse(await request(key)) as [{ ModifyIndex: number }];
  await Promise.all([each(size, () => request(`${key}?index=${index}`)), request(key, "PUT", 1)]);
}

async function consulLocks(url: string, size: number, name: string): Promise<void> {
  const { ID } = JSON.parse(await request(`${url}/v1/session/create`, "PUT", { NodeChecks: [] })) as { ID: string };
  await inTurn(size, async () => {
    for (const step of ["acquire", "release"])
      if (!(await request(`${url}/v1/kv/${name}?${step}=${ID}`, "PUT", 0)).startsWith("true"))
        throw new RangeError(`Consul refused to ${step} the lock`);
  });
}

async function sessionAt(url: string): Promise<Session> {
  const session = new Session(new URL(url).host);
  await session.opened;
  return session;
}

/** One session watches N nodes, because a gateway limits the sessions of one address. */
async function zooKeeperWatches(url: string, size: number, name: string): Promise<void> {
  const session = await sessionAt(url);
  const { promise: notified, resolve } = Promise.withResolvers<void>();
  let events = 0;
  session.onEvent = () => (++events === size ? resolve() : undefined);
  const paths = Array.from({ length: size }, (_, i) => `/${name}-${i}`);
  await Promise.all(paths.map((path) => session.call(OP.ADD_WATCH, path, 0)));
  await Promise.all(paths.map((path) => session.call(OP.CREATE, path, "", ...OPEN_ACL, 0)));
  await notified;
  session.close();
}

async function zooKeeperLocks(url: string, size: number, name: string): Promise<void> {
  const session = await sessionAt(url);
  await inTurn(size, async () => {
    await session.call(OP.CREATE, `/${name}`, "", ...OPEN_ACL, EPHEMERAL);
    await session.call(OP.DELETE, `/${name}`, -1);
  });
  session.close();
}

const feature = (name: string, service: keyof typeof GATEWAY_FLAGS, run: typeof etcdLocks): Feature => ({
  name,
  via: service === "zookeeper" ? "socket" : "HTTP",
  floor: "bare node:http",
  run: (stage, size) => run(stage.url(service), size, keyOf(stage)),
});

export const services: Scene = {
  name: "services",
  size: 200,
  input: "watches or locks, on one replica and one gateway",
  async setUp(stage) {
    for (const [service, flags] of Object.entries(GATEWAY_FLAGS)) {
      await stage.init(`narses-${service}`, service, 1);
      await stage.startReplicas(`narses-${service}`, service, 1);
      await stage.serve(service, `narses-${service} gateway --home ${service}/gateway-0${flags}`);
    }
  },
  features: [
    bareHttp((size) => size),
    feature("etcd watches", "etcd", etcdWatches),
    feature("etcd locks", "etcd", etcdLocks),
    feature("Consul watches", "consul", consulWatches),
    feature("Consul locks", "consul", consulLocks),
    feature("ZooKeeper watches", "zookeeper", zooKeeperWatches),
    feature("ZooKeeper locks", "zookeeper", zooKeeperLocks),
  ],
};
