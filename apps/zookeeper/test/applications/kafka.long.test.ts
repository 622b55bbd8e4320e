/** Tests two unchanged brokers of Kafka 3.9, whose controller crashes and returns. */
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { reservePorts } from "../../../../test/support/ports.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child } from "../../../../test/support/processes.ts";
import { startTwoParties } from "../../../../test/support/services/two-parties.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { create, getData, SYNC } from "../support/calls.ts";
import { Client } from "../support/client.ts";
import { IS_FULL, LEAN_JAVA, SCRIPT, startCluster, writeProperties } from "../support/servers.ts";
import { cuttingProxy } from "./cutting-proxy.ts";

const USER = fileURLToPath(new URL("KafkaUser.java", import.meta.url));
const hasKafka = hasPrograms("kafka-java");

/** Returns a function that starts the broker, always with the same data. */
function brokerAt(id: number, port: number, zooKeeperPort: number): () => Child {
  const directory = temporaryDirectory();
  const file = writeProperties(directory, {
    "broker.id": id,
    listeners: `PLAINTEXT://127.0.0.1:${port}`,
    "log.dirs": join(directory, "data"),
    "zookeeper.connect": `127.0.0.1:${zooKeeperPort}/kafka`,
    "zookeeper.connection.timeout.ms": 120_000,
    "offsets.topic.num.partitions": 2,
    "offsets.topic.replication.factor": 2,
    "group.initial.rebalance.delay.ms": 0,
    "auto.create.topics.enable": false,
    "log.cleaner.enable": false,
  });
  return () => new Child("kafka-java", [...LEAN_JAVA, "kafka.Kafka", file]).logOnFailure();
}

interface Faults {
  readonly beforeRecords?: () => Promise<void>;
  readonly beforeFailover?: () => Promise<void>;
}

/** Each broker uses its own one of the two ports. */
async function failOver(zooKeeperPorts: readonly number[], faults: Faults = {}): Promise<void> {
  const ports = await reservePorts(2);
  const starters = ports.map((port, id) => brokerAt(id, port, zooKeeperPorts[id] as number));
  const brokers = starters.map((start) => start());
  const addresses = ports.map((port) => `127.0.0.1:${port}`).join(",");
  const user = new Child("kafka-java", [...LEAN_JAVA, USER, addresses]).logOnFailure().process;
  const answers = createInterface(user.stdout!)[Symbol.asyncIterator]();
  const ask = async (command: string): Promise<string> => {
    user.stdin?.write(`${command}\n`);
    return String((await answers.next()).value);
  };
  const until = (command: string, value: number) =>
    eventually(async () => expect(await ask(command), command).toBe(String(value)));

  await until("brokers", 2);
  // If a cut loses the answer, Kafka repeats its write and finds the topic there.
  expect(await ask("create")).toMatch(/^4$|TopicExistsException/);
  await until("in-sync", 8);
  await faults.beforeRecords?.();
  expect([await ask("produce"), await ask("consume")]).toEqual(["100", "100"]);
  await faults.beforeFailover?.();
  const controller = Number(await ask("controller"));
  await brokers[controller]?.kill();
  await until("controller", 1 - controller);
  await until("brokers", 1);
  expect([await ask("produce"), await ask("consume")]).toEqual(["200", "200"]);
  await until("in-sync", 4);
  starters[controller]?.();
  await until("in-sync", 8);
  expect(await ask("delete")).toMatch(/^deleted$|UnknownTopicOrPartitionException/);
  await until("topics", 0);
}

test.skipIf(!hasKafka)("Kafka keeps its records while its controller fails over", async () => {
  const gateways = await startTwoParties(SCRIPT, ["/kafka"]);
  await failOver(gateways.map((address) => Number(address.split(":")[1])));
});

test.runIf(hasKafka && IS_FULL)(
  "it also does while connections are cut, a replica dies and later one lies (at full size)",
  { timeout: 1_200_000 },
  async () => {
    const { cluster, ports } = await startCluster("pbft");
    const proxies = await Promise.all(ports.map(cuttingProxy));
    let killed = 0;
    let liar: Child | undefined;
    await failOver(
      proxies.map(({ port }) => port),
      {
        async beforeRecords() {
          killed = await cluster.primary();
          await cluster.processOf(killed).kill();
        },
        async beforeFailover() {
          await cluster.startReplica(killed);
          liar = await cluster.corrupt(await cluster.primary());
        },
      },
    );
    for (const { cuts } of proxies) expect(cuts()).toBeGreaterThan(0);
    // The liar forges this text in the blocks that it sends.
    await (await Client.connect(ports[0])).must(create("/genuine", "value 1"));
    const [, read] = await (await Client.connect(ports[1])).must(SYNC, getData("/genuine"));
    expect([read?.data, liar?.stdout]).toEqual(["value 1", expect.stringContaining("lied about a block")]);
  },
);
