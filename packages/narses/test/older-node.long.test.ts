/** A real older Node gets one clear refusal from every program and every entry. */
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { root } from "../../../test/docs/pages.ts";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { Child, run } from "../../../test/support/processes.ts";
import { hasPrograms } from "../../../test/support/programs.ts";

const REFUSAL = "Narses does not run on Node 20.20.2; install Node 26 or later";

// The package and a checkout have the same bundles.
const checkout = (await import(join(root, "packages/narses/build/checkout.mjs"))) as { freshBundle(): Promise<URL> };
const bundle = await checkout.freshBundle();
const entries = Object.values(manifest.exports).flatMap((entry) =>
  typeof entry === "string" ? [] : basename(entry.default),
);

describe.runIf(hasPrograms("node-20"))("on Node 20", () => {
  test.each(Object.entries(manifest.bin))("%s ends with the refusal, and writes nothing", async (_name, bin) => {
    const cwd = temporaryDirectory();
    const ended = await new Child("node-20", [join(root, bin), "init", "cluster"], { cwd }).ended();
    expect(ended).toEqual({ status: 3, stdout: "", stderr: `error: ${REFUSAL}\n` });
    expect(readdirSync(cwd)).toEqual([]);
  });

  test.each(entries)("an import of %s throws the refusal", async (entry) => {
    const program = `import("${bundle.href}${entry}").catch((error) => console.log(error.message))`;
    expect(await run("node-20", ["--eval", program])).toBe(`${REFUSAL}\n`);
  });
});
