/** Runs clusters with `stateBits: 20` and the smallest cache, so that pages are written ahead of their checkpoints. */
import { rmSync } from "node:fs";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { Site } from "../../cli/test/site.ts";
import {
  connect,
  follow,
  type FollowOptions,
  type Mirror,
  type OrderedReader,
  type StateMachine,
} from "../src/index.ts";

const cacheBytes = 1 << 20;
/** The site's application stores this many records of 16 KiB for one operation, which is enough for an early write. */
const RECORDS = 40;

let site: Site;
let app: StateMachine;
const opened: { close(): Promise<void> }[] = [];

beforeEach(async () => {
  site = new Site();
  const loaded = (await import(site.path("app.mjs"))) as { readonly app: StateMachine };
  app = { ...loaded.app, query: (_question, { store }) => (store as OrderedReader).keys().length };
});
afterEach(async () => {
  await Promise.all(opened.splice(0).map((one) => one.close()));
  await site.close();
});

async function openMirror(name: string, options: Partial<FollowOptions> = {}): Promise<Mirror> {
  const mirror = await follow({ cluster: site.path("first.json"), app, dir: site.path(name), cacheBytes, ...options });
  opened.push(mirror);
  return mirror;
}

test("stateBits outlasts a reconfiguration and a lost disk, and holds in proofs, replays and restores", async () => {
  await site.createCluster({ engine: "raft", replicas: 3, parameters: { stateBits: 20 } }, { cacheBytes });
  await site.submit("old", 10, RECORDS);
  await site.expectOutput("cluster plan @bits.plan --dir @old --set stateBits=16", 3, /stateBits .* cannot change/);
  await site.change("old", "--set batchDelayTicks=1", ["old/replica-0/replica.key", "old/replica-1/replica.key"]);

  await site.replicas.pop()?.stop();
  for (const store of ["state", "blocks"]) rmSync(site.path(`old/replica-2/data/${store}`), { recursive: true });
  await site.start("old/replica-2", { rejoin: true });
  await site.submit("old", 2, RECORDS);
  expect(new Set(site.replicas.map((replica) => replica.status().head.stateRoot)).size).toBe(1);

  const client = await connect({ cluster: site.path("first.json") });
  opened.push(client);
  expect((await client.read("count")).value).toBeGreaterThanOrEqual(10);
  await site.ok("verify chain --dir @old --app @app.mjs");
  await site.ok("archive @history --dir @old");
  await site.ok("snapshot save @saved --dir @old");
  await site.stop();

  const successor = "--cluster @first.json --replicas 1 --reason fire";
  await site.ok(`snapshot restore @saved --new-cluster @restored ${successor} --port ${await site.port()}`);
  await site.ok(`recover plan @recovered --archive @history --app @app.mjs ${successor} --port ${await site.port()}`);
  for (const name of ["restored", "recovered"]) {
    await site.start(name);
    expect(site.replicas[0]?.cluster.parameters.stateBits).toBe(20);
    expect(await site.submit(name, 1)).toMatchObject({ result: 13 });
    await site.stop();
  }
});

test("several mirrors take a snapshot from one replica at once", async () => {
  const parameters = { stateBits: 20, checkpointInterval: 1, logWindow: 4 };
  await site.createCluster({ replicas: 1, parameters }, { cacheBytes, keepBlocks: { blocks: 4, archive: "none" } });
  await site.submit("old", 10, RECORDS);
  await site.submit("old", 32);
  await until(() => site.replicas[0]?.status().prunedSeq !== undefined);
  // A client that keeps its snapshot open would keep every mirror out, if the replica served only one.
  const idle = await connect({ cluster: site.path("first.json") });
  opened.push(idle);
  const { seq } = (await idle.call(0, "snapshot", { part: "head" })) as { readonly seq: number };
  const renew = () => void idle.call(0, "snapshot", { part: "buckets", seq, buckets: [] }).catch(() => undefined);
  const renewing = setInterval(renew, 5_000);
  onTestFinished(() => clearInterval(renewing));
  // The mirrors build their trees on the replica's own thread, which delays its answers.
  const patient = { startMs: 300_000, timeouts: { callMs: 120_000 } };
  const mirrors = await Promise.all(["a", "b", "c"].map((name) => openMirror(name, patient)));
  for (const mirror of mirrors) expect((await mirror.query(null)).result).toBe(10 * RECORDS + 1);
  await expect(openMirror("d", { cacheBytes: 64 })).rejects.toThrow("`cacheBytes` must be an integer of at least");
});

test("a mirror may take longer than startMs while it makes progress", async () => {
  const [startMs, blocks] = [5_000, 32];
  await site.createCluster({ replicas: 1 });
  await site.submit("old", blocks);
  const apply: StateMachine["apply"] = (operation, context) => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, (2 * startMs) / blocks);
    return app.apply(operation, context);
  };
  expect((await openMirror("slow", { app: { ...app, apply }, startMs })).seq).toBeGreaterThanOrEqual(blocks);
});

test("a mirror that makes no progress fails after startMs", async () => {
  const parameters = { checkpointInterval: 1, logWindow: 4 };
  await site.createCluster(
    { replicas: 1, parameters },
    { localQueries: false, keepBlocks: { blocks: 4, archive: "none" } },
  );
  await site.submit("old", 42);
  await until(() => site.replicas[0]?.status().prunedSeq !== undefined);
  await expect(openMirror("stuck", { startMs: 500 })).rejects.toMatchObject({ code: "TIMEOUT" });
});
