import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";

test.each([
  ["18.20.5", 3, /^error: Narses does not support Node 18.20.5; .*\n$/],
  ["21.6.0", 3, /^error: /],
  ["22.11.0", 0, /^warning: /],
  ["20.19.0", 0, /^warning: /],
  ["24.16.0", 0, /^warning: .*; install Node 26 or later.\n$/],
  ["26.0.0", 0, /^$/],
])("a Node that calls itself %s makes a command end with status %i", (version, expected, message) => {
  const pretence = `data:text/javascript,Object.defineProperty(process.versions, "node", { value: "${version}" })`;
  const project = join(temporaryDirectory(), "app");
  const args = ["--import", pretence, join(import.meta.dirname, "../bin/narses.js"), "new", project];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect([status, stderr, existsSync(project)]).toEqual([expected, expect.stringMatching(message), expected === 0]);
});
