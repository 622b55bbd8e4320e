/** Plants safety bugs in the shipped sketches, and lets the search find them. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { suiteDirectory } from "../../../test/support/directories.ts";
import { SHIPPED } from "../src/bench/sketch/shipped.ts";
import { run } from "../../cli/test/run.ts";
import { BUGS, sourceWith } from "./sketch-bugs.ts";

const file = join(suiteDirectory(), "mine.ts");

test.each(BUGS)("the search finds a fork if %s %s", async (...bug) => {
  writeFileSync(file, sourceWith(bug));
  expect(await run("bench", "forks", file)).toMatchObject({ exit: 6 });
});

test.each([...SHIPPED.keys()])("the search finds no fork in %s, although most scenarios decide", async (name) => {
  const { out } = await run("bench", "forks", name, "--seeds", "1000", "--json");
  const { fork, deciding } = JSON.parse(out) as { fork: unknown; deciding: number };
  expect(fork).toBeNull();
  expect(deciding).toBeGreaterThan(500);
});

test.each(["for (;;);", "export default () => { for (;;); };"])("the endless loop in `%s` is ended", async (source) => {
  writeFileSync(file, source);
  expect((await run("bench", "complexity", "--engine", file)).err).toContain(`${file} has not returned`);
});
