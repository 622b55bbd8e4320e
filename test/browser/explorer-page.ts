/** What a user does on the explorer page. Set EXPLORER_SCREENSHOTS to a directory to save screenshots. */
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { expect } from "vitest";
import { seriousFindings } from "./accessibility.ts";

const pictures = process.env["EXPLORER_SCREENSHOTS"];

export const press = (page: Page, name: string): Promise<void> => page.getByRole("button", { name }).click();

export async function fill(page: Page, fields: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, value] of Object.entries(fields)) await page.locator(`input[name=${name}]`).fill(value);
}

/** Waits for the card of a payment whose title has this text. */
export const untilCard = (page: Page, title: string): Promise<void> =>
  page.locator("#receipt h2", { hasText: new RegExp(` ${title}`) }).waitFor();

/** Presses a button that saves a file, and returns the file's path. */
export async function saved(page: Page, button: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
  return download.path();
}

/** Checks the view with axe-core in both colour schemes, and saves its screenshots if they are wanted. */
export async function checkView(browser: Browser, page: Page, name: string): Promise<void> {
  expect.soft(await seriousFindings(browser, page)).toEqual([]);
  if (pictures === undefined) return;
  const viewport = page.viewportSize();
  for (const [kind, width] of [
    ["desktop", 1_366],
    ["phone", 375],
  ] as const) {
    for (const colorScheme of ["dark", "light"] as const) {
      await page.setViewportSize({ width, height: 900 });
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: join(pictures, `${name}-${kind}-${colorScheme}.png`), fullPage: true });
    }
  }
  if (viewport !== null) await page.setViewportSize(viewport);
}
