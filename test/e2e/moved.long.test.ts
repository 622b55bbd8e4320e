/** A backup and then the primary move to other ports during payments, without any change to the cluster file. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openConnection, type Connection } from "../../apps/ledger/src/cli/connection.ts";
import { reservePorts } from "../support/ports.ts";
import { eventually } from "../support/wait.ts";
import { Cluster } from "./cluster.ts";
import { until } from "./seats.ts";
import { Steady } from "./steady.ts";

const N = 4;
let cluster: Cluster;
let client: Connection;
beforeAll(async () => {
  cluster = await Cluster.create(N);
  client = await openConnection({ dir: cluster.dir, timeout: 600 });
});
afterAll(async () => {
  await client.close();
  await cluster.destroy();
});

const allVote = (): Promise<void> =>
  until(
    "all four to vote",
    async () => {
      const all = await Promise.all(cluster.ids.map((id) => cluster.health(id)));
      return all.every((health) => health?.healthy === true && health.voters === N);
    },
    100,
  );

test("after two replicas move, no payment has failed, all vote again, and a new client with the old cluster file reaches them all", async () => {
  await client.ledger.submit({
    type: "account.create",
    id: "payer",
    opening: [{ asset: "EUR", amount: "1000000.00" }],
  });
  await client.ledger.submit({ type: "account.create", id: "payee" });
  let count = 0;
  const payments = new Steady(() =>
    client.ledger.submit({
      type: "transfer",
      from: "payer",
      to: "payee",
      asset: "EUR",
      amount: "0.01",
      idempotencyKey: `moved-${count++}`,
    }),
  );
  await allVote();
  const moved: number[] = [];
  const unmoved = (): readonly number[] => cluster.ids.filter((id) => !moved.includes(id));
  for (const port of await reservePorts(2)) {
    const id = await eventually(async () => {
      const { view = NaN } = (await cluster.health(0)) ?? {};
      const chosen = (moved.length === 0 ? view + N - 1 : view) % N;
      expect(unmoved()).toContain(chosen);
      return chosen;
    });
    moved.push(id);
    payments.longestPauseMs();
    const startedMs = performance.now();
    await cluster.stop(id);
    const file = join(cluster.home(id), "replica.json");
    writeFileSync(
      file,
      JSON.stringify({
        ...(JSON.parse(readFileSync(file, "utf8")) as object),
        listen: [`/ip4/127.0.0.1/tcp/${port}`],
      }),
    );
    await cluster.start(id);
    await allVote();
    process.stdout.write(
      `replica ${id} moved: all vote after ${Math.round(performance.now() - startedMs)} ms, longest pause of payments ${Math.round(payments.longestPauseMs())} ms\n`,
    );
  }
  const [other = 0] = unmoved();
  await cluster.stop(other); // Every quorum now needs both replicas that moved.
  const { paid } = payments;
  await until("payments that need the replicas that moved", () => payments.paid >= paid + 20);
  await cluster.start(other);
  await allVote();
  const total = await payments.stop();
  const late = await openConnection({ dir: cluster.dir, timeout: 600 }, { replicasNeeded: N });
  await late.close();
  const { holdings } = await cluster.json<{ readonly holdings: readonly { readonly balance: string }[] }>([
    "account",
    "show",
    "payee",
  ]);
  expect(holdings[0]?.balance).toBe((total / 100).toFixed(2));
  expect(new Set((await cluster.settled()).map(({ seq, stateRoot }) => `${seq} ${stateRoot}`)).size).toBe(1);
}, 600_000);
