/** Compares the stored history with a plain model that keeps a copy of all keys for every revision. */

import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import type { KeyValue, RequestOp, ResponseOp } from "../../src/protocol/messages.ts";
import { deleteRequest, newBench, putRequest, rangeRequest, serve, text } from "./on-bench.ts";
import { eventually } from "../../../../test/support/wait.ts";

const LONG = "p".repeat(199);
/** Keys around the length at which names are abbreviated, with high bytes, and one that is stored in chunks. */
const KEYS = [
  ...["a", "a\0", "b", "\xff", "\xff\xff", "\x80z", LONG, `${LONG}p`, `${LONG}q`, `${LONG}p\0`, `${LONG}p0`],
  ...["c", "a", "g", "\xfe"].map((end) => `${LONG}${"p".repeat(400)}${end}`),
  "k".repeat(70_000),
].sort();

type Entry = [key: string, value: string, createRevision: number, modRevision: number, version: number];
type Keys = Map<string, Entry>;
type Change = [now: Entry, before: Entry | undefined];

function randomOf(seed: number) {
  let draws = 0;
  const next = () => createHash("sha256").update(`${seed}/${draws++}`).digest().readUInt32BE() / 2 ** 32;
  const int = (min: number, max: number) => min + Math.floor(next() * (max - min + 1));
  return {
    int,
    pick: <T>(items: T[]) => items[int(0, items.length - 1)]!,
    chance: (probability: number) => next() < probability,
  };
}

const shown = (kv?: KeyValue): Entry | undefined =>
  kv && [text(kv.key), text(kv.value), kv.create_revision ?? 0, kv.mod_revision ?? 0, kv.version ?? 0];
const covers = ([from, to]: [string, string], key: string) =>
  to === "" ? key === from : key >= from && (to === "\0" || key < to);
const byKey = (a: Entry, b: Entry) => (a[0] < b[0] ? -1 : 1);
const within = (keys: Keys, from: string, to: string) =>
  [...keys.values()].filter(([key]) => covers([from, to], key)).sort(byKey);

/** Draws steps that write no key twice, applies them to `keys`, and returns them with the answers that they must get. */
function drawTxn(random: ReturnType<typeof randomOf>, keys: Keys, revision: number, events: Change[]) {
  const steps: RequestOp[] = [];
  const expected: unknown[] = [];
  const puts: string[] = [];
  const deletes: [string, string][] = [];
  // A large step ends the transaction, because the bench takes operations of 256 KiB at most.
  let isLarge = false;
  for (let count = random.int(1, 4); count > 0 && !isLarge; count--) {
    const [key, end] = [random.pick(KEYS), random.pick(["", "\0", ...KEYS])];
    const kind = random.pick(["put", "put", "put", "put", "delete", "range"]);
    isLarge = key.length + end.length > 10_000;
    if (kind === "range") {
      steps.push({ request_range: rangeRequest(key, end) });
      expected.push(within(keys, key, end));
    } else if (kind === "put" && !puts.includes(key) && !deletes.some((span) => covers(span, key))) {
      const value = String(revision).padEnd(random.pick([0, 0, 0, 140_000]), ".");
      isLarge ||= value.length > 10_000;
      const old = keys.get(key);
      puts.push(key);
      keys.set(key, [key, value, old?.[2] ?? revision, revision, (old?.[4] ?? 0) + 1]);
      steps.push({ request_put: putRequest(key, value, { prev_kv: true }) });
      expected.push(old);
      events.push([keys.get(key)!, old]);
    } else if (kind === "delete" && !puts.some((put) => covers([key, end], put))) {
      const gone = within(keys, key, end);
      deletes.push([key, end]);
      steps.push({ request_delete_range: deleteRequest(key, end, true) });
      expected.push(gone);
      for (const old of gone) {
        keys.delete(old[0]);
        events.push([[old[0], "", 0, revision, 0], old]);
      }
    }
  }
  return { steps, expected };
}

const answerOf = ({ response_range, response_put, response_delete_range }: ResponseOp) =>
  response_put
    ? shown(response_put.prev_kv)
    : (response_range?.kvs ?? response_delete_range?.prev_kvs ?? []).map(shown);

test.each([1, 2, 3])("transactions, old revisions and watches agree with the model (seed %i)", async (seed) => {
  const random = randomOf(seed);
  const bench = await newBench(null, seed === 1);
  const etcd = await serve(bench);
  const watch = etcd.watch();
  await watch.create("\0", "\0", { prev_kv: true });
  const revisions: Keys[] = [new Map(), new Map()];
  const events: Change[] = [];
  let compacted = 1;
  for (let round = 0; round < 120; round++) {
    const keys = new Map(revisions.at(-1));
    const known = events.length;
    const { steps, expected } = drawTxn(random, keys, revisions.length, events);
    if (events.length > known) revisions.push(keys);
    const { header, responses } = await etcd.finish(etcd.txn(steps));
    expect(header?.revision).toBe(revisions.length - 1);
    expect(responses?.map(answerOf)).toEqual(expected);

    const revision = random.int(compacted, revisions.length - 1);
    const [key, end, limit] = [random.pick(KEYS), random.pick(["", "\0", ...KEYS]), random.int(1, 5)];
    const all = within(revisions[revision]!, key, end);
    const { kvs = [], count, more } = await etcd.range(key, end, { revision, limit });
    expect([kvs.map(shown), count, more]).toEqual([all.slice(0, limit), all.length, all.length > limit]);

    if (revision > compacted && random.chance(0.1)) await etcd.compact((compacted = revision));
    await etcd.advance(random.pick([0, 0, 1_000]));
  }
  await eventually(() => expect(watch.events()).toHaveLength(events.length));
  const seen = watch.events().map(({ kv, prev_kv }) => [shown(kv), shown(prev_kv)]);
  expect(seen).toEqual(events);

  // Once everything is deleted and compacted, only the last write is left in the state.
  await etcd.finish(etcd.txn([{ request_delete_range: deleteRequest("\0", "\0") }]));
  await etcd.compact((await etcd.put("x", "y")).header!.revision!);
  await etcd.advance(3_000);
  const left = bench.store.keys().filter((name) => !name.startsWith("budget/"));
  expect(left).toEqual(["k/x", "meta", expect.stringMatching(/^r\//)]);
  expect(etcd.meta()).toMatchObject({ keys: 1, bytes: 162 });
});
