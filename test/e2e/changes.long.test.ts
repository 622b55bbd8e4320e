/**
 * Reconfigures a cluster while payments continue, using only an operator's commands. The tests change parameters and an
 * address, replace a dead machine, grow the cluster and shrink it again, and finally replace every founding member.
 */
import { copyFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { quorums } from "@narses/core";
import { openConnection, type Connection } from "../../apps/ledger/src/cli/connection.ts";
import { reservePorts } from "../support/ports.ts";
import { FULL } from "../support/size.ts";
import { Cluster } from "./cluster.ts";
import { REGIONAL } from "./fault-proxy.ts";
import { until } from "./seats.ts";
import { Steady } from "./steady.ts";

const N = 4;
const TIMEOUT_MS = 900_000;
const POLL_MS = 100;
/** With NARSES_E2E=full the cluster grows until it tolerates two faults. */
const N_MAX = FULL ? 7 : 5;
/** One replaces the dead machine, some grow the cluster, and three replace the other founders. */
const JOINERS = 1 + (N_MAX - N) + 3;

let cluster: Cluster;
let client: Connection;
let payments: Steady;
let changes = 0;
/** The number by which each replica's process is started, indexed by its current replica id. */
const seats = [0, 1, 2, 3];
const first = (): string => join(cluster.dir, "first-cluster.json");
/** Reserved early, because a replica reads its tunnels when it starts. */
const joinerPorts: number[] = [];
const table: string[] = [];

const allVote = (): Promise<void> =>
  until(
    `all ${seats.length} to vote`,
    async () => {
      const all = await Promise.all(seats.map((seat) => cluster.health(seat)));
      return all.every((health) => health?.healthy === true && health.voters === seats.length);
    },
    POLL_MS,
  );

const retired = (seat: number): Promise<void> =>
  until(`replica at ${cluster.home(seat)} to stop by itself`, () => cluster.ended(seat) === 0, POLL_MS);

async function run(...args: readonly string[]): Promise<void> {
  const { status, stderr } = await cluster.run(args);
  expect(status, stderr.slice(-1_000)).toBe(0);
}

/** Starts a replica with a new key. It waits until a reconfiguration makes it a member. */
async function startJoiner(position: number): Promise<{ readonly seat: number; readonly file: string }> {
  const home = join(cluster.dir, `home-${changes}-${position}`);
  const port = joinerPorts.shift();
  const [admin] = await reservePorts(1);
  await run("cluster", "member", home, "--as", String(position), "--host", `127.0.0.1:${port}`);
  const file = join(home, "replica.json");
  writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, "utf8")) as object), admin: String(admin) }));
  const seat = cluster.addHome(home);
  void cluster.start(seat).catch(() => undefined); // It is ready only once it is a member. `allVote` waits for that.
  return { seat, file: join(home, "member.json") };
}

/**
 * Plans a reconfiguration, has a quorum of the current replicas and every joining replica sign it, and applies it.
 * Resolves when all replicas of the next epoch vote. It records the longest pause in payments since the previous
 * reconfiguration.
 */
async function change(what: string, flags: readonly string[], next: readonly number[], signers = seats): Promise<void> {
  const startedMs = performance.now();
  const plan = join(cluster.dir, `change-${changes++}.json`);
  await run("cluster", "plan", plan, ...flags);
  const joining = next.filter((seat) => !seats.includes(seat));
  for (const seat of [...signers.slice(0, quorums(seats.length).strong), ...joining])
    await run("cluster", "sign", plan, "--home", cluster.home(seat));
  await run("cluster", "apply", plan);
  seats.splice(0, seats.length, ...next);
  await allVote();
  const { paid } = payments;
  await until("payments in the new epoch", () => payments.paid >= paid + 20);
  table.push(
    `${what.padEnd(44)}${((performance.now() - startedMs) / 1_000).toFixed(1).padStart(8)} s${(payments.longestPauseMs() / 1_000).toFixed(2).padStart(8)} s`,
  );
}

beforeAll(async () => {
  // A small window lets an epoch end soon after the decision.
  cluster = await Cluster.create(N, { checkpointInterval: 32, logWindow: 64 });
  copyFileSync(join(cluster.dir, "cluster.json"), first());
  client = await openConnection({ dir: cluster.dir, timeout: 600 });
  await client.ledger.submit({
    type: "account.create",
    id: "payer",
    opening: [{ asset: "EUR", amount: "1000000.00" }],
  });
  await client.ledger.submit({ type: "account.create", id: "payee" });
  await run("transfer", "payer", "payee", "1.00", "EUR", "--receipt", join(cluster.dir, "first.receipt"));
  let count = 0;
  payments = new Steady(() =>
    client.ledger.submit({
      type: "transfer",
      from: "payer",
      to: "payee",
      asset: "EUR",
      amount: "0.01",
      idempotencyKey: `steady-${count++}`,
    }),
  );
  await allVote();
}, TIMEOUT_MS);

afterAll(async () => {
  process.stdout.write(`\n${"".padEnd(44)}${"all vote".padStart(10)}${"pause".padStart(10)}\n${table.join("\n")}\n`);
  await client.close();
  await cluster.destroy();
}, TIMEOUT_MS);

test(
  "after a timeout and fast reads are reconfigured, a snapshot can be saved and verifies with the cluster file beside it",
  async () => {
    await change("a timeout and fast reads", ["--set", "requestTimeoutTicks=150", "--set", "fastReads=true"], seats);
    const { paid } = payments;
    await until("a checkpoint in the new epoch", () => payments.paid >= paid + 100);
    const snapshot = join(cluster.dir, "later.snapshot");
    await run("snapshot", "save", snapshot);
    await run("snapshot", "verify", snapshot, "--cluster", `${snapshot}.cluster.json`);
  },
  TIMEOUT_MS,
);

test(
  "a replica moves to another address",
  async () => {
    const address = `/ip4/127.0.0.1/tcp/${(await reservePorts(1))[0]}`;
    const file = join(cluster.home(2), "replica.json");
    writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, "utf8")) as object), listen: [address] }));
    await cluster.stop(2);
    await cluster.start(2);
    await allVote();
    await change("an address", ["--address", `2=${address}`], seats);
    expect(JSON.stringify(await cluster.json(["cluster", "show"]))).toContain(address);
  },
  TIMEOUT_MS,
);

// Replicas with tunnels do not look for one that moved, so the latency begins after that test.
test(
  "the replicas are restarted one by one, and reach each other through proxies with latency from then on",
  async () => {
    const { replicas } = client.epochs.current.cluster;
    const listening = replicas.map(({ addresses }) => Number(addresses[0]?.split("/").at(-1)));
    joinerPorts.push(...(await reservePorts(JOINERS)));
    await cluster.spread([...listening, ...joinerPorts], REGIONAL);
    for (const seat of seats) {
      await cluster.stop(seat);
      await cluster.start(seat);
      await allVote();
    }
    payments.longestPauseMs();
  },
  TIMEOUT_MS,
);

test(
  "a dead machine whose key is lost is replaced by a new one",
  async () => {
    await cluster.kill(1);
    rmSync(cluster.home(1), { recursive: true });
    const { seat, file } = await startJoiner(1);
    await change("a dead machine is replaced", ["--member", file], [0, seat, 2, 3], [0, 2, 3]);
  },
  TIMEOUT_MS,
);

test(
  `the cluster grows from ${N} to ${N_MAX} replicas and shrinks back`,
  async () => {
    for (let n = N; n < N_MAX; n++) {
      const { seat, file } = await startJoiner(n);
      await change(`from ${n} to ${n + 1} replicas`, ["--member", file], [...seats, seat]);
    }
    for (let n = N_MAX; n > N; n--) {
      const leaving = seats.at(-1) ?? 0;
      await change(`from ${n} to ${n - 1} replicas`, ["--replicas", String(n - 1)], seats.slice(0, -1));
      await retired(leaving);
    }
  },
  TIMEOUT_MS,
);

test(
  "every founding member is replaced by one with a new key",
  async () => {
    for (const position of [0, 2, 3]) {
      const leaving = seats[position] ?? 0;
      const { seat, file } = await startJoiner(position);
      await change(
        `replica ${position} is replaced`,
        ["--member", file],
        seats.map((held, at) => (at === position ? seat : held)),
      );
      await retired(leaving);
    }
    // A new client finds the new members through the cluster file that `apply` updated.
    await run("account", "show", "payee");
    expect(cluster.bypasses()).toEqual([]);
  },
  TIMEOUT_MS,
);

test(
  "no payment failed or was made twice, and the first receipt verifies with the first cluster file",
  async () => {
    const total = await payments.stop();
    const { status, stderr } = await cluster.run([
      "verify",
      "receipt",
      join(cluster.dir, "first.receipt"),
      "--cluster",
      first(),
    ]);
    expect([status, stderr]).toEqual([0, expect.any(String)]);
    const account = await client.client.query({ type: "account", id: "payee" });
    expect(JSON.stringify(account)).toContain(`"${(total / 100 + 1).toFixed(2)}"`);
  },
  TIMEOUT_MS,
);
