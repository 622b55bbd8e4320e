/** Compares the explorer's ticks and claims in Chromium with a gateway that changes its answers. */
import { readFileSync } from "node:fs";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { BlockPage, Movement, Movements } from "../../apps/ledger/src/gateway/api.ts";
import { RunningBank } from "../../apps/ledger/test/running-bank.ts";
import { eventually, PATIENCE_MS } from "../support/wait.ts";
import { findChromium, launchChromium } from "./chromium.ts";

const chromium = findChromium();
let bank: RunningBank;
let browser: Browser;
let url: string;

const get = async <T>(path: string) => (await (await fetch(`${url}/api/v1/${path}`)).json()) as T;

/** Opens a view, for which the gateway changes its answers to one route. */
async function open<T>(view: string, route: string, lie: (answer: T) => unknown): Promise<Page> {
  const page = await browser.newPage();
  onTestFinished(async () => {
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await page.close();
  });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.route(`**/api/v1/${route}*`, async (request) => {
    const response = await request.fetch();
    await request.fulfill({ json: await lie((await response.json()) as T) });
  });
  await page.goto(`${url}/#/${view}`);
  return page;
}

const expectMarks = (page: Page, marks: string) =>
  eventually(async () => expect((await page.locator("td [role=img]").allInnerTexts()).join("")).toBe(marks));
const withRows = (edit: (rows: readonly Movement[]) => unknown) => (page: Movements) => ({
  ...page,
  movements: edit(page.movements),
});
const withFirst = (fields: object) => withRows(([first, ...rest]) => [{ ...first, ...fields }, ...rest]);

async function pay(page: Page, to: string): Promise<void> {
  await page.locator("input[type=file]").setInputFiles(bank.path("bank/admin.key"));
  await page.getByText("EUR on alice").waitFor();
  await page.locator("input[name=to]").fill(to);
  await page.locator("input[name=amount]").fill("1.00");
  await page.getByRole("button", { name: "Sign and pay" }).click();
}

describe.runIf(chromium !== undefined)("with a lying gateway", () => {
  beforeAll(async () => {
    bank = await RunningBank.start("--clients", "open");
    await bank.ledger("account", "create", "alice", "--asset", "EUR", "--opening", "100.00");
    await bank.ledger("account", "create", "shop");
    await bank.ledger("transfer", "alice", "shop", "1.00", "EUR", "--and", "alice shop 2.00 EUR");
    await bank.ledger("transfer", "alice", "shop", "4.00", "EUR", "--reference", "Order");
    url = await bank.serve();
    await eventually(async () => expect((await get<Movements>("transfers")).movements).toHaveLength(4));
    browser = await launchChromium(chromium ?? "");
  });
  afterAll(async () => {
    await browser?.close();
    await bank?.stop();
  });

  test.each([
    ["nothing", withFirst({}), "✓✓✓✓"],
    ["an amount", withFirst({ amount: "40.00" }), "✗✓✓✓"],
    ["a payee", withFirst({ to: "mallory" }), "✗✓✓✓"],
    ["a reference", withFirst({ reference: "Refund" }), "✗✓✓✓"],
    ["a time", withFirst({ timestampMs: 1 }), "✗✓✓✓"],
    ["a position", withFirst({ position: 9 }), "✗✓✓✓"],
    ["one row into two", withRows((rows) => [rows[0], ...rows]), "✗✗✓✓✓"],
    ["two legs into one", withRows((rows) => rows.toSpliced(1, 1)), "✓✗✓"],
  ])("that changes %s, only the true payments get a tick", async (_, lie, marks) => {
    await expectMarks(await open("payments", "transfers", lie), marks);
  });

  test("a true payment of another account gets no tick in a statement", async () => {
    const page = await open("accounts/shop", "accounts/shop/statement", () => get("transfers?atLeast=999"));
    await expectMarks(page, "✓✓✓✗");
  });

  test("a statement without one of its incoming payments does not add up", async () => {
    const page = await open(
      "accounts/shop",
      "accounts/shop/statement",
      withRows((rows) => rows.slice(1)),
    );
    await page.getByText("leave 4.00 EUR of the proven balance unexplained").waitFor();
    expect(await page.locator("main").innerText()).not.toContain("adds up");
  });

  test("a saved statement has every line, although the gateway hands out short pages", async () => {
    const page = await open("accounts/shop", "summary", (answer) => answer);
    await page.route("**/statement?*", (route) =>
      route.continue({
        url: route
          .request()
          .url()
          .replace(/limit=\d+/, "limit=1"),
      }),
    );
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "Save as CSV" }).click(),
    ]);
    const amounts = readFileSync(await download.path(), "utf8").match(/[\d.]+(?=,EUR,)/g);
    expect(amounts?.toSorted()).toEqual(["1.00", "2.00", "4.00"]);
  });

  test("a block's row gets no tick with a false hash or count", async () => {
    const lie = ({ blocks: [a, b, c], ...rest }: BlockPage) => ({
      ...rest,
      blocks: [{ ...a, hash: "0".repeat(64) }, { ...b, payments: 7 }, c],
    });
    await expectMarks(await open("blocks?before=5", "blocks", lie), "✗✗✓");
  });

  test.each([
    ["blocks/3", "blocks/3", "blocks/4"],
    ["accounts/shop", "accounts/shop", "accounts/alice"],
    ["accounts", "accounts", "accounts?limit=1"],
    ["accounts", "grants", "summary"],
  ])("the view %s refuses, for the route %s, the true answer to %s", async (view, route, other) => {
    const page = await open(view, route, () => get(other));
    await eventually(async () => expect(await page.locator("main").innerText()).toMatch(/does not verify/i));
  });

  test("the receipt of another payment is not shown for a line of a statement", async () => {
    const [wanted, other] = (await get<Movements>("transfers")).movements;
    const page = await open(`receipts/${wanted?.seq}/0`, `blocks/${wanted?.seq}/receipts/`, () =>
      get(`blocks/${other?.seq}/receipts/0`),
    );
    await page.getByText("the gateway returned the receipt of another operation").waitFor();
  });

  test("the state of the replicas has no tick, and invented evidence convicts nobody", async () => {
    const cluster = { ...(await get<object>("cluster")), evidence: [{ name: "replica-1", heldBy: [0] }] };
    const page = await open("", "evidence/", () => ({ evidence: "AAAA" }));
    await page.route("**/feed", (request) =>
      request.fulfill({ body: `event: cluster\ndata: ${JSON.stringify(cluster)}\n\n` }),
    );
    await page.reload();
    await page.locator("#exposed").getByText("✗").waitFor();
    expect(await page.locator("main").innerText()).not.toMatch(/✓|caught lying/);
  });

  test("a payment is not called unpaid on the gateway's word", async () => {
    const page = await open("pay", "operations", () => ({ outcomes: [{ status: "not-executed", seq: 3 }] }));
    await pay(page, "shop");
    await page.getByText("Outcome unknown").waitFor();
    expect(await page.locator("#receipt").innerText()).not.toContain("Agreed");
    expect(await bank.balance("shop")).toBe("8.00");
  });

  test("the receipt of an earlier refusal does not pass for the next attempt", async () => {
    let refusal: unknown;
    const page = await open("pay", "operations", (answer) => (refusal ??= answer));
    await pay(page, "later");
    await page.getByText("Not paid").waitFor();
    await bank.ledger("account", "create", "later");
    await page.getByRole("button", { name: "Sign and pay" }).click();
    await page.getByText("so the outcome is unknown").waitFor();
    expect(await page.getByText("Not paid").count()).toBe(0);
    expect(await bank.balance("later")).toBe("1.00");
  });
});
