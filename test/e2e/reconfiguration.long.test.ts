/**
 * Reconfigurations of real processes that are far apart, while replicas are killed and paused and clients keep working.
 * NARSES_E2E=full makes 12 changes per engine from a fresh seed. NARSES_E2E_SEED repeats the schedule of a run.
 */
import { randomInt } from "node:crypto";
import { describe, expect, test } from "vitest";
import { FULL } from "../support/size.ts";
import { Random } from "../../packages/simulator/src/base/random.ts";
import { CONTINENTAL, type Latency } from "./fault-proxy.ts";
import { Driver, FAST_READS_PER_EPOCH } from "./reconfiguration/driver.ts";
import { scheduleOf, type Change, type Engine, type Step } from "./reconfiguration/schedule.ts";
import { Testbed } from "./reconfiguration/testbed.ts";

const CHANGES = FULL ? 12 : 4;
const SEED = Number(process.env["NARSES_E2E_SEED"] ?? (FULL ? randomInt(2 ** 31) : 1));
/** Each wait has a deadline of its own, which reports where every replica stands. */
const TIMEOUT_MS = 3_600_000;

/** Runs the steps under load, and checks everything that must hold afterwards. */
async function run(engine: Engine, latency: Latency, steps: readonly Step[]): Promise<void> {
  const startedMs = performance.now();
  const testbed = await Testbed.open(engine, { ...latency, seed: SEED });
  const driver = new Driver(testbed);
  let passed = false;
  try {
    await testbed.startClients(SEED);
    for (const step of steps) await driver.perform(step);
    await driver.recover();
    await expectAgreement(testbed, steps.length);
    passed = true;
  } finally {
    if (FULL || !passed) process.stdout.write(`${driver.journal.join("\n")}\n`);
    await testbed.close(!passed);
  }
  const { writes, fastReads, orderedReads } = testbed.workload.answered;
  const { kill, pause } = driver.outages;
  const seconds = ((performance.now() - startedMs) / 1_000).toFixed(0);
  const faults = `${steps.length} changes, ${kill} kills, ${pause} pauses`;
  const operations = `${writes} writes, ${fastReads} fast reads, ${orderedReads} reads that were ordered`;
  if (FULL) process.stdout.write(`${engine}: ${faults}; ${operations}; ${seconds} s\n`);
}

async function expectAgreement(testbed: Testbed, lastEpoch: number): Promise<void> {
  const { workload, members } = testbed;
  workload.stop();
  await testbed.until("an answer to every operation", () => workload.idle);
  expect(workload.failure).toBeUndefined();
  await testbed.until(`every member to have the same block in epoch ${lastEpoch}`, () => {
    const block = members[0]?.report?.block;
    return members.every(({ report }) => report?.epoch === lastEpoch && report.block === block);
  });

  const { writes, fastReads } = workload.answered;
  expect(workload.linearizability()).toMatchObject({ verdict: "linearizable" });
  expect(fastReads).toBeGreaterThanOrEqual(lastEpoch * FAST_READS_PER_EPOCH);

  await testbed.until("the subscription to deliver every event", () => workload.events.length >= writes);
  expect(workload.increments).toHaveLength(writes);
  expect(workload.events).toEqual(workload.increments);
  expect(testbed.proxy.bypasses()).toEqual([]);
}

describe("a replica that misses the end of an epoch learns of the next one from replicas that are far away", () => {
  const change: Change = { kind: "parameters", size: 3, joining: [], parameters: { requestTimeoutTicks: 120 } };

  test(
    "raft at 10 ms without a fault strands no replica",
    async () => {
      const step: Step = { change, fault: undefined };
      await run("raft", { minMs: 10, maxMs: 10 }, [step, step, step, step]);
    },
    TIMEOUT_MS,
  );

  test.each<Engine>(["raft", "paxos"])(
    "%s at 20 ms with one of three down keeps committing",
    async (engine) => {
      const until = "the following change";
      const step: Step = {
        change,
        fault: { kind: "kill", victim: "a member", pick: 2, from: "the submission", until },
      };
      await run(engine, { minMs: 20, maxMs: 20 }, [step, step]);
    },
    TIMEOUT_MS,
  );
});

describe(`${CHANGES} changes at 10 to 50 ms, with kills and pauses (NARSES_E2E_SEED=${SEED})`, () => {
  test.each<Engine>(["pbft", "raft", "paxos"])(
    "%s strands no replica and stays linearizable",
    async (engine) => {
      process.stdout.write(`${engine}: NARSES_E2E_SEED=${SEED}\n`);
      await run(engine, CONTINENTAL, scheduleOf(engine, CHANGES, new Random(`${SEED}/${engine}`)));
    },
    TIMEOUT_MS,
  );
});
