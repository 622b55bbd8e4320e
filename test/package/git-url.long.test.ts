/** Installs the last commit from a git URL, for which npm builds the package itself. */
import { fileURLToPath, pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { expectCounts, expectInstalled, newProject } from "./installed.ts";
import { useCommands } from "./tools.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));

test("the last commit installs, and the README's three uses work", async () => {
  const source = newProject();
  expect(source.run("git", "clone", "--quiet", root, "clone")).toEqual({ status: 0, said: "" });
  const project = newProject();
  const url = `git+${pathToFileURL(source.path("clone")).href}`;
  expectInstalled(project.install(url));
  expect(useCommands(project, (...args) => project.succeed("npx", "narses", ...args))).toContain(`${url}#`);
  await expectCounts(project);
});
