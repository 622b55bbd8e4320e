/**
 * A ledger of four banks with separate folders, grants, shared control and pruning. With `RECOMMENDED`, it admits its
 * members, and otherwise it lists its clients. In a command, a word that begins with @ is a file of the test.
 */
import { execFileSync } from "node:child_process";
import { copyFileSync, readFileSync } from "node:fs";
import { expect } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { until } from "../../../test/support/wait.ts";
import { withConnection, type Connection } from "../src/cli/connection.ts";
import { DAY_MS, PARTIES } from "./four-parties.ts";
import { RunningBank } from "./running-bank.ts";

const realNow = Date.now;
/** The replicas run in this process, whose clock is set to noon of each day. */
const NOON_MS = Math.ceil(realNow() / DAY_MS) * DAY_MS + DAY_MS / 2;
export const dateOf = (day: number) => new Date(NOON_MS + day * DAY_MS).toISOString().slice(0, 10);
export function beginDay(day: number): void {
  const aheadMs = NOON_MS + day * DAY_MS - realNow();
  Date.now = () => realNow() + aheadMs;
}

export const site = new RunningBank();
const keyFiles = Object.fromEntries(PARTIES.map((bank) => [bank, `${bank}/admin.key`]));
export const bankCodeOf = (bank: string) => `1000000${PARTIES.indexOf(bank)}`;
export const textOf = (name: string) => readFileSync(site.path(name), "utf8");

export const argumentsOf = (line: string) =>
  line.split(" ").map((word) => (word.startsWith("@") ? site.path(word.slice(1)) : word));

export async function run(line: string, expectedExit = 0) {
  const { exit, out, err } = await site.run(...argumentsOf(line), "--json");
  expect(exit, `${line}: ${out}${err}`).toBe(expectedExit);
  return out === "" ? JSON.parse(err).error : JSON.parse(out);
}
export const flagsOf = (bank: string) => `--dir @${bank} --key @${keyFiles[bank]} --timeout 120`;
export const as = (bank: string, line: string, exit = 0) => run(`${line} ${flagsOf(bank)}`, exit);

export const RECOMMENDED = "--clients application";
let hasManagers = false;

/** Makes the four homes, and starts no replica. */
export async function makeHomes(...flags: readonly string[]): Promise<void> {
  const ports = await reservePorts(4);
  hasManagers = flags.includes(RECOMMENDED);
  for (const [i, bank] of PARTIES.entries())
    await run(`member new @${bank} --host 127.0.0.1:${ports[i]}${hasManagers ? " --manager" : ""}`);
  const parties = PARTIES.map(
    (bank) => `--member @${bank}/member.json --grant ${bank}=${bank}: --grant ${bank}=DE??${bankCodeOf(bank)}`,
  );
  const smallLog = "--set checkpointInterval=2 --set logWindow=16 --set pipelineDepth=2";
  await run(["init @founding --clients listed --asset EUR:2:a", ...parties, smallLog, ...flags].join(" "));
  // The recommended replicas prune only what the archive has.
  const keepBlocks = {
    blocks: 150,
    archive: hasManagers ? (await run("key create @archive.key")).publicKey : "none",
  };
  for (const bank of PARTIES) {
    const { fingerprint } = await run(`member review @${bank} --cluster @founding/cluster.json`);
    await run(`member join @${bank} --cluster @founding/cluster.json --fingerprint ${fingerprint}`);
    const settings = JSON.parse(textOf(`${bank}/replica.json`));
    site.file(`${bank}/replica.json`, JSON.stringify({ ...settings, keepBlocks }));
  }
}

export async function found(...flags: readonly string[]): Promise<void> {
  await makeHomes(...flags);
  await Promise.all(PARTIES.map((bank) => site.startReplica(bank)));
}

export async function archive(): Promise<void> {
  await run("archive @history --dir @a");
  // A new archive makes a key of its own, but the replicas were told this one before they started.
  if (hasManagers) copyFileSync(site.path("archive.key"), site.path("history/archive.key"));
}

export const connectedAs = <T>(bank: string, use: (connection: Connection) => Promise<T>) =>
  withConnection({ dir: site.path(bank), key: site.path(keyFiles[bank] ?? ""), timeout: 120 }, {}, use);

/** Lets two admins approve. Each runs the command twice, which must count once. */
export async function decide(line: string): Promise<void> {
  for (const bank of ["c", "c"]) expect(await as(bank, line, 4)).toMatchObject({ code: "APPROVAL_PENDING" });
  for (const bank of ["b", "b"]) await as(bank, line);
}

let keys = 0;
export async function changeKey(bank: string, accounts: readonly string[]): Promise<void> {
  const name = `${bank}/new-${keys++}`;
  const { publicKey } = await run(`key create @${name}.key`);
  if (hasManagers) {
    const old = JSON.parse(textOf(keyFiles[bank] ?? "")).publicKey;
    const line = `key change --add @${name}.key --remove ${old} --dir @${bank} --key @${bank}/manager.key`;
    for (const replayed of [false, true]) expect(await run(line)).toMatchObject({ replayed, added: publicKey });
    keyFiles[bank] = `${name}.key`;
    return;
  }
  await run(`cluster plan @${name}.plan --admit ${publicKey} --dir @a`);
  for (const signer of ["a", "b", "c"]) await run(`cluster sign @${name}.plan --home @${signer}`);
  await as("a", `cluster apply @${name}.plan`);
  await as(bank, `grants plan @${name}.grants`);
  const plan = JSON.parse(textOf(`${name}.grants`));
  plan.parties[PARTIES.indexOf(bank)].keys.push(publicKey);
  site.file(`${name}.grants`, JSON.stringify(plan));
  await decide(`member set ${publicKey} --role member`);
  await decide(`grants approve @${name}.grants`);
  for (const id of [...accounts, ...accounts]) await as(bank, `account owner ${id} ${publicKey}`);
  keyFiles[bank] = `${name}.key`;
}

/** Makes blocks until every replica has pruned all payments so far. */
export const prune = () =>
  connectedAs("a", async ({ client, ledger }) => {
    const { seq } = await ledger.ask({ type: "summary" });
    await until(async () => {
      for (let i = 0; i < 50; i++) await ledger.ask({ type: "summary" });
      await archive();
      const reports = await Promise.all(PARTIES.map((_, replica) => client.call(replica, "status")));
      return reports.every((report) => (report as { prunedSeq: number }).prunedSeq >= seq);
    });
  });

/** Returns the date, text, change and balance of each posting. */
export function register(file: string, ...query: readonly string[]): readonly string[][] {
  const args = ["-f", site.path(file), "register", "--historical", "-O", "csv", ...query];
  const [, ...rows] = execFileSync("hledger", args, { encoding: "utf8" }).trim().split(/\r?\n/);
  return rows.map((row) => {
    const [, date, , text, , change, balance] = JSON.parse(`[${row.replaceAll(" EUR", "")}]`);
    return [date, text, change, balance];
  });
}

let statements = 0;
export async function statement(bank: string, words: string): Promise<readonly unknown[][]> {
  const file = `${bank}/statement-${statements++}.csv`;
  await as(bank, `statement ${words} --csv @${file}`);
  const [, ...rows] = textOf(file).trim().split("\r\n");
  return rows.map((row) => {
    const [, time, , , change, , balance, text] = row.split(",");
    return [time?.slice(0, 10), text, change?.replace("+", ""), balance];
  });
}

export async function stop(): Promise<void> {
  await site.stop();
  Date.now = realNow;
}
