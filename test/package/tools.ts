/** Uses the installed package with the tools that people have besides npm and Node. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { expect, onTestFinished } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child } from "../support/processes.ts";
import type { Project } from "./project.ts";

/** Starts a replica, and writes a client of it for each entry. Returns the clients' files. */
export async function writeClients(project: Project): Promise<readonly string[]> {
  const [port] = await reservePorts(1);
  const cluster = join(temporaryDirectory(), "cluster");
  project.succeed("npx", "narses", "init", cluster, "--replicas", "1", "--port", String(port));
  const start = ["start", "--home", join(cluster, "replica-0"), "--app", "narses:log"];
  const replica = new Child(process.execPath, [project.path("node_modules/.bin/narses"), ...start]);
  onTestFinished(async () => void (await replica.kill("SIGKILL")));
  await replica.printed(/^ready/);
  return ["narses", "narses/client"].map((entry, index) => {
    const code = `import { connect } from "${entry}";
      connect({ cluster: ${readFileSync(join(cluster, "cluster.json"), "utf8")} }).then(async (client) => {
        console.log("entry " + (await client.submit("x")).result);
        await client.close();
      });`;
    project.write(`client-${index}.js`, code);
    return project.path(`client-${index}.js`);
  });
}

/** The bundles lie outside the project, where they find no installed package. */
export async function expectBundlesRun(project: Project): Promise<void> {
  for (const client of await writeClients(project))
    for (const format of ["esm", "cjs"] as const) {
      const outfile = join(temporaryDirectory(), format === "esm" ? "client.mjs" : "client.cjs");
      const { warnings } = await build({ entryPoints: [client], bundle: true, platform: "node", format, outfile });
      expect([warnings, project.succeed("node", outfile)]).toEqual([[], expect.stringMatching(/^entry \d\n$/)]);
    }
}

/** Writes a module that exports the result of each function of the entry, with an inferred type. Returns its file. */
export function writeResults(project: Project, entry: string): string {
  const list = `for (const [name, value] of Object.entries(await import("${entry}")))
    if (typeof value === "function" && /^[a-z]/.test(name)) console.log(name);`;
  const names = project.succeed("node", "--input-type=module", "-e", list).trim().split("\n");
  const lines = names.map((name) => `export const ${name} = (...a: Parameters<typeof n.${name}>) => n.${name}(...a);`);
  const file = `results-${entry.replaceAll("/", "-")}.ts`;
  project.write(file, [`import * as n from "${entry}";`, ...lines].join("\n"));
  return file;
}

export function expectJestRuns(installed: Project): void {
  const project = installed.within("jest");
  project.write("package.json", JSON.stringify({ private: true, type: "module" }));
  expect(project.install("jest@30")).toMatchObject({ status: 0 });
  const code = `import { defineStateMachine } from "narses";
    import { createTestBench } from "narses/testing";
    test("echo", async () => {
      const bench = await createTestBench(defineStateMachine({ apply: (operation) => operation }));
      expect(bench.apply({ list: [1] })).toEqual({ list: [1] });
    });`;
  project.write("echo.test.js", code);
  expect(project.succeed("node", "--experimental-vm-modules", "node_modules/jest/bin/jest.js")).toContain("1 passed");
}

/** Runs the demo and the benchmark, and creates a project. Returns the source from which that project takes Narses. */
export function useCommands(project: Project, narses: (...args: readonly string[]) => string): string {
  expect(narses("demo", "--full-speed")).toContain("Everything held.");
  narses("bench", "complexity", "--f", "1", "--csv", "counts.csv");
  expect(readFileSync(project.path("counts.csv"), "utf8")).toContain("pbft");
  narses("new", "app");
  return JSON.parse(readFileSync(project.path("app/package.json"), "utf8")).dependencies.narses;
}

/** Follows the README's three uses with a package manager, whose `release` `npx` fetches. `add` gets the `flags`. */
export function expectThreeUses(
  project: Project,
  manager: string,
  release: string,
  source: string,
  flags: readonly string[] = [],
): void {
  // In CI, Yarn would refuse to fill a lock file.
  const command = ["YARN_ENABLE_IMMUTABLE_INSTALLS=false", "npx", "--yes", "--package", release, "--", manager];
  const run = (where: Project, ...args: readonly string[]): string => where.succeed("env", ...command, ...args);
  run(project, "add", ...flags, source);
  expect(useCommands(project, (...args) => run(project, "narses", ...args))).toBe(`file:${source}`);
  const app = project.within("app");
  expect(readFileSync(app.path("README.md"), "utf8")).toContain(`${manager} narses build`);
  run(app, "install");
  expect(run(app, "test")).toContain("pass 2");
  const prompt = app.succeed("sh", "-c", `echo '{"type": "add", "amount": 5}' | env "$@" run dev`, "sh", ...command);
  expect(prompt).toContain("(block 1)");
  expect(prompt).not.toContain("while it loads");
}
