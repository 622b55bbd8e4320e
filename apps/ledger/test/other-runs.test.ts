/** Imports corrected exports and other ordinary files into a strict ledger on a bench. */
import { afterEach, describe, expect, test, vi } from "vitest";
import type { FileOptions } from "../src/import/file.ts";
import { applied, type LedgerOnABench } from "./bench-ledger.ts";
import { importOn, outcomesOf } from "./fake-client.ts";
import { DAY_MS } from "./four-parties.ts";
import { foundManaged } from "./managed-parties.ts";
import { pain001 } from "./pain001-file.ts";

afterEach(() => void vi.restoreAllMocks());

function open(rules: number): LedgerOnABench {
  const bench = foundManaged(rules);
  vi.spyOn(Date, "now").mockImplementation(() => bench.time);
  return bench;
}

const pay = (bench: LedgerOnABench, text: string, flags: Partial<FileOptions> = {}) =>
  importOn(bench, "d", text, flags);
const outcomes = async (...args: Parameters<typeof pay>) => outcomesOf(await pay(...args));
const dayOf = (days = 0) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);
const table = (...rows: readonly string[]) => ["id,from,to,amount,asset", ...rows].join("\n");

/** The second salary goes to `payee`. */
const wages = (run: string, payee: string, date = dayOf(), [first, second] = ["S1", "S2"]) =>
  pain001(
    "d:1",
    [
      { id: first, to: "a:1", amount: "5.00" },
      { id: second, to: payee, amount: "7.00" },
    ],
    date,
    run,
    dayOf(),
  );

/** Adds a third salary, which is requested for another day. */
function withLater(file: string, date: string): string {
  const [group = ""] =
    /<PmtInf>.*<\/PmtInf>/s.exec(pain001("d:1", [{ id: "S3", to: "c:1", amount: "1.00" }], date)) ?? [];
  return file.replace("<NbOfTxs>2", "<NbOfTxs>3").replace("</CstmrCdtTrfInitn>", `${group}$&`);
}

describe.each([6, 7])("under rules %i", (rules) => {
  test.each([
    ["with ids", ["S1", "S2"]],
    ["without ids", ["NOTPROVIDED", "NOTPROVIDED"]],
  ] as const)(
    "a corrected export %s pays only the corrected row, however late it is imported again",
    async (_, ids) => {
      const bench = open(rules);
      expect(await outcomes(bench, wages("A", "b:gone", dayOf(), [...ids]))).toEqual(["paid", "ACCOUNT_UNKNOWN"]);
      const corrected = wages("B", "b:1", dayOf(), [...ids]);
      expect(await outcomes(bench, corrected, { reportOnly: true })).toEqual(["PAID_BY_OTHER_RUN", "unpaid"]);
      expect(await outcomes(bench, corrected)).toEqual(["PAID_BY_OTHER_RUN", "paid"]);
      bench.advance(400 * DAY_MS);
      for (const reportOnly of [true, false])
        expect(await outcomes(bench, corrected, { reportOnly })).toEqual(["PAID_BY_OTHER_RUN", "replayed"]);
      expect(bench.balance("d:1", "EUR")).toBe("88.00");
      expect(await outcomes(bench, corrected, { repeat: true })).toEqual(["paid", "replayed"]);
    },
  );

  test.each([
    ["X Y", "X X Y", "PAID_BY_OTHER_RUN paid PAID_BY_OTHER_RUN"],
    ["X X Y", "X Z Y", "PAID_BY_OTHER_RUN paid PAID_BY_OTHER_RUN"],
    ["X X", "X X X", "PAID_BY_OTHER_RUN PAID_BY_OTHER_RUN paid"],
  ])("equal rows with the ids %s are recognised in an export with %s", async (first, second, expected) => {
    const bench = open(rules);
    const file = (run: string, ids: string) =>
      pain001(
        "d:1",
        ids.split(" ").map((id) => ({ id, to: "a:1", amount: "5.00" })),
        dayOf(),
        run,
      );
    await pay(bench, file("A", first));
    // The second file equals the first in its amounts unless it has a further row.
    const more = second.length === first.length ? `${second} W` : second;
    expect((await outcomes(bench, file("B", more))).slice(0, 3).join(" ")).toBe(expected);
  });

  test("a second export does not pay a paid row again with a corrected amount", async () => {
    const bench = open(rules);
    await pay(bench, wages("A", "b:1"));
    const corrected = wages("B", "b:1").replace("7.00", "7.50");
    expect(await outcomes(bench, corrected)).toEqual(["PAID_BY_OTHER_RUN", "IDEMPOTENCY_CONFLICT"]);
    expect(bench.balance("d:1", "EUR")).toBe("88.00");
  });

  test("two exports that are imported at once pay their common row once", async () => {
    const bench = open(rules);
    await Promise.allSettled([pay(bench, wages("A", "b:1")), pay(bench, wages("B", "c:1"))]);
    expect(bench.balance("a:1", "EUR")).toBe("105.00");
  });

  test.each([
    ["another date", () => dayOf(), 7],
    ["the date that means as soon as possible", () => "1999-01-01", 20],
  ])("the same row with %s is another order", async (_, date, days) => {
    const bench = open(rules);
    await pay(bench, wages("A", "b:1", date()));
    bench.advance(days * DAY_MS);
    expect(await outcomes(bench, wages("B", "c:1", date()))).toEqual(["paid", "paid"]);
  });

  test("a paid row is not called refused when its run is sent again with a later date", async () => {
    const bench = open(rules);
    await pay(bench, wages("A", "b:gone"));
    bench.advance(DAY_MS);
    expect(await pay(bench, wages("B", "b:1"), { batchId: "A" })).toMatchObject([
      { status: "replayed", code: "PAID_BEFORE_FILE" },
      { status: "paid" },
    ]);
  });

  test("a MsgId that is used again a week later is remarked on, and a month later refused", async () => {
    const bench = open(rules);
    await pay(bench, wages("1", "b:1", "1999-01-01"));
    bench.advance(7 * DAY_MS);
    expect(await outcomes(bench, wages("1", "b:1", "1999-01-01"))).toEqual(["PAID_BEFORE_FILE", "PAID_BEFORE_FILE"]);
    bench.advance(23 * DAY_MS);
    await expect(pay(bench, wages("1", "b:1"))).rejects.toMatchObject({ code: "RUN_REPEATED" });
    expect(await outcomes(bench, wages("1", "b:1"), { batchId: "february" })).toEqual(["paid", "paid"]);
  });

  test.each([3, 40])(
    "a row that is due in %i days waits, and the same import pays it once on its day",
    async (days) => {
      const bench = open(rules);
      const later = dayOf(days);
      const file = withLater(wages("A", "b:1"), later);
      const secondExport = file.replace("<MsgId>A", "<MsgId>B");
      expect(await pay(bench, file)).toMatchObject([
        { status: "paid" },
        { status: "paid" },
        { status: "unpaid", code: "NOT_DUE", due: later },
      ]);
      await expect(pay(bench, secondExport)).rejects.toMatchObject({ code: "RUN_REPEATED" });
      bench.advance((days - 2) * DAY_MS);
      expect(await outcomes(bench, file)).toEqual(["replayed", "replayed", "NOT_DUE"]);
      bench.advance(3 * DAY_MS);
      expect(await outcomes(bench, file)).toEqual(["replayed", "replayed", "paid"]);
      bench.advance(15 * DAY_MS);
      expect(await outcomes(bench, secondExport)).toEqual(Array(3).fill("PAID_BY_OTHER_RUN"));
      expect(bench.balance("d:1", "EUR")).toBe("87.00");
    },
  );

  test("a file that waits as a whole is announced, so its second export is refused", async () => {
    const bench = open(rules);
    expect(await outcomes(bench, wages("A", "b:1", dayOf(30)))).toEqual(["NOT_DUE", "NOT_DUE"]);
    await expect(pay(bench, wages("B", "b:1", dayOf(30)))).rejects.toMatchObject({ code: "RUN_REPEATED" });
  });

  test("an export from the later day does not pay again what was paid long before it", async () => {
    const bench = open(rules);
    const [first, later] = [dayOf(), dayOf(40)];
    await pay(bench, withLater(wages("A", "b:1"), later));
    bench.advance(41 * DAY_MS);
    const file = withLater(wages("B", "b:1", first), later);
    expect(await outcomes(bench, file)).toEqual(["RUN_REPEATED", "RUN_REPEATED", "paid"]);
    expect(await outcomes(bench, file, { repeat: true })).toEqual(["paid", "paid", "replayed"]);
  });

  test("a row that an older importer paid early is replayed, also by an export from its day", async () => {
    const bench = open(rules);
    const date = dayOf(40);
    const order = { type: "transfer", from: "d:1", to: "a:1", asset: "EUR", amount: "5.00" };
    applied(bench.apply("d", { ...order, memo: `Requested for ${date}.`, idempotencyKey: "import-run:A:S1" }));
    expect(await outcomes(bench, wages("A", "b:1", date), { reportOnly: true })).toEqual(["replayed", "NOT_DUE"]);
    bench.advance(41 * DAY_MS);
    expect(await outcomes(bench, wages("B", "b:1", date))).toEqual(["PAID_BY_OTHER_RUN", "paid"]);
  });

  test.each([
    ["Pacific/Kiritimati", "paid"],
    ["America/Los_Angeles", "NOT_DUE"],
  ])("the importer's calendar in %s decides whether a row is due", async (zone, outcome) => {
    const bench = open(rules);
    vi.spyOn(Temporal.Now, "timeZoneId").mockReturnValue(zone);
    // The bench begins at 22:13 UTC.
    expect(await outcomes(bench, wages("A", "b:1", dayOf(1)))).toEqual([outcome, outcome]);
  });

  test.each(["Зарплата", "給与", "𠜎", "a b"])(
    "ids of 35 characters that begin with %s are told apart",
    async (word) => {
      const bench = open(rules);
      const ids = ["1", "2"].map((last) => [...word.repeat(35)].slice(0, 34).join("") + last) as [string, string];
      const files = [wages("M".repeat(35), "b:1", dayOf(), ids)];
      if (word !== "a b") files.push(table(...ids.map((id) => `${id},d:1,c:1,1,EUR`)));
      for (const [i, file] of files.entries()) {
        const flags = i === 0 ? {} : { batchId: "t".repeat(48) };
        const rows = await pay(bench, file, flags);
        expect(rows.map(({ id, status }) => [id, status])).toEqual(ids.map((id) => [id, "paid"]));
        expect(await outcomes(bench, file, flags)).toEqual(["replayed", "replayed"]);
      }
    },
  );

  test("rows of different payers may share an id, but those of one payer may not", async () => {
    const bench = open(rules);
    const file = table("1,d:1,d:2,2,EUR", "1,d:2,a:1,1,EUR");
    expect(await outcomes(bench, file, { batchId: "x", newAccounts: "checked" })).toEqual(["paid", "paid"]);
    expect(await outcomes(bench, file, { batchId: "x" })).toEqual(["replayed", "replayed"]);
    const twice = table("1,d:1,a:1,2,EUR", "1,d:1,b:1,1,EUR");
    await expect(pay(bench, twice, { batchId: "y" })).rejects.toMatchObject({ code: "FILE_INVALID" });
  });
});

test("a corrected export is recognised across the upgrade to rules 7", async () => {
  const bench = open(6);
  await pay(bench, wages("A", "b:gone"));
  bench.upgrade(7);
  expect(await outcomes(bench, wages("B", "b:1"))).toEqual(["PAID_BY_OTHER_RUN", "paid"]);
});

test("a row without a date is paid again with a mark for 14 days, for any number of payers and runs", async () => {
  const bench = open(6);
  const payers = Array.from({ length: 9 }, (_, i) => `d:${i + 1}`);
  for (const id of payers) {
    bench.apply("d", { type: "account.create", id });
    applied(bench.apply("a", { type: "issue", to: id, asset: "EUR", amount: "100", idempotencyKey: id }));
  }
  // The last row changes, so that no file equals another.
  const run = (day: number, amount: number) =>
    outcomes(bench, table(...payers.map((from) => `1,${from},a:1,${amount},EUR`), `2,d:1,a:1,0.${10 + day},EUR`), {
      batchId: `day-${day}`,
    });
  const [plain, marked] = [Array(10).fill("paid"), [...Array(9).fill("LIKE_OTHER_RUN"), "paid"]];
  for (const [day, amount, expected] of [
    [0, 1, plain],
    [1, 2, plain],
    [2, 1, marked],
    [3, 2, marked],
  ] as const)
    expect(await run(day, amount), `day ${day}`).toEqual(expected);
  bench.advance(14 * DAY_MS);
  expect(await run(17, 2)).toEqual(plain);
});

test("the ledger itself finds an order under the other id of a credit transfer", () => {
  const bench = open(6);
  const order = { type: "transfer", from: "d:1", to: "a:1", asset: "EUR", amount: "1", unlessPaidSince: 0 };
  applied(bench.apply("d", { ...order, idempotencyKey: "import-run:A:X" }));
  const again = { ...order, idempotencyKey: "import-run:B:derived", otherKey: "import-run:B:X" };
  expect(applied(bench.apply("d", again))).toMatchObject({ replayed: true, equal: { run: "A" } });
});

test("orders share records only up to a limit, and every one of them stays paid", () => {
  const bench = open(6);
  const orders = ["a", "b", "c", "d"].flatMap((party) =>
    [..."0123456789"].flatMap((digit) =>
      ["", "x".repeat(500)].map((memo) => {
        const [from, to] = [`${party}:1`, party === "a" ? "b:1" : "a:1"];
        const idempotencyKey = `import-run:january:${memo.length}-${digit}`;
        return [
          party,
          { type: "transfer", from, to, asset: "EUR", amount: "1", idempotencyKey, ...(memo && { memo }) },
        ] as const;
      }),
    ),
  );
  const first = orders.map(([party, order]) => applied(bench.apply(party, order)));
  expect(first.filter(({ replayed }) => replayed)).toEqual([]);
  expect(orders.map(([party, order]) => applied(bench.apply(party, order)))).toEqual(
    first.map((result) => ({ ...result, replayed: true })),
  );
  const groups = [...bench.state].filter(([key]) => key.startsWith("orders/"));
  expect(groups.map(([, group]) => (group as string[]).length)).toEqual([16, 6]);
});
