/**
 * Changes one byte in a receipt, an account proof, a block with its commit certificate, or a replica's data. The
 * command line and the page's code must either report the problem or, if the byte is irrelevant, give the same result
 * as before.
 */
import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fetchBlock } from "@narses/mirror";
import { codecOf, type ClusterConfig, type Digest } from "narses";
import { readCluster } from "@narses/cli";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { proveBlock, proveReceipt } from "../explorer/proofs.ts";
import { openConnection } from "../src/cli/connection.ts";
import { readDropped } from "../verify-page/documents.ts";
import { judge } from "../verify-page/verdict.ts";
import { RunningBank } from "./running-bank.ts";

const bank = await RunningBank.start();
afterAll(() => bank.stop());

let cluster: ClusterConfig;
let block: { readonly bytes: Uint8Array; readonly hash: Digest };
let parent: Digest;

beforeAll(async () => {
  expect(await bank.ledger("account", "create", "alice", "--asset", "EUR", "--opening", "1000.00")).toMatchObject({
    exit: 0,
  });
  expect(await bank.ledger("account", "create", "bob")).toMatchObject({ exit: 0 });
  const paid = await bank.ledger(
    "transfer",
    "alice",
    "bob",
    "12.50",
    "EUR",
    "--reference",
    "Tea",
    "--receipt",
    bank.path("paid.receipt"),
  );
  expect(paid).toMatchObject({ exit: 0 });
  const connection = await openConnection({ dir: bank.path("bank"), timeout: 60 });
  try {
    cluster = await readCluster({ dir: bank.path("bank") });
    const { block: seq } = JSON.parse(readFileSync(bank.path("paid.receipt"), "utf8")) as { readonly block: number };
    const blocks = await Promise.all(
      [seq - 1, seq].map((one) => fetchBlock(connection.client, 0, one, codecOf(cluster))),
    );
    [parent, block] = [blocks[0]?.hash, blocks[1]] as [Digest, typeof block];
    // An account proof needs a checkpoint, so blocks are created until there is one.
    while ((await connection.ledger.ask({ type: "assets" })).seq <= cluster.parameters.checkpointInterval + 1);
  } finally {
    await connection.close();
  }
  await vi.waitFor(
    async () =>
      expect(await bank.ledger("account", "show", "alice", "--prove", bank.path("alice.proof"))).toMatchObject({
        exit: 0,
      }),
    { timeout: 60_000 },
  );
});

/** Returns reproducible pseudo-random offsets, one in each range of `step` bytes. */
const offsets = (length: number, step: number): readonly number[] =>
  Array.from({ length: Math.ceil(length / step) }, (_, i) =>
    Math.min(length - 1, i * step + ((i * 2_654_435_761) % step)),
  );
const flipped = (bytes: Uint8Array, at: number): Uint8Array =>
  bytes.map((byte, i) => (i === at ? byte ^ (1 << (at % 7)) : byte));

/** Returns the page's verdict on a file, with the rows if it is valid and the reason if it is not. */
function pageVerdict(text: string): { readonly valid: boolean; readonly detail: string } {
  const dropped = readDropped("x", text);
  if (dropped.kind !== "receipts") return { valid: false, detail: dropped.kind === "unknown" ? dropped.problem : "" };
  const verdicts = dropped.lines.flatMap((line) => judge(line, cluster));
  const wrong = verdicts.find(({ is }) => is === "invalid");
  return wrong === undefined
    ? { valid: true, detail: JSON.stringify(verdicts) }
    : { valid: false, detail: wrong.rows.find(({ name }) => name === "reason")?.value ?? "" };
}

describe("one changed byte", () => {
  it.each([
    ["a receipt", "receipt", "paid.receipt"],
    ["the proof of an account, which a checkpoint's certificate attests", "state", "alice.proof"],
  ])("in %s is detected or harmless", async (_, command, name) => {
    const whole = readFileSync(bank.path(name));
    const honest = {
      page: pageVerdict(whole.toString()),
      line: await bank.run("verify", command, bank.path(name), "--dir", bank.path("bank"), "--json"),
    };
    expect([honest.page.valid, honest.line.exit]).toEqual([true, 0]);
    let refused = 0;
    for (const at of offsets(whole.length, 3)) {
      const { valid, detail } = pageVerdict(Buffer.from(flipped(whole, at)).toString());
      if (valid) expect(detail, `byte ${at}`).toBe(honest.page.detail);
      else expect(detail, `byte ${at}`).toMatch(/\w{3}/);
      refused += Number(!valid);
    }
    expect(refused).toBeGreaterThan(whole.length / 4);
    for (const at of offsets(whole.length, Math.ceil(whole.length / 60))) {
      const { exit, out, err } = await bank.run(
        "verify",
        command,
        bank.file("changed", flipped(whole, at)),
        "--dir",
        bank.path("bank"),
        "--json",
      );
      if (exit === 0) expect(out, `byte ${at}`).toBe(honest.line.out);
      else
        expect([exit, (JSON.parse(err) as { error: { message: string } }).error.message], `byte ${at}`).toEqual([
          6,
          expect.stringMatching(/\w{3}/),
        ]);
    }
  });

  it("in a receipt is detected by the explorer, or is harmless", () => {
    const { receipt } = JSON.parse(readFileSync(bank.path("paid.receipt"), "utf8")) as { readonly receipt: string };
    const bytes = new Uint8Array(Buffer.from(receipt, "base64"));
    const honest = proveReceipt(bytes, cluster);
    expect(honest.value).toBeDefined();
    for (const at of offsets(bytes.length, 2)) {
      const { value, checks } = proveReceipt(flipped(bytes, at), cluster);
      if (value === undefined)
        expect(checks.find(({ holds }) => holds === false)?.problem, `byte ${at}`).toMatch(/\w{3}/);
      else expect(value, `byte ${at}`).toEqual(honest.value);
    }
  });

  it("in a block or its commit certificate is detected, changes the hash, or is harmless", () => {
    const honest = proveBlock(block.bytes, cluster, parent);
    expect(honest.value?.hash).toBe(block.hash);
    for (const at of offsets(block.bytes.length, 3)) {
      const { value, checks } = proveBlock(flipped(block.bytes, at), cluster, parent);
      const failed = checks.find(({ holds }) => holds === false);
      // A header is authenticated only through its hash in the next block. A block that still verifies must therefore
      // be unchanged or have another hash.
      if (value === undefined) expect(failed?.problem, `byte ${at}`).toMatch(/\w{3}/);
      else
        expect([at, value.hash === block.hash ? value.block : value.hash]).toEqual([
          at,
          value.hash === block.hash ? honest.value?.block : expect.not.stringMatching(block.hash),
        ]);
    }
  });

  it("in a replica's stored chain is detected or harmless", async () => {
    await bank.stopReplicas();
    const verify = (data: string): ReturnType<RunningBank["run"]> =>
      bank.run("verify", "chain", "--data", data, "--dir", bank.path("bank"), "--json");
    const data = bank.path("bank/replica-2/data");
    const honest = JSON.parse((await verify(data)).out) as { readonly head: object; readonly blocks: number };
    const files = readdirSync(join(data, "blocks"))
      .map((name) => join("blocks", name))
      .filter((name) => statSync(join(data, name)).size > 0);
    for (const name of files) {
      const whole = readFileSync(join(data, name));
      for (const at of offsets(whole.length, Math.ceil(whole.length / 6))) {
        const copy = bank.path("copy");
        cpSync(data, copy, { recursive: true });
        writeFileSync(join(copy, name), flipped(whole, at));
        const { exit, out, err } = await verify(copy);
        rmSync(copy, { recursive: true });
        if (exit === 0)
          expect(JSON.parse(out), `${name}, byte ${at}`).toMatchObject({ head: honest.head, blocks: honest.blocks });
        else
          expect((JSON.parse(err) as { error: { message: string } }).error.message, `${name}, byte ${at}`).toMatch(
            /\w{3}/,
          );
      }
    }
  });
});
