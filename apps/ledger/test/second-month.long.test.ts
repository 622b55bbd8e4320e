/**
 * Four banks import at once into a ledger that prunes, while one of them audits it. Replicas and importers are real
 * processes. At full size, the ledger has 100,000 accounts and a million payments.
 */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, test } from "vitest";
import { Child } from "../../../test/support/processes.ts";
import { hasPrograms } from "../../../test/support/programs.ts";
import { FULL } from "../../../test/support/size.ts";
import { LONG_WAIT, until } from "../../../test/support/wait.ts";
import { signedMinor } from "../src/amount.ts";
import {
  archive,
  argumentsOf,
  as,
  bankCodeOf,
  changeKey,
  connectedAs,
  flagsOf,
  makeHomes,
  prune,
  RECOMMENDED,
  run,
  site,
  stop,
} from "./consortium.ts";
import { PARTIES } from "./four-parties.ts";
import { iban } from "./pain001-file.ts";

const PROGRAM = fileURLToPath(new URL("../bin/narses-ledger.js", import.meta.url));
/** Both figures are per bank. A sum over more than 1,024 accounts needs several questions. */
const ACCOUNTS = FULL ? 25_000 : 600;
const ROWS = FULL ? 112_500 : 1_500;
const ROUNDS = 2;
/** The export of the journal must fit into a heap that could not hold the payments. */
const EXPORT_HEAP_MIB = 200;

const accountOf = (bank: string, number: number) => iban(number, bankCodeOf(bank));
/** What each account should hold, in cents, by the files alone. */
const books = new Map<string, number>();
const book = (id: string, cents: number) => books.set(id, (books.get(id) ?? 0) + cents);

function write(name: string, rows: readonly (readonly [from: string, to: string, cents: number])[]): void {
  const lines = rows.map(([from, to, cents], i) => {
    book(from, -cents);
    book(to, cents);
    return `${i + 1},${from},${to},${(cents / 100).toFixed(2)},EUR`;
  });
  site.file(name, `id,from,to,amount,asset\n${lines.join("\n")}\n`);
}

const start = (line: string, ...flags: readonly string[]) =>
  new Child(process.execPath, [...flags, PROGRAM, ...argumentsOf(line)]).logOnFailure();

async function succeeded(child: Child): Promise<void> {
  expect(await child.exited, child.stderr.slice(-2_000)).toBe(0);
}

const importOf = (bank: string, name: string) =>
  `import @${bank}/${name}.csv --batch-id ${name} --new-accounts --receipts @${bank}/${name}.receipts ${flagsOf(bank)}`;

const isPaying = ({ stderr }: Child) => /payments .* of /.test(stderr);

/** Bank b checks the books as soon as the payments have begun. */
async function importAtOnce(name: string): Promise<void> {
  const imports = PARTIES.map((bank) => start(importOf(bank, name)));
  await until(() => imports.some((child) => isPaying(child) || !child.isRunning), LONG_WAIT);
  await Promise.all([as("b", "totals"), as("b", "audit")]);
  await Promise.all(imports.map(succeeded));
}

afterAll(stop);

describe.runIf(hasPrograms("hledger"))("four banks that import at once", () => {
  test("get no false alarm, and hledger agrees with every balance", { timeout: 5_400_000 }, async () => {
    await makeHomes(
      RECOMMENDED,
      ...(FULL ? ["--set checkpointInterval=64 --set logWindow=256 --set pipelineDepth=8"] : []),
    );
    await Promise.all(PARTIES.map((bank) => start(`start --home @${bank} --log-level warn`).printed(/^ready/m)));
    await archive();
    const archiver = start("archive @history --follow --dir @a");
    for (const bank of PARTIES) {
      const own = accountOf(bank, 0);
      await as(bank, `account create ${own}`);
      await as("a", `issue ${own} ${ACCOUNTS * 1_000} EUR`);
      book(own, ACCOUNTS * 100_000);
      write(
        `${bank}/opening.csv`,
        Array.from({ length: ACCOUNTS }, (_, i) => [own, accountOf(bank, i + 1), 100_000]),
      );
    }
    await importAtOnce("opening");

    for (let round = 0; round < ROUNDS; round++) {
      for (const [position, bank] of PARTIES.entries()) {
        const rows = Array.from({ length: ROWS }, (_, i) => {
          const payee = PARTIES[(position + 1 + (i % 3)) % PARTIES.length] ?? "";
          const numberOf = (step: number) => 1 + ((i * step + round) % ACCOUNTS);
          return [
            accountOf(bank, numberOf(7)),
            accountOf(payee, numberOf(7_919)),
            1 + ((i * 31 + round) % 999),
          ] as const;
        });
        write(`${bank}/day-${round}.csv`, rows);
      }
      if (round === ROUNDS / 2) {
        // The old key begins this file, and the new one finishes it with the same command.
        const receipts = site.path(`d/day-${round}.receipts`);
        const killed = start(importOf("d", `day-${round}`));
        await until(() => isPaying(killed), LONG_WAIT);
        await killed.kill();
        expect(existsSync(receipts)).toBe(true);
        await changeKey("d", []);
      }
      await importAtOnce(`day-${round}`);
    }
    const receipts = await run(`verify receipt @d/day-${ROUNDS / 2}.receipts --dir @a`);
    expect(receipts).toMatchObject({ valid: true, payments: ROWS });
    expect(await run(importOf("d", "day-0"), 2)).toMatchObject({ code: "FILE_EXISTS" });
    expect(await as("a", "totals")).toMatchObject({ balanced: true, transfers: 4 * (1 + ACCOUNTS + ROUNDS * ROWS) });

    await archiver.kill("SIGTERM");
    await prune();
    await archive();
    await succeeded(
      start(
        `journal export @all.journal --archive @history ${flagsOf("c")}`,
        `--max-old-space-size=${EXPORT_HEAP_MIB}`,
      ),
    );
    const report = execFileSync(
      "hledger",
      ["-f", site.path("all.journal"), "balance", "--flat", "--empty", "-O", "csv", "DE"],
      {
        encoding: "utf8",
        maxBuffer: 1 << 30,
      },
    );
    const ofHledger = [...report.matchAll(/^"(DE\d+)","(-?[\d.]+)/gm)].map(
      ([, id, amount = ""]) => [id, Number(signedMinor(amount, 2))] as const,
    );
    expect(new Map(ofHledger)).toEqual(books);
    const ofLedger = new Map<string, number>();
    await connectedAs("a", async ({ ledger }) => {
      for await (const { id, kind, holdings } of ledger.accounts())
        if (kind === "customer") ofLedger.set(id, Number(signedMinor(holdings[0]?.balance ?? "0", 2)));
    });
    expect(ofLedger).toEqual(books);
  });
});
