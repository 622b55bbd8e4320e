/**
 * Sends mixed traffic through two gateways while processes are killed, paused and cut off, and one replica lies. Each
 * fault lasts until the clients have made some calls. NARSES_E2E=full repeats the faults five times.
 */
import { test } from "vitest";
import { Random } from "../../../../test/reads/histories.ts";
import { FULL } from "../../../../test/support/size.ts";
import { type Cluster, GATEWAYS } from "../../../../test/support/services/cluster.ts";
import { expectCorrect } from "./checks.ts";
import { Traffic } from "./traffic.ts";
import { startCluster } from "../support/servers.ts";

const ROUNDS = FULL ? 5 : 1;
const CALLS = 40;
const TIMEOUT_MS = FULL ? 1_200_000 : 600_000;

type Fault = (cluster: Cluster, traffic: Traffic, gateway: number) => Promise<void>;

const killPrimary: Fault = async (cluster, traffic) => {
  const primary = await cluster.primary();
  await cluster.processOf(primary).kill();
  await traffic.advance("answered", CALLS, GATEWAYS);
  await cluster.startReplica(primary);
};

const pausePrimary: Fault = async (cluster, traffic) => {
  const { process } = cluster.processOf(await cluster.primary());
  process.kill("SIGSTOP");
  await traffic.advance("answered", CALLS, GATEWAYS);
  process.kill("SIGCONT");
};

/** The gateway then hears only a deposed primary, so any read that it answered would be stale. */
const isolatePrimaryWithGateway: Fault = async (cluster, traffic, gateway) => {
  cluster.partition(await cluster.primary(), cluster.machineOfGateway(gateway));
  await Promise.all([traffic.advance("unanswered", 4, [gateway]), traffic.advance("answered", CALLS, [1 - gateway])]);
  cluster.heal();
};

/** The gateway wakes up with an old state and with calls waiting. */
const pauseGateway: Fault = async (cluster, traffic, gateway) => {
  const { process } = cluster.processOf(cluster.machineOfGateway(gateway));
  process.kill("SIGSTOP");
  await traffic.advance("answered", CALLS, [1 - gateway]);
  process.kill("SIGCONT");
};

const killGateway: Fault = async (cluster, traffic, gateway) => {
  await cluster.processOf(cluster.machineOfGateway(gateway)).kill();
  await traffic.advance("answered", CALLS, [1 - gateway]);
  await cluster.startGateway(gateway);
};

test.each(["pbft", "raft", "paxos"] as const)(
  "%s: all answers are linearizable, and a watcher misses, repeats and invents nothing",
  async (engine) => {
    const random = new Random(engine);
    const cluster = await startCluster(engine);
    const addresses = GATEWAYS.map((index) => cluster.addressOfGateway(index));
    const traffic = new Traffic(addresses, random.split("traffic"));
    const suffer = async (...faults: readonly Fault[]): Promise<void> => {
      for (const fault of random.shuffle(faults)) {
        await traffic.advance("answered", CALLS, GATEWAYS);
        await fault(cluster, traffic, random.pick(GATEWAYS));
      }
      await traffic.advance("answered", CALLS, GATEWAYS);
    };
    for (let round = 0; round < ROUNDS; round++)
      await suffer(killPrimary, pausePrimary, isolatePrimaryWithGateway, pauseGateway, killGateway);

    if (engine === "pbft") {
      const liar = await cluster.corrupt(await cluster.primary());
      await liar.printed(/lied about a mark/);
      await liar.printed(/lied about a block/);
      // The cluster tolerates no second faulty replica, but gateways that must catch up give the liar its best chance.
      for (let round = 0; round < ROUNDS; round++) await suffer(pauseGateway, killGateway);
    }

    await traffic.finish();
    expectCorrect(traffic);
  },
  TIMEOUT_MS,
);
