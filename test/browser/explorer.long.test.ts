/**
 * Drives the explorer page against the demo in Chromium, as a user would. The tests open an account, pay, watch the
 * block arrive, verify the receipt, kill the primary, and expose a Byzantine replica.
 */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, request as forward } from "node:http";
import type { AddressInfo } from "node:net";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { findChromium, HOST_NAME, launchChromium } from "./chromium.ts";
import { startDemo, type Demo } from "./demo.ts";
import { checkView, fill, press, saved, untilCard } from "./explorer-page.ts";

const chromium = findChromium();
if (chromium === undefined)
  process.stdout.write("explorer page in a real browser skipped: no chromium on this machine (CHROMIUM names one)\n");

/** The timeout is long enough that only a real failure reaches it, even on a heavily loaded machine. */
const PATIENCE_MS = 60_000;

/** Serves the gateway under /ledger/, and replaces `Host` as nginx does by default. Resolves with the page's address. */
async function behindProxy(address: string): Promise<string> {
  const { origin, host, hash } = new URL(address);
  const proxy = createServer((request, response) => {
    const { url = "", method, headers } = request;
    if (!url.startsWith("/ledger/")) return void response.writeHead(404).end();
    const onward = forward(origin + url.slice("/ledger".length), { method, headers: { ...headers, host } }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    request.pipe(onward.on("error", () => response.destroy()));
    response.on("close", () => onward.destroy());
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => proxy.close().closeAllConnections());
  return `http://${HOST_NAME}:${(proxy.address() as AddressInfo).port}/ledger/${hash}`;
}

describe.runIf(chromium !== undefined)("the explorer page", () => {
  let demo: Demo;
  let browser: Browser;
  let page: Page;
  let address = "";
  let equivocator: string | null = null;
  const asked = new Set<string>();
  const wrong: string[] = [];

  beforeAll(async () => {
    demo = await startDemo();
    ({ address } = demo);
    browser = await launchChromium(chromium ?? "");
    page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    page.setDefaultTimeout(PATIENCE_MS);
    page.on("request", (request) => void asked.add(new URL(request.url()).origin));
    page.on("pageerror", (error) => void wrong.push(error.message));
    page.on(
      "console",
      (message) =>
        void (
          message.type() === "error" &&
          !message.text().startsWith("Failed to load resource") &&
          wrong.push(message.text())
        ),
    );
    await page.goto(address);
  });

  afterAll(async () => {
    await browser?.close();
    await demo?.stop();
  });

  const show = (name: string): Promise<void> =>
    page.getByRole("navigation", { name: "Views" }).getByText(name, { exact: true }).click();
  const picture = (name: string): Promise<void> => checkView(browser, page, name);

  /** Fills the form on "Pay"; resolves with the title of the receipt. */
  async function pay(fields: Readonly<Record<string, string>>): Promise<string> {
    await fill(page, fields);
    await page.getByRole("button", { name: "Sign and pay" }).click();
    const title = page.locator("#receipt h2").filter({ hasText: fields["amount"] ?? "", hasNotText: "Sending" });
    await title.waitFor();
    return title.innerText();
  }

  /** Waits for the change to take effect, because the demo refuses a second liar until then. */
  async function makeHonest(): Promise<void> {
    const button = page.getByRole("button", { name: "Make it honest" });
    await button.click();
    await button.waitFor({ state: "detached" });
  }

  /** A failure quotes the page, which says which replica does not vote and why. */
  async function untilAllVote(): Promise<void> {
    try {
      await page.getByRole("heading", { name: "All 4 replicas vote" }).waitFor();
    } catch (cause) {
      const shown = await page.locator(".banner, h1, .replica .state, .replica .detail, .events li").allInnerTexts();
      throw new TypeError(`Not all replicas vote. The page shows: ${shown.join(" | ")}`, { cause });
    }
  }

  test("shows every replica and marks the primary", async () => {
    await untilAllVote();
    expect(await page.locator(".replica .badge").allInnerTexts()).toEqual(["primary"]);
    await page.getByText("None. Up to 1 replica may be Byzantine").waitFor();
    await page.locator("svg.lanes .arrow.commit").first().waitFor({ state: "attached" });
    await page.getByText(/^All 4 replicas have the same state at block \d+\.$/).waitFor();
    expect(await page.locator(".introduction").innerText()).toContain("Narses runs one application");
  });

  test("shows four banks with their replicas and their money, and who may issue it", async () => {
    await page.getByText("Only Damson Bank may issue EUR, and 10,800,000.00 EUR exist.").waitFor();
    const banks = await page.locator(".bank").allInnerTexts();
    expect(banks).toHaveLength(4);
    expect(banks[1]).toMatch(/^Medlar Bank\s+2,[\d,.]+ EUR\s+45 accounts · runs replica 1$/);
    expect(await page.locator(".powers").textContent()).toContain("Any 2 of the 4 admins");
    expect(await page.locator(".banner").allInnerTexts()).toEqual([]);
    await picture("cluster");
  });

  const PHONE = { width: 375, height: 667 };
  /** Returns whether all of the element lies on the screen without scrolling. */
  async function isOnScreen(element: Locator): Promise<boolean> {
    const box = await element.boundingBox();
    const screen = element.page().viewportSize();
    if (box === null || screen === null) return false;
    return box.x >= 0 && box.y >= 0 && box.x + box.width <= screen.width && box.y + box.height <= screen.height;
  }

  async function openAt(viewport: typeof PHONE): Promise<Page> {
    const other = await browser.newPage({ viewport });
    onTestFinished(() => other.close());
    other.setDefaultTimeout(PATIENCE_MS);
    await other.goto(address);
    return other;
  }

  test.each([{ width: 1_366, height: 768 }, PHONE])(
    "the first screen of $width pixels shows a verified payment, a Kill button and the headline",
    async (viewport) => {
      const other = await openAt(viewport);
      const payment = other.locator(".latest .payment", { hasText: /\d EUR paid in block \d+ ✓\s*NL\w+ → NL/ });
      await payment.waitFor();
      const shown = [payment, other.getByRole("button", { name: "Kill the primary" }), other.locator("h1")];
      expect(await Promise.all(shown.map(isOnScreen))).toEqual([true, true, true]);
    },
  );

  const drop = (name: string, text: string | Buffer): Promise<void> =>
    page.locator("#payment-file").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

  /** Waits for a preview with these counts, and then pays the file. */
  async function payFile(expected: string, results: string): Promise<void> {
    await page.getByText(`${expected}. This preview has moved no money.`).waitFor();
    await press(page, "Pay among the demo's banks");
    await page.getByText(results).waitFor();
  }

  test("shows a SEPA file among the demo's accounts first, pays each order once, and asks before it pays a second export", async () => {
    await show("File");
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "Save the sample" }).click(),
    ]);
    const sample = readFileSync(await download.path(), "utf8");
    await page.locator(".drop").dispatchEvent("drop", {
      dataTransfer: await page.evaluateHandle(`{
        const dragged = new DataTransfer();
        dragged.items.add(new File([${JSON.stringify(sample)}], "bills.xml"));
        dragged;
      }`),
    });
    await payFile("3 to pay, 1 would be refused", "Run BILLS-1: 3 paid, 0 replayed, 1 refused");
    await drop("again.xml", sample);
    await payFile("3 already paid, 1 would be refused", "Run BILLS-1: 0 paid, 3 replayed, 1 refused");
    await drop("second export.xml", sample.replace("BILLS-1", "BILLS-2"));
    await press(page, "They are due once more");
    await payFile("3 to pay, 1 would be refused", "Run BILLS-2: 3 paid, 0 replayed, 1 refused");
    await drop("edited.xml", sample.replace("1450.00", "1540.00").replace("950000.00", "95.00"));
    await page.locator("#preview").waitFor();
    await picture("preview");
    await payFile("1 would be refused, 2 already paid, 1 to pay", "Run BILLS-1: 1 paid, 2 replayed, 1 refused");
    expect(await page.locator("#results").innerText()).toMatch(/1450\.00 EUR.*1540\.00 EUR/);
    await picture("file");
  });

  test("asks for the run and the encoding of a CSV file, and explains the files that it cannot pay", async () => {
    const [from, to] = await page.locator("#results .account").allInnerTexts();
    const table = `id,from,to,amount,asset,reference\n1,${from},${to},5.00,EUR,<b>Tea</b>\n`;
    await drop("tea.csv", table);
    await page.getByLabel("Name of the run").fill("tea-1");
    await press(page, "Check this run");
    await payFile("1 to pay", "Run tea-1: 1 paid");
    expect(await page.locator("#results").innerText()).toContain("<b>Tea</b>");
    await drop("debt.csv", Buffer.from(table.replace("5.00,EUR,<b>Tea</b>", "6.00,EUR,\xe4\xee\xeb\xe3"), "latin1"));
    await page.getByLabel("Encoding of the file").selectOption("windows-1251");
    await picture("encoding");
    await press(page, "Show the rows");
    await page.locator("#preview").getByText("долг").waitFor();
    await picture("encoded");
    for (const [text, problem] of [
      ["", "the file is empty"],
      [table.replace("5.00", "five"), "bad.csv:2"],
      ["x".repeat(300_000), "up to 256 KiB"],
    ] as const) {
      await drop("bad.csv", text);
      await page.locator(".problem", { hasText: problem }).waitFor();
    }
  });

  test("opens an account, pays with a key that stays here, verifies the receipt, and the block arrives", async () => {
    await show("Pay");
    await page.getByRole("button", { name: "Make a key and open an account" }).click();
    await page.getByText("1,000.00 EUR on you.").waitFor();
    const to = await page.locator("#all option").first().getAttribute("value");
    expect(await pay({ to: to ?? "", amount: "12.50", reference: "<b>שלום</b> 🧾" })).toContain(
      `Paid: 12.50 EUR from you.`,
    );
    const checks = await page.locator("#receipt .checks li").allInnerTexts();
    expect(checks).toHaveLength(7);
    expect(checks.every((check) => check.startsWith("✓"))).toBe(true);
    await picture("pay");
    await page.locator("#receipt").getByRole("link", { name: /^\d+$/ }).click();
    await page.locator(".proof", { hasText: "verified in this browser" }).waitFor();
    expect(await page.locator(".operations").innerText()).toContain("<b>שלום</b> 🧾"); // as text, not as markup
    await page
      .locator(".operations")
      .getByRole("link", { name: /^you\./ })
      .first()
      .waitFor();
    await picture("block");
  });

  test("a saved receipt is valid, and one changed byte makes a named check fail", async () => {
    await page.goBack();
    await show("Pay");
    const to = (await page.locator("#all option").first().getAttribute("value")) ?? "";
    await pay({ to, amount: "0.25" });
    const text = readFileSync(await saved(page, "Save the receipt"), "utf8");
    const { receipt, ...rest } = JSON.parse(text) as { readonly receipt: string };
    const bytes = Buffer.from(receipt, "base64");
    bytes[bytes.length >> 1]! ^= 1;
    await show("Verify");
    const file = (name: string, content: string): { name: string; mimeType: string; buffer: Buffer } => ({
      name,
      mimeType: "application/json",
      buffer: Buffer.from(content),
    });
    await page
      .locator("#receipts")
      .setInputFiles([
        file("good", text),
        file("changed", JSON.stringify({ ...rest, receipt: bytes.toString("base64") })),
      ]);
    const verdict = (name: string): Locator =>
      page.locator(".card", { has: page.locator(".aside", { hasText: `${name}:1` }) });
    expect(await verdict("good").locator("h2").innerText()).toContain("✓ valid transfer 0.25 EUR");
    expect(await verdict("changed").locator("h2").innerText()).toContain("NOT VALID");
    expect(await verdict("changed").locator(".checks li", { hasText: "✗" }).count()).toBe(1);
    await picture("verify");
  });

  test("works on plain HTTP under a host name, behind a proxy", async () => {
    const other = await browser.newPage();
    other.setDefaultTimeout(PATIENCE_MS);
    await other.goto(await behindProxy(address));
    expect(await other.evaluate("isSecureContext")).toBe(false);
    await other.getByRole("heading", { name: "All 4 replicas vote" }).waitFor();
    await other.getByRole("navigation", { name: "Views" }).getByText("Pay", { exact: true }).click();
    await other.getByRole("button", { name: "Make a key and open an account" }).click();
    await other.getByText("1,000.00 EUR on you.").waitFor();
    await other
      .locator("input[name=to]")
      .fill((await other.locator("#all option").first().getAttribute("value")) ?? "");
    await other.locator("input[name=amount]").fill("3.00");
    await other.getByRole("button", { name: "Sign and pay" }).click();
    await other.getByText("Paid: 3.00 EUR").waitFor();
    await other.close();
  });

  test("shows no data from a cluster other than the one that its address names", async () => {
    const other = await browser.newPage();
    await other.goto(address.replace(/[0-9a-f]{64}$/, "0".repeat(64)));
    await other.getByText("none of its data is shown").waitFor({ timeout: PATIENCE_MS });
    expect(await other.locator("main").innerText()).toBe("");
    await other.close();
  });

  test("names the invalid field, both before and after the payment is sent", async () => {
    await show("Pay");
    await page.locator("input[name=to]").fill("nobody");
    await page.locator("input[name=amount]").fill(String(2n ** 127n));
    await page.getByRole("button", { name: "Sign and pay" }).click();
    await page.locator("#amount-problem", { hasText: "limit" }).waitFor();
    expect(await pay({ amount: "1.00" })).toContain("Not paid");
    await page.locator("#to-problem", { hasText: "does not exist" }).waitFor();
  });

  test("a statement adds up, and its CSV export escapes formulas", async () => {
    const to = (await page.locator("#all option").first().getAttribute("value")) ?? "";
    await pay({ to, amount: "0.75", reference: '=HYPERLINK("http://127.0.0.1/","x")' });
    const own = await page.locator("#own-accounts .account").first().innerText();
    await show("Accounts");
    await page.getByRole("link", { name: "Next" }).waitFor();
    const ids = await page.locator(".accounts .account").allInnerTexts();
    expect(ids).toEqual(ids.toSorted());
    expect(await page.locator(".accounts .holder").first().innerText()).toMatch(/ Bank, customer \d+$/);
    await page.locator("#positions").waitFor();
    const positions = await page.locator("#positions .amount").allInnerTexts();
    // Four banks began with 2,700,000.00 EUR each, and two visitors with 1,000.00 EUR.
    expect(positions).toHaveLength(6);
    expect(positions.reduce((sum, text) => sum + Number(text.replace(/\D/g, "")), 0)).toBe(1_080_200_000);
    await picture("accounts");
    await page.locator(".search input").fill("you.");
    await page.keyboard.press("Enter");
    await page.locator(".hits").getByRole("link", { name: own, exact: true }).click();
    await page.getByText("It adds up to the proven balance.").waitFor();
    expect(await page.locator(".balance").innerText()).toBe("986.50 EUR");
    await picture("account");
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "Save as CSV" }).click(),
    ]);
    expect(readFileSync(await download.path(), "utf8")).toContain(`"'=HYPERLINK(""http://127.0.0.1/"",""x"")"`);
  });

  test("opens a second account and offers it as the payee", async () => {
    await show("Pay");
    await page.getByRole("button", { name: "Open another account" }).click();
    const second = await page.locator("#own-accounts .account").nth(1).innerText();
    expect(second).toMatch(/^you\.\w+\.2$/);
    expect(await page.locator("input[name=to]").inputValue()).toBe(second);
  });

  test("shows a rotation as routine", async () => {
    await show("Cluster");
    await page.locator("#view-change h2", { hasText: /^Routine rotation: replica \d took over/ }).waitFor();
    await untilAllVote();
    await picture("rotation");
  });

  test("when the primary is killed, another takes over and no payment is lost", async () => {
    await show("Cluster");
    // The kill comes at the start of a term, so that the term does not end before the click.
    const former = await page.locator(".replica.leads").getAttribute("data-replica");
    const leader = await page.locator(`.replica.leads:not([data-replica="${former}"])`).getAttribute("data-replica");
    await page.locator(`[data-replica="${leader}"]`).getByRole("button", { name: "Kill" }).click();
    await page.locator(`.replica.leads:not([data-replica="${leader}"])`).waitFor();
    await page.locator("#view-change h2", { hasText: "took over" }).waitFor();
    await page.locator("#view-change .arrow.new-view").first().waitFor({ state: "attached" });
    await picture("killed");
    await show("Pay");
    const to = (await page.locator("#all option").first().getAttribute("value")) ?? "";
    expect(await pay({ to, amount: "6.75" })).toContain("Paid");
    await page.getByText("979.75 EUR on you.").waitFor();
    await show("Cluster");
    await page.locator(`[data-replica="${leader}"]`).getByRole("button", { name: "Start again" }).click();
    await untilAllVote();
  });

  test("an equivocating replica is exposed by proofs that verify in the browser", async () => {
    const opener = page
      .locator(".replica:not(.leads)")
      .first()
      .getByRole("button", { name: /^Make it/ });
    await opener.focus();
    for (const key of ["ArrowDown", "Enter", "ArrowDown", "Tab", "Enter"]) await page.keyboard.press(key);
    await page.locator("button:focus", { hasText: "Make it honest" }).waitFor();
    await page.locator("#exposed").getByText("verified in this browser").first().waitFor();
    expect(await page.locator("#exposed").innerText()).toMatch(/Replica \d (cast two|proposed two)/);
    await page.getByRole("heading", { name: /^Replica \d was caught lying/ }).waitFor();
    expect(await page.locator(".signed-pair .differs th").allInnerTexts()).toEqual(["batch"]);
    await picture("exposed");
    equivocator = await page.locator(".replica.lying").getAttribute("data-replica");
    await makeHonest();
  });

  test("forged replies are rejected and reported", async () => {
    // A client ignores the replies after f + 1 matching ones, so it never notices a liar that lags.
    // While another backup is paused, every quorum needs the liar, and the others cannot run ahead of it.
    await page.locator(".replica:not(.leads)").last().getByRole("button", { name: "Pause" }).click();
    await page.getByRole("button", { name: "Resume" }).waitFor();
    await page.locator(".replica:not(.leads)").first().getByRole("button", { name: "Make it Byzantine" }).click();
    await page.getByRole("button", { name: "Forge answers" }).click();
    await page.locator(".events").getByText("now forges replies").waitFor();
    await page
      .locator("#exposed")
      .getByText(/gave clients \d+ answers? that w/)
      .waitFor();
  });

  test("without a quorum the rate falls to zero, and a reset ends all faults and their reports", async () => {
    const sound = page.locator(".replica", { hasNotText: /Resume|Make it honest/ }).first();
    await sound.getByRole("button", { name: "Kill" }).press("Enter");
    await page.locator("button:focus", { hasText: "Start again" }).waitFor();
    const rate = page.locator(".chart", { hasText: "per second" }).locator("strong");
    await rate.filter({ hasText: /^0$/ }).waitFor();
    await page.getByRole("button", { name: "Reset" }).press("Enter");
    await untilAllVote();
    await page.getByText("None. Up to 1 replica may be Byzantine").waitFor();
    await rate.filter({ hasText: /^[1-9]/ }).waitFor();
    await picture("reset");
  });

  test("the proofs that a reset has cleared stay away when the same replica lies again", async () => {
    const liar = page.locator(`[data-replica="${equivocator}"]`);
    await liar.getByRole("button", { name: "Make it Byzantine" }).click();
    await press(page, "Forge answers");
    await liar.getByText("forges answers").waitFor();
    expect(await page.locator("#exposed").innerText()).not.toMatch(/[✓✗…]/);
    await makeHonest();
    await liar.getByRole("button", { name: "Make it Byzantine" }).click();
    await press(page, "Equivocate");
    await liar.getByText("was caught lying").waitFor();
    await press(page, "Reset");
    await untilAllVote();
  });

  test("calls the outcome of a payment unknown when its answer is lost", async () => {
    await show("Pay");
    await page.route("**/operations", (route) => route.fetch().then(() => route.abort()), { times: 1 });
    expect(await pay({ amount: "9.75" })).toContain("Outcome unknown");
    await press(page, "Sign and pay");
    await untilCard(page, "Paid: 9.75 EUR");
    await page.getByText("970.00 EUR on you.").waitFor();
  });

  test("shows a second demo in the same tab without an alarm, and with a new key", async () => {
    await demo.stop();
    demo = await startDemo(new URL(address).port);
    ({ address } = demo);
    await page.getByText("The demo of this tab has ended").waitFor();
    expect(await page.locator(".banner.bad").count()).toBe(0);
    expect(await page.locator("main").innerText()).toBe("");
    await picture("ended");
    await page.goto(address);
    await untilAllVote();
    await page.getByText("10,800,000.00 EUR exist").waitFor();
    expect(await page.locator(".banner").allInnerTexts()).toEqual([]);
    await picture("second-cluster");
    await show("Pay");
    await page.getByRole("button", { name: "Make a key and open an account" }).click();
    await page.getByText("1,000.00 EUR on you.").waitFor();
    const to = (await page.locator("#all option").first().getAttribute("value")) ?? "";
    expect(await pay({ to, amount: "2.00" })).toContain("Paid");
    await picture("second-pay");
    await show("File");
    await press(page, "Try the sample file");
    await payFile("3 to pay, 1 would be refused", "Run BILLS-1: 3 paid");
  });

  test("on a phone, shows the rows of a foreign file and pays them once among the demo's banks", async () => {
    await page.setViewportSize(PHONE);
    const payer = "DE89370400440532013000";
    const table = `id,from,to,amount,asset,reference\n1,${payer},shop,5.00,USD,<b>Tea</b>\n2,shop,farm,2.00,EUR,\n`;
    await drop("März 2027.csv", table);
    await page.locator(".answer:focus", { hasText: "Check the 2 orders of März 2027.csv" }).waitFor();
    const accept = page.getByRole("button", { name: "Pay among the demo's banks" });
    expect(await isOnScreen(accept)).toBe(true);
    expect(await page.locator("#preview tbody tr").first().innerText()).toMatch(
      new RegExp(`<b>Tea</b>\\s+${payer}\\s+as NL\\w{16}\\s+shop\\s+as NL\\w{16}\\s+5.00 USD\\s+as EUR`),
    );
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(PHONE.width);
    await picture("offer");
    await accept.click();
    await page.getByText("Run run-1: 2 paid, 0 replayed").waitFor();
    await page.getByRole("button", { name: "Send the same file again" }).click();
    await payFile("2 already paid", "Run run-1: 0 paid, 2 replayed");
    await picture("stand-ins");
    await page.locator("#results .from .account").first().click();
    await page.getByText(`Stand-in for ${payer}`).waitFor();
    await page.locator(".balance", { hasText: "999,995.00 EUR" }).waitFor();
  });

  test("the first screen's button kills the primary, payments go on, and the button starts it again", async () => {
    const phone = await openAt(PHONE);
    await phone.getByRole("button", { name: "Kill the primary" }).click();
    const start = phone.getByRole("button", { name: /^Start replica \d again$/ });
    await start.waitFor();
    const blocks = await phone.locator(".replica.good dd:first-of-type").allInnerTexts();
    const newest = Math.max(...blocks.map((text) => Number.parseInt(text, 10)));
    const paidIn = async (): Promise<number> => Number(await phone.locator(".latest a").first().innerText());
    await expect.poll(paidIn, { timeout: PATIENCE_MS }).toBeGreaterThan(newest + 10);
    await start.click();
    await phone.getByRole("heading", { name: "All 4 replicas vote" }).waitFor();
  });

  test("contacts only its gateway, and reports no errors", () => {
    expect([...asked].filter((origin) => origin !== "null")).toEqual([new URL(address).origin]);
    expect(wrong).toEqual([]);
  });
});
