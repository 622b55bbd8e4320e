/**
 * Opens data that release 0.1 stored: a ledger of four replicas, two of which were killed, and the receipts that it
 * issued. The ledger is then upgraded to new rules and gets a new member.
 */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { ReplicaStatus } from "@narses/runtime";
import { openConnection } from "../../apps/ledger/src/cli/connection.ts";
import { reservePorts } from "../support/ports.ts";
import { Cluster, ledger } from "./cluster.ts";
import { until } from "./seats.ts";
import { Steady } from "./steady.ts";

const STORED = fileURLToPath(new URL("../stored/clusters-0.1.tar.xz", import.meta.url));

const RECEIPTS = [
  ["receipt", "first.receipt"],
  ["receipt", "import.receipts"],
  ["state", "alice.state"],
] as const;

interface Account {
  readonly balances: readonly { readonly asset: string; readonly balance: string }[];
}

describe("the ledger that release 0.1 stored", () => {
  const root = mkdtempSync(join(tmpdir(), "narses-release-"));
  const dir = join(root, "bank");
  const first = join(root, "first-cluster.json");
  let cluster: Cluster;

  beforeAll(() => {
    const unpacked = spawnSync("tar", ["xJf", STORED, "-C", root], { encoding: "utf8" });
    expect([unpacked.status, unpacked.stderr]).toEqual([0, ""]);
    cluster = Cluster.at(dir, 4);
    copyFileSync(join(dir, "cluster.json"), first);
  });

  afterAll(async () => {
    await cluster.destroy();
    rmSync(root, { recursive: true, force: true });
  });

  test.each(RECEIPTS)("its %s %s verifies offline", async (what, file) => {
    const { status, stderr } = await ledger(["verify", what, join(root, file), "--dir", dir]);
    expect([status, stderr]).toEqual([0, expect.any(String)]);
  });

  test("gives the same snapshot from every replica, killed or not, and a restore from it has the same totals", async () => {
    const files = cluster.ids.map((id) => join(root, `${id}.snapshot`));
    // The homes have blocks after their last checkpoint, so each snapshot is kept but incomplete.
    for (const [id, file] of files.entries())
      expect((await ledger(["snapshot", "save", file, "--home", join(dir, `replica-${id}`)])).status).toBe(5);
    const [one, ...others] = files.map((file) => readFileSync(file));
    expect(others.every((bytes) => one?.equals(bytes))).toBe(true);
    const { status, stdout } = await ledger(["drill", "restore", files[0] as string, "--dir", dir, "--json"]);
    expect([status, JSON.parse(stdout)]).toEqual([
      0,
      expect.objectContaining({
        seq: 128,
        findings: expect.objectContaining({ totals: expect.stringContaining("1000.00 EUR") as string }) as object,
      }),
    ]);
  });

  test("opens with all its data, accepts new payments, and its chain verifies from genesis", async () => {
    await Promise.all(cluster.ids.map((id) => cluster.start(id)));
    const balance = async (): Promise<unknown> =>
      JSON.stringify(await cluster.json<Account>(["account", "show", "alice"]));
    expect(await balance()).toContain("986.20");
    expect((await cluster.run(["transfer", "alice", "bob", "1.20", "EUR"])).status).toBe(0);
    expect(await balance()).toContain("985.00");
    const replicas = await cluster.settled();
    expect(new Set(replicas.map(({ stateRoot }) => stateRoot)).size).toBe(1);
    expect(replicas[0]?.seq).toBeGreaterThan(141);
    expect((await cluster.run(["verify", "chain"])).status).toBe(0);
  });

  test("keeps its rules until a plan upgrades them, and its chain verifies across the upgrade", async () => {
    const split = ["transfer", "alice", "bob", "1.00", "EUR", "--and", "alice bob 2.00 EUR", "--memo", "for two"];
    const { status, stderr } = await cluster.run(split);
    expect([status, stderr]).toEqual([4, expect.stringContaining("cluster plan upgrade.json --upgrade")]);
    const plan = join(root, "upgrade.json");
    await cluster.json(["cluster", "plan", plan, "--upgrade"]);
    for (const id of [0, 1, 2]) await cluster.json(["cluster", "sign", plan, "--home", cluster.home(id)]);
    await cluster.json(["cluster", "apply", plan, "--timeout", "120"]);
    expect((await cluster.run(split)).status).toBe(0);
    expect(JSON.stringify(await cluster.json<Account>(["account", "show", "alice"]))).toContain("982.00");
    expect((await cluster.run(["verify", "chain"])).status).toBe(0);
  });

  test("replaces a replica under load with one that has a new key and an empty disk, and whose chain then verifies from genesis", async () => {
    const done = async (...args: readonly string[]): Promise<void> => {
      const { status, stderr } = await cluster.run(args);
      expect([status, stderr]).toEqual([0, expect.any(String)]);
    };
    const home = join(dir, "newcomer");
    const plan = join(root, "change.json");
    const client = await openConnection({ dir, timeout: 600 });
    let count = 0;
    const payments = new Steady(() =>
      client.ledger.submit({
        type: "transfer",
        from: "alice",
        to: "bob",
        asset: "EUR",
        amount: "0.01",
        idempotencyKey: `exchange-${count++}`,
      }),
    );

    await done("cluster", "member", home, "--as", "1", "--host", `127.0.0.1:${(await reservePorts(1))[0]}`);
    const joiner = cluster.addHome(home);
    const ready = cluster.start(joiner); // It is ready once it is a member.
    await done("cluster", "plan", plan, "--member", join(home, "member.json"));
    for (const signer of [cluster.home(0), cluster.home(2), cluster.home(3), home])
      await done("cluster", "sign", plan, "--home", signer);
    await done("cluster", "apply", plan);
    await ready;
    await until("the replica that has left to stop by itself", () => cluster.ended(1) === 0, 100);
    await cluster.kill(3); // Every quorum now needs the joining replica.
    const { paid } = payments;
    await until("payments that need the vote of the joining replica", () => payments.paid >= paid + 20, 100);
    const total = await payments.stop();
    await until(
      "the joining replica to have every block",
      async () => {
        const { lastTransfer, blockGaps } = (await client.client.call(1, "status")) as ReplicaStatus;
        return lastTransfer !== null && blockGaps.length === 0; // The replica votes before it has the state.
      },
      100,
    );
    await client.close();

    expect(JSON.stringify(await cluster.json<Account>(["account", "show", "alice"]))).toContain(
      (982 - total / 100).toFixed(2),
    );
    await done("verify", "chain", "--from-replica", "1", "--receipt", join(root, "first.receipt"));
    for (const [what, file] of RECEIPTS)
      expect(await ledger(["verify", what, join(root, file), "--cluster", first])).toMatchObject({ status: 0 });
  }, 600_000);
});
