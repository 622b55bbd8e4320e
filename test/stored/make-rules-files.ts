/**
 * Makes a sample, FILE.tar.gz, for `rules-files.test.ts`: two rules files, and a replica that has run both.
 * node --conditions=@narses/source test/stored/make-rules-files.ts FILE.tar.gz
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { connect, createCluster, loadRules, silentLogger, startReplica } from "narses";
import { applyPlan, planChange, signPlan } from "narses/admin";
import { buildRules } from "../../packages/rules/src/sources.ts";
import { reservePorts } from "../support/ports.ts";

const source = (version: number): string => `import { defineApplication, defineTable } from "narses";
const validate = (op: any) => (op.type === "add" && !op.list ? { value: op } : { issues: [{ message: "no", path: ["list"] }] });
const totals = defineTable<number>("total/").withIndex("size", (total) => total);
export const app = defineApplication({
  version: ${version},
  upgrade: (store) => totals.put(store, "a", 100),
  operation: { "~standard": { version: 1, vendor: "sample", validate } },
  handlers: {
    add(_op, { store }) {
      totals.put(store, "a", (totals.get(store, "a") ?? 0) + ${version});
      return totals.get(store, "a");
    },
  },
});`;

const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
const path = (name: string): string => join(directory, name);
for (const version of [1, 2]) {
  writeFileSync(path("app.ts"), source(version));
  await buildRules(path("app.ts"), path("rules"));
}
const app = await loadRules(path("rules"));
const [port = 0] = await reservePorts(1);
const parameters = { checkpointInterval: 8, logWindow: 16 };
const { cluster, homes } = await createCluster(path("cluster"), { replicas: 1, port, parameters, app, appVersion: 1 });
const [home = ""] = homes;
const replica = await startReplica({ home, app, logger: silentLogger });
const client = await connect({ cluster });
await client.submit({ type: "add" });
const { plan } = await planChange(client, { app });
await applyPlan(client, await signPlan(cluster, plan, { key: join(home, "replica.key") }));
await client.submit({ type: "add" });
await client.submit({ type: "add", list: Array(2_000).fill(0) }).catch(() => undefined);
await client.close();
await replica.stop();
execFileSync("tar", ["czf", resolve(process.argv[2] ?? "sample.tar.gz"), "-C", directory, "cluster", "rules"]);
rmSync(directory, { recursive: true, force: true });
