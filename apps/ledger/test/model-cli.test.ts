/**
 * Tests legs, reservations, frozen accounts, approvals and key replacement through the command line, the gateway's
 * statements and the chain.
 */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Movement, Movements } from "../src/gateway/api.ts";
import { RunningBank } from "./running-bank.ts";

let bank: RunningBank;
let url: string;
let bobKey = "";
/** Runs a command that is expected to fail, and returns its exit status, code and field. */
async function failure(...args: readonly string[]): Promise<readonly unknown[]> {
  const { exit, code, data } = await bank.ledger(...args);
  return [exit, code, (data as { readonly field?: string } | undefined)?.field];
}

beforeAll(async () => {
  bank = await RunningBank.start();
  url = await bank.serve();
  await bank.ledger("account", "create", "alice", "--asset", "EUR", "--opening", "1000.00");
  await bank.ledger("account", "create", "shop");
  bobKey = (JSON.parse((await bank.run("key", "create", bank.path("bob.key"), "--json")).out) as { publicKey: string })
    .publicKey;
  await bank.ledger("member", "set", bobKey, "--role", "member");
});
afterAll(() => bank.stop());

/** Returns an account's statement once the gateway has reached block `seq`. */
async function statement(id: string, seq: number): Promise<readonly Movement[]> {
  const get = async <T>(path: string): Promise<T> =>
    (await fetch(`${url}/api/v1/${path}`, { headers: bank.ownToken() })).json() as Promise<T>;
  await expect
    .poll(async () => (await get<{ blocks: { seq: number }[] }>("blocks?limit=1")).blocks[0]?.seq, { timeout: 60_000 })
    .toBeGreaterThanOrEqual(seq);
  return (await get<Movements>(`accounts/${id}/statement`)).movements;
}

describe("a transfer with legs", () => {
  test("appears in the statement as one line per leg, each with its balance", async () => {
    const paid = await bank.ledger(
      "transfer",
      "alice",
      "shop",
      "12.50",
      "EUR",
      "--and",
      "alice shop 7.50 EUR",
      "--reference",
      "R7",
      "--memo",
      "🍕 שלום",
    );
    expect(paid["balances"]).toEqual(["987.50", "980.00"]);
    const common = {
      kind: "transfer",
      from: "alice",
      to: "shop",
      reference: "R7",
      memo: "🍕 שלום",
      seq: paid["block"],
    };
    expect(await statement("alice", Number(paid["block"]))).toMatchObject([
      { ...common, amount: "7.50", balance: "980.00" },
      { ...common, amount: "12.50", balance: "987.50" },
      { kind: "opening" },
    ]);
  });

  test("moves nothing if one leg is refused", async () => {
    const pay = (leg: string): Promise<readonly unknown[]> =>
      failure("transfer", "alice", "shop", "1.00", "EUR", "--and", leg);
    expect(await pay("alice shop 5000.00 EUR")).toEqual([4, "OVERDRAFT", "legs.1.amount"]);
    expect(await pay("alice shop 5000.00")).toEqual([2, "USAGE", "and"]);
    expect(await failure("transfer", "alice", "shop", "1.00", "EUR", "--memo", "two\nlines")).toEqual([
      4,
      "OPERATION_INVALID",
      "memo",
    ]);
    expect(await bank.ledger("account", "show", "alice")).toMatchObject({ holdings: [{ balance: "980.00" }] });
  });
});

describe("a reservation", () => {
  test("is posted by its settler, and the statement shows the amount paid", async () => {
    const made = await bank.ledger(
      "reservation",
      "create",
      "alice",
      "shop",
      "300.00",
      "EUR",
      "--expires-in",
      "7d",
      "--settler",
      bobKey,
      "--reference",
      "room 7",
    );
    const number = String(made["reservation"]);
    expect(await bank.ledger("account", "show", "alice")).toMatchObject({
      holdings: [{ balance: "980.00", reserved: "300.00" }],
    });
    expect(await failure("reservation", "post", number)).toEqual([4, "NOT_ALLOWED", "reservation"]);
    expect(await failure("reservation", "post", "1.5")).toEqual([2, "USAGE", "reservation"]);
    expect(await failure("reservation", "create", "alice", "shop", "1.00", "EUR", "--expires-in", "soon")).toEqual([
      2,
      "USAGE",
      "expires-in",
    ]);
    const posted = await bank.ledger(
      "reservation",
      "post",
      number,
      "--amount",
      "250.00",
      "--key",
      bank.path("bob.key"),
    );
    expect(await statement("alice", Number(posted["block"]))).toMatchObject([
      { from: "alice", to: "shop", amount: "250.00", balance: "730.00", reference: "room 7" },
      {},
      {},
      {},
    ]);
    expect(await bank.ledger("reservation", "show", number)).toMatchObject({ status: "posted", posted: "250.00" });
  });

  test("expires while nobody submits anything", async () => {
    const made = await bank.ledger("reservation", "create", "alice", "shop", "5.00", "EUR", "--expires-in", "1s");
    await expect
      .poll(async () => (await bank.ledger("reservation", "show", String(made["reservation"])))["status"], {
        timeout: 60_000,
      })
      .toBe("expired");
    expect(await bank.ledger("reservation", "list", "--account", "alice")).toMatchObject({ reservations: [] });
    // The latest blocks hold the result of a timer, which a statement must pass.
    expect(await bank.ledger("statement", "alice")).toMatchObject({ exit: 0 });
  });

  test("reports its status when it is created again with the same key", async () => {
    const make = [
      "reservation",
      "create",
      "alice",
      "shop",
      "5.00",
      "EUR",
      "--expires-in",
      "1h",
      "--idempotency-key",
      "again",
    ] as const;
    const { reservation } = await bank.ledger(...make);
    expect((await bank.ledger("reservation", "void", String(reservation))).exit).toBe(0);
    expect(await bank.ledger(...make)).toMatchObject({ reservation, replayed: true, status: "void" });
  });
});

test("a frozen account cannot pay until it is unfrozen", async () => {
  expect((await bank.ledger("account", "freeze", "alice", "--memo", "court order 7")).exit).toBe(0);
  expect(await bank.ledger("account", "show", "alice")).toMatchObject({ frozen: true });
  expect(await failure("transfer", "alice", "shop", "1.00", "EUR")).toEqual([4, "ACCOUNT_FROZEN", "from"]);
  expect((await bank.ledger("account", "unfreeze", "alice")).exit).toBe(0);
  expect((await bank.ledger("transfer", "alice", "shop", "1.00", "EUR")).exit).toBe(0);
});

test("two admins approve by running the same command", async () => {
  const freeze = ["account", "freeze", "shop", "--memo", "court order 8"] as const;
  const asBob = ["--key", bank.path("bob.key")] as const;
  expect((await bank.ledger("member", "set", bobKey, "--role", "admin")).exit).toBe(0);
  expect(await bank.ledger("approvals", "set", "2")).toMatchObject({ exit: 0, needed: 2 });
  expect(await bank.ledger(...freeze)).toMatchObject({
    exit: 4,
    code: "APPROVAL_PENDING",
    data: { approvals: 1, needed: 2 },
  });
  expect(await bank.ledger("approvals", "show")).toMatchObject({
    needed: 2,
    admins: 2,
    pending: [{ operation: { type: "account.freeze", id: "shop" } }],
  });
  expect(await bank.ledger(...freeze, ...asBob)).toMatchObject({ exit: 0, id: "shop", frozen: true });
  for (const [by, exit] of [
    [[], 4],
    [asBob, 0],
  ] as const)
    expect((await bank.ledger("account", "unfreeze", "shop", ...by)).exit).toBe(exit);
});

test("keys can be replaced, and the whole chain still verifies", async () => {
  expect((await bank.ledger("account", "owner", "shop", bobKey)).exit).toBe(0);
  expect(await failure("transfer", "shop", "alice", "1.00", "EUR")).toEqual([4, "NOT_ALLOWED", "from"]);
  expect((await bank.ledger("transfer", "shop", "alice", "1.00", "EUR", "--key", bank.path("bob.key"))).exit).toBe(0);
  expect((await bank.ledger("asset", "issuer", "CZK", bobKey)).exit).toBe(0);
  expect((await bank.ledger("issue", "shop", "5.00", "CZK", "--key", bank.path("bob.key"))).exit).toBe(0);
  expect(await bank.ledger("upgrade")).toMatchObject({ exit: 0, replayed: true });
  expect((await bank.ledger("totals")).exit).toBe(0);
  expect(await bank.ledger("audit")).toMatchObject({ exit: 0, broken: [], reservations: 3 });
  expect((await bank.ledger("verify", "chain")).exit).toBe(0);
});
