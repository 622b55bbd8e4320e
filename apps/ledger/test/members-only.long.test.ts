/** A ledger shows its data to members only. */
import { copyFileSync, readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { RunningBank } from "./running-bank.ts";

/** A command returns after f + 1 answers, so another replica may execute its operation a moment later. */
const SOON = { timeout: 60_000 };
const DENIED = { exit: 3, code: "ACCESS_DENIED", message: expect.stringContaining("key of a member") as string };
const SHOWN = [{ exit: 0, holdings: [{ balance: "12.34" }] }, { exit: 0 }];

async function bankWithAccount(...flags: readonly string[]): Promise<RunningBank> {
  const bank = await RunningBank.start(...flags);
  onTestFinished(() => bank.stop());
  const created = await bank.ledger("account", "create", "alice", "--asset", "EUR", "--opening", "12.34");
  expect(created).toMatchObject({ exit: 0 });
  await bank.run("key", "create", bank.path("auditor.key"));
  return bank;
}

/** Makes an ordered query and a control call. */
function read(bank: RunningBank, ...flags: readonly string[]): Promise<unknown> {
  return Promise.all([bank.ledger("account", "show", "alice", ...flags), bank.ledger("block", "show", "1", ...flags)]);
}

test("a key reads a new ledger only while it has a role, and the gateway works with a member's key", async () => {
  const bank = await bankWithAccount();
  const key = bank.path("auditor.key");
  const { publicKey } = JSON.parse(readFileSync(key, "utf8")) as { readonly publicKey: string };
  expect(await read(bank, "--key", key)).toMatchObject([DENIED, DENIED]);
  expect(await bank.ledger("member", "set", publicKey, "--role", "member")).toMatchObject({ exit: 0 });
  await expect.poll(() => read(bank, "--key", key), SOON).toMatchObject(SHOWN);
  expect(await bank.ledger("member", "set", publicKey)).toMatchObject({ exit: 0 });
  await expect.poll(() => read(bank, "--key", key), SOON).toMatchObject([DENIED, DENIED]);

  const gateway = await bank.serve();
  const statusOf = async (path: string, headers = {}) => (await fetch(gateway + path, { headers })).status;
  for (const path of ["/api/v1/accounts/alice", "/api/v1/transfers", "/api/v1/feed", "/events?limit=1"]) {
    expect(await statusOf(path), path).toBe(401);
    await expect.poll(() => statusOf(path, bank.ownToken()), SOON).toBe(200);
  }
}, 180_000);

test("an existing ledger restricts reading by a reconfiguration, also for commands with its first cluster file", async () => {
  const bank = await bankWithAccount("--clients", "open");
  const plan = bank.path("change.json");
  const first = bank.path("first.json");
  copyFileSync(bank.path("bank/cluster.json"), first);
  const stranger = ["--cluster", first, "--key", bank.path("auditor.key")];
  await expect.poll(() => read(bank, ...stranger), SOON).toMatchObject(SHOWN);
  const gateway = await bank.serve();
  const history = async () => (await fetch(`${gateway}/api/v1/transfers`)).status;
  await expect.poll(history, SOON).toBe(200);

  expect(await bank.ledger("cluster", "plan", plan, "--reads", "application")).toMatchObject({ exit: 0 });
  for (const id of [0, 1, 2]) await bank.ledger("cluster", "sign", plan, "--home", bank.path(`bank/replica-${id}`));
  expect(await bank.ledger("cluster", "apply", plan)).toMatchObject({ exit: 0, epoch: 1 });
  expect(await read(bank, ...stranger)).toMatchObject([DENIED, DENIED]);
  expect(await read(bank, "--cluster", first)).toMatchObject(SHOWN);
  // The gateway had no key of a member, so it ends.
  await expect.poll(() => history().catch(() => "ended"), SOON).toBe("ended");
}, 180_000);
