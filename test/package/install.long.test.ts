/** Installs the tarball, checks its contents, and runs the README's counter. Every gate runs this file. */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { API_PAGES } from "../../apps/docs/.vitepress/sections.ts";
import { expectCounts, installedProject } from "./installed.ts";
import { PROJECT_START } from "./project.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));
const project = installedProject();

test("no file of the package names the directory in which it was built", () => {
  expect(project.run("grep", "-rlF", PROJECT_START, "node_modules/narses")).toEqual({ status: 1, said: "" });
});

test("the notice and the bill of materials name the same bundled packages", () => {
  const read = (name: string) => readFileSync(project.path(`node_modules/narses/dist/${name}`), "utf8");
  const { components } = JSON.parse(read("bundled.cdx.json")) as { components: { name: string; version: string }[] };
  const notice = read("THIRD-PARTY.txt");
  expect(components.map(({ name }) => name)).toEqual(expect.arrayContaining(["libp2p", "papaparse", "preact"]));
  expect(components.filter((each) => !notice.includes(`${each.name} ${each.version} (`))).toEqual([]);
});

test("the package contains every page and picture of the manual", () => {
  const listed = spawnSync("git", ["ls-files", "apps/docs/*.md", "apps/docs/*.png"], { cwd: root, encoding: "utf8" });
  const files = listed.stdout.trimEnd().split("\n");
  expect(files).toContain("apps/docs/runbooks/index.md");
  files.push(...[...API_PAGES, "api/narses/clients"].map((page) => `apps/docs/reference/${page}.md`));
  expect(files.filter((file) => !existsSync(project.path(`node_modules/narses/${file}`)))).toEqual([]);
});

test("the package contains the reference verifier and its test vectors", () => {
  const files = readdirSync(project.path("node_modules/narses/apps/docs/examples/verify"));
  expect(files.sort()).toEqual(["narses_verify.py", "requirements.txt", "submit.py", "vectors.json"]);
});

test("a counter runs in four replicas, its receipt verifies, and the process ends by itself", () =>
  expectCounts(project));

test("narses scenario --html writes the playground, without sources", () => {
  expect(project.run("npx", "narses", "scenario", "--html", "playground.html")).toMatchObject({ status: 0 });
  expect(readFileSync(project.path("playground.html"), "utf8")).toContain("The tour ends here.");
});

test("narses-ledger verify page writes the page, without sources", () => {
  expect(project.run("npx", "narses-ledger", "verify", "page", "page.html")).toMatchObject({ status: 0 });
  expect(readFileSync(project.path("page.html"), "utf8")).toContain("default-src 'none'; script-src 'sha256-");
});

test("narses/client bundles for a browser without Node's modules, and without libp2p for a page that only verifies", async () => {
  const bundle = async (
    name: string,
    code: string,
  ): Promise<{ readonly text: string; readonly inputs: readonly string[] }> => {
    project.write(name, code);
    // An import that browsers lack fails here.
    const { outputFiles, metafile } = await build({
      absWorkingDir: project.directory,
      entryPoints: [name],
      bundle: true,
      minify: true,
      write: false,
      metafile: true,
      format: "esm",
      platform: "browser",
      logLevel: "silent",
    });
    return { text: outputFiles[0]?.text ?? "", inputs: Object.keys(metafile.inputs) };
  };
  const whole = await bundle("whole.js", 'export * from "narses/client";');
  const verifier = await bundle("verifier.js", 'export { verifyReceiptBytes } from "narses/client";');
  for (const { text, inputs } of [whole, verifier]) {
    expect(/(?:\bfrom|\bimport|\brequire\()\s*["'`]node:/.exec(text)).toBeNull();
    expect(
      inputs.filter((path) => path.includes("narses/dist/")).every((path) => path.includes("narses/dist/browser/")),
    ).toBe(true);
  }
  expect(verifier.text.length).toBeLessThan(whole.text.length * 0.35);
});
