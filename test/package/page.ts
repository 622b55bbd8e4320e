/** Builds the manual's page with Vite from the installed package, and uses it in Chromium. */
import { cpSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished } from "vitest";
import { launchChromium } from "../browser/chromium.ts";
import { JsonProgram } from "../support/json-program.ts";
import { reservePorts } from "../support/ports.ts";
import { userEnvironment, type Project } from "./project.ts";

interface Vite {
  build(options: object): Promise<unknown>;
  preview(options: object): Promise<{ close(): Promise<void> }>;
}

export async function usePage(project: Project, chromium: string): Promise<void> {
  const start = (...args: string[]) => {
    const bin = project.path("node_modules/narses/packages/narses/bin/narses.js");
    const program = new JsonProgram(process.execPath, [bin, ...args, "--json"], {
      cwd: project.directory,
      env: userEnvironment(),
    });
    onTestFinished(async () => {
      program.kill();
      await program.exited;
    });
    return program.until((line) => line["ready"] === true);
  };
  const [port = 0] = await reservePorts(9);
  const origin = `http://127.0.0.1:${port + 8}`;
  const init = project.run(
    "npx",
    "narses",
    "init",
    "web",
    "--port",
    String(port),
    "--websocket-port",
    String(port + 4),
  );
  expect(init).toMatchObject({ status: 0 });
  await Promise.all(
    [0, 1, 2, 3].map((id) =>
      start("start", "--home", `web/replica-${id}`, "--app", "narses:log", "--log-file", `web/${id}.log`),
    ),
  );
  const gateway = await start("serve", "--dir", "web", "--port", "0", "--forward-only", "--allow-origin", origin);

  cpSync(project.path("node_modules/narses/apps/docs/examples/page"), project.path("page"), { recursive: true });
  project.write("page/public/cluster.json", readFileSync(project.path("web/cluster.json"), "utf8"));
  project.write("page/public/gateway.json", JSON.stringify(gateway));
  const path = createRequire(new URL("../../apps/ledger/", import.meta.url)).resolve("vite");
  const vite = (await import(pathToFileURL(path).href)) as Vite;
  const options = { root: project.path("page"), configFile: false, logLevel: "error" };
  await vite.build(options);
  const server = await vite.preview({ ...options, preview: { host: "127.0.0.1", port: port + 8, strictPort: true } });
  onTestFinished(() => server.close());

  const browser = await launchChromium(chromium);
  onTestFinished(() => browser.close());
  const problems: string[] = [];
  const open = async (search: string) => {
    const page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    page.on("pageerror", (error) => problems.push(error.message));
    await page.goto(`${origin}/${search}`);
    await page.getByRole("status").filter({ hasNotText: "Connecting" }).waitFor();
    expect(await page.getByRole("status").textContent()).toBe("Connected.");
    return page;
  };
  const pages = [await open(""), await open("?gateway")];
  const messages = ["<b>direct</b>", "through the gateway"];
  for (const [i, page] of pages.entries()) {
    await page.getByLabel("Message").fill(messages[i] ?? "");
    await page.getByRole("button").click();
    await page.getByRole("status").filter({ hasNotText: "Connected." }).waitFor();
    const proven = new RegExp(`^Message ${i + 1} is in block \\d+, signed by replicas \\d and \\d`);
    expect(await page.getByRole("status").textContent()).toMatch(proven);
  }
  for (const [i, page] of pages.entries()) {
    await page.getByRole("listitem").nth(1).waitFor();
    expect(await page.getByRole("listitem").allTextContents()).toEqual(messages.map((text) => JSON.stringify(text)));
    await page.screenshot({ path: project.path(`page-${i}.png`) });
  }
  expect(problems).toEqual([]);
}
