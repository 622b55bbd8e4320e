/** Tests the key of a gateway that starts while its ledger is open, as it does during an upgrade. */
import { chmodSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { RunningBank } from "./running-bank.ts";

let bank: RunningBank;

beforeAll(async () => {
  bank = await RunningBank.start("--clients", "open");
});
afterAll(() => bank.stop());

async function ok(...args: readonly string[]): Promise<void> {
  const { exit, err } = await bank.run(...args);
  expect(exit, err).toBe(0);
}

test("a key that cannot be loaded stops the start, although any key would do", async () => {
  await expect(bank.serve("--key", bank.path("missing.key"))).rejects.toThrow(/missing\.key.*KEY_INVALID/);
});

test("a gateway with a member's or a replica's key keeps serving when a plan closes the ledger", async () => {
  const token = "r".repeat(24);
  const tokens = bank.file("gateway.tokens", `reader ${token}\n`);
  chmodSync(tokens, 0o600);
  const [dir, key, plan] = [bank.path("bank"), bank.path("bank/admin.key"), bank.path("close.json")];
  const urls = [
    await bank.serve("--key", key, "--tokens", tokens),
    await bank.serve(
      "--key",
      bank.path("bank/replica-3/replica.key"),
      "--tokens",
      tokens,
      "--state",
      bank.path("state"),
    ),
  ];

  await ok("cluster", "plan", plan, "--clients", "application", "--dir", dir);
  for (const id of [0, 1, 2])
    await ok("cluster", "approve", plan, "--home", bank.path(`bank/replica-${id}`), "--client-key", key);
  await ok("account", "create", "late", "--dir", dir);

  for (const url of urls) {
    const answer = await fetch(`${url}/api/v1/accounts/late`, { headers: { authorization: `Bearer ${token}` } });
    expect(answer.status, await answer.text()).toBe(200);
  }
});
