/** `block`, `read --prefix` and `timers` on a real cluster, and the test bench on the blocks that they save. */
import { existsSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { loadRules } from "@narses/rules";
import { createTestBench } from "@narses/simulator";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { ClaimsSite, hexOf, NASTY, RIGHT } from "../../../test/support/claims.ts";
import { until } from "../../../test/support/wait.ts";
import { LogSite } from "./gateway-site.ts";
import { flipByte } from "./site.ts";

const SMALL = "--set checkpointInterval=8 --set logWindow=16 --set pipelineDepth=2";
const DAY = 86_400_000;

/** Returns the JSON documents that a command prints. */
async function printed(site: ClaimsSite, line: string): Promise<Record<string, unknown>[]> {
  const { exit, text } = await site.run(`${line} --dir @log --json`);
  expect(exit, text).toBe(0);
  return text.split("\n").flatMap((one) => (one === "" ? [] : [JSON.parse(one) as Record<string, unknown>]));
}

async function repeated(site: ClaimsSite, folder: string) {
  const bench = await createTestBench(await loadRules(site.path("rules")), { block: site.path(folder) });
  return { bench, operations: bench.repeatBlock() };
}

describe.each(["", " --set checkpointRoots=true"])("a cluster among parties%s", (flags) => {
  const site = new ClaimsSite();
  const seqs = { settled: 0, refused: 0, nasty: 0, failed: 0 };
  let settled: unknown;

  beforeAll(async () => {
    await site.open(SMALL + flags);
    const { alice, bob } = site;
    await alice.submit({ type: "file", id: "big", amount: 9_500 });
    ({ seq: seqs.settled, result: settled } = await bob.submit({ type: "settle", id: "big" }));
    await bob
      .submit({ type: "settle", id: "none" })
      .catch(({ data }: { data: { seq: number } }) => (seqs.refused = data.seq));
    await bob.submit({ type: "move", party: "cedar" });
    seqs.nasty = (await alice.submit({ type: "file", id: NASTY, amount: 1, note: NASTY })).seq;
    await alice.submit({ type: "later", id: NASTY, ms: 2 * DAY, operation: { type: "settle", id: NASTY } });
    await alice.submit({ type: "later", id: "soon", ms: DAY, operation: { type: "settle", id: "big" } });
    seqs.failed =
      (await alice.submit({ type: "later", id: "lost", ms: 1, operation: { type: "settle", id: "gone" } })).seq + 1;
    await until(() => site.replicas.every((replica) => replica.status().head.seq >= seqs.failed));
    await alice.submit({ type: "import", from: 0, count: 1_200 });
    await site.stable(8);
  });
  afterAll(() => site.close());

  test("the commands show what happened, and write no block", async () => {
    const head = await site.head();
    expect(head % 8, "the last rows are in no checkpoint").not.toBe(0);
    const operation = { kind: "apply", index: 0, signer: hexOf("bob"), operation: { type: "settle", id: "big" } };
    const result = { status: "ok", value: settled, events: [{ settled: "big" }] };
    const [plain] = await printed(site, `block ${seqs.settled}`);
    expect(plain).toMatchObject({ block: seqs.settled, executed: false, operations: [{ ...operation, result }] });
    // Bob has moved since, and the block shows his party of that time.
    const range = await printed(site, `block ${seqs.settled} ${seqs.refused} --app @rules`);
    expect(range).toMatchObject([
      { hash: plain?.["hash"], operations: [{ ...operation, result, party: "birch" }] },
      { operations: [{ party: "birch", result: { status: "rejected", code: "NO_CLAIM" } }] },
    ]);
    expect(await printed(site, "block latest --app @rules")).toMatchObject([
      { block: head, operations: [{ party: "acme" }] },
    ]);

    const rows = await printed(site, "read claim/c- --prefix --app @rules");
    expect(rows.map(({ key }) => key)).toEqual(Array.from({ length: 1_200 }, (_, i) => `claim/c-${i}`).sort());
    expect(rows[0]).toEqual({ key: "claim/c-0", value: { amount: 200 }, block: head });
    expect(await printed(site, "read nothing/ --prefix --app @rules")).toEqual([]);

    expect(await printed(site, "timers --app @rules")).toMatchObject([
      { id: "soon", signer: hexOf("alice"), operation: { type: "settle", id: "big" } },
      { id: NASTY },
    ]);
    const failure = { block: seqs.failed, kind: "timer", result: { code: "NO_CLAIM" } };
    expect(await printed(site, "timers --failed")).toMatchObject([failure]);
    expect(await printed(site, "timers --failed --app @rules")).toMatchObject([
      { ...failure, timer: "lost", operation: { id: "gone" } },
    ]);
    expect(await printed(site, `timers --failed --from ${head} --app @rules`)).toEqual([]);
    expect(await site.head()).toBe(head);
  });

  test("a stored text stays text on the terminal", async () => {
    for (const line of [`block ${seqs.nasty}`, "read claim/\u001b --prefix --app @rules", "timers --app @rules"]) {
      const { text } = await site.run(`${line} --dir @log`);
      expect(text, line).toContain("\\u001b[31m\\u{9b}2J\\u{202e}\\n<img");
      expect(text.replaceAll("\n", "")).not.toMatch(/\p{C}/u);
    }
  });

  test("the bench repeats each saved block with its time and random numbers", async () => {
    const head = await site.head();
    await site.ok("archive @history --dir @log");
    for (let seq = 1; seq <= head; seq++) {
      const source = seq % 2 === 0 ? "" : " --archive @history";
      const { operations: shown } = await site.ok(`block ${seq} --app @rules --save @block-${seq} --dir @log${source}`);
      const { operations } = await repeated(site, `block-${seq}`);
      expect(operations).toMatchObject(shown as object);
      for (const { result, recorded } of operations) expect(result).toEqual(recorded);
    }
    expect(statSync(site.path("block-1")).mode & 0o077).toBe(0);
    const { bench, operations } = await repeated(site, `block-${seqs.settled}`);
    expect(operations).toMatchObject([{ party: "birch", result: { value: settled } }]);
    expect([bench.store.get("payout/big"), bench.events]).toEqual([
      { amount: 9_500, paid: 9_000 },
      [{ settled: "big" }],
    ]);
    expect(bench.apply({ type: "settle", id: "big" })).toMatchObject({ paid: 9_000 });
    expect(() => bench.repeatBlock()).toThrow(/create another one/);
    expect(await site.head()).toBe(head);
  });

  test("bad input gets an error that says what to do, and leaves no files", async () => {
    const temporary = site.path("log/replica-0");
    const before = readdirSync(temporary);
    vi.stubEnv("TMPDIR", temporary);
    onTestFinished(() => void vi.unstubAllEnvs());
    writeFileSync(site.path("other.mjs"), "export const app = { apply: () => 1 };");
    const refusals: readonly [string, number, RegExp][] = [
      ["block 0", 2, /a number from 1/],
      ["block 3 2", 2, /name the earlier one first/],
      ["block 999", 5, /no block 999 yet; the cluster ends with block/],
      ["block 2 --save @new", 2, /add --app/],
      ["block 2 3 --app @rules --save @new", 2, /takes one block/],
      ["block 2 --app @rules --save @rules", 2, /is not overwritten/],
      ["block 2 --app @other.mjs --save @new", 3, /needs version 1 of the rules/],
      ["read claim/ --prefix", 2, /add --app/],
      ["read claim/ --prefix --prove @new", 2, /leave out --prefix/],
      ["timers", 2, /add --app/],
      ["timers --from 1", 2, /add --failed/],
    ];
    for (const [line, exit, text] of refusals) await site.expectOutput(`${line} --dir @log`, exit, text);
    await printed(site, "timers --app @rules");
    expect([existsSync(site.path("new")), readdirSync(temporary)]).toEqual([false, before]);
    await expect(createTestBench(site.app, { block: site.path("new") })).rejects.toThrow(/holds no saved block/);

    await site.ok("archive @damaged --dir @log");
    flipByte(site.path(`damaged/${readdirSync(site.path("damaged")).find((name) => name.endsWith(".blocks"))}`), 900);
    await site.expectOutput("block 2 --archive @damaged --dir @log", 6, /ARCHIVE_INVALID/);
  });

  test("the bench gives the stack of a crash, and repeats the block in which new rules begin", async () => {
    const { data } = (await site.alice.submit({ type: "crash" }).catch((error: unknown) => error)) as {
      data: { seq: number };
    };
    await site.head();
    await site.ok(`block ${data.seq} --app @rules --save @crash --dir @log`);
    await expect(repeated(site, "crash")).rejects.toThrow(/a planted crash\s+at Object\.apply/);

    await site.build(RIGHT, 2);
    await site.change("log", "--app @rules");
    const { seq, result } = await site.alice.submit({ type: "settle", id: "big" });
    await site.head();
    await site.ok(`block ${seq} --app @rules --save @upgraded --dir @log`);
    const { bench, operations } = await repeated(site, "upgraded");
    expect([bench.version, result]).toMatchObject([2, { paid: 8_900 }]);
    expect(operations).toMatchObject([{ result: { value: result } }]);
    expect(await printed(site, "block 1 latest --app @rules")).toHaveLength(seq);

    await site.ok(`block ${seqs.settled} --app @rules --save @wrong --dir @log`);
    const fixed = await createTestBench(await loadRules(site.path("rules")), { block: site.path("wrong") });
    fixed.upgrade();
    const outcomes = { result: { value: { ...(settled as object), paid: 8_900 } }, recorded: { value: settled } };
    expect(fixed.repeatBlock()).toMatchObject([outcomes]);
  });
});

test("a pruned block gets an error that names the archive, from which the commands then read", async () => {
  const site = new ClaimsSite();
  onTestFinished(() => site.close());
  await site.open("--set checkpointInterval=2 --set logWindow=4 --set pipelineDepth=1", {
    keepBlocks: { blocks: 8, archive: "none" },
  });
  const file = (id: string) => site.alice.submit({ type: "file", id, amount: 300 });
  for (const id of "abcd") await file(id);
  await site.ok("snapshot save @early --dir @log");
  const { seq } = await site.alice.submit({ type: "settle", id: "a" });
  await site.head();
  await site.ok("archive @history --dir @log");
  await site.ok(`archive @late --from ${seq} --dir @log`);
  while (!site.replicas.every((replica) => (replica.status().prunedSeq ?? 0) > seq)) await file("more");

  for (const line of [`block ${seq}`, `block ${seq} --app @rules`, "timers --failed"])
    await site.expectOutput(
      `${line} --dir @log`,
      5,
      /pass --archive with the folder that `archive` writes \[BLOCKS_PRUNED/,
    );
  expect(await printed(site, "read payout/ --prefix --app @rules")).toMatchObject([{ key: "payout/a" }]);
  await site.stop();
  await site.expectOutput(`block ${seq} --archive @history --dir @log`, 0, /"paid":200[^]*add --app to check them/);
  await site.expectOutput(`block ${seq} --archive @late --app @rules --dir @log`, 5, /or a later --snapshot/);
  await site.expectOutput(
    "block 2 --archive @history --app @rules --snapshot @early --dir @log",
    5,
    /from before block 2/,
  );
  await site.ok(`block ${seq} --archive @late --app @rules --snapshot @early --save @saved --dir @log`);
  expect((await repeated(site, "saved")).operations).toMatchObject([{ result: { value: { paid: 200 } } }]);
});

test("a restored cluster lists its rows once it has a checkpoint", async () => {
  const site = new ClaimsSite();
  onTestFinished(() => site.close());
  await site.open(SMALL);
  await site.alice.submit({ type: "file", id: "kept", amount: 300 });
  await site.ok("snapshot save @backup --dir @log");
  await site.stop();
  await site.ok(`snapshot restore @backup --dir @log --new-cluster @again --reason fire --port ${await site.port()}`);
  await site.start("again", { app: site.app });
  await site.expectOutput("read claim/ --prefix --app @rules --dir @again", 5, /`snapshot save` makes one/);
  await site.ok("snapshot save @later --dir @again");
  expect(await site.ok("read claim/ --prefix --app @rules --dir @again")).toMatchObject({ key: "claim/kept" });
  await site.expectOutput("block 1 --app @rules --dir @again", 5, /pass --snapshot/);
});

test("without parties, a gateway's page also asks mayRead about the key of a token", async () => {
  const site = new LogSite();
  onTestFinished(() => site.close());
  await site.ok("key new @user.key");
  const user = signingKeyFromSeed(loadKeyFile(site.path("user.key")).seed).publicKey.toHex();
  const mayRead = `(key) => Buffer.from(key).toString("hex") !== "${user}"`;
  writeFileSync(site.path("private.mjs"), `export const app = { apply: () => null, mayRead: ${mayRead} };`);
  site.app = ((await import(site.path("private.mjs"))) as Pick<LogSite, "app">).app;
  await site.createCluster({ reads: "application" });
  const [ofUser, ofGateway] = ["user", "gateway"].map((name) => name.padEnd(24, "-"));
  writeFileSync(site.path("tokens"), `reader ${ofUser} user.key\nreader ${ofGateway}`, { mode: 0o600 });
  const { url } = await site.serve("--app @private.mjs --mirror --inspect --tokens @tokens");
  const statusWith = async (token = "") =>
    (await fetch(`${url}/inspect/rows`, { headers: { authorization: `Bearer ${token}` } })).status;
  expect([await statusWith(), await statusWith(ofUser), await statusWith(ofGateway)]).toEqual([401, 403, 200]);
  // The tokens of an existing gateway were not given out for this.
  const unasked = await site.serve("--app @private.mjs --mirror --tokens @tokens --state @unasked");
  const headers = { authorization: `Bearer ${ofGateway}` };
  expect((await fetch(`${unasked.url}/inspect/rows`, { headers })).status).toBe(404);
});
