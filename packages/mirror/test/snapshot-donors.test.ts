/** Reads snapshots in counted time from donors that answer with the replica's own code, but are slow or lie. */
import { openSnapshot } from "@narses/client";
import { NarsesError, seqNum } from "@narses/core";
import { hasher } from "@narses/crypto";
import { SNAPSHOT_TABLE_ENTRIES_MAX } from "@narses/runtime";
import { memoryStateStore, tableEntries, treeOf, type StateCheckpoint } from "@narses/storage";
import { PageOrder, readPage, type PageId } from "@narses/storage/portable";
import { expect, test } from "vitest";
import { bytesRepeated, DonorLinks, QUICK, rateKept, THIRD_DONORS } from "../../../test/support/donors.ts";
import { FakeTimers } from "../../client/test/support/fake-timers.ts";
import { gatherInOrder } from "../../runtime/src/reads/snapshot-pages.ts";

async function stateOf(bucketBits: number, keys: number, bytes: number): Promise<StateCheckpoint> {
  const state = await memoryStateStore({ hasher, bucketBits });
  state.splitPages?.(8_192);
  for (let i = 0; i < keys; i++) state.put(`key ${i}`, new Uint8Array(bytes));
  await state.checkpoint(seqNum(8));
  return state.checkpoints.at(-1) ?? expect.fail();
}

const LARGE = await stateOf(6, 400, 60_000);
/** The table of this state has two parts, and its pages need several answers. */
const WIDE = await stateOf(16, 25_000, 120);
const PACE = { read: (state: StateCheckpoint, ids: PageId[]) => Promise.all(ids.map((id) => readPage(state, id))) };

interface Answer {
  readonly seq?: number;
  readonly head?: Uint8Array;
  readonly entries?: Uint8Array;
  readonly pages?: readonly Uint8Array[];
  readonly next?: number | null;
}
type Forge = (answer: Answer, donor: number) => Answer;

async function answerOf(state: StateCheckpoint, question: { part: string; from: number }): Promise<Answer> {
  if (question.part === "head") return { seq: 8, head: Uint8Array.of(state.nodes.bits) };
  if (question.part === "pages") return (await gatherInOrder(PACE as never, state, question, () => true)).toAnswer();
  if (question.part !== "table") return {};
  const { entries, next = null } = tableEntries(state.nodes, question.from, SNAPSHOT_TABLE_ENTRIES_MAX);
  return { entries, next };
}

async function read(links: DonorLinks, state: StateCheckpoint = LARGE, forge: Forge = (answer) => answer) {
  const timers = new FakeTimers();
  const seen = { blamed: [] as number[], places: 0, placesWhileReading: 0, askedMs: new Map<number, number[]>() };
  const call = async (donor: number, _method: string, params: unknown): Promise<Answer> => {
    const question = params as { part: string; from: number };
    seen.places += { head: 1, end: -1 }[question.part] ?? 0;
    seen.askedMs.set(donor, [...(seen.askedMs.get(donor) ?? []), timers.now()]);
    const answer = forge(await answerOf(state, question), donor);
    const pages = links.itemsOf(donor, answer.pages ?? []);
    const bytes = pages.reduce((sum, { length }) => sum + length, answer.entries?.length ?? 0);
    await new Promise<void>((resolve) => void timers.set(links.send(donor, bytes, timers.now()), resolve));
    return { ...answer, pages };
  };
  const ms = await timers.timeOf(async () => {
    const { reader, state: offered } = await openSnapshot({
      call,
      timers,
      replicas: [...links.donors.keys()],
      f: 1,
      accept: ([bits = 0]) => ({ bits }),
      onFailure: (donor) => void seen.blamed.push(donor),
    });
    const { bits } = offered;
    const tree = await reader.table(bits, (table) => treeOf(table, { hasher, bits, root: state.root }, "of a test"));
    const order = new PageOrder(hasher, tree);
    for await (const { bytes } of reader.allPages(order.copy())) {
      if (order.accept(bytes) === undefined) expect.fail("a wrong page was delivered");
    }
    expect(order.next).toBeUndefined();
    seen.placesWhileReading = seen.places;
    await reader.close(false);
  });
  return { ...seen, ms };
}

const timed = async (links: DonorLinks): Promise<number> => (await read(links)).ms;
const fourQuick = (): DonorLinks => new DonorLinks([QUICK, QUICK, QUICK, QUICK]);

test.each(THIRD_DONORS)("a snapshot keeps four fifths of its rate beside a donor that %s", async (_, third) => {
  expect(await rateKept(timed, third)).toBeGreaterThanOrEqual(0.8);
});

test.each([2, 20])("a snapshot repeats few bytes on a shared link of %i Mbit/s", async (mbit) => {
  expect(await bytesRepeated(timed, mbit)).toBeLessThan(0.1);
});

test("a reader takes a place at f + 1 replicas, and frees them all", async () => {
  expect(await read(fourQuick())).toMatchObject({ placesWhileReading: 2, places: 0, blamed: [] });
});

test("both donors are asked often enough that they keep holding the state", async () => {
  const { askedMs } = await read(new DonorLinks([QUICK, QUICK], 1));
  const pauses = [...askedMs.values()].flatMap((times) => times.map((ms, i) => ms - (times[i - 1] ?? 0)));
  expect(Math.max(...pauses)).toBeLessThan(60_000);
});

test("the replicas are asked again if they were at different checkpoints", async () => {
  let heads = 0;
  const forge: Forge = (answer) => (answer.head !== undefined && heads < 4 ? { ...answer, seq: heads++ } : answer);
  expect(await read(fourQuick(), LARGE, forge)).toMatchObject({ placesWhileReading: 2, places: 0, blamed: [] });
});

test("a donor is given up after three timeouts in a row", async () => {
  let timeouts = 0;
  const forge: Forge = (answer) => {
    if (answer.pages === undefined) return answer;
    throw new NarsesError("TIMEOUT", `timeout ${++timeouts}`);
  };
  await expect(read(new DonorLinks([QUICK]), LARGE, forge)).rejects.toThrow("timeout 3");
});

const LIES: readonly (readonly [string, (answer: Answer) => Answer | undefined])[] = [
  ["a wrong hash in the table", ({ entries }) => entries && { entries: entries.with(9, ~(entries[9] ?? 0)) }],
  ["a table that ends early", ({ entries }) => entries && { entries: entries.slice(0, 36), next: null }],
  ["a table that drags on", ({ entries }) => entries && { entries: entries.slice(0, 36), next: 1 }],
  ["wrong pages", ({ pages }) => pages && { pages: pages.toReversed() }],
  ["no pages", ({ pages }) => pages && { pages: [] }],
];

test.each(LIES)("only the donor that sends %s is blamed", async (_, lie) => {
  expect(tableEntries(WIDE.nodes).entries.length / 36).toBeGreaterThan(SNAPSHOT_TABLE_ENTRIES_MAX);
  for (const liar of [0, 1]) {
    const forge: Forge = (answer, donor) => ({ ...answer, ...(donor === liar && lie(answer)) });
    expect(await read(fourQuick(), WIDE, forge)).toMatchObject({ blamed: [liar], places: 0 });
  }
});

test.each([
  ["number of pages", ({ head }) => head && { head: Uint8Array.of(7) }],
  ["place to continue", ({ pages }) => pages && { next: 63 }],
] satisfies typeof LIES)("a false %s puts no blame on another donor", async (_, lie) => {
  const forge: Forge = (answer, donor) => ({ ...answer, ...(donor === 0 && lie(answer)) });
  expect(await read(fourQuick(), LARGE, forge)).toMatchObject({ blamed: [], places: 0 });
});
