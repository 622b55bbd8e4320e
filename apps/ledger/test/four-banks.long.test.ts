/**
 * Four banks with separate folders exchange three days of payments. One changes its key, the replicas prune, and every
 * file is imported twice. hledger reads the banks' own files, so its figures do not come from the ledger.
 */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { hasPrograms } from "../../../test/support/programs.ts";
import { until } from "../../../test/support/wait.ts";
import { withConnection } from "../src/cli/connection.ts";
import { DAY_MS, PARTIES } from "./four-parties.ts";
import { RunningBank } from "./running-bank.ts";

const ROWS = 30;
const realNow = Date.now;
/** The replicas run in this process, whose clock is set to noon of each day. */
const NOON_MS = Math.ceil(realNow() / DAY_MS) * DAY_MS + DAY_MS / 2;
const dateOf = (day: number) => new Date(NOON_MS + day * DAY_MS).toISOString().slice(0, 10);
function beginDay(day: number): void {
  const aheadMs = NOON_MS + day * DAY_MS - realNow();
  Date.now = () => realNow() + aheadMs;
}

const site = new RunningBank();
const keyFiles = Object.fromEntries(PARTIES.map((bank) => [bank, `${bank}/admin.key`]));
const accountsOf = (bank: string) => [1, 2].map((number) => `${bank}:${number}`);
const textOf = (name: string) => readFileSync(site.path(name), "utf8");

async function run(line: string, expectedExit = 0) {
  const args = line.split(" ").map((word) => (word.startsWith("@") ? site.path(word.slice(1)) : word));
  const { exit, out, err } = await site.run(...args, "--json");
  expect(exit, `${line}: ${out}${err}`).toBe(expectedExit);
  return out === "" ? JSON.parse(err).error : JSON.parse(out);
}
const as = (bank: string, line: string, exit = 0) =>
  run(`${line} --dir @${bank} --key @${keyFiles[bank]} --timeout 120`, exit);

async function found(): Promise<void> {
  const ports = await reservePorts(4);
  for (const [i, bank] of PARTIES.entries()) await run(`member new @${bank} --host 127.0.0.1:${ports[i]}`);
  const parties = PARTIES.map((bank) => `--member @${bank}/member.json --grant ${bank}=${bank}:`).join(" ");
  await run(`init @founding ${parties} --set checkpointInterval=2 --set logWindow=16 --set pipelineDepth=2`);
  for (const bank of PARTIES) {
    const { fingerprint } = await run(`member review @${bank} --cluster @founding/cluster.json`);
    await run(`member join @${bank} --cluster @founding/cluster.json --fingerprint ${fingerprint}`);
    const settings = JSON.parse(textOf(`${bank}/replica.json`));
    site.file(`${bank}/replica.json`, JSON.stringify({ ...settings, keepBlocks: { blocks: 150 } }));
  }
  await Promise.all(PARTIES.map((bank) => site.startReplica(bank)));
}

const archive = () => run("archive @history --dir @a");
/** All payments so far, as `date,id,from,to,amount,asset,reference`. */
const books: string[] = [];

async function payDay(day: number): Promise<void> {
  for (const bank of PARTIES) {
    const payees = PARTIES.filter((other) => other !== bank).flatMap(accountsOf);
    const rows = Array.from({ length: ROWS }, (_, i) => {
      const amount = ((((books.length + i) * 7_919) % 9_000) / 100 + 1).toFixed(2);
      const id = `${bank}-${day}-${i}`;
      return `${id},${accountsOf(bank)[i % 2]},${payees[(i >> 1) % payees.length]},${amount},EUR,Invoice ${id}`;
    });
    books.push(...rows.map((row) => `${dateOf(day)},${row}`));
    site.file(`${bank}/day-${day}.csv`, `id,from,to,amount,asset,reference\n${rows.join("\n")}\n`);
    expect(await as(bank, `import @${bank}/day-${day}.csv`)).toMatchObject({ applied: ROWS });
  }
  await archive();
}

async function changeKeyOfD(): Promise<void> {
  const { publicKey } = await run("key create @d/new.key");
  const { parties } = await as("d", "grants plan @grants.json");
  parties[3].keys.push(publicKey);
  site.file("grants.json", JSON.stringify({ parties }));
  for (const decision of [`member set ${publicKey} --role member`, "grants approve @grants.json"]) {
    await as("d", decision, 4);
    await as("b", decision);
  }
  for (const id of accountsOf("d")) await as("d", `account owner ${id} ${publicKey}`);
  keyFiles["d"] = "d/new.key";
}

/** Makes blocks until every replica has pruned all payments so far. */
const prune = () =>
  withConnection({ dir: site.path("a"), timeout: 120 }, {}, async ({ client, ledger }) => {
    const { seq } = await ledger.ask({ type: "summary" });
    await until(async () => {
      for (let i = 0; i < 50; i++) await ledger.ask({ type: "summary" });
      await archive();
      const reports = await Promise.all(PARTIES.map((_, replica) => client.call(replica, "status")));
      return reports.every((report) => (report as { prunedSeq: number }).prunedSeq >= seq);
    });
  });

/** Returns the date, text, change and balance of each posting. */
function register(file: string, ...query: readonly string[]): readonly string[][] {
  const args = ["-f", site.path(file), "register", "--historical", "-O", "csv", ...query];
  const [, ...rows] = execFileSync("hledger", args, { encoding: "utf8" }).trim().split(/\r?\n/);
  return rows.map((row) => {
    const [, date, , text, , change, balance] = JSON.parse(`[${row.replaceAll(" EUR", "")}]`);
    return [date, text, change, balance];
  });
}

let statements = 0;
async function statement(bank: string, words: string): Promise<readonly unknown[][]> {
  const file = `${bank}/statement-${statements++}.csv`;
  await as(bank, `statement ${words} --csv @${file}`);
  const [, ...rows] = textOf(file).trim().split("\r\n");
  return rows.map((row) => {
    const [, time, , , change, , balance, text] = row.split(",");
    return [time?.slice(0, 10), text, change?.replace("+", ""), balance];
  });
}

afterAll(async () => {
  await site.stop();
  Date.now = realNow;
});

describe.runIf(hasPrograms("hledger"))("after three days of payments between four banks", () => {
  beforeAll(async () => {
    beginDay(0);
    await found();
    for (const bank of PARTIES) {
      for (const id of accountsOf(bank)) {
        await as(bank, `account create ${id}`);
        await as("a", `issue ${id} 9000.00 EUR --reference Funding`);
        books.push(`${dateOf(0)},,issuance.EUR,${id},9000.00,EUR,Funding`);
      }
    }
    await payDay(0);
    beginDay(1);
    await changeKeyOfD();
    await payDay(1);
    await prune();
    beginDay(2);
    await payDay(2);
    site.file("books.csv", `${books.join("\n")}\n`);
    site.file("books.csv.rules", "fields date, id, account2, account1, amount, asset, description\n");
  }, 900_000);

  test("a statement of the last day needs no archive, and a longer one says that it does", async () => {
    expect(await statement("b", `b:1 --from ${dateOf(2)}`)).toEqual(register("books.csv", "b:1", "-b", dateOf(2)));
    expect(await as("b", "statement b:1", 5)).toMatchObject({ code: "BLOCKS_PRUNED" });
  });

  test.each(PARTIES)("no file of bank %s is paid again", async (bank) => {
    for (const day of [0, 1, 2])
      expect(await as(bank, `import @${bank}/day-${day}.csv`)).toMatchObject({ applied: 0, replayed: ROWS });
    await archive();
  });

  test("the new key cannot pay an edit of a line that the old key paid in a pruned block", async () => {
    site.file("d/edited.csv", textOf("d/day-0.csv").replace(/[\d.]+,EUR/, "0.01,EUR"));
    expect(await as("d", "import @d/edited.csv", 4)).toMatchObject({ applied: 0, refused: 1 });
  });

  test.each(PARTIES)("the statements of bank %s agree with hledger", async (bank) => {
    for (const id of accountsOf(bank)) {
      const all = await statement(bank, `${id} --archive @history`);
      expect(all.length).toBeGreaterThan(2 * ROWS);
      expect(all).toEqual(register("books.csv", id));
      const oneDay = await statement(bank, `${id} --archive @history --from ${dateOf(1)} --to ${dateOf(1)}`);
      expect(oneDay).toEqual(register("books.csv", id, "-p", dateOf(1)));
    }
  });

  test("the journal from the archive agrees too", async () => {
    await as("c", "journal export @all.journal --archive @history");
    expect(register("all.journal", "c:2", "not:desc:balances")).toEqual(register("books.csv", "c:2"));
  });
});
