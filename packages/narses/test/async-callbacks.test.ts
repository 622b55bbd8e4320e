/** A callback that only observes may reject. Vitest fails this file if such a rejection stays unhandled. */
import { expect, onTestFinished, test, vi } from "vitest";
import { Site } from "../../cli/test/site.ts";
import { saveSnapshot } from "../src/admin.ts";
import { connect, createCluster, logApp, startReplica } from "../src/index.ts";

test("a logger, a tracer and a listener for progress that reject stop nothing", async () => {
  const site = new Site();
  const printed = vi.spyOn(console, "error").mockImplementation(() => undefined);
  onTestFinished(() => site.close().finally(() => printed.mockRestore()));
  const failing = (name: string) => (): unknown => Promise.reject(new Error(name));
  const log = failing("logger");
  const logger = { debug: log, info: log, warn: log, error: log };
  const tracer = { nowMs: Date.now, samples: () => true, record: failing("tracer") };
  const { homes, clusterPath } = await createCluster(site.path("log"), { replicas: 1, port: await site.port() });
  site.replicas.push(await startReplica({ home: homes[0] ?? "", app: logApp, logger, tracer }));
  await using client = await connect({ cluster: clusterPath, tracer });
  expect((await client.submit("a")).result).toBe(1);
  await saveSnapshot(client, site.path("a.snapshot"), { onProgress: failing("progress"), onPages: failing("pages") });
  const reported = printed.mock.calls.map(([, error]) => (error as Error).message);
  expect(reported).toEqual(expect.arrayContaining(["logger", "pages"]));
});
