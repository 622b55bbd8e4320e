/** The explorer shows a ledger's pending decisions in Chromium. Set EXPLORER_SCREENSHOTS to a directory to see it. */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { RunningBank } from "../../apps/ledger/test/running-bank.ts";
import { findChromium, launchChromium } from "./chromium.ts";

const chromium = findChromium();
const pictures = process.env["EXPLORER_SCREENSHOTS"];

test.runIf(chromium !== undefined)("the explorer shows a takeover, and an approval until it is withdrawn", async () => {
  const bank = await RunningBank.start();
  onTestFinished(() => bank.stop());
  const { publicKey } = JSON.parse((await bank.run("key", "create", bank.path("b.key"), "--json")).out);
  await bank.ledger("member", "set", publicKey, "--role", "admin", "--name", "Birch");
  await bank.ledger("approvals", "set", "2");
  await bank.ledger("asset", "issuer", "EUR", "e".repeat(64));
  for (const key of ["b.key", "bank/admin.key"])
    await bank.ledger("asset", "issuer", "EUR", publicKey, "--key", bank.path(key));
  const { id } = (await bank.ledger("approvals", "set", "1"))["data"] as { id: string };

  const browser = await launchChromium(chromium ?? "");
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(60_000);
  await bank.serve();
  await page.goto(bank.printedAddress);
  const banner = page.getByRole("region", { name: "Pending decisions" });
  await banner.getByText(id).waitFor();
  if (pictures !== undefined) await page.screenshot({ path: join(pictures, "notices.png") });
  await bank.ledger("approvals", "withdraw", id);
  await banner.getByText(id).waitFor({ state: "detached" });
  expect(await banner.textContent()).toMatch(/"Birch" .* becomes the issuer of EUR/);
});
