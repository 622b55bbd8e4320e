/**
 * Four parties take the recommended ledger from release 0.7 to today's code, one by one. The real clients, gateway and
 * mirror of 0.7 use it all the time.
 */
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { changeTo } from "@narses/client";
import { epoch, VERSION } from "@narses/core";
import type { ReplicaStatus } from "@narses/runtime";
import { connect, loadCluster, loadKeyFile } from "narses";
import { describe, expect, onTestFinished, test } from "vitest";
import { root as TODAY } from "../docs/pages.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child, run } from "../support/processes.ts";
import { eventually, until } from "../support/wait.ts";
import { hasHistory } from "./history.ts";
import { PAYEE, PAYER, Payers, throughGateway } from "./payers.ts";
import { install, ledgerClientsOf } from "./programs.ts";

const PARTIES = ["acme", "birch", "cobalt", "delta"];
const timeouts = { connectMs: 120_000, operationMs: 120_000 };

/** Runs the ledger's commands of any release in one folder. A release is named by the root of its checkout. */
class Bank {
  readonly cwd = temporaryDirectory();
  readonly #token = randomUUID();
  #port = 0;

  #argv(tree: string, line: string): readonly string[] {
    return [join(tree, "apps/ledger/bin/narses-ledger.js"), ...line.split(" ")];
  }

  async run(tree: string, line: string): Promise<Record<string, unknown>> {
    const output = await run(process.execPath, this.#argv(tree, `${line} --json`), { cwd: this.cwd });
    return JSON.parse(output) as Record<string, unknown>;
  }

  async start(tree: string, line: string): Promise<Child> {
    const child = new Child(process.execPath, this.#argv(tree, line), { cwd: this.cwd }).logOnFailure();
    await child.printed(/^ready/);
    return child;
  }

  /** Founds the ledger as the manual recommends. Its checkpoints are frequent, so that the roll passes many. */
  async found(tree: string): Promise<void> {
    const ports = await reservePorts(PARTIES.length);
    for (const [id, party] of PARTIES.entries())
      await this.run(tree, `member new ${party} --host 127.0.0.1:${ports[id]} --manager`);
    const flags = [
      "--strict --rules 6 --clients application --asset EUR:2:acme --set checkpointInterval=16 --set logWindow=32",
      ...PARTIES.map((party, id) => `--member ${party}/member.json --grant ${party}=DE??1000000${id + 1}`),
    ];
    const { fingerprint } = await this.run(tree, `init founding ${flags.join(" ")}`);
    for (const party of PARTIES)
      await this.run(tree, `member join ${party} --cluster founding/cluster.json --fingerprint ${String(fingerprint)}`);
  }

  async serve(tree: string): Promise<Child> {
    [this.#port = 0] = await reservePorts(1);
    writeFileSync(join(this.cwd, "tokens"), `payer ${this.#token}\n`, { mode: 0o600 });
    return this.start(
      tree,
      `serve --dir birch --key birch/admin.key --tokens tokens --timeout 120 --port ${this.#port}`,
    );
  }

  /** Calls a route of the gateway. A body makes it a POST. */
  async call(route: string, body?: object): Promise<unknown> {
    const headers = { authorization: `Bearer ${this.#token}`, "content-type": "application/json" };
    const post = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
    // A fast machine exceeds the gateway's rate limit, which refuses a request before it does anything.
    const response = await until(
      "the gateway's rate limit",
      async () => {
        const answer = await fetch(`http://127.0.0.1:${this.#port}/api/v1/${route}`, { headers, ...post });
        return answer.status === 429 && (await answer.clone().text()).includes("RATE_LIMITED") ? undefined : answer;
      },
      { pollMs: 100 },
    );
    if (!response.ok) throw new RangeError(`${route} answered ${response.status}: ${await response.text()}`);
    return response.json();
  }

  /** Returns the sorted idempotency keys of the payee's statement. */
  async statement(): Promise<readonly string[]> {
    const keys: string[] = [];
    let query = "";
    for (;;) {
      const answer = await this.call(`accounts/${PAYEE}/statement?limit=200${query}`);
      const { movements, before } = answer as { movements: { idempotencyKey: string }[]; before?: string };
      keys.push(...movements.map(({ idempotencyKey }) => idempotencyKey));
      if (before === undefined) return keys.sort();
      query = `&before=${before}`;
    }
  }
}

describe.runIf(hasHistory())("with the history of the repository", () => {
  test("a ledger rolls from 0.7 to today's code under load, and every payment executes once", async () => {
    const bank = new Bank();
    const old = install("0.7", join(bank.cwd, "0.7"), true);
    await bank.found(old);
    const replicas = await Promise.all(PARTIES.map((party) => bank.start(old, `start --home ${party}`)));
    await bank.run(old, `account create ${PAYER} --asset EUR --opening 900000.00 --dir acme`);
    await bank.run(old, `account create ${PAYEE} --dir birch`);
    const gateway = await bank.serve(old);

    const cluster = join(bank.cwd, "founding/cluster.json");
    const as = (party: string) => ({ cluster, key: join(bank.cwd, party, "admin.key"), timeouts });
    const installed = await ledgerClientsOf(old);
    const mirror = await installed.followLedger({ ...as("cobalt"), dir: join(bank.cwd, "mirror") });
    onTestFinished(() => mirror.close());
    const oldClient = await installed.connect(as("acme"));
    onTestFinished(() => oldClient.close());
    const payers = new Payers();
    payers.add("direct", (payment) => oldClient.submit(payment));
    const key = installed.signingKeyFromSeed(loadKeyFile(as("acme").key).seed);
    payers.add("gateway", throughGateway(installed, key, bank.call.bind(bank), await loadCluster(cluster)));
    await payers.goOn();

    const releases = PARTIES.map(() => "0.7.0");
    async function upgrade(id: number): Promise<void> {
      await replicas[id]?.kill("SIGTERM");
      await payers.goOn();
      replicas[id] = await bank.start(TODAY, `start --home ${PARTIES[id]}`);
      releases[id] = VERSION;
      await payers.goOn();
    }
    const expectReleases = (tree: string): Promise<void> =>
      eventually(async () => {
        const { replicas: rows } = await bank.run(tree, "status --dir acme");
        expect(rows).toMatchObject(releases.map((release) => ({ release })));
      });
    const view = async (): Promise<number> => ((await oldClient.call(0, "status")) as ReplicaStatus).engine.view;
    /** The primary rotates. This waits for a term of one of these replicas in which every payer has paid. */
    const payUnder = (primaries: readonly number[]): Promise<unknown> =>
      until("payments within one term", async () => {
        const before = await view();
        await payers.goOn();
        return primaries.includes(before % PARTIES.length) && (await view()) === before;
      });

    // With the releases in turn, every quorum is mixed, and each term is followed by one of the other release.
    await upgrade(1);
    const newClient = await connect(as("acme"));
    onTestFinished(() => newClient.close());
    payers.add("today", (payment) => newClient.submit(payment));
    await upgrade(3);
    await expectReleases(TODAY);
    await bank.run(TODAY, `transfer ${PAYER} ${PAYEE} 1.00 EUR --idempotency-key command --dir acme`);
    payers.paid.push("command");
    // Two replicas of each release would stop the cluster if they refused these in different words.
    const { cluster: current } = newClient.epochs.current;
    const next = { ...current, epoch: epoch(1) };
    const { config: raising } = changeTo({ ...next, parameters: { ...current.parameters, executionVersion: 3 } });
    const { config: plain } = changeTo(next);
    for (const config of [raising, `following ${"0".repeat(64)}: ${plain}`, `with failing timers: ${plain}`])
      await expect(newClient.change({ config, signatures: [] })).rejects.toThrow("is not a valid one");
    await payUnder([0, 2]);
    await payUnder([1, 3]);
    await upgrade(0);
    await upgrade(2);
    await expectReleases(old);

    await bank.run(TODAY, "cluster plan plan.json --set sessionsMax=5000 --dir acme");
    for (const party of PARTIES.slice(0, 3))
      await bank.run(TODAY, `cluster approve plan.json --home ${party} --client-key ${party}/admin.key`);
    await payers.goOn();
    await payers.stop();
    expect(oldClient.epochs.current.cluster).toMatchObject({ epoch: 1, parameters: { sessionsMax: 5000 } });

    const balance = `"${payers.paid.length}.00"`;
    expect(JSON.stringify(await bank.run(TODAY, `account show ${PAYEE} --dir birch`))).toContain(balance);
    await mirror.sync({ timeoutMs: 120_000 });
    expect(JSON.stringify((await mirror.query({ type: "account", id: PAYEE })).result)).toContain(balance);
    await eventually(async () => expect(await bank.statement()).toEqual(payers.paid.toSorted()));
    // Today's gateway continues the history that the old one wrote.
    await gateway.kill("SIGTERM");
    await bank.serve(TODAY);
    await eventually(async () => expect(await bank.statement()).toEqual(payers.paid.toSorted()));
    await bank.run(TODAY, "verify chain --dir delta");
  });
});
