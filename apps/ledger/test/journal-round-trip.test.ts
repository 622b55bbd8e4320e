/** Exports a ledger as a journal, checks it with hledger and imports it into a new ledger. All balances must match. */
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { hasPrograms } from "../../../test/support/programs.ts";
import { withConnection } from "../src/cli/connection.ts";
import { readHistory } from "../src/hledger/history.ts";
import { RunningBank } from "./running-bank.ts";

const [old, fresh] = await Promise.all([RunningBank.start(), RunningBank.start()]);
afterAll(() => Promise.all([old.stop(), fresh.stop()]));

interface Listed {
  readonly accounts: readonly {
    readonly id: string;
    readonly holdings: readonly { readonly asset: string; readonly balance: string }[];
  }[];
}

/** Returns the non-zero balances as `account amount ASSET`. */
async function balancesOf(bank: RunningBank): Promise<readonly string[]> {
  const { accounts } = (await bank.ledger("account", "list")) as unknown as Listed;
  const lines = accounts.flatMap(({ id, holdings }) =>
    holdings.map(({ asset, balance }) => `${id} ${balance} ${asset}`),
  );
  return lines.filter((line) => !/ 0\.00 /.test(line)).sort();
}

const REFERENCES = [
  "Rent; January",
  '=HYPERLINK("http://x.example","y")',
  "🍵 чай für Zoë",
  "* not cleared",
  "(17) no code",
  "! [2020-01-01] date:2020-01-01, b",
  "two\u2028lines",
  "a | b",
  "\\u003b",
  "  spaces  ",
  "= 5 EUR",
];

const LOANS = ["--batch-id", "loans", "--new-accounts"];
const MOVE = ["--batch-id", "move", "--new-accounts", "--issue", "--overdrafts"];

beforeAll(async () => {
  for (const args of [
    ["account", "create", "shop", "--asset", "EUR", "--opening", "1000.00"],
    ["account", "create", "shop:till"],
    ["account", "create", "1"],
    ["issue", "shop", "50.00", "CZK"],
    ["redeem", "shop", "20.00", "EUR"],
    ["transfer", "shop", "1", "30.00", "CZK"],
  ])
    expect(await old.ledger(...args)).toMatchObject({ exit: 0 });
  for (const reference of REFERENCES)
    expect(await old.ledger("transfer", "shop", "shop:till", "1.25", "EUR", "--reference", reference)).toMatchObject({
      exit: 0,
    });
  const loans = old.file("loans.journal", "2026-01-01 Loan\n  debts:bank  -700.00 EUR\n  shop\n");
  expect(await old.ledger("import", loans, ...LOANS)).toMatchObject({
    exit: 7,
    message: expect.stringContaining(
      "1: debts:bank pays more than it has: it would be 700.00 EUR below zero; --overdrafts",
    ) as string,
  });
  expect(await old.ledger("import", loans, ...LOANS, "--overdrafts")).toMatchObject({
    exit: 0,
    applied: 1,
    overdrafts: [{ id: "debts:bank", asset: "EUR", limit: "700.00" }],
  });
});

it("the journal contains every movement, and replaces no file", async () => {
  const journal = old.path("out.journal");
  expect(await old.ledger("journal", "export", journal)).toMatchObject({
    exit: 0,
    transactions: 5 + REFERENCES.length,
  });
  expect(await old.ledger("journal", "export", journal)).toMatchObject({ exit: 2, code: "FILE_EXISTS" });
});

it("an export whose own disk is full asks no further replica, and leaves no state behind", async () => {
  const full = Object.assign(new RangeError("no space left on device"), { code: "ENOSPC", syscall: "write" });
  const { signal } = new AbortController();
  const begin = vi.fn();
  const flags = { dir: old.path("bank"), timeout: 120 };
  const reading = withConnection(flags, { signal }, async (connection) => {
    const { seq: last, block: hash } = await connection.client.query({ type: "assets" });
    const decimals = new Map(["EUR", "CZK"].map((code) => [code, 2]));
    const onEntries = () => {
      throw full;
    };
    const scratchPrefix = old.path("scratch-");
    return readHistory(connection, begin, {
      last,
      hash,
      decimals,
      archive: undefined,
      scratchPrefix,
      signal,
      onEntries,
    });
  });
  await expect(reading).rejects.toBe(full);
  expect(begin).toHaveBeenCalledOnce();
  expect(readdirSync(old.path(".")).filter((name) => name.startsWith("scratch-"))).toEqual([]);
});

it.runIf(hasPrograms("hledger"))("hledger agrees with the ledger on every balance", async () => {
  const journal = old.path("out.journal");
  // hledger also checks the balance assertions at the end, and fails if one is wrong.
  const { status, stdout, stderr } = spawnSync("hledger", ["-f", journal, "balance", "--flat", "-N", "-O", "csv"], {
    encoding: "utf8",
    env: { ...process.env, LANG: "C.UTF-8" },
  });
  expect([status, stderr]).toEqual([0, ""]);
  const lines = stdout
    .trim()
    .split("\n")
    .slice(1)
    .flatMap((line) => {
      const [, account = "", amounts = ""] = /^"(.*)","(.*)"$/.exec(line) ?? [];
      return amounts.split(", ").map((amount) => `${account} ${amount}`);
    });
  expect(lines.sort()).toEqual(await balancesOf(old));
  const changed = old.file(
    "changed.journal",
    readFileSync(journal, "utf8").replace("30.00 CZK", "30.01 CZK").replace("-30.00 CZK", "-30.01 CZK"),
  );
  expect(
    spawnSync("hledger", ["-f", changed, "balance"], { encoding: "utf8", env: { ...process.env, LANG: "C.UTF-8" } })
      .status,
  ).not.toBe(0);
  expect(await fresh.ledger("import", changed, ...MOVE, "--dry-run")).toMatchObject({
    exit: 7,
    code: "FILE_INVALID",
  });
});

it("importing the journal into a new ledger reproduces its balances and texts, and a second import moves nothing", async () => {
  const journal = old.path("out.journal");
  expect(await fresh.ledger("import", journal, ...MOVE, "--dry-run")).toMatchObject({
    exit: 0,
    format: "journal",
    applied: 0,
    issues: {},
  });
  const applied = 5 + REFERENCES.length;
  expect(await fresh.ledger("import", journal, ...MOVE)).toMatchObject({ exit: 0, applied, refused: 0 });
  expect(await balancesOf(fresh)).toEqual(await balancesOf(old));
  expect(await fresh.ledger("import", journal, ...MOVE)).toMatchObject({
    exit: 0,
    applied: 0,
    replayed: applied,
  });
  expect(await fresh.ledger("journal", "export", fresh.path("again.journal"))).toMatchObject({
    exit: 0,
    transactions: applied,
  });
  const texts = (file: string): readonly string[] =>
    readFileSync(file, "utf8")
      .split("\n")
      .filter((line) => /^\d.*; block/.test(line))
      .map((line) => line.replace(/block:\d+/, "").slice(11))
      .sort();
  expect(texts(fresh.path("again.journal"))).toEqual(texts(journal));
});
