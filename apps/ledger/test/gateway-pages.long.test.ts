/** Tests `connectGateway` at the gateway of a ledger that admits only its members. That gateway has no mirror. */
import { chmodSync, readFileSync } from "node:fs";
import { generateSeed, loadKeyFile, parseClusterFile, signingKeyFromSeed } from "narses";
import { connectGateway } from "narses/client";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { RunningBank } from "./running-bank.ts";

const [READER, PAYER, UNKNOWN] = ["r", "p", "u"].map((letter) => letter.repeat(24));

async function bankWithAccounts(...flags: readonly string[]) {
  const bank = await RunningBank.start(...flags);
  await bank.ledger("account", "create", "alice", "--asset", "EUR", "--opening", "100.00");
  await bank.ledger("account", "create", "bob");
  chmodSync(bank.file("gateway.tokens", `reader ${READER}\npayer ${PAYER}\n`), 0o600);
  return bank;
}

async function pageOf(
  bank: RunningBank,
  url: string,
  token?: string,
  seed = loadKeyFile(bank.path("bank/admin.key")).seed,
) {
  const cluster = parseClusterFile(readFileSync(bank.path("bank/cluster.json"), "utf8"));
  const page = await connectGateway({ url, cluster, key: signingKeyFromSeed(seed), ...(token && { token }) });
  onTestFinished(() => page.close());
  return page;
}

const payment = (idempotencyKey: string) => ({
  type: "transfer",
  from: "alice",
  to: "bob",
  asset: "EUR",
  amount: "1.00",
  idempotencyKey,
});

const statusOf = async (url: string, token?: string) =>
  (await fetch(url, { headers: token === undefined ? {} : { authorization: `Bearer ${token}` } })).status;

describe.each(["--tokens", "its own token"])("a new ledger's gateway with %s", (kind) => {
  let bank: RunningBank;
  let url: string;
  let token: string | undefined;

  beforeAll(async () => {
    bank = await bankWithAccounts();
    url = await bank.serve(...(kind === "--tokens" ? ["--tokens", bank.path("gateway.tokens")] : []));
    token = kind === "--tokens" ? PAYER : bank.ownToken().authorization.slice("Bearer ".length);
  });
  afterAll(() => bank.stop());

  test("forwards a member's payment, and finds its first receipt when it is repeated", async () => {
    const pay = async () => (await pageOf(bank, url, token)).submit(payment("rent"), { idempotencyKey: "rent" });
    const first = await pay();
    expect(await pay()).toMatchObject({ seq: first.seq, result: first.result });
    expect(await bank.balance("bob")).toBe("1.00");
  });

  test("lets a page with the token ask for events", async () => {
    // The ledger emits no events. The gateway looks at the position only after it has admitted the caller.
    const events = (await pageOf(bank, url, token)).events({ after: { seq: 1e9, index: 0 } });
    await expect(events.next()).rejects.toMatchObject({ code: "POSITION_INVALID" });
  });

  test("shows receipts and events only to the holder of a token", async () => {
    const { seq } = await (await pageOf(bank, url, token)).query({ type: "account", id: "alice" });
    for (const path of [`/receipts/${seq}?operation=0`, "/events?limit=1"]) {
      const statuses = await Promise.all([token, undefined, UNKNOWN].map((each) => statusOf(url + path, each)));
      expect(statuses, path).toEqual([200, 401, 401]);
    }
    for (const path of ["/cluster", "/status", "/ready"]) expect(await statusOf(url + path), path).toBe(200);
  });

  test("forwards nothing without a token that may pay, even for a member", async () => {
    const before = await bank.balance("bob");
    for (const each of [undefined, UNKNOWN, READER]) {
      const page = await pageOf(bank, url, each);
      const status = each === READER && kind === "--tokens" ? 403 : 401;
      await expect(page.submit(payment("unpaid"))).rejects.toMatchObject({ data: { status } });
    }
    await expect((await pageOf(bank, url)).events().next()).rejects.toMatchObject({ data: { status: 401 } });
    expect(await bank.balance("bob")).toBe(before);
  });

  test("gives a key without a role no answer, and goes on serving members", async () => {
    const question = { type: "account", id: "alice" };
    const stranger = await pageOf(bank, url, token, generateSeed());
    const unanswered = expect(stranger.query(question, { timeoutMs: 5_000 })).rejects.toMatchObject({
      code: "TIMEOUT",
    });
    await expect((await pageOf(bank, url, token)).query(question)).resolves.toHaveProperty("result");
    await unanswered;
  });
});

test("a page keeps paying when a plan closes the ledger", async () => {
  const bank = await bankWithAccounts("--clients", "open");
  onTestFinished(() => bank.stop());
  const [key, plan] = [bank.path("bank/admin.key"), bank.path("close.json")];
  const page = await pageOf(bank, await bank.serve("--key", key, "--tokens", bank.path("gateway.tokens")), PAYER);
  const first = await page.submit(payment("before"), { idempotencyKey: "before" });

  expect(await bank.ledger("cluster", "plan", plan, "--clients", "application")).toMatchObject({ exit: 0 });
  for (const id of [0, 1, 2]) {
    const home = bank.path(`bank/replica-${id}`);
    expect(await bank.run("cluster", "approve", plan, "--home", home, "--client-key", key)).toMatchObject({ exit: 0 });
  }

  await page.submit(payment("after"));
  expect(page.epochs.current.cluster.parameters.admitsByParty).toBe(true);
  expect(await page.submit(payment("before"), { idempotencyKey: "before" })).toMatchObject({ seq: first.seq });
  expect(await bank.balance("bob")).toBe("2.00");
});
