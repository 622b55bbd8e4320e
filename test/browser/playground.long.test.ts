/** Opens the file of `narses scenario --html` in Chromium, and uses it as a reader does. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import axe from "axe-core";
import type { Browser, BrowserContextOptions, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { type Bug, BUGS, sourceWith } from "../../packages/lab/test/sketch-bugs.ts";
import { SETUPS } from "../../packages/lab/src/playground/model/setups.ts";
import { findChromium, launchChromium } from "./chromium.ts";

const chromium = findChromium();
const program = fileURLToPath(new URL("../../packages/narses/bin/narses.js", import.meta.url));
const TOURS = SETUPS.filter(({ open }) => open().script !== undefined);

const narses = (...args: readonly string[]): string =>
  execFileSync(process.execPath, [program, ...args], { encoding: "utf8" });
const button = (page: Page, name: string): Locator => page.getByRole("button", { name, exact: true });
const textOf = (page: Page, selector: string): Promise<string> => page.locator(selector).innerText();

/** Plays until the page pauses by itself. The test turns the page's clock, so it waits for no real time. */
async function play(page: Page): Promise<void> {
  await button(page, "Play").click();
  while (await button(page, "Pause").isVisible()) await page.clock.runFor(60_000);
}

/** Presses Tab until the target has the focus, and then presses `key`. */
async function reach(target: Locator, key: string): Promise<void> {
  const page = target.page();
  for (let tabs = 0; (await target.and(page.locator(":focus")).count()) === 0; tabs++) {
    expect(tabs).toBeLessThan(100);
    await page.keyboard.press("Tab");
  }
  await page.keyboard.press(key);
}

async function violationsOf(page: Page): Promise<readonly string[]> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>("axe.run()");
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ html, failureSummary }) => `${id}: ${html} ${failureSummary}`),
  );
}

describe.skipIf(chromium === undefined)("the playground", () => {
  let directory: string;
  let file: string;
  let browser: Browser;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), "narses-playground-"));
    file = join(directory, "playground.html");
    narses("scenario", "--html", file);
    browser = await launchChromium(chromium ?? "");
  });

  afterAll(async () => {
    await browser?.close();
    rmSync(directory, { recursive: true });
  });

  /** Opens a link. The test fails if the page logs an error or requests anything but its own file. */
  async function open(link: string, options: BrowserContextOptions = {}, path = file): Promise<Page> {
    const { href } = pathToFileURL(path);
    const page = await browser.newPage({ offline: true, reducedMotion: "reduce", ...options });
    onTestFinished(async () => {
      const errors = [...(await page.pageErrors()), ...(await page.consoleMessages()).map((line) => line.text())];
      const requests = (await page.requests()).map((request) => request.url());
      await page.close();
      expect([...errors, ...requests.filter((url) => !url.startsWith(href))]).toEqual([]);
    });
    await page.clock.install();
    await page.goto(`${href}#${link}`);
    return page;
  }

  test("the file is under 500 kB", () => {
    expect(statSync(file).size).toBeLessThan(500_000);
  });

  test.each(TOURS)("the tour $name plays to its answer", async ({ label, title }) => {
    const page = await open("pbft-4");
    await page.getByRole("link", { name: label }).click();
    await page.getByRole("heading", { name: title }).waitFor();
    do await play(page);
    while ((await textOf(page, "#sentence")).startsWith("The tour pauses"));
    await button(page, "Step").press("Enter");
    expect(await textOf(page, "#sentence")).toContain("The tour ends here.");
    expect(await textOf(page, "#chapter")).toMatch(/^Answer: /);
  });

  test("two liars fork four replicas, an engine stops, and the reader rewinds and shares the run", async () => {
    const page = await open("pbft-4");
    await button(page, "Lie: r0").click();
    await button(page, "Lie: r1").click();
    await play(page);
    expect(await page.locator(".sides b").allInnerTexts()).toEqual(["A in slot 1", "X in slot 1"]);
    expect(await textOf(page, "#fork h2")).toBe("Fork in slot 1: r2 executed A, but r3 executed X");
    expect(await page.locator("#fork td").allInnerTexts()).toEqual(["A", "A", "A", "", "X", "X", "", "X"]);
    expect(await page.locator("#fork th.overlap").allInnerTexts()).toEqual(["r0", "r1"]);

    await button(page, "Crash: r0").click();
    await button(page, "Send B").click();
    await play(page);
    expect(await textOf(page, "[role=alert]")).toContain("more replicas lie than the protocol tolerates");
    await button(page, "Back").click();
    expect(await page.getByRole("alert").count()).toBe(0);

    const copy = await open(new URL(page.url()).hash.slice(1));
    expect(await textOf(copy, "main")).toBe(await textOf(page, "main"));
    await copy.getByRole("slider").fill("1");
    await button(copy, "Send B").click();
    await play(copy);
    expect(await textOf(copy, "#verdict")).toContain("No honest replicas disagree. Liars: 1.");
  });

  test("the reader fires a timer, and the badge warns once no quorum is left", async () => {
    const page = await open("pbft-4/2");
    await button(page, "Fire: r1").click();
    expect(await textOf(page, "#sentence")).toContain("r1 sends COMPLAINT");
    await button(page, "Crash: r2").click();
    expect(await page.locator("#verdict").getAttribute("class")).toBe("good");
    await button(page, "Crash: r3").click();
    expect(await page.locator("#verdict").getAttribute("class")).toBe("warn");
  });

  test("the fork of a sketch plays to its end, and the sketch's names stay text", async () => {
    const type = "<!--<script></script><img src=x>";
    const sketch = join(directory, "<i>.ts");
    const path = join(directory, "fork.html");
    writeFileSync(sketch, sourceWith(BUGS[0] as Bug).replaceAll("PRE-PREPARE", type));
    expect(spawnSync(process.execPath, [program, "bench", "forks", sketch, "--html", path]).status).toBe(6);
    const page = await open("", {}, path);
    expect(await textOf(page, "h1")).toContain("<i>.ts");
    expect(await textOf(page, "#messages")).toContain(type);
    await play(page);
    expect(await textOf(page, "#verdict")).toContain("The cluster has forked. Liars: 1.");
    expect(await violationsOf(page)).toEqual([]);
  });

  test.each([375, 1366])("at %i pixels, a fork's page draws both chains and hides idle messages", async (width) => {
    const sketch = join(directory, "unlocked.ts");
    const path = join(directory, `unlocked-${width}.html`);
    writeFileSync(sketch, sourceWith(BUGS.find(([, mistake]) => mistake === "ignores its lock") as Bug));
    expect(spawnSync(process.execPath, [program, "bench", "forks", sketch, "--html", path]).status).toBe(6);
    const page = await open("", { viewport: { width, height: 2_000 } }, path);
    const branches = page.locator("#chains .branches .chain");
    expect(await branches.count()).toBe(2);
    expect(await page.locator("#chains .executed").count()).toBe(0);

    await page.getByRole("slider").press("End");
    const values = await branches.locator("li:first-child .executed b").allInnerTexts();
    expect(new Set(values).size).toBe(2);
    for (const value of values) expect(await textOf(page, "#chapter")).toContain(`decides ${value} `);
    expect(await page.locator(".packet.flying").count()).toBe(0);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(width);
    expect(await violationsOf(page)).toEqual([]);

    await page.getByLabel("Show the messages that play no part").check();
    expect(await page.locator(".packet.flying").count()).toBeGreaterThan(0);
    expect(await textOf(page, "#sentence")).toContain("The tour ends here.");
  });

  test("the counts equal those of bench complexity", async () => {
    const { rows } = JSON.parse(narses("bench", "complexity", "--engine", "pbft,raft", "--n", "4,7,10", "--json")) as {
      rows: { protocol: string; n: number; counted: { messages: number }; closedForm: { messages: number } }[];
    };
    const rowsOf = (engine: string): typeof rows => rows.filter(({ protocol }) => protocol === engine);
    const cells = ["pbft", "raft"].flatMap((engine) => [
      ...rowsOf(engine).map(({ counted }) => String(counted.messages)),
      ...rowsOf(engine).map(({ closedForm }) => String(closedForm.messages)),
    ]);
    expect(cells).toHaveLength(12);
    for (const { n, counted } of rowsOf("pbft")) {
      const page = await open(`pbft-${n}`);
      await play(page);
      expect(await textOf(page, "#costs")).toBe(`Slot 1: ${counted.messages} arrived`);
      expect(await page.locator("#counter td").allInnerTexts()).toEqual(cells);
    }
  });

  test("the keyboard alone steps, rewinds, crashes a replica, and opens and drops a message", async () => {
    const page = await open("normal-case/7");
    await reach(button(page, "Step"), "Enter");
    await reach(page.getByRole("slider"), "ArrowLeft");
    expect(await textOf(page, ".replica:first-child")).toContain("2 of 3 commits");
    await reach(button(page, "Crash: r1"), "Space");
    expect(await textOf(page, ":focus")).toBe("Restart");
    await reach(button(page, "Open COMMIT A in slot 1, view 0 from r3 to r0"), "Enter");
    expect(await textOf(page, "dialog")).toContain("From r3 to r0");
    await page.keyboard.press("Escape");
    await page.keyboard.press("Enter");
    await reach(button(page, "Drop"), "Enter");
    expect(await textOf(page, "#sentence")).toContain("You drop “COMMIT A in slot 1, view 0” from r3 to r0.");
    expect(await page.locator(":focus").getAttribute("id")).toBe("messages");
  });

  test.each([
    ["markup", "<img src=x onerror=alert(1)>", "onerror=alert(1)"],
    ["an entity", "pbft-4/&lt;b&gt;", "“&lt;b&gt;” is not a move"],
    ["a megabyte", "1,".repeat(500_000), "more than 10000 characters"],
  ])("a link with %s gives a message, and the page still works", async (_, link, reason) => {
    const page = await open(link);
    expect(await textOf(page, "[role=alert]")).toContain(reason);
    await button(page, "Step").click();
    expect(await textOf(page, "#sentence")).toContain("The client sends REQUEST A.");
  });

  test.each([
    [375, "light"],
    [375, "dark"],
    [1366, "light"],
    [1366, "dark"],
  ] as const)("at %i pixels in the %s theme, the page fits and axe-core finds nothing", async (width, colorScheme) => {
    const page = await open("pbft-4/lie-0,lie-1,13,send,6,cut-2,crash-0", {
      viewport: { width, height: 2_000 },
      colorScheme,
    });
    await page.locator("#fork").waitFor();
    expect(await violationsOf(page)).toEqual([]);
    await page.getByRole("link", { name: "Figure 8" }).click();
    await page.getByText("Read the whole story").click();
    await page.getByRole("slider").fill("22");
    expect(await violationsOf(page)).toEqual([]);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(width);
    await page.locator(".packet.flying").click();
    await page.getByText("All fields").click();
    expect(await violationsOf(page)).toEqual([]);
  });
});
