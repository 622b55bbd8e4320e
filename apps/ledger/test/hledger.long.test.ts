/**
 * Compares the import's reading of random journals with that of the real hledger. The import may refuse an odd journal.
 * What it accepts, hledger must accept too, with the same movements in every transaction.
 */
import { spawnSync } from "node:child_process";
import { expect, it, vi } from "vitest";
import { hasPrograms } from "../../../test/support/programs.ts";
import type { Payment } from "../src/csv/formats.ts";
import { readPaymentFile } from "../src/files/payment-file.ts";
import { ACCOUNTS, ASSETS, RandomJournal } from "./random-journal.ts";

const SEEDS = process.env["NARSES_E2E"] === "full" ? 4_000 : 600;
const PLACES = 3;
const decimals = new Map(Object.values(ASSETS).map((asset) => [asset, PLACES]));

interface Printed {
  readonly tdate: string;
  readonly tdescription: string;
  readonly tpostings: readonly {
    readonly paccount: string;
    readonly pamount: readonly {
      readonly acommodity: string;
      readonly aquantity: { readonly decimalMantissa: number; readonly decimalPlaces: number };
    }[];
  }[];
}

type Movement = readonly [what: string, minor: number];

function netOf(movements: readonly Movement[]): Readonly<Record<string, number>> {
  const sums = new Map<string, number>();
  for (const [what, minor] of movements) sums.set(what, (sums.get(what) ?? 0) + minor);
  return Object.fromEntries([...sums].filter(([, minor]) => minor !== 0));
}

/** A payment's id begins with its date. */
const movementsOf = ({ id, reference, from, to, asset, minor }: Payment): readonly Movement[] => [
  [`${id.slice(0, 10)} ${reference} ${from} ${asset}`, -Number(minor)],
  [`${id.slice(0, 10)} ${reference} ${to} ${asset}`, Number(minor)],
];

/** Returns what hledger moves, or its error message. */
function hledger(journal: string): Readonly<Record<string, number>> | string {
  const { status, stdout, stderr } = spawnSync("hledger", ["-f", "-", "print", "-x", "-O", "json"], {
    input: journal,
    encoding: "utf8",
    env: { ...process.env, LC_ALL: "C.UTF-8" },
  });
  if (status !== 0) return stderr;
  const amounts = (JSON.parse(stdout) as readonly Printed[]).flatMap(({ tdate, tdescription, tpostings }) =>
    tpostings.flatMap(({ paccount, pamount }) =>
      pamount.map((amount) => ({ where: `${tdate} ${tdescription} ${ACCOUNTS[paccount] ?? paccount}`, ...amount })),
    ),
  );
  const symbols = new Set(amounts.map(({ acommodity }) => acommodity));
  if (new Set([...symbols].map((symbol) => ASSETS[symbol])).size < symbols.size) return "two commodities are one asset";
  return netOf(
    amounts.map(({ where, acommodity, aquantity: { decimalMantissa, decimalPlaces } }) => [
      `${where} ${String(ASSETS[acommodity])}`,
      Math.round(decimalMantissa * 10 ** (PLACES - decimalPlaces)),
    ]),
  );
}

// Most seeds start a process, so the time limit grows with their number.
vi.setConfig({ testTimeout: 600_000 + SEEDS * 200 });

const withHledger = it.runIf(hasPrograms("hledger"));

withHledger("reads random journals exactly as hledger does, or refuses them, and accepts every everyday one", () => {
  const seen = { everyday: 0, odd: 0, failedAssertions: 0, refused: 0 };
  for (let seed = 0; seed < SEEDS; seed++) {
    const { text, isOdd } = new RandomJournal(seed);
    const { payments, problems } = readPaymentFile(Buffer.from(text), { asset: "EUR", decimals });
    const reasons = problems.map(({ reason }) => reason).filter((reason) => !reason.startsWith("no transaction"));
    const where = `seed ${seed}:\n${text}`;
    if (!isOdd) expect(reasons, where).toEqual([]);
    if (reasons.length === 0) {
      seen[isOdd ? "odd" : "everyday"]++;
      expect(netOf(payments.flatMap(movementsOf)), where).toEqual(hledger(text));
    } else if (reasons.every((reason) => reason.startsWith("asserts") && !reason.includes("subaccounts has only"))) {
      // Versions of hledger differ on whether `==*` forbids other commodities in subaccounts. The import forbids them.
      seen.failedAssertions++;
      expect(hledger(text), where).toMatch(/balance assertion/i);
    } else {
      seen.refused++;
    }
  }
  process.stdout.write(`${SEEDS} random journals: ${JSON.stringify(seen)}\n`);
  // An import that refused everything odd would pass the comparison.
  expect(seen.odd).toBeGreaterThan(SEEDS / 10);
  expect(seen.failedAssertions).toBeGreaterThan(SEEDS / 50);
});
