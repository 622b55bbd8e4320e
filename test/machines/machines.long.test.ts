/** The same rules give the same results in every zone and locale, and on two releases of Node. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { connect, createCluster } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { context, project } from "../../packages/rules/test/project.ts";
import { reservePorts } from "../support/ports.ts";
import { Child } from "../support/processes.ts";
import { hasPrograms } from "../support/programs.ts";
import { FULL } from "../support/size.ts";
import { eventually } from "../support/wait.ts";
import { MACHINES, ODD_RULES, oddOperations, type Members } from "./odd-rules.ts";

const APPLY_ALL = fileURLToPath(new URL("apply-all.ts", import.meta.url));
const NARSES = fileURLToPath(new URL("../../packages/narses/bin/narses.js", import.meta.url));
const NODES = [process.execPath, ...(hasPrograms("node-26.1") ? ["node-26.1"] : [])];

async function rulesOf(kind: "load" | "loadOld") {
  const { path, [kind]: load } = project({ "app.ts": ODD_RULES });
  const app = await load();
  return { app, path, members: app.query?.(null, context) as Members };
}

/** Returns the operations whose results differ between the machines, each with those results. */
async function differences(kind: "load" | "loadOld", count: number): Promise<readonly unknown[]> {
  const { path, members } = await rulesOf(kind);
  const operations = oddOperations(members, count, 1);
  writeFileSync(path("operations.json"), JSON.stringify(operations));
  const args = ["--conditions=@narses/source", APPLY_ALL, path("rules"), path("operations.json")];
  const runs = MACHINES.map((machine, i) => {
    const options = { env: { ...process.env, ...machine }, encoding: "utf8", maxBuffer: Infinity } as const;
    return JSON.parse(execFileSync(NODES[i % NODES.length]!, args, options)) as readonly string[];
  });
  return operations.flatMap((operation, i) => {
    const results = new Set(runs.map((run) => run[i]));
    return results.size === 1 ? [] : [[operation, ...results]];
  });
}

test("a sealed file gives the same results on every machine", async () => {
  expect((await differences("load", 100_000)).slice(0, 20)).toEqual([]);
});

test("a file of release 0.7 does not, so these machines do differ", async () => {
  expect(JSON.stringify(await differences("loadOld", 10_000))).toContain('"setSeconds"');
});

test("four replicas in different zones and locales end with one root", { timeout: 900_000 }, async () => {
  const { app, path, members } = await rulesOf("load");
  const [port = 0] = await reservePorts(4);
  const { homes, cluster } = await createCluster(path("cluster"), { app, port });
  const replicas = homes.map((home, i) => {
    const env = { ...process.env, ...MACHINES[i % 2] };
    return new Child(process.execPath, [NARSES, "start", "--home", home, "--app", path("rules")], {
      env,
    }).logOnFailure();
  });
  await Promise.all(replicas.map((replica) => replica.printed(/^ready/)));
  const client = await connect({ cluster, timeouts: { connectMs: 120_000, operationMs: 120_000 } });
  onTestFinished(() => client.close());
  const operations = oddOperations(members, FULL ? 100_000 : 5_000, 2);
  for (let start = 0; start < operations.length; start += 1_000)
    await Promise.all(operations.slice(start, start + 1_000).map((operation) => client.submit(operation)));
  const { seq } = await client.submit(operations[0]);
  await eventually(async () => {
    const reports = await Promise.all(homes.map((_, replica) => client.call(replica, "status")));
    const heads = reports.map((report) => (report as { head: { seq: number; stateRoot: string } }).head);
    expect(heads[0]).toMatchObject({ seq, stateRoot: expect.stringMatching(/^\w{64}$/) });
    expect(heads).toEqual(homes.map(() => heads[0]));
  });
});
