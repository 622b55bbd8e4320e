/** The address that `narses-ledger serve` prints for a restricted ledger opens the explorer in Chromium. */
import { expect, onTestFinished, test } from "vitest";
import { RunningBank } from "../../apps/ledger/test/running-bank.ts";
import { findChromium, launchChromium } from "./chromium.ts";

const chromium = findChromium();

test.runIf(chromium !== undefined)("only the printed address shows a restricted ledger", async () => {
  const bank = await RunningBank.start("--clients", "listed");
  onTestFinished(() => bank.stop());
  await bank.ledger("account", "create", "alice", "--asset", "EUR", "--opening", "12.34");
  const url = await bank.serve();
  const browser = await launchChromium(chromium ?? "");
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(60_000);
  await page.goto(url);
  await page.getByText("This gateway requires a token").waitFor();

  await page.goto(bank.printedAddress);
  await page.waitForURL(`${url}/#/`);
  await page.getByRole("link", { name: "Accounts" }).click();
  await page.getByText("12.34").first().waitFor();
  expect(await page.getByText("This gateway requires a token").count()).toBe(0);
});
