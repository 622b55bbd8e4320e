/**
 * Makes `clusters-imports-0.7.tar.xz`: two ledgers of one replica, and files that release 0.7 misread or paid early.
 * node test/stored/make-imports.ts RELEASE_0.7/bin/narses-ledger.js FILE.tar.xz
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pain001 } from "../../apps/ledger/test/pain001-file.ts";

/** In windows-1251, the two letters at the start are Russian. */
const cyrillic = (text: string): Buffer => Buffer.from(text.replaceAll("TEXT", "\xe4\xee 15.01"), "latin1");
/** The file is UTF-8, whatever it declares. */
const misdeclared = (text: string): string => `<?xml version="1.0" encoding="ISO-8859-1"?>\n${text}`;
const salaries = (amount: string) => [
  { id: "LOHN-MÄRZ", to: "b:1", amount, text: "Lohn für März" },
  { to: "b:1", amount: "1.00", text: "Grüße" },
];
const MAPPING = { from: "from", to: "to", amount: "amount", asset: { value: "EUR" }, reference: "text" };

const FILES = {
  "table.csv": cyrillic("id,from,to,amount,asset,reference\n1,d:1,b:1,2.00,EUR,TEXT\n"),
  "statement.csv": cyrillic("day,from,to,amount,text\n2027-01-04,d:1,b:1,4.00,TEXT\n"),
  "statement.map.json": JSON.stringify({ ...MAPPING, date: "day", dateFormat: "YYYY-MM-DD" }),
  "declared.xml": misdeclared(pain001("d:1", salaries("8.00"), "2027-01-05", "MARCH")),
  "early.xml": pain001("d:1", [{ id: "E1", to: "b:1", amount: "16.00" }], "2127-06-30", "EARLY", "2027-01-06"),
};
const IMPORTS = ["table.csv", "statement.csv --map statement.map.json", "declared.xml", "early.xml"];

const [program = "", sample = ""] = process.argv.slice(2);
const cwd = mkdtempSync(join(tmpdir(), "narses-sample-"));
const run = (line: string): void => void execFileSync("node", [program, ...line.split(" ")], { cwd, stdio: "inherit" });
for (const [name, content] of Object.entries(FILES)) writeFileSync(join(cwd, name), content);

for (const [dir, options] of [
  ["plain", "--port 7400"],
  ["strict", "--port 7410 --strict --rules 6"],
] as const) {
  run(`init ${dir} --replicas 1 ${options}`);
  const replica = spawn("node", [program, "start", "--home", `${dir}/replica-0`, "--log-level", "silent"], { cwd });
  await once(replica.stdout, "data");
  run(`account create d:1 --asset EUR --opening 100.00 --dir ${dir}`);
  run(`account create b:1 --dir ${dir}`);
  for (const line of IMPORTS) {
    const name = dir === "strict" && line.includes(".csv") ? ` --batch-id ${line.split(".")[0]}` : "";
    run(`import ${line}${name} --dir ${dir}`);
  }
  replica.kill("SIGTERM");
  await once(replica, "exit");
}
execFileSync("tar", ["cJf", resolve(sample), "--owner=0", "--group=0", "-C", cwd, "."]);
rmSync(cwd, { recursive: true, force: true });
