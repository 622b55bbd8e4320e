/** Tests the gateway's history on a real LevelDB, with blocks that are made up. */
import { existsSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ClassicLevel } from "classic-level";
import { openRecords } from "@narses/storage";
import type { DecodedBlock } from "narses";
import { expect, onTestFinished, test, vi } from "vitest";
import sample from "./history-1.json" with { type: "json" };
import { temporaryDirectory } from "../../../test/support/directories.ts";
import type { Coverage } from "../src/gateway/api.ts";
import { openHistory } from "../src/gateway/history-folder.ts";
import { BLOCKS_REMEMBERED_MAX, History } from "../src/gateway/history.ts";
import { Lists } from "../src/gateway/lists.ts";
import { HITS_MAX, SEARCHED_CHARACTERS_MAX } from "../src/gateway/search.ts";
import { LEGS_MAX } from "../src/state-machine/limits.ts";

let keys = 0;
const pay = (more: object = {}): object => ({
  type: "transfer",
  from: "alice",
  to: "bob",
  asset: "EUR",
  amount: "1.00",
  idempotencyKey: `key-${keys++}`,
  ...more,
});
const times = <T>(length: number, make: () => T): T[] => Array.from({ length }, make);

function block(seq: number, operations: readonly object[], result: object = { seq }): DecodedBlock {
  const value = { replayed: false, balances: [], ...result };
  const applied = operations.map((operation, rid) => ({
    kind: "apply",
    rid,
    operation,
    result: { status: "ok", value },
  }));
  return { seq, hash: String(seq).padEnd(64, "a"), time: seq, operations: applied } as unknown as DecodedBlock;
}

/** Opens a history that counts the values that it reads from the disk. */
async function counted() {
  const reads = { count: 0 };
  const level = await openRecords(temporaryDirectory());
  const entries = level.entries.bind(level);
  level.entries = async function* (range) {
    for await (const entry of entries(range)) {
      reads.count++;
      yield entry;
    }
  };
  onTestFinished(() => level.close());
  const history = await History.open(level);
  const add = (...operations: object[]) => history.add(block(history.progress.through + 1, operations), "position");
  return { history, level, reads, add };
}

test("with ten times the payments, a page reads as many entries, and the blocks in memory are bounded", async () => {
  const { history, level, reads, add } = await counted();
  await add(pay({ to: "rare", asset: "CZK" }));
  const queries = [
    {},
    { account: "alice" },
    { account: "bob", before: { seq: 60, position: 0 } },
    { account: "rare" },
    { asset: "CZK" },
    { asset: "USD" },
  ];
  for (const blocks of [110, 1_100]) {
    while (history.progress.through < blocks) await add(...times(3, () => pay()));
    const counts = [];
    for (const query of queries) {
      reads.count = 0;
      await history.movements({ ...query, limit: 50 });
      counts.push(reads.count);
    }
    expect(counts).toEqual([150, 150, 150, 1, 1, 0]);
  }
  expect(history.recent).toHaveLength(BLOCKS_REMEMBERED_MAX);
  expect((await History.open(level)).recent).toEqual(history.recent);
});

test("a page never ends within a transfer, even the largest", async () => {
  const { history, add } = await counted();
  await add(pay(), pay({ type: "transfer.legs", legs: times(LEGS_MAX, () => pay()) }), pay());
  const first = await history.movements({ limit: 2, account: "bob" });
  expect(first.movements).toHaveLength(1 + LEGS_MAX);
  expect(await history.movements({ limit: 1, before: first.next })).toEqual({
    movements: [expect.objectContaining({ position: 0 })],
  });
});

test("a repeated result moves nothing, in whichever order the blocks arrive", async () => {
  const { history } = await counted();
  const opening = { type: "account.create", id: "alice", opening: [{ asset: "EUR", amount: "9.00" }] };
  const payment = pay();
  for (const seq of [3, 1, 2]) await history.add(block(seq, [opening, opening], {}), null);
  for (const seq of [5, 4]) await history.add(block(seq, [payment, payment], { seq: 4 }), null);
  expect((await history.movements({ limit: 9, account: "alice" })).movements).toMatchObject([
    { seq: 4, position: 0 },
    { seq: 1, position: 0 },
  ]);
});

test("a block and its position are one write, and nothing is stored after a write has failed", async () => {
  const { history, level } = await counted();
  const written = vi.spyOn(ClassicLevel.prototype, "batch");
  onTestFinished(() => written.mockRestore());
  await history.add(block(5, [pay()]), "five");
  await history.add(block(2, [pay()]), null);
  written.mockRejectedValueOnce(new RangeError("the disk is full"));
  for (const seq of [6, 7]) await expect(history.add(block(seq, [pay()]), "later")).rejects.toThrow("the disk is full");
  expect(written).toHaveBeenCalledTimes(3);
  for (const { progress } of [history, await History.open(level)])
    expect(progress).toEqual({
      through: 5,
      position: "five",
      gaps: [
        { first: 1, last: 1 },
        { first: 3, last: 4 },
      ],
    });
});

test("a search finds blocks, accounts, names and references in any letter case", async () => {
  const { history, add } = await counted();
  await add({ type: "account.create", id: "x", name: "Zoë Lee" }, pay({ reference: 'Invoice "ÄÖ"', from: "Carol" }));
  const found = {
    'VOICE "äö': { kind: "movement", seq: 1 },
    AROL: { account: "Carol" },
    zoë: { account: "x" },
    "1AAAAA": { kind: "block", seq: 1 },
  };
  for (const [text, hit] of Object.entries(found))
    expect(await history.search(text)).toMatchObject({ hits: [hit], truncated: false });
});

test("only the first search reads all accounts, and later ones still find new accounts and names", async () => {
  const { history, reads, add } = await counted();
  await add(...Array.from({ length: 100 }, (_, i) => ({ type: "account.create", id: `old-${i}` })), pay());
  await history.search("first");
  await add({ type: "account.create", id: "new-lee" }, { type: "account.create", id: "bob", name: "Bob Lee" });
  reads.count = 0;
  expect((await history.search("lee")).hits).toMatchObject([{ account: "bob" }, { account: "new-lee" }]);
  // That is the one block with an idempotency key.
  expect(reads.count).toBe(1);
});

test("a search that is cut short says so, and the next request finds the rest", async () => {
  const { history, level, add } = await counted();
  await add(...times(HITS_MAX + 7, () => pay({ reference: "rent" })));
  await add(pay());
  await level.write(
    new Map([[`texts/${"2".padStart(17, "0")}`, JSON.stringify([[0, "x".repeat(SEARCHED_CHARACTERS_MAX), ""]])]]),
  );
  const first = await history.search("rent");
  const second = await history.search("rent", first.next);
  const third = await history.search("rent", second.next);
  expect([first, second, third].map(({ hits, truncated }) => [hits.length, truncated])).toEqual([
    [0, true],
    [HITS_MAX, true],
    [7, false],
  ]);
});

test("a page's position holds only in its own cluster", async () => {
  const { history } = await counted();
  const mark = `@${"a".repeat(16)}`;
  await history.add(block(1, [pay(), pay()]), "one");
  const lists = new Lists(history, { coverageAt: async () => ({}) as Coverage }, mark);
  const { before } = await lists.movements({ limit: 1 });
  expect((await lists.movements({ limit: 1, before })).movements).toMatchObject([{ position: 0 }]);
  for (const foreign of ["1.1", `1.1@${"b".repeat(16)}`])
    await expect(lists.movements({ limit: 1, before: foreign })).rejects.toMatchObject({ code: "POSITION_INVALID" });
});

const [ONE, OTHER] = ["1".repeat(64), "2".repeat(64)];

test("a second gateway and another cluster get folders of their own, and a foreign folder is refused", async () => {
  const options = { state: temporaryDirectory(), note: vi.fn() };
  const first = await openHistory(ONE, options);
  await first.history.add(block(1, [pay()]), "one");
  const second = await openHistory(ONE, options);
  await Promise.all([first.close(), second.close()]);
  const restored = await openHistory(OTHER, options);
  expect(options.note).toHaveBeenCalledOnce();
  const again = await openHistory(ONE, options);
  await Promise.all([restored.close(), again.close()]);
  expect([second, restored, again].map(({ history }) => history.progress.through)).toEqual([0, 0, 1]);

  renameSync(first.history.directory, join(options.state, `${"3".repeat(16)}-1`));
  await expect(openHistory("3".repeat(64), options)).rejects.toMatchObject({ code: "DATA_DIR_FOREIGN" });
});

test("only the default directory is replaced by a temporary one when it cannot be written", async () => {
  const options = { state: join(temporaryDirectory(), "file"), note: vi.fn() };
  writeFileSync(options.state, "");
  await expect(openHistory(ONE, options)).rejects.toMatchObject({ code: "DISK_FAILED" });
  const { history, close } = await openHistory(ONE, { ...options, mayBeTemporary: true });
  await history.add(block(1, [pay()]), "one");
  await close();
  expect(options.note).toHaveBeenCalledOnce();
  expect(existsSync(history.directory)).toBe(false);
});

test("the stored sample of a history keeps opening", async () => {
  const level = new ClassicLevel(temporaryDirectory());
  await level.batch(Object.entries(sample).map(([key, value]) => ({ type: "put", key, value })));
  await level.close();
  const history = await History.open(await openRecords(level.location));
  onTestFinished(() => history.close());
  expect(history.progress).toEqual({ through: 1, position: "position", gaps: [] });
  for (const list of [{}, { account: "bob" }, { asset: "EUR" }])
    expect(await history.movements({ limit: 5, ...list })).toMatchObject({ movements: [{ reference: "Rent" }] });
  for (const text of ["rent", "zoë", "1aaaaa"]) expect((await history.search(text)).hits).toHaveLength(1);
});
