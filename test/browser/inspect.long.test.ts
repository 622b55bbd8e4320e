/** The page `/inspect` of a gateway, in Chromium. Set SCREENSHOTS to a folder to keep pictures of it. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import type { Served } from "../../packages/cli/test/gateway-site.ts";
import { ClaimsSite, hexOf, NASTY } from "../support/claims.ts";
import { until } from "../support/wait.ts";
import { seriousFindings } from "./accessibility.ts";
import { findChromium, launchChromium } from "./chromium.ts";

const chromium = findChromium();
const TOKEN = "operator".padEnd(24, "-");
const site = new ClaimsSite();
let gateway: Served;

beforeAll(async () => {
  await site.open();
  const { alice, bob } = site;
  await alice.submit({ type: "import", from: 0, count: 250 });
  await alice.submitMany(Array.from({ length: 150 }, (_, i) => ({ type: "settle", id: `c-${i}` })));
  await bob.submit({ type: "file", id: "b-1", amount: 9_500, note: NASTY });
  await bob.submit({ type: "file", id: "b-2", amount: 700, note: "water damage, ".repeat(60) });
  await bob.submit({ type: "settle", id: "b-1" });
  await bob.submit({ type: "settle", id: "b-3" }).catch(() => undefined);
  await alice.submit({ type: "later", id: "review/b-2", ms: 86_400_000, operation: { type: "settle", id: "b-2" } });
  const { seq } = await alice.submit({
    type: "later",
    id: "review/b-9",
    ms: 1,
    operation: { type: "settle", id: "b-9" },
  });
  await until(() => site.replicas.every((replica) => replica.status().head.seq > seq));
  writeFileSync(site.path("tokens"), `reader ${TOKEN}`, { mode: 0o600 });
  gateway = await site.serve("--app @rules --mirror --inspect --tokens @tokens");
});
afterAll(() => site.close());

async function list(path: string) {
  const response = await fetch(`${gateway.url}/inspect/${path}`, { headers: { authorization: `Bearer ${TOKEN}` } });
  return (await response.json()) as { seq: number; since: number; items: Record<string, unknown>[]; next?: string };
}

async function keep(page: Page, name: string): Promise<void> {
  const folder = process.env["SCREENSHOTS"];
  if (folder !== undefined) await page.screenshot({ path: join(folder, `${name}.png`) });
}

test.runIf(chromium !== undefined)("an operator finds operations, rows and timers, and causes no block", async () => {
  const head = await site.head();
  const browser = await launchChromium(chromium ?? "");
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1_400, height: 700 } });
  const rows = page.locator("tbody tr");
  const shown = async (action: Promise<unknown>, text: string | RegExp): Promise<string[]> => {
    await action;
    await rows.first().getByText(text).first().waitFor();
    return rows.allInnerTexts();
  };
  const search = async (label: string, text: string): Promise<void> => {
    await page.getByLabel(label).fill(text);
    await page.keyboard.press("Enter");
  };
  const open = (name: string) => page.getByRole("link", { name }).click();

  await page.goto(`${gateway.url}/inspect`);
  await page.getByText("This gateway needs a token").waitFor();
  await keep(page, "token");
  expect(await shown(search("Token", TOKEN), "review/b-9")).toHaveLength(100);
  await keep(page, "operations");
  expect(await seriousFindings(browser, page)).toEqual([]);
  expect(await shown(page.getByRole("button", { name: "Next page" }).click(), /"c-\d+"/)).toHaveLength(58);
  expect(await shown(search("Party or key", "birch"), "NO_CLAIM")).toHaveLength(4);
  expect(await shown(search("Party or key", hexOf("bob").slice(0, 16)), "NO_CLAIM")).toHaveLength(4);
  expect(await shown(page.getByLabel("Only refusals").check(), "NO_CLAIM")).toHaveLength(1);

  await shown(open("Rows"), "claim/b-1");
  const [nasty] = await shown(search("Prefix", "claim/b"), "claim/b-1");
  expect(nasty).toContain("\\u{9b}2J\\u{202e}\\n<img src=x");
  expect([await page.locator("img").count(), await page.title()]).toEqual([0, "Inspect · Narses"]);
  await keep(page, "rows");
  expect(await shown(open("Pending timers"), "review/b-2")).toHaveLength(1);
  await keep(page, "timers");
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize({ width: 390, height: 500 });
  expect(await shown(open("Failed timers"), "review/b-9")).toEqual([expect.stringContaining("NO_CLAIM")]);
  await keep(page, "failed-timers-phone");
  expect(await site.head()).toBe(head);
});

test("the lists need a token, and survive bad input", async () => {
  expect((await fetch(`${gateway.url}/inspect/rows`)).status).toBe(401);
  expect(await list("other")).toMatchObject({ error: { code: "NOT_FOUND" } });
  expect(await list("operations?after=nonsense")).toMatchObject({ items: [] });
});

test("large values make short pages, which miss no row, and old blocks are forgotten", async () => {
  const ids = Array.from({ length: 400 }, (_, i) => `large-${String(i).padStart(3, "0")}`);
  await site.alice.submitMany(ids.map((id) => ({ type: "file", id, amount: 1, note: "x".repeat(50_000) })));
  await site.head();
  const keys: unknown[] = [];
  for (let after: string | undefined = ""; after !== undefined;) {
    const { items, next } = await list(`rows?filter=claim/large&after=${after}`);
    expect(items.length).toBeLessThanOrEqual(6);
    keys.push(...items.map(({ key }) => key));
    after = next;
  }
  expect(keys).toEqual(ids.map((id) => `claim/${id}`));
  const { since, seq, items } = await list("operations?filter=birch");
  expect(items).toEqual([]);
  // A bundle holds five of these operations, and each block has one bundle.
  expect(seq - since + 1).toBeGreaterThan(60);
  expect(seq - since + 1).toBeLessThanOrEqual((16 << 20) / 250_000);
  expect(await list("failed-timers")).toMatchObject({ since: 1, items: [{ id: "review/b-9" }] });
});
