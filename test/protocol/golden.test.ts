/**
 * Replays the scenarios under golden/ and compares them with their recorded outcomes. `GOLDEN_REWRITE=1 pnpm vitest run
 * test/protocol/golden.test.ts` records the outcomes again.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { LEGEND } from "@narses/simulator";
import { replay } from "../golden/script.ts";

const directory = new URL("../golden/", import.meta.url);
const files = readdirSync(directory)
  .filter((name) => name.endsWith(".txt"))
  .sort();
const rewrite = process.env["GOLDEN_REWRITE"] === "1";

describe("golden traces", () => {
  test.each(files)("%s", (name) => {
    const url = new URL(name, directory);
    const text = readFileSync(url, "utf8");
    const replayed = replay(text, "current");
    if (rewrite) writeFileSync(url, replayed);
    else expect(replayed).toBe(text);
  });

  // The folder 0.3 holds the traces that differ under that release. They are never recorded again.
  test.each(files)("%s (release 0.3)", (name) => {
    const released = new URL(`0.3/${name}`, directory);
    const text = readFileSync(existsSync(released) ? released : new URL(name, directory), "utf8");
    expect(replay(text, "0.3")).toBe(text);
  });

  test("every file explains its purpose and has at least three outcomes", () => {
    for (const name of files) {
      const text = readFileSync(new URL(name, directory), "utf8");
      expect(text).toMatch(/^# .{40,}/);
      expect(text.split("\n").filter((line) => line === "----").length).toBeGreaterThan(2);
    }
  });

  test("the legend explains every mark the traces use", () => {
    const legend = LEGEND.join("\n");
    const marks = new Set(
      files.flatMap((name) =>
        [...readFileSync(new URL(name, directory), "utf8").matchAll(/^(?: {5}|r\d )([^\w\s→])/gm)].map(
          (m) => m[1] as string,
        ),
      ),
    );
    for (const mark of marks) expect(legend).toContain(`${mark}  `);
  });
});
