/** Runs the programs of the installed package, which has no sources. */
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { transform } from "esbuild";
import { expect, test } from "vitest";
import { JsonProgram } from "../support/json-program.ts";
import { reservePorts } from "../support/ports.ts";
import { installedProject } from "./installed.ts";
import { userEnvironment } from "./project.ts";
import { walk } from "./walk.ts";

const here = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
const project = installedProject();

test("narses demo: everything holds", () => {
  expect(project.run("npx", "narses", "demo", "--full-speed")).toEqual({
    status: 0,
    said: expect.stringContaining("Everything held.") as string,
  });
});

test("a new project, its rules changed under way, four processes, and an upgrade that is refused with advice", () =>
  walk(project));

test("a user's own program on narses/cli runs a replica and audits its chain", async () => {
  project.write("tally.js", (await transform(readFileSync(here("tally.ts"), "utf8"), { loader: "ts" })).code);
  const [port = 0] = await reservePorts(1);
  const succeeds = (...args: readonly [string, ...string[]]): void =>
    expect(project.run(...args)).toMatchObject({ status: 0 });
  succeeds("npx", "narses", "init", "tally", "--replicas", "1", "--port", String(port));
  const replica = new JsonProgram(process.execPath, ["tally.js", "start", "--home", "tally/replica-0", "--json"], {
    cwd: project.directory,
    env: userEnvironment(),
  });
  try {
    await replica.until((line) => line["ready"] === true);
    succeeds("npx", "narses", "submit", '"yes"', "--dir", "tally");
    succeeds("node", "tally.js", "status", "--dir", "tally");
    expect(project.run("node", "tally.js", "audit", "--dir", "tally")).toEqual({
      status: 0,
      said: "1 operations verified\n",
    });
    expect(project.run("node", "tally.js", "audit", "--replica", "many")).toMatchObject({ status: 2 });
  } finally {
    replica.kill();
    await replica.exited;
  }
});

test("a shipped sketch is measured, and a copy with a bug forks", () => {
  const source = readFileSync(project.path("node_modules/narses/apps/docs/examples/sketches/hotstuff.ts"), "utf8");
  writeFileSync(project.path("unlocked.ts"), source.replace(" && isSafe", ""));
  const bench = (line: string) => project.run("npx", "narses", "bench", ...line.split(" "));
  expect(bench("complexity --n 4 --engine pbft,simplex,./unlocked.ts")).toMatchObject({ status: 0 });
  expect(bench("forks ./unlocked.ts --html fork.html")).toMatchObject({ status: 6 });
});

test("narses-etcd runs its demo, without sources", () =>
  expect(project.run("npx", "narses-etcd", "demo")).toMatchObject({ status: 0 }));
