/** Compares a store whose pages split with a plain map, and its root with one that is computed from that map alone. */
import { setImmediate as turn } from "node:timers/promises";
import { seqNum } from "@narses/core";
import { expect, test } from "vitest";
import { bucketOf, MemoryFileSystem, memoryStateStore, verifyProof, type AuthenticatedState } from "../src/index.ts";
import { openPageLog } from "../src/page-log/page-log.ts";
import { idOf, pagesOf } from "../src/split/page-order.ts";
import { decodeSplitRule, holdsFor, SPLIT_RULE_KEY } from "../src/split/split-rule.ts";
import { entriesOf } from "../src/state/entries.ts";
import { openStateOver } from "../src/state/state-store.ts";
import { HashTree, leafHash } from "../src/state/tree.ts";
import { hasher, hex, payload, utf8 } from "./helpers.ts";
import { aimedKeys, newest, splitAll, transfer } from "./split-helpers.ts";
import { databaseOf, emptyTables } from "./tables.ts";

type Model = Map<string, Uint8Array>;

const BITS = 4;
const KEYS = [
  ...aimedKeys("a/victim", BITS, 25),
  ...aimedKeys("a/victim", BITS, 12, 1),
  ...aimedKeys("a/victim", BITS, 8, 2),
  ...Array.from({ length: 25 }, (_, i) => `${"asr"[i % 3]}/${i}`),
  `a/${"long".repeat(100)}`,
];
const SEEDS = Number(process.env["NARSES_SPLIT_SEEDS"] ?? 24);

function number(value: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  bytes.writeUIntBE(value, 0, length);
  return bytes;
}

/** Builds the page of a bucket from the top down, as the manual describes it. It shares no code with the store. */
function pageOf(bucket: number, pairs: readonly [string, Uint8Array][], limit: number): Uint8Array {
  const page = (count: number, pieces: readonly Uint8Array[]) =>
    Buffer.concat([number(bucket, 4), number(count, 4), ...pieces]);
  const entries = pairs.map(([key, value]) => {
    const stub = [number(0x8000_0020, 4), utf8(key), hasher.sha256(page(0xffff_ffff, [value]))];
    const rest = value.length > limit ? stub : [number(value.length, 4), utf8(key), value];
    const way = [...hasher.sha256(utf8(key)).subarray(4)].map((byte) => byte.toString(2).padStart(8, "0")).join("");
    return { way, bytes: Buffer.concat([number(key.length, 2), ...rest]) };
  });
  type Entries = typeof entries;
  const weight = (some: Entries) => some.reduce((sum, { bytes }) => sum + bytes.length + Math.ceil(limit / 64), 0);
  const fits = (some: Entries) => some.length <= 1 || weight(some) <= limit;
  const children = (some: Entries, above: string, cell: string): Uint8Array[] => {
    const inside = some.filter(({ way }) => way.startsWith(above + cell));
    if (inside.length === 0) return [];
    if (!fits(inside) && cell.length < 4) return ["0", "1"].flatMap((bit) => children(inside, above, cell + bit));
    const hash = hasher.sha256(node(inside, above + cell));
    return [number(Number.parseInt(`1${cell}`, 2), 1), number(fits(inside) ? weight(inside) : 0, 2), hash];
  };
  const node = (some: Entries, above: string): Uint8Array => {
    const plain = some.map(({ bytes }) => bytes);
    return fits(some) ? page(some.length, plain) : page(0, children(some, above, ""));
  };
  return entries.length === 0 ? new Uint8Array(0) : node(entries, "");
}

function rootOf(model: Model): string {
  const record = model.get(SPLIT_RULE_KEY);
  const rule = record && decodeSplitRule(record);
  const tree = new HashTree(hasher, BITS);
  const sorted = [...model].sort(([a], [b]) => (a < b ? -1 : 1));
  const byBucket = new Map<number, typeof sorted>();
  for (const pair of sorted) {
    const bucket = bucketOf(hasher, pair[0], BITS);
    byBucket.set(bucket, [...(byBucket.get(bucket) ?? []), pair]);
  }
  for (const [bucket, pairs] of byBucket) {
    const limit = rule !== undefined && holdsFor(rule, bucket) ? rule.bytesMax : Infinity;
    tree.setLeaf(bucket, leafHash(hasher, pageOf(bucket, pairs, limit)));
  }
  return tree.root();
}

class Run {
  readonly tables = emptyTables();
  files = new MemoryFileSystem();
  state!: AuthenticatedState;
  model: Model = new Map();
  durable: Model = new Map();
  /** Every state that may have become durable, oldest first. The last acknowledged one is at `acknowledged`. */
  readonly history: Model[] = [];
  acknowledged = 0;
  seq = 0;
  readonly limit: number;
  readonly #seed: number;
  #draws = 0;
  /** Called before and after each write of the database. */
  onWrite: () => void = () => undefined;

  constructor(seed: number) {
    this.#seed = seed;
    this.limit = this.pick([64, 150, 400, 1_000]);
  }

  below(end: number): number {
    return Buffer.from(hasher.sha256(utf8(`${this.#seed} ${this.#draws++}`))).readUInt32BE() % end;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)] ?? expect.unreachable();
  }

  async open(tables = this.tables, files = this.files): Promise<AuthenticatedState> {
    const database = databaseOf(tables, () => (tables === this.tables ? this.onWrite() : undefined));
    const sizes = { inlineBytes: 64, fileBytes: 3_000, stepBytes: 1_500 };
    const log = { files, directory: "/state", openFilesMax: 2, sizes, yieldToEventLoop: turn };
    const options = { hasher, bucketBits: BITS, cacheBytes: [0, 3_000, 1 << 20][this.#seed % 3] };
    return openStateOver(options, this.#seed % 2 === 0 ? await openPageLog(database, log) : database);
  }

  write(state: AuthenticatedState, model: Model): void {
    // Long runs of deletions empty the buckets again, so that subpages merge.
    const deletions = this.pick([0, 2, 2, 9]);
    for (let left = this.pick([1, 5, 40]); left > 0; left--) {
      const key = this.pick(KEYS);
      if (this.below(10) < deletions) {
        state.delete(key);
        model.delete(key);
        continue;
      }
      const value = payload(this.below(1_000), this.pick([0, 4, 4, 20, 60, this.limit, this.limit + 1]));
      state.put(key, value);
      model.set(key, value);
    }
  }

  split(state: AuthenticatedState, model: Model, keys?: readonly string[]): void {
    state.splitPages?.(this.limit, keys);
    model.set(SPLIT_RULE_KEY, state.get(SPLIT_RULE_KEY) ?? expect.unreachable());
  }

  async checkpoint(): Promise<void> {
    this.history.push(new Map(this.model));
    await this.state.checkpoint(seqNum(++this.seq));
    this.acknowledged = this.history.length - 1;
    this.durable = new Map(this.model);
  }

  async fetchAnother(): Promise<void> {
    const donor = await memoryStateStore({ hasher, bucketBits: BITS });
    const model = new Map(this.durable);
    model.delete(SPLIT_RULE_KEY);
    for (const [key, value] of model) donor.put(key, value);
    splitAll(donor, this.limit);
    this.split(donor, model);
    // The first transfers may be given up, and then leave pages that are of no use.
    for (const requestsMax of [this.below(3), this.below(12), Infinity]) {
      this.write(donor, model);
      await donor.checkpoint(seqNum(++this.seq));
      this.history.push(new Map(model));
      await transfer(newest(donor), this.state, requestsMax);
    }
    this.acknowledged = this.history.length - 1;
    this.model = new Map(model);
    this.durable = model;
  }

  async step(): Promise<void> {
    const { state, model } = this;
    switch (this.pick(["write", "write", "write", "undo", "sweep", "ahead", "early", "save", "restart", "fetch"])) {
      case "write":
        return this.write(state, model);
      case "undo":
        state.begin();
        this.write(state, new Map());
        return state.rollback();
      case "sweep":
        return this.split(state, model);
      case "ahead":
        return this.split(state, model, [this.pick(KEYS)]);
      case "early":
        return state.writeEarly?.();
      case "save":
        return this.checkpoint();
      case "restart":
        await state.close();
        this.state = await this.open();
        this.model = new Map(this.durable);
        return;
      default:
        if (this.seq > 6) await this.fetchAnother();
    }
  }
}

async function expectContent(state: AuthenticatedState, model: Model, keys: readonly string[]): Promise<void> {
  const root = state.root();
  expect(root).toBe(rootOf(model));
  for (const key of keys) {
    const expected = hex(model.get(key) ?? utf8("absent"));
    expect(hex(state.get(key) ?? utf8("absent"))).toBe(expected);
    const verdict = verifyProof(hasher, root, key, state.prove(key));
    expect(verdict.ok && hex(verdict.value ?? utf8("absent"))).toBe(expected);
  }
  expect(await state.keys("", 1_000)).toEqual([...model.keys()].sort());
}

/** Checks that the disk holds the pages of the newest checkpoint, and no others. */
async function expectNoLeftovers(state: AuthenticatedState, tables: Run["tables"]): Promise<number> {
  const ids: (number | string)[] = [];
  if (!state.fresh) for await (const page of pagesOf(hasher, newest(state))) ids.push(idOf(page));
  expect(new Set(tables.pages.keys())).toEqual(new Set(ids));
  expect(tables.undo.size).toBe(0);
  return ids.filter((id) => typeof id === "string").length;
}

test.each(Array.from({ length: SEEDS }, (_, seed) => seed))(
  "seed %i: the store equals a map under aimed keys, rollbacks, restarts and transfers",
  async (seed) => {
    const run = new Run(seed);
    run.state = await run.open();
    for (let round = 0; round < 4; round++) run.write(run.state, run.model);
    for (let step = 0; step < 80; step++) {
      await run.step();
      if (run.below(3) === 0) await expectContent(run.state, run.model, [run.pick(KEYS), run.pick(KEYS)]);
    }
    await run.checkpoint();
    await expectContent(run.state, run.model, KEYS);
    await expectNoLeftovers(run.state, run.tables);
    for (const key of KEYS) expect(await newest(run.state).prove(key)).toEqual(run.state.prove(key));
    const replies: [string, string][] = [];
    for await (const [key, value] of entriesOf(newest(run.state), "r/")) replies.push([key, hex(value)]);
    const expected = [...run.model].filter(([key]) => key.startsWith("r/"));
    expect(new Map(replies)).toEqual(new Map(expected.map(([key, value]) => [key, hex(value)])));
  },
);

test.each([0, 3, 4])(
  "seed %i: a power cut at any write of a migration, split or install loses nothing",
  async (seed) => {
    const run = new Run(seed);
    run.state = await run.open();
    for (let round = 0; round < 6; round++) run.write(run.state, run.model);
    await run.checkpoint();
    const cuts: { tables: Run["tables"]; files: MemoryFileSystem; first: number }[] = [];
    run.onWrite = () =>
      cuts.push({ tables: structuredClone(run.tables), files: run.files.crash(() => false), first: run.acknowledged });
    for (let round = 0; round < 8; round++) {
      run.split(run.state, run.model);
      await run.state.writeEarly?.();
      run.write(run.state, run.model);
      await run.state.writeEarly?.();
      await (round % 4 === 3 ? run.fetchAnother() : run.checkpoint());
    }
    await run.state.close();
    let subpages = 0;
    for (const { tables, files, first } of cuts) {
      const state = await run.open(tables, files);
      const model = run.history.slice(first).find((each) => rootOf(each) === state.root());
      await expectContent(state, model ?? expect.unreachable(), []);
      subpages += await expectNoLeftovers(state, tables);
      await state.close();
    }
    expect(subpages).toBeGreaterThan(cuts.length);
  },
);
