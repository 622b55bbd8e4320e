/** Pages and gateways of 0.7 and of today use a cluster with replicas of both, while its primaries are killed. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ReplicaStatus } from "@narses/runtime";
import { connect, connectGateway, generateSeed, loadCluster, signingKeyFromSeed } from "narses";
import { describe, expect, onTestFinished, test } from "vitest";
import { root as TODAY } from "../docs/pages.ts";
import { Steady } from "../e2e/steady.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child, run } from "../support/processes.ts";
import { until } from "../support/wait.ts";
import { hasHistory } from "./history.ts";
import { install, pageClientOf } from "./programs.ts";

/** Counts how often each page's operations have executed. */
const APP = `export const app = {
  apply(page, { store }) {
    store.put(page, (store.get(page) ?? 0) + 1);
    return store.get(page);
  },
  query: (page, { store }) => store.get(page),
};`;
const timeoutMs = 120_000;

describe.runIf(hasHistory())("with the history of the repository", () => {
  test("each operation of every page executes once, whichever release leads and fails", async () => {
    const cwd = temporaryDirectory();
    const old = install("0.7", join(cwd, "0.7"), true);
    const argv = (tree: string, line: string) => [join(tree, "packages/narses/bin/narses.js"), ...line.split(" ")];
    const start = async (tree: string, line: string) => {
      const child = new Child(process.execPath, argv(tree, line), { cwd }).logOnFailure();
      await child.printed(/^ready/);
      return child;
    };
    const ports = await reservePorts(6);
    writeFileSync(join(cwd, "app.mjs"), APP);
    for (const line of ["build app.mjs", `init cluster --app rules --port ${ports[0]}`])
      await run(process.execPath, argv(old, line), { cwd });
    const startReplica = (id: number) => start(id % 2 ? TODAY : old, `start --home cluster/replica-${id} --app rules`);
    const replicas = await Promise.all([0, 1, 2, 3].map(startReplica));
    const cluster = await loadCluster(join(cwd, "cluster/cluster.json"));
    const observer = await connect({ cluster });
    onTestFinished(() => observer.close());

    const pages = new Map<string, { readonly load: Steady; readonly results: unknown[] }>();
    const clients = { old: await pageClientOf(old), new: connectGateway };
    for (const [i, tree] of [old, TODAY].entries()) {
      const port = ports[4 + i];
      await start(tree, `serve --dir cluster --forward-only --port ${port}`);
      for (const [release, open] of Object.entries(clients)) {
        const page = await open({ url: `http://127.0.0.1:${port}`, cluster, key: signingKeyFromSeed(generateSeed()) });
        const [name, results] = [`${release} page at gateway ${i}`, [] as unknown[]];
        const load = new Steady(async () => results.push((await page.submit(name, { timeoutMs })).result));
        onTestFinished(() => page.close());
        pages.set(name, { load, results });
      }
    }
    const goOn = async () => {
      const goals = [...pages.values()].map(({ load }) => ({ load, goal: load.paid + 10 }));
      await until(() => goals.every(({ load, goal }) => load.paid >= goal));
    };

    const killedReleases = new Set<number>();
    while (killedReleases.size < 2) {
      await goOn();
      const primary = ((await observer.call(0, "status")) as ReplicaStatus).engine.view % replicas.length;
      killedReleases.add(primary % 2);
      await replicas[primary]?.kill("SIGKILL");
      await goOn();
      replicas[primary] = await startReplica(primary);
      await until(() => observer.status().connected.length === replicas.length);
    }
    for (const [name, { load, results }] of pages) {
      const answered = await load.stop();
      expect(results, name).toEqual(results.map((_, i) => i + 1));
      expect((await observer.query(name, { timeoutMs })).result, name).toBe(answered);
    }
  });
});
