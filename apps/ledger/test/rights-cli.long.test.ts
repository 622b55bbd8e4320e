/** Tests on running replicas that the parties see each other's rights, share them, and replace lost keys. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { ClusterConfig } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { freePorts } from "@narses/cli";
import type { ClusterView } from "../src/gateway/api.ts";
import { confirmedNotices } from "@narses/admin";
import { RunningBank } from "./running-bank.ts";

const PATIENCE = { timeout: 120_000 };

async function printed(bank: RunningBank, ...args: readonly string[]): Promise<string> {
  const { out, err } = await bank.run(...args, "--dir", bank.path("bank"));
  return out + err;
}

async function newKey(bank: RunningBank, name: string): Promise<string> {
  return (JSON.parse((await bank.run("key", "create", bank.path(name), "--json")).out) as { publicKey: string })
    .publicKey;
}

async function reconfigure(bank: RunningBank, signers: readonly number[], ...flags: readonly string[]): Promise<void> {
  const plan = bank.path("plan.json");
  expect(await bank.ledger("cluster", "plan", plan, ...flags)).toMatchObject({ exit: 0 });
  for (const id of signers) await bank.ledger("cluster", "sign", plan, "--home", bank.path(`bank/replica-${id}`));
  expect(await bank.ledger("cluster", "apply", plan)).toMatchObject({ exit: 0 });
}

test("the replicas replace a lost admin key, and an approval shows until it is withdrawn", async () => {
  const bank = await RunningBank.start("--clients", "listed");
  onTestFinished(() => bank.stop());
  const keys = [await newKey(bank, "x.key"), await newKey(bank, "y.key")];
  const replace = (id: number) =>
    bank.ledger(
      "admins",
      "set",
      ...keys.flatMap((key) => ["--admin", key]),
      "--key",
      bank.path(`bank/replica-${id}/replica.key`),
    );
  expect(await replace(0)).toMatchObject({ exit: 3, message: expect.stringContaining("--admit") });
  const { replicas } = JSON.parse(readFileSync(bank.path("bank/cluster.json"), "utf8")) as ClusterConfig;
  const admitted = [...keys, ...replicas.map(({ publicKey }) => publicKey)];
  await reconfigure(bank, [0, 1, 2], ...admitted.flatMap((key) => ["--admit", key]));
  for (const id of [0, 1]) expect(await replace(id)).toMatchObject({ exit: 4, data: { approvals: id + 1, needed: 3 } });
  expect(await replace(2)).toMatchObject({ exit: 0, needed: 2 });
  expect(await bank.ledger("approvals", "set", "1")).toMatchObject({ code: "NOT_ALLOWED" });

  const asX = ["--key", bank.path("x.key")];
  const { id } = (await bank.ledger("approvals", "set", "1", ...asX))["data"] as { id: string };
  expect(await printed(bank, "status")).toMatch(new RegExp(`^pending: .* have 1 admin approve .* ${id}`, "m"));
  const url = await bank.serve();
  const headers = bank.ownToken();
  const served = async () =>
    JSON.stringify(((await (await fetch(`${url}/api/v1/cluster`, { headers })).json()) as ClusterView).notices);
  await expect.poll(served, PATIENCE).toContain(id);
  expect(await bank.ledger("approvals", "withdraw", id)).toMatchObject({ code: "APPROVAL_UNKNOWN" });
  expect(await bank.ledger("approvals", "withdraw", id, ...asX)).toMatchObject({ exit: 0 });
  await expect.poll(served, PATIENCE).not.toContain(id);
  expect(await bank.ledger("verify", "chain")).toMatchObject({ exit: 0 });
});

test("the replicas replace a lost admin key of a ledger that admits only its members, without a plan", async () => {
  const bank = await RunningBank.start();
  onTestFinished(() => bank.stop());
  await bank.ledger("account", "create", "alice", "--asset", "EUR", "--opening", "5.00");
  const keys = [await newKey(bank, "x.key"), await newKey(bank, "y.key")];
  const asReplica = (id: number) => ["--key", bank.path(`bank/replica-${id}/replica.key`)];
  const asX = ["--key", bank.path("x.key")];
  const replace = (id: number) =>
    bank.ledger("admins", "set", ...keys.flatMap((key) => ["--admin", key]), ...asReplica(id));
  for (const id of [0, 1]) expect(await replace(id)).toMatchObject({ exit: 4, code: "APPROVAL_PENDING" });
  expect(await bank.ledger("account", "freeze", "alice", ...asX)).toMatchObject({ code: "ACCESS_DENIED" });
  expect(await replace(2)).toMatchObject({ exit: 0, needed: 2 });
  await expect
    .poll(() => bank.ledger("account", "freeze", "alice", ...asX), PATIENCE)
    .toMatchObject({ code: "APPROVAL_PENDING" });
  expect(await bank.ledger("account", "freeze", "alice")).toMatchObject({ code: "NOT_ALLOWED" });
});

test("a pilot of release 0.2 switches to the newest rules, warns those who join, and shares its admin rights", async () => {
  const bank = await RunningBank.open(fileURLToPath(new URL("paid-by-0.2.tar.gz", import.meta.url)));
  onTestFinished(() => bank.stop());
  const alone = /^warning: the only admin can take .* admins set/m;
  const joins = ["--host", `127.0.0.1:${await freePorts(1)}`, "--cluster", bank.path("bank/cluster.json"), "--as", "1"];
  expect((await bank.run("member", "new", bank.path("b"), ...joins)).out).toMatch(alone);
  const file = bank.path("b/member.json");
  const share = ["admins", "set", "--admin", file, "--admin", await newKey(bank, "a.key"), "--approvals", "2"];
  expect(await bank.ledger(...share)).toMatchObject({ code: "RULES_OLD" });
  expect(await printed(bank, "status")).toContain("--upgrade");
  await reconfigure(bank, [0], "--upgrade");

  const plan = bank.path("two.json");
  const sign = ["cluster", "sign", plan, "--home", bank.path("b")];
  expect(await printed(bank, "cluster", "plan", plan, "--member", file)).toMatch(alone);
  expect(await printed(bank, ...sign)).toMatch(alone);
  expect(await bank.ledger(...share)).toMatchObject({ exit: 0, needed: 2 });
  expect(await printed(bank, ...sign)).toMatch(/any 2 of the 2 admins .* "b"/);
  expect(await printed(bank, "status")).not.toContain("--upgrade");
  expect(await bank.ledger("verify", "chain")).toMatchObject({ exit: 0 });
  expect(await bank.ledger("journal", "export", bank.path("all.journal"))).toMatchObject({ exit: 0 });
});

test("one replica cannot invent or hide a notice in the explorer", () => {
  const real = { kind: "pending", text: "real" } as const;
  const invented = { kind: "pending", text: "invented" } as const;
  expect(confirmedNotices([[invented, invented], [real], [real]], 1)).toEqual([real]);
});
