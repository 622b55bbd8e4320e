/** Runs the commands of the README in this checkout. The install test runs its counter. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { Follower } from "./follower.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));

test("the demo commands of the README work", async () => {
  const reader = new Follower([`${root}README.md`], root);
  onTestFinished(() => reader.stopAll());
  await reader.follow("npm run demo", ["demo", "demo -- --full-speed"]).ends(/Everything held\./);

  const served = reader.follow("--serve", ["--serve", "--serve --port 0"]);
  const address = /http:\/\/(?:127\.0\.0\.1|localhost):\d+/;
  await served.prints(address);
  expect((await fetch(address.exec(served.output)?.[0] ?? "")).status).toBe(200);
  await served.stop("SIGINT");

  const directory = mkdtempSync(join(tmpdir(), "narses-readme-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await reader.follow("npm run scenario", ["--html ", `--html ${directory}/`]).ends(/in a browser/);
  await reader.follow("npm run complexity", ["--f", `--csv ${directory}/out.csv --f`]).ends(/out-messages\.svg/);
  const drawing = (file: string): string | undefined => readFileSync(file, "utf8").split("</metadata>")[1];
  expect(drawing(`${root}apps/docs/images/batch-messages.svg`)).toBe(drawing(`${directory}/out-messages.svg`));

  // The tests in test/package cover the way to a new project.
  expect(reader.notRun).toEqual([
    "npm run pack",
    'npm install --prefix ../narses-apps "$PWD"/artifacts/narses-*.tgz',
    "cd ../narses-apps && npx narses new my-app",
    "cd my-app && npm install",
    "npm test",
  ]);
});
