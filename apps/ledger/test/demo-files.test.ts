/** The demo's banks pay visitors' files, on a ledger without replicas. */
import { expect, test } from "vitest";
import type { Bank } from "../src/demo/banks.ts";
import type { DroppedFile, FileResults } from "../src/demo/file-api.ts";
import { FileDesk } from "../src/demo/file-desk.ts";
import { BANKS, ibanOf } from "../src/demo/founding.ts";
import { StandInAccounts } from "../src/demo/stand-in-accounts.ts";
import { createLedger } from "../src/state-machine/machine.ts";
import { RULES } from "../src/state-machine/rules.ts";
import { applied, hasher, LedgerOnABench, publicKeyOf } from "./bench-ledger.ts";
import { fakeConnection, fakeLedgerClient } from "./fake-client.ts";
import { iban, pain001 } from "./pain001-file.ts";

const CUSTOMER = ibanOf("DAMS", 1);

function openDesk(standInsMax?: number) {
  const partyOf = ({ code, name }: (typeof BANKS)[number]) => ({
    name,
    keys: [publicKeyOf(code)],
    prefixes: [`NL??${code}`],
    accountsMax: 10_000,
  });
  const genesis = {
    ledger: RULES,
    strict: true,
    members: BANKS.map(({ code, name }) => ({ publicKey: publicKeyOf(code), name, roles: ["admin", "member"] })),
    parties: BANKS.map(partyOf),
    assets: [{ code: "EUR", decimals: 2, issuer: publicKeyOf("DAMS") }],
  };
  const bench = new LedgerOnABench(genesis, createLedger(hasher));
  bench.time = Date.now(); // The files were not created long after their payment.
  applied(bench.apply("DAMS", { type: "account.create", id: CUSTOMER }));
  const banks = BANKS.map((bank) => ({
    ...fakeConnection(bench, bank.code),
    party: partyOf(bank),
  })) as unknown as readonly Bank[];
  const standIns = new StandInAccounts(fakeLedgerClient(bench, "DAMS"), banks, standInsMax);
  const desk = new FileDesk(banks, standIns, new AbortController().signal);
  const fileOf = (content: string | Uint8Array, options: Partial<DroppedFile>): DroppedFile => ({
    name: "own",
    content: Buffer.from(content).toString("base64"),
    ...options,
  });
  return {
    bench,
    preview: (content: string | Uint8Array, options: Partial<DroppedFile> = {}) =>
      desk.preview(fileOf(content, options)),
    pay: (text: string, batchId?: string) => desk.pay(fileOf(text, { batchId })),
  };
}

const table = (...rows: readonly string[]): string => ["id,from,to,amount,asset", ...rows].join("\n");
const statusesOf = ({ rows }: FileResults): readonly string[] => rows.map(({ status, code }) => code ?? status);
const WAGES = pain001(iban(1), [
  { id: "A", to: iban(2), amount: "2100.00" },
  { id: "A", to: iban(3), amount: "1900.00" },
]);

test("a preview submits nothing, and its rows are then paid once", async () => {
  const { bench, preview, pay } = openDesk();
  const before = bench.seq;
  const { rows: offered, batchId } = await preview(WAGES);
  expect([bench.seq, batchId]).toEqual([before, undefined]);
  expect(offered.map(({ inFile }) => inFile)).toEqual(
    [2, 3].map((n) => ({ from: iban(1), to: iban(n), asset: "EUR" })),
  );
  expect((await pay(WAGES)).rows).toMatchObject(offered.map((row) => ({ ...row, status: "paid" })));
  expect(statusesOf(await pay(WAGES))).toEqual(["replayed", "replayed"]);
  expect(offered.flatMap(({ from, to }) => [from, to]).map((id) => bench.balance(id, "EUR"))).toEqual([
    "996000.00",
    "2100.00",
    "996000.00",
    "1900.00",
  ]);
});

test("each bank pays for its own stand-ins, which a correction of the file keeps", async () => {
  const { preview, pay } = openDesk();
  const chain = Array.from({ length: 20 }, (_, i) => `${i},c${i},c${i + 1},5,EUR`);
  expect((await preview(table(...chain))).batchId).toBe("run-1");
  const first = await pay(table(...chain), "chain");
  expect(first.bank).toBe("Damson Bank, Medlar Bank, Quince Bank and Tamarillo Bank");
  expect(first.rows).toMatchObject(chain.map((_, i) => ({ id: String(i), status: "paid" })));
  expect(first.rows.slice(1).map(({ from }) => from)).toEqual(first.rows.slice(0, -1).map(({ to }) => to));
  expect(new Set(first.rows.map(({ from }) => from)).size).toBe(20);
  const corrected = table("new,c0,other,5,EUR", "7,c7,c8,6,EUR", "3,c3,c4,5,EUR");
  expect(statusesOf(await pay(corrected, "chain"))).toEqual(["paid", "IDEMPOTENCY_CONFLICT", "replayed"]);
});

test("an objection of the last bank keeps the others from paying", async () => {
  const { bench, preview, pay } = openDesk();
  const rows = Array.from({ length: 20 }, (_, i) => `${i},c${i},shop,5,EUR`);
  const { rows: offered } = await preview(table(...rows));
  const last = rows.filter((_, i) => offered[i]?.from.includes("TAMA"));
  await pay(table(...last), "first");
  await expect(pay(table(...rows), "second")).rejects.toMatchObject({ status: 422, code: "RUN_REPEATED" });
  expect(bench.balance(offered[0]?.to ?? "", "EUR")).toBe(`${5 * last.length}.00`);
});

test("other currencies become EUR, the demo's accounts stay, and a stand-in's money runs out", async () => {
  const { bench, pay } = openDesk();
  const { rows } = await pay(table(`1,me,${CUSTOMER},12.50,usd`, "2,issuance.EUR,me,1000000.01,EUR"), "mixed");
  expect(rows).toMatchObject([
    { status: "paid", to: CUSTOMER, asset: "EUR", inFile: { asset: "USD" } },
    { status: "refused", code: "OVERDRAFT" },
  ]);
  expect(bench.balance(CUSTOMER, "EUR")).toBe("12.50");
});

test("a foreign file is refused if it is invalid", async () => {
  const { preview } = openDesk();
  await expect(preview(table("1,a,b,five,USD"))).rejects.toMatchObject({
    code: "FILE_INVALID",
    message: expect.stringContaining("own:2: column 4 (amount)"),
  });
});

test("a preview tells paid, refused and payable rows from those that wait for a stand-in", async () => {
  const { bench, preview, pay } = openDesk();
  const [paid] = (await pay(table("1,a,b,5,EUR", "2,a,b,6,EUR"), "run-1")).rows;
  const { rows } = await preview(
    table("1,a,b,5,EUR", "2,a,b,7,EUR", "3,a,b,8,EUR", `4,${CUSTOMER},b,9,EUR`, "5,a,new,1,EUR", "6,b,a,99,EUR"),
  );
  expect(rows.map(({ expected, code }) => code ?? expected)).toEqual([
    "replayed",
    "IDEMPOTENCY_CONFLICT",
    "paid",
    "OVERDRAFT",
    undefined,
    undefined,
  ]);
  expect(rows[0]?.block).toBe(paid?.block);
  expect(bench.balance(paid?.to ?? "", "EUR")).toBe("11.00");
});

test("a preview shows the rows of a repeated run with the objection", async () => {
  const { preview, pay } = openDesk();
  const file = table("1,a,b,5,EUR");
  await pay(file, "january");
  expect(await preview(file)).toMatchObject({ rows: [{ id: "1" }], objection: { code: "RUN_REPEATED" } });
  expect(await preview(file, { repeat: true })).toMatchObject({ rows: [{ expected: "paid" }] });
});

test("a file that is not UTF-8 is read only in the encoding that the visitor names", async () => {
  const { preview } = openDesk();
  const file = Buffer.from("id,from,to,amount,asset,reference\n1,a,b,5,EUR,\xe4\xee\xeb\xe3\n", "latin1");
  await expect(preview(file)).rejects.toMatchObject({ status: 422, code: "ENCODING_NEEDED" });
  expect((await preview(file, { encoding: "windows-1251" })).rows).toMatchObject([{ reference: "долг" }]);
});

test("the rows of one file and the stand-ins of all files are limited", async () => {
  const { preview, pay } = openDesk(10);
  const file = (name: string, length: number): string =>
    table(...Array.from({ length }, (_, i) => `${i},${name},${name}.${i},1,EUR`));
  await expect(preview(file("long", 1_001))).rejects.toMatchObject({ status: 413 });
  for (const name of ["a", "b"]) await pay(file(name, 4), name);
  await expect(pay(table("1,a,one-more,1,EUR"), "f")).rejects.toMatchObject({ code: "LIMIT_REACHED" });
  expect(statusesOf(await pay(table("1,a,b.1,1,EUR"), "f"))).toEqual(["paid"]);
});
