/**
 * Runs the store as real processes, with one Byzantine replica and one that is killed and restarted. The change feed
 * must match the log, with every event exactly once and in order.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { join } from "node:path";
import { connect, createCluster, type AppClient, type SubscribedEvent } from "narses";
import { afterAll, beforeAll, expect, test } from "vitest";
import { bundleProgram, type Program } from "../../../test/e2e/bundle.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { app, type Change, type Op } from "../src/store.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const directory = suiteDirectory();
const children = new Map<number, ChildProcess>();
let programs: { readonly honest: Program; readonly byzantine: Program };
let homes: readonly string[];
let client: AppClient<Op, void>;
const BYZANTINE = 3;

/** Resolves when the replica runs. */
function start(id: number): Promise<void> {
  const argv = id === BYZANTINE ? [...programs.byzantine.argv] : [...programs.honest.argv, "start"];
  const child = spawn(process.execPath, [...argv, homes[id] ?? ""], { stdio: ["ignore", "pipe", "inherit"] });
  children.set(id, child);
  return new Promise((resolve, reject) => {
    child.stdout.on("data", (chunk: Buffer) => void (chunk.toString().includes(" runs, ") && resolve()));
    child.once("exit", () => reject(new RangeError(`replica ${id} ended`)));
  });
}

async function end(child: ChildProcess | undefined): Promise<void> {
  if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const gone = new Promise((resolve) => child.once("exit", resolve));
  child.kill("SIGKILL");
  await gone;
}

beforeAll(async () => {
  const [honest, byzantine] = await Promise.all([
    bundleProgram(new URL("../src/main.ts", import.meta.url)),
    bundleProgram(new URL("byzantine-replica.ts", import.meta.url)),
  ]);
  programs = { honest, byzantine };
  const made = await createCluster(join(directory, "cluster"), {
    port: (await reservePorts(4))[0] ?? 0,
    parameters: { orderedKeys: true, checkpointInterval: 8, logWindow: 16 },
  });
  ({ homes } = made);
  await Promise.all(homes.map((_, id) => start(id)));
  client = await connect({ cluster: made.cluster, app });
});

afterAll(async () => {
  await client.close();
  await Promise.all([...children.values()].map(end));
  programs.honest.remove();
  programs.byzantine.remove();
});

const isEnd = ({ event }: SubscribedEvent<Change>): boolean => event.key === "end";

/** Collects events up to and including the first that satisfies `fits`. */
async function until(
  feed: AsyncIterator<SubscribedEvent<Change>>,
  fits: (event: SubscribedEvent<Change>) => boolean,
): Promise<readonly SubscribedEvent<Change>[]> {
  const taken: SubscribedEvent<Change>[] = [];
  for (;;) {
    const { value, done } = await feed.next();
    if (done === true) throw new RangeError("the feed ended");
    taken.push(value);
    if (fits(value)) return taken;
  }
}

test("the feed is complete and ordered despite a killed and a Byzantine replica, and a key expires once without traffic", async () => {
  const live = await client.subscribe<Change>();
  const seen = until(live, isEnd);
  const submitted: { readonly seq: number; readonly change: Change }[] = [];
  const put = async (key: string, value: unknown, ttlMs?: number): Promise<void> => {
    const { seq } = await client.submit({ put: key, value, ...(ttlMs !== undefined && { ttlMs }) });
    submitted.push({ seq, change: { key, value } });
  };
  for (let i = 0; i < 40; i++) {
    if (i === 10) await end(children.get(1));
    if (i === 25) await start(1);
    await put(`k${String(i % 7)}`, i);
  }
  await put("short/1", "x", 300);
  await put("short/2", "x", 60_000);
  // No client submits anything here, so the cluster must create the block that expires the key by itself.
  const later = await client.subscribe<Change>({ from: submitted.at(-2)?.seq ?? 0 });
  const expired = (await until(later, ({ event }) => event.key === "short/1" && event.value === undefined)).at(-1);
  expect(expired).toMatchObject({ event: { key: "short/1" }, client: undefined });
  await put("end", true);
  const feed = await seen;
  expect(feed.filter(({ client: who }) => who !== undefined).map(({ seq, event }) => ({ seq, change: event }))).toEqual(
    submitted,
  );
  expect(feed.filter(({ client: who }) => who === undefined).map(({ event }) => event)).toEqual([{ key: "short/1" }]);
  expect((await client.query({ prefix: "short/" })).result).toEqual([{ key: "short/2", value: "x" }]);

  // A late subscriber and a resuming subscriber receive the same events.
  const again = await client.subscribe<Change>({ from: 1 });
  expect(await until(again, isEnd)).toEqual(feed);
  const middle = feed[20];
  const rest = await client.subscribe<Change>(middle === undefined ? {} : { after: middle });
  expect(await until(rest, isEnd)).toEqual(feed.slice(21));
  for (const subscription of [live, later, again, rest]) await subscription.return();
});
