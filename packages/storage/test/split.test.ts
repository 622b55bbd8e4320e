/** A key costs the same whatever others have stored, and nobody can misstate what a split page holds. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { NULL_DIGEST, seqNum, type StateProof } from "@narses/core";
import { describe, expect, onTestFinished, test } from "vitest";
import {
  createSnapshotFile,
  memoryStateStore,
  openSnapshotFile,
  openStateAsStored,
  openStateStore,
  scrubPages,
  stageAllPages,
  tableEntries,
  treeOf,
  verifyProof,
  type AuthenticatedState,
  type SnapshotPage,
} from "../src/index.ts";
import { childrenIn, isBranch } from "../src/split/branch.ts";
import { keyThatDiffers } from "../src/split/difference.ts";
import { idOf, pagesOf } from "../src/split/page-order.ts";
import { entriesIn, joined, pageOf } from "../src/split/plain-page.ts";
import { replacingValue } from "../src/split/replace-value.ts";
import { openStateOver } from "../src/state/state-store.ts";
import { expectCode, hasher, payload, temporaryDirectory } from "./helpers.ts";
import { aimedKeys, headerOf, newest, splitAll, transfer } from "./split-helpers.ts";
import { databaseOf, emptyTables } from "./tables.ts";

const OPTIONS = { hasher, bucketBits: 4 };
const LIMIT = 8_192;
const VICTIM = "a/victim";
const AIMED = aimedKeys(VICTIM, 4, 3_000);
const MIB = new Uint8Array(1 << 20);

/** Fills the victim's bucket with many small values and some large ones. */
function clog(state: AuthenticatedState, large = 3): void {
  for (const [i, key] of AIMED.entries()) state.put(key, i < large ? MIB : payload(i));
}

async function clogged(change: (state: AuthenticatedState) => void = () => undefined): Promise<AuthenticatedState> {
  const state = await memoryStateStore(OPTIONS);
  splitAll(state, LIMIT);
  clog(state);
  state.put(VICTIM, payload(1));
  change(state);
  await state.checkpoint(seqNum(1));
  return state;
}

async function allPages(state: AuthenticatedState): Promise<SnapshotPage[]> {
  const pages: SnapshotPage[] = [];
  for await (const page of pagesOf(hasher, newest(state))) pages.push(page);
  return pages;
}

const certifiedOf = (state: AuthenticatedState) => ({ hasher, bits: 4, root: newest(state).root });
const treeFor = (state: AuthenticatedState) =>
  treeOf(tableEntries(newest(state).nodes).entries, certifiedOf(state), "test");
const bytesIn = (pages: Iterable<Uint8Array>) => [...pages].reduce((sum, { length }) => sum + length, 0);

describe("beside 20 MiB that were aimed at its page", () => {
  test("a key is read, written, proven and transferred with a few small pages, and so is an absent one", async () => {
    let moved = 0;
    const tables = emptyTables();
    const database = databaseOf(tables, (write) => {
      moved += bytesIn(write.pages?.values() ?? []) / 2;
    });
    const state = await openStateOver(
      { ...OPTIONS, cacheBytes: 0 },
      {
        ...database,
        page(id: number | string) {
          moved += database.page(id)?.length ?? 0;
          return database.page(id);
        },
      },
    );
    splitAll(state, LIMIT);
    clog(state, 20);
    await state.checkpoint(seqNum(1));
    const follower = await memoryStateStore(OPTIONS);
    expect(await transfer(newest(state), follower)).toBeGreaterThan(20 << 20);
    for (const [i, key] of [VICTIM, ...AIMED.slice(20, 60)].entries()) {
      moved = 0;
      const { page, subpages = [] } = state.prove(key);
      expect(bytesIn([page, ...subpages])).toBeLessThan(1.2 * LIMIT);
      state.put(key, payload(7_000));
      await state.checkpoint(seqNum(2 + i));
      expect(moved).toBeLessThan(5 * LIMIT);
      expect(await transfer(newest(state), follower)).toBeLessThan(1.2 * LIMIT);
    }
  });
});

describe("a state from before the rule", () => {
  test("has a full page that becomes writable as soon as its key is named", async () => {
    const state = await memoryStateStore(OPTIONS);
    clog(state, 15);
    expect(() => state.put(VICTIM, MIB)).toThrow(RangeError);
    state.splitPages?.(LIMIT, [VICTIM]);
    expect(state.splitShare?.()).toBe(0);
    state.put(VICTIM, MIB);
    expect(state.get(AIMED[2_000] ?? "")).toEqual(payload(2_000));
  });

  test("keeps every page that does not overflow, and the form of its proofs", async () => {
    const state = await memoryStateStore({ hasher, bucketBits: 12 });
    for (let i = 0; i < 5_000; i++) state.put(`s/${i}`, payload(i));
    const before = state.prove("s/1");
    splitAll(state, LIMIT);
    const after = state.prove("s/1");
    // Only the top level differs, because the rule is an entry in the other half of the buckets.
    expect({ ...after, siblings: after.siblings.slice(0, -1) }).toEqual({
      ...before,
      siblings: before.siblings.slice(0, -1),
    });
  });

  test("reports the bytes that a split must rewrite, so that a plan can check the disks", async () => {
    const state = await openStateStore({ ...OPTIONS, directory: temporaryDirectory() });
    onTestFinished(() => state.close());
    state.put(VICTIM, MIB);
    await state.checkpoint(seqNum(1));
    expect(Math.floor((state.sizes?.()?.oversizedBytes ?? 0) / MIB.length)).toBe(1);
    splitAll(state, LIMIT);
    await state.checkpoint(seqNum(2));
    expect(state.sizes?.()?.oversizedBytes).toBe(0);
  });

  test("is swept in steps of about 1 MiB", async () => {
    const state = await memoryStateStore({ hasher, bucketBits: 8 });
    for (let i = 0; i < 1_000; i++) state.put(`a/${i}`, payload(i, 10_000));
    let steps = 0;
    for (; state.splitShare?.() !== 1; steps++) state.splitPages?.(LIMIT);
    expect(steps).toBeGreaterThanOrEqual(9);
    expect(steps).toBeLessThanOrEqual(11);
  });
});

describe("a proof through subpages", async () => {
  const state = await clogged();
  const verify = (key: string, proof: StateProof) => verifyProof(hasher, state.root(), key, proof);
  const proof = state.prove(VICTIM);
  const [branch = MIB, leaf = MIB] = proof.subpages ?? [];
  const bucket = Buffer.from(leaf).readUInt32BE();
  const entries = entriesIn(leaf);
  const elsewhere = state.prove(AIMED.find((key) => !verify(key, proof).ok) ?? "").subpages ?? [];

  test("shows a small value, a large one and an absence", () => {
    expect(proof.subpages?.map(isBranch)).toEqual([true, false]);
    expect(verify(VICTIM, proof)).toEqual({ ok: true, value: payload(1) });
    const large = verify(AIMED[0] ?? "", state.prove(AIMED[0] ?? ""));
    expect(large.ok && large.value?.length).toBe(MIB.length);
    const [absent = ""] = aimedKeys(VICTIM, 4, 1, 1);
    expect(verify(absent, state.prove(absent))).toEqual({ ok: true, value: undefined });
  });

  test.each<[string, readonly Uint8Array[]]>([
    ["has no subpages", []],
    ["stops at a branch", [branch]],
    ["skips a branch", [leaf]],
    ["ends with an empty page", [branch, new Uint8Array(0)]],
    ["swaps two subpages", [leaf, branch]],
    ["has a further subpage", [branch, leaf, leaf]],
    ["omits an entry", [branch, pageOf(bucket, entries.slice(0, -1))]],
    ["repeats an entry", [branch, pageOf(bucket, [...entries, ...entries.slice(-1)])]],
    ["omits the children of a branch", [joined(bucket, 0, childrenIn(branch).slice(0, 1))]],
    ["has the true subpages of another key", elsewhere],
  ])("is refused if it %s", (_, subpages) => {
    expect(verify(VICTIM, { ...proof, subpages }).ok).toBe(false);
  });

  test("is refused if it leaves out a large value, or has that of another key", async () => {
    const [key = "", other = ""] = AIMED;
    const differing = await clogged((each) => each.put(other, payload(1, 9_000)));
    const { subpages = [], ...rest } = differing.prove(key);
    for (const end of [[], differing.prove(other).subpages?.slice(-1) ?? []]) {
      const forged = { ...rest, subpages: [...subpages.slice(0, -1), ...end] };
      expect(verifyProof(hasher, differing.root(), key, forged).ok).toBe(false);
    }
  });
});

describe("a snapshot with subpages", async () => {
  const state = await clogged();
  const pages = await allPages(state);
  const content = { hasher, clusterId: NULL_DIGEST, head: Uint8Array.of(1), tree: treeFor(state) };

  async function save(stream: readonly SnapshotPage[]): Promise<string> {
    const file = join(temporaryDirectory(), "snapshot");
    const writer = await createSnapshotFile(file, content);
    onTestFinished(() => writer.discard());
    for (const { bucket, bytes } of stream) await writer.add(bucket, bytes);
    await writer.finish();
    return file;
  }

  async function read(file: string): Promise<(number | string)[]> {
    const snapshot = await openSnapshotFile(file);
    onTestFinished(() => snapshot.close());
    const ids: (number | string)[] = [];
    const certified = certifiedOf(state);
    for await (const page of snapshot.pages(certified, await snapshot.tree(certified))) ids.push(idOf(page));
    return ids;
  }

  test("has format 2, and is read back whole", async () => {
    const file = await save(pages);
    expect(readFileSync(file).readUInt32BE(16)).toBe(2);
    expect(await read(file)).toEqual(pages.map(idOf));
  });

  test.each<[string, (all: SnapshotPage[]) => SnapshotPage[]]>([
    ["omits", (all) => all.toSpliced(5, 1)],
    ["repeats", (all) => all.toSpliced(5, 0, ...all.slice(5, 6))],
    ["misplaces", (all) => all.toSpliced(5, 2, ...all.slice(5, 7).reverse())],
  ])("is neither written nor read if it %s a subpage", async (_, change) => {
    await expectCode("SNAPSHOT_INVALID", () => save(change(pages)));
    const file = await save(pages);
    const framed = (stream: SnapshotPage[]) =>
      Buffer.concat(
        stream.flatMap(({ bytes }) => [Buffer.from(bytes.length.toString(16).padStart(8, "0"), "hex"), bytes]),
      );
    writeFileSync(file, Buffer.concat([readFileSync(file).subarray(0, -framed(pages).length), framed(change(pages))]));
    await expectCode("SNAPSHOT_INVALID", () => read(file));
  });

  test("gives the root of the changed state when a value is replaced on the way", async () => {
    const tree = treeFor(state);
    const copy = await memoryStateStore(OPTIONS);
    const staging = await copy.stage();
    for await (const page of replacingValue(pagesOf(hasher, newest(state)), { hasher, tree }, VICTIM, payload(2)))
      await staging.put(new Map([[idOf(page), page.bytes]]));
    await staging.install(tree, headerOf(newest(await clogged((each) => each.put(VICTIM, payload(2))))), seqNum(0));
    expect(copy.get(VICTIM)).toEqual(payload(2));
  });
});

test("a state is not installed while a subpage is missing or wrong", async () => {
  const source = await clogged();
  const pages = await allPages(source);
  const state = await memoryStateStore(OPTIONS);
  const staging = await state.stage();
  const install = () => staging.install(treeFor(source), headerOf(newest(source)), seqNum(0));
  const [late = expect.unreachable(), other = expect.unreachable()] = pages.splice(5, 2);
  await staging.put(new Map([...pages, other].map((page) => [idOf(page), page.bytes])));
  await expect(install()).rejects.toThrow(`subpage ${late.subpage} of block 1 is not here`);
  await staging.put(new Map([[idOf(late), other.bytes]]));
  await expect(install()).rejects.toThrow("is not here");
  await staging.put(new Map([[idOf(late), late.bytes]]));
  await install();
  expect(state.get(VICTIM)).toEqual(payload(1));
});

test("the scrub finds a damaged subpage", async () => {
  const tables = emptyTables();
  const state = await openStateOver(OPTIONS, databaseOf(tables));
  await transfer(newest(await clogged()), state);
  const [, page] = [...tables.pages].findLast(([id]) => typeof id === "string") ?? expect.unreachable();
  page.fill(7, 20, 21);
  await expectCode("DATA_CORRUPT", async () => {
    for await (const _bytes of scrubPages(await openStateOver(OPTIONS, databaseOf(tables))));
  });
});

test.each([false, true])("a repair keeps the subpages and fetches nothing (page log: %s)", async (pageLog) => {
  const source = await clogged();
  const options = { ...OPTIONS, directory: temporaryDirectory() };
  const first = await (pageLog ? openStateStore : openStateAsStored)(options);
  await transfer(newest(source), first);
  await first.close();
  await stageAllPages(options.directory);
  const state = await openStateStore(options);
  onTestFinished(() => state.close());
  expect(await transfer(newest(source), state)).toBe(0);
  expect((await allPages(state)).map(idOf)).toEqual((await allPages(source)).map(idOf));
});

test.each<[string, (state: AuthenticatedState) => void]>([
  ["another value", (state) => state.put(VICTIM, payload(2))],
  ["a value that splits its page", (state) => state.put(VICTIM, payload(2, 8_000))],
  ["no value", (state) => state.delete(VICTIM)],
])("a replica that diverged by %s learns the key", async (_, change) => {
  const own = newest(await clogged(change));
  const keys = new Set<string | undefined>();
  for (const page of await allPages(await clogged()))
    keys.add(await keyThatDiffers(hasher, own, idOf(page), page.bytes));
  expect(keys).toEqual(new Set([undefined, VICTIM]));
});
