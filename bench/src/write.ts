/** Writes a result to result.json, report.md and report.html, and each plot as SVG and PNG. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Resvg } from "@resvg/resvg-js";
import { renderHtml, renderMarkdown, renderPlots, type BenchResult, type StoredResult } from "@narses/lab";

/** Leaves the plots out of the JSON, because the tables already hold their data. */
const withoutPlots = (result: BenchResult): StoredResult => ({
  ...result,
  checks: { total: result.checks.length, failed: result.checks.filter((check) => !check.ok) },
  sections: result.sections.map(({ plots: _, ...section }) => section),
});

export function writeResult(result: BenchResult, directory: string): void {
  mkdirSync(directory, { recursive: true });
  const generator = `pnpm bench ${result.benchmark}`;
  for (const [id, svg] of renderPlots(result, generator)) {
    writeFileSync(join(directory, `${id}.svg`), svg);
    writeFileSync(join(directory, `${id}.png`), new Resvg(svg, { fitTo: { mode: "zoom", value: 3 } }).render().asPng());
  }
  writeFileSync(join(directory, "result.json"), `${JSON.stringify(withoutPlots(result), undefined, 1)}\n`);
  writeFileSync(join(directory, "report.md"), renderMarkdown(result));
  writeFileSync(join(directory, "report.html"), renderHtml(result, generator));
}
