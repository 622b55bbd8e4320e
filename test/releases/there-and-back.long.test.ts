/**
 * Four parties take their ledger from release 0.6 to this one and back, and then upgrade it for good. The real programs
 * of 0.5 and 0.6 use it meanwhile.
 */
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { describe, expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child, run } from "../support/processes.ts";
import { eventually, until } from "../support/wait.ts";
import { hasHistory } from "./history.ts";
import { install, ledgerClientsOf } from "./programs.ts";

const LEDGER = "apps/ledger/bin/narses-ledger.js";
const TODAY = fileURLToPath(new URL("../../", import.meta.url));
const PARTIES = ["acme", "birch", "cobalt", "delta"];
const timeouts = { connectMs: 120_000, operationMs: 120_000 };

async function statementAt(url: string): Promise<string[]> {
  const keys: string[] = [];
  for (let query = ""; ;) {
    const response = await fetch(`${url}/api/v1/accounts/bob/statement?limit=200${query}`);
    const page = (await response.json()) as { movements: { idempotencyKey: string }[]; before?: string };
    keys.push(...page.movements.map(({ idempotencyKey }) => idempotencyKey));
    if (page.before === undefined) return keys.sort();
    query = `&before=${page.before}`;
  }
}

describe.runIf(hasHistory())("with the history of the repository", () => {
  test("a ledger goes from 0.6 to this release, back, and on to rules 6 under load, and no payment fails", async () => {
    const cwd = temporaryDirectory();
    const old = install("0.6", join(cwd, "0.6"), true);
    const argv = (tree: string, line: string) => [join(tree, LEDGER), ...line.split(" ")];
    const ledger = async (line: string, tree = old) =>
      JSON.parse(await run(process.execPath, argv(tree, `${line} --json`), { cwd }));
    const start = async (tree: string, line: string) => {
      const child = new Child(process.execPath, argv(tree, line), { cwd }).logOnFailure();
      await child.printed(/^ready/);
      return child;
    };

    const ports = await reservePorts(PARTIES.length + 1);
    for (const [id, party] of PARTIES.entries()) await ledger(`member new ${party} --host 127.0.0.1:${ports[id]}`);
    const members = PARTIES.map((party) => `--member ${party}/member.json`).join(" ");
    const founding = `--clients listed --asset EUR:2:acme --set checkpointInterval=16 --set logWindow=32 ${members}`;
    // Release 0.6 must accept a cluster that this release has founded, as well as its own.
    const { fingerprint } = await ledger(`init founding ${founding}`, TODAY);
    for (const party of PARTIES)
      await ledger(`member join ${party} --cluster founding/cluster.json --fingerprint ${fingerprint}`);
    const replicas = await Promise.all(PARTIES.map((party) => start(old, `start --home ${party}`)));
    await ledger("account create alice --asset EUR --opening 90000.00 --dir acme");
    await ledger("account create bob --dir birch");

    const clients = {
      five: await ledgerClientsOf(install("0.5", join(cwd, "0.5"), true)),
      six: await ledgerClientsOf(old),
    };
    const as = (party: string) => ({
      cluster: join(cwd, "founding/cluster.json"),
      key: join(cwd, party, "admin.key"),
      timeouts,
    });
    const serve = `serve --dir birch --port ${ports.at(-1)}`;
    const url = `http://127.0.0.1:${ports.at(-1)}`;
    let gateway = await start(old, serve);
    const mirror = await clients.six.followLedger({ ...as("cobalt"), dir: join(cwd, "mirror") });
    onTestFinished(() => mirror.close());
    const paid: string[] = [];
    const failures: unknown[] = [];
    const done = new AbortController();
    onTestFinished(() => done.abort());
    const payers = Object.entries(clients).map(async ([name, { connect }]) => {
      const client = await connect(as("acme"));
      for (let i = 0; !done.signal.aborted; i++) {
        const payment = {
          type: "transfer",
          from: "alice",
          to: "bob",
          asset: "EUR",
          amount: "1.00",
          idempotencyKey: name + i,
        };
        await client.submit(payment).then(
          () => paid.push(name + i),
          (error: unknown) => failures.push(error),
        );
        await pause(100); // This only sets the rate of the load.
      }
      await client.close();
    });
    const morePayments = async () => {
      const before = paid.length;
      const paidBy = (name: string) => paid.slice(before).filter((key) => key.startsWith(name)).length;
      await until(() => Object.keys(clients).every((name) => paidBy(name) >= 10));
    };

    for (const [tree, isOld] of [
      [TODAY, false],
      [old, true],
      [TODAY, false],
    ] as const) {
      for (const [id, party] of PARTIES.entries()) {
        await morePayments();
        await replicas[id]?.kill("SIGTERM");
        replicas[id] = await start(tree, `start --home ${party}`);
      }
      await morePayments();
      await eventually(async () => {
        const { replicas: rows } = await ledger("status --dir acme");
        expect(rows.map(({ release }: { release: string }) => release === "0.6.0")).toEqual(PARTIES.map(() => isOld));
      });
      const sofar = [...paid];
      await eventually(async () => expect(await statementAt(url)).toEqual(expect.arrayContaining(sofar)));
      await mirror.sync({ timeoutMs: 120_000 });
      // The gateway's history makes the same trip.
      await gateway.kill("SIGTERM");
      gateway = await start(tree, serve);
    }
    await mirror.close(); // A mirror of 0.6 cannot execute rules 6.
    await ledger("cluster plan upgrade.json --upgrade --dir acme", TODAY);
    for (const party of PARTIES.slice(0, 3))
      await ledger(`cluster approve upgrade.json --home ${party} --client-key ${party}/admin.key`, TODAY);
    expect(await ledger("approvals show --dir acme", TODAY)).toMatchObject({ rules: 6 });
    await morePayments();
    done.abort();
    await Promise.all(payers);

    expect(failures).toEqual([]);
    await eventually(async () => expect(await statementAt(url)).toEqual(paid.toSorted()));
    expect(JSON.stringify(await ledger("account show bob --dir birch"))).toContain(`"${paid.length}.00"`);
    await ledger("verify chain --dir delta", TODAY);
  }, 900_000);
});
