/** Cuts the power, or fills the disk, at every operation of the page log. No durable checkpoint may be lost. */
import { setImmediate as turn } from "node:timers/promises";
import { NULL_DIGEST, seqNum } from "@narses/core";
import { expect, test } from "vitest";
import { MemoryFileSystem } from "../src/files/memory-file-system.ts";
import { openPageLog, type PointerDatabase } from "../src/page-log/page-log.ts";
import { scrubPages } from "../src/scrub.ts";
import { memoryStateStore, openStateOver, type AuthenticatedState } from "../src/state/state-store.ts";
import { HashTree } from "../src/state/tree.ts";
import { hasher, payload } from "./helpers.ts";
import { databaseOf, emptyTables } from "./tables.ts";

const OPTIONS = { hasher, bucketBits: 6, cacheBytes: 0 };
const SIZES = { inlineBytes: 64, fileBytes: 1_500, stepBytes: 700 };
const KEYS = 24;

const logOver = (database: PointerDatabase, files: MemoryFileSystem) =>
  openPageLog(database, { files, directory: "/state", openFilesMax: 2, sizes: SIZES, yieldToEventLoop: turn });

/** Changes a few keys. Some pages become small, and some are deleted. */
function change(state: AuthenticatedState, round: number): void {
  for (let i = 0; i < 5; i++) {
    const [key = 0, kind = 0] = hasher.sha256(Uint8Array.of(round, i));
    if (kind < 20) state.delete(`a/${key % KEYS}`);
    else state.put(`a/${key % KEYS}`, payload(round, kind < 50 ? 8 : 300));
  }
}

async function install(state: AuthenticatedState, seq: number, roots: Map<number, string>): Promise<void> {
  const donor = await memoryStateStore(OPTIONS);
  for (let key = 0; key < KEYS; key++) donor.put(`a/${key}`, payload(seq + key, 200));
  const stateRoot = await donor.checkpoint(seqNum(seq));
  roots.set(seq, stateRoot);
  const source = donor.checkpoints[0] ?? expect.unreachable();
  const tree = new HashTree(hasher, OPTIONS.bucketBits);
  const staging = await state.stage();
  for (let first = 0; first < 32; first += 8) {
    const pages = new Map<number, Uint8Array>();
    for (let bucket = first; bucket < first + 8; bucket++) {
      tree.setLeaf(bucket, source.nodes.node(0, bucket));
      pages.set(bucket, await source.page(bucket));
    }
    await staging.put(pages);
  }
  const digests = { parent: NULL_DIGEST, batchDigest: NULL_DIGEST, bundleRoot: NULL_DIGEST, resultRoot: NULL_DIGEST };
  await staging.install(tree, { ...digests, seq: seqNum(seq), timestampMs: 0, stateRoot }, seqNum(0));
}

/** One state that has early writes, cleaning and an install. It begins with large pages in its database. */
class Scene {
  readonly tables = emptyTables();
  readonly roots = new Map<number, string>();
  readonly files: MemoryFileSystem;
  readonly #fault: (operation: string) => string | undefined;
  acknowledged = 1;
  cleaningSteps = new Set<unknown>();

  constructor(fault: (operation: string) => string | undefined) {
    this.#fault = fault;
    this.files = new MemoryFileSystem({
      fault: (kind, path) =>
        kind === "read" || (kind === "open" && this.files.exists(path)) ? undefined : fault(kind),
    });
  }

  async play(): Promise<void> {
    const old = await openStateOver(OPTIONS, databaseOf(this.tables));
    for (let key = 0; key < KEYS; key++) old.put(`a/${key}`, payload(key, 300));
    this.roots.set(1, await old.checkpoint(seqNum(1)));
    const database = databaseOf(this.tables, (write) => {
      if (write.staged === undefined) this.cleaningSteps.add(write);
      if (this.#fault("database") !== undefined) throw Object.assign(new RangeError("full"), { code: "DISK_FAILED" });
    });
    const log = await logOver(database, this.files);
    const state = await openStateOver(OPTIONS, log);
    try {
      for (let seq = 2; seq <= 14; seq++) {
        change(state, 2 * seq);
        await state.writeEarly?.();
        if (seq === 9) await install(state, seq, this.roots);
        else {
          change(state, 2 * seq + 1);
          this.roots.set(seq, state.root());
          await state.checkpoint(seqNum(seq));
        }
        this.acknowledged = seq;
        for (const kept of state.checkpoints) await readAll({ checkpoints: [kept], bucketBits: state.bucketBits });
      }
    } finally {
      await state.close();
    }
  }

  /** Returns a check of the disk as a power cut at this moment would leave it. */
  cut(survives: () => boolean): () => Promise<void> {
    const { acknowledged } = this;
    const tables = structuredClone(this.tables);
    const files = this.files.crash(survives);
    return async () => {
      const state = await openStateOver(OPTIONS, await logOver(databaseOf(tables), files));
      expect(state.durableSeq).toBeGreaterThanOrEqual(acknowledged);
      expect(state.root()).toBe(this.roots.get(state.durableSeq));
      await readAll(state);
      change(state, 99);
      await state.checkpoint(seqNum(99));
      await readAll(state);
      await state.close();
    };
  }
}

async function readAll(state: Parameters<typeof scrubPages>[0]): Promise<void> {
  let bytes = 0;
  for await (const read of scrubPages(state)) bytes += read;
  expect(bytes).toBeGreaterThan(0);
}

test("a power cut that loses, tears or keeps unsynced data loses no checkpoint", async () => {
  const checks: (() => Promise<void>)[] = [];
  const kinds = new Set<string>();
  let tosses = 0;
  const scene: Scene = new Scene((operation) => {
    kinds.add(operation);
    for (const survives of [() => false, () => true, () => ++tosses % 3 > 0]) checks.push(scene.cut(survives));
    return undefined;
  });
  await scene.play();
  expect([...kinds].sort()).toEqual(["database", "open", "sync", "sync-directory", "unlink", "write"]);
  expect(scene.cleaningSteps.size).toBeGreaterThan(2);
  for (const check of checks) await check();
});

test("a full disk at any operation ends all writing and loses no checkpoint", async () => {
  let total = 0;
  await new Scene(() => void total++).play();
  for (let failing = 1; failing <= total; failing++) {
    let operations = 0;
    const scene = new Scene(() => (++operations === failing ? "ENOSPC" : undefined));
    await scene.play().catch((error: unknown) => expect(error).toMatchObject({ code: "DISK_FAILED" }));
    expect(operations).toBe(failing);
    await scene.cut(() => failing % 2 === 0)();
  }
});

test("a snapshot that is taken during a step of cleaning keeps the files that the step fills", async () => {
  const page = (id: number) => payload(id, 800).with(0, 0);
  const pagesOf = (buckets: number[], id: number) => ({ pages: new Map(buckets.map((bucket) => [bucket, page(id)])) });
  let cleanings = 0;
  const snapshots: ReturnType<PointerDatabase["snapshot"]>[] = [];
  const database = databaseOf(emptyTables(), (write) => {
    if (write.staged === undefined && ++cleanings === 2) snapshots.push(log.snapshot());
  });
  const log = await logOver(database, new MemoryFileSystem());
  await log.write(pagesOf([0, 1, 2, 3], 1));
  await log.write({ pages: new Map([1, 2, 3].map((bucket) => [bucket, new Uint8Array(0)])) });
  for (let i = 0; i < 3; i++) await log.write(pagesOf([0, 1], 512));
  expect(await snapshots[0]?.page(0)).toEqual(page(1));
  await log.close();
});

test.each([
  { bytes: 200, readsPerTurn: 32 },
  { bytes: 300_000, readsPerTurn: 2 },
])("a snapshot yields after $readsPerTurn pages of $bytes bytes", async ({ bytes, readsPerTurn }) => {
  const log = await logOver(databaseOf(emptyTables()), new MemoryFileSystem());
  await log.write({ pages: new Map([[0, payload(1, bytes)]]) });
  const snapshot = log.snapshot();
  const loop = { hasTurned: false };
  setImmediate(() => (loop.hasTurned = true));
  let reads = 0;
  for (; !loop.hasTurned && reads < 100; reads++) await snapshot.page(0);
  expect(reads).toBe(readsPerTurn);
  await snapshot.close();
  await log.close();
});
