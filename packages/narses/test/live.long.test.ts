/** Compares the live answers of a mirror with the same questions asked afresh, and counts how often handlers run. */
import { createCluster } from "@narses/host";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { eventually, until } from "../../../test/support/wait.ts";
import { Site } from "../../cli/test/site.ts";
import { Random } from "../../simulator/src/base/random.ts";
import {
  defineApplication,
  defineTable,
  follow,
  type KeyRange,
  type LiveAnswer,
  type StandardSchema,
} from "../src/index.ts";

type Operation = { type: "put"; id: string; rank: number | null; undo?: boolean };
type Question =
  | { type: "get"; id: string }
  | { type: "range"; range: KeyRange }
  | { type: "keys"; range: KeyRange }
  | { type: "find"; rank: number; reverse: boolean }
  | { type: "time" }
  | { type: "rules" };

const unchecked = <T>(): StandardSchema<T, T> => ({
  "~standard": { version: 1, vendor: "test", validate: (value) => ({ value: value as T }) },
});
const rows = defineTable<{ rank: number }>("row/").withIndex("rank", ({ rank }) => rank);
let runs = 0;
const counted = <T>(answer: T): T => {
  runs++;
  return answer;
};
const app = defineApplication({
  version: 2,
  oldestVersion: 1,
  upgrade: (store) => rows.put(store, "a", { rank: 3 }),
  operation: unchecked<Operation>(),
  handlers: {
    put({ id, rank, undo }, { store, refusal }) {
      if (rank === null) rows.delete(store, id);
      else rows.put(store, id, { rank });
      if (undo) throw refusal("UNDONE", "this write does not stay");
    },
  },
  question: unchecked<Question>(),
  questions: {
    get({ id }, { store, refusal }) {
      const row = counted(rows.get(store, id));
      if (row === undefined) throw refusal("ABSENT", "there is no such row");
      // The first value decides which key is read next.
      return [row, rows.get(store, LETTERS[row.rank] ?? "a") ?? null];
    },
    range: ({ range }, { store }) => counted(store.range(range)),
    keys: ({ range }, { store }) => counted(store.keys?.(range)),
    find: ({ rank, reverse }, { store }) => counted(rows.find(store, "rank", { equals: rank, reverse, limit: 2 })),
    time: (_, { time }) => time,
    rules: (_, { version }) => version,
  },
});

/** UTF-16 and UTF-8 sort the last two letters differently. */
const LETTERS = ["a", "b", "\uff21", "\u{1f600}"];
const idOf = (random: Random): string => random.pick(LETTERS) + random.pick(["", ...LETTERS]);

function questionOf(random: Random): Question {
  const key = () => `row/${idOf(random)}`;
  const bounds = random.pick([
    {},
    { prefix: key() },
    { from: key(), to: key() },
    { from: key() },
    { prefix: "row/", after: key() },
  ]);
  const reverse = random.chance(0.5);
  const range = { ...bounds, reverse, ...(random.chance(0.6) && { limit: random.int(1, 3) }) };
  return random.pick<Question>([
    { type: "get", id: idOf(random) },
    { type: "range", range },
    { type: "keys", range },
    { type: "find", rank: random.int(0, 3), reverse },
  ]);
}

let site: Site;
beforeEach(() => void (site = new Site()));
afterEach(() => site.close());

async function openMirror() {
  const parameters = { checkpointInterval: 8, logWindow: 16, pipelineDepth: 2, orderedKeys: true };
  await createCluster(site.path("old"), { replicas: 1, port: await site.port(), appVersion: 1, parameters });
  await site.start("old", { app });
  const mirror = await follow({ cluster: site.path("old/cluster.json"), app });
  onTestFinished(() => mirror.close());
  return mirror;
}

test.each([1, 2, 3])("every live answer equals a fresh one after each block, with seed %i", async (seed) => {
  const random = new Random(`live/${seed}`);
  const mirror = await openMirror();
  const questions: Question[] = [{ type: "time" }, { type: "rules" }];
  while (questions.length < 80) questions.push(questionOf(random));
  const codeOf = (error: unknown) => mirror.client.refusalOf(error)?.code ?? error;
  const seen = questions.map((question) => {
    const answers: unknown[] = [];
    mirror.live(question, ({ result, error }) => answers.push(error === undefined ? result : codeOf(error)));
    return answers;
  });
  const fresh = (question: Question) =>
    mirror.query(question, { consistency: "local" }).then(({ result }) => result, codeOf);
  for (let block = 0; block < 60; block++) {
    if (block === 30) {
      await site.change("old", "--app-version 2", ["old/replica-0/replica.key"]);
      await until("the new rules, without any write", () => seen[1]?.at(-1) === 2);
    }
    const writes = Array.from({ length: random.int(1, 3) }, () =>
      mirror.submit({
        type: "put",
        id: idOf(random),
        rank: random.pick([null, null, 0, 1, 2, 3]),
        undo: random.chance(0.1),
      }),
    );
    await Promise.allSettled(writes);
    await mirror.sync();
    await eventually(
      async () => expect(seen.map((answers) => answers.at(-1))).toEqual(await Promise.all(questions.map(fresh))),
      { pollMs: 2 },
    );
  }
  expect([...new Set(seen[1])]).toEqual([1, 2]);
  expect(seen.flat().length).toBeGreaterThan(3 * questions.length);
});

test("a write runs only the questions that it touches, and a slow listener gets only the newest answer", async () => {
  const mirror = await openMirror();
  await mirror.submit({ type: "put", id: "a", rank: 0 });
  const untouched: Question[] = [
    { type: "get", id: "b1" },
    { type: "range", range: { prefix: "row/b1" } },
    { type: "range", range: { prefix: "row/", limit: 1 } },
    { type: "find", rank: 0, reverse: false },
  ];
  await Promise.all(untouched.map((question) => new Promise((resolve) => mirror.live(question, resolve))));
  const seen: LiveAnswer[] = [];
  let release = (): void => undefined;
  const stop = mirror.live({ type: "range", range: { prefix: "row/b2" } }, (answer) => {
    seen.push(answer);
    return new Promise<void>((resolve) => (release = resolve));
  });
  await until(() => seen.length === 1);
  runs = 0;
  for (const rank of [1, 2, 3]) {
    await mirror.submit({ type: "put", id: "b2", rank });
    expect(runs).toBe(rank);
  }
  release();
  await until(() => seen.length > 1);
  stop();
  await mirror.submit({ type: "put", id: "b2", rank: 1 });
  await mirror.sync();
  expect(seen.map(({ result }) => result)).toEqual([[], [{ key: "row/b2", value: { rank: 3 } }]]);
  expect(runs).toBe(3);
});

test("a mirror refuses live questions past its limit, and marks its answers as stale while it is cut off", async () => {
  const mirror = await openMirror();
  const stops = Array.from({ length: 50_000 }, () => mirror.live({ type: "rules" }, () => undefined));
  const seen: LiveAnswer[] = [];
  mirror.live({ type: "rules" }, (answer) => seen.push(answer));
  expect(await until(() => seen[0])).toMatchObject({ error: { code: "OVERLOADED" } });
  for (const stop of stops) stop();
  await until(() => seen.at(-1)?.result === 1);
  await site.stop();
  await eventually(() => expect(seen.at(-1)).toMatchObject({ result: 1, isStale: true }));
  await site.start("old", { app });
  await until(() => seen.at(-1)?.isStale === false);
});
