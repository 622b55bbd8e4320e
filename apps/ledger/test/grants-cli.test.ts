/** A running ledger adopts grants, and its imports then respect them and outlive a change of key. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { eventually } from "../../../test/support/wait.ts";
import type { Line } from "../src/postings/statement.ts";
import { RunningBank } from "./running-bank.ts";

let bank: RunningBank;
const keys: Record<string, string> = {};
const as = (name: string, line: string) => bank.ledger(...line.split(" "), "--key", bank.path(`${name}/admin.key`));
const payments = (name: string, ...rows: readonly string[]) =>
  bank.file(name, `id,from,to,amount,asset\n${rows.join("\n")}\n`);

beforeAll(async () => {
  bank = await RunningBank.start();
  for (const name of ["birch", "delta", "second"]) {
    await bank.run("member", "new", bank.path(name), "--host", `${name}.example`);
    keys[name] = JSON.parse(readFileSync(bank.path(`${name}/member.json`), "utf8")).adminKey;
    await bank.ledger("member", "set", keys[name] ?? "", "--role", "member");
  }
  for (const id of ["D:main", "b:taken"]) await as("delta", `account create ${id}`);
  await as("birch", "account create B:main");
  await bank.ledger("issue", "D:main", "100.00", "EUR");
});
afterAll(() => bank.stop());

test("the plan shows the accounts that conflict, and a wrong option or file is explained", async () => {
  const members = ["birch", "delta"].flatMap((name) => ["--member", bank.path(`${name}/member.json`)]);
  const plan = (...grants: readonly string[]) =>
    bank.ledger("grants", "plan", bank.path("grants.json"), ...members, ...grants.flatMap((one) => ["--grant", one]));
  expect(await plan("elm=E:")).toMatchObject({ exit: 2, message: expect.stringContaining("none of the parties") });
  expect(await plan("birch=B:", "delta=b.")).toMatchObject({ exit: 2, message: expect.stringContaining("look alike") });
  expect(await plan("birch=B:", "delta=D:")).toMatchObject({ exit: 0, conflicts: [{ id: "b:taken", party: "birch" }] });
  const wrong = bank.file("wrong.json", '{"parties":[{"name":"x"}]}');
  expect(await bank.ledger("grants", "approve", wrong)).toMatchObject({ code: "FILE_INVALID" });
  const file = JSON.parse(readFileSync(bank.path("grants.json"), "utf8"));
  file.parties[1].keys.push(keys["second"]);
  expect(await bank.ledger("grants", "approve", bank.file("grants.json", JSON.stringify(file)))).toMatchObject({
    exit: 0,
  });
  expect(await bank.ledger("grants", "show")).toMatchObject({ parties: [{ prefixes: ["B:"] }, { prefixes: ["D:"] }] });
});

test("an import opens only its party's accounts, and refuses the rows of another's unopened account", async () => {
  const file = payments("day.csv", "P1,D:main,B:4711,1.00,EUR", "P2,D:main,B:main,2.00,EUR", "P3,D:main,D:7,3.00,EUR");
  expect(await as("delta", `import ${file} --batch-id day --new-accounts`)).toMatchObject({ exit: 4, applied: 2 });
  expect(await bank.balance("B:4711")).toBeUndefined();
  await as("birch", "account create B:4711");
  expect(await as("delta", `import ${file} --batch-id day --new-accounts`)).toMatchObject({
    exit: 0,
    applied: 1,
    replayed: 2,
  });
});

test("a new key does not pay the file again, and notices a changed amount", async () => {
  expect(await as("delta", `account owner D:main ${keys["second"]}`)).toMatchObject({ exit: 0 });
  expect(await as("second", `import ${bank.path("day.csv")} --batch-id day`)).toMatchObject({
    exit: 0,
    applied: 0,
    replayed: 3,
  });
  const edited = payments("edited.csv", "P1,D:main,B:4711,1.50,EUR", "P2,D:main,B:main,2.00,EUR");
  expect(await as("second", `import ${edited} --batch-id day`)).toMatchObject({ exit: 4, applied: 0 });
  expect(await bank.balance("D:main")).toBe("94.00");
});

test("a closed account shows that it is closed", async () => {
  expect(await as("delta", "account close b:taken")).toMatchObject({ exit: 0 });
  expect(await bank.ledger("account", "show", "b:taken")).toMatchObject({ closed: true });
  expect(await bank.ledger("grants", "show")).toMatchObject({ conflicts: [] });
});

test("the journal has each leg, and the reference of a posted reservation", async () => {
  const key = ["--key", bank.path("birch/admin.key")];
  await bank.ledger("transfer", "B:main", "B:4711", "2.00", "EUR", "--and", "B:4711 D:7 2.00 EUR", ...key);
  await as("birch", "reservation create B:4711 D:7 1.00 EUR --expires-in 1h --reference Invoice-77");
  await as("birch", "reservation post 1");
  await bank.ledger("journal", "export", bank.path("all.journal"));
  expect(readFileSync(bank.path("all.journal"), "utf8")).toMatch(/B:4711 +2\.00[^]*B:4711 +-2\.00[^]*Invoice-77/);
});

test("--guess names the columns that it does not use", async () => {
  const file = bank.file("fees.csv", "Payer,Payee,Amount,Currency,Fee,Booked?\nD:main,B:main,5.00,EUR,0.30,pending\n");
  const { out } = await bank.run("import", file, "--guess");
  expect(out).toMatch(/not used.*\n {2}"Fee": "0.30"\n {2}"Booked\?": "pending"\n\n/);
});

test("the command and the gateway list the same lines, and the gateway names a filter that it lacks", async () => {
  const { lines, block } = (await bank.ledger("statement", "B:4711")) as unknown as { lines: Line[]; block: number };
  expect(lines.map(({ change }) => change)).toEqual(["+1.00", "+2.00", "-2.00", "-1.00"]);
  const url = `${await bank.serve()}/api/v1/accounts/B:4711/statement?limit=9&atLeast=${block}&from=2020-01-01`;
  const movements = lines.toReversed().map(({ change: _c, balance: _b, run: _r, id: _i, ...movement }) => movement);
  const headers = bank.ownToken();
  await eventually(async () =>
    expect(await (await fetch(url, { headers })).json()).toMatchObject({ ignored: ["from"], movements }),
  );
});

test.each(["--from 2026-02-30", "--to 1.3.2026", "--from 2026-03-02 --to 2026-03-01"])(
  "a statement refuses %s",
  async (flags) => {
    expect(await bank.ledger("statement", "B:4711", ...flags.split(" "))).toMatchObject({ exit: 2 });
  },
);

test("an import warns of the rows that its quota or their accounts rule out, and pays the others", async () => {
  await bank.ledger("grants", "plan", bank.path("quota.json"), "--quota-accounts", "2");
  await bank.ledger("grants", "approve", bank.path("quota.json"));
  // D:4711 differs in one letter from an account of another party, which is no reason to take it for a typo.
  const file = payments(
    "quota.csv",
    ...["D:main,D:4711", "D:main,D:third", "D:main,b:taken", "B:main,D:main"].map((row, i) => `Q${i},${row},1.00,EUR`),
  );
  const flags = "--batch-id quota --new-accounts";
  const { err } = await bank.run(
    "import",
    file,
    ...flags.split(" "),
    "--dry-run",
    "--dir",
    bank.path("bank"),
    "--key",
    bank.path("second/admin.key"),
  );
  expect(err).toMatch(/:3: .*quota.*\n.*:4: .*closed.*\n.*:5: .*another key/);
  expect(err).not.toContain("typo");
  const [dry, real] = [
    await as("second", `import ${file} ${flags} --dry-run`),
    await as("second", `import ${file} ${flags}`),
  ];
  expect([dry, real]).toMatchObject([
    { exit: 4, applied: 0, refused: 3 },
    { exit: 4, applied: 1, refused: 3 },
  ]);
  const codesOf = ({ rows }: typeof dry) => (rows as { code?: string }[]).map(({ code }) => code);
  expect(codesOf(dry)).toEqual(codesOf(real));
});
