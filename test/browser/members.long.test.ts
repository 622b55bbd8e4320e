/** A member uses the explorer of a real ledger, with tokens and a key file. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, readFileSync } from "node:fs";
import { request } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { loadKeyFile } from "@narses/crypto";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { RunningBank } from "../../apps/ledger/test/running-bank.ts";
import { hasPrograms } from "../support/programs.ts";
import { eventually, PATIENCE_MS } from "../support/wait.ts";
import { findChromium, launchChromium } from "./chromium.ts";
import { checkView, fill, press, saved, untilCard } from "./explorer-page.ts";
import { openInFirefox } from "./firefox.ts";

const chromium = findChromium();
const READER = "a1".repeat(16);
const PAYER = "b2".repeat(16);
let bank: RunningBank;

beforeAll(async () => {
  bank = await RunningBank.start("--clients", "application");
  await bank.ledger("account", "create", "alice", "--asset", "EUR", "--opening", "100.00");
  for (const id of ["shop", "farm", "mill"]) await bank.ledger("account", "create", id);
  chmodSync(bank.file("tokens", `reader ${READER}\npayer ${PAYER}\n`), 0o600);
  await bank.serve("--tokens", bank.path("tokens"), "--behind-proxy");
});
afterAll(() => bank?.stop());

async function open(browser: Browser, address: string): Promise<Page> {
  const page = await browser.newPage();
  onTestFinished(() => page.close());
  page.setDefaultTimeout(PATIENCE_MS);
  await page.goto(address);
  return page;
}

describe.runIf(chromium !== undefined)("in Chromium", () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchChromium(chromium ?? "");
  });
  afterAll(() => browser?.close());

  test("a wrong token is named and can be replaced, and a reader's payment is not sent", async () => {
    const page = await open(browser, `${bank.printedAddress}&token=bad`);
    const replaceToken = async (token: string): Promise<void> => {
      await page.getByLabel("Another token").fill(token);
      await press(page, "Use it");
    };
    await page.getByText("This gateway does not know the token of this tab.").waitFor();
    await checkView(browser, page, "wrong-token");
    await replaceToken("żółw");
    await replaceToken(READER);
    await page.getByRole("link", { name: "Pay", exact: true }).click();
    await page.getByLabel("Use a key file").setInputFiles(bank.path("bank/admin.key"));
    await page.getByText("EUR on alice").waitFor();
    await fill(page, { to: "shop", amount: "1.50" });
    await press(page, "Sign and pay");
    await untilCard(page, "Not sent: 1.50 EUR");
    await page.getByText("The token of this tab may only read.", { exact: true }).waitFor();
    await checkView(browser, page, "not-sent");
    await replaceToken(PAYER);
    await press(page, "Sign and pay");
    await untilCard(page, "Paid: 1.50 EUR");
    expect(await bank.balance("shop")).toBe("1.50");
  });

  test("a line of a statement leads to files that the command verifies", async () => {
    await bank.ledger("transfer", "alice", "farm", "2.00", "EUR", "--reference", "Eggs");
    await bank.ledger("transfer", "alice", "farm", "3.00", "EUR", "--reference", "Milk");
    const page = await open(browser, `${bank.printedAddress}&token=${READER}`);
    await page.evaluate('location.hash = "#/accounts/farm"');
    await page.getByText("It adds up to the proven balance.").waitFor();
    await checkView(browser, page, "statement");
    const cluster = await saved(page, "Save the cluster file");
    await page.getByRole("row", { name: "Eggs" }).getByRole("link", { name: "receipt" }).click();
    await page.getByRole("heading", { name: "✓ valid transfer 2.00 EUR from alice to farm" }).waitFor();
    await checkView(browser, page, "receipt");
    const ran = await bank.run(
      "verify",
      "receipt",
      await saved(page, "Save the receipt"),
      "--cluster",
      cluster,
      "--json",
    );
    expect([ran.exit, JSON.parse(ran.out)]).toMatchObject([0, { operation: { amount: "2.00", reference: "Eggs" } }]);
  });

  test("a saved key is a key file of the command line", async () => {
    const page = await open(browser, `${bank.printedAddress}&token=${PAYER}`);
    await page.getByRole("link", { name: "Pay", exact: true }).click();
    await press(page, "Make a key");
    await page.getByText("The gateway finds no account of this key").waitFor();
    await checkView(browser, page, "no-account");
    const file = await saved(page, "Save the key");
    chmodSync(file, 0o600);
    expect(loadKeyFile(file).publicKey).toBe(await page.locator("#key code").innerText());
  });
});

/** Terminates TLS in front of the gateway, and returns the page's address there. */
async function behindTls(address: string): Promise<string> {
  const [key, cert] = [bank.path("tls.key"), bank.path("tls.crt")];
  const made = "req -x509 -newkey rsa:2048 -nodes -subj /CN=gateway -addext subjectAltName=IP:127.0.0.1".split(" ");
  execFileSync("openssl", [...made, "-keyout", key, "-out", cert], { stdio: "ignore" });
  const { origin, hash } = new URL(address);
  const proxy = createServer({ key: readFileSync(key), cert: readFileSync(cert) }, (incoming, response) => {
    const { url = "", method, headers } = incoming;
    const onward = request(origin + url, { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    incoming.pipe(onward.on("error", () => response.destroy()));
    response.on("close", () => onward.destroy());
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => proxy.close().closeAllConnections());
  return `https://127.0.0.1:${(proxy.address() as AddressInfo).port}/${hash}`;
}

test.runIf(hasPrograms("firefox-esr", "openssl"))("Firefox pays behind TLS", async () => {
  const run = await openInFirefox(await behindTls(`${bank.printedAddress}&token=${PAYER}`));
  const untilShown = (text: string): Promise<void> =>
    eventually(async () => expect(await run("document.body.innerText")).toContain(text));
  await run('location.hash = "#/pay"');
  await untilShown("Use a key file");
  await run(`{
    const chosen = new DataTransfer();
    chosen.items.add(new File([${JSON.stringify(readFileSync(bank.path("bank/admin.key"), "utf8"))}], "admin.key"));
    Object.assign(document.querySelector("#key input"), { files: chosen.files }).dispatchEvent(new Event("change"));
  }`);
  await untilShown("EUR on alice");
  for (const [name, value] of Object.entries({ to: "mill", amount: "1.50" }))
    await run(
      `Object.assign(document.querySelector("[name=${name}]"), { value: "${value}" }).dispatchEvent(new Event("input"))`,
    );
  await run('document.querySelector("[type=submit].primary").click()');
  await untilShown("Paid: 1.50 EUR");
  expect(await run("location.protocol")).toBe("https:");
  expect(await bank.balance("mill")).toBe("1.50");
});
