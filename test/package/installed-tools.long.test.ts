/** Uses the installed package with TypeScript, bundlers, Jest and Deno. */
import { copyFileSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { findChromium } from "../browser/chromium.ts";
import { hasPrograms } from "../support/programs.ts";
import { installedProject } from "./installed.ts";
import { usePage } from "./page.ts";
import { expectBundlesRun, expectJestRuns, writeClients, writeResults } from "./tools.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));
const here = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
const project = installedProject();

test("a client that esbuild has bundled runs as a module and as CommonJS", () => expectBundlesRun(project));

test("Jest runs a test bench with the manual's setting", () => expectJestRuns(project));

test.runIf(hasPrograms("deno"))("Deno ends once its client is closed", async () => {
  for (const client of await writeClients(project))
    expect(project.succeed("timeout", "120", "deno", "run", "--allow-all", client)).toMatch(/^entry \d/m);
});

test("a page built with Vite signs, submits, verifies and shows events, directly and through a gateway", async (context) => {
  await usePage(project, findChromium() ?? context.skip("Chromium is not installed"));
});

test.each(["nodenext", "bundler"])(
  "its types check, themselves included, with module resolution %s",
  (moduleResolution) => {
    const files = ["typed.ts", "tally.ts"];
    for (const file of files) copyFileSync(here(file), project.path(file));
    const entries = ["", "/client", "/admin", "/testing", "/simulator", "/cli", "/protocol", "/register"];
    files.push(...entries.map((entry) => writeResults(project, `narses${entry}`)));
    const compilerOptions = {
      strict: true,
      exactOptionalPropertyTypes: true,
      noEmit: true,
      declaration: true,
      skipLibCheck: false,
      target: "es2022",
      lib: ["es2023", "esnext.disposable", "dom"],
      module: moduleResolution === "nodenext" ? "nodenext" : "esnext",
      moduleResolution,
      types: [],
    };
    project.write("tsconfig.json", JSON.stringify({ compilerOptions, files }));
    expect(project.run("node", join(root, "node_modules/typescript/bin/tsc"))).toEqual({ status: 0, said: "" });
    const declarations = readdirSync(project.path("node_modules/narses/dist")).filter((name) => name.endsWith(".d.ts"));
    for (const name of declarations)
      expect(readFileSync(project.path(`node_modules/narses/dist/${name}`), "utf8")).not.toContain("@narses/");
  },
);
