/** Tests that the gateway's statements stay complete, or say what they lack, in front of real replicas. */
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ClassicLevel } from "classic-level";
import { NarsesError, silentLogger, startReplica, syncDatabase, type RunningReplica } from "narses";
import { hasher } from "narses/protocol";
import { expect, onTestFinished, test, vi } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { Child } from "../../../test/support/processes.ts";
import { eventually, until } from "../../../test/support/wait.ts";
import { initialize } from "../src/cli/commands/init.ts";
import { openConnection, withConnection, type Connection } from "../src/cli/connection.ts";
import type { Movements } from "../src/gateway/api.ts";
import { startGateway } from "../src/gateway/server.ts";
import { createLedger } from "../src/state-machine/machine.ts";

vi.mock(import("narses"), async (original) => {
  const narses = await original();
  return { ...narses, syncDatabase: vi.fn(narses.syncDatabase) as typeof syncDatabase };
});

const PROGRAM = fileURLToPath(new URL("../bin/narses-ledger.js", import.meta.url));
const PAYMENT = { type: "transfer", from: "alice", to: "bob", asset: "EUR", amount: "1.00" } as const;

async function createBank(replicas: number, settings: object = {}) {
  const dir = join(temporaryDirectory(), "bank");
  const [port = 0] = await reservePorts(replicas);
  const parameters = { checkpointInterval: 2, logWindow: 4, pipelineDepth: 2 };
  const { homes } = await initialize(dir, {
    engine: "pbft",
    replicas,
    port,
    name: "bank",
    clients: "open",
    asset: ["EUR:2"],
    parameters,
  });
  for (const home of homes) {
    const file = join(home, "replica.json");
    writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, "utf8")) as object), ...settings }));
    cpSync(home, `${home}.new`, { recursive: true });
  }
  const flags = { dir, timeout: 60 };
  const running: RunningReplica[] = [];
  const paid: string[] = [];
  const stop = async (): Promise<void> => void (await Promise.all(running.splice(0).map((one) => one.stop())));
  onTestFinished(stop);

  /** Starts the replicas without any data, and opens two accounts. */
  async function begin(): Promise<void> {
    await stop();
    for (const home of homes) {
      rmSync(home, { recursive: true });
      cpSync(`${home}.new`, home, { recursive: true });
    }
    running.push(
      ...(await Promise.all(
        homes.map((home) => startReplica({ home, app: createLedger(hasher), logger: silentLogger })),
      )),
    );
    await withConnection(flags, {}, async ({ ledger }) => {
      await ledger.submit({ type: "account.create", id: "alice", opening: [{ asset: "EUR", amount: "9000.00" }] });
      await ledger.submit({ type: "account.create", id: "bob" });
    });
  }

  const pay = (count: number): Promise<void> =>
    withConnection(flags, {}, async ({ ledger }) => {
      for (let i = 0; i < count; i++) {
        const idempotencyKey = `key-${paid.length}`;
        await ledger.submit({ ...PAYMENT, idempotencyKey });
        paid.unshift(idempotencyKey);
      }
    });

  async function serve(state = "statements", prepare?: (connection: Connection) => void) {
    const connection = await openConnection(flags, { anonymous: true });
    prepare?.(connection);
    const options = { host: "127.0.0.1", port: 0, tokens: undefined, blocks: 5_000, site: new Map(), note: vi.fn() };
    const gateway = await startGateway(connection, { ...options, state: join(dir, state) });
    let closing: Promise<void> | undefined;
    const close = (): Promise<void> => (closing ??= gateway.close().then(connection.close));
    onTestFinished(close);
    return { url: gateway.url, close, directory: gateway.historyDirectory, note: options.note };
  }

  await begin();
  return { dir, flags, paid, begin, pay, serve, pruned: () => running[0]?.status().prunedSeq ?? 0 };
}

const statementAt = async (url: string, query = ""): Promise<Movements> =>
  (await fetch(`${url}/api/v1/accounts/bob/statement?limit=200${query}`)).json() as Promise<Movements>;
const keysOf = ({ movements }: Movements) => movements.map(({ idempotencyKey }) => idempotencyKey);
const settledAt = (url: string, expected: object): Promise<Movements> =>
  eventually(async () => {
    const statement = await statementAt(url);
    expect({ ...statement, keys: keysOf(statement) }).toMatchObject({ catchingUp: false, ...expected });
    return statement;
  });

test("a statement has every payment once after the gateway was killed twice at work", async () => {
  const bank = await createBank(1);
  await bank.pay(100);
  for (let round = 0; round < 2; round++) {
    const child = new Child(process.execPath, [PROGRAM, "serve", "--dir", bank.dir, "--port", "0", "--blocks", "5"]);
    await child.printed(/^ready .*\n/);
    const paying = bank.pay(40);
    const url = /http:\/\/[^/]+/.exec(child.stdout)?.[0] ?? "";
    await until(async () => (await statementAt(url)).through > 110 + 40 * round);
    await Promise.all([child.kill(), paying]);
  }
  await settledAt((await bank.serve()).url, { keys: bank.paid, since: 1, gaps: [] });
});

test("a statement waits for a block, and shows a payment once that was submitted twice under one key", async () => {
  const bank = await createBank(1);
  const { url } = await bank.serve();
  await settledAt(url, { keys: [] });
  await withConnection(bank.flags, {}, async ({ client }) => {
    for (let i = 0; i < 2; i++) await client.submit({ ...PAYMENT, idempotencyKey: "rent" }, { idempotencyKey: "k" });
    const { seq } = await client.submit({ ...PAYMENT, idempotencyKey: "last" });
    expect(keysOf(await statementAt(url, `&atLeast=${seq}`))).toEqual(["last", "rent"]);
  });
});

test("a gateway that meets a damaged payment never leaves it out in silence, and reads it again", async () => {
  const bank = await createBank(1);
  await bank.pay(20);
  const first = await bank.serve();
  await settledAt(first.url, { keys: bank.paid });
  await first.close();
  const level = new ClassicLevel(first.directory);
  for await (const [key, value] of level.iterator({ gte: "account/bob/", limit: 1 }))
    await level.put(key, value.replace("1.00", "9.00"));
  await level.close();
  const { url, note } = await bank.serve();
  const { movements } = await settledAt(url, { gaps: [] });
  expect(movements.map(({ amount }) => amount)).toEqual(bank.paid.map(() => "1.00"));
  expect(note).toHaveBeenCalledWith(expect.stringContaining(first.directory));
});

test("a damaged history keeps its payments of pruned blocks, and admits that some may be missing", async () => {
  const bank = await createBank(1, { keepBlocks: { blocks: 10, archive: "none" } });
  await bank.pay(5);
  const first = await bank.serve();
  const { through } = await settledAt(first.url, { keys: bank.paid });
  await first.close();
  await bank.pay(100);
  await until(() => bank.pruned() > through);
  const log = join(first.directory, readdirSync(first.directory).find((name) => name.endsWith(".log")) ?? "");
  writeFileSync(log, readFileSync(log, "latin1").replace("key-2", "key-3"), "latin1");
  const statement = await settledAt((await bank.serve()).url, {});
  expect(statement.gaps[0]).toEqual({ first: 1, last: through, pruned: true, damaged: true });
  expect(keysOf(statement).slice(-4)).toEqual(["key-4", "key-3", "key-1", "key-0"]);
});

test("after pruning, an old history names its gap and a new one its beginning", async () => {
  const bank = await createBank(1, { keepBlocks: { blocks: 10, archive: "none" } });
  await bank.pay(3);
  const early = await bank.serve();
  const { through } = await settledAt(early.url, { keys: bank.paid });
  await early.close();
  await bank.pay(100);
  await until(() => bank.pruned() > through);
  const last = bank.pruned();
  const old = await settledAt((await bank.serve()).url, {
    since: last + 1,
    gaps: [{ first: through + 1, last, pruned: true }],
  });
  const fresh = await settledAt((await bank.serve("new")).url, {
    since: last + 1,
    gaps: [{ first: 1, last, pruned: true }],
  });
  expect(keysOf(fresh)).toEqual(bank.paid.slice(0, fresh.through - last));
  expect(keysOf(old)).toEqual([...keysOf(fresh), ...bank.paid.slice(-3)]);
});

test.each([
  { liars: 1, skips: false },
  { liars: 2, skips: true },
])("no block is lost when $liars of four replicas falsely report pruning", async ({ liars, skips }) => {
  const bank = await createBank(4);
  await bank.pay(8);
  const calls = [0, 0, 0, 0];
  vi.mocked(syncDatabase)
    .mockClear()
    .mockImplementationOnce(async () => {
      await until(() => calls.every((count) => count > 1));
      throw new NarsesError("BLOCKS_PRUNED", "a replica lacks the block, and the others are slow");
    });
  const { url } = await bank.serve("statements", ({ client }) => {
    const call = client.call.bind(client);
    vi.spyOn(client, "call").mockImplementation(async (replica, method, ...rest) => {
      const answer = await call(replica, method, ...rest);
      if (method !== "status") return answer;
      calls[replica]!++;
      return replica < liars ? { ...(answer as object), prunedSeq: 7 } : answer;
    });
  });
  expect(await statementAt(url)).toMatchObject({ catchingUp: true, through: 0 });
  await settledAt(url, { keys: bank.paid, gaps: [] });
  expect(vi.mocked(syncDatabase).mock.calls.some(([, { from }]) => from === 8)).toBe(skips);
});

test("a history is not continued with a shorter or a longer chain under the same cluster id", async () => {
  const bank = await createBank(1);
  await bank.pay(5);
  const first = await bank.serve();
  await settledAt(first.url, { keys: bank.paid });
  await first.close();
  await bank.begin();
  for (const payments of [1, 9]) {
    await bank.pay(payments);
    const { url, close } = await bank.serve();
    await eventually(async () =>
      expect(await statementAt(url)).toMatchObject({ error: { code: "HISTORY_UNAVAILABLE" } }),
    );
    await close();
  }
});
