/** Tests the path by which a systemd unit names the program. */
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { lastingPathOf } from "../src/deploy/program-path.ts";

test.skipIf(process.platform === "win32")("under pnpm, a unit names the project's link and no version", () => {
  const project = realpathSync(temporaryDirectory());
  const stored = join(project, "node_modules/.pnpm/narses@0.6.0/node_modules/narses");
  mkdirSync(stored, { recursive: true });
  writeFileSync(join(stored, "narses.js"), "");
  symlinkSync(stored, join(project, "node_modules/narses"));
  expect(lastingPathOf(join(stored, "narses.js"), "/")).toBe(join(project, "node_modules/narses/narses.js"));
});
