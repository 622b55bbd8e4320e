/** The command line against a real cluster: four replicas over loopback, in this process. */
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fetchBlock, openReplay } from "@narses/mirror";
import { codecOf, connect, loadCluster, type Block, type StateMachine } from "narses";
import { NULL_DIGEST } from "@narses/core";
import { hasher } from "narses/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createLedger } from "../src/state-machine/machine.ts";
import { runCommandLine } from "../src/cli/program.ts";
import { generatePaymentDay } from "../src/demo/payment-day.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const root = suiteDirectory();
const bank = join(root, "bank");
const path = (name: string): string => join(root, name);

interface Ran {
  readonly exit: number;
  readonly out: string;
  readonly err: string;
  json(): Record<string, unknown>;
  error(): Record<string, unknown>;
}

function begin(
  args: readonly string[],
  signal: AbortSignal = new AbortController().signal,
): { readonly done: Promise<Ran>; out(): string } {
  let out = "";
  let err = "";
  const done = runCommandLine(args, {
    stdout: { write: (text) => void (out += text) },
    stderr: { write: (text) => void (err += text) },
    env: { ...process.env, NO_COLOR: "1" },
    signal,
  }).then((exit) => ({
    exit,
    out,
    err,
    json: () => JSON.parse(out) as Record<string, unknown>,
    error: () => (JSON.parse(err) as { error: Record<string, unknown> }).error,
  }));
  return { done, out: () => out };
}

const run = (...args: string[]): Promise<Ran> => begin(args).done;
/** A client command with --json. */
const ledger = (...args: string[]): Promise<Ran> => run(...args, "--dir", bank, "--json");

const stop = new AbortController();
const replicas: Promise<Ran>[] = [];

async function untilReady(started: { readonly done: Promise<Ran>; out(): string }): Promise<void> {
  const ended = started.done.then((ran) => {
    throw new TypeError(`a replica ended at start: ${ran.err}`);
  });
  ended.catch(() => undefined);
  while (!started.out().startsWith("ready replica "))
    await Promise.race([ended, new Promise((resolve) => setTimeout(resolve, 10))]);
}

beforeAll(async () => {
  const [base] = await reservePorts(4);
  // The tests expect view 0, so a primary that starts late or runs slowly must not be replaced.
  const patience = ["--set", "requestTimeoutTicks=6000", "--set", "disconnectTimeoutTicks=6000"];
  const assets = ["--asset", "EUR:2", "--asset", "CZK:2"];
  expect((await run("init", bank, "--port", String(base), ...assets, ...patience)).exit).toBe(0);
  const started = [0, 1, 2, 3].map((i) =>
    begin(["start", "--home", join(bank, `replica-${i}`), "--log-level", "silent"], stop.signal),
  );
  replicas.push(...started.map(({ done }) => done));
  await Promise.all(started.map(untilReady));
});

afterAll(async () => {
  stop.abort();
  await Promise.all(replicas);
});

/**
 * Checks that replay fails at the right block if the chain is executed under other rules or a header has a false state
 * root.
 */
async function expectOtherRulesToShow(): Promise<void> {
  const cluster = await loadCluster(join(bank, "cluster.json"));
  const client = await connect({ cluster, key: join(bank, "admin.key") });
  const codec = codecOf(cluster);
  const fetched = await Promise.all([0, 1, 2].map((seq) => fetchBlock(client, 3, seq, codec))).finally(() =>
    client.close(),
  );
  const blocks = fetched.map(({ bytes }) => codec.decodeBlock(bytes));
  const generous: StateMachine = { ...createLedger(hasher), apply: () => ({ replayed: false }) } as StateMachine;
  const execute = async (app: StateMachine, change: (header: Block["header"]) => Block["header"]): Promise<void> => {
    const replay = await openReplay(cluster, app);
    try {
      for (const block of blocks) await replay.execute({ ...block, header: change(block.header) });
    } finally {
      await replay.close();
    }
  };
  const honest = createLedger(hasher) as StateMachine;
  await expect(execute(honest, (header) => header)).resolves.toBeUndefined();
  await expect(execute(generous, (header) => header)).rejects.toMatchObject({
    code: "RECEIPT_INVALID",
    data: { check: "execution", seq: 1, field: "resultRoot" },
  });
  const lie = (header: Block["header"]): Block["header"] =>
    header.seq === 2 ? { ...header, stateRoot: NULL_DIGEST } : header;
  await expect(execute(honest, lie)).rejects.toMatchObject({
    data: { check: "execution", seq: 2, field: "stateRoot" },
  });
}

describe("accounts and transfers", () => {
  it("a transfer moves money and leaves a receipt that verifies offline", async () => {
    expect((await ledger("account", "create", "alice", "--asset", "EUR", "--opening", "100.00")).json()).toMatchObject({
      replayed: false,
      id: "alice",
    });
    expect((await ledger("account", "create", "bob")).exit).toBe(0);
    const paid = await ledger(
      "transfer",
      "alice",
      "bob",
      "12.50",
      "EUR",
      "--idempotency-key",
      "k1",
      "--reference",
      "Invoice 7",
      "--receipt",
      path("k1.receipt"),
    );
    expect(paid.json()).toMatchObject({ replayed: false, balance: "87.50", idempotencyKey: "k1" });
    const verified = await run(
      "verify",
      "receipt",
      path("k1.receipt"),
      "--cluster",
      join(bank, "cluster.json"),
      "--json",
    );
    expect(verified.json()).toMatchObject({
      valid: true,
      operation: { type: "transfer", amount: "12.50", reference: "Invoice 7" },
      result: { status: "ok" },
    });
    expect((await ledger("account", "show", "bob")).json()).toMatchObject({
      holdings: [{ asset: "EUR", balance: "12.50" }],
    });
  });

  it("an idempotency key pays once and is refused for a different payment", async () => {
    expect(
      (
        await ledger("transfer", "alice", "bob", "12.5", "EUR", "--idempotency-key", "k1", "--reference", "Invoice 7")
      ).json(),
    ).toMatchObject({ replayed: true, balance: "87.50" });
    const conflict = await ledger("transfer", "alice", "bob", "99", "EUR", "--idempotency-key", "k1");
    expect([conflict.exit, conflict.error()["code"]]).toEqual([4, "IDEMPOTENCY_CONFLICT"]);
  });

  it.each([
    [["alice", "bob", "87.51", "EUR"], 4, "OVERDRAFT", "amount"],
    [["alice", "nobody", "1", "EUR"], 4, "ACCOUNT_UNKNOWN", "to"],
    [["alice", "bob", "1.005", "EUR"], 4, "AMOUNT_INVALID", "amount"],
    [["alice", "bob", "1e309", "EUR"], 2, "AMOUNT_INVALID", "amount"],
    [["alice", "bob", "-1", "EUR"], 2, "AMOUNT_INVALID", "amount"],
    [["alice", "bob", "NaN", "EUR"], 2, "AMOUNT_INVALID", "amount"],
    [["alice", "bob", "0", "EUR"], 2, "AMOUNT_INVALID", "amount"],
    [["alice", "bob", "1", "USD"], 4, "ASSET_UNKNOWN", "asset"],
  ])("transfer %j exits with status %i and %s, naming %s", async (args, exit, code, field) => {
    const ran = await ledger("transfer", ...args);
    expect([ran.exit, ran.out]).toEqual([exit, ""]);
    expect(ran.error()).toMatchObject({ code, data: { field } });
  });

  it.each([
    ["nowhere/x.receipt", 3, "ENOENT"],
    ["k1.receipt/x", 3, "ENOTDIR"],
    ["k1.receipt", 2, "FILE_EXISTS"],
  ])("nothing moves when the receipt cannot be saved to %s", async (file, exit, code) => {
    const before = (await ledger("account", "show", "alice")).json()["holdings"];
    for (const args of [
      ["transfer", "alice", "bob", "1", "EUR", "--receipt"],
      ["import", path("day.csv"), "--receipts"],
      ["account", "show", "alice", "--prove"],
    ]) {
      const ran = await ledger(...args, path(file));
      expect([ran.exit, ran.out, ran.error()]).toMatchObject([
        exit,
        "",
        { code, message: expect.stringContaining(path(file)) as string },
      ]);
    }
    expect((await ledger("account", "show", "alice")).json()["holdings"]).toEqual(before);
  });

  it("a transfer requires the client key of a member", async () => {
    const foreign = path("foreign.key");
    expect((await run("key", "create", foreign)).exit).toBe(0);
    expect((await ledger("transfer", "alice", "bob", "1", "EUR", "--key", foreign)).error()).toMatchObject({
      code: "ACCESS_DENIED",
      message: expect.stringMatching(/narses-ledger member set \w{64} --role member/) as string,
    });
    const wrong = await ledger("transfer", "alice", "bob", "1", "EUR", "--key", join(bank, "replica-0", "replica.key"));
    expect([wrong.exit, wrong.error()["code"]]).toEqual([3, "KEY_INVALID"]);
  });
});

describe("import", () => {
  it("applies nothing of a file with a bad line, and names file, line and column", async () => {
    const file = path("bad.csv");
    writeFileSync(
      file,
      "order_id,account_from,bank_to,account_to,amount,purpose\n1,1,YZ,2,5.00,HH\n2,1,YZ,2,5.005,HH\n",
    );
    const ran = await ledger("import", file, "--asset", "CZK");
    expect([ran.exit, ran.error()["code"]]).toEqual([7, "FILE_INVALID"]);
    expect(ran.error()["message"]).toContain(`${file}:3: column 5 (amount): "5.005" has 3 decimals, the asset has 2`);
    expect((await ledger("account", "show", "HOME:1")).error()["code"]).toBe("ACCOUNT_UNKNOWN");
  });

  it("applies every payment once, however often the file comes, with receipts for all", async () => {
    const file = path("day.csv");
    writeFileSync(file, generatePaymentDay({ seed: 9, payments: 300 }));
    const options = ["--opening-balance", "60000.00", "--batch-id", "day"];
    const first = await ledger("import", file, ...options, "--receipts", path("day.receipts"));
    expect(first.json()).toMatchObject({
      payments: 300,
      applied: 300,
      replayed: 0,
      refused: 0,
      sums: [{ asset: "EUR" }],
    });
    const copy = path("same-content.csv");
    copyFileSync(file, copy);
    expect((await ledger("import", copy, ...options)).json()).toMatchObject({ applied: 0, replayed: 300, refused: 0 });
    expect((await ledger("verify", "receipt", path("day.receipts"))).json()).toMatchObject({
      valid: true,
      payments: 300,
    });
    expect((await ledger("totals")).json()).toMatchObject({ balanced: true, transfers: 301 });
  });
});

describe("the cluster", () => {
  it("has one state root and a chain that verifies and replays", async () => {
    const status = (await ledger("status")).json() as { replicas: { seq: number; stateRoot: string }[] };
    expect(status).toMatchObject({ n: 4, f: 1, healthy: true });
    expect(new Set(status.replicas.map((replica) => replica.stateRoot)).size).toBe(1);
    const chain = await ledger("verify", "chain", "--from-replica", "2", "--receipt", path("k1.receipt"));
    expect(chain.json()).toMatchObject({
      valid: true,
      head: { seq: status.replicas[0]?.seq, stateRoot: status.replicas[0]?.stateRoot },
    });
    expect((await ledger("block", "show", "2")).json()).toMatchObject({
      seq: 2,
      view: 0,
      operations: [{ text: "create account bob", status: "ok" }],
    });
  });

  it("refuses a second replica on the same data directory", async () => {
    const locked = await run("start", "--home", join(bank, "replica-0"), "--log-level", "silent", "--json");
    expect([locked.exit, locked.error()["code"]]).toEqual([3, "DATA_DIR_LOCKED"]);
  });

  it("shows an account with the requested consistency, or reports the fallback", async () => {
    expect((await ledger("account", "show", "alice")).json()).toMatchObject({ id: "alice", consistency: "ordered" });
    expect((await ledger("account", "show", "alice", "--consistency", "fast")).json()).toMatchObject({
      consistency: "ordered",
      fallback: "this cluster has no fast reads",
    });
    const wrong = await ledger("account", "show", "alice", "--consistency", "fast", "--prove", path("alice.proof"));
    expect(wrong.exit).toBe(2);
  });

  it("refuses a receipt that was altered or belongs to another cluster", async () => {
    const stored = JSON.parse(readFileSync(path("k1.receipt"), "utf8")) as { receipt: string };
    const bytes = Buffer.from(stored.receipt, "base64");
    bytes[bytes.length - 20] = (bytes[bytes.length - 20] ?? 0) ^ 1;
    writeFileSync(path("forged.receipt"), JSON.stringify({ ...stored, receipt: bytes.toString("base64") }));
    const forged = await ledger("verify", "receipt", path("forged.receipt"));
    expect([forged.exit, forged.error()["code"]]).toEqual([6, "RECEIPT_INVALID"]);
    const cluster = JSON.parse(readFileSync(join(bank, "cluster.json"), "utf8")) as Record<string, unknown>;
    writeFileSync(path("other.json"), JSON.stringify({ ...cluster, name: "other" }));
    expect((await run("verify", "receipt", path("k1.receipt"), "--cluster", path("other.json"), "--json")).exit).toBe(
      6,
    );
  });

  it("fails a replay at the first block whose rules or state root differ", expectOtherRulesToShow);

  it("proves the latest payment, and shows no other account", async () => {
    const proven = async (id: string, file: string): Promise<Record<string, unknown>> => {
      await ledger("account", "show", id, "--prove", path(file));
      return (await ledger("verify", "state", path(file))).json();
    };
    await ledger("account", "create", "carol");
    expect(await proven("nobody", "nobody.proof")).toMatchObject({ present: false });
    expect((await ledger("transfer", "alice", "carol", "1.00", "EUR")).exit).toBe(0);

    const stale = await ledger("account", "show", "carol", "--prove", path("stale.proof"), "--consistency", "stale");
    expect(stale.exit).toBe(2);
    expect(await proven("carol", "latest.proof")).toMatchObject({
      present: true,
      value: { id: "carol", holdings: [{ asset: "EUR", balance: "1.00" }] },
    });
    expect((await ledger("verify", "receipt", path("latest.proof"))).json()).toMatchObject({
      kind: "query",
      operation: { type: "account", id: "carol" },
    });
    const payment = await ledger("verify", "state", path("k1.receipt"));
    expect([payment.exit, payment.error()["code"]]).toEqual([6, "RECEIPT_FILE"]);
  });

  it("stops cleanly, and its chain verifies from the disk alone", async () => {
    stop.abort();
    expect((await Promise.all(replicas)).map((ran) => ran.exit)).toEqual([0, 0, 0, 0]);
    const chain = await ledger("verify", "chain", "--data", join(bank, "replica-3", "data"));
    expect(chain.json()).toMatchObject({ valid: true });
    const again = new AbortController();
    const started = begin(["start", "--home", join(bank, "replica-3"), "--log-level", "silent"], again.signal);
    await untilReady(started);
    // The replica must name its last block. On a busy machine it may still be replaying towards it.
    const { seq } = chain.json()["head"] as { readonly seq: number };
    expect(started.out()).toMatch(
      new RegExp(`^ready replica 3 pid \\d+ block (${seq}|\\d+ \\(catching up to block ${seq}\\))\n`),
    );
    again.abort();
    expect((await started.done).exit).toBe(0);
    const unreachable = await ledger("transfer", "alice", "bob", "1", "EUR", "--timeout", "1");
    expect([unreachable.exit, unreachable.error()["code"]]).toEqual([5, "NOT_CONNECTED"]);
  });
});

describe("setting up", () => {
  it.each([
    [["init", path("x"), "--replicas", "4", "--f", "2"], 2, "USAGE"],
    [["init", path("x"), "--replicas", "0"], 2, "USAGE"],
    [["init", path("x"), "--port", "65534"], 2, "USAGE"],
    [["init", path("x"), "--asset", "euro"], 2, "USAGE"],
    [["init", bank], 3, "DIRECTORY_NOT_EMPTY"],
    [["start", "--home", path("nowhere")], 3, "CONFIG_INVALID"],
    [["frobnicate"], 2, "USAGE"],
    [["transfer", "a", "b"], 2, "USAGE"],
    [["import", path("missing.csv"), "--dir", bank], 3, "ENOENT"],
  ])("%j ends with status %i and %s", async (args, exit, code) => {
    const ran = await run(...args, "--json");
    expect([ran.exit, ran.error()["code"], ran.out]).toEqual([exit, code, ""]);
  });

  it.each([
    ["three replicas for f = 1", (c: { replicas: Record<string, unknown>[] }) => c.replicas.pop(), "3f+1 = 4"],
    [
      "a key used twice",
      (c: { replicas: Record<string, unknown>[] }) =>
        void (c.replicas[1] = { ...c.replicas[1], publicKey: c.replicas[0]?.["publicKey"] }),
      "replicas[1].publicKey",
    ],
  ])("a cluster file with %s is refused with the cause", async (_, change, text) => {
    const cluster = JSON.parse(readFileSync(join(bank, "cluster.json"), "utf8")) as {
      replicas: Record<string, unknown>[];
    };
    change(cluster);
    writeFileSync(path("wrong.json"), JSON.stringify(cluster));
    const ran = await run("status", "--cluster", path("wrong.json"), "--json");
    expect([ran.exit, ran.error()["code"]]).toEqual([3, "CONFIG_INVALID"]);
    expect(ran.error()["message"]).toContain(text);
  });

  it("every command has help with an example", async () => {
    for (const args of [
      ["init"],
      ["start"],
      ["stop"],
      ["account", "create"],
      ["account", "list"],
      ["account", "show"],
      ["transfer"],
      ["import"],
      ["block", "show"],
      ["status"],
      ["verify", "receipt"],
      ["verify", "chain"],
    ]) {
      const { exit, out } = await run(...args, "--help");
      expect(exit).toBe(0);
      expect(out).toContain(`  $ narses-ledger ${args.join(" ")}`);
    }
  });
});
