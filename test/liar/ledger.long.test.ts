/** Runs the ledger's commands, its routes and the explorer's checks against a founder that lies. */
import { writeFileSync } from "node:fs";
import { hasher } from "@narses/crypto";
import { createLedger } from "@narses/ledger";
import { codecOf, createKeyFile, toHex, type Application } from "narses";
import type { Digest } from "narses";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { proveBlock, provenOutcome, proveResults } from "../../apps/ledger/explorer/proofs.ts";
import { openConnection } from "../../apps/ledger/src/cli/connection.ts";
import { runCommandLine } from "../../apps/ledger/src/cli/program.ts";
import type { LedgerBlock } from "../../apps/ledger/src/postings/block.ts";
import { blocksBackwards } from "../../apps/ledger/src/postings/chain.ts";
import { contentsOf } from "../../apps/ledger/src/gateway/contents.ts";
import { LIES, TRUE } from "./forgeries.ts";
import { GrownCluster, PARAMETERS } from "./grown-cluster.ts";
import { ledger, LEDGER_READERS } from "./ledger-readers.ts";
import { get, type Scene } from "./readers.ts";

const app = createLedger(hasher) as Application;
const payment = (left: string) => ({
  type: "transfer",
  from: "alice",
  to: "bob",
  asset: "EUR",
  amount: (100 - Number(left)).toFixed(2),
  idempotencyKey: "first",
});

async function collect<T>(items: AsyncIterable<T>): Promise<readonly T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

async function growLedger(site: GrownCluster, ...flags: readonly string[]): Promise<void> {
  const settings = [...flags, ...Object.entries(PARAMETERS).map(([name, value]) => `--set ${name}=${value}`)];
  await ledger(site, `init @old --replicas 1 --port ${await site.port()} --asset EUR:2 ${settings.join(" ")}`);
  await site.grow(app, async (client, amount) => {
    await client.submit({ type: "account.create", id: "alice", opening: [{ asset: "EUR", amount: "100.00" }] });
    await client.submit({ type: "account.create", id: "bob" });
    await client.submit(payment(amount));
    await client.query({ type: "summary" });
  });
}

const site = new GrownCluster();
let scene: Scene;
beforeAll(async () => {
  // No reader has proved its key to the twin, so in a closed ledger the twin would refuse instead of lying.
  await growLedger(site, "--clients open");
  scene = { site, app, url: await site.serve(runCommandLine) };
});
afterAll(() => site.close());

describe.each(Object.entries(LEDGER_READERS))("%s", (_name, [calls, check]) => {
  test.each(LIES)("is not deceived by %s", (lie) => site.deceive(lie, calls.split(" "), () => check(scene)));
});

describe("a ledger with a manager", () => {
  const managed = new GrownCluster();
  const newKey = (file: string) => createKeyFile(managed.path(file), { kind: "client" }).publicKey;
  const change = (flag: string) => ledger(managed, `key change ${flag} --key @manager.key`);
  let keys = 0;
  beforeAll(async () => {
    await growLedger(managed);
    // The party's name is the true amount, so the liar changes it wherever it appears.
    const party = { name: TRUE, keys: [toHex(managed.client.publicKey)], prefixes: [], accountsMax: 2 };
    const parties = [{ ...party, manager: newKey("manager.key") }];
    writeFileSync(managed.path("grants.json"), JSON.stringify({ parties }));
    await ledger(managed, "grants approve @grants.json");
  });
  afterAll(() => managed.close());

  test.each(LIES)("`key change` is not deceived by %s", (lie) =>
    managed.deceive(lie, ["reply"], async () => {
      const file = `new-${keys++}.key`;
      const publicKey = newKey(file);
      expect(await change(`--add @${file}`)).toMatchObject({ party: TRUE, replayed: false });
      expect(await change(`--remove ${publicKey}`)).toMatchObject({ party: TRUE, replayed: false, warnings: [] });
    }),
  );
});

// The liar changes a balance in a result, which neither a statement nor a journal shows. So their cases above would
// pass even if nothing verified the blocks.
test.each(LIES)("the blocks behind a statement or a journal are the true ones, despite %s", async (lie) => {
  const connection = await openConnection({ dir: site.path("old"), timeout: 60 });
  onTestFinished(() => connection.close());
  const truth = await collect(site.client.blocks({ from: 1, to: 4 }));
  const walk = { first: 1, last: 4, hash: truth[3]?.hash as Digest, signal: new AbortController().signal };
  await site.deceive(lie, ["block"], async () => {
    const blocks = (await collect(blocksBackwards(connection, walk))).toReversed();
    const summaryOf = ({ seq, hash, time, operations }: LedgerBlock) => ({ seq, hash, time, operations });
    expect(truth).toMatchObject(blocks.map(summaryOf));
  });
});

test("a statement shows a payment once, although the primary has ordered its bundle twice", async () => {
  const effects = [];
  for await (const block of site.client.blocks({ from: 3, to: 3 }))
    for (const seq of [3, 4]) effects.push(...contentsOf({ ...block, seq }).effects);
  expect(effects).toMatchObject([{ movements: [{ seq: 3, balance: TRUE }] }]);
});

test("the explorer refuses a gateway's forged block and forged outcome", async () => {
  const { file, first } = site.client.epochs;
  const { block, receipt } = (await get(`${scene.url}/api/v1/blocks/3`)) as { block: string; receipt: string };
  const forgedBlock = site.forger.block(Uint8Array.fromBase64(block));
  const forgedReceipt = site.forger.receipt(Uint8Array.fromBase64(receipt), first).toBase64();
  const isShown = (bytes: Uint8Array, seq: number, proof?: string) =>
    proveResults(proveBlock(bytes, file, undefined), file, { seq, receipt: proof }).value !== undefined;
  expect([3, 2].map((seq) => isShown(Uint8Array.fromBase64(block), seq, receipt))).toEqual([true, false]);
  expect([receipt, forgedReceipt, undefined].filter((proof) => isShown(forgedBlock, 3, proof))).toEqual([]);

  const bundle = codecOf(file).decodeBlock(Uint8Array.fromBase64(block)).batch?.bundles[0]?.bytes ?? new Uint8Array();
  expect(provenOutcome({ status: "refused", receipt }, file, payment(TRUE), bundle)).toMatchObject({ status: "ok" });
  for (const proof of [{ receipt: forgedReceipt }, {}])
    expect(() => provenOutcome({ status: "ok", ...proof }, file, payment(TRUE), bundle)).toThrow(/does not verify/);
});
