/** Checks a page with axe-core. */
import axe from "axe-core";
import type { Browser, Page } from "playwright-core";

const STYLE = "[...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]).map((rule) => rule.cssText).join('')";

/** Checks a still copy in both colour schemes, because a live page would change during the check. */
export async function seriousFindings(browser: Browser, page: Page): Promise<readonly string[]> {
  const copy = await browser.newPage({ viewport: page.viewportSize(), reducedMotion: "reduce" });
  try {
    await copy.setContent((await page.content()).replace(/<script[^]*?<\/script>|<link[^>]*>/g, ""));
    await copy.addStyleTag({ content: await page.evaluate<string>(STYLE) });
    await copy.evaluate(axe.source);
    const findings: axe.Result[] = [];
    for (const colorScheme of ["dark", "light"] as const) {
      await copy.emulateMedia({ colorScheme });
      findings.push(...(await copy.evaluate<axe.Result[]>("axe.run().then(({ violations }) => violations)")));
    }
    return findings
      .filter(({ impact }) => impact === "serious" || impact === "critical")
      .map(({ id, nodes }) => `${id}: ${nodes[0]?.html} ${nodes[0]?.failureSummary}`);
  } finally {
    await copy.close();
  }
}
