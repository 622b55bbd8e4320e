/**
 * Makes replicas stop voting during payments, with default parameters. The tests follow only the advice that the product
 * prints, as an operator on call would. The engine's tests count the view changes until all vote again.
 */
import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openConnection, type Connection } from "../../apps/ledger/src/cli/connection.ts";
import { reservePorts } from "../support/ports.ts";
import { eventually } from "../support/wait.ts";
import { Cluster } from "./cluster.ts";
import { FaultProxy, REGIONAL } from "./fault-proxy.ts";
import { makeHomes } from "./homes.ts";
import { Seats, until } from "./seats.ts";
import { Steady } from "./steady.ts";

const N = 4;
const BLIP_MS = 500;
/** The number of payments that show that the cluster serves. */
const PAYMENTS = 10;
/** Polling is slow because it costs CPU time, which a busy machine may lack. */
const POLL_MS = 100;
const TIMEOUT_MS = 600_000;

async function untilPaid(what: string, payments: Steady): Promise<void> {
  const { paid } = payments;
  await until(what, () => payments.paid >= paid + PAYMENTS);
}

test(
  "the link between a backup and the primary is cut for 500 ms: the backup votes again, and its vote counts",
  async () => {
    const listen = await reservePorts(N);
    const proxy = await FaultProxy.open(listen, REGIONAL);
    const seats = await Seats.of(await makeHomes({ listen }), proxy);
    try {
      await Promise.all(listen.map((_, id) => seats.spawn(id).ready));
      const votes = async (id: number): Promise<boolean> => {
        const reported = await seats.tryStatus(id);
        return reported?.engine.active === true && reported.voters.length === N;
      };
      const allVote = (): Promise<void> =>
        until(
          "all four to vote",
          async () => (await Promise.all(listen.map((_, id) => votes(id)))).every(Boolean),
          POLL_MS,
        );
      await allVote();
      const payments = new Steady(() => seats.add());
      await untilPaid("payments without any fault", payments);

      const { primary } = (await seats.status(0)).engine;
      const other = (primary + 2) % N;
      const victim = (primary + 3) % N;
      const between = (from: number, to: number): boolean =>
        from + to === primary + victim && from * to === primary * victim;
      proxy.set(between, { cut: true });
      await Promise.all([
        delay(BLIP_MS),
        until(
          "the backup to lose its connection to the primary",
          async () => (await seats.tryStatus(victim))?.peers[primary]?.connected === false,
        ),
      ]);
      proxy.heal();
      await allVote();

      // With another backup gone, every quorum needs the victim's vote.
      const { process, ended } = seats.child(other);
      process.kill("SIGKILL");
      await ended;
      await untilPaid("payments that need the backup's vote", payments);
      await payments.stop();
      expect(await seats.acknowledged()).toEqual(Array.from({ length: seats.submitted }, (_, i) => i + 1));
      expect(proxy.bypasses()).toEqual([]);
    } finally {
      await seats.stop();
    }
  },
  TIMEOUT_MS,
);

let cluster: Cluster;
let client: Connection;
let payments: Steady;

const allVote = (): Promise<void> =>
  until(
    "all four to vote",
    async () => {
      const all = await Promise.all(cluster.ids.map((id) => cluster.health(id)));
      return all.every((health) => health?.healthy === true && health.voters === N);
    },
    POLL_MS,
  );

const dataOf = (id: number): string => join(cluster.home(id), "data");

/** Stops replicas together, and starts them with `--rejoin` and without their data directories, which are kept aside. */
async function loseDisks(...ids: readonly number[]): Promise<void> {
  for (const id of ids) {
    expect(await cluster.stop(id)).toBe(0);
    rmSync(`${dataOf(id)}-lost`, { recursive: true, force: true });
    renameSync(dataOf(id), `${dataOf(id)}-lost`);
  }
  await Promise.all(ids.map((id) => cluster.start(id, "--rejoin")));
}

/** Restarts a replica, and waits until all vote and payments go on. */
async function restart(id: number, ...options: readonly string[]): Promise<void> {
  await cluster.stop(id);
  await cluster.start(id, ...options);
  await allVote();
  await untilPaid("payments after the restart", payments);
}

beforeAll(async () => {
  cluster = await Cluster.create(N, {}, REGIONAL);
  client = await openConnection({ dir: cluster.dir, timeout: 600 });
  await client.ledger.submit({
    type: "account.create",
    id: "payer",
    opening: [{ asset: "EUR", amount: "1000000.00" }],
  });
  await client.ledger.submit({ type: "account.create", id: "payee" });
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
  await untilPaid("payments without any fault", payments);
}, TIMEOUT_MS);

afterAll(async () => {
  await client.close();
  await cluster.destroy();
}, TIMEOUT_MS);

test(
  "a replica with a new disk votes again without help",
  async () => {
    await loseDisks(3);
    await allVote();
  },
  TIMEOUT_MS,
);

const survivor = 0;
const lower = 1;
const higher = 3;
const advice =
  /an operator: the vote history of replicas 1 and 3 is lost, .* you trust replicas 0 and 2 .*, start replicas 1 and 3 again with --rejoin --trust-survivors/;
/** Repeats a command until it prints the text. On a busy machine a replica may answer too late for a single run. */
const untilPrinted = (command: string, text: RegExp): Promise<void> =>
  eventually(async () => expect((await cluster.run([command])).stdout).toMatch(text));

/** Takes the disks of two replicas, which stops the cluster, and waits until every replica reports what to do. */
async function loseTwoDisks(): Promise<void> {
  await loseDisks(lower, higher);
  await until(
    "every replica to report what the operator must do",
    async () =>
      (await Promise.all(cluster.ids.map((id) => cluster.health(id)))).every(
        (health) => health?.healthy === false && advice.test(health.reasons.join("\n")),
      ),
    POLL_MS,
  );
}

test(
  "two of four replicas lose their disks, and all vote again when one of the disks is put back",
  async () => {
    await loseTwoDisks();
    await cluster.stop(lower);
    rmSync(dataOf(lower), { recursive: true });
    renameSync(`${dataOf(lower)}-lost`, dataOf(lower));
    await restart(lower);
  },
  TIMEOUT_MS,
);

test(
  "when two of four replicas have new disks, the printed advice works, also out of order, after a try on the wrong machine, and twice",
  async () => {
    await loseTwoDisks();
    await until("the notice that the replica does not vote yet", () =>
      cluster
        .output(higher)
        .includes(
          `replica ${higher} does not vote yet; to see why, and what it is waiting for, run: narses-ledger why`,
        ),
    );
    await untilPrinted(
      "status",
      new RegExp(`2 of 4 replicas vote, 3 are needed to order payments. They wait for ${advice.source}`),
    );
    // On a busy machine, a line about a slow disk or a slow term may come first.
    await untilPrinted("why", new RegExp(`^Replica 0 is waiting for ${advice.source}`, "m"));
    const options = ["--rejoin", "--trust-survivors"];

    await cluster.stop(survivor);
    await cluster.start(survivor, ...options);
    await until("the notice that a survivor needs no such option", () =>
      cluster
        .output(survivor)
        .includes(`replica ${survivor} has its vote log, so it needs neither --rejoin nor --trust-survivors`),
    );
    // The replica with the higher id is restarted first, and must wait for the other one.
    await cluster.stop(higher);
    await cluster.start(higher, ...options);
    await untilPrinted("status", advice);
    await restart(lower, ...options);
    await restart(lower, ...options);
  },
  TIMEOUT_MS,
);

test(
  "at the end, each payment was made once and all replicas have the same state",
  async () => {
    const total = await payments.stop();
    const { holdings } = await cluster.json<{ readonly holdings: readonly { readonly balance: string }[] }>([
      "account",
      "show",
      "payee",
      "--timeout",
      "120",
    ]);
    expect(holdings[0]?.balance).toBe((total / 100).toFixed(2));
    expect(new Set((await cluster.settled()).map(({ seq, stateRoot }) => `${seq} ${stateRoot}`)).size).toBe(1);
    expect(cluster.bypasses()).toEqual([]);
  },
  TIMEOUT_MS,
);
