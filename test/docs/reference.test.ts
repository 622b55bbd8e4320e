/** Checks that the generated reference pages match the source. `pnpm docs:reference` writes them again. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { ERROR_CODES, PARAMETER_DEFAULTS } from "@narses/core";
import { expect, test } from "vitest";
import { API_PAGES } from "../../apps/docs/.vitepress/sections.ts";
import { commandHelps } from "../package/command-flags.ts";
import { exportedNames } from "../package/exported-names.ts";
import { helpInProcess } from "../package/help-in-process.ts";
import { commandPages } from "./commands-page.ts";
import { errorCodesPage, meaningOf } from "./error-codes-page.ts";
import { allLimits, limitsPage, settingSections, settingsPage } from "./limits-page.ts";
import { metricsPage } from "./metrics-page.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));
const limits = allLimits();
const expectPage = (file: string, text: string): Promise<void> =>
  expect(text).toMatchFileSnapshot(`${root}apps/docs/reference/${file}`);

test("every setting and limit has a comment, and every cluster parameter is listed", () => {
  const uncommented = [...settingSections(), { bounds: limits }].flatMap(({ bounds }) =>
    bounds.filter(({ text }) => text.length < 10).map(({ name, where }) => `${where}: ${name}`),
  );
  expect(uncommented).toEqual([]);
  const parameters = settingSections()
    .slice(0, 2)
    .flatMap(({ bounds }) => bounds);
  expect(parameters.map(({ name }) => name).sort()).toEqual(Object.keys(PARAMETER_DEFAULTS).sort());
});

test("the pages of settings and limits are up to date", async () => {
  await expectPage("settings.md", settingsPage());
  await expectPage("limits.md", limitsPage(limits));
});

test("the page of error codes is up to date, and explains each code", async () => {
  expect(ERROR_CODES.filter((code) => meaningOf(code) === "")).toEqual([]);
  await expectPage("error-codes.md", errorCodesPage());
});

test("the page of metrics is up to date", async () => {
  await expectPage("metrics.md", await metricsPage());
});

test("the pages of commands are up to date", async () => {
  for (const [file, text] of commandPages(await commandHelps(root, helpInProcess))) await expectPage(file, text);
});

test("a command is shown again only if its options differ", () => {
  const helpOf = (program: string, port: number) => `Usage: ${program} serve\n  --port <N>  default ${port}\n`;
  const pages = new Map(
    commandPages({
      "narses serve": `${helpOf("narses", 1)}  --app <FILE>  the state\n    machine\n`,
      "narses-ledger serve": helpOf("narses-ledger", 2),
      "narses-etcd serve": helpOf("narses-etcd", 1),
    }),
  );
  expect(pages.get("commands-ledger.md")).toContain("default 2");
  expect(pages.get("commands-etcd.md")).toContain("(commands.md#narses-serve)");
  expect(pages.get("commands-etcd.md")).not.toContain("--port");
});

test("the overview of the API recommends only names that exist, and links to every entry", () => {
  const text = readFileSync(`${root}apps/docs/reference/api.md`, "utf8");
  const exported = exportedNames(root);
  const listed = text.split(/^## /m).flatMap((section) => {
    const [, entry = ""] = /Import these from `(.*?)`/.exec(section) ?? [];
    return [...section.matchAll(/^\| \[`(\w+)`\]\(\S+#\S+\) \|/gm)].map(([, name = ""]) => ({ entry, name }));
  });
  expect(listed[0]).toEqual({ entry: "narses", name: "defineApplication" });
  expect(listed.filter(({ entry, name }) => exported[entry]?.includes(name) !== true)).toEqual([]);
  expect(text).not.toMatch(/^\| `\w+` \|/m);
  expect(API_PAGES.filter((name) => !text.includes(`](${name}.md)`))).toEqual([]);
});
