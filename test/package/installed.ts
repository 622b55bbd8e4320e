/** Installs the package as users do: into an empty project, with an empty npm cache, and from the real registry. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";
import { reservePorts } from "../support/ports.ts";
import { Project, type Ended } from "./project.ts";
import { packedTarball } from "./tarball.ts";

/** Returns an empty project, which is removed after the current test. */
export function newProject(): Project {
  const project = new Project();
  onTestFinished(() => project.dispose());
  return project;
}

/** Nothing that npm complains of is ours: an engine, a deprecated package. */
export function expectInstalled({ status, said }: Ended): void {
  expect([status, said]).toEqual([0, expect.stringMatching(/added \d+ packages/)]);
  expect(said).not.toMatch(/EBADENGINE|deprecated|npm error/i);
}

/** Returns a project that has the tarball installed during all tests of the file. */
export function installedProject(): Project {
  const project = new Project();
  beforeAll(async () => expectInstalled(project.install(await packedTarball())));
  afterAll(() => project.dispose());
  return project;
}

/** Checks that the README's counter runs, ends by itself, and goes on with its total when it is run again. */
export async function expectCounts(installed: Project): Promise<void> {
  const blocks = readFileSync(new URL("../../README.md", import.meta.url), "utf8").matchAll(/```ts\n([^]*?)```/g);
  const [app = "", main = ""] = [...blocks].map(([, code]) => code);
  // A folder of its own keeps zod away from the other tests. It finds `narses` in its parent.
  const project = installed.within("readme");
  project.write("package.json", JSON.stringify({ private: true, type: "module" }));
  expect(project.install("zod")).toMatchObject({ status: 0 });
  project.write("app.ts", app);
  // The stored clusters of earlier releases listen on the default ports, and their test may run at the same time.
  const [port] = await reservePorts(4);
  const code = main.replace('createCluster("./counter"', `$&, { port: ${port} }`);
  expect(code).toContain(`port: ${port}`);
  project.write("main.ts", code);
  for (const total of [5, 10])
    expect(project.run("node", "main.ts")).toEqual({
      status: 0,
      said: expect.stringMatching(`^total ${total}, signed by replicas \\d,\\d\n$`) as string,
    });
}
