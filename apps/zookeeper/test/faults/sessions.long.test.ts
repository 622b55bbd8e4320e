/** Tests the order of requests and the safety of locks, with replicas and two gateways in processes of their own. */
import { expect, test } from "vitest";
import type { Engine } from "../../../../test/support/services/cluster.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { OP } from "../../src/protocol/requests.ts";
import { ERROR } from "../../src/state-machine/vocabulary.ts";
import { call, create, exists, getChildren, MODE, PING, remove, setData, SYNC } from "../support/calls.ts";
import { askWord, Client, CONNECTION_LOSS } from "../support/client.ts";
import { IS_FULL, startCluster } from "../support/servers.ts";

const ENGINES: readonly Engine[] = IS_FULL ? ["pbft", "raft", "paxos"] : ["pbft"];
const WRITES = 4_000;
const HOLDER_TIMEOUT_MS = 6_000;

test.each(ENGINES)("%s: pipelined writes keep their order while the primary is killed", async (engine) => {
  const { cluster, ports } = await startCluster(engine);
  const primary = await cluster.primary();
  const [writer, watcher] = [await Client.connect(ports[0]), await Client.connect(ports[1])];
  await writer.must(create("/log"));
  // Without the sync, the watcher's gateway may not have the node yet, and would report its creation.
  await watcher.must(SYNC, call(OP.ADD_WATCH, "/log", 1));
  // The server numbers the nodes in the order of execution, and each name says when it was sent.
  const replies = Array.from({ length: WRITES }, (_, index) =>
    writer.send(create(`/log/${index}-`, "", MODE.SEQUENTIAL)),
  );
  await replies[600];
  const zxidAtKill = writer.lastZxid;
  await cluster.processOf(primary).kill();
  const paths = Array.from({ length: WRITES }, (_, index) => `/log/${index}-${String(index).padStart(10, "0")}`);
  expect((await Promise.all(replies)).map(({ path }) => path)).toEqual(paths);
  expect(writer.lastZxid - zxidAtKill).toBeGreaterThan(1_000);
  const [, listed] = await watcher.must(SYNC, getChildren("/log"));
  expect(listed?.names).toHaveLength(WRITES);
  expect(watcher.events).toEqual(paths.map((path) => `created ${path}`));
});

test("a session leaves a gateway that is cut off, and the write that was stuck there never runs", async () => {
  const { cluster, ports } = await startCluster("pbft");
  const old = await Client.connect(ports[0]);
  await old.must(create("/own", "", MODE.EPHEMERAL));
  cluster.partition(cluster.machineOfGateway(0));
  const stuck = old.send(setData("/own", "stale"));
  await eventually(async () => expect(await askWord(ports[0], "isro")).toBe("null"));
  expect(await new Client(ports[0]).greeted).toBeUndefined();

  const moved = await Client.connect(ports[1], old.resumption);
  await moved.must(setData("/own", "fresh"));
  cluster.heal();
  expect(await stuck).toMatchObject({ error: CONNECTION_LOSS });
  const back = await eventually(() => Client.connect(ports[0], moved.resumption));
  await moved.closed;
  expect(await back.send(exists("/own"))).toMatchObject({ stat: { version: 1, ephemeralOwner: old.granted?.session } });
});

test("a lock's holder has given up before the next one gets it, while its gateway is paused or cut off", async () => {
  const { cluster, ports } = await startCluster("pbft");
  const machine = cluster.machineOfGateway(0);
  const gateway = cluster.processOf(machine).process;
  const faults = {
    paused: [() => gateway.kill("SIGSTOP"), () => gateway.kill("SIGCONT")],
    "cut off": [() => cluster.partition(machine), () => cluster.heal()],
  } as const;
  const contender = await Client.connect(ports[1]);
  for (const [fault, [begin, end]] of Object.entries(faults)) {
    const lock = create(`/${fault}`, "", MODE.EPHEMERAL);
    const holder = await eventually(() => Client.connect(ports[0], { timeoutMs: HOLDER_TIMEOUT_MS }));
    const [, own] = await holder.must(lock, exists(`/${fault}`));
    expect(await contender.send(lock)).toMatchObject({ error: ERROR.NODE_EXISTS });
    await holder.must(PING);
    begin();
    await eventually(() => contender.must(lock));
    const takenAtMs = performance.now();
    // This holder never gives up by itself, so it also notices a frame that the gateway sends when the fault ends.
    end();
    await holder.closed;
    expect(holder.heardAtMs + (2 * HOLDER_TIMEOUT_MS) / 3, fault).toBeLessThan(takenAtMs);
    expect(await new Client(ports[1], holder.resumption).greeted).toMatchObject({ session: "" });
    // The manual offers the czxid as a fencing token for clients that do not give up in time.
    expect((await contender.send(exists(`/${fault}`))).stat?.czxid).toBeGreaterThan(own!.stat!.czxid);
    await contender.must(remove(`/${fault}`));
  }
});
