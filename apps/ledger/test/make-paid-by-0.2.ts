/**
 * Makes the sample for `paid-by-0.2.long.test.ts`: a ledger of one replica, and the files that release 0.2 paid.
 * node apps/ledger/test/make-paid-by-0.2.ts RELEASE_0.2/bin/narses-ledger.js PORT FILE.tar.gz
 */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { iban, pain001 } from "./pain001-file.ts";

const entry = (text: string, amount: string, payer: string): string =>
  `2026-03-02 ${text}\n  expenses:${text}  ${amount}\n  ${payer}\n\n`;

/** Each payer is opened with 10000.00, so a payment of 20000.00 is refused and leaves its file partly paid. */
const IMPORTS: readonly (readonly [name: string, content: string, ...flags: string[]])[] = [
  ["wages.xml", pain001(iban(1), [{ id: "STAFF-1", to: iban(2), amount: "2100.00", text: "Wages" }])],
  [
    "partly.xml",
    pain001(iban(3), [
      { id: "A", to: iban(4), amount: "10.00" },
      { id: "B", to: iban(4), amount: "20000.00" },
    ]),
  ],
  [
    "banks.xml",
    pain001("110011:5000", [
      { id: "UK-1", to: "220022:7000", amount: "100.00" },
      { to: "330033:7000", amount: "250.00" },
      { id: "UK-3", to: "330033:8000", amount: "20000.00" },
    ]),
  ],
  ["invoice.xml", pain001(iban(5), [{ to: iban(6), amount: "90.00", invoice: "INV-1" }])],
  ["named.xml", pain001(iban(7), [{ to: iban(8), amount: "7.00", invoice: "INV-7" }]), "--batch-id", "march"],
  ["half.xml", pain001(iban(9), [{ id: "BONUS", to: iban(10), amount: "30.00" }])],
  [
    "trip.journal",
    `D 1000.00 EUR\n${entry("bread", "4.20", "purse")}D 1000.00 USD\n${entry("meals", "18.00", "travel")}`,
    "--overdrafts",
  ],
  ["marks.journal", `decimal-mark ,\ncommodity 1,000.00 USD\n${entry("tea", "2,500 USD", "till")}`, "--overdrafts"],
  ["fuel.journal", `${entry("fuel", "1,250 EUR", "card")}commodity 1,000.00 EUR\n`, "--overdrafts"],
  ["list.csv", "id,from,to,amount,asset\nP1,alice,bob,12.50,EUR\n"],
];

const [program = "", port = "", sample = ""] = process.argv.slice(2);
const cwd = mkdtempSync(join(tmpdir(), "narses-sample-"));
const run = (...args: readonly string[]): void => void spawnSync("node", [program, ...args], { cwd, stdio: "inherit" });

run("init", "bank", "--replicas", "1", "--base-port", port, "--asset", "EUR:2", "--asset", "USD:2");
const replica = spawn("node", [program, "start", "--home", "bank/replica-0", "--log-level", "silent"], { cwd });
await once(replica.stdout, "data");
for (const [name, content, ...flags] of IMPORTS) {
  writeFileSync(join(cwd, name), content);
  run("import", name, "--dir", "bank", ...flags);
}
replica.kill("SIGTERM");
await once(replica, "exit");
execFileSync("tar", ["czf", resolve(sample), "-C", cwd, "."]);
rmSync(cwd, { recursive: true, force: true });
