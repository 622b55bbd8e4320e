/** Plays a year of files on a bench, under rules 6, under rules 7, and across the upgrade between them. */
import { afterEach, expect, test, vi } from "vitest";
import { createLedger } from "../src/state-machine/machine.ts";
import { applied, GENESIS, hasher, LedgerOnABench, publicKeyOf } from "./bench-ledger.ts";
import { fakeConnection } from "./fake-client.ts";
import { DAY_MS, member, owner } from "./four-parties.ts";
import { consentOf } from "./managed-parties.ts";
import { FUNDS, PAYEES, PAYERS, YearOfFiles } from "./year-of-files.ts";

afterEach(() => void vi.restoreAllMocks());

const opening = [{ asset: "EUR", amount: String(FUNDS / 100) }];
const accounts = [
  ...PAYERS.map((id) => ({ id, owner: publicKeyOf("bank"), opening })),
  ...PAYEES.map((id) => ({ id, owner: publicKeyOf("bob") })),
];
const parties = [
  { name: "d", keys: [publicKeyOf("bank")], prefixes: ["d:"], accountsMax: 9, manager: publicKeyOf("manager d") },
];

async function play(seed: number, rules: number, changeKey: (bench: LedgerOnABench, month: number) => string) {
  const genesis = { ...GENESIS, ledger: rules, strict: true, accounts, ...(rules === 7 && { parties }) };
  const bench = new LedgerOnABench(genesis, createLedger(hasher));
  vi.spyOn(Date, "now").mockImplementation(() => bench.time);
  let key = "bank";
  const beginMonth = async (month: number) => {
    bench.advance(30 * DAY_MS);
    key = changeKey(bench, month);
  };
  const year = new YearOfFiles({ connected: (use) => use(fakeConnection(bench, key)), beginMonth }, seed);
  await year.play();
  expect(Object.keys(year.seen).sort()).toEqual([
    "IDEMPOTENCY_CONFLICT",
    "OVERDRAFT",
    "PAID_BY_OTHER_RUN",
    "kill",
    "paid",
    "replayed",
    "unpaid",
  ]);
}

function moveAccounts(bench: LedgerOnABench, month: number): string {
  const key = `key ${month}`;
  for (const op of [member(key, "member"), ...PAYERS.map((id) => owner(id, key))]) applied(bench.apply("bank", op));
  return key;
}

const SEEDS = Array.from({ length: process.env["NARSES_E2E"] === "full" ? 20 : 2 }, (_, i) => i + 1);

test.each(SEEDS)("a year under rules 6 agrees with the model (seed %i)", (seed) => play(seed, 6, moveAccounts));

test.each(SEEDS)("a year agrees with the model although rules 7 begin in it (seed %i)", (seed) =>
  play(1_000 + seed, 6, (bench, month) => {
    if (month === 5) bench.upgrade(7);
    return moveAccounts(bench, month);
  }),
);

test.each(SEEDS)("a year agrees with the model although a manager changes the key each month (seed %i)", (seed) =>
  play(2_000 + seed, 7, (bench, month) => {
    const remove = publicKeyOf(month === 0 ? "bank" : `new ${month - 1}`);
    applied(bench.apply("manager d", { type: "keys.change", add: consentOf(`new ${month}`, "d"), remove }));
    return `new ${month}`;
  }),
);
