/** Compiles and runs the examples of each recorded release, as they were then, against today's code. */
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { posix } from "node:path";
import { createKeyFile } from "narses";
import { describe, expect, onTestFinished, test } from "vitest";
import { hasPrograms } from "../support/programs.ts";
import type { Examples } from "./manuals/collect.ts";
import { Folder } from "./manuals/folder.ts";
import { PLANS, type Plan } from "./manuals/plans.ts";
import { PRELUDE } from "./manuals/prelude.ts";
import { buildRulesFor, messageLog, outputOf } from "./manuals/runs.ts";

const isBlock = (file: string): boolean => /\.md\/\d+\./.test(file);

/** Puts the examples into their context. Unless the plan has another, a page's `./app.ts` is the counter. */
function filesOf(examples: Examples, { context, holds, leftOut }: Plan): Examples {
  const files: Record<string, string> = { "prelude.ts": PRELUDE, ...context };
  for (const [file, code] of Object.entries(examples)) {
    if (leftOut.includes(file)) continue;
    if (code.includes('"@narses/')) continue; // Users cannot import the packages of the workspace.
    const check = file in holds ? `if (!(${holds[file]})) throw new RangeError("${file} has a wrong outcome");` : "";
    files[file] = `${context[file] ?? ""}${code}${check}`;
    const page = posix.dirname(file);
    if (isBlock(file)) files[`${page}/app.ts`] ??= `export * from "${posix.relative(page, "new/app.ts")}";`;
  }
  return files;
}

/** The blocks share one process. Some of them read the first 100 blocks of the chain, or a checkpoint. */
const programOf = (blocks: readonly string[]): string => `import { startReplica, silentLogger } from "narses";
import { app } from "./new/app.ts";

await startReplica({ home: "cluster/replica-0", app, logger: silentLogger });
await import("./prelude.ts");
const total = async () => (await client.query({ type: "total" })).result;
for (let i = 0; i < cluster.parameters.checkpointInterval || i < 100; i++) await total();
for (const file of ${JSON.stringify(blocks)}) {
  console.log("## " + file);
  await import("./" + file);
}
process.stdout.write("## total " + (await total()) + "\\n", () => process.exit());`;

/** Returns the URL of a server that takes the spans of the example on tracing. */
async function startCollector(): Promise<string> {
  const server = createServer((request, response) => request.resume().on("end", () => response.end()));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("every recorded release has a plan", () => {
  const records = readdirSync(new URL("manuals", import.meta.url)).filter((name) => name.endsWith(".json"));
  expect(
    Object.keys(PLANS)
      .map((release) => `${release}.json`)
      .sort(),
  ).toEqual(records.sort());
});

describe.each(Object.entries(PLANS))("the examples of release %s", (release, plan) => {
  const examples = JSON.parse(readFileSync(new URL(`manuals/${release}.json`, import.meta.url), "utf8")) as Examples;
  const files = filesOf(examples, plan);
  const names = Object.keys(examples).filter((file) => file in files);
  const tests = names.filter((file) => files[file]?.includes('"node:test"'));
  const apart = [...tests, ...plan.notRun, ...Object.keys(plan.programs)];

  test("they compile with declarations, and wrong ones would not", async () => {
    const folder = new Folder({ ...files, "wrong.ts": "await client.submit(false);" });
    expect(await folder.compile()).toEqual([expect.stringMatching(/^wrong\.ts.* TS2345/)]);
  });

  test("the blocks run on a counter", async () => {
    const blocks = names.filter((file) => isBlock(file) && !apart.includes(file));
    expect(blocks).toEqual(expect.arrayContaining(Object.keys({ ...plan.prints, ...plan.holds })));
    const folder = new Folder({ ...files, "main.js": programOf(blocks) });
    folder.environment["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"] = await startCollector();
    await folder.createCluster("cluster");
    folder.copy("cluster/cluster.json", "cluster.json");
    createKeyFile(folder.path("alice.key"), { kind: "client" });
    const outputs = (await outputOf(folder.node("main.js"))).split(/^## /m);
    for (const [file, pattern] of Object.entries(plan.prints))
      expect(outputs.find((output) => output.startsWith(file.replace(/ts$/, "js")))).toMatch(pattern);
    expect(outputs.at(-1)).toContain(`total ${plan.total}\n`);
  });

  test("their own tests pass", async () => {
    const folder = new Folder({ ...files, "main.js": tests.map((file) => `import "./${file}";`).join("\n") });
    await buildRulesFor(folder, tests);
    expect(await outputOf(folder.node("--test-reporter=tap", "main.js"))).toContain(`# pass ${plan.tests}\n`);
  });

  test.skipIf(!hasPrograms("python3"))("Python writes and reads a log", () => messageLog(new Folder(files)));

  for (const [file, run] of Object.entries(plan.programs)) {
    test(`${file} does what its page says`, () => run(new Folder(files), file));
  }
});
