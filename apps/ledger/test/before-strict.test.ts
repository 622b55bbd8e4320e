/** Imports files again that were paid before the ledger became strict, under each kind of key that imports had then. */
import { afterEach, describe, expect, test, vi } from "vitest";
import { readPaymentFile } from "../src/files/payment-file.ts";
import { fileDigestsOf, keyByContent, keyInBatch, type KeyOf } from "../src/import/history/old-keys.ts";
import { contentOf } from "../src/import/plan.ts";
import { applied, GENESIS, LedgerOnABench, publicKeyOf } from "./bench-ledger.ts";
import { importOn, outcomesOf } from "./fake-client.ts";
import { DAY_MS, owner } from "./four-parties.ts";
import { pain001 } from "./pain001-file.ts";

afterEach(() => void vi.restoreAllMocks());

const accounts = [
  { id: "d:1", owner: publicKeyOf("bank"), opening: [{ asset: "EUR", amount: "100" }] },
  { id: "b:1", owner: publicKeyOf("bob") },
];
const RENT = "id,from,to,amount,asset,reference\nR1,d:1,b:1,5.00,EUR,Rent\n";
const wages = (date: string) => pain001("d:1", [{ id: "W1", to: "b:1", amount: "5.00" }], date);

describe.each([6, 7])("under rules %i", (rules) => {
  function paidEarlier(file: string, keyOf: KeyOf) {
    const bench = new LedgerOnABench({ ...GENESIS, ledger: 4, accounts });
    vi.spyOn(Date, "now").mockImplementation(() => bench.time);
    for (const payment of readPaymentFile(Buffer.from(file), { decimals: new Map([["EUR", 2]]) }).payments)
      applied(bench.apply("bank", { ...contentOf(payment), idempotencyKey: keyOf(payment) }));
    bench.upgrade(rules);
    if (rules === 6) applied(bench.apply("bank", { type: "strict.set" }));
    const again = async (text: string, flags = {}, who = "bank") => outcomesOf(await importOn(bench, who, text, flags));
    return { bench, again };
  }

  test("a row of a named batch is replayed under that name, and its edit is not paid", async () => {
    const { bench, again } = paidEarlier(RENT, keyInBatch("january"));
    expect(await again(RENT, { batchId: "january" })).toEqual(["replayed"]);
    expect(await again(RENT, { batchId: "january", reportOnly: true })).toEqual(["replayed"]);
    expect(await again(RENT.replace("5.00", "6.00"), { batchId: "january" })).toEqual(["RUN_REPEATED"]);
    expect(bench.balance("b:1", "EUR")).toBe("5.00");
  });

  test.each<[string, KeyOf, string]>([
    ["its content", keyByContent, RENT],
    ["the digest of its file", keyInBatch(fileDigestsOf(Buffer.from(RENT))[0] ?? ""), RENT],
    [
      "the digest of a file with other line endings",
      keyInBatch(fileDigestsOf(Buffer.from(RENT))[0] ?? ""),
      `\uFEFF${RENT.replaceAll("\n", "\r\n")}`,
    ],
  ])("a row without a date that was paid under %s needs --repeat", async (_, keyOf, file) => {
    const { again } = paidEarlier(RENT, keyOf);
    expect(await again(file, { batchId: "february" })).toEqual(["RUN_REPEATED"]);
    expect(await again(file, { batchId: "february", repeat: true })).toEqual(["paid"]);
  });

  test("a dated row is replayed for ever and under a new key, and the wages of later months are paid", async () => {
    const { bench, again } = paidEarlier(wages("2023-11-14"), keyByContent);
    expect(await again(RENT, { batchId: "first run" })).toEqual(["paid"]);
    applied(bench.apply("bank", owner("d:1", "alice")));
    bench.advance(40 * DAY_MS);
    expect(await again(wages("2023-11-14"), {}, "alice")).toEqual(["PAID_BY_OTHER_RUN"]);
    expect(await again(wages("2023-12-14"), { repeat: false }, "alice")).toEqual(["paid"]);
    expect(bench.balance("b:1", "EUR")).toBe("15.00");
  });
});
