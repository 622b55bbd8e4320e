/** A visitor of the demo pays in Chromium, with impatient clicks, an outage, reloads and a second tab. */
import { readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { Proven } from "../../apps/ledger/src/gateway/api.ts";
import type { AccountAnswer, SummaryAnswer } from "../../apps/ledger/src/state-machine/questions.ts";
import { ibanOf } from "../../apps/ledger/src/demo/founding.ts";
import { eventually, PATIENCE_MS } from "../support/wait.ts";
import { findChromium, launchChromium } from "./chromium.ts";
import { startDemo, type Demo } from "./demo.ts";
import { checkView, fill, press, saved, untilCard } from "./explorer-page.ts";

const chromium = findChromium();
const PAYEE = ibanOf("DAMS", 1);
/** No answer comes from that block, so the gateway must ask the replicas. */
const UNCACHED = `atLeast=${Number.MAX_SAFE_INTEGER}`;
let demo: Demo;
let browser: Browser;

async function api<T>(path: string, body?: object): Promise<T> {
  const init = body && { method: "POST", body: JSON.stringify(body) };
  const response = await fetch(new URL(`/api/v1/${path}`, demo.address), init);
  expect(response.status).toBe(200);
  return (await response.json()) as T;
}

/** Opens a view in a browser that has not seen the demo. */
async function visit(view: string): Promise<Page> {
  const context = await browser.newContext();
  onTestFinished(() => context.close());
  context.setDefaultTimeout(PATIENCE_MS);
  const page = await context.newPage();
  await page.goto(demo.address);
  // This view appears once the page knows that it shows a demo.
  await page.getByRole("link", { name: "File", exact: true }).waitFor();
  await page.getByRole("link", { name: view, exact: true }).click();
  return page;
}

async function visitWithAccount(): Promise<{ readonly page: Page; balance(): Promise<string | undefined> }> {
  const page = await visit("Pay");
  await press(page, "Make a key and open an account");
  await page.getByText("1,000.00 EUR on you.").waitFor();
  const id = await page.locator("input[name=from]").inputValue();
  const path = `accounts/${id}?${UNCACHED}`;
  return { page, balance: async () => (await api<Proven<AccountAnswer>>(path)).result.holdings[0]?.balance };
}

describe.runIf(chromium !== undefined)("a visitor of the demo", () => {
  beforeAll(async () => {
    demo = await startDemo();
    browser = await launchChromium(chromium ?? "");
  });
  afterAll(async () => {
    await browser?.close();
    await demo?.stop();
  });

  test("pays once for two clicks, however far apart, and twice only on request", async () => {
    const { page, balance } = await visitWithAccount();
    const button = page.locator("button[type=submit].primary");
    const gaps = [() => pause(100), () => pause(400), () => untilCard(page, "Paid: 3.00")];
    for (const [i, gap] of gaps.entries()) {
      await fill(page, { to: PAYEE, amount: `${i + 1}.00` });
      await button.click({ force: true });
      await gap();
      await button.click({ force: true });
      await untilCard(page, `(Paid|Already paid): ${i + 1}.00`);
    }
    await untilCard(page, "Already paid: 3.00");
    expect(await balance()).toBe("994.00");
    await checkView(browser, page, "already-paid");
    await page.getByRole("button", { name: "Pay it a second time" }).dblclick();
    await untilCard(page, "Paid: 3.00");
    expect(await balance()).toBe("991.00");

    await fill(page, { amount: "three" });
    await press(page, "Sign and pay");
    await page.locator("#amount-problem[role=alert]").waitFor();
    expect(await page.locator("#receipt").count()).toBe(0);
  });

  test("pays once through two paused replicas, a reload and a second tab", async () => {
    const { page, balance } = await visitWithAccount();
    onTestFinished(async () => void (await api("demo/reset", {})));
    for (const replica of [2, 3]) await api(`demo/replicas/${replica}`, { action: "pause" });
    await fill(page, { to: PAYEE, amount: "7.00" });
    await Promise.all([page.waitForRequest("**/operations"), press(page, "Sign and pay")]);
    // Whether the gateway still has a fresh answer in its cache depends on chance.
    await page.route("**/owners/*", (route) =>
      route.continue({
        url: route
          .request()
          .url()
          .replace(/atLeast=\d+/, UNCACHED),
      }),
    );
    await page.reload();
    await untilCard(page, "Outcome unknown: 7.00");
    await page.getByText("Your accounts cannot be read at the moment: the replicas do not answer").waitFor();
    expect(await page.locator("main").innerText()).not.toContain("no account");
    await fill(page, { amount: "8.00" });
    await press(page, "Sign and pay");
    await page.getByText("This payment was not sent").waitFor();
    await checkView(browser, page, "unknown");

    const second = await page.context().newPage();
    await second.goto(page.url());
    await untilCard(second, "Outcome unknown: 7.00");
    await api("demo/reset", {});
    await eventually(balance);
    await press(second, "Send it again");
    await untilCard(second, "Paid: 7.00");
    await untilCard(page, "Paid: 7.00");
    expect(await balance()).toBe("993.00");
  });

  test("sees a refusal as a refusal, also in its receipt", async () => {
    const { page } = await visitWithAccount();
    await fill(page, { to: PAYEE, amount: "5000" });
    await press(page, "Sign and pay");
    await untilCard(page, "Not paid: 5,000 EUR");
    await checkView(browser, page, "not-paid");
    const buffer = readFileSync(await saved(page, "Save the receipt"));
    await page.getByRole("link", { name: "Verify" }).click();
    await page.locator("#receipts").setInputFiles({ name: "refusal.receipt", mimeType: "text/plain", buffer });
    await page.getByRole("heading", { name: /^✗ REFUSED not carried out: transfer 5000 EUR/ }).waitFor();
    expect(await page.locator("main .good").count()).toBe(0);
    await checkView(browser, page, "refused");
  });

  test("finds the account of a new key after a file has opened a hundred others", async () => {
    const page = await visit("File");
    const rows = Array.from({ length: 100 }, (_, i) => `${i},me,payee-${i},1.00,EUR`);
    const buffer = Buffer.from(["id,from,to,amount,asset", ...rows].join("\n"));
    await page.locator("#payment-file").setInputFiles({ name: "many.csv", mimeType: "text/csv", buffer });
    await press(page, "Pay among the demo's banks");
    await page.getByText("Run run-1: 100 paid").waitFor();
    await eventually(async () =>
      expect((await api<Proven<SummaryAnswer>>("summary")).result.accounts).toBeGreaterThan(256),
    );
    expect(await (await visitWithAccount()).balance()).toBe("1000.00");
  });

  test("can save the key, is asked before it is deleted, and can load it again", async () => {
    const { page } = await visitWithAccount();
    const file = await saved(page, "Save the key");
    page.once("dialog", (question) => void question.dismiss());
    await press(page, "Forget it");
    await page.reload();
    await page.getByText("1,000.00 EUR on you.").waitFor();
    page.once("dialog", (question) => void question.accept());
    await press(page, "Forget it");
    await page.getByLabel("Use a key file").setInputFiles(file);
    await page.getByText("1,000.00 EUR on you.").waitFor();
  });
});
